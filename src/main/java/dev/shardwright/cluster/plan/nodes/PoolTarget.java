package dev.shardwright.cluster.plan.nodes;

import dev.shardwright.api.NodePool;
import java.util.Optional;

/**
 * The desired state of a StatefulSet.
 *
 * @param pool the pool in the spec, or one of {@link RemovedPools} that is repaired; empty if its pods do not change,
 *     because the pool was removed from the spec or because it is updated later
 * @param revision the revision for new pods; empty if the pods do not change
 * @param replicas the number of nodes; different from the spec while a rule blocks a change
 * @param hibernatedReplicas the number of nodes before the cluster was hibernated; empty if it is not hibernated
 */
public record PoolTarget(
        String name,
        Optional<NodePool> pool,
        Optional<String> revision,
        int replicas,
        Optional<Integer> hibernatedReplicas) {}
