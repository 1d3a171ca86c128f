package dev.shardwright.operator;

import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * Keeps the heap close to the size of its content. The garbage collector returns memory only after a full collection,
 * which it normally does only when the heap cannot grow any more. Without this class, the heap would be twice as large
 * as needed after a start with 200 clusters, and would grow with each change.
 */
@Singleton
public class HeapTrim {
    /** How often the heap size is checked. */
    static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);

    private static final double GROWN = 1.1;
    private static final long SLACK = 2L << 20;

    private final LongSupplier committed;
    private final Runnable collect;
    private Future<?> checks;
    private long kept;

    HeapTrim() {
        this(Runtime.getRuntime()::totalMemory, System::gc);
    }

    public HeapTrim(LongSupplier committed, Runnable collect) {
        this.committed = committed;
        this.collect = collect;
    }

    void start(@Observes StartupEvent event) {
        checks = Executors.newSingleThreadScheduledExecutor(
                        Thread.ofPlatform().daemon().name("heap-trim").factory())
                .scheduleWithFixedDelay(
                        this::check, CHECK_INTERVAL.toMillis(), CHECK_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    }

    void stop(@Observes ShutdownEvent event) {
        checks.cancel(false);
    }

    /** Starts a full collection if the heap has grown by about a tenth. It takes about a second with 1,000 clusters. */
    public void check() {
        if (committed.getAsLong() > kept * GROWN + SLACK) {
            collect.run();
            kept = committed.getAsLong();
        }
    }
}
