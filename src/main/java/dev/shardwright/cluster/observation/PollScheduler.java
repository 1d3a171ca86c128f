package dev.shardwright.cluster.observation;

import dev.shardwright.kubernetes.reconcile.LogContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.DoubleSupplier;

/**
 * Schedules polls.
 *
 * @param scheduler starts the polls
 * @param workers runs the polls
 * @param random values from 0 to 1
 */
record PollScheduler(ScheduledExecutorService scheduler, Executor workers, DoubleSupplier random) {
    /** Intervals are longer by up to this part, and never shorter, so that the limit of requests is kept. */
    private static final double JITTER = 0.1;

    /** One thread schedules the polls of all clusters, and each poll has its own virtual thread. */
    static PollScheduler real() {
        ScheduledThreadPoolExecutor scheduler = new ScheduledThreadPoolExecutor(
                1, Thread.ofPlatform().daemon().name("elasticsearch-monitor").factory());
        scheduler.setRemoveOnCancelPolicy(true);
        return new PollScheduler(
                scheduler,
                task -> Thread.ofVirtual().name("elasticsearch-poll").start(task),
                () -> ThreadLocalRandom.current().nextDouble());
    }

    /** The same for one cluster, with its name in each log line. */
    PollScheduler loggingFor(ResourceID cluster) {
        return new PollScheduler(
                scheduler,
                task -> workers.execute(
                        LogContext.of("ElasticCluster", cluster.getNamespace().orElse(""), cluster.getName(), task)),
                random);
    }

    boolean isRunning() {
        return !scheduler.isShutdown();
    }

    Future<?> schedule(Duration delay, Runnable task) {
        return scheduler.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    void work(Runnable task) {
        workers.execute(task);
    }

    Duration lengthened(Duration interval) {
        return scaled(interval, 1 + JITTER * random.getAsDouble());
    }

    /** A random time up to {@code longest}. */
    Duration spread(Duration longest) {
        return scaled(longest, random.getAsDouble());
    }

    private static Duration scaled(Duration duration, double factor) {
        return Duration.ofNanos((long) (duration.toNanos() * factor));
    }
}
