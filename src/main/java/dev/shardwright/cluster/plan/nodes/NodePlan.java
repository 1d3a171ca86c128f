package dev.shardwright.cluster.plan.nodes;

import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatusBuilder;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.problems.Silence;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.ReadyTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The plan for one node.
 *
 * @param view the state of the node, and its intent
 * @param blockedBy the first rule that blocks the next step; empty if none does
 * @param content what the node waits for, or why it fails; empty if there is nothing to report
 * @param replacement how far the replacement of its volume is; empty if it keeps its volume
 * @param readyTime how far it is with update.minReadySeconds; empty if no other node can wait for that
 */
public record NodePlan(
        NodeView view,
        Optional<NodeRule> blockedBy,
        Message content,
        Optional<VolumeReplacement> replacement,
        Optional<ReadyTime> readyTime) {
    /** The plan for a node that keeps its volume. */
    public NodePlan(NodeView view, Optional<NodeRule> blockedBy, Message content) {
        this(view, blockedBy, content, Optional.empty(), Optional.empty());
    }

    NodePlan withTimeIn(Map<String, ReadyTime> times) {
        return new NodePlan(view, blockedBy, content, replacement, Optional.ofNullable(times.get(node())));
    }

    /** With the replacement of its volume, if it is in the list. If its claim is deleted, the message of its restart stays. */
    public NodePlan with(List<VolumeReplacement> replacements) {
        return replacements.stream()
                .filter(r -> r.node().name().equals(node()) && !view.losesVolume())
                .findFirst()
                .map(r -> new NodePlan(view, blockedBy, r.content(), Optional.of(r), readyTime))
                .orElse(this);
    }

    /** Whether the node is as the spec requires, and nothing is planned for it. */
    public boolean isDone() {
        return intent() == NodePlanStatus.Intent.Keep && state() == NodeCondition.State.Member && replacement.isEmpty();
    }

    /** Whether the next step depends on the shards and the voting configuration. */
    public boolean needsDetails() {
        return intent() == NodePlanStatus.Intent.Restart
                || intent() == NodePlanStatus.Intent.Remove
                || replacement
                        .filter(r -> r.phase() != VolumeReplacement.Phase.DELAY)
                        .isPresent();
    }

    /** The whole text. A status needs the content. */
    public String message() {
        return content.text();
    }

    public String node() {
        return view.name();
    }

    public String pool() {
        return view.pool();
    }

    public NodePlanStatus.Intent intent() {
        return view.intent();
    }

    public NodeCondition.State state() {
        return view.condition().state();
    }

    /** Whether this rule and all rules before it allow the step. */
    public boolean passed(NodeRule rule) {
        return blockedBy.isEmpty() || blockedBy.get().compareTo(rule) > 0;
    }

    /** Whether it is the turn of this node to stop. It waits at most for the registration of its shutdown. */
    public boolean isAboutToStop() {
        return (intent() == NodePlanStatus.Intent.Restart || intent() == NodePlanStatus.Intent.Remove)
                && passed(NodeRule.SnapshotRunning);
    }

    /** The plan in the form that is written to the status. */
    public NodePlanStatus toStatus() {
        return NodePlanStatusBuilder.builder()
                .node(node())
                .intent(intent())
                .state(state().name())
                .blockedBy(blockedBy.map(NodeRule::name).orElse(null))
                .message(message().isEmpty() ? null : content.text(Conditions.LONGEST))
                .drained(replacement
                        .filter(r -> r.phase() == VolumeReplacement.Phase.DRAIN)
                        .map(VolumeReplacement::isDrained)
                        .orElse(null))
                .readyTime(readyTime.map(ReadyTime::toStatus).orElse(null))
                .silence(view.silence().map(Silence::toStatus).orElse(null))
                .build();
    }
}
