package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static dev.shardwright.e2e.harness.Changes.restarted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.ChangeMonitor;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Disturbance;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Hosts;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.WrittenIndex;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Failures during a change of the cluster: of pods, a Kubernetes node and the API server. */
@EndToEnd
@Isolated("stops Kubernetes nodes and the API server")
@DisplayName("Disasters")
@Tag("full")
class FaultsDuringChangeTest {
    private static final ClusterManifest MIXED = ClusterManifest.load("mixed");
    private static final Duration LONG = Duration.ofMinutes(20);
    private static final int PODS_TO_DELETE = 8;

    private final long seed = Long.getLong("e2e.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @BeforeEach
    void ready(Operator operator) {
        Console.print("  seed %d (repeat it with -De2e.seed=%d)".formatted(seed, seed));
        operator.awaitReady();
    }

    @Test
    @Tag("full")
    @DisplayName("a Kubernetes node is lost with its pods, and comes back: 0 documents lost, the others untouched")
    @Disturbs(Disturbance.HOSTS)
    void nodeLost(TestNamespaces namespaces, Operator operator, LocalKubernetes local, Hosts hosts, Figures figures) {
        local.require();
        Cluster cluster = namespaces.open("faults-node").apply(MIXED).awaitGreen();
        String operatorNode = operator.pods().getFirst().getSpec().getNodeName();
        Pod victim = cluster.pods().stream()
                .filter(p -> !p.getSpec().getNodeName().equals(operatorNode))
                .findFirst()
                .orElseThrow();
        String lost = victim.getSpec().getNodeName();
        Set<String> staying = new TreeSet<>();
        cluster.pods().stream()
                .filter(p -> !p.getSpec().getNodeName().equals(lost))
                .forEach(p -> staying.add(Pods.name(p)));

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            local.stop(lost);
            try {
                Waiting.until(
                        "the status to report the lost pods",
                        Duration.ofMinutes(2),
                        cluster::progress,
                        () -> !cluster.isGreen());
                Waiting.during(
                        "the other nodes stay in the cluster",
                        Duration.ofSeconds(60),
                        cluster::progress,
                        () -> cluster.elastic().nodes().containsAll(staying));
            } finally {
                local.start(lost);
                hosts.forget(lost);
            }
            cluster.awaitSettled(EVERY_NODE);

            assertThat(cluster.elastic().nodes()).hasSize(3);
            monitor.finishAndVerify(figures, "node-lost").neverRed().neverRestarted(staying::contains);
        }
    }

    @Test
    @Tag("full")
    @DisplayName("pods deleted at random while every node restarts: 0 documents lost, green again")
    void podsDeleted(TestNamespaces namespaces, Figures figures) {
        Cluster cluster = namespaces.open("faults-pods").apply(MIXED).awaitGreen();

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            cluster.namespace().apply(MIXED.put("/update/restartTrigger", "first"));
            for (int i = 0; i < PODS_TO_DELETE; i++) {
                deleteAny(cluster);
            }
            cluster.awaitSettled(LONG);

            assertThat(cluster.elastic().nodes()).hasSize(3);
            monitor.finishAndVerify(figures, "pods-deleted");
        }
    }

    @Test
    @Tag("full")
    @DisplayName("API server restarted three times while every node restarts: 0 documents lost, green")
    @Disturbs(Disturbance.HOSTS)
    void apiServerRestarted(TestNamespaces namespaces, LocalKubernetes local, Figures figures) {
        local.require();
        Cluster cluster = namespaces.open("faults-api").apply(MIXED).awaitGreen();

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            Map<String, String> before = cluster.incarnations();
            cluster.namespace().apply(MIXED.put("/update/restartTrigger", "first"));
            for (int restarted = 1; restarted <= 3; restarted++) {
                int wanted = restarted;
                Waiting.until(
                        "node " + wanted + " restarted",
                        EVERY_NODE,
                        cluster::progress,
                        () -> changed(before, cluster.incarnations()) >= wanted);
                local.restartApiServer();
            }
            cluster.awaitSettled(EVERY_NODE);

            monitor.finishAndVerify(figures, "api-server-restarted").neverRed().neverDown(1, podNames(cluster));
            assertThat(monitor.history().restarts(pod -> true)).as("restarts").isEqualTo(3);
        }
    }

    /** Waits for a random time of up to 30 seconds, then deletes a random pod. */
    private void deleteAny(Cluster cluster) {
        Waiting.within(Duration.ofMillis(random.nextInt(30_000)), () -> false);
        var pods = cluster.pods();
        if (!pods.isEmpty()) {
            Pod victim = pods.get(random.nextInt(pods.size()));
            Console.print("  deletes " + Pods.name(victim) + ": " + cluster.progress());
            cluster.deletePod(Pods.name(victim));
        }
    }

    private static long changed(Map<String, String> before, Map<String, String> now) {
        return before.entrySet().stream()
                .filter(pod -> !pod.getValue().equals(now.get(pod.getKey())))
                .count();
    }
}
