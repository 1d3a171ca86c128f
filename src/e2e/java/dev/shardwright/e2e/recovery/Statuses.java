package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Waits for what the operator reports. A wait ends as soon as the status asks for a person. */
record Statuses(Api api) {
    static final Duration SOON = Duration.ofSeconds(90);
    private static final Duration REFUSED = Duration.ofSeconds(30);

    JsonNode await(String plural, String name, String type) {
        Supplier<String> state = () -> Api.condition(api.get(plural, name), type);
        AtomicReference<JsonNode> last = new AtomicReference<>();
        Waiting.until(plural + "/" + name + " in " + api.namespace(), Cluster.FORMATION, state, () -> {
            last.set(api.get(plural, name));
            return hasEnded(last.get(), type);
        });
        JsonNode object = last.get();
        if (!Api.is(object, type)) {
            throw new AssertionError("%s/%s has %s %s".formatted(plural, name, type, Api.condition(object, type)));
        }
        return object;
    }

    /** The resource when it has the condition or is stalled, or else as it is when the time is over. */
    JsonNode settled(String plural, String name, String type) {
        Waiting.within(SOON, () -> hasEnded(api.get(plural, name), type));
        return api.get(plural, name);
    }

    private static boolean hasEnded(JsonNode object, String type) {
        return Api.is(object, type)
                || Api.is(object, "Stalled")
                || object.path("status").has("finishedAt");
    }

    Announcement awaitAnnouncement(String what, Predicate<Announcement> wanted) {
        AtomicReference<Announcement> last = new AtomicReference<>();
        Waiting.until("a recovery point with " + what, SOON, last::toString, () -> {
            JsonNode cluster = api.cluster();
            last.set(new Announcement(cluster.at("/status/recoveryPoint")));
            return cluster.at("/status/observedGeneration").equals(cluster.at("/metadata/generation"))
                    && wanted.test(last.get());
        });
        return last.get();
    }

    /**
     * Waits until the recovery ends or stands still, and returns the cluster as it was then. The Restore with this UID has
     * failed before, and does not count.
     */
    JsonNode awaitRecovery(String failedBefore) {
        AtomicReference<JsonNode> last = new AtomicReference<>();
        Map<String, Instant> firstSeen = new HashMap<>();
        Waiting.until("the recovery in " + api.namespace(), Cluster.FORMATION, this::recoveryMessage, () -> {
            JsonNode cluster = api.cluster();
            last.set(cluster);
            JsonNode restore = attempt();
            String uid = restore.at("/metadata/uid").asText();
            Instant since = firstSeen.computeIfAbsent(uid + cluster.at("/status/recovery"), first -> Instant.now());
            boolean standsStill =
                    since.plus(isRefusedByBlock() ? REFUSED : SOON).isBefore(Instant.now());
            if (Api.condition(cluster, "Stalled").startsWith("True RecoveryBlocked")) {
                return standsStill || (hasEnded(restore, "Stalled") && !uid.equals(failedBefore));
            }
            return Api.is(cluster, "Ready") || (standsStill && !restore.isMissingNode());
        });
        return last.get();
    }

    void awaitReadyOrBlocked() {
        Waiting.until("the recovery in " + api.namespace(), Cluster.FORMATION, this::recoveryMessage, () -> {
            JsonNode cluster = api.cluster();
            return Api.is(cluster, "Ready") || Api.condition(cluster, "Stalled").startsWith("True RecoveryBlocked");
        });
    }

    boolean isRefusedByBlock() {
        return recoveryMessage().contains("cluster_block_exception");
    }

    /** The Restore that the status of the recovery names. */
    JsonNode attempt() {
        return api.get("restores", api.cluster().at("/status/recovery/restore").asText("none"));
    }

    String recoveryMessage() {
        return api.cluster().at("/status/recovery/message").asText();
    }
}
