package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.run.ClusterInUse;
import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.server.HeldRestores;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Snapshots and restores of a managed cluster, with a folder that its nodes share. */
@EndToEnd
@OwnOperator
@Disturbs(Disturbance.OPERATOR)
@Tag("full")
@DisplayName("Managed cluster, shared folder")
class SharedFolderBackupTest {
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final Duration QUICKLY = Duration.ofSeconds(30);

    private static Cluster cluster;

    @BeforeAll
    static void twoDataNodesAndAVotingOnlyMaster(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("folder");
        ClusterManifest manifest = ClusterManifest.load("single")
                .named("mixed")
                .with(m -> m.pools().add(m.pool("node").deepCopy().put("name", "vote")))
                .putInPool("vote", "roles", "[master, voting_only]")
                .putInPool("node", "replicas", "2");
        new Resources(namespace).apply("SnapshotRepository", "voting", """
                clusterRef: {name: mixed}
                fs: {location: %s/voting}
                """.formatted(SharedFolder.PATH));
        cluster =
                namespace.apply(SharedFolder.in(namespace).mountedBy(manifest)).awaitGreen();
    }

    /** A master that only votes does not load repositories, and so never verifies one. */
    @Test
    @DisplayName("voting-only master: the repository is verified by the other nodes, and a Snapshot succeeds")
    void votingOnlyMasterIsNotAwaited() {
        cluster.elastic().index("people", 100);
        assertThat(cluster.elastic().nodes()).hasSize(3);

        Resources resources =
                new Resources(cluster.namespace()).apply("Snapshot", "once", "repositoryRef: {name: voting}\n");

        resources.await(SnapshotRepository.class, "voting", "Ready", "True", "Verified", SOON);
        // The first verification can end before the last node has joined.
        Waiting.until(
                "a verification by both data nodes",
                SOON,
                () -> resources.state(SnapshotRepository.class, "voting", "Ready"),
                () -> resources
                                .get(SnapshotRepository.class, "voting")
                                .getStatus()
                                .verifiedNodes()
                        == 2);
        resources.await(Snapshot.class, "once", "Succeeded", "True", "Completed", SOON);
    }

    @Test
    @DisplayName("managed cluster, shared folder: snapshot, indices deleted, restored and verified; renamed;"
            + " a missing document is reported with both counts")
    void restoredAndVerified(Operator operator) {
        Resources resources = new Resources(cluster.namespace());
        resources.apply("SnapshotRepository", "backups", """
                clusterRef: {name: mixed}
                fs: {location: %s/folder}
                """.formatted(SharedFolder.PATH));
        ClusterInUse inUse = ClusterInUse.fill(cluster);
        Elastic api = cluster.elastic();
        api.send("PUT", "/logs", "{\"settings\":{\"number_of_replicas\":1,\"refresh_interval\":\"7s\"}}");
        api.index("logs", 20_000);
        api.index("orders", 5_000);
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);

        resources.apply("Snapshot", "good", "repositoryRef: {name: backups}\nsamples: 20\n");
        resources.await(Snapshot.class, "good", "Succeeded", "True", "Completed", SOON);
        assertThat(resources.get(Snapshot.class, "good").getStatus().documents())
                .isGreaterThanOrEqualTo(25_000 + 2 * ClusterInUse.DOCUMENTS);

        api.send("DELETE", "/logs,orders", null);
        String both = "snapshotRef: {name: good}\nindices: [logs, orders]\n";
        resources.apply("Restore", "back", both + "verification: CountsAndSamples\n");
        resources.await(Restore.class, "back", "Succeeded", "True", "Verified", SOON);
        RestoreStatus status = resources.get(Restore.class, "back").getStatus();
        assertThat(status.verification().documents()).isEqualTo(25_000);
        assertThat(status.verification().indices()).isEqualTo(2);
        assertThat(api.count("logs")).isEqualTo(20_000);
        assertThat(settings(api, "logs")).isEqualTo("1 7s");

        resources.apply("Restore", "conflict", both);
        Condition conflict = resources.await(Restore.class, "conflict", "Succeeded", "False", "IndexConflict", SOON);
        assertThat(conflict.getMessage()).contains("logs, orders", "spec.rename", " --replace -n ");

        resources.apply("Restore", "copy", """
                snapshotRef: {name: good}
                indices: [orders]
                rename: {pattern: (.+), replacement: copy-$1}
                """);
        resources.await(Restore.class, "copy", "Succeeded", "True", "Verified", SOON);
        assertThat(api.count("copy-orders")).isEqualTo(5_000);

        api.send("DELETE", "/orders/_doc/7", null);
        resources.apply("Restore", "again", "snapshotRef: {name: good}\nindices: [orders]\nconflict: Overwrite\n");
        resources.await(Restore.class, "again", "Succeeded", "True", "Verified", SOON);
        assertThat(api.count("orders")).isEqualTo(5_000);

        tampered(resources, operator, api);
        inUse.verify();
        resources.delete(Restore.class, "tampered", QUICKLY);
        resources.delete(Snapshot.class, "good", QUICKLY);
        resources.delete(SnapshotRepository.class, "backups", QUICKLY);
    }

    /** Deletes a document from a restored index while the operator is stopped. */
    private static void tampered(Resources resources, Operator operator, Elastic api) {
        HeldRestores held = HeldRestores.in(api);
        resources.apply("Restore", "tampered", """
                snapshotRef: {name: good}
                indices: [orders]
                rename: {pattern: (.+), replacement: lost-$1}
                """);
        resources.await(Restore.class, "tampered", "Succeeded", "Unknown", "Restoring", SOON);
        operator.scale(0);
        held.release();
        Waiting.until("the index restored", SOON, () -> "", () -> api.count("lost-orders") == 5_000);
        api.send("DELETE", "/lost-orders/_doc/7?refresh=true", null);
        operator.scale(1);

        Condition mismatch = resources.await(Restore.class, "tampered", "Succeeded", "False", "CountMismatch", SOON);
        assertThat(mismatch.getMessage()).contains("lost-orders", "4999", "5000");
        // The result is stored first, and the settings are set back after it.
        Waiting.until(
                "the end of the Restore",
                QUICKLY,
                () -> resources.state(Restore.class, "tampered", "Succeeded"),
                () -> resources.get(Restore.class, "tampered").getStatus().finishedAt() != null);
        assertThat(settings(api, "lost-orders")).isEqualTo("1 null");
    }

    private static String settings(Elastic api, String index) {
        JsonNode settings =
                api.get("/" + index + "/_settings").path(index).path("settings").path("index");
        return settings.path("number_of_replicas").asText() + " "
                + settings.path("refresh_interval").asText("null");
    }
}
