package dev.shardwright.kibana.plan;

import dev.shardwright.api.ExplainedReason;

/**
 * Why something does not happen, for a condition.
 *
 * @param message what is wrong or what Kibana waits for, and what to do
 */
public record KibanaFinding(ExplainedReason reason, String message) {}
