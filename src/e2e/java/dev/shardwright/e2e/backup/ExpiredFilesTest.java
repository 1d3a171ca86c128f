package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An expiry rule deletes all old files of the bucket, also those with metadata. */
@EndToEnd
@Tag("full")
@DisplayName("Expiry rule on the bucket")
class ExpiredFilesTest {
    @Test
    @DisplayName("after the Restore of a user has failed, no index is deleted")
    void failedRestoreCounts(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("expired"), "");
        backups.snapshot("first", "");
        List<String> old = backups.files("(.*/)?(__|meta-|snap-).*");
        backups.schedule("backups", "");
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.lose(old);

        assertThat(backups.restore(
                        "try",
                        "rename: {pattern: (.+), replacement: try-$1}, snapshotRef: {name: "
                                + backups.schedule().lastSuccess().name() + "}"))
                .contains("Succeeded=False");
        backups.deleteOldIndices("");

        backups.assertKeptBecause("are in doubt");
        backups.resources().await(SnapshotSchedule.class, "often", "Stalled", "True", "SnapshotsInDoubt", SOON);
    }
}
