package dev.shardwright.cluster.plan.spec;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.UpgradeSnapshotStatusBuilder;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.integrity.UpgradeSnapshotRule;
import dev.shardwright.base.integrity.UpgradeSnapshotScope;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.kubernetes.Ownership;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The Snapshots before the upgrades of a cluster, and their names. They have no owner and belong to no schedule, so only a
 * user deletes them.
 *
 * @param repositories those of the cluster, the oldest first
 * @param all the oldest first. Others can create Snapshots with the same names and labels
 * @param schedules those of the namespace, while an upgrade is pending
 */
public record UpgradeSnapshots(
        List<SnapshotRepository> repositories, List<Snapshot> all, List<SnapshotSchedule> schedules) {
    /** For a namespace without schedules. */
    public UpgradeSnapshots(List<SnapshotRepository> repositories, List<Snapshot> all) {
        this(repositories, all, List.of());
    }

    /** Whether an upgrade waits if its snapshot cannot be taken. By default, each cluster that can have backups does. */
    public boolean isRequired(ElasticCluster cluster) {
        Boolean wanted = cluster.getSpec().update().snapshotBeforeUpgrade();
        return wanted == null ? !writable().isEmpty() : wanted;
    }

    /** The repositories that may get the snapshot, the preferred one first. */
    List<SnapshotRepository> allowed(ElasticCluster cluster) {
        List<ScheduledSelection> selections = selections(cluster);
        return selections.isEmpty()
                ? forWholeCluster(cluster)
                : selections.stream()
                        .flatMap(selection -> repositories.stream().filter(selection::writesTo))
                        .distinct()
                        .toList();
    }

    /** The SnapshotSchedules whose selection the snapshot has; empty if it has the whole cluster. */
    public Optional<String> schedule(ElasticCluster cluster) {
        return selections(cluster).stream().findFirst().map(ScheduledSelection::schedule);
    }

    private List<ScheduledSelection> selections(ElasticCluster cluster) {
        return forWholeCluster(cluster).isEmpty()
                ? ScheduledSelection.covering(ScheduledSelection.active(schedules, writable()))
                : List.of();
    }

    private List<SnapshotRepository> forWholeCluster(ElasticCluster cluster) {
        return UpgradeSnapshotScope.CLUSTER.allowed(
                writable(), Optional.ofNullable(cluster.getSpec().restoreFrom()), schedules);
    }

    private List<SnapshotRepository> writable() {
        return repositories.stream()
                .filter(repository -> !repository.getSpec().readOnly())
                .toList();
    }

    /** Where the first attempt would go now. */
    public UpgradeSnapshotRule choice(ElasticCluster cluster) {
        return choice(cluster, List.of());
    }

    /**
     * Where the next attempt goes: to the repository with the fewest attempts, because one can be ready and still
     * refuse a snapshot.
     */
    UpgradeSnapshotRule choice(ElasticCluster cluster, List<Snapshot> attempts) {
        return UpgradeSnapshotRule.place(
                repositories,
                allowed(cluster).stream()
                        .sorted(Comparator.comparingLong(
                                repository -> countIn(repository.getMetadata().getName(), attempts)))
                        .toList());
    }

    /** Whether an allowed repository is ready, and has had no attempt. */
    boolean hasUntried(ElasticCluster cluster, List<Snapshot> attempts) {
        return choice(cluster, attempts) instanceof UpgradeSnapshotRule.Take(String name)
                && countIn(name, attempts) == 0;
    }

    /** Whether an allowed repository can become ready without a user or a restart. */
    public boolean awaitsRepository(ElasticCluster cluster) {
        return SnapshotObstacle.awaitsRepository(allowed(cluster));
    }

    /** Why a cluster with these writable repositories gets no snapshot, and the edit that changes it. */
    public String whyNotAllowed(List<String> writable) {
        List<ScheduledSelection> active = ScheduledSelection.active(schedules, writable());
        String why = active.isEmpty()
                ? "no active SnapshotSchedule writes to " + ShortList.of(writable, 5)
                        + ", so it is not known what may be saved there. Add or resume one"
                : "the SnapshotSchedules " + ScheduledSelection.names(active)
                        + " save different parts, which do not fit into one snapshot. Let one of them save all that the others save";
        return why + ". Or, if those who can read the"
                + " repository may see all documents and password hashes, set spec.restoreFrom: {repositoryRef: {name: "
                + (writable.size() == 1 ? writable.getFirst() : "<its name>") + "}}";
    }

    private static long countIn(String repository, List<Snapshot> attempts) {
        return attempts.stream()
                .filter(attempt -> repositoryOf(attempt).equals(repository))
                .count();
    }

    static String repositoryOf(Snapshot snapshot) {
        return snapshot.getSpec().repositoryRef().name();
    }

    /** The Snapshots for the wait in this status: the first, and one more after each failure. */
    List<Snapshot> attempts(ElasticCluster cluster, UpgradeSnapshotStatus status) {
        return withNameFor(cluster, status)
                .filter(snapshot -> isAttempt(snapshot, cluster, status))
                .toList();
    }

    /** The names of the Snapshots that only have the name of an attempt. */
    List<String> takenNames(ElasticCluster cluster, UpgradeSnapshotStatus status) {
        return withNameFor(cluster, status)
                .filter(snapshot -> !isAttempt(snapshot, cluster, status))
                .map(snapshot -> snapshot.getMetadata().getName())
                .toList();
    }

    private Stream<Snapshot> withNameFor(ElasticCluster cluster, UpgradeSnapshotStatus status) {
        if (status.since() == null) {
            return Stream.empty();
        }
        String first = firstName(cluster, status);
        return all.stream().filter(snapshot -> snapshot.getMetadata().getName().startsWith(first));
    }

    /**
     * Whether the Snapshot is a real attempt, and does not only have the name of one. The repository in the status is
     * accepted: it was allowed when the attempt began, or an earlier release has chosen it.
     */
    private boolean isAttempt(Snapshot snapshot, ElasticCluster cluster, UpgradeSnapshotStatus status) {
        boolean isRecorded = repositoryOf(snapshot).equals(status.repository());
        return isWatched(snapshot)
                && UpgradeSnapshotScope.isNewAndLasting(snapshot)
                && (UpgradeSnapshotScope.CLUSTER.isSavedBy(
                                snapshot, isRecorded ? repositories : forWholeCluster(cluster))
                        || selections(cluster).stream().anyMatch(one -> one.isSavedBy(snapshot.getSpec())));
    }

    private static boolean isWatched(Snapshot snapshot) {
        return !snapshot.isMarkedForDeletion()
                && Labels.label(snapshot, Labels.BEFORE_UPGRADE_OF)
                        .filter(cluster -> snapshot.getMetadata().getName().startsWith(prefix(cluster)))
                        .isPresent();
    }

    Optional<Snapshot> named(String name) {
        return all.stream()
                .filter(snapshot -> snapshot.getMetadata().getName().equals(name) && isWatched(snapshot))
                .findFirst();
    }

    UpgradeSnapshotRule stateOf(Snapshot snapshot) {
        return UpgradeSnapshotRule.decide(Optional.of(snapshot), repositories);
    }

    /**
     * The successful Snapshots of the cluster with this UUID, the newest first. An earlier cluster with the same name
     * has another UUID.
     */
    Stream<UpgradeSnapshotStatus> takenOf(String uuid) {
        return all.reversed().stream()
                .filter(snapshot -> Conditions.isTrue(snapshot, "Succeeded") && isOf(uuid, snapshot))
                .filter(snapshot -> UpgradeSnapshotScope.CLUSTER.isSavedBy(snapshot, repositories)
                        || scheduleOf(snapshot).isPresent())
                .map(snapshot -> describe(snapshot, UpgradeSnapshotStatus.State.Taken)
                        .from(Labels.annotation(snapshot, Labels.UPGRADE_FROM).orElse(null))
                        .to(Labels.annotation(snapshot, Labels.UPGRADE_TO).orElse(null))
                        .build());
    }

    /**
     * The Snapshots of this cluster that have not started. A copy from a backup of the resources is left out: it has no
     * status either, but it is about to find its snapshot.
     */
    Stream<Snapshot> notStartedOf(String uuid) {
        return all.stream()
                .filter(snapshot -> isOf(uuid, snapshot) && !Origin.isCopy(snapshot) && !hasStarted(snapshot));
    }

    static boolean hasStarted(Snapshot snapshot) {
        return snapshot.hasFinished()
                || (snapshot.getStatus() != null && snapshot.getStatus().uuid() != null);
    }

    private static boolean isOf(String uuid, Snapshot snapshot) {
        return isWatched(snapshot)
                && Labels.label(snapshot, Labels.CLUSTER_UUID).equals(Optional.of(Labels.uuidAsLabel(uuid)));
    }

    /**
     * Begins the status that describes this Snapshot. Its name in the repository and its times are shown only if it was
     * taken, because only then is it a way back.
     */
    static UpgradeSnapshotStatusBuilder describe(Snapshot snapshot, UpgradeSnapshotStatus.State state) {
        SnapshotStatus status =
                state == UpgradeSnapshotStatus.State.Taken ? snapshot.getStatus() : SnapshotStatus.none();
        return UpgradeSnapshotStatusBuilder.builder()
                .state(state)
                .name(snapshot.getMetadata().getName())
                .repository(snapshot.getSpec().repositoryRef().name())
                .schedule(scheduleOf(snapshot).orElse(null))
                .snapshot(status.snapshot())
                .startedAt(status.startedAt())
                .finishedAt(status.finishedAt());
    }

    private static Optional<String> scheduleOf(Snapshot snapshot) {
        return Labels.annotation(snapshot, Labels.UPGRADE_SCHEDULE);
    }

    /** The next attempt. It gets no labels of the cluster: Argo CD could prune it by them. */
    public Snapshot next(ElasticCluster cluster, String uuid, UpgradeSnapshotStatus status, String repository) {
        String first = firstName(cluster, status);
        List<String> used =
                all.stream().map(other -> other.getMetadata().getName()).toList();
        String name = first;
        for (int number = 2; used.contains(name); number++) {
            name = first + "-" + number;
        }
        Snapshot snapshot = new Snapshot();
        snapshot.setMetadata(Ownership.unowned(cluster, cluster.getSpec().metadata(), name)
                .addToLabels(Labels.BEFORE_UPGRADE_OF, cluster.getMetadata().getName())
                .addToLabels(Labels.CLUSTER_UUID, Labels.uuidAsLabel(uuid))
                .addToAnnotations(Labels.UPGRADE_FROM, status.from())
                .addToAnnotations(Labels.UPGRADE_TO, status.to())
                .build());
        Optional<ScheduledSelection> selection = selections(cluster).stream()
                .filter(one -> one.repository().equals(repository))
                .findFirst();
        selection.ifPresent(
                one -> snapshot.getMetadata().getAnnotations().put(Labels.UPGRADE_SCHEDULE, one.schedule()));
        snapshot.setSpec(
                selection.map(ScheduledSelection::spec).orElseGet(() -> UpgradeSnapshotScope.CLUSTER.spec(repository)));
        return snapshot;
    }

    /** Whether the status shows that the creation of a Snapshot was tried, and that it was not seen since. */
    public static boolean isBeingCreated(ElasticCluster cluster) {
        return LastUpgrade.stored(cluster)
                .filter(status -> status.state() == UpgradeSnapshotStatus.State.Pending)
                .filter(status -> status.repository() != null && status.name() == null)
                .isPresent();
    }

    /** How the names of the Snapshots of a cluster begin. */
    public static String prefix(String cluster) {
        return cluster + "-before-";
    }

    private static String firstName(ElasticCluster cluster, UpgradeSnapshotStatus status) {
        return prefix(cluster.getMetadata().getName()) + status.to() + "-"
                + Digest.shortOf(List.of(cluster.getMetadata().getUid(), status.since()));
    }
}
