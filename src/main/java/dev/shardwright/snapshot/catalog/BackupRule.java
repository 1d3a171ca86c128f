package dev.shardwright.snapshot.catalog;

import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Decides which snapshots are backups: those that save the whole cluster, perhaps with exclusions, so that a recovery
 * can use them. It also finds another schedule that saves what a backup excludes.
 *
 * @param complete the complete snapshots of a repository, the newest first
 */
public record BackupRule(List<CatalogEntry> complete) {

    /** A week and a day, so that the last run of a weekly schedule is always within this time. */
    public static final Duration WEEK = Duration.ofDays(8);

    /**
     * The backups, the newest first; if a schedule is named, its runs and the last backups of handovers. Snapshots of other tools count only if the
     * operator has taken no backup.
     */
    public Stream<CatalogEntry> backups(Optional<String> schedule) {
        boolean hasOwn = complete.stream().anyMatch(one -> one.isOfOperator() && isBackup(one, schedule));
        return complete.stream().filter(one -> one.isOfOperator() == hasOwn && isBackup(one, schedule));
    }

    private boolean isBackup(CatalogEntry snapshot, Optional<String> schedule) {
        boolean isOfHandover = snapshot.metadata(SnapshotMetadata.HANDOVER).isPresent();
        return (schedule.isEmpty() || isOfHandover)
                ? isBackup(snapshot)
                : snapshot.series().equals(schedule);
    }

    public boolean isBackup(CatalogEntry snapshot) {
        return snapshot.mayBeOfCluster() && !lacksState(snapshot);
    }

    /**
     * Whether a snapshot lacks the global state or the native users, although an earlier one has them. For users, the
     * snapshots of an earlier cluster do not count, because a new cluster need not have any.
     */
    private boolean lacksState(CatalogEntry snapshot) {
        Stream<CatalogEntry> earlier = complete.stream().filter(snapshot::isNewerThan);
        if (!snapshot.hasGlobalState()) {
            return earlier.anyMatch(CatalogEntry::hasGlobalState);
        }
        return !snapshot.hasUsers()
                && earlier.anyMatch(other -> other.hasUsers() && !other.isOfAnotherClusterThan(snapshot));
    }

    /**
     * The last run of another schedule, if it has data that the backup leaves out.
     *
     * @param earlier the complete snapshots before the backup, of all repositories, the newest first
     */
    public Optional<CatalogEntry> savesMoreThan(CatalogEntry backup, Stream<CatalogEntry> earlier) {
        if (backup.isOfCluster()) {
            return Optional.empty();
        }
        return CatalogEntry.firstOfEach(earlier.filter(other -> isOfOtherSchedule(other, backup)), CatalogEntry::source)
                .stream()
                .filter(other -> !other.selection().equals(backup.selection()))
                .filter(other -> !leftOut(backup, other).isEmpty())
                .findFirst();
    }

    /**
     * Whether a snapshot is a run of another schedule that was still active at the time of the backup. Other tools do
     * not record their schedules, so their snapshots count if they are from the week before the backup.
     */
    private static boolean isOfOtherSchedule(CatalogEntry other, CatalogEntry backup) {
        if (other.source().equals(backup.source())) {
            return false;
        }
        if (other.schedule().isPresent()) {
            return SnapshotMetadata.mayHaveSchedule(
                    backup.summary().metadata(), other.schedule().get());
        }
        return (other.series().isPresent() || !backup.recordsSelection())
                && other.start().plus(WEEK).isAfter(backup.start());
    }

    /**
     * The indices and data streams of applications that the other snapshot has, and the patterns of the backup skip. A
     * name can also be missing because it was deleted since. The runs with the same patterns just before and after the
     * other snapshot show the difference: if one has the name, it is not skipped.
     */
    private Set<String> leftOut(CatalogEntry backup, CatalogEntry other) {
        List<CatalogEntry> alike = complete.stream()
                .filter(run -> run.selection().equals(backup.selection()))
                .toList();
        Set<String> names = other.dataNotIn(backup);
        names.removeIf(name -> !NoUserData.isOfApplications(name));
        Stream.concat(
                        alike.stream().filter(other::isNewerThan).limit(1),
                        alike.reversed().stream()
                                .filter(run -> run.isNewerThan(other))
                                .limit(1))
                .forEach(run -> names.removeAll(run.names()));
        return names;
    }
}
