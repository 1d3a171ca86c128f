package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.backup.MinioBackups.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.snapshot.ProvenRecovery;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Permissions;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A drill of all indices in a temporary cluster. */
@EndToEnd
@Tag("full")
@DisplayName("Recovery drill")
class RecoveryDrillTest {
    private MinioBackups backups;
    private Resources resources;

    @Test
    @DisplayName("a drill proves a recovery from the bucket alone, writes nothing there, and finds lost files")
    void provesARecovery(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        backups = MinioBackups.in(namespaces.open("recovery-drill"));
        resources = backups.resources();
        new Permissions(operator, backups.namespace()).grant("drill-clusters");
        backups.namespace().apply(MinioBackups.manifest().put("/restoreFrom/repositoryRef/name", "backups"));
        backups.elastic().send("PUT", "/_security/role/reader", "{\"cluster\": [\"monitor\"]}");
        backups.schedule("");
        String snapshot =
                resources.get(Snapshot.class, backups.run()).getStatus().snapshot();
        backups.awaitProtected("True", "LastRunSucceeded");
        backups.await("the run as the recovery point", () -> {
            RecoveryPoint point = backups.cluster().status().orElseThrow().recoveryPoint();
            return point.outcome() == RecoveryPoint.Outcome.Restores && snapshot.equals(point.snapshot());
        });
        List<String> files = files();

        Restore passed = drill();

        ProvenRecovery proof = backups.schedule().lastProvenRecovery();
        assertThat(proof).as("%s", passed.getStatus()).isNotNull();
        assertThat(proof.name())
                .isEqualTo(passed.getMetadata().getName())
                .isEqualTo(backups.schedule().lastProof().name());
        assertThat(proof.seconds()).isPositive();
        assertThat(proof.leftOutFeatures()).contains("security");
        assertThat(proof.message()).contains("as expected", MinioBackups.OLD);
        assertThat(files()).containsExactlyInAnyOrderElementsOf(files);

        backups.loseDataFiles();
        Restore failed = drill();

        assertThat(backups.awaitProtected("False", "SnapshotsInDoubt")).contains("404");
        assertThat(backups.schedule().lastFailedDrill().name())
                .isEqualTo(failed.getMetadata().getName());
        assertThat(backups.schedule().lastProvenRecovery()).isEqualTo(proof);
    }

    /** Runs one drill, and waits until what it has created is gone. */
    private Restore drill() {
        schedule("* * * * *");
        backups.await("a drill", () -> running().isPresent());
        String name = running().orElseThrow().getMetadata().getName();
        schedule("0 0 29 2 *");
        resources.awaitByWatch(Restore.class, name, Restore::hasFinished, SOON.multipliedBy(2));
        backups.await(
                "the clean-up",
                () -> resources.all(ElasticCluster.class).size() == 1
                        && resources.all(SnapshotRepository.class).size() == 1
                        && resources.all(Restore.class).stream().allMatch(Restore::onlyRecordsDrill));
        return resources.get(Restore.class, name);
    }

    private Optional<Restore> running() {
        return resources.all(Restore.class).stream()
                .filter(restore -> restore.onlyRecordsDrill() && !restore.hasFinished())
                .findFirst();
    }

    private void schedule(String drills) {
        backups.schedule("drill: {schedule: '%s', throwAwayCluster: {resources: %s, storage: {size: 1Gi}}}"
                .formatted(drills, MinioBackups.manifest().pool("node").get("resources")));
    }

    /** Each change of a repository adds a file. The original cluster writes tests-* when it verifies it. */
    private List<String> files() {
        return backups.files("(?!tests-).*");
    }
}
