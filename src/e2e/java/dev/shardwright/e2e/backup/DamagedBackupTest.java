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

/** The bucket loses files. */
@EndToEnd
@Tag("full")
@DisplayName("Damaged backup")
class DamagedBackupTest {
    private static final String DRILL = "drill: {schedule: '* * * * *', scratchIndices: {}}";

    /** The bucket loses data files, and keeps the metadata. */
    @Test
    @DisplayName("a failed drill leaves no copy, and stops all deletions until there is a good snapshot")
    void nothingReliesOnIt(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("damaged")).withRepository("damaged", "");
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
}
