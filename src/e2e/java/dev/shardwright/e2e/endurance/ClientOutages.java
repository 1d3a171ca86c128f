package dev.shardwright.e2e.endurance;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.checker.MasterView;
import dev.shardwright.checker.OutageRule;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;

/** Records what the status says, and compares it with what the clients got. */
record ClientOutages(Installation shop) {

    private static final String STATUS = "status";

    /** A node that is unready for longer than this after its start no longer counts as starting. */
    private static final Duration START = Duration.ofMinutes(3);

    void watch() {
        JsonNode cluster = shop.observer().cluster();
        boolean isExcused =
                cluster.at("/spec/hibernate").asBoolean() || !shop.operator().holdsLease();
        boolean claims = OutageRule.saysNoActionNeeded(cluster, isUnderWay(cluster));
        shop.history().sample(STATUS, isExcused ? "unknown" : claims ? "green" : "yellow");
    }

    private boolean isUnderWay(JsonNode cluster) {
        return shop.observer().nodes().stream().anyMatch(ClientOutages::startsOrStops)
                || shop.observer().view().filter(MasterView::recoversShards).isPresent()
                || cluster.at("/status/recovery/state").asText().matches("Waiting|Restoring");
    }

    private static boolean startsOrStops(Pod pod) {
        boolean hasStartedLongAgo = pod.getStatus().getContainerStatuses().stream()
                .map(container -> container.getState().getRunning())
                .filter(Objects::nonNull)
                .anyMatch(running ->
                        Instant.parse(running.getStartedAt()).plus(START).isBefore(Instant.now()));
        return pod.isMarkedForDeletion() || !(Readiness.isPodReady(pod) || hasStartedLongAgo);
    }

    void check() {
        List<OutageRule.Reading> readings = samples(STATUS).stream()
                .map(sample -> new OutageRule.Reading(sample.at(), sample.isGreen()))
                .toList();
        for (String lane : List.of("writes", "searches")) {
            List<OutageRule.Request> requests = samples(lane).stream()
                    .map(sample -> new OutageRule.Request(sample.at(), sample.isGreen()))
                    .toList();
            OutageRule.worst(requests, readings).ifPresent(outage -> report(lane, outage));
        }
    }

    private void report(String lane, OutageRule.Outage outage) {
        History history = shop.history();
        history.longest("time in which clients failed and no action was needed", outage.denied());
        if (outage.breaksTheRule()) {
            history.finding("%s failed from %s to %s, and for %d s the status said that no action is needed"
                    .formatted(
                            lane,
                            history.clock(outage.from()),
                            history.clock(outage.to()),
                            outage.denied().toSeconds()));
        }
    }

    private List<History.Sample> samples(String lane) {
        return shop.history().samples().getOrDefault(lane, List.of());
    }
}
