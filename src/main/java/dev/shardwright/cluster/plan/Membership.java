package dev.shardwright.cluster.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Which of the nodes that the spec asks for are in the cluster. */
public record Membership(ElasticCluster cluster, Plan plan) {
    /** The nodes in the spec that are not members of the cluster. An additional one that is held back is not missing. */
    public List<NodePlan> missing() {
        return plan.nodes().stream()
                .filter(Membership::isWanted)
                .filter(n -> n.state() != State.Member)
                .filter(n -> n.intent() != NodePlanStatus.Intent.Create
                        || n.blockedBy()
                                .filter(Set.of(NodeRule.TrialNotPassed, NodeRule.SnapshotNotTaken)::contains)
                                .isEmpty())
                .toList();
    }

    /** The missing nodes, and former members that are to be removed but have not ended yet. Their volumes can have shards. */
    public List<NodePlan> away() {
        Stream<NodePlan> unwanted = plan.nodes().stream()
                .filter(n -> !isWanted(n) && n.view().hasBeenMember())
                .filter(n -> n.state() != State.Member && n.view().member().isEmpty())
                .filter(n -> n.view().pod().isPresent() || !n.isAboutToStop());
        return Stream.concat(missing().stream(), unwanted).toList();
    }

    /** How many nodes in the spec are members of the cluster. */
    public long members() {
        return plan.nodes().stream()
                .filter(Membership::isWanted)
                .filter(n -> n.state() == State.Member)
                .count();
    }

    public int wanted() {
        return cluster.getSpec().totalReplicas();
    }

    /** Whether the Service for clients has a node to send requests to. */
    public boolean hasNodeForClients() {
        List<String> pools = cluster.getSpec().http().service().pools();
        return plan.nodes().stream()
                .filter(node -> node.state() == State.Member)
                .anyMatch(node -> pools.isEmpty()
                        || pools.contains(node.pool())
                        || node.view()
                                .pod()
                                .flatMap(pod -> Labels.label(pod, Labels.SERVES_HTTP))
                                .isPresent());
    }

    private static boolean isWanted(NodePlan node) {
        return node.intent() != NodePlanStatus.Intent.Remove;
    }
}
