package dev.shardwright.cluster.status;

import java.util.stream.Stream;

/** Why no pod can be evicted. */
final class BlockedEvictions {

    private BlockedEvictions() {}

    static Stream<Finding> of(ReconcileResult report) {
        return Stream.empty();
    }
}
