package dev.shardwright.cluster.plan.rules;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.PodWait;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.problems.Silence;
import dev.shardwright.cluster.plan.problems.UnhealthyNodeRule;
import java.time.Instant;
import java.util.Optional;

/**
 * Slow is not dead. A change that was pending when a node fell silent waits for that node. The silent nodes that a fact or a
 * later request has made idle are replaced one at a time, because the others may come back meanwhile.
 */
final class SilentNodeRule {

    private SilentNodeRule() {}

    static Optional<Message> nodeSilent(NodeView node, PlanContext s, PlannedChanges chosen) {
        // While the master lists the node, its shards are known, and the other rules decide.
        if (node.silence().isEmpty() || node.member().isPresent()) {
            return Optional.empty();
        }
        if (node.idle()) {
            return s.nodes().stream()
                    .filter(other -> !other.equals(node))
                    .filter(other -> chosen.isRestarting(other) || isBeingReplaced(other, node, s))
                    .findFirst()
                    .map(other -> Message.of(
                            "waits for " + other.name() + " to start: silent nodes are replaced one at a time"));
        }
        return node.silence().map(silence -> describe(silence, node, s));
    }

    /** Elasticsearch lists no shard on a node that has left, so it would pass for drained. */
    static Optional<Message> mayStillHaveShards(NodeView node, PlanContext s) {
        if (!node.holdsShards() || node.silence().isEmpty()) {
            return Optional.empty();
        }
        boolean isGivenUp = node.silence().get().isRequested()
                || UnhealthyNodeRule.hasLostHostOrVolume(
                        node.pod().orElseThrow(), s.seen().elasticsearch(), s.now());
        return isGivenUp ? Optional.empty() : node.silence().map(silence -> describe(silence, node, s));
    }

    static Message describe(Silence silence, NodeView node, PlanContext s) {
        String since = "has been silent since " + Timestamps.text(silence.since());
        String step = node.is(Intent.Remove) ? "removed" : "replaced";
        if (silence.isRequested()) {
            return Message.of(since + ", and is " + step + " as requested if that lasts");
        }
        return Message.of(
                since + ", and may only be slow: waits until it is back",
                s.remedies().plugin("To have it " + step + " now, request a restart of the cluster", "restart"));
    }

    /**
     * Whether another former member stops, or has got a new pod since this node fell silent and has not started yet. It need not
     * have joined: that can take the replacement of this node.
     */
    private static boolean isBeingReplaced(NodeView other, NodeView silent, PlanContext s) {
        if (!other.hasBeenMember() || other.is(Intent.Remove)) {
            return false;
        }
        if (other.pod().isEmpty()) {
            return true;
        }
        if (other.condition().state() == NodeCondition.State.Leaving) {
            // A pod on a lost host never terminates.
            return PodWait.of(other.pod().get(), s.seen(), s.now())
                    .flatMap(PodWait::lateFrom)
                    .filter(s.now()::isAfter)
                    .isEmpty();
        }
        Instant since = silent.silence().orElseThrow().since();
        return !Timestamps.created(other.pod().get()).isBefore(since)
                && other.member().isEmpty()
                && !NodeCondition.hasEndedItsStart(other.pod().get(), s.seen().elasticsearch());
    }
}
