package dev.shardwright.cluster.observation;

import dev.shardwright.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.elasticsearch.cluster.ClusterView;
import dev.shardwright.elasticsearch.cluster.ShardCopy.State;

/**
 * Whether a routing table is current enough to stop a node. A node that is slow to apply cluster states stays in the cluster
 * for two minutes, and from Elasticsearch 9.2 it answers from its old state meanwhile. There, a copy that has failed is
 * still started, and the node with the last copy could be restarted.
 */
final class CurrentStateRule {
    private CurrentStateRule() {}

    /** The state of another node than the master must have the numbers of the health, which comes from the master. */
    static boolean agreesWith(ClusterHealth health, ClusterView view, ShardTable shards) {
        long initializing = count(shards, State.INITIALIZING);
        long unassigned = count(shards, State.UNASSIGNED);
        return health.numberOfNodes() == view.nodes().size()
                && health.initializingShards() == initializing
                && health.unassignedShards() == unassigned
                && health.activeShards() == shards.all().size() - initializing - unassigned;
    }

    private static long count(ShardTable shards, State state) {
        return shards.notStarted().stream()
                .filter(copy -> copy.state() == state)
                .count();
    }
}
