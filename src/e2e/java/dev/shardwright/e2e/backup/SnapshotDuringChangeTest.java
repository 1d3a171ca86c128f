package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each snapshot takes about a minute. */
@EndToEnd
@Tag("full")
@DisplayName("Snapshot during a change")
class SnapshotDuringChangeTest {
    @Test
    @DisplayName("a restart, an eviction and a hibernation wait for a snapshot, also one of another client")
    void nodesKeepRunning(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("undisturbed"), "max_snapshot_bytes_per_sec: 4kb");
        Cluster cluster = backups.cluster();
        backups.slowIndex("first");
        backups.resources().apply("Snapshot", "slow", "repositoryRef: {name: backups}");
        backups.resources().await(Snapshot.class, "slow", "Succeeded", "Unknown", "Running", SOON);
        Map<String, String> before = cluster.incarnations();
        ClusterManifest restarted = MinioBackups.manifest().put("/update/restartTrigger", "now");
        backups.namespace().apply(restarted);
        assertThat(cluster.awaitPlan("the wait", SOON, node -> "SnapshotRunning".equals(node.blockedBy()))
                        .message())
                .contains("snapshot slow-", "at most until");
        assertThat(cluster.endpoints()).as("the node serves clients").hasSize(1);
        backups.await(
                "a budget without evictions",
                () -> backups.namespace()
                                .client()
                                .policy()
                                .v1()
                                .podDisruptionBudget()
                                .inNamespace(backups.namespace().name())
                                .list()
                                .getItems()
                                .getFirst()
                                .getStatus()
                                .getDisruptionsAllowed()
                        == 0);
        backups.resources().awaitByWatch(Snapshot.class, "slow", Snapshot::hasFinished, SOON);
        assertThat(backups.resources().state(Snapshot.class, "slow", "Succeeded"))
                .contains("Completed");
        assertThat(cluster.awaitSettled(SOON).incarnations()).isNotEqualTo(before);

        backups.slowIndex("second");
        backups.elastic().send("PUT", "/_snapshot/backups/foreign", null);
        backups.await(
                "the first seconds of the snapshot",
                () -> backups.elastic()
                                .get("/_snapshot/backups/foreign/_status")
                                .at("/snapshots/0/stats/time_in_millis")
                                .asLong()
                        > 6_000);
        backups.namespace().apply(restarted.put("/hibernate", "true"));
        backups.await(
                "the wait", () -> String.valueOf(cluster.status().orElseThrow().waitingFor())
                        .contains("snapshot foreign"));
        backups.await("the hibernation", () -> cluster.pods().isEmpty());
        backups.namespace().apply(restarted).awaitGreen();
        assertThat(backups.elastic()
                        .get("/_snapshot/backups/foreign")
                        .at("/snapshots/0/state")
                        .asText())
                .isEqualTo("SUCCESS");
    }
}
