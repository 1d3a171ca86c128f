package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.Reason;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.ProvenRecovery;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestorePurpose;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.RestoreStatusBuilder;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.snapshot.steps.TransferProgress;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Follows a drill whose temporary cluster gets its data by spec.restoreFrom. The Restore of such a drill restores nothing.
 * It gets the result of that recovery, and keeps it when the cluster is gone.
 *
 * <p>The cluster is given the name of the snapshot, so that retention knows it from the start. The recovery point of the
 * original, which comes from the same rule and bucket as the choice after a loss, says whether that proves a recovery.
 */
record RecoveryDrillRule(ScheduleView view, DrillRun drill) {
    private static final String SUCCEEDED = "Succeeded";
    private static final String OTHER_CHOICE = "this proves no recovery, because one would not take this snapshot (see"
            + " status.recoveryPoint of the ElasticCluster). ";

    /** The rule for the drill with a temporary cluster that is in progress; empty if there is none. */
    static Optional<RecoveryDrillRule> of(ScheduleView view) {
        return TemporaryCluster.drill(view)
                .filter(drill -> drill.restore().onlyRecordsDrill())
                .map(drill -> new RecoveryDrillRule(view, drill));
    }

    /** The spec.restoreFrom of the temporary cluster; empty if the Snapshot of the run is gone. */
    Optional<RestoreFrom> restoreFrom() {
        return run().flatMap(Run::nameInRepository)
                .map(snapshot -> new RestoreFrom(
                        new RepositoryRef(place()), null, null, null, snapshot, RestoreFrom.IfNone.Wait, false, null));
    }

    /**
     * Writes the progress or the result into the Restore of the drill. The result lets the temporary cluster be
     * deleted, so it is written only after the schedule has recorded the proof.
     */
    Optional<ScheduleChange> report(Instant now) {
        Optional<ProvenRecovery> recorded =
                Optional.ofNullable(view.schedule().getStatus()).map(SnapshotScheduleStatus::lastProvenRecovery);
        return result(now)
                .or(() -> progress(now))
                .filter(status -> !status.equals(drill.restore().getStatus()))
                .filter(status -> proof().isEmpty() || proof().equals(recorded))
                .map(status -> new ScheduleChange.Report(drill.restore(), status));
    }

    Optional<ProvenRecovery> proof() {
        return attemptIn(RecoveryStatus.State.Restored)
                .filter(attempt -> DrillRun.isVerified(attempt) && isOfRecoveryPoint())
                .flatMap(attempt -> servesSince()
                        .map(end -> new ProvenRecovery(
                                drill.name(),
                                Timestamps.text(end),
                                TransferProgress.format(until(end)),
                                until(end).toSeconds(),
                                Labels.annotation(attempt, Labels.LEFT_OUT_FEATURES)
                                        .map(features -> List.of(features.split(",", -1)))
                                        .orElse(List.of()),
                                recovery().orElseThrow().message())));
    }

    /** Since when the cluster exists and copies nothing; empty while it does, and when it has a result. */
    Optional<Instant> idleSince() {
        Optional<Restore> running = attempts().filter(Restore::runs).findFirst();
        if (running.isPresent()) {
            return Conditions.find(running.get(), ConditionType.Stalled.name())
                    .flatMap(stalled -> Timestamps.parse(stalled.getLastTransitionTime()));
        }
        if (success().isPresent() || lastFailure().isPresent()) {
            return Optional.empty();
        }
        return attempts()
                .filter(Restore::hasFinished)
                .flatMap(attempt -> Timestamps.parse(attempt.getStatus().finishedAt()).stream())
                .max(Comparator.naturalOrder())
                .or(this::created);
    }

    String waitsFor() {
        return ready().map(Condition::getMessage).orElse("it has no status");
    }

    private Optional<RestoreStatus> result(Instant now) {
        if (cluster().isEmpty()) {
            return drill.hasStarted()
                    ? failed(now, RestoreReason.RestoreFailed, "ElasticCluster " + place() + " was deleted")
                    : restoreFrom().isEmpty()
                            ? failed(now, RestoreReason.SnapshotMissing, "Snapshot " + drill.snapshot() + " is gone")
                            : Optional.empty();
        }
        return success()
                .or(() -> lastFailure()
                        .map(attempt -> ended(attempt, now, outcome(attempt).getMessage())))
                .or(() -> lacksSnapshot()
                        ? failed(
                                now,
                                RestoreReason.SnapshotMissing,
                                "the temporary cluster finds no readable snapshot "
                                        + run().flatMap(Run::nameInRepository).orElse(drill.snapshot())
                                        + " in the repository")
                        : Optional.empty());
    }

    private Optional<RestoreStatus> success() {
        return attemptIn(RecoveryStatus.State.Restored).flatMap(attempt -> servesSince()
                .map(end -> ended(
                        attempt,
                        end,
                        (isOfRecoveryPoint() ? "" : OTHER_CHOICE)
                                + recovery().orElseThrow().message())));
    }

