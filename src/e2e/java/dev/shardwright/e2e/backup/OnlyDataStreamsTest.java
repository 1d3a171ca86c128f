package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.restarted;
import static dev.shardwright.server.IndicesInUse.DOCUMENTS;
import static dev.shardwright.server.IndicesInUse.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.observe.ShutdownRecords;
import dev.shardwright.e2e.harness.run.ClusterInUse;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One node for logs, which has data streams and no other index of a user. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.SHORT + 16)
@DisplayName("Only data streams")
class OnlyDataStreamsTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    private static ClusterManifest manifest;
    private static Cluster cluster;
    private static Resources resources;

    @BeforeAll
    static void cluster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("streams");
        manifest = SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single"));
        resources = new Resources(namespace);
        resources.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: single}\nfs: {location: " + SharedFolder.PATH + "}");
        cluster = namespace.apply(manifest).awaitGreen();
        ClusterInUse.fillWithStreams(cluster);
    }

    @Test
    @DisplayName("Only data streams: a deleted stream is restored and verified")
    void restore() {
        resources.apply("Snapshot", "events", "repositoryRef: {name: backups}\nindices: [" + STREAM + "]");
        resources.await(Snapshot.class, "events", "Succeeded", "True", "Completed", SOON);
        Elastic api = cluster.elastic();
        api.send("DELETE", "/_data_stream/" + STREAM, null);

        resources.apply("Restore", "events", "snapshotRef: {name: events}");

        resources.await(Restore.class, "events", "Succeeded", "True", "Verified", SOON);
        assertThat(api.count(STREAM)).isEqualTo(DOCUMENTS);
        assertThat(api.get("/_data_stream").findValuesAsText("name")).contains(STREAM);
    }

    @Test
    @DisplayName("Only data streams: an IndexLifecycle manages them")
    void lifecycle() {
        resources.apply("IndexLifecycle", "old", """
                clusterRef: {name: single}
                indices: [%s]
                age: {from: Creation}
                rules: {optimizeAfter: 30d}
                """.formatted(STREAM));

        assertThat(resources
                        .await(IndexLifecycle.class, "old", "Ready", "True", "Managing", SOON)
                        .getMessage())
                .isNotBlank();
    }

    @Test
    @DisplayName("Only data streams: the only node is restarted, becomes ready, and no shutdown record stays")
    void restartOfTheOnlyNode() {
        Map<String, String> before = cluster.incarnations();

        applyAndWait(cluster, restarted(manifest), A_FEW_NODES);

        assertThat(cluster.incarnations()).containsOnlyKeys(before.keySet()).isNotEqualTo(before);
        assertThat(ShutdownRecords.of(cluster).reasons()).isEmpty();
        assertThat(cluster.elastic().count(STREAM)).isEqualTo(DOCUMENTS);
    }
}
