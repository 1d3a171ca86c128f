package dev.shardwright.cluster.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPoint.Outcome;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.cluster.Fixtures;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClusterRecoveryPointTest {
    private static final Optional<String> UUID = Optional.of(Fixtures.UUID);
    private static final Optional<RestoreFrom> FROM = Optional.of(from("backups", null));
    private static final ClusterRecoveryPoint NAMED = new ClusterRecoveryPoint(FROM, UUID, true);
    private static final ClusterRecoveryPoint UNNAMED = new ClusterRecoveryPoint(Optional.empty(), UUID, true);
    private static final String OLD = "outcome: Restores, snapshot: old, startedAt: '2026-04-01T02:00:00Z'";
    private static final String NEW = "outcome: Restores, snapshot: new, startedAt: '2026-05-01T02:00:00Z'";

    @Test
    void namedRepositoryCountsAlthoughAnotherHasANewerSnapshot() {
        SnapshotRepository named = repository("backups", true, OLD + ", action: add orders");
        assertThat(point(NAMED, repository("other", false, NEW), named))
                .isEqualTo(named.getStatus().recoveryPoint());
    }

    @Test
    void recoveryStopsWithoutItsRepository() {
        for (RecoveryPoint point : List.of(point(NAMED), point(NAMED, repository("other", false, NEW)))) {
            assertThat(point.outcome()).isEqualTo(Outcome.Stops);
            assertThat(point.action()).contains("no SnapshotRepository backups");
        }
    }

    @Test
    void answerToAnotherRequestIsOnlyMentioned() {
        for (ClusterRecoveryPoint rule : List.of(
                new ClusterRecoveryPoint(FROM, Optional.of(Fixtures.OTHER_UUID), true),
                new ClusterRecoveryPoint(FROM, Optional.empty(), false),
                new ClusterRecoveryPoint(Optional.of(from("backups", "nightly")), UUID, true))) {
            RecoveryPoint point = point(rule, repository("backups", false, OLD + ", action: add orders"));
            assertThat(point)
                    .returns(Outcome.Unknown, RecoveryPoint::outcome)
                    .returns(null, RecoveryPoint::snapshot)
                    .returns(null, RecoveryPoint::action);
            assertThat(point.message()).contains("old of 2026-04-01T02:00:00Z");
        }
    }

    @Test
    void unreadRepositoryNeedsAnActionOnlyWhenItIsStalled() {
        SnapshotRepository repository = repository("backups", false, "message: edited");
        assertThat(point(NAMED, repository).outcome()).isEqualTo(Outcome.Unknown);
        assertThat(point(NAMED, stalled(repository, "Unreachable")).action()).contains("Unreachable");
        repository.setStatus(null);
        assertThat(point(NAMED, repository))
                .returns(Outcome.Unknown, RecoveryPoint::outcome)
                .returns(null, RecoveryPoint::action);
    }

    @ParameterizedTest
    @CsvSource({"WrongKey,true", "WrongKey,false", "SecretMissing,false", "Unreachable,true", "Unauthorized,true"})
    void stalledRepositoryPromisesNothing(String reason, boolean answers) {
        RecoveryPoint point = point(
                new ClusterRecoveryPoint(FROM, UUID, answers), stalled(repository("backups", false, OLD), reason));
        assertThat(point.outcome()).isEqualTo(Outcome.Unknown);
        assertThat(point.action()).contains(reason);
        assertThat(point.message()).contains("old of 2026-04-01T02:00:00Z");
    }

    @ParameterizedTest
    @CsvSource({"NoMaster", "Unreachable", "ClusterNotFormed"})
    void pointSurvivesAnOutageThatStallsTheRepository(String reason) {
        RecoveryPoint point =
                point(new ClusterRecoveryPoint(FROM, UUID, false), stalled(repository("backups", false, OLD), reason));
        assertThat(point).returns("old", RecoveryPoint::snapshot).returns(null, RecoveryPoint::action);
        assertThat(point.message()).contains("last result");
    }

    @Test
    void withoutRestoreFromTheBestWritableRepositoryIsShown() {
        RecoveryPoint point = point(
                UNNAMED,
                repository("empty", false, "outcome: StartsEmpty"),
                repository("foreign", true, NEW),
                stalled(repository("broken", false, NEW), "WrongKey"),
                repository("monthly", false, OLD),
                repository("daily", false, NEW));
        assertThat(point.repository()).isEqualTo("daily");
        assertThat(point.message()).contains("is not recovered until you add spec.restoreFrom");
        assertThat(UNNAMED.forStatus(point).outcome()).isEqualTo(RecoveryPoint.Outcome.Stops);
    }

    @Test
    void withoutRestoreFromNothingIsRecommended() {
        assertThat(point(UNNAMED, stalled(repository("broken", false, NEW), "WrongKey"))
                        .action())
                .isNull();
        assertThat(UNNAMED.among(List.of())).isEmpty();
        assertThat(UNNAMED.among(List.of(repository("foreign", true, NEW)))).isEmpty();
    }

    private static RecoveryPoint point(ClusterRecoveryPoint rule, SnapshotRepository... repositories) {
        return rule.among(List.of(repositories)).orElseThrow();
    }

    private static RestoreFrom from(String repository, String schedule) {
        return new RestoreFrom(new RepositoryRef(repository), schedule, null, null, null, null, null, null);
    }

    private static SnapshotRepository stalled(SnapshotRepository repository, String reason) {
        repository.setStatus(repository.getStatus().toBuilder()
                .conditions(List.of(new ConditionBuilder()
                        .withType("Stalled")
                        .withStatus("True")
                        .withReason(reason)
                        .build()))
                .build());
        return repository;
    }

    private static SnapshotRepository repository(String name, boolean readOnly, String point) {
        String request = RecoveryState.request(Fixtures.UUID, from(name, null));
        return Serialization.unmarshal("""
                metadata: {name: %s}
                spec: {clusterRef: {name: es}, readOnly: %s}
                status: {recoveryPoint: {repository: %s, request: '%s', %s}}
                """.formatted(name, readOnly, name, request, point), SnapshotRepository.class);
    }
}
