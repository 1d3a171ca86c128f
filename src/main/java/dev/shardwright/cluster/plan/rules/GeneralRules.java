package dev.shardwright.cluster.plan.rules;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.problems.StuckPods;
import java.util.Optional;

/** Rules for all intents. */
final class GeneralRules {
    private GeneralRules() {}

    static Optional<String> paused(NodeView node, PlanContext s, PlannedChanges chosen) {
        return s.cluster().getSpec().paused()
                ? Optional.of("spec.paused is true: the operator applies no change of the spec until it is false")
                : Optional.empty();
    }

    /** The status has this message for each node, so it does not contain the obstacles of an upgrade, which can be many. */
    static Optional<Message> stalled(NodeView node, PlanContext s, PlannedChanges chosen) {
        return s.problems().stream().findFirst().map(problem -> switch (problem.reason()) {
            case UpgradeBlocked, CheckingUpgrade ->
                Message.of("waits until the upgrade can start, see the condition Stalled");
            default -> problem.content();
        });
    }

    static Optional<String> maxSurgeReached(NodeView node, PlanContext s, PlannedChanges chosen) {
        int size = chosen.size(node.pool());
        return node.ordinal() < size
                ? Optional.empty()
                : Optional.of("waits until an old node is removed, or until the version upgrade reaches this pool:"
                        + " update.maxSurge is "
                        + s.cluster().getSpec().update().maxSurge());
    }

    static Optional<String> clusterNotFormed(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean counted = node.is(Intent.Remove) && s.bootstrap().offer().contains(node.name());
        if (node.idle() && !counted) {
            return Optional.empty();
        }
        return s.bootstrap().isOver()
                ? Optional.empty()
                : Optional.of("waits for the cluster to form: " + s.bootstrap().message());
    }

    static Optional<String> clusterStateUnknown(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (s.facts().isPresent()) {
            return Optional.empty();
        }
        Optional<PollFailure> pollFailure = s.seen().elasticsearch().pollFailure();
        if (pollFailure.isPresent()) {
            return Optional.of("no current information from Elasticsearch: "
                    + pollFailure.get().message());
        }
        boolean noMaster = s.seen()
                .elasticsearch()
                .known()
                .filter(k -> k.masterNode().isEmpty())
                .isPresent();
        return Optional.of(
                noMaster
                        ? "no master is elected"
                        : "waits until the operator has read shards and voting configuration from Elasticsearch"
                                + age(s));
    }

    private static String age(PlanContext s) {
        return s.seen()
                .elasticsearch()
                .known()
                .map(Known::at)
                .filter(at -> at.isBefore(s.now().minus(PlanContext.FRESH)))
                .map(at -> " (last answer at " + at + ")")
                .orElse("");
    }

    static Optional<Message> nodeJoining(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean isJoining =
                switch (node.condition().state()) {
                    case Starting, Joining, Unready, Member ->
                        node.member().isEmpty() && !StuckPods.isLate(node.pod().orElseThrow(), s.now());
                    case Absent, Scheduling, Failing, Leaving -> false;
                };
        if (!isJoining) {
            return Optional.empty();
        }
        return Optional.of(node.silence()
                .map(silence -> SilentNodeRule.describe(silence, node, s))
                .orElse(Message.of("is starting: waits until it has joined the cluster, for at most two minutes")));
    }
}
