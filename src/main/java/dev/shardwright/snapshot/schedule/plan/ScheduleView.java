package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.Urgency;
import dev.shardwright.api.snapshot.EarlierSnapshots;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestorePurpose;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.integrity.FailedReadRule;
import dev.shardwright.base.integrity.SnapshotTrust;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.Urgencies;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The input of the plan for a schedule.
 *
 * @param schedule the resource
 * @param runs its Snapshots, the newest first
 * @param drills its drills, the newest first
 * @param all the resources in its namespace
 * @param mayDrill whether the operator has the permission to create the cluster that a drill of this schedule needs
 * @param failures the changes that were not possible
 */
public record ScheduleView(
        SnapshotSchedule schedule,
        List<Run> runs,
        List<DrillRun> drills,
        Objects all,
        boolean mayDrill,
        List<Failure> failures) {

    /** The resources in a namespace. */
    public record Objects(
            List<Snapshot> snapshots,
            List<Restore> restores,
            List<SnapshotRepository> repositories,
            List<ElasticCluster> clusters) {}

    /**
     * A change that was not possible. It does not delay the other changes.
     *
     * @param change the {@link ScheduleChange#name}
     * @param isRefused whether the API server has refused it
     * @param message the reason
     * @param until when it is tried again
     */
    public record Failure(String change, boolean isRefused, String message, Instant until) {}

    public static ScheduleView of(
            SnapshotSchedule schedule, Objects all, boolean mayDrill, Collection<Failure> failures) {
        return new ScheduleView(
                schedule,
                near(schedule, all.snapshots())
                        .flatMap(s -> Run.of(schedule.getMetadata().getName(), s).stream())
                        .sorted(Comparator.comparing(Run::due).reversed())
                        .toList(),
                near(schedule, all.restores())
                        .flatMap(r -> DrillRun.of(schedule, r).stream())
                        .sorted(Comparator.comparing(DrillRun::due).reversed())
                        .toList(),
                new Objects(
                        near(schedule, all.snapshots()).toList(),
                        near(schedule, all.restores()).toList(),
                        near(schedule, all.repositories()).toList(),
                        near(schedule, all.clusters()).toList()),
                mayDrill,
                List.copyOf(failures));
    }

    String name() {
        return schedule.getMetadata().getName();
    }

    /** The newest successful snapshot, which is never deleted. */
    Optional<Run> newestGood() {
        return runs.stream().filter(Run::isGood).findFirst();
    }

    /** Whether a run is of a lost cluster, and may have data that did not come back. */
    boolean isNotRestored(Run run) {
        return named(run.repository(), all.repositories())
                .flatMap(EarlierSnapshots::in)
                .filter(earlier -> earlier.keeps(name(), run.name()))
                .isPresent();
    }

    /** Whether a recovery would take this run, or offer it. */
    boolean isNeededForRecovery(Run run) {
        return recoveryPoint()
                .filter(point -> run.nameInRepository().filter(point::keeps).isPresent())
                .isPresent();
    }

    /**
     * The run that a recovery would take, if that was decided after the newest good one; otherwise the newest good one.
     * Only that one can end a doubt or a failed read.
     */
    Optional<Run> runForDrill() {
        return recoveryPoint()
                .filter(point -> doubt().isEmpty()
                        && failedRead().isEmpty()
                        && newestGood()
                                .flatMap(Run::nameInRepository)
                                .filter(name -> name.equals(point.newest()))
                                .isPresent())
                .map(RecoveryPoint::snapshot)
                .flatMap(name -> runs.stream()
                        .filter(run -> run.isGood()
                                && isNeededForRecovery(run)
                                && run.nameInRepository().equals(Optional.of(name)))
                        .findFirst())
                .or(this::newestGood);
    }

    /** Whether spec.restoreFrom of the cluster would take this run now, without a question. */
    boolean isRecoveryPoint(Run run) {
        return cluster()
                .map(ElasticCluster::getStatus)
                .map(ElasticClusterStatus::recoveryPoint)
                .filter(point -> point.outcome() == RecoveryPoint.Outcome.Restores
                        && run.repository().equals(point.repository()))
                .flatMap(point -> run.nameInRepository().filter(name -> name.equals(point.snapshot())))
                .isPresent();
    }

    private Optional<RecoveryPoint> recoveryPoint() {
        return repository().map(SnapshotRepository::getStatus).map(SnapshotRepositoryStatus::recoveryPoint);
    }

    SnapshotTrust trust(Run run) {
        return SnapshotTrust.of(run.snapshot(), named(run.repository(), all.repositories()));
    }

    /** Why the newest successful snapshot, or the next one, is in doubt; empty if neither is. */
    Optional<String> doubt() {
        return repository()
                .map(SnapshotTrust::ofNext)
                .filter(SnapshotTrust::isInDoubt)
                .or(() -> newestGood().map(this::trust).filter(SnapshotTrust::isInDoubt))
                .map(SnapshotTrust::why);
    }

    /** Why deletions wait until a read is repeated; empty if they do not. */
    Optional<String> failedRead() {
        return repository().flatMap(FailedReadRule::hold);
    }

    /** The name of the SnapshotRepository for the runs. */
    String repositoryName() {
        return schedule.getSpec().template().spec().repositoryRef().name();
    }

    Optional<SnapshotRepository> repository() {
        return named(repositoryName(), all.repositories());
    }

    public RepositoryState repositoryState() {
        boolean isOfStandby = cluster()
                .map(ElasticCluster::getStatus)
                .map(ElasticClusterStatus::recovery)
                .filter(recovery -> recovery.isIn(StandbyStatus.Stage.Following))
                .isPresent();
        return RepositoryState.of(repositoryName(), repository(), isOfStandby);
    }

    /** Whether the repository waits for something that ends by itself, such as the restart of a large cluster. */
    boolean isRepositoryBusy() {
        Optional<Condition> ready = repository().flatMap(found -> Conditions.find(found, "Ready"));
        return ready.isPresent()
                && !ready.get().getStatus().equals("True")
                && Urgencies.of(repository().orElseThrow(), ready.get()) == Urgency.Never;
    }

    /** Whether the stored status says that the cluster is hibernated, handed over, or a standby. */
    boolean heldRuns() {
        return Conditions.find(schedule, "Ready")
                .filter(ready ->
                        ConnectionReason.isRequestedStop(ready) || ConnectionReason.ClusterIsStandby.isOf(ready))
                .isPresent();
    }

    /** The ElasticCluster of the repository, if it has one and it exists. */
    Optional<ElasticCluster> cluster() {
        return repository()
                .map(r -> r.getSpec().clusterRef())
                .map(ClusterRef::name)
                .flatMap(name -> named(name, all.clusters()));
    }

    /** Whether a Snapshot or Restore that this schedule did not create has this name. */
    boolean isTaken(String name) {
        return Stream.<HasMetadata>concat(all.snapshots().stream(), all.restores().stream())
                        .anyMatch(object -> object.getMetadata().getName().equals(name))
                && runs.stream().noneMatch(run -> run.name().equals(name))
                && drills.stream().noneMatch(drill -> drill.name().equals(name));
    }

    /** The names of Snapshots, and of snapshots in repositories, that Restores read or will read. */
    public Set<String> inUse() {
        return all.restores().stream().flatMap(ScheduleView::reads).collect(Collectors.toSet());
    }

    /** The names that a Restore reads. A Restore that is being deleted may still read them. */
    private static Stream<String> reads(Restore restore) {
        // The IndexLifecycle deletes its proof when it has used it.
        return restore.hasFinished() && restore.purpose() != RestorePurpose.PROOF
                ? Stream.empty()
                : Stream.of(
                                Optional.ofNullable(restore.getSpec().snapshotRef())
                                        .map(ref -> ref.name()),
                                Optional.ofNullable(restore.getSpec().snapshot()),
                                Optional.ofNullable(restore.getStatus()).map(RestoreStatus::snapshot))
                        .flatMap(Optional::stream);
    }

    private static <T extends HasMetadata> Stream<T> near(SnapshotSchedule schedule, List<T> objects) {
        return objects.stream().filter(o -> o.getMetadata()
                .getNamespace()
                .equals(schedule.getMetadata().getNamespace()));
    }

    public static <T extends HasMetadata> Optional<T> named(String name, List<T> objects) {
        return objects.stream()
                .filter(o -> o.getMetadata().getName().equals(name))
                .findFirst();
    }
}
