package dev.shardwright.simulation.guarantee;

import java.util.List;

/**
 * The processes that the operator is about to stop.
 *
 * @param nodes the nodes whose pods are deleted
 * @param kind  the purpose
 */
record TakeDown(List<String> nodes, Kind kind) {
    enum Kind {
        RESTART,
        REMOVE,
        HIBERNATE,
        /** During a takeover: the node starts again under the old owner. */
        GO_BACK
    }

    boolean is(Kind other) {
        return kind == other;
    }
}
