package dev.shardwright.snapshot.schedule.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodeRole;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.ProvenRecovery;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.snapshot.schedule.Scene;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A drill of all indices in a temporary cluster is a recovery of that cluster. */
class RecoveryDrillRuleTest {
    private static final String DUE = "2026-11-22T05:00:00Z";
    private static final String CREATED = "2026-11-22T05:00:05Z";
    private static final String SERVING = "2026-11-22T05:40:05Z";
    private static final String LATER = "2026-11-22T05:50:00Z";
    private static final String NAME = "nightly-drill-20261122-050000";
    private static final String TAKES_THE_RUN = "outcome: Restores, repository: backups, snapshot: taken";

    private final Scene scene = new Scene(Scene.THROW_AWAY);
    private Restore drill;
    private ElasticCluster cluster;

    private void begin(String point) {
        recoveryPoint(point);
        scene.good("2026-11-22T02:00:00Z");
        work(CREATED);
        drill = scene.restores.getFirst();
        cluster = scene.clusters.getLast();
    }

    private void recoveryPoint(String point) {
        scene.clusters.getFirst().setStatus(status("recoveryPoint: {" + point + "}"));
    }

    private static ElasticClusterStatus status(String yaml) {
        return Serialization.unmarshal(yaml, ElasticClusterStatus.class);
    }

    /** Makes all changes that are due. */
    private void work(String now) {
        for (int i = 0; i < 10; i++) {
            scene.settled(now).change().ifPresent(change -> scene.make(change, now));
        }
        assertThat(scene.settled(now).change()).isEmpty();
    }

    private Restore attempt(String succeeded, String reason) {
        Restore attempt = scene.attempt(cluster);
        attempt.getMetadata().getAnnotations().put(Labels.LEFT_OUT_FEATURES, "security,watcher");
        return succeeded.equals("Unknown")
                ? Scene.end(attempt, CREATED, null, succeeded, reason)
                : Scene.end(attempt, succeeded, reason);
    }

    private void recovers(String reason) {
        Scene.recovery(cluster, "Restored", attempt("True", reason), "True", SERVING);
    }

    private void assertCleanedUp() {
        assertThat(scene.clusters).hasSize(1);
        assertThat(scene.repositories).hasSize(1);
    }

    @Test
    void clusterRecoversWithoutCredentialsFromARepositoryThatItOnlyReads() {
        begin(TAKES_THE_RUN);
        assertThat(cluster.getSpec().restoreFrom())
                .isEqualTo(new RestoreFrom(
                        new RepositoryRef("nightly-drill"),
                        null,
                        null,
                        null,
                        "taken",
                        RestoreFrom.IfNone.Wait,
                        false,
                        null));
        assertThat(Labels.isTrue(cluster, Labels.ISOLATED)).isTrue();
        assertThat(cluster.getSpec().nodePools().getFirst().roles())
                .containsExactly(NodeRole.MASTER, NodeRole.DATA, NodeRole.INGEST);
        assertThat(scene.repositories.getLast().getSpec().readOnly()).isTrue();
        assertThat(Labels.annotation(scene.repositories.getLast(), Labels.COPY_OF))
                .contains("backups");
        assertThat(scene.view().inUse()).contains("nightly-20261122-020000");
    }

