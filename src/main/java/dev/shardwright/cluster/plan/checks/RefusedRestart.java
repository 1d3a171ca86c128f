package dev.shardwright.cluster.plan.checks;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.ReplicaReturnRule;
import java.util.List;
import java.util.Optional;

/** A restart that waits until a user removes a setting, because of the {@link ReplicaReturnRule}. */
public final class RefusedRestart {
    private RefusedRestart() {}

    /** The first such restart, and why it waits. */
    public static Optional<Problem> problem(List<NodePlan> nodes, Details details) {
        List<NodeView> all = nodes.stream().map(NodePlan::view).toList();
        for (NodePlan node : nodes) {
            if (!node.blockedBy().equals(Optional.of(NodeRule.ClusterNotHealthy))) {
                continue;
            }
            Optional<String> why = ReplicaReturnRule.obstacle(node.view(), all, details);
            if (why.isPresent()) {
                return Optional.of(new Problem(ConditionReason.ShardsNotAllocated, node.node() + ": " + why.get()));
            }
        }
        return Optional.empty();
    }
}
