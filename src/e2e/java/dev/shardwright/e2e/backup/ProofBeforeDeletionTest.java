package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No drill has read the snapshots. */
@EndToEnd
@Tag("full")
@DisplayName("Proof before a deletion")
class ProofBeforeDeletionTest {
    @Test
    @DisplayName("an index is deleted only after it was restored and counted, and no copy fills a disk")
    void indexIsRestoredFirst(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("proof"), "");
        backups.schedule("backups", "");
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
        backups.elastic().send("PUT", "/_cluster/settings", Elastic.diskWatermarks("1%", "99%", "100%"));
        backups.schedule("backups", "drill: {schedule: '* * * * *', indices: ['app-*'], scratchIndices: {}}");
        backups.await("a skipped drill", () -> String.valueOf(backups.schedule().lastSkippedDrill())
                .contains("low watermark"));
        backups.awaitProtected("False", "SnapshotsInDoubt");

        backups.elastic().send("PUT", "/_cluster/settings", Elastic.diskWatermarks("98%", "99%", "100%"));
        backups.schedule("backups", "drill: {schedule: '* * * * *', scratchIndices: {}}");
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.await("the deletion", () -> backups.indices().equals(List.of("other")));
        backups.resources().await(IndexLifecycle.class, "old", "Ready", "True", "Managing", SOON);
    }
}