    @Test
    void statusHasTheTimeUntilTheClusterServedAndWhatWasLeftOut() {
        begin(TAKES_THE_RUN);
        recoveryPoint(TAKES_THE_RUN + "-later");
        Restore attempt = attempt("True", "Verified");
        Scene.recovery(cluster, "Restored", attempt, "False", CREATED);
        work(SERVING);
        assertThat(scene.written().lastProof()).as("it does not serve yet").isNull();

        Scene.recovery(cluster, "Restored", attempt, "True", SERVING);
        assertThat(scene.plan(LATER).change()).as("the status says it first").isEmpty();
        work(LATER);

        assertCleanedUp();
        assertThat(scene.written().lastProvenRecovery())
                .isEqualTo(new ProvenRecovery(NAME, SERVING, "40m", 2400L, List.of("security", "watcher"), "is back"));
        assertThat(scene.written().lastProof().name()).isEqualTo(NAME);
        assertThat(drill.getStatus().duration()).isEqualTo("40m");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "outcome: Stops, repository: backups",
                "outcome: Unknown, repository: backups",
                "outcome: StartsEmpty, repository: backups, snapshot: taken",
                "outcome: Restores, repository: backups, snapshot: other",
                "outcome: Restores, repository: other, snapshot: taken"
            })
    void runThatNoRecoveryWouldTakeIsTestedAndProvesNoRecovery(String point) {
        begin(point);
        recovers("Verified");
        work(LATER);
        assertThat(scene.written().lastProof().message()).contains("proves no recovery");
        assertThat(scene.written().lastProvenRecovery()).isNull();
    }

    @Test
    void recoveryPointMayFollowTheRunLate() {
        begin(TAKES_THE_RUN + "-before");
        recoveryPoint(TAKES_THE_RUN);
        recovers("PartlyVerified");
        work(LATER);
        assertThat(scene.written().lastProvenRecovery()).isNotNull();
    }

    @ParameterizedTest
    @ValueSource(strings = {"NotVerified", "AlreadyRestored", "StateRestored"})
    void recoveryWithoutAComparisonProvesNothing(String reason) {
        begin(TAKES_THE_RUN);
        recovers(reason);
        work(LATER);
        assertCleanedUp();
        assertThat(scene.written().lastProof()).isNull();
        assertThat(scene.written().lastProvenRecovery()).isNull();
    }

    @ParameterizedTest
    @CsvSource({"RestoreFailed, false", "CountMismatch, false", "DiskTooSmall, true"})
    void drillEndsWhenItsRecoveryTriesNoMore(String reason, boolean isSkipped) {
        begin(TAKES_THE_RUN);
        Restore attempt = attempt("False", reason);
        Scene.recovery(cluster, "Restoring", attempt, "False", CREATED);
        work(LATER);
        assertThat(drill.hasFinished()).isFalse();

        Scene.recovery(cluster, "Waiting", attempt, "False", CREATED);
        work(LATER);
        assertCleanedUp();
        assertThat(scene.written().lastFailedDrill().message()).endsWith("says " + reason);
        assertThat(scene.written().lastSkippedDrill() != null).isEqualTo(isSkipped);
    }

    @Test
    void drillFailsIfTheBucketLacksItsSnapshot() {
        begin(TAKES_THE_RUN);
        scene.repositories
                .getLast()
                .setStatus(Serialization.unmarshal("recovery: {snapshots: 0}", SnapshotRepositoryStatus.class));
        work(LATER);
        assertCleanedUp();
        assertThat(scene.written().lastFailedDrill().message()).contains("no readable snapshot taken");
    }

    @Test
    void copyHasNoTimeLimitButAWaitAfterItHas() {
        begin(TAKES_THE_RUN);
        Restore attempt = attempt("Unknown", "Restoring");
        work("2026-11-22T09:00:00Z");
        Scene.end(attempt, CREATED, "2026-11-22T09:00:00Z", "False", "RestoreFailed");
        work("2026-11-22T09:59:59Z");
        assertThat(scene.clusters).contains(cluster);
        work("2026-11-22T10:00:00Z");
        assertCleanedUp();
        assertThat(scene.written().lastFailedDrill().message()).contains("within an hour");
    }

    @Test
    void resultCountsAlsoIfTheOperatorSeesItHoursLater() {
        begin(TAKES_THE_RUN);
        recovers("Verified");
        scene.schedule.setStatus(null);
        work("2026-11-22T12:00:00Z");
        assertThat(scene.written().lastProvenRecovery().seconds()).isEqualTo(2400);
    }

    @Test
    void deletedClusterFailsTheDrill() {
        begin(TAKES_THE_RUN);
        attempt("Unknown", "Restoring");
        work(SERVING);
        scene.clusters.remove(cluster);
        work(LATER);
        assertCleanedUp();
        assertThat(scene.written().lastFailedDrill().message()).contains("was deleted");
    }

    @Test
    void clusterOfAnotherDrillProvesNothing() {
        begin(TAKES_THE_RUN);
        recovers("Verified");
        cluster.getMetadata().getAnnotations().put(Labels.SCHEDULED_AT, "2026-11-21T05:00:00Z");
        work(LATER);
        assertThat(scene.written().lastProof()).isNull();
        assertThat(scene.clusters).hasSize(2).doesNotContain(cluster);
    }

    @Test
    void drillFromBeforeAnUpgradeRestoresByItself() {
        scene.drill(DUE, "nightly-20261122-020000");
        begin(TAKES_THE_RUN);
        assertThat(cluster.getSpec().restoreFrom()).isNull();
        assertThat(drill.getStatus()).isNull();
    }

    @Test
    void drillOfSomeIndicesRestoresByItself() {
        scene.spec(Scene.THROW_AWAY.replace("throwAwayCluster", "indices: [orders], throwAwayCluster"));
        begin(TAKES_THE_RUN);
        assertThat(cluster.getSpec().restoreFrom()).isNull();
        assertThat(drill.getStatus()).isNull();
    }

    @Test
    void stalledAttemptDoesNotHoldLaterDrillsForGood() {
        begin(TAKES_THE_RUN);
        Restore attempt = attempt("Unknown", "Unreachable");
        Condition stalled = new Condition(CREATED, "no answer", 1L, "Unreachable", "True", "Stalled");
        attempt.setStatus(
                attempt.getStatus().toBuilder().conditions(List.of(stalled)).build());
        work("2026-11-22T06:10:00Z");

        assertCleanedUp();
    }
}
