package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The bucket loses data files, and keeps the metadata. */
@EndToEnd
@Tag("full")
@DisplayName("Damaged backup")
class DamagedBackupTest {
    private static final String DRILL = "drill: {schedule: '* * * * *', scratchIndices: {}}";

    @Test
    @DisplayName("a failed drill leaves no copy, and stops all deletions until there is a good snapshot")
    void nothingReliesOnIt(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("damaged"), "");
        Resources resources = backups.resources();
        String first = backups.snapshot("first", "");
        backups.loseDataFiles();
        backups.schedule("backups", DRILL);
        backups.await(
                "a failed drill", () -> resources.all(Restore.class).stream().anyMatch(Restore::hasFinished));
        backups.schedule("backups", "retention: {maxCount: 1}");
        backups.await("the end of the drills", () -> resources.all(Restore.class).stream()
                .allMatch(Restore::hasFinished));
        assertThat(backups.indices()).containsExactly(MinioBackups.OLD);
        assertThat(backups.awaitProtected("False", "SnapshotsInDoubt"))
                .contains(MinioBackups.OLD, "404")
                .doesNotContain(".java:");
        resources.await(Snapshot.class, "first", "Trusted", "False", "SnapshotsInDoubt", SOON);

        resources
                .all(Restore.class)
                .forEach(drill ->
                        resources.delete(Restore.class, drill.getMetadata().getName(), SOON));
        resources.delete(SnapshotRepository.class, "backups", SOON);
        backups.repository("backups", "");
        resources.await(SnapshotRepository.class, "backups", "Trusted", "False", "SnapshotsInDoubt", SOON);
        backups.deleteOldIndices("");
        backups.assertKeptBecause("are in doubt");
        backups.await(
                "more snapshots than retention keeps", () -> backups.schedule().kept() >= 3);
        assertThat(backups.restore("latest", "repositoryRef: {name: backups}, snapshot: _latest"))
                .contains("SnapshotsInDoubt");
        assertThat(backups.restore("over", "repositoryRef: {name: backups}, conflict: Overwrite, snapshot: " + first))
                .contains("would be lost");

        backups.deleteOldIndices("proof: true");
        backups.repository("fresh", "");
        backups.schedule("fresh", "");
        backups.awaitProtected("True", "LastRunSucceeded");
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
}
