package dev.shardwright.e2e.restore;

import static dev.shardwright.server.IndicesInUse.DOCUMENTS;
import static dev.shardwright.server.IndicesInUse.LOCKED;
import static dev.shardwright.server.IndicesInUse.SHRUNK;
import static dev.shardwright.server.IndicesInUse.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Exec;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.run.ClusterInUse;
import dev.shardwright.e2e.harness.versions.NeedsModules;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Takes the default Snapshot of one cluster, and restores it into a new one. */
@EndToEnd
@Tag("full")
@DisplayName("Restore into an empty cluster")
class EmptyClusterRestoreTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String BY_RESOURCE = "snapshotRef: {name: all}\n";
    private static final String WITHOUT_RESOURCE = "snapshot: _latest\nverification: None\n";

    private Resources resources;
    private ClusterManifest single;
    private Cluster old;
    private String target = "new";
    private Elastic from;
    private Elastic to;

    @Test
    @DisplayName("Restore into an empty cluster: a cluster in use, with and without its Snapshot resource")
    void wholeCluster(TestNamespaces namespaces, Operator operator) {
        startClusters(namespaces, operator);
        ClusterInUse.fill(old);
        from.send("PUT", "/" + LOCKED + "/_settings", "{\"index.blocks.metadata\": false}");
        from.index("orders", 30);
        String state =
                "includeGlobalState: true\nfeatureStates: [security" + (ClusterInUse.HAS_GEOIP ? ", geoip]" : "]");

        restore(snapshot(true) + state);
        awaitSuccess(true);
        assertHasClusterInUse();

        resources.delete(Restore.class, "all", SOON);
        resources.delete(Snapshot.class, "all", SOON);
        target = "second";
        to = old.namespace().apply(single.named(target)).awaitGreen().elastic();
        restore(WITHOUT_RESOURCE + state);
        awaitSuccess(false);
        assertHasClusterInUse();
    }

    private void assertHasClusterInUse() {
        assertThat(to.count("orders")).isEqualTo(30);
        assertThat(to.count(STREAM)).isEqualTo(2 * DOCUMENTS);
        assertThat(to.get("/_data_stream/" + STREAM).findValuesAsText("index_name"))
                .contains(SHRUNK);
        assertThat(to.get("/_index_template/in-use-" + STREAM).findValuesAsText("name"))
                .hasSize(1);
        Waiting.until(
                "the role", SOON, () -> "", () -> to.get("/_security/role").has("shop"));
    }

    @ParameterizedTest(
            name = "Restore into an empty cluster: Fleet and machine learning, with the Snapshot resource: {0}")
    @ValueSource(booleans = {true, false})
    @NeedsModules({"x-pack-fleet", "x-pack-ml"})
    void whatFeaturesAdd(boolean withResource, TestNamespaces namespaces, Operator operator) {
        startClusters(namespaces, operator);
        from.send("POST", "/_license/start_trial?acknowledge=true", null);
        to.send("POST", "/_license/start_trial?acknowledge=true", null);
        from.send("PUT", "/_ml/anomaly_detectors/rate", """
                {"analysis_config": {"bucket_span": "1h", "detectors": [{"function": "count"}]}, "data_description": {}}""");
        writeAsFleet();
        from.index("orders", 30);

        restore(snapshot(withResource) + "featureStates: [fleet, machine_learning]");

        awaitSuccess(withResource);
        assertThat(to.get("/_ml/anomaly_detectors/rate").path("count").asInt()).isOne();
        assertThat(to.get("/_cluster/state/metadata?filter_path=metadata.indices.*.state")
                        .at("/metadata/indices")
                        .fieldNames())
                .toIterable()
                .anyMatch(index -> index.startsWith(".ml-anomalies-"))
                .anyMatch(index -> index.startsWith(".ds-.fleet-actions-results-"));
    }

    @Test
    @DisplayName(
            "Restore into an empty cluster: the retention of a data stream stays on, and passes over the restored indices")
    @NeedsModules("data-streams")
    void retention(TestNamespaces namespaces, Operator operator) {
        startClusters(namespaces, operator);
        ClusterInUse.fillWithStreams(old);
        from.send("POST", "/" + STREAM + "/_rollover", null);
        from.send("PUT", "/_cluster/settings", "{\"persistent\": {\"data_streams.lifecycle.poll_interval\": \"1d\"}}");
        to.send("PUT", "/_cluster/settings", "{\"persistent\": {\"data_streams.lifecycle.poll_interval\": \"5s\"}}");
        from.send("PUT", "/_data_stream/" + STREAM + "/_lifecycle", "{\"data_retention\": \"1s\"}");

        restore(snapshot(true));

        resources.await(Restore.class, "all", "Succeeded", "True", "Verified", SOON);
        assertThat(to.get("/_data_stream/" + STREAM + "/_lifecycle").findValuesAsText("enabled"))
                .containsExactly("true");
        assertThat(resources.get(Restore.class, "all").getStatus().lifecycles().message())
                .contains("No lifecycle deletes", ".ds-" + STREAM);
        assertThat(to.count(STREAM)).isEqualTo(DOCUMENTS);
    }

    @Test
    @DisplayName(
            "Restore into an empty cluster: the repository of a mounted index is missing, and the index is skipped")
    @NeedsModules("searchable-snapshots")
    void mountedIndex(TestNamespaces namespaces, Operator operator) {
        startClusters(namespaces, operator);
        from.send("POST", "/_license/start_trial?acknowledge=true", null);
        to.send("POST", "/_license/start_trial?acknowledge=true", null);
        from.index("orders", 30);
        from.send("PUT", "/_snapshot/cold", "{\"type\": \"fs\", \"settings\": {\"location\": \"cold\"}}");
        from.send("PUT", "/_snapshot/cold/first?wait_for_completion=true", "{\"indices\": \"orders\"}");
        from.send(
                "POST",
                "/_snapshot/cold/first/_mount?wait_for_completion=true",
                "{\"index\": \"orders\", \"renamed_index\": \"mounted\"}");

        restore(snapshot(true));
        assertThat(resources
                        .await(Restore.class, "all", "Succeeded", "False", "MountedSnapshotMissing", SOON)
                        .getMessage())
                .contains("mounted", "cold");

        resources.delete(Restore.class, "all", SOON);
        restore(BY_RESOURCE + "mountedIndices: Skip");
        resources.await(Restore.class, "all", "Succeeded", "True", "Verified", SOON);
        assertThat(to.count("orders")).isEqualTo(30);
    }

    /** Only a request that names its product may write to a system data stream. */
    private void writeAsFleet() {
        TestNamespace namespace = old.namespace();
        Exec.shell(namespace.client(), namespace.name(), "old-node-0", Names.CONTAINER, """
                curl -fsS --insecure -K - -H 'X-elastic-product-origin: fleet' -H 'Content-Type: application/json' \\
                  -d '{"@timestamp": "2026-01-01T00:00:00Z"}' https://127.0.0.1:9200/.fleet-actions-results/_doc <<'END'
                user = "elastic:%s"
                END
                """.formatted(
                        namespace.secret(Names.elasticUser(old.name()), "password")));
    }

    private void startClusters(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("into-empty");
        resources = new Resources(namespace);
        single = SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single"));
        String location = "fs: {location: " + SharedFolder.PATH + "/all}\n";
        resources.apply("SnapshotRepository", "backups", location + "clusterRef: {name: old}");
        old = namespace.apply(single.named("old"));
        Cluster empty = namespace.apply(single.named(target));
        from = old.awaitGreen().elastic();
        to = empty.awaitGreen().elastic();
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
    }

    /** Takes the Snapshot, and returns the fields of a Restore that select it. */
    private String snapshot(boolean withResource) {
        resources.apply("Snapshot", "all", "repositoryRef: {name: backups}");
        resources.await(Snapshot.class, "all", "Succeeded", "True", "Completed", SOON);
        if (withResource) {
            return BY_RESOURCE;
        }
        resources.delete(Snapshot.class, "all", SOON);
        return WITHOUT_RESOURCE;
    }

    private void restore(String spec) {
        resources.apply("SnapshotRepository", target, """
                clusterRef: {name: %s}
                fs: {location: %s/all}
                readOnly: true
                """.formatted(target, SharedFolder.PATH));
        resources.apply("Restore", "all", "repositoryRef: {name: " + target + "}\n" + spec);
    }

    /** The documents of system indices cannot be counted. */
    private void awaitSuccess(boolean withResource) {
        resources.await(
                Restore.class, "all", "Succeeded", "True", withResource ? "PartlyVerified" : "NotVerified", SOON);
    }
}
