package dev.shardwright.e2e.harness;

import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Repeats an action in the background. If a run fails, it prints the error and continues. */
public final class Repeatedly implements AutoCloseable {
    private static final int SECONDS_TO_END = 90;

    private final ScheduledExecutorService executor;
    private final ScheduledFuture<?> schedule;
    private final AtomicInteger times;

    private Repeatedly(ScheduledExecutorService executor, ScheduledFuture<?> schedule, AtomicInteger times) {
        this.executor = executor;
        this.schedule = schedule;
        this.times = times;
    }

    /** Starts at once. The interval is the time between the end of one run and the start of the next. */
    public static Repeatedly every(String what, Duration interval, Runnable action) {
        ScheduledExecutorService executor = Executors.newSingleThreadScheduledExecutor(r -> {
            Thread thread = new Thread(r, what);
            thread.setDaemon(true);
            return thread;
        });
        AtomicInteger times = new AtomicInteger();
        ScheduledFuture<?> schedule = executor.scheduleWithFixedDelay(
                () -> once(what, action, times), 0, interval.toMillis(), TimeUnit.MILLISECONDS);
        return new Repeatedly(executor, schedule, times);
    }

    /** The number of successful runs. */
    public int times() {
        return times.get();
    }

    // An uncaught exception or assertion error would cancel all later runs.
    private static void once(String what, Runnable action, AtomicInteger times) {
        try {
            action.run();
            times.incrementAndGet();
        } catch (RuntimeException | AssertionError e) {
            Console.print("  %s: %s".formatted(what, e));
        }
    }

    /** Stops, and waits for the current run to end. */
    @Override
    public void close() {
        schedule.cancel(false);
        executor.shutdown();
        try {
            if (!executor.awaitTermination(SECONDS_TO_END, TimeUnit.SECONDS)) {
                executor.shutdownNow();
            }
        } catch (InterruptedException e) {
            executor.shutdownNow();
            Thread.currentThread().interrupt();
        }
    }
}
