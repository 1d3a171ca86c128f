package dev.shardwright.cluster.verdict.plan;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.HasConditions;
import dev.shardwright.api.Reason;
import dev.shardwright.api.Urgency;
import dev.shardwright.api.Verdict.State;
import dev.shardwright.api.WorkStatus;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestorePurpose;
import dev.shardwright.api.snapshot.ScheduleReason;
import dev.shardwright.api.snapshot.ScheduledRun;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.api.user.UserReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.Urgencies;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What one resource means for the verdict of its cluster. If it is Stalled, it needs an action. If it is on its way to its
 * spec, it is at work. If it is not ready for another cause, or its last backup or drill has failed, it is degraded. A Snapshot,
 * Restore or Migration that has ended means nothing: a later one cannot correct its result.
 */
public final class ReferrerRule {
    /** The reasons of a resource that only repeats what the cluster reports. */
    private static final Set<String> FOR_CLUSTER = Reason.names(
            ConnectionReason.ClusterMissing,
            ConnectionReason.ClusterNotFormed,
            ConnectionReason.ClusterRestoring,
            ConnectionReason.ClusterIsStandby,
            ConnectionReason.ClusterHibernated,
            ConnectionReason.ClusterHandedOver,
            RepositoryReason.ClusterChanging,
            RepositoryReason.NotVerifiedByAllNodes,
            SnapshotReason.ShardsMissing,
            KibanaReason.WaitingForCluster,
            KibanaReason.WaitingForVersion,
            KibanaReason.ElasticsearchUnavailable,
            UserReason.WaitingForCluster,
            UserReason.WaitingForNodes);

    /** Steps of a creation or change that are only a problem if they last. The resource is Stalled then. */
    private static final Set<String> STEPS = Reason.names(
            KibanaReason.Starting,
            KibanaReason.TakingSnapshot,
            KibanaReason.IntermediateVersion,
            ContentReason.Applying);

    /** Protected is False with these although no run has failed. */
    private static final Set<String> WITHOUT_FAILURE =
            Reason.names(ScheduleReason.NoRunYet, ScheduleReason.RepositoryNotReady);

    private final CustomResource<?, ?> resource;
    private final List<Condition> conditions;

    private ReferrerRule(CustomResource<?, ?> resource) {
        this.resource = resource;
        this.conditions = resource.getStatus() instanceof HasConditions status ? status.conditions() : List.of();
    }

    /** What the resource means for the verdict; empty if it is healthy, or has ended. */
    public static Optional<Referrer> of(CustomResource<?, ?> resource) {
        ReferrerRule rule = new ReferrerRule(resource);
        return switch (resource) {
            case Snapshot snapshot -> snapshot.hasFinished() ? Optional.empty() : rule.ofTask(State.Healthy);
            case Restore restore -> isOverOrDry(restore) ? Optional.empty() : rule.ofTask(State.Working);
            case Migration migration -> isOverOrDry(migration) ? Optional.empty() : rule.ofTask(State.Working);
            default -> rule.ofLasting();
        };
    }

    private static boolean isOverOrDry(Restore restore) {
        return (restore.getStatus() != null && restore.getStatus().finishedAt() != null)
                || (restore.getSpec() != null
                        && Boolean.TRUE.equals(restore.getSpec().dryRun()));
    }

    private static boolean isOverOrDry(Migration migration) {
        return (migration.getStatus() != null && migration.getStatus().finishedAt() != null)
                || (migration.getSpec() != null && migration.getSpec().onlyChecks());
    }

    /**
     * What a Snapshot, Restore or Migration that has not ended means for the verdict.
     *
     * @param running what it means while it runs. Snapshots are routine, and leave a cluster Healthy
     */
    private Optional<Referrer> ofTask(State running) {
        Optional<Condition> stalled = whenTrue(ConditionType.Stalled);
        if (stalled.isPresent() && isObserved() && !isReportedByOthers(stalled.get())) {
            return Optional.of(needingAction(stalled.get()));
        }
        Optional<Condition> result = Conditions.find(conditions, "Succeeded");
        WorkStatus work = TaskProgress.of(resource, name(), result);
        return Optional.of(new Referrer(
                resource.getMetadata().getNamespace(),
                name(),
                running,
                result.map(Condition::getReason).orElse(""),
                quoting(work.message()),
                result.filter(ConnectionReason::isRequestedStop).isPresent(),
                Optional.of(work)));
    }

    private Optional<Referrer> ofLasting() {
        if (!isObserved()) {
            return Optional.of(referrer(State.Working, "", "the operator has not applied its spec yet", false));
        }
        Optional<Condition> stalled = whenTrue(ConditionType.Stalled).filter(found -> !isReportedByOthers(found));
        if (stalled.isPresent()) {
            return Optional.of(needingAction(stalled.get()));
        }
        return failedBackup().or(this::failedDrill).or(() -> whenTrue(ConditionType.Reconciling)
                .filter(found -> !ScheduleReason.RepositoryNotReady.isOf(found))
                .map(this::waiting));
    }

    /**
     * What a Stalled resource means: it needs an action, or is only Degraded if it waits for the cluster, because that
     * wait ends soon after the cluster is back. A Migration always needs one, since it can also wait for its other
     * cluster.
     */
    private Referrer needingAction(Condition stalled) {
        boolean forCluster = waitsForCluster(stalled);
        State state = forCluster && !(resource instanceof Migration) ? State.Degraded : State.NeedsAction;
        return referrer(state, stalled.getReason(), stalled.getMessage(), forCluster);
    }

