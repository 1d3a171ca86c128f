package dev.shardwright.cluster.plan.nodes;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.context.NodeView;
import java.util.Optional;

/**
 * How far the replacement of a node's volume is: because its host is gone, or because a user has requested it.
 *
 * @param content the message of the node
 * @param refusal why only a user can continue; empty if the replacement goes on by itself
 * @param isDrained whether the user can delete the claim now
 */
public record VolumeReplacement(
        NodeView node, Phase phase, Message content, Optional<ConditionReason> refusal, boolean isDrained) {
    /** The steps of the replacement of a volume. */
    public enum Phase {
        /** Nothing: the host may still come back. */
        DELAY,
        /** Nothing: a rule does not allow the next step. */
        BLOCKED,
        /** Shards are kept off the node. */
        DRAIN,
        /** The claim and the pod are deleted. */
        DELETE
    }

    public static VolumeReplacement of(NodeView node, Phase phase, String message) {
        return of(node, phase, Message.of(message));
    }

    public static VolumeReplacement of(NodeView node, Phase phase, Message message) {
        return new VolumeReplacement(node, phase, message, Optional.empty(), false);
    }

    public static VolumeReplacement drained(NodeView node, Message message) {
        return new VolumeReplacement(node, Phase.DRAIN, message, Optional.empty(), true);
    }

    public static VolumeReplacement refused(NodeView node, ConditionReason reason, String message) {
        return refused(node, reason, Message.of(message));
    }

    public static VolumeReplacement refused(NodeView node, ConditionReason reason, Message message) {
        return new VolumeReplacement(node, Phase.BLOCKED, message, Optional.of(reason), false);
    }
}
