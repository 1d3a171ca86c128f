package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The node or the storage is stopped while data is copied. */
@EndToEnd
@Tag("full")
@DisplayName("Interruptions of backups")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BackupInterruptionsTest {
    private static MinioBackups shared;

    @BeforeAll
    static void nodeAndBucket(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        shared = MinioBackups.in(namespaces.open("interruptions"));
    }

    /** Each snapshot takes about a minute. */
    @Test
    @Order(1)
    @DisplayName("a restart, an eviction and a hibernation wait for a snapshot, also one of another client")
    void nodesKeepRunning() {
        MinioBackups backups = shared.startOver("undisturbed", "max_snapshot_bytes_per_sec: 4kb");
        Cluster cluster = backups.cluster();
        backups.slowIndex("first");
        backups.resources().apply("Snapshot", "slow", "repositoryRef: {name: undisturbed}");
        backups.resources().await(Snapshot.class, "slow", "Succeeded", "Unknown", "Running", SOON);
        Map<String, String> before = cluster.incarnations();
        ClusterManifest restarted = MinioBackups.manifest().put("/update/restartTrigger", "now");
        backups.namespace().apply(restarted);
        assertThat(cluster.awaitPlan("the wait", SOON, node -> "SnapshotRunning".equals(node.blockedBy()))
                        .message())
                .contains("snapshot slow-", "while it advances");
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
        backups.elastic().send("PUT", "/_snapshot/undisturbed/foreign", null);
        backups.await(
                "the first seconds of the snapshot",
                () -> backups.elastic()
                                .get("/_snapshot/undisturbed/foreign/_status")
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
                        .get("/_snapshot/undisturbed/foreign")
                        .at("/snapshots/0/state")
                        .asText())
                .isEqualTo("SUCCESS");
    }

    /** A shard whose restore was interrupted by a restart of the whole cluster never starts. */
    @Test
    @Order(2)
    @DisplayName("the only node restarts during a drill: the copy is deleted, and the snapshots are not in doubt")
    void leavesNoRedIndex() {
        MinioBackups backups = shared.startOver("interrupted", "max_restore_bytes_per_sec: 2kb");
        backups.slowIndex("logs");
        backups.schedule("drill: {schedule: '* * * * *', scratchIndices: {}}");
        backups.run();
        backups.await("a drill", () -> backups.indices().stream()
                .anyMatch(index -> index.matches("[.]shardwright[.]drill[.].*[.]logs[.]copy")));
        backups.schedule("");

        backups.cluster().deletePod("single-node-0");

        backups.await(
                "the end of the drill",
                () -> backups.resources().all(Restore.class).getFirst().hasFinished());
        backups.cluster().awaitGreen();
        assertThat(backups.indices()).containsExactlyInAnyOrder("logs", MinioBackups.OLD);
        backups.awaitProtected("True", "LastRunSucceeded");
    }

    /** MinIO ends while the only run of the day writes to it. This test is the last, because the others need MinIO. */
    @Test
    @Order(3)
    @DisplayName("a run fails: the message has the cause, the repository is checked at once, and the run is repeated")
    void failedRunIsRepeated() {
        MinioBackups backups = shared.startOver("repeated", "max_snapshot_bytes_per_sec: 8kb");
        Resources resources = backups.resources();
        backups.slowIndex("logs");
        ZonedDateTime due = ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(70);
        resources.apply(
                "SnapshotSchedule",
                "often",
                "{schedule: '%d %d * * *', template: {spec: {repositoryRef: {name: repeated}}}}"
                        .formatted(due.getMinute(), due.getHour()));
        backups.await("the run", () -> !resources.all(Snapshot.class).isEmpty());
        String run = resources.all(Snapshot.class).getFirst().getMetadata().getName();
        resources.await(Snapshot.class, run, "Succeeded", "Unknown", "Running", SOON);

        backups.minio().crash();

        resources.awaitByWatch(Snapshot.class, run, Snapshot::hasFinished, SOON);
        assertThat(resources.state(Snapshot.class, run, "Succeeded"))
                .contains("Connection refused")
                .doesNotContain("no longer exists");
        resources.await(SnapshotRepository.class, "repeated", "Ready", "False", "Unreachable", Duration.ofMinutes(1));
        backups.minio().useKeys(backups.minio().keys());
        backups.awaitProtected("True", "LastRunSucceeded");
        assertThat(resources.all(Snapshot.class)).hasSize(2);
    }
}
