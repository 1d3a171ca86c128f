package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A snapshot of the whole cluster, and a later one of a single index. */
@EndToEnd
@Tag("full")
@DisplayName("Choosing a snapshot")
class ChoosingSnapshotsTest {
    private static final String FROM = "repositoryRef: {name: backups}, snapshot: ";

    @Test
    @DisplayName("_latest takes the whole cluster, refusals name a snapshot that fits, and the plugin lists all")
    void usersSeeWhatTheyHave(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("choosing"));
        backups.index("orders", 3);
        String whole = backups.snapshot("whole", "");
        String single = backups.snapshot("single", "indices: [orders]");
        backups.elastic().send("DELETE", "/orders," + MinioBackups.OLD, null);

        String result = backups.restore("all", FROM + "_latest, verification: None");
        assertThat(backups.indices()).containsExactlyInAnyOrder("orders", MinioBackups.OLD);
        assertThat(result)
                .contains("restored 2 indices", "From snapshot " + whole + " of 2", "The newer snapshot " + single);
        assertThat(backups.restore(
                        "counted", FROM + "_latest, indices: [orders], rename: {pattern: (.+), replacement: copy}"))
                .contains("Verified: 3 documents", single);
        assertThat(backups.restore("short", FROM + "who")).contains("SnapshotMissing", "that fits is " + whole);
        assertThat(backups.restore("lacking", FROM + single + ", indices: [" + MinioBackups.OLD + "]"))
                .contains("IndexMissing", "that fits is " + whole);
        assertThat(backups.restore("early", FROM + "_latest, latest: {before: '2020-01-01T00:00:00+01:00'}"))
                .contains("spec.latest", "that fits is " + whole);

        backups.resources().delete(Snapshot.class, "whole", SOON);
        assertThat(list(backups, "orders")).contains(whole, single, "SUCCESS");
        assertThat(list(backups, "app-*")).contains(whole, MinioBackups.OLD).doesNotContain(single);
        assertThat(list(backups, "order")).isEqualTo("None of the 2 snapshots has order.");
    }

    private static String list(MinioBackups backups, String index) {
        return Command.run(
                BuiltPlugin.program().toString(),
                "snapshots",
                "backups",
                "-n",
                backups.namespace().name(),
                "--index",
                index);
    }
}
