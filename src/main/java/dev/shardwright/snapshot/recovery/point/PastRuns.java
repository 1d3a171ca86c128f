package dev.shardwright.snapshot.recovery.point;

import dev.shardwright.base.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.catalog.SnapshotCatalog;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What the bucket shows about the snapshot of a recovery point, and about the runs that have renewed it so far.
 *
 * @param end when that snapshot ended
 * @param cluster the UUID of the cluster that has taken it
 * @param home see {@link SnapshotMetadata#HOME}
 * @param series empty if all backups were taken by hand
 */
public record PastRuns(
        Optional<Instant> end, Optional<String> cluster, Optional<String> home, Optional<Series> series) {
    private static final Duration WEEK = Duration.ofDays(7);

    /**
     * The least time allowed for two runs of a series that is younger than a week: a weekend and two daily runs.
     */
    private static final Duration UNTIL_A_WEEK_IS_KNOWN = Duration.ofDays(4);

    /**
     * The runs of a SnapshotSchedule or of an SLM policy.
     *
     * @param twoRuns the time in which it takes two snapshots; empty if the bucket has only one
     * @param longestTwoRuns the longest such time, for a series that should still run, but whose schedule is not known
     * @param isRunning whether a policy may be taking a snapshot now, and has not failed twice before
     */
    record Series(
            String name,
            boolean isPolicy,
            Optional<Duration> twoRuns,
            Optional<Duration> longestTwoRuns,
            boolean isRunning) {}

    /**
     * Finds the past runs in the catalog, without a further request.
     *
     * @param taken the snapshot of the point
     * @param listed the list of the repository, with the snapshots in progress
     */
    public static PastRuns of(Optional<CatalogEntry> taken, SnapshotCatalog catalog, List<ListedSnapshot> listed) {
        Optional<CatalogEntry> lastRun = taken.filter(entry -> entry.series().isPresent())
                .or(() -> catalog.newestFirst().stream()
                        .filter(entry ->
                                entry.schedule().isPresent() && (entry.isOfCluster() || entry.hasOnlyExclusions()))
                        .findFirst());
        return new PastRuns(
                taken.map(entry -> entry.summary().end().orElse(entry.start())),
                taken.flatMap(CatalogEntry::cluster),
                taken.flatMap(entry -> entry.metadata(SnapshotMetadata.HOME)),
                lastRun.map(last -> series(last, catalog, listed)));
    }

    /** The longest time that one of the last ten snapshots has taken. A first, full one then stops counting. */
    public static Duration slowest(SnapshotCatalog catalog) {
        return catalog.newestFirst().stream()
                .filter(run -> run.isComplete() && !run.isOfIlm())
                .limit(10)
                .map(run -> Duration.between(run.start(), run.summary().end().orElse(run.start())))
                .reduce(Duration.ZERO, PastRuns::longer);
    }

    private static Series series(CatalogEntry last, SnapshotCatalog catalog, List<ListedSnapshot> listed) {
        String name = last.series().orElseThrow();
        List<Instant> starts = catalog.newestFirst().stream()
                .filter(run -> run.series().equals(last.series()))
                .map(CatalogEntry::start)
                .toList();
        if (last.schedule().isPresent()) {
            List<Instant> scheduled = catalog.newestFirst().stream()
                    .filter(run -> run.series().equals(last.series())
                            && run.metadata(SnapshotMetadata.MANUAL).isEmpty())
                    .map(CatalogEntry::start)
                    .toList();
            return new Series(name, false, shortestTwoRuns(starts), longestTwoRuns(scheduled), false);
        }
        boolean isRunning = listed.stream()
                .anyMatch(one -> one.state().equals(Optional.of(SnapshotInfo.State.IN_PROGRESS))
                        && SnapshotMetadata.schedule(one.name()).isEmpty());
        Optional<Duration> twoRuns = longestTwoRuns(starts);
        return new Series(name, true, twoRuns, twoRuns, isRunning && starts.indexOf(last.start()) < 2);
    }

    /**
     * The time for two runs of a SnapshotSchedule that is gone, from the shorter of its last two intervals. No further
     * run will come, so a long interval is no reason to delay the alert.
     */
    private static Optional<Duration> shortestTwoRuns(List<Instant> starts) {
        if (starts.size() < 2) {
            return Optional.empty();
        }
        Duration last = Duration.between(starts.get(1), starts.get(0));
        Duration before = starts.size() == 2 ? last : Duration.between(starts.get(2), starts.get(1));
        return Optional.of(before.compareTo(last) < 0 ? before : last).map(period -> period.multipliedBy(2));
    }

    /**
     * The time for two runs of a series. It can pause at night or on weekends, so this is the longest such
     * time in its last week.
     */
    private static Optional<Duration> longestTwoRuns(List<Instant> starts) {
        if (starts.size() < 2) {
            return Optional.empty();
        }
        Instant weekBefore = starts.getFirst().minus(WEEK);
        Duration longest = starts.getLast().isAfter(weekBefore) ? UNTIL_A_WEEK_IS_KNOWN : Duration.ZERO;
        if (starts.size() == 2) {
            longest = longer(
                    longest, Duration.between(starts.get(1), starts.get(0)).multipliedBy(2));
        }
        for (int i = 0; i + 2 < starts.size() && starts.get(i).isAfter(weekBefore); i++) {
            longest = longer(longest, Duration.between(starts.get(i + 2), starts.get(i)));
        }
        return Optional.of(longest);
    }

    private static Duration longer(Duration one, Duration other) {
        return one.compareTo(other) < 0 ? other : one;
    }
}
