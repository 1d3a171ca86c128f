package dev.shardwright.argocd;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * How Flux and Helm 4 judge a custom resource. The rules are those of the package {@code pkg/kstatus/status} in
 * kubernetes-sigs/cli-utils.
 */
public enum Kstatus {
    Current,
    InProgress,
    Failed,
    Terminating;

    public static Kstatus of(JsonNode resource) {
        if (resource.path("metadata").hasNonNull("deletionTimestamp")) {
            return Terminating;
        }
        JsonNode observed = resource.at("/status/observedGeneration");
        if (observed.isNumber()
                && observed.asLong() != resource.at("/metadata/generation").asLong()) {
            return InProgress;
        }
        // The order of the list decides, and the generation of a condition is not read.
        JsonNode conditions = resource.at("/status/conditions");
        for (JsonNode condition : conditions) {
            if (is(condition, "Reconciling", "True")) {
                return InProgress;
            }
            if (is(condition, "Stalled", "True")) {
                return Failed;
            }
        }
        return conditions.valueStream().anyMatch(c -> is(c, "Ready", "False") || is(c, "Ready", "Unknown"))
                ? InProgress
                : Current;
    }

    private static boolean is(JsonNode condition, String type, String status) {
        return condition.path("type").asText().equals(type)
                && condition.path("status").asText().equals(status);
    }
}