    /**
     * The attempt with which the recovery has failed for good. The status of a waiting recovery names an attempt only
     * if no other follows.
     */
    private Optional<Restore> lastFailure() {
        return attemptIn(RecoveryStatus.State.Waiting).filter(attempt -> !Conditions.isTrue(attempt, SUCCEEDED));
    }

    private boolean lacksSnapshot() {
        return attempts().findAny().isEmpty()
                && TemporaryCluster.repository(view)
                        .filter(this::isOwn)
                        .map(repository -> repository.getStatus())
                        .map(SnapshotRepositoryStatus::recovery)
                        .filter(choice -> choice.snapshot() == null)
                        .isPresent();
    }

    /**
     * The status of the Restore while the cluster recovers. It has no startedAt, which would say that this Restore has
     * changes to set back.
     */
    private Optional<RestoreStatus> progress(Instant now) {
        if (cluster().isEmpty() || TemporaryCluster.repository(view).isEmpty()) {
            return Optional.empty();
        }
        boolean hasStarted = drill.hasStarted() || attempts().findAny().isPresent();
        return Optional.of(with(
                RestoreStatusBuilder.builder().step(hasStarted ? Step.Restoring : Step.Waiting),
                now,
                "Unknown",
                ConnectionReason.ClusterRestoring,
                Message.of("ElasticCluster " + place() + " recovers from the snapshot, and shows the progress")));
    }

    private RestoreStatus ended(Restore attempt, Instant end, String message) {
        Condition outcome = outcome(attempt);
        RestoreStatusBuilder status = attempt.getStatus().toBuilder()
                .startedAt(Timestamps.text(end.minus(until(end))))
                .finishedAt(Timestamps.text(end))
                .duration(TransferProgress.format(until(end)));
        return with(status, end, outcome.getStatus(), outcome::getReason, Message.quoting(message, attempt));
    }

    private Optional<RestoreStatus> failed(Instant now, Reason reason, String message) {
        RestoreStatusBuilder status =
                RestoreStatusBuilder.builder().step(Step.Ended).finishedAt(Timestamps.text(now));
        return Optional.of(with(status, now, "False", reason, Message.of(message)));
    }

    private RestoreStatus with(
            RestoreStatusBuilder status, Instant at, String succeeded, Reason reason, Message message) {
        Restore restore = drill.restore();
        return status.observedGeneration(restore.getMetadata().getGeneration())
                .cluster(place())
                .conditions(StalledRule.with(
                        restore, at, List.of(Conditions.of(restore, at, SUCCEEDED, succeeded, reason, message))))
                .build();
    }

    /**
     * Whether the drill tests the snapshot that a recovery would take. It is enough if that held at its start or holds
     * now: the recovery point follows a new run only after some seconds, and can move on during a long drill.
     */
    private boolean isOfRecoveryPoint() {
        return Labels.isTrue(drill.restore(), Restore.OF_RECOVERY_POINT)
                || run().filter(view::isRecoveryPoint).isPresent();
    }

    private static Condition outcome(Restore attempt) {
        return Conditions.find(attempt, SUCCEEDED).orElseThrow();
    }

    private Optional<Restore> attemptIn(RecoveryStatus.State state) {
        return recovery()
                .filter(recovery -> recovery.state() == state)
                .flatMap(recovery ->
                        ScheduleView.named(recovery.restore(), attempts().toList()))
                .filter(Restore::hasFinished);
    }

    private Stream<Restore> attempts() {
        return cluster().stream().flatMap(cluster -> view.all().restores().stream()
                .filter(restore -> restore.purpose() == RestorePurpose.RECOVERY && Ownership.by(cluster, restore)));
    }

    /**
     * The time from the creation of the temporary cluster to this end. It is never negative, although the clock of the
     * API server can be ahead of that of the operator.
     */
    private Duration until(Instant end) {
        return Duration.between(created().filter(end::isAfter).orElse(end), end);
    }

    private Optional<Instant> created() {
        return cluster()
                .flatMap(cluster -> Timestamps.parse(cluster.getMetadata().getCreationTimestamp()));
    }

    private Optional<Instant> servesSince() {
        return ready().filter(ready -> ready.getStatus().equals("True"))
                .flatMap(ready -> Timestamps.parse(ready.getLastTransitionTime()));
    }

    private Optional<Condition> ready() {
        return cluster().flatMap(cluster -> Conditions.find(cluster, ScheduleStatusFactory.READY));
    }

    private Optional<RecoveryStatus> recovery() {
        return cluster().map(cluster -> cluster.getStatus()).map(ElasticClusterStatus::recovery);
    }

    private Optional<ElasticCluster> cluster() {
        return TemporaryCluster.cluster(view).filter(this::isOwn);
    }

    private boolean isOwn(HasMetadata object) {
        return drill.hasCreated(view.schedule(), object);
    }

    private Optional<Run> run() {
        return view.runs().stream()
                .filter(run -> run.name().equals(drill.snapshot()))
                .findFirst();
    }

    private String place() {
        return RunName.temporary(view.name());
    }
}
