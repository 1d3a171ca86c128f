package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Waits for what the operator reports. A wait ends as soon as the status asks for a person. */
record Statuses(Api api) {
    private static final Duration SOON = Duration.ofMinutes(2);

    JsonNode await(String plural, String name, String type) {
        Supplier<String> state = () -> Api.condition(api.get(plural, name), type);
        Waiting.until(plural + "/" + name + " in " + api.namespace(), Cluster.FORMATION, state, () -> hasEnded(api.get(plural, name), type));
        JsonNode object = api.get(plural, name);
        if (!Api.is(object, type)) {
            throw new AssertionError("%s/%s has %s %s".formatted(plural, name, type, state.get()));
        }
        return object;
    }

    /** The resource when it has the condition or is stalled, or else as it is after two minutes. */
    JsonNode settled(String plural, String name, String type) {
        Waiting.within(SOON, () -> hasEnded(api.get(plural, name), type));
        return api.get(plural, name);
    }

    private static boolean hasEnded(JsonNode object, String type) {
        return Api.is(object, type) || Api.is(object, "Stalled") || object.path("status").has("finishedAt");
    }

    /** What the recovery point names as not coming back, when it has chosen this snapshot. */
    Set<String> announcedLosses(String snapshot) {
        Supplier<JsonNode> point = () -> api.cluster().at("/status/recoveryPoint");
        Waiting.until(
                "the recovery point " + snapshot,
                SOON,
                () -> point.get().path("message").asText(),
                () -> point.get().path("snapshot").asText().equals(snapshot));
        return point.get().findValues("names").stream()
                .flatMap(JsonNode::valueStream)
                .map(JsonNode::asText)
                .collect(Collectors.toSet());
    }

    /** Whether the cluster becomes ready. The Restore with this UID has failed before, and does not count. */
    boolean recovers(String failedBefore) {
        AtomicReference<Instant> lastUnblocked = new AtomicReference<>(Instant.now());
        Waiting.until("the recovery in " + api.namespace(), Cluster.FORMATION, this::recoveryMessage, () -> {
            JsonNode cluster = api.cluster();
            if (!Api.condition(cluster, "Stalled").startsWith("True RecoveryBlocked")) {
                lastUnblocked.set(Instant.now());
                return Api.is(cluster, "Ready");
            }
            JsonNode restore = attempt();
            boolean isNewFailure = hasEnded(restore, "Stalled") && !restore.at("/metadata/uid").asText().equals(failedBefore);
            return isNewFailure || lastUnblocked.get().plusSeconds(45).isBefore(Instant.now());
        });
        return Api.is(api.cluster(), "Ready");
    }

    /** The Restore that the status of the recovery names. */
    JsonNode attempt() {
        return api.get("restores", api.cluster().at("/status/recovery/restore").asText("none"));
    }

    String recoveryMessage() {
        return api.cluster().at("/status/recovery/message").asText();
    }
}
