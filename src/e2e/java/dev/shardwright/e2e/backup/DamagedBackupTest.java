package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** The bucket loses files. */
@EndToEnd
@Tag("full")
@DisplayName("Damaged backup")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DamagedBackupTest {
    private static final String DRILL = "drill: {schedule: '* * * * *', scratchIndices: {}}";

    private static MinioBackups shared;

    @BeforeAll
    static void nodeAndBucket(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        shared = MinioBackups.in(namespaces.open("damaged"));
    }

    /** The bucket loses data files, and keeps the metadata. */
    @Test
    @Order(1)
    @DisplayName("a failed drill leaves no copy, and stops all deletions until there is a good snapshot")
    void nothingReliesOnIt() {
        MinioBackups backups = shared.startOver("damaged", "");
        Resources resources = backups.resources();
        String first = backups.snapshot("first", "");
        backups.loseDataFiles();
        backups.schedule(DRILL);
        backups.run();
        backups.await(
                "a failed drill", () -> resources.all(Restore.class).stream().anyMatch(Restore::hasFinished));
        backups.schedule("retention: {maxCount: 1}");
        backups.await("the end of the drills", () -> resources.all(Restore.class).stream()
                .allMatch(Restore::hasFinished));
        assertThat(backups.indices()).containsExactly(MinioBackups.OLD);
        assertThat(backups.awaitProtected("False", "SnapshotsInDoubt"))
                .contains(MinioBackups.OLD, "404")
                .doesNotContain(".java:");
        resources.await(Snapshot.class, "first", "Trusted", "False", "SnapshotsInDoubt", SOON);

        backups.await("the copy of the doubt in the cluster", () -> !backups.elastic()
                .get("/_component_template/shardwright-doubt-*")
                .path("component_templates")
                .isEmpty());
        backups.deleteAll(Restore.class);
        resources.delete(SnapshotRepository.class, "damaged", SOON);
        backups.applyRepository("");
        resources.await(SnapshotRepository.class, "damaged", "Trusted", "False", "SnapshotsInDoubt", SOON);
        backups.run();
        backups.run();
        backups.deleteOldIndices("proof: false");
        backups.assertKeptBecause("are in doubt");
        assertThat(backups.restore("latest", "repositoryRef: {name: damaged}, snapshot: _latest"))
                .contains("SnapshotsInDoubt");
        assertThat(backups.restore("over", "repositoryRef: {name: damaged}, conflict: Overwrite, snapshot: " + first))
                .contains("would be lost");
        assertThat(backups.schedule().kept()).as("runs in spite of maxCount").isEqualTo(3);

        // A new IndexLifecycle decides at once, and this one only after two minutes.
        backups.deleteAll(IndexLifecycle.class);
        MinioBackups fresh = backups.withRepository("fresh", "");
        fresh.schedule("");
        fresh.run();
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.deleteOldIndices("proof: true");
        backups.await(
                "the deletion",
                () -> resources.get(IndexLifecycle.class, "old").getStatus().deletions() == 1);
        String saved = resources
                .get(IndexLifecycle.class, "old")
                .getStatus()
                .deleted()
                .getFirst()
                .snapshot();
        assertThat(backups.restore("back", "snapshotRef: {name: " + saved + "}"))
                .contains("Verified: 100 documents");
    }

    /** An expiry rule deletes all old files of the bucket, also those with metadata. */
    @Test
    @Order(2)
    @DisplayName("after the Restore of a user has failed, no index is deleted")
    void failedRestoreRaisesADoubt() {
        MinioBackups backups = shared.startOver("expired", "");
        backups.snapshot("first", "");
        List<String> old = backups.files("(.*/)?(__|meta-|snap-).*");
        backups.schedule("");
        String run = backups.run();
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.lose(old);

        assertThat(backups.restore(
                        "try", "rename: {pattern: (.+), replacement: try-$1}, snapshotRef: {name: " + run + "}"))
                .contains("Succeeded=False");
        // A proof would find the damage by itself.
        backups.deleteOldIndices("proof: false");

        backups.assertKeptBecause("are in doubt");
        backups.resources().await(SnapshotSchedule.class, "often", "Stalled", "True", "SnapshotsInDoubt", SOON);
    }

    /** No drill has read the snapshots. This test is the last, because it leaves watermarks and a read-only index. */
    @Test
    @Order(3)
    @DisplayName("an index is deleted only after it was restored and counted, and no copy fills a disk")
    void indexIsRestoredFirst() {
        MinioBackups backups = shared.startOver("proof", "");
        backups.schedule("");
        backups.run();
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.loseDataFiles();
        backups.deleteOldIndices("proof: true");
        backups.assertKeptBecause("are in doubt");
        backups.await("the removal of the copy", () -> backups.indices().equals(List.of(MinioBackups.OLD)));

        // An index that is written again has new files.
        backups.elastic().send("DELETE", "/" + MinioBackups.OLD, null);
        backups.index(MinioBackups.OLD, 50);
        backups.index("other", 1);
        backups.elastic()
                .send(
                        "PUT",
                        "/other/_settings",
                        "{\"index.blocks.read_only\": true, \"index.auto_expand_replicas\": \"0-all\"}");
        backups.run();
        backups.elastic().send("PUT", "/_cluster/settings", Elastic.diskWatermarks("1%", "99%", "100%"));
        backups.schedule("drill: {schedule: '* * * * *', indices: ['app-*'], scratchIndices: {}}");
        backups.await("a skipped drill", () -> String.valueOf(backups.schedule().lastSkippedDrill())
                .contains("low watermark"));
        backups.awaitProtected("False", "SnapshotsInDoubt");

        backups.elastic().send("PUT", "/_cluster/settings", Elastic.diskWatermarks("98%", "99%", "100%"));
        backups.schedule("drill: {schedule: '* * * * *', scratchIndices: {}}");
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.await("the deletion", () -> backups.indices().equals(List.of("other")));
        backups.resources().await(IndexLifecycle.class, "old", "Ready", "True", "Managing", SOON);
    }
}
