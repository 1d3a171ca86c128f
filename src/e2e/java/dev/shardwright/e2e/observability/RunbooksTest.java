package dev.shardwright.e2e.observability;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.server.ElasticRequests;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Causes the fault of a runbook, does what the message and the page say, and ends healthy. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@DisplayName("Runbooks")
class RunbooksTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String NO_REPLICA = "{\"settings\": {\"number_of_replicas\": 0}}";

    private ClusterManifest manifest =
            ClusterManifest.load("single").withoutTrial().putInPool("node", "heap", "400Mi");
    private Cluster cluster;

    @BeforeAll
    void start(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        cluster = namespaces.open("runbooks").apply(manifest).awaitGreen();
        send("PUT", "/orders", NO_REPLICA);
        cluster.elastic().index("orders", 100);
    }

    @AfterEach
    void endsHealthy() {
        cluster.awaitGreen().await("Stalled", "False", SOON);
        assertThat(cluster.elastic().count("orders")).isEqualTo(100);
    }

    @Test
    @DisplayName("HeapHigh, BreakerTripped, GarbageCollectionHigh: a node whose heap is full gets more")
    void moreHeap() {
        send("PUT", "/yellow", "{}");
        set("indices.breaker.total.limit", "\"5%\"");
        manifest = manifest.putInPool("node", "heap", "440Mi");
        cluster.namespace().apply(manifest);
        Waiting.until(
                "the larger heap",
                A_FEW_NODES,
                cluster::progress,
                () -> cluster.elastic()
                                .get("/_nodes/jvm")
                                .findValue("heap_init_in_bytes")
                                .asLong()
                        == 440L << 20);
        send("DELETE", "/yellow", null);
    }

    @Test
    @DisplayName("OperatorStuck: with a full heap, another change is Stalled, and the printed command ends that")
    void printedCommand() {
        set("indices.breaker.total.limit", "\"5%\"");
        manifest = manifest.putInPool("node", "config", "{search.max_buckets: 20000}");
        cluster.namespace().apply(manifest);
        String message =
                cluster.awaitStalledMessage("delete pod", Duration.ofMinutes(1)).getMessage();
        assertThat(message).contains("Data too large");
        Command.run(message.substring(message.indexOf("kubectl")).split(" ", -1));
        cluster.awaitSettled(A_FEW_NODES);
    }

    @Test
    @DisplayName("ClusterYellow: fewer replicas")
    void fewerReplicas() {
        send("PUT", "/two", "{}");
        awaitMessage("Ready", "a replica needs a second data node");
        send("PUT", "/two/_settings", NO_REPLICA);
    }

    @Test
    @DisplayName("ShardsStuck, ClusterRed: a filter that forbids every node is corrected")
    void correctedFilter() {
        send(
                "PUT",
                "/stuck?wait_for_active_shards=0",
                "{\"settings\": {\"number_of_replicas\": 0, \"routing.allocation.require.box\": \"none\"}}");
        awaitMessage("Ready", "red: ");
        send("PUT", "/stuck/_settings", "{\"routing.allocation.require.box\": null}");
    }

    @Test
    @DisplayName("ShardLimitNear: at the limit the operator still reads the cluster, and deleting an index makes room")
    void deletedIndex() {
        send("PUT", "/old", NO_REPLICA);
        set(
                "cluster.max_shards_per_node",
                cluster.elastic().get("/_cluster/health").path("active_shards").asText());
        assertThat(cluster.elastic().refusal("PUT", "/new", NO_REPLICA)).contains("maximum");
        cluster.awaitGreen();
        send("DELETE", "/old", null);
        send("PUT", "/new", NO_REPLICA);
        set("cluster.max_shards_per_node", "null");
    }

    @Test
    @DisplayName("DiskFull: the block is named, and ends by itself when there is room")
    void roomOnTheDisk() {
        set("cluster.info.update.interval", "\"10s\"");
        send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("3pb", "2pb", "1pb"));
        cluster.awaitStalledMessage("flood-stage", SOON);
        send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks(null, null, null));
        cluster.await("Stalled", "False", SOON);
        cluster.elastic().index("orders", 100);
    }

    @Test
    @DisplayName("a field whose permission is missing says so when it is set")
    void missingPermission() {
        cluster.namespace().apply(manifest.putInPool("node", "storage", "{size: 2Gi, replaceLostVolumeAfter: 10m}"));
        awaitMessage("Stalled", "kubectl apply -k deploy/lost-volumes");
        cluster.namespace().apply(manifest);
    }

    private void awaitMessage(String type, String text) {
        Waiting.until(text, SOON, cluster::progress, () -> cluster.condition(type)
                .filter(condition -> condition.getMessage().contains(text))
                .isPresent());
    }

    /** A transient setting ends with the only node, as a full heap does. */
    private void set(String key, String json) {
        send("PUT", "/_cluster/settings", "{\"transient\": {\"" + key + "\": " + json + "}}");
    }

    private void send(String method, String path, String body) {
        cluster.elastic().send(method, path, body);
    }
}
