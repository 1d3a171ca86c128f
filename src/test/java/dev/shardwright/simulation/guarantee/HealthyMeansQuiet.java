package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.FindingStatus;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.simulation.World;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * A healthy cluster is not Stalled, however slow it is, and no finding calls a node unhealthy. Nothing on which an alert rests
 * is true for as long as the alert waits. AlertsTest shows that the alerts rest on nothing else.
 */
final class HealthyMeansQuiet implements Guarantee {

    private static final long INTERVAL = 5_000;

    /** A person must add a replica, however healthy the cluster is. */
    private static final Set<String> REFUSALS = Set.of("OnlyCopyOfShard");

    private final Map<String, Long> pendingSince = new HashMap<>();
    private long due;

    @Override
    public void always(World world) {
        long now = world.clock().now();
        if (now < due || world.clock().skipped() > 0 || !world.circumstances().knowsHealthy()) {
            return;
        }
        due = now + INTERVAL;
        Optional<Condition> stalled =
                world.resource().condition("Stalled", "True").filter(c -> !REFUSALS.contains(c.getReason()));
        if (stalled.isPresent()) {
            throw broken(
                    "Stalled says ",
                    stalled.get().getReason(),
                    ": ",
                    stalled.get().getMessage());
        }
        ElasticClusterStatus status = world.resource().live().getStatus();
        for (FindingStatus finding : status.findings()) {
            if (finding.reason().equals("NodeUnhealthy")) {
                throw broken("a finding says: ", finding.message());
            }
        }
        alert("ClusterRed", Duration.ofMinutes(2), status.health().equals("red"), now);
        alert(
                "ClusterUnreachable",
                Duration.ofMinutes(3),
                world.resource().condition("Ready", "Unknown").isPresent(),
                now);
        boolean standsStill = !world.operator().isProgressing()
                && world.resource().condition("Stalled", "True").isEmpty();
        boolean lacksNode = status.plan().stream()
                .anyMatch(node -> !"Member".equals(node.state()) && node.intent() != Intent.Remove);
        boolean changes = status.plan().stream().anyMatch(node -> node.intent() != Intent.Keep);
        alert("NodesMissing", Duration.ofMinutes(10), standsStill && lacksNode, now);
        alert(
                "ClusterYellow or ShardsStuck",
                Duration.ofMinutes(30),
                standsStill && !status.health().equals("green"),
                now);
        alert("OperatorStuck", Duration.ofHours(2), standsStill && changes, now);
    }

    private void alert(String name, Duration waits, boolean isPending, long now) {
        if (!isPending) {
            pendingSince.remove(name);
        } else if (now - pendingSince.computeIfAbsent(name, first -> now) >= waits.toMillis()) {
            throw broken("the alert ", name, " fires");
        }
    }
}
