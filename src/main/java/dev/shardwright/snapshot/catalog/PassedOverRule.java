package dev.shardwright.snapshot.catalog;

import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/**
 * Decides whether a snapshot that a recovery passes over may be better than the chosen one. Then only a user can choose.
 *
 * @param isScheduleNamed whether the user has named its schedule, and so wants only its indices
 */
record PassedOverRule(CatalogEntry chosen, ClusterBackupRule backups, boolean isScheduleNamed) {
    /** A nightly backup is at most this old, also when daylight saving time ends and the next run is late. */
    private static final Duration MUCH_NEWER = Duration.ofHours(26);

    /** What speaks for a snapshot that began after the chosen one. */
    Optional<String> forNewer(CatalogEntry newer) {
        if (!hasWantedIndices(newer)) {
            return Optional.empty();
        }
        Duration lead = Duration.between(chosen.start(), newer.start());
        if (lead.compareTo(MUCH_NEWER) > 0) {
            return Optional.of("is " + lead.toHours() + " hours newer");
        }
        if (!isScheduleNamed && isOnlyRegularBackup(newer)) {
            return Optional.of("is newer, but its schedule saves only a part of the cluster");
        }
        return hasGained(newer, SnapshotContent::sizes) || hasGained(newer, SnapshotContent::sizesOfApplications)
                ? Optional.of("has much more data")
                : Optional.empty();
    }

    /** What speaks for a snapshot with other indices. It can have the only copy of an excluded archive. */
    Optional<String> forOtherIndices(CatalogEntry other) {
        return !isScheduleNamed && other.bytes() > 2 * chosen.bytes()
                ? Optional.of("is more than twice as large")
                : Optional.empty();
    }

    /** Features add indices with a dot to each snapshot, whatever it selects. */
    private boolean hasWantedIndices(CatalogEntry newer) {
        // Indices with a date in their names replace each other.
        boolean wantsAll = !isScheduleNamed
                || newer.isOfCluster()
                || newer.selection().equals(chosen.selection())
                || (newer.hasOnlyExclusions() && chosen.isOfCluster());
        Set<String> ofChosen = chosen.names();
        return newer.names().stream().anyMatch(name -> !name.startsWith(".") && (wantsAll || ofChosen.contains(name)));
    }

    /** A user accepts losing the time between two runs. That does not hold for the time since a manual snapshot. */
    private boolean isOnlyRegularBackup(CatalogEntry newer) {
        return newer.isComplete() && newer.series().isPresent() && !backups.hasOtherRegularBackup(newer);
    }

    /** Whether its indices exceed those of the chosen snapshot by more than a quarter. */
    private boolean hasGained(CatalogEntry newer, Function<SnapshotContent, Map<String, Long>> sizes) {
        Map<String, Long> before = sizes.apply(chosen.content());
        long gain = sizes.apply(newer.content()).entrySet().stream()
                .filter(index -> !isScheduleNamed || before.containsKey(index.getKey()))
                .mapToLong(index -> Math.max(0, index.getValue() - before.getOrDefault(index.getKey(), 0L)))
                .sum();
        return gain > before.values().stream().mapToLong(Long::longValue).sum() / 4;
    }
}
