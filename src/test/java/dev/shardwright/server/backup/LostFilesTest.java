package dev.shardwright.server.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.server.ElasticRequests;
import dev.shardwright.server.ServerTest;
import dev.shardwright.server.Site;
import dev.shardwright.server.WholeCluster;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A repository loses files, and an IndexLifecycle with requireSnapshot must not delete their index. */
@ServerTest
@WholeCluster
@Tag(SuiteShare.FULL)
@DisplayName("Lost files")
class LostFilesTest {
    @Test
    @DisplayName("by default, a full cluster goes on deleting, and an index whose files are lost is kept")
    void fullDisksAndLostFiles(Site site) {
        Backups backups = FolderBackups.in(site);
        backups.schedule("");
        backups.run();
        backups.elastic().send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("1%", "99%", "100%"));
        backups.deleteOldIndices("");
        backups.await("the deletion", () -> {
            IndexLifecycleStatus status = site.get(IndexLifecycle.class, "old").getStatus();
            return status != null && !status.deleted().isEmpty();
        });
        assertThat(site.get(IndexLifecycle.class, "old").getStatus().deleted())
                .extracting(DeletedIndex::readBack)
                .containsExactly(false);

        backups.deleteAll(IndexLifecycle.class);
        backups.elastic().send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("98%", "99%", "100%"));
        backups.index(Backups.OLD, 50);
        backups.run();
        backups.loseDataFiles();
        backups.deleteOldIndices("");
        backups.assertKeptBecause("are in doubt");
        backups.await("the removal of the copy", () -> backups.indices().equals(List.of(Backups.OLD)));
        assertThat(backups.elastic().count(Backups.OLD)).isEqualTo(50);
    }

    /** An expiry rule deletes all old files, also those with metadata. */
    @Test
    @DisplayName("after the Restore of a user has failed, no index is deleted")
    void failedRestoreRaisesADoubt(Site site) {
        Backups backups = FolderBackups.in(site);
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
        site.await(SnapshotSchedule.class, "often", "Stalled", "True", "SnapshotsInDoubt");
    }

    /** No drill has read the snapshots. */
    @Test
    @DisplayName("an index is deleted only after it was restored and counted, and no copy fills a disk")
    void indexIsRestoredFirst(Site site) {
        Backups backups = FolderBackups.in(site);
        backups.schedule("");
        backups.run();
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.loseDataFiles();
        backups.deleteOldIndices("proof: true");
        backups.assertKeptBecause("are in doubt");
        backups.await("the removal of the copy", () -> backups.indices().equals(List.of(Backups.OLD)));

        // An index that is written again has new files.
        backups.elastic().send("DELETE", "/" + Backups.OLD, null);
        backups.index(Backups.OLD, 50);
        backups.index("other", 1);
        backups.elastic()
                .send(
                        "PUT",
                        "/other/_settings",
                        "{\"index.blocks.read_only\": true, \"index.auto_expand_replicas\": \"0-all\"}");
        backups.run();
        backups.elastic().send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("1%", "99%", "100%"));
        backups.schedule("drill: {schedule: '* * * * *', indices: ['app-*'], scratchIndices: {}}");
        backups.await("a skipped drill", () -> String.valueOf(backups.schedule().lastSkippedDrill())
                .contains("low watermark"));
        backups.awaitProtected("False", "SnapshotsInDoubt");

        backups.elastic().send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("98%", "99%", "100%"));
        backups.schedule("drill: {schedule: '* * * * *', scratchIndices: {}}");
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.await("the deletion", () -> backups.indices().equals(List.of("other")));
        site.await(IndexLifecycle.class, "old", "Ready", "True", "Managing");
    }
}
