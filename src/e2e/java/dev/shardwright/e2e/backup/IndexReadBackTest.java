package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.DeletedIndex;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An IndexLifecycle with requireSnapshot, and without the field proof. */
@EndToEnd
@Tag("full")
@DisplayName("Reading an index back")
class IndexReadBackTest {
    @Test
    @DisplayName("by default, a full cluster goes on deleting, and an index whose files are lost is kept")
    void fullDisksAndLostFiles(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("read-back"));
        Resources resources = backups.resources();
        backups.schedule("");
        backups.run();
        backups.elastic().send("PUT", "/_cluster/settings", Elastic.diskWatermarks("1%", "99%", "100%"));
        backups.deleteOldIndices("");
        backups.await("the deletion", () -> {
            IndexLifecycleStatus status =
                    resources.get(IndexLifecycle.class, "old").getStatus();
            return status != null && !status.deleted().isEmpty();
        });
        assertThat(resources.get(IndexLifecycle.class, "old").getStatus().deleted())
                .extracting(DeletedIndex::readBack)
                .containsExactly(false);

        backups.deleteAll(IndexLifecycle.class);
        backups.elastic().send("PUT", "/_cluster/settings", Elastic.diskWatermarks("98%", "99%", "100%"));
        backups.index(MinioBackups.OLD, 50);
        backups.run();
        backups.loseDataFiles();
        backups.deleteOldIndices("");
        backups.assertKeptBecause("are in doubt");
        backups.await("the removal of the copy", () -> backups.indices().equals(List.of(MinioBackups.OLD)));
        assertThat(backups.elastic().count(MinioBackups.OLD)).isEqualTo(50);
    }
}
