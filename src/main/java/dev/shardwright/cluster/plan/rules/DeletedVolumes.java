package dev.shardwright.cluster.plan.rules;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.List;
import java.util.Optional;

/**
 * Volume claims that a user deleted while their nodes run. This cannot be undone: Kubernetes deletes the volume when the pod
 * stops. So these nodes get new volumes one at a time, each while other nodes have all of its data.
 */
public final class DeletedVolumes {
    private DeletedVolumes() {}

    static Optional<Message> dataWouldBeLost(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!node.losesVolume()) {
            return Optional.empty();
        }
        if (s.facts().isEmpty()) {
            return Optional.of(Message.of("it is not known whether other nodes have its data"));
        }
        return shards(node, s, chosen)
                .or(() -> clusterState(node, s, chosen).map(Message::of))
                .map(why -> why.withAdvice("If you do not need this data, delete the pod"));
    }

    private static Optional<Message> shards(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!node.holdsShards()) {
            return Optional.empty();
        }
        List<ShardCopy> only = RestartRules.onlyCopies(node, s, chosen);
        if (!only.isEmpty()) {
            return Optional.of(Message.of("it has the only started copy of " + RemovalRules.describe(only)
                    + ": add a replica (index.number_of_replicas), and a data node if there is no other"));
        }
        List<ShardCopy> missing = s.shards().lostPrimaries();
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Message.of(
                        "no node has started " + RemovalRules.describe(missing)
                                + ", and the last copy may be on this volume",
                        AllocationExplanation.command(s.remedies())));
    }

    private static Optional<String> clusterState(NodeView node, PlanContext s, PlannedChanges chosen) {
        return !node.isMasterEligible() || VoteRules.isMajorityWithout(node, s, chosen)
                ? Optional.empty()
                : Optional.of(
                        "without it, no majority of the master nodes has the cluster state: use three master nodes,"
                                + " and wait until all of them are ready");
    }

    /** Stopping all pods would delete these volumes at once. */
    public static Optional<Problem> hibernation(ElasticCluster cluster, Observation seen) {
        List<String> nodes = inUse(seen);
        return !cluster.getSpec().hibernate() || nodes.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        ConditionReason.DataWouldBeLost,
                        "spec.hibernate: the volume claims of " + String.join(", ", nodes)
                                + " were deleted, so stopping the"
                                + " nodes would delete their volumes. Set it to false, and wait until the nodes have new"
                                + " volumes"));
    }

    /** The running nodes whose volumes are deleted when their pods stop. */
    public static List<String> inUse(Observation seen) {
        return seen.pods().stream()
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .map(pod -> pod.getMetadata().getName())
                .filter(node -> seen.deletedClaim(node)
                        .filter(VolumeClaims::isDeletedWithData)
                        .isPresent())
                .toList();
    }
}
