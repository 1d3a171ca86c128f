package dev.shardwright.e2e.restore;

import static dev.shardwright.e2e.harness.run.ClusterInUse.DOCUMENTS;
import static dev.shardwright.e2e.harness.run.ClusterInUse.SHRUNK;
import static dev.shardwright.e2e.harness.run.ClusterInUse.STREAM;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.run.ClusterInUse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** Restores of data streams, features and the global state. Each one reports all indices that it creates. */
@EndToEnd
@Tag("full")
@Execution(ExecutionMode.SAME_THREAD)
@DisplayName("What a Restore covers")
class RestoreCoverageTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    private static Cluster cluster;
    private static Resources resources;
    private static Elastic api;

    @BeforeAll
    static void cluster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("coverage");
        resources = new Resources(namespace);
        cluster = namespace
                .apply(SharedFolder.in(namespace)
                        .mountedBy(ClusterManifest.load("single").withoutOwnIndices()))
                .awaitGreen();
        ClusterInUse.fill(cluster);
        api = cluster.elastic();
        resources.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: single}\nfs: {location: " + SharedFolder.PATH + "}");
    }

    @Test
    @DisplayName("What a Restore covers: a data stream with a member of any name, with and without the Snapshot")
    void memberOfAnyName() {
        api.index("orders", 3);
        String name = snapshot("stream", "indices: [" + STREAM + ", orders]\nincludeGlobalState: false");
        String byName =
                "repositoryRef: {name: backups}\nsnapshot: " + name + "\ncompareWith: {clusterRef: {name: single}}\n";

        for (var source : Map.of("with", "snapshotRef: {name: stream}\n", "without", byName)
                .entrySet()) {
            String prefix = source.getKey() + "-";
            String spec = source.getValue() + "rename: {pattern: (.+), replacement: " + prefix + "$1}\n";

            assertThat(restore(prefix + "stream", spec + "indices: [" + STREAM + "]", "Verified"))
                    .hasSize(2)
                    .contains(prefix + SHRUNK);
            assertThat(result(prefix + "stream").documents()).isEqualTo(2 * DOCUMENTS);
            assertThat(restore(prefix + "others", spec + "indices: ['*', -" + STREAM + "]", "Verified"))
                    .containsExactly(prefix + "orders");
        }
    }

    @Test
    @DisplayName("What a Restore covers: a data stream in a snapshot that the operator did not take")
    void snapshotOfAnotherClient() {
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        api.send(
                "PUT",
                "/_snapshot/backups/by-hand?wait_for_completion=true",
                "{\"indices\": \"" + STREAM + "\", \"include_global_state\": false}");

        assertThat(restore("by-hand", """
                repositoryRef: {name: backups}
                snapshot: by-hand
                compareWith: {clusterRef: {name: single}}
                rename: {pattern: (.+), replacement: hand-$1}
                """, "Verified")).hasSize(2).contains("hand-" + SHRUNK);
    }

    @Test
    @DisplayName("What a Restore covers: a feature alone, as in the Snapshot before an upgrade of Kibana")
    void featureAlone() {
        snapshot("feature", "indices: ['-*']\nincludeGlobalState: false\nfeatureStates: [security]");
        api.send("DELETE", "/_security/role/shop", null);

        assertThat(restore("feature", "snapshotRef: {name: feature}\nfeatureStates: [security]", "StateRestored"))
                .contains(".security-7");
        Waiting.until(
                "the role", SOON, () -> "", () -> api.get("/_security/role").has("shop"));
    }

    @Test
    @DisplayName("What a Restore covers: a feature whose index no request may name")
    void featureWithAReservedIndex() {
        Assumptions.assumeTrue(ClusterInUse.HAS_GEOIP, "needs the geoip databases, which cannot be downloaded");
        snapshot("geoip", "indices: ['-*']");

        assertThat(restore(
                        "geoip",
                        "snapshotRef: {name: geoip}\nindices: ['-*']\nfeatureStates: [geoip]",
                        "StateRestored"))
                .containsExactly(".geoip_databases");
    }

    @Test
    @DisplayName("What a Restore covers: the global state alone")
    void globalStateAlone() {
        api.send("PUT", "/_index_template/lost", "{\"index_patterns\": [\"lost-*\"]}");
        snapshot("global", "indices: [" + STREAM + "]");
        api.send("DELETE", "/_index_template/lost", null);

        assertThat(restore(
                        "global",
                        "snapshotRef: {name: global}\nindices: ['-*']\nincludeGlobalState: true",
                        "StateRestored"))
                .isEmpty();
        assertThat(api.get("/_index_template/lost").findValuesAsText("name")).containsExactly("lost");
        cluster.await("Ready", "True", SOON);
    }

    /** Takes a Snapshot, and returns its name in the repository. */
    private static String snapshot(String name, String spec) {
        resources.apply("Snapshot", name, "repositoryRef: {name: backups}\n" + spec);
        resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", SOON);
        return resources.get(Snapshot.class, name).getStatus().snapshot();
    }

    /** Runs a Restore, and returns the indices that are new. They must be those that were verified or listed. */
    private static List<String> restore(String name, String spec, String reason) {
        Map<String, String> before = indicesByUuid();
        resources.apply("Restore", name, spec);
        resources.await(Restore.class, name, "Succeeded", "True", reason, SOON);
        Map<String, String> created = indicesByUuid();
        created.keySet().removeAll(before.keySet());

        VerificationResult result = result(name);
        List<String> listed = result.notCompared().stream().map(Mismatch::index).toList();
        assertThat(created.values()).hasSize(result.indices() + listed.size());
        assertThat(listed).isSubsetOf(created.values());
        return List.copyOf(created.values());
    }

    private static VerificationResult result(String restore) {
        return resources.get(Restore.class, restore).getStatus().verification();
    }

    private static Map<String, String> indicesByUuid() {
        Map<String, String> names = new TreeMap<>();
        api.get("/_cluster/state/metadata?filter_path=metadata.indices.*.settings.index.uuid")
                .at("/metadata/indices")
                .properties()
                .forEach(index ->
                        names.put(index.getValue().at("/settings/index/uuid").asText(), index.getKey()));
        return names;
    }
}
