package dev.shardwright.cluster.status;

import java.util.stream.Stream;

/** Nodes that run, but serve nothing. */
final class SickNodes {

    private SickNodes() {}

    static Stream<Finding> of(ReconcileResult report) {
        return Stream.empty();
    }
}
