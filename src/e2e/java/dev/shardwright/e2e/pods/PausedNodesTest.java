package dev.shardwright.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.PodProcesses;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Slow is not dead. Elasticsearch has its default settings, so the master drops a node after about half a minute. */
@EndToEnd
@Tag("full")
@DisplayName("Nodes that pause while a restart is pending")
@Order(EndToEnd.LONGEST)
class PausedNodesTest {
    private static final String MASTER = "small-master-0";
    private static final String DATA = "small-data-0";
    private static final String INDEX = "books";
    private static final int DOCUMENTS = 200;
    private static final Duration IS_NAMED = Duration.ofMinutes(2);
    private static final Duration GOES_ON = Duration.ofSeconds(20);
    private static final Duration SOON = Duration.ofMinutes(3);

    @Test
    @DisplayName("the node with the only copy of a shard keeps its pod, and no budget lets it be evicted")
    void oneNode(TestNamespaces namespaces) {
        Cluster cluster = withPendingRestart(namespaces);

        assertPauseIsHarmless(cluster, List.of(DATA));
    }

    @Test
    @DisplayName("all nodes keep their pods. If they hang, a later request replaces one at a time, without a master")
    void allNodes(TestNamespaces namespaces) {
        Cluster cluster = withPendingRestart(namespaces);
        assertPauseIsHarmless(cluster, List.of(MASTER, DATA));

        List<String> old = cluster.pods().stream().map(Pods::uid).toList();
        freezeUntilNamed(cluster, List.of(MASTER, DATA));
        requestRestart(cluster);

        Waiting.until("both pods to be replaced", SOON.multipliedBy(2), cluster::progress, () -> {
            List<Pod> pods = cluster.pods();
            long untouched = pods.stream()
                    .filter(pod -> old.contains(Pods.uid(pod)) && !pod.isMarkedForDeletion())
                    .count();
            long started = pods.stream()
                    .filter(pod -> !old.contains(Pods.uid(pod)) && Pods.runs(pod, "elasticsearch"))
                    .count();
            assertThat(untouched + started)
                    .as("nodes that are not being replaced")
                    .isPositive();
            return started == 2;
        });
        cluster.awaitSettled(SOON);
        assertThat(cluster.elastic().count(INDEX)).isEqualTo(DOCUMENTS);
    }

    /** Each of two nodes has the only copy of a shard. */
    private static Cluster withPendingRestart(TestNamespaces namespaces) {
        Cluster cluster = namespaces
                .open("paused")
                .apply(ClusterManifest.load("small")
                        .withoutOwnIndices()
                        .withoutTrial()
                        .putInPool("master", "roles", "[master, data]")
                        .putInPool("data", "replicas", "1"))
                .awaitGreen();
        cluster.elastic()
                .send("PUT", "/" + INDEX, "{\"settings\": {\"number_of_shards\": 2, \"number_of_replicas\": 0}}");
        cluster.elastic().index(INDEX, DOCUMENTS);
        requestRestart(cluster.awaitGreen());
        awaitOnlyCopy(cluster);
        return cluster;
    }

    private static void assertPauseIsHarmless(Cluster cluster, List<String> nodes) {
        Map<String, String> before = cluster.incarnations();
        List<Runnable> resume = freezeUntilNamed(cluster, nodes);
        Waiting.during(
                "the same pods, and closed budgets",
                GOES_ON,
                cluster::progress,
                () -> cluster.incarnations().equals(before)
                        && cluster.pods().stream().noneMatch(Pod::isMarkedForDeletion)
                        && !mayBeEvicted(cluster, nodes.getLast()));

        resume.forEach(Runnable::run);

        awaitOnlyCopy(cluster);
        assertThat(cluster.incarnations()).isEqualTo(before);
        assertThat(cluster.elastic().count(INDEX)).isEqualTo(DOCUMENTS);
    }

    private static List<Runnable> freezeUntilNamed(Cluster cluster, List<String> nodes) {
        List<Runnable> resume = nodes.stream()
                .map(node -> PodProcesses.of(cluster, node).freeze())
                .toList();
        Waiting.until("the status to name " + nodes, IS_NAMED, cluster::progress, () -> {
            assertThat(cluster.pods()).as("pods").hasSize(2).noneMatch(Pod::isMarkedForDeletion);
            return unhealthy(cluster).containsAll(nodes);
        });
        return resume;
    }

    private static List<String> unhealthy(Cluster cluster) {
        return cluster.status().orElseThrow().findings().stream()
                .filter(finding -> finding.reason().equals("NodeUnhealthy"))
                .map(finding -> finding.subject())
                .toList();
    }

    private static boolean mayBeEvicted(Cluster cluster, String node) {
        return cluster.namespace()
                .client()
                .pods()
                .inNamespace(cluster.namespace().name())
                .withName(node)
                .evict();
    }

    private static void awaitOnlyCopy(Cluster cluster) {
        Waiting.until(
                "only OnlyCopyOfShard to be left in the status",
                SOON,
                cluster::progress,
                () -> cluster.isGreen()
                        && cluster.condition("Stalled")
                                .orElseThrow()
                                .getReason()
                                .equals("OnlyCopyOfShard")
                        && cluster.plan().stream().allMatch(node -> node.silence() == null));
    }

    private static void requestRestart(Cluster cluster) {
        Command.run(
                BuiltPlugin.program().toString(),
                "restart",
                cluster.name(),
                "-n",
                cluster.namespace().name());
    }
}
