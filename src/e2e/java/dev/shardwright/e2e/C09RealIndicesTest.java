package dev.shardwright.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterInUse;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.SharedFolder;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Indices as in production: with rollover aliases, allocation filters and blocks, and system indices. */
@EndToEnd
@Order(EndToEnd.LONGEST)
@DisplayName("C9 real indices")
class C09RealIndicesTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration FORMATION = Duration.ofMinutes(8);

    private static SharedFolder folder;
    private static TestNamespace namespace;
    private static Resources resources;
    private static Elastic api;

    @BeforeAll
    static void cluster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        namespace = namespaces.open("c9");
        folder = SharedFolder.in(namespace);
        resources = new Resources(namespace);
        ClusterManifest hot = folder.mountedBy(ClusterManifest.load("single").named("es"))
                .with(m -> m.spec().withObject("/config").put("node.attr.temp", "hot"));
        Cluster cluster = namespace.apply(hot).awaitGreen();
        ClusterInUse.fill(cluster);
        api = cluster.elastic();
        repository("backups", "es", false);
    }

    private static void repository(String name, String cluster, boolean readOnly) {
        resources.apply("SnapshotRepository", name, """
                clusterRef: {name: %s}
                fs: {location: %s/c9}
                readOnly: %s
                """.formatted(cluster, SharedFolder.PATH, readOnly));
        resources.await(SnapshotRepository.class, name, "Ready", "True", "Verified", FORMATION);
    }

    @Test
    @DisplayName("C9 real indices: U1 the former write index of a rollover alias can be restored without the alias,"
            + " and the message explains how")
    void rolloverAlias() {
        api.send("PUT", "/u1-000001", """
                {"settings": {"number_of_replicas": 0}, "aliases": {"u1": {"is_write_index": true}}}""");
        api.send("POST", "/u1/_doc?refresh=true", "{\"a\":1}");
        resources.apply("Snapshot", "u1", "repositoryRef: {name: backups}\nindices: [u1-000001]\n");
        resources.await(Snapshot.class, "u1", "Succeeded", "True", "Completed", SOON);
        api.send("POST", "/u1/_rollover", null);
        api.send("DELETE", "/u1-000001", null);

        resources.apply("Restore", "u1", "snapshotRef: {name: u1}\n");
        assertThat(awaitResult("u1", "False", "AliasConflict"))
                .isEqualTo("these aliases would have two write indices: u1 (u1-000001 and u1-000002). Set"
                        + " spec.includeAliases to false to restore the indices without aliases");

        String name = resources.get(Snapshot.class, "u1").getStatus().snapshot();
        resources.apply("Restore", "u1-foreign", """
                repositoryRef: {name: backups}
                snapshot: %s
                verification: None
                """.formatted(name));
        assertThat(awaitResult("u1-foreign", "False", "Refused"))
                .contains("alias [u1] has more than one write index")
                .endsWith("Set spec.includeAliases to false");

        resources.apply("Restore", "u1-copy", """
                snapshotRef: {name: u1}
                rename: {pattern: (.+), replacement: copy-$1}
                """);
        awaitResult("u1-copy", "True", "Verified");
        resources.apply("Restore", "u1-alone", "snapshotRef: {name: u1}\nincludeAliases: false\n");
        awaitResult("u1-alone", "True", "Verified");
        assertThat(api.get("/u1-*/_alias/u1").fieldNames()).toIterable().containsExactly("u1-000002");
    }

    @Test
    @DisplayName("C9 real indices: U2 a pattern with a dot includes system indices as feature states; closed and"
            + " blocked indices do not fail the snapshot")
    void systemClosedAndBlockedIndices() {
        api.index("u2", 10);
        api.send("POST", "/u2/_forcemerge?wait_for_completion=false", null);
        Waiting.until("the system index .tasks", SOON, () -> "", () -> api.get(
                        "/_cluster/state/metadata/.tasks?expand_wildcards=all&ignore_unavailable=true"
                                + "&filter_path=metadata.indices.*.system")
                .toString()
                .contains("true"));
        api.index("u2-closed", 10);
        api.send("POST", "/u2-closed/_close", null);
        api.index("u2-blocked", 10);
        api.send("PUT", "/u2-blocked/_block/read", null);

        resources.apply("Snapshot", "u2", "repositoryRef: {name: backups}\nindices: [u2*, \".*\"]\n");
        assertThat(resources
                        .await(Snapshot.class, "u2", "Succeeded", "True", "Completed", SOON)
                        .getMessage())
                .contains("u2-closed (it is closed)", "u2-blocked (cluster_block_exception", "policies", "tasks");
        JsonNode taken = api.get("/_snapshot/backups/"
                        + resources.get(Snapshot.class, "u2").getStatus().snapshot())
                .path("snapshots")
                .path(0);
        assertThat(taken.path("include_global_state").asBoolean()).isTrue();
        assertThat(taken.path("feature_states").findValuesAsText("feature_name"))
                .contains("tasks");
        api.send("DELETE", "/u2,u2-closed,u2-blocked", null);
    }

    @Test
    @DisplayName("C9 real indices: U15 an allocation filter that matches no node is reported before anything changes")
    void allocationFilter(Operator operator) {
        api.send("PUT", "/u15", """
                {"settings": {"number_of_replicas": 0, "index.routing.allocation.require.temp": "hot"}}""");
        api.index("u15", 10);
        resources.apply("Snapshot", "u15", "repositoryRef: {name: backups}\nindices: [u15]\n");
        resources.await(Snapshot.class, "u15", "Succeeded", "True", "Completed", SOON);
        Elastic plain = namespace
                .apply(folder.mountedBy(ClusterManifest.load("single").named("plain")))
                .awaitGreen()
                .elastic();
        repository("reader", "plain", true);

        String restore = "clusterRef: {name: plain}\nrepositoryRef: {name: reader}\nsnapshotRef: {name: u15}\n";
        // The Restore waits two minutes for a matching node, and again after each restart of the operator.
        operator.exclusively(() -> {
            resources.apply("Restore", "u15", restore);
            awaitResult("u15", "False", "NoMatchingNode");
        });
        assertThat(awaitResult("u15", "False", "NoMatchingNode"))
                .startsWith(
                        "no node of the cluster may hold u15, because of index.routing.allocation.require.temp: hot.")
                .endsWith("spec.ignoreIndexSettings: [index.routing.allocation.require.temp]");
        assertThat(plain.get("/_cluster/health").path("status").asText()).isEqualTo("green");

        resources.apply(
                "Restore", "u15-anywhere", restore + "ignoreIndexSettings: [index.routing.allocation.require.temp]\n");
        awaitResult("u15-anywhere", "True", "Verified");
        assertThat(plain.count("u15")).isEqualTo(10);
    }

    private static String awaitResult(String restore, String status, String reason) {
        return resources
                .await(Restore.class, restore, "Succeeded", status, reason, SOON)
                .getMessage();
    }
}
