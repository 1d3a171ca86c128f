package dev.shardwright.e2e.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.user.ElasticUser;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.PodProcesses;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.observe.ShardFiles;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Restores over single indices of a cluster that has moved on since the snapshot. */
@EndToEnd
@Tag("full")
@Execution(ExecutionMode.SAME_THREAD)
@DisplayName("Restore in place")
class OverwriteInUseTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String POD = "single-node-0";
    private static final String IN_PLACE = "conflict: Overwrite\nincludeAliases: false\nlifecyclePolicies: Keep\n";
    private static final String DOCUMENT = "{\"@timestamp\": \"2026-01-01T00:00:00Z\"}";

    private static Cluster cluster;
    private static Resources resources;
    private static Elastic api;

    @BeforeAll
    static void cluster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("in-place");
        resources = new Resources(namespace)
                .apply(
                        "SnapshotRepository",
                        "backups",
                        "clusterRef: {name: single}\nfs: {location: " + SharedFolder.PATH + "}")
                .apply("ElasticUser", "app", "clusterRef: {name: single}\nroles: [shop]");
        cluster = namespace
                .apply(SharedFolder.in(namespace)
                        .mountedBy(ClusterManifest.load("single").withoutOwnIndices()))
                .awaitGreen();
        api = cluster.elastic();
        api.send("PUT", "/_security/role/shop", "{\"cluster\": [\"monitor\"]}");
        api.send("PUT", "/_index_template/events", """
                {"index_patterns": ["events-*"], "data_stream": {}, "template": {"settings": {"number_of_replicas": 0}}}
                """);
        api.send("PUT", "/orders-000001", """
                {"settings": {"number_of_replicas": 0}, "aliases": {"orders": {"is_write_index": true}}}
                """);
        Stream.of("events-old", "events-busy", "orders").forEach(name -> write(name, 20));
        resources.apply("Snapshot", "all", "repositoryRef: {name: backups}");
        resources.await(Snapshot.class, "all", "Succeeded", "True", "Completed", SOON);
    }

    @Test
    @DisplayName("Restore in place: red backing, write, rolled-over and security indices, while a client writes")
    void redIndices() {
        api.send("POST", "/events-old/_rollover", null);
        api.send("POST", "/orders/_rollover", "{\"settings\": {\"number_of_replicas\": 0}}");
        write("events-old", 30);
        resources.await(ElasticUser.class, "app", "Ready", "True", "Available", SOON);
        List<String> red = List.of(first("events-old"), first("events-busy"), "orders-000001", ".security-7");
        damage(red);
        Waiting.until(
                "the user names the cause", Duration.ofMinutes(2), OverwriteInUseTest::user, () -> user().contains(
                                ".security-7"));

        AtomicBoolean isOver = new AtomicBoolean();
        CompletableFuture<Integer> written = CompletableFuture.supplyAsync(() -> writeUntil(isOver));
        try {
            restore("red", IN_PLACE + "featureStates: [security]\nindices: " + red, "True", "PartlyVerified");
        } finally {
            isOver.set(true);
        }

        int confirmed = written.join();
        api.send("POST", "/events-busy/_refresh", null);
        assertThat(confirmed).isPositive();
        assertThat(api.count("events-busy")).isGreaterThanOrEqualTo(20L + confirmed);
        assertThat(api.count("events-old")).isEqualTo(50);
        write("orders", 1);
        assertThat(api.count("orders-000002")).isEqualTo(1);
        assertThat(api.count("orders")).isEqualTo(21);
        cluster.awaitGreen();
        resources.await(ElasticUser.class, "app", "Ready", "True", "Available", SOON);
    }

    private static void damage(List<String> indices) {
        List<ShardFiles> shards = indices.stream()
                .map(index -> ShardFiles.of(cluster, POD, index, 0))
                .toList();
        PodProcesses node = PodProcesses.of(cluster, POD);
        node.freeze();
        shards.forEach(ShardFiles::corruptTranslog);
        node.kill();
        Waiting.until(
                "the shards have failed",
                Cluster.FORMATION,
                cluster::progress,
                () -> api.get("/_cluster/state/routing_table").findValuesAsText("failed_attempts").stream()
                                .filter("5"::equals)
                                .count()
                        == indices.size());
    }

    /** Returns the number of confirmed writes. */
    private static int writeUntil(AtomicBoolean isOver) {
        int confirmed = 0;
        while (!isOver.get()) {
            try {
                api.send("POST", "/events-busy/_doc?timeout=1s", DOCUMENT);
                confirmed++;
            } catch (IllegalStateException e) {
                // The index is still red, or closed.
            }
        }
        return confirmed;
    }

    private static String user() {
        return resources.state(ElasticUser.class, "app", "Ready");
    }

    private static void write(String target, int documents) {
        api.send(
                "POST",
                "/" + target + "/_bulk?refresh=true",
                ("{\"create\":{}}\n" + DOCUMENT + "\n").repeat(documents));
    }

    private static String first(String stream) {
        return api.get("/_data_stream/" + stream)
                .at("/data_streams/0/indices/0/index_name")
                .asText();
    }

    private static String restore(String name, String spec, String status, String reason) {
        resources.apply("Restore", name, "snapshotRef: {name: all}\n" + spec);
        return resources
                .await(Restore.class, name, "Succeeded", status, reason, SOON)
                .getMessage();
    }
}
