package dev.shardwright.cluster.plan.problems;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.kubernetes.Message;

/**
 * A problem that a user must solve.
 *
 * @param reason the reason for conditions, events and metrics
 * @param content what is wrong, where, and what to do; without secrets
 * @param secret the user's Secret that is missing or incomplete; empty for other problems
 */
public record Problem(ConditionReason reason, Message content, String secret) {
    public Problem(ConditionReason reason, String message, String secret) {
        this(reason, Message.of(message), secret);
    }

    public Problem(ConditionReason reason, Message content) {
        this(reason, content, "");
    }

    public Problem(ConditionReason reason, String message) {
        this(reason, message, "");
    }

    /** The whole text, for a log or a command line. A status needs the content. */
    public String message() {
        return content.text();
    }

    /** The problem of a Secret that is missing, or whose content is not valid. */
    public static Problem ofSecret(String secret, boolean isMissing, String message) {
        return isMissing
                ? new Problem(ConditionReason.SecretMissing, message, secret)
                : new Problem(ConditionReason.InvalidSpec, message);
    }
}
