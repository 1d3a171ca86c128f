package dev.shardwright.snapshot.recovery.point;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.WantedSnapshot;
import dev.shardwright.snapshot.recovery.choice.OneRecoveryRule;
import dev.shardwright.snapshot.recovery.choice.OtherRepositories;
import dev.shardwright.snapshot.recovery.choice.RecoveryDecision.Stop;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Says whether a stop of the recovery needs a user before a loss, and which edit ends it for good.
 *
 * @param backup the snapshot that the recovery would offer first
 * @param clusterUuid that of the running cluster
 * @param isCopy whether the repository of the recovery is read-only
 */
record StopAdvice(
        Optional<CatalogEntry> backup,
        OtherRepositories others,
        NextRuns next,
        String clusterUuid,
        boolean isCopy,
        SnapshotRepository repository,
        WantedSnapshot wanted) {

    private static final String TAKE_SNAPSHOT = "take a Snapshot of all indices, with the global state";

    /**
     * The names that the API server accepts in spec.restoreFrom.schedule. An SLM policy can have any other name, which
     * is then not suggested.
     */
    private static final String NAME = "[a-z0-9]([-a-z0-9.]*[a-z0-9])?";

    boolean endsWithNextRun(Stop stop) {
        Optional<CatalogEntry> other = stop.other();
        boolean isRenewedByPolicy = backup.filter(one -> !one.isOfOperator()).isPresent()
                && (backup.get().series().isPresent()
                        || other.filter(one -> one.schedule().isEmpty())
                                .flatMap(CatalogEntry::series)
                                .isPresent());
        if (isCopy || (renewing().isEmpty() && !isRenewedByPolicy)) {
            return false;
        }
        return switch (stop.cause()) {
            case NO_BACKUP -> !renewing().isEmpty();
            case NEWER_DATA -> !(other.orElseThrow().isComplete() && repeats(other.get())) || backup.isEmpty();
            case SAVED_BY_OTHER_SCHEDULE -> !repeats(backup.orElseThrow()) || isOfDeletedSchedule(other.orElseThrow());
            // Just after a recovery, the newest backup is still that of the lost cluster, and the next run replaces it.
            case STARTED_EMPTY, NO_DOCUMENTS ->
                backup.flatMap(CatalogEntry::cluster)
                        .filter(uuid -> !uuid.equals(clusterUuid))
                        .isPresent();
            case CHOICE_OF_EARLIER_RECOVERY, UNREADABLE_SNAPSHOT, UNREADABLE_REPOSITORY -> false;
        };
    }

    /** The cause and the edit, as one or two sentences. */
    Message advice(Stop stop) {
        return switch (stop.cause()) {
            case NO_BACKUP ->
                Message.of(
                        "SnapshotRepository " + next.repository() + " has no backup that fits: " + withoutBackup(stop));
            case CHOICE_OF_EARLIER_RECOVERY ->
                Message.of("A choice counts for one recovery: "
                        + OneRecoveryRule.toNewest(wanted, stop.other().orElseThrow(), others, isCopy));
            case UNREADABLE_SNAPSHOT ->
                Message.of(
                        "A newer snapshot cannot be read: take a Snapshot, and see docs/repositories.md#damaged-backups");
            case UNREADABLE_REPOSITORY ->
                Message.of("SnapshotRepository " + others.unread().getFirst()
                        + " cannot be read, and may have newer backups: see its status");
            case NEWER_DATA -> Message.of(forNewer(stop.other().orElseThrow()));
            case SAVED_BY_OTHER_SCHEDULE ->
                Message.of("The newest backup leaves out data that "
                        + name(stop.other().orElseThrow()) + " has: "
                        + nameSchedule(stop.other().get()));
            case NO_DOCUMENTS -> withoutDocuments(stop.other().orElseThrow());
            case STARTED_EMPTY ->
                Message.of(
                        "The newest backup is of a cluster that has replaced an earlier one without a Restore of all indices. If"
                                + " it has that data, or does not need it, " + setSince() + ". Otherwise restore "
                                + name(stop.other().orElseThrow())
                                + ": docs/disaster-recovery.md#if-an-empty-cluster-has-started");
        };
    }

    private Message withoutDocuments(CatalogEntry fuller) {
        return new Message(
                "The newest backup has no documents",
                "If they are gone by mistake, restore them from " + name(fuller)
                        + ". Then take a Snapshot. If they are no longer wanted, " + setSince(),
                new DeletionAdvice(repository, fuller, backup.orElseThrow())
                        .command().stream().toList());
    }

    private String withoutBackup(Stop stop) {
        return stop.other()
                .flatMap(CatalogEntry::series)
                .filter(series -> !next.named().equals(Optional.of(series)) && series.matches(NAME))
                .map(series -> "set spec.restoreFrom.schedule: " + series
                        + (next.named().isEmpty() ? ", or " + TAKE_SNAPSHOT : ""))
                .orElse(
                        next.named().isEmpty()
                                ? TAKE_SNAPSHOT + ", or correct spec.restoreFrom"
                                : "correct the schedule or spec.restoreFrom");
    }

    private String forNewer(CatalogEntry newer) {
        Optional<String> place = others.nameOf(newer);
        if (place.isPresent() && haveBackupsMovedTo(newer)) {
            return "The newer backups are in SnapshotRepository " + place.get()
                    + ": set spec.restoreFrom.repositoryRef.name: " + place.get() + forCopy(newer);
        }
        if (!newer.isComplete()) {
            return "The newer snapshot " + name(newer) + " lacks shards: " + TAKE_SNAPSHOT;
        }
        return "The snapshot " + name(newer) + " is newer than the backup, but does not replace it: "
                + nameSchedule(newer);
    }

    /**
     * Whether the backups of the cluster now go to the repository of this snapshot.
     *
     * @param newer a snapshot in another repository
     */
    private boolean haveBackupsMovedTo(CatalogEntry newer) {
        if (backup.isEmpty()
                || (newer.series().isPresent()
                        && newer.series().equals(backup.get().series()))) {
            return true;
        }
        return newer.mayBeOfCluster() && renewing().isEmpty() && (isCopy || !repeats(backup.get()));
    }

    private String forCopy(CatalogEntry newer) {
        if (!isCopy
                || backup.isEmpty()
                || backup.get().metadata(SnapshotMetadata.HOME).equals(newer.metadata(SnapshotMetadata.HOME))) {
            return "";
        }
        return backup.get()
                .series()
                .map(series -> ". If this cluster is a copy that follows the original, "
                        + (newer.series().equals(Optional.of(series)) ? "give its own schedule another name, and " : "")
                        + "set spec.restoreFrom.schedule: " + series)
                .orElse("");
    }

    private String nameSchedule(CatalogEntry other) {
        List<String> names =
                worthNaming(other).filter(name -> name.matches(NAME)).toList();
        if (names.isEmpty()) {
            return repeats(other) || other.series().isPresent()
                    ? "create a SnapshotSchedule for SnapshotRepository " + next.repository()
                            + ", and name it in spec.restoreFrom.schedule"
                    : TAKE_SNAPSHOT;
        }
        return "set spec.restoreFrom.schedule: " + names.getFirst()
                + (names.size() == 1 ? "" : " (or " + ShortList.of(names.subList(1, names.size()), 3) + ")")
                + ". A recovery then takes only its runs, and you restore what others have";
    }

    /**
     * The names to suggest for spec.restoreFrom.schedule: the schedules whose runs are backups. If there is none, the
     * schedules or SLM policies of the two snapshots, first the one that saves more.
     */
    private Stream<String> worthNaming(CatalogEntry other) {
        List<SnapshotSchedule> backups =
                new NextRuns(next.repository(), Optional.empty(), next.schedules()).renewing(backup);
        if (!backups.isEmpty() && !isCopy) {
            return backups.stream().map(NextRuns::name);
        }
        CatalogEntry own = backup.orElseThrow();
        boolean savesMore =
                own.dataNotIn(other).isEmpty() && !other.dataNotIn(own).isEmpty();
        return (savesMore ? Stream.of(other, own) : Stream.of(own, other))
                .filter(one -> others.nameOf(one).isEmpty() && (isCopy || !isOfDeletedSchedule(one)))
                .flatMap(one -> one.series().stream())
                .filter(name -> !next.named().equals(Optional.of(name)))
                .distinct();
    }

    private String setSince() {
        return "set spec.restoreFrom.since to "
                + Timestamps.text(backup.orElseThrow().start()) + " (retention can then delete that snapshot)";
    }

    private boolean repeats(CatalogEntry snapshot) {
        return next.repeats(snapshot, others.nameOf(snapshot).orElse(next.repository()));
    }

    private boolean isOfDeletedSchedule(CatalogEntry run) {
        return run.schedule().isPresent() && next.scheduleOf(run).isEmpty();
    }

    private List<SnapshotSchedule> renewing() {
        return next.renewing(backup);
    }

    private static String name(CatalogEntry snapshot) {
        return ShortText.of(snapshot.name(), 255);
    }
}
