package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.RepositoryRef;
import dev.shardwright.api.snapshot.Drill;
import dev.shardwright.api.snapshot.Rename;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreSpec.Conflict;
import dev.shardwright.api.snapshot.RestoreSpec.LifecyclePolicies;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRef;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.snapshot.TestCopies;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A drill of exactly this schedule: its Restore.
 *
 * @param due the time for which it was due
 */
public record DrillRun(Restore restore, Instant due) {
    /** The pattern for the rename: the prefix is added before the name in the snapshot. */
    private static final String ALL = "(.+)";

    /** The replacement that stands for the whole name. */
    private static final String SAME = "$1";

    /** The reasons for a successful Restore with a comparison of the documents. */
    private static final Set<RestoreReason> VERIFIED = Set.of(RestoreReason.Verified, RestoreReason.PartlyVerified);

    /**
     * The index settings that a drill in a temporary cluster ignores. A cluster with one pool may not meet their
     * requirements.
     */
    private static final List<String> PLACEMENT = List.of(
            "index.routing.allocation.require.*",
            "index.routing.allocation.include.*",
            "index.routing.allocation.exclude.*");

    /** The drill of a Restore; empty if this schedule has not created the Restore. */
    static Optional<DrillRun> of(SnapshotSchedule schedule, Restore restore) {
        String name = schedule.getMetadata().getName();
        Optional<Instant> due = Run.dueTime(name, restore.getMetadata());
        if (due.isEmpty()
                || !isCreatedBy(schedule, restore)
                || !restore.getMetadata().getName().equals(RunName.restore(name, due.get()))
                || restore.getSpec().snapshotRef() == null) {
            return Optional.empty();
        }
        DrillRun drill = new DrillRun(restore, due.get());
        ClusterRef cluster = restore.getSpec().clusterRef();
        boolean usesTemporaryCluster = cluster != null && cluster.name().equals(RunName.temporary(name));
        return drill.prefix().isPresent() || usesTemporaryCluster ? Optional.of(drill) : Optional.empty();
    }

    /**
     * Whether exactly this schedule has created an object for a drill, and not a user or an earlier schedule with the same
     * name.
     */
    static boolean isCreatedBy(SnapshotSchedule schedule, HasMetadata object) {
        return Run.dueTime(schedule.getMetadata().getName(), object.getMetadata())
                        .isPresent()
                && Ownership.by(schedule, object);
    }

    /**
     * Whether an earlier schedule with this name has created an object for a drill, and it has no owner. A backup tool
     * leaves such objects.
     */
    static boolean isLeftOver(SnapshotSchedule schedule, HasMetadata object) {
        String name = schedule.getMetadata().getName();
        return Origin.hasNoOwner(object)
                && Labels.annotation(object, Origin.CREATED_FOR)
                        .filter(uid -> !uid.equals(schedule.getMetadata().getUid()))
                        .isPresent()
                && Run.dueTime(name, object.getMetadata())
                        .map(due -> object instanceof Restore ? RunName.restore(name, due) : RunName.temporary(name))
                        .filter(object.getMetadata().getName()::equals)
                        .isPresent();
    }

    /** Whether a temporary object is of this drill, and not of another one of the schedule. */
    boolean hasCreated(SnapshotSchedule schedule, HasMetadata object) {
        return Ownership.by(schedule, object)
                && Run.dueTime(schedule.getMetadata().getName(), object.getMetadata())
                        .equals(Optional.of(due));
    }

    public String name() {
        return restore.getMetadata().getName();
    }

    String snapshot() {
        return restore.getSpec().snapshotRef().name();
    }

    /** The prefix of the restored indices; empty if the drill has its own cluster. */
    public Optional<String> prefix() {
        return Optional.ofNullable(restore.getSpec().rename())
                .filter(r -> r.pattern().equals(ALL))
                .map(Rename::replacement)
                .map(r -> r.replace(SAME + CopyName.END, SAME))
                .filter(r -> r.endsWith(SAME))
                .map(r -> r.substring(0, r.length() - SAME.length()))
                .filter(prefix -> !prefix.isBlank());
    }

    /** Whether it may have changed the cluster. */
    boolean hasStarted() {
        return status().filter(s -> s.startedAt() != null || s.step() == RestoreStatus.Step.Restoring)
                .isPresent();
    }

    Optional<Instant> endedAt() {
        return status().flatMap(s -> Timestamps.parse(s.finishedAt()));
    }

    boolean isInProgress() {
        return endedAt().isEmpty() && !restore.isMarkedForDeletion();
    }

