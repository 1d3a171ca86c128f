package dev.shardwright.cluster.status;

import java.time.Duration;
import java.time.Instant;

/**
 * When a cluster last came closer to its spec.
 *
 * @param includesStart whether a node has been starting since then
 */
public record LastProgress(Instant at, boolean includesStart) {
    Duration limit() {
        return includesStart ? NodeStarts.LIMIT : NoProgress.LIMIT;
    }

    /** When the wait becomes a standstill. */
    Instant deadline() {
        return at.plus(limit());
    }
}