    private Referrer waiting(Condition reconciling) {
        boolean forCluster = waitsForCluster(reconciling);
        boolean isStep = forCluster
                || STEPS.contains(reconciling.getReason())
                || Urgencies.of(resource, reconciling) == Urgency.Never
                || (whenTrue(ConditionType.Ready).isPresent() && !isError(reconciling));
        return referrer(
                isStep ? State.Working : State.Degraded, reconciling.getReason(), reconciling.getMessage(), forCluster);
    }

    /**
     * Reports a schedule whose last backup cannot be relied on. A suspended one is left out, because its user expects
     * no backups from it.
     */
    private Optional<Referrer> failedBackup() {
        if (!(resource instanceof SnapshotSchedule schedule)
                || schedule.getSpec() == null
                || schedule.getSpec().suspend()
                || !hasEndedRun(schedule.getStatus())) {
            return Optional.empty();
        }
        return Conditions.find(conditions, "Protected")
                .filter(found -> found.getStatus().equals("False") && !WITHOUT_FAILURE.contains(found.getReason()))
                .filter(found -> !isOnlySkipped(found, schedule.getStatus()))
                .map(found -> referrer(
                        State.Degraded,
                        found.getReason(),
                        "its last backup cannot be relied on: " + found.getMessage(),
                        false));
    }

    /**
     * Reports a schedule whose last drill has failed. A drill that was skipped does not count: it has found nothing
     * wrong.
     */
    private Optional<Referrer> failedDrill() {
        if (!(resource instanceof SnapshotSchedule schedule)
                || schedule.getSpec() == null
                || schedule.getSpec().drill() == null
                || schedule.getStatus() == null) {
            return Optional.empty();
        }
        SnapshotScheduleStatus status = schedule.getStatus();
        ScheduledRun drill = status.lastFailedDrill();
        if (!timeOf(drill).isAfter(timeOf(status.lastProof())) || drill.equals(status.lastSkippedDrill())) {
            return Optional.empty();
        }
        return Optional.of(referrer(State.Degraded, "", "its last test restore has failed: " + drill.message(), false));
    }

    /**
     * Whether the schedule is not Protected only because a run was skipped, as happens while a slow one goes on. That
     * is not reported here: if too many are skipped, the recovery point becomes overdue.
     */
    private static boolean isOnlySkipped(Condition unprotected, SnapshotScheduleStatus status) {
        return (ScheduleReason.RunMissed.isOf(unprotected) || ScheduleReason.RunUnderWay.isOf(unprotected))
                && status.lastMissed() != null
                && timeOf(status.lastSuccess()).isAfter(timeOf(status.lastFailure()));
    }

    private static Instant timeOf(ScheduledRun run) {
        return run == null ? Instant.MIN : Timestamps.parse(run.at()).orElse(Instant.MIN);
    }

    private static boolean hasEndedRun(SnapshotScheduleStatus status) {
        return status != null
                && (status.lastSuccess() != null || status.lastFailure() != null || status.lastMissed() != null);
    }

    /**
     * Whether another resource reports this condition Stalled: a repository has the cause of a wait for it, and an
     * owner reports what it has created.
     */
    private boolean isReportedByOthers(Condition stalled) {
        return ScheduleReason.RepositoryNotReady.isOf(stalled)
                || (resource instanceof Restore restore && restore.purpose() != RestorePurpose.USER)
                || (resource instanceof Migration copy
                        && copy.getSpec() != null
                        && copy.getSpec().replacesIndex());
    }

    /**
     * Whether the resource waits for its cluster. A reason such as Unreachable does not count if Ready is False,
     * because it is then about the storage of a repository. Refused never counts, because it can be about that too.
     */
    private boolean waitsForCluster(Condition wait) {
        boolean hasNoAnswer = Stream.of(ConnectionReason.values())
                .anyMatch(
                        reason -> reason.isFailedRequest() && reason != ConnectionReason.Refused && reason.isOf(wait));
        boolean isFalse = Conditions.find(conditions, ConditionType.Ready.name())
                .filter(ready -> ready.getStatus().equals("False"))
                .isPresent();
        return FOR_CLUSTER.contains(wait.getReason()) || (hasNoAnswer && !isFalse);
    }

    /** Whether the operator itself could not reconcile a resource. */
    static boolean isError(Condition reconciling) {
        return ConditionReason.InternalError.isOf(reconciling) || ConditionReason.ApiServerError.isOf(reconciling);
    }

    /**
     * Whether the status is about the current spec. A resource that is being deleted counts as observed: a deletion
     * raises the generation too, and need not be answered with a status.
     */
    private boolean isObserved() {
        Long generation = resource.getMetadata().getGeneration();
        return resource.isMarkedForDeletion()
                || conditions.stream().anyMatch(found -> Objects.equals(found.getObservedGeneration(), generation));
    }

    private Optional<Condition> whenTrue(ConditionType type) {
        return Conditions.find(conditions, type.name())
                .filter(found -> found.getStatus().equals("True"));
    }

    private Referrer referrer(State state, String reason, String message, boolean waitsForCluster) {
        return new Referrer(
                resource.getMetadata().getNamespace(),
                name(),
                state,
                reason,
                quoting(message),
                waitsForCluster,
                Optional.empty());
    }

    private Message quoting(String text) {
        return Message.stored(
                text == null ? "" : text,
                resource.getStatus() instanceof HasConditions status ? status.remedies() : List.of());
    }

    private String name() {
        return resource.getClass().getAnnotation(ShortNames.class).value()[0] + "/"
                + resource.getMetadata().getName();
    }
}
