package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** MinIO ends while the only run of the day writes to it. */
@EndToEnd
@Tag("full")
@DisplayName("Failed run")
class FailedRunTest {
    @Test
    @DisplayName("the message has the cause, the repository is checked at once, and the run is repeated")
    void isRepeated(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        MinioBackups backups = MinioBackups.in(namespaces.open("repeated"), "max_snapshot_bytes_per_sec: 8kb");
        Resources resources = backups.resources();
        backups.slowIndex("logs");
        ZonedDateTime due = ZonedDateTime.now(ZoneOffset.UTC).plusSeconds(70);
        resources.apply(
                "SnapshotSchedule",
                "often",
                "{schedule: '%d %d * * *', template: {spec: {repositoryRef: {name: backups}}}}"
                        .formatted(due.getMinute(), due.getHour()));
        backups.await("the run", () -> !resources.all(Snapshot.class).isEmpty());
        String run = resources.all(Snapshot.class).getFirst().getMetadata().getName();
        resources.await(Snapshot.class, run, "Succeeded", "Unknown", "Running", SOON);

        backups.minio().crash();

        resources.awaitByWatch(Snapshot.class, run, Snapshot::hasFinished, SOON);
        assertThat(resources.state(Snapshot.class, run, "Succeeded"))
                .contains("Connection refused")
                .doesNotContain("no longer exists");
        resources.await(SnapshotRepository.class, "backups", "Ready", "False", "Unreachable", Duration.ofMinutes(1));
        backups.minio().useKeys(backups.minio().keys());
        backups.awaitProtected("True", "LastRunSucceeded");
        assertThat(resources.all(Snapshot.class)).hasSize(2);
    }
}
