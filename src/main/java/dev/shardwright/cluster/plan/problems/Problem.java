package dev.shardwright.cluster.plan.problems;

import dev.shardwright.api.ConditionReason;

/**
 * A problem that a user must solve.
 *
 * @param reason the reason for conditions, events and metrics
 * @param message what is wrong, where, and what to do; without secrets
 */
public record Problem(ConditionReason reason, String message) {}
