package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** OpenSearch reports the sizes of the indices in a snapshot in another way. */
@EndToEnd
@Tag("full")
@DisplayName("Drill on OpenSearch")
class ExternalDrillTest {
    @Test
    @DisplayName("a drill on an external OpenSearch counts the documents, and leaves no copy")
    void passes(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        Offsite offsite = Offsite.in(namespaces.open("external-drill"));
        offsite.api().index("logs", 100);
        offsite.repository("backups", "backups", "drills", "");
        String schedule =
                "schedule: '* * * * *'\ntemplate: {spec: {repositoryRef: {name: backups}, indices: [logs]}}\n";
        offsite.resources()
                .apply("SnapshotSchedule", "often", schedule + "drill: {schedule: '* * * * *', scratchIndices: {}}");
        Waiting.until("a drill", MinioBackups.SOON, () -> "", () -> !offsite.resources()
                .all(Restore.class)
                .isEmpty());
        offsite.resources().apply("SnapshotSchedule", "often", schedule);

        String drill =
                offsite.resources().all(Restore.class).getFirst().getMetadata().getName();
        offsite.resources().awaitByWatch(Restore.class, drill, Restore::hasFinished, MinioBackups.SOON);

        assertThat(offsite.resources().state(Restore.class, drill, "Succeeded")).contains("Verified: 100 documents");
        assertThat(offsite.api().get("/_cat/indices/shardwright-drill-*?format=json"))
                .isEmpty();
    }
}
