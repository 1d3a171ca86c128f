package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A replica cannot move to a node with an earlier version than its primary. If pools are replaced in an upgrade, a drain
 * can so need a new node, which update.maxSurge allows only after that drain.
 */
final class DrainInUpgrade {
    private DrainInUpgrade() {}

    static Optional<Problem> problem(ReconcileResult report) {
        List<NodePlan> nodes = report.plan().nodes();
        boolean standsStill = ChangeProgress.isBlocked(report, Set.of(NodeRule.DrainInProgress))
                && !ChangeProgress.isUnderWay(report)
                && nodes.stream().noneMatch(DrainInUpgrade::mayMakeRoom)
                && nodes.stream().anyMatch(node -> node.view().holdsShards() && waitsForSurge(node));
        return report.facts()
                .flatMap(Known::explanation)
                .filter(explanation -> standsStill && explanation.needsNewerNode())
                .map(explanation -> new Problem(
                        ConditionReason.NoRoomForShards,
                        explanation
                                .message(report.remedies())
                                .withCause(cause -> "a copy of " + explanation.shard()
                                        + " needs another node with the new version, because its primary is on one. Raise spec.update.maxSurge to "
                                        + (report.cluster().getSpec().update().maxSurge() + 1L)
                                        + " or more, so that new nodes start before old ones are empty. "
                                        + cause)));
    }

    /** Whether the node is about to join, to get the new version, or to leave. */
    private static boolean mayMakeRoom(NodePlan node) {
        return node.isAboutToStop() || (!node.view().isUp() && !waitsForSurge(node));
    }

    private static boolean waitsForSurge(NodePlan node) {
        return node.blockedBy().equals(Optional.of(NodeRule.MaxSurgeReached));
    }
}
