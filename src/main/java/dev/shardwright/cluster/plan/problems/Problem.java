package dev.shardwright.cluster.plan.problems;

import dev.shardwright.api.ConditionReason;

/**
 * A problem that a user must solve.
 *
 * @param reason the reason for conditions, events and metrics
 * @param message what is wrong, where, and what to do; without secrets
 * @param secret the user's Secret that is missing or incomplete; empty for other problems
 */
public record Problem(ConditionReason reason, String message, String secret) {
    public Problem(ConditionReason reason, String message) {
        this(reason, message, "");
    }

    /** The problem of a Secret that is missing, or whose content is not valid. */
    public static Problem ofSecret(String secret, boolean isMissing, String message) {
        return isMissing
                ? new Problem(ConditionReason.SecretMissing, message, secret)
                : new Problem(ConditionReason.InvalidSpec, message);
    }
}
