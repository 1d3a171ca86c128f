package dev.shardwright.migration.documents.worker;

import java.time.Duration;
import java.util.concurrent.CancellationException;

/** How a pod waits, and its clock. Tests replace both. */
interface Pauses {
    Pauses REAL = Thread::sleep;

    void sleep(Duration time) throws InterruptedException;

    default long nanoTime() {
        return System.nanoTime();
    }

    /** @throws CancellationException if the work is no longer wanted */
    default void pause(Duration time) {
        try {
            sleep(time);
        } catch (InterruptedException e) {
            throw cancelled();
        }
    }

    static CancellationException cancelled() {
        Thread.currentThread().interrupt();
        return new CancellationException();
    }
}
