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
import dev.shardwright.e2e.harness.clients.NodeClient;
import dev.shardwright.e2e.harness.run.Figures;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A node that runs but serves nothing leaves the Service, the status names the cause, and its advice ends the fault. */
@EndToEnd
@Tag("full")
@DisplayName("A node that hangs, or cannot write to its volume")
@Order(EndToEnd.LONGEST)
class UnhealthyNodesTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single").withoutOwnIndices();
    private static final String EARLIER_PROBE =
            "{spec: {containers: [{name: elasticsearch, readinessProbe: {tcpSocket: {port: 9399}}}]}}";
    private static final Pattern COMMAND = Pattern.compile("kubectl .*? -n [a-z0-9-]+");
    private static final String FIRST = "single-node-0";
    private static final String INDEX = "books";
    private static final int DOCUMENTS = 200;
    private static final String SILENT = "accepts connections, but does not answer";
    private static final String READ_ONLY = "cannot write to its volume (health check failed";
    private static final Duration LEAVES_SERVICE = Duration.ofSeconds(30);
    private static final Duration IS_NAMED = Duration.ofMinutes(2);

    @Test
    @DisplayName("the only node stays ready while it is busy, and restarts on request when it is read-only or hangs")
    void oneNode(TestNamespaces namespaces, Figures figures) {
        Cluster cluster = start(
                namespaces,
                SINGLE.putInPool("node", "config", "{thread_pool.search.size: 1, thread_pool.search.queue_size: 2}"));
        assertBusyNodeStays(cluster);

        awaitCause(cluster, FIRST, READ_ONLY, makeReadOnly(cluster, FIRST), figures, "read-only-single");
        requestRestart(cluster);

        awaitCause(cluster, FIRST, SILENT, hang(cluster, FIRST, figures, "hang-single"), figures, "hang-single");
        requestRestart(cluster);
    }

    @Test
    @DisplayName("three nodes: one hangs, the master hangs, a volume turns read-only. The printed command cures each")
    void threeNodes(TestNamespaces namespaces, Figures figures) {
        Cluster cluster = start(namespaces, SINGLE.putInPool("node", "replicas", "3"));

        String node = follower(cluster);
        awaitCause(cluster, node, SILENT, hang(cluster, node, figures, "hang"), figures, "hang");
        followAdvice(cluster, node);

        node = master(cluster);
        awaitCause(cluster, node, SILENT, hang(cluster, node, figures, "hang-master"), figures, "hang-master");
        followAdvice(cluster, node);

        node = follower(cluster);
        awaitCause(cluster, node, READ_ONLY, makeReadOnly(cluster, node), figures, "read-only");
        followAdvice(cluster, node);
    }

    @Test
    @DisplayName("a dedicated master and a data node: the volume of each turns read-only")
    void dedicatedMaster(TestNamespaces namespaces, Figures figures) {
        Cluster cluster = start(
                namespaces, ClusterManifest.load("small").withoutOwnIndices().putInPool("data", "replicas", "1"));

        String node = cluster.name() + "-data-0";
        awaitCause(cluster, node, "has left the cluster", makeReadOnly(cluster, node), figures, "read-only-data");
        followAdvice(cluster, node);

        node = master(cluster);
        PodProcesses.of(cluster, node).makeVolumeReadOnly();
        awaitCause(cluster, node, READ_ONLY, Instant.now(), figures, "read-only-master");
        followAdvice(cluster, node);
    }

    @Test
    @DisplayName("a hang is also named while a tcpSocket probe keeps the pod ready")
    void earlierProbe(TestNamespaces namespaces, Figures figures) {
        Cluster cluster = start(namespaces, SINGLE.putInPool("node", "podTemplate", EARLIER_PROBE));

        PodProcesses.of(cluster, FIRST).freeze();
        awaitCause(cluster, FIRST, SILENT, Instant.now(), figures, "hang-tcp-probe");

        assertThat(cluster.endpoints()).contains(FIRST);
        followAdvice(cluster, FIRST);
    }

    private static Cluster start(TestNamespaces namespaces, ClusterManifest manifest) {
        Cluster cluster = namespaces.open("unhealthy").apply(manifest).awaitGreen();
        cluster.elastic().send("PUT", "/" + INDEX, "{\"settings\": {\"auto_expand_replicas\": \"0-all\"}}");
        cluster.elastic().index(INDEX, DOCUMENTS);
        return cluster.awaitGreen();
    }

    private static void assertBusyNodeStays(Cluster cluster) {
        AtomicBoolean ended = new AtomicBoolean();
        CompletableFuture<Void> load = CompletableFuture.runAsync(() -> {
            try (NodeClient client = new NodeClient(cluster, FIRST)) {
                while (!ended.get()) {
                    client.send("POST /" + INDEX + "/_msearch?max_concurrent_searches=50", "{}\n{}\n".repeat(50));
                }
            }
        });
        try {
            Waiting.during("the busy node in the Service", LEAVES_SERVICE, cluster::progress, () -> cluster.endpoints()
                    .contains(FIRST));
        } finally {
            ended.set(true);
        }
        load.join();
        assertThat(cluster.elastic()
                        .get("/_cat/thread_pool/search?format=json")
                        .at("/0/rejected")
                        .asLong())
                .as("searches that found the queue full")
                .isPositive();
    }

    private static Instant hang(Cluster cluster, String node, Figures figures, String name) {
        assertThat(cluster.endpoints()).contains(node);
        PodProcesses.of(cluster, node).freeze();
        Instant began = Instant.now();
        Waiting.until(node + " to leave the Service", LEAVES_SERVICE, cluster::progress, () -> !cluster.endpoints()
                .contains(node));
        figures.record(name + "-seconds-in-service", since(began).toSeconds());
        return began;
    }

    /** Open files stay writable, so the node gets something new to store. */
    private static Instant makeReadOnly(Cluster cluster, String node) {
        PodProcesses.of(cluster, node).makeVolumeReadOnly();
        Instant began = Instant.now();
        try (NodeClient client = new NodeClient(cluster, node)) {
            client.send("PUT /" + INDEX + "/_alias/other?master_timeout=1s&timeout=1s", null);
        }
        return began;
    }

    private static void awaitCause(
            Cluster cluster, String node, String cause, Instant began, Figures figures, String name) {
        var stalled = cluster.awaitStalledMessage("delete pod " + node, IS_NAMED.minus(since(began)));
        figures.record(name + "-seconds-until-named", since(began).toSeconds());
        assertThat(stalled.getReason()).isEqualTo("NodeUnhealthy");
        assertThat(stalled.getMessage()).startsWith(node + " " + cause);
    }

    private static void followAdvice(Cluster cluster, String node) {
        String message = cluster.condition("Stalled").orElseThrow().getMessage();
        Matcher command = COMMAND.matcher(message);
        assertThat(command.find()).as(message).isTrue();
        cure(cluster, node, command.group().split(" ", -1));
    }

    private static void requestRestart(Cluster cluster) {
        String namespace = cluster.namespace().name();
        cure(cluster, FIRST, BuiltPlugin.program().toString(), "restart", cluster.name(), "-n", namespace);
    }

    private static void cure(Cluster cluster, String node, String... command) {
        String before = Pods.uid(cluster.pod(node).orElseThrow());
        Command.run(command);
        Waiting.until("a new pod " + node, Duration.ofMinutes(1), cluster::progress, () -> cluster.pod(node)
                .filter(pod -> !Pods.uid(pod).equals(before))
                .isPresent());
        cluster.awaitGreen();
        assertThat(cluster.is("Stalled")).isFalse();
        assertThat(cluster.elastic().count(INDEX)).isEqualTo(DOCUMENTS);
    }

    private static String master(Cluster cluster) {
        return cluster.elastic().get("/_cat/master?format=json").at("/0/node").asText();
    }

    private static String follower(Cluster cluster) {
        return master(cluster).equals(FIRST) ? "single-node-1" : FIRST;
    }

    private static Duration since(Instant began) {
        return Duration.between(began, Instant.now());
    }
}
