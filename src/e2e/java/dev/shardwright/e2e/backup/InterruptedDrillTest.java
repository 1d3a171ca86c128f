package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A shard whose restore was interrupted by a restart of the whole cluster never starts. */
@EndToEnd
@Tag("full")
@DisplayName("Interrupted drill")
class InterruptedDrillTest {
    @Test
    @DisplayName("the only node restarts during a drill: the copy is deleted, and the snapshots are not in doubt")
    void leavesNoRedIndex(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("interrupted"), "max_restore_bytes_per_sec: 2kb");
        backups.slowIndex("logs");
        backups.schedule("backups", "drill: {schedule: '* * * * *', scratchIndices: {}}");
        backups.await("a drill", () -> backups.indices().stream()
                .anyMatch(index -> index.matches("shardwright-drill-.*-logs")));
        backups.schedule("backups", "");

        backups.cluster().deletePod("single-node-0");

        backups.await(
                "the end of the drill",
                () -> backups.resources().all(Restore.class).getFirst().hasFinished());
        backups.cluster().awaitGreen();
        assertThat(backups.indices()).containsExactlyInAnyOrder("logs", MinioBackups.OLD);
        backups.awaitProtected("True", "LastRunSucceeded");
    }
}
