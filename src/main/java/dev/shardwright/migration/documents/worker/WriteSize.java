package dev.shardwright.migration.documents.worker;

import java.time.Duration;

/**
 * How many documents one bulk request has. It follows the time that the target needs for them, which their bytes do not
 * tell: a field can need inference. The server goes on with a request that has timed out, so none may come near that.
 */
final class WriteSize {
    private static final int GROWTH = 8;
    private static final Duration WANTED = Duration.ofSeconds(10);

    private int documents = GROWTH;

    synchronized int documents() {
        return documents;
    }

    synchronized void saw(int written, Duration time) {
        long fitting = WANTED.toMillis() * written / Math.max(1, time.toMillis());
        // The rest of a page can be a single document, whose time is mostly that of any request.
        if (time.compareTo(WANTED) > 0 || fitting > documents) {
            documents = Math.clamp(fitting, 1, Math.max(documents, GROWTH * written));
        }
    }
}
