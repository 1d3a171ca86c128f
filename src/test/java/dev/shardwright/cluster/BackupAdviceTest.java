package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotRepository;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class BackupAdviceTest {
    private static final String IN_DOUBT = "doubt: {allIndices: true}";

    @Test
    void repositoryInUseIsInDoubt() {
        assertThat(advice("old", repository("old", false, IN_DOUBT))).contains("SnapshotRepository old are in doubt");
    }

    @Test
    void restoreFromWasForgottenWhenTheBackupsMoved() {
        assertThat(advice("old", repository("old", true, IN_DOUBT), repository("new", false, "")))
                .contains("SnapshotRepository old are in doubt", "spec.restoreFrom");
    }

    @Test
    void doubtThatWasLeftBehindOrHasEndedNeedsNoAction() {
        assertThat(advice("new", repository("old", true, IN_DOUBT), repository("new", false, "")))
                .isEmpty();
        assertThat(advice("old", repository("old", false, "doubt: {allIndices: false}")))
                .isEmpty();
    }

    @Test
    void chosenSnapshotWasNotRemovedAfterTheRecovery() {
        assertThat(BackupAdvice.of(
                                Fixtures.clusterWith("restoreFrom: {repositoryRef: {name: backups}, snapshot: old}\n"),
                                Optional.of(Fixtures.UUID),
                                List.of(repository("backups", false, "")))
                        .orElseThrow())
                .startsWith("remove spec.restoreFrom.snapshot");
    }

    private static String advice(String restoreFrom, SnapshotRepository... repositories) {
        return BackupAdvice.of(
                        Fixtures.clusterWith("restoreFrom: {repositoryRef: {name: " + restoreFrom + "}}\n"),
                        Optional.of(Fixtures.UUID),
                        List.of(repositories))
                .orElse("");
    }

    private static SnapshotRepository repository(String name, boolean readOnly, String status) {
        return Serialization.unmarshal(
                "metadata: {name: %s}\nspec: {clusterRef: {name: es}, readOnly: %s}\nstatus: {%s}"
                        .formatted(name, readOnly, status),
                SnapshotRepository.class);
    }
}
