package dev.shardwright.simulation.elasticsearch;

import dev.shardwright.simulation.elasticsearch.SimState.NodeState;

/** A node that applies no new cluster state until a time. It answers reads from the old one, as Elasticsearch does from 9.2. */
record EarlierState(EsNode node, long until, NodeState state) {
    /** The master waits 30 s for a node, and removes it 90 s later. */
    static final int LONGEST = 120_000;
}