    /** Whether all documents were counted and their number is as expected. */
    static boolean isVerified(Restore restore) {
        return restore.hasFinished()
                && restore.getSpec().verification() != Verification.None
                && !restore.getSpec().dryRun()
                && Conditions.find(restore, "Succeeded")
                        .filter(c -> "True".equals(c.getStatus())
                                && VERIFIED.stream().anyMatch(reason -> reason.isOf(c)))
                        .isPresent();
    }

    /** Whether the cluster could not take the copy. That says nothing about the snapshot. */
    boolean lackedRoom() {
        return endedAt().isPresent()
                && succeeded()
                        .filter(result -> Stream.of(
                                        RestoreReason.DiskTooSmall,
                                        RestoreReason.SizeUnknown,
                                        RestoreReason.TooManyShards,
                                        RestoreReason.AllocationDisabled)
                                .anyMatch(reason -> reason.isOf(result)))
                        .isPresent();
    }

    String message() {
        return succeeded().map(Condition::getMessage).orElse("no result is known");
    }

    private Optional<Condition> succeeded() {
        return Conditions.find(restore, "Succeeded");
    }

    private Optional<RestoreStatus> status() {
        return Optional.ofNullable(restore.getStatus());
    }

    /** Creates the Restore of a drill. A temporary cluster gets all indices by a recovery, which it only records. */
    static Restore create(ScheduleView view, Run run, Instant due) {
        Restore restore = create(view.schedule(), run.name(), due);
        Drill drill = view.schedule().getSpec().drill();
        if (drill.throwAwayCluster() != null
                && view.schedule().getSpec().template().spec().includeGlobalState()
                && (drill.indices().isEmpty()
                        || Set.copyOf(drill.indices()).equals(Set.copyOf(RestoreSpec.EVERYTHING)))) {
            restore.getMetadata()
                    .getAnnotations()
                    .put(Restore.OF_RECOVERY_POINT, String.valueOf(view.isRecoveryPoint(run)));
        }
        return restore;
    }

    /** Creates a Restore that overwrites nothing and counts the documents. */
    public static Restore create(SnapshotSchedule schedule, String snapshot, Instant due) {
        String name = schedule.getMetadata().getName();
        Drill drill = schedule.getSpec().drill();
        Restore restore = new Restore();
        restore.setMetadata(metadata(schedule, RunName.restore(name, due), due));
        restore.setSpec(
                drill.scratchIndices() != null
                        ? spec(
                                Optional.empty(),
                                drill,
                                snapshot,
                                new Rename(
                                        ALL,
                                        TestCopies.ofDrill(
                                                        drill.scratchIndices().prefix())
                                                + SAME
                                                + CopyName.END))
                        : spec(Optional.of(RunName.temporary(name)), drill, snapshot, null));
        return restore;
    }

    /**
     * The spec of the Restore of a drill.
     *
     * @param cluster the name of the temporary cluster and of its repository; empty if the drill uses none
     */
    private static RestoreSpec spec(Optional<String> cluster, Drill drill, String snapshot, Rename rename) {
        return RestoreSpecBuilder.builder()
                .clusterRef(cluster.map(ClusterRef::new).orElse(null))
                .repositoryRef(cluster.map(RepositoryRef::new).orElse(null))
                .snapshotRef(new SnapshotRef(snapshot))
                .indices(drill.indices())
                .rename(rename)
                .includeAliases(cluster.isPresent())
                .ignoreIndexSettings(cluster.isPresent() ? PLACEMENT : List.of())
                .mountedIndices(RestoreSpec.MountedIndices.Skip)
                .lifecyclePolicies(LifecyclePolicies.Remove)
                .conflict(Conflict.Fail)
                .verification(Verification.Counts)
                .build();
    }

    /**
     * The metadata of an object for a drill, which is deleted with the schedule. Snapshots never have an owner: Kubernetes
     * would delete them with the schedule, and backups must be kept.
     */
    static ObjectMeta metadata(SnapshotSchedule schedule, String name, Instant due) {
        ObjectMeta owner = schedule.getMetadata();
        return new ObjectMetaBuilder()
                .withNamespace(owner.getNamespace())
                .withName(name)
                .withLabels(Ownership.metadata(schedule, name).getLabels())
                .addToLabels(Labels.SCHEDULE, owner.getName())
                .addToAnnotations(Labels.SCHEDULED_AT, due.toString())
                .addToAnnotations(Origin.CREATED_FOR, owner.getUid())
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion(schedule.getApiVersion())
                        .withKind(schedule.getKind())
                        .withName(owner.getName())
                        .withUid(owner.getUid())
                        .withController(true)
                        .build())
                .build();
    }
}
