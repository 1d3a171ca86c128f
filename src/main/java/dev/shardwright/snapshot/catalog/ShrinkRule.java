package dev.shardwright.snapshot.catalog;

import dev.shardwright.snapshot.verification.CarriedCounts;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.function.Predicate;

/**
 * Recognizes a snapshot that was taken after most data was deleted. Only a user knows whether that was a mistake. A
 * cluster that has been smaller for a week is taken to be smaller on purpose, unless nothing is left.
 */
record ShrinkRule(CatalogEntry chosen) {
    /** The backup before the chosen one is compared also if the schedule is a monthly one. */
    private static final Duration MONTH = Duration.ofDays(32);

    boolean canCompare(CatalogEntry earlier) {
        return selectsAllOf(earlier) || isBackupWithOtherPatterns(earlier);
    }

    private boolean selectsAllOf(CatalogEntry earlier) {
        return chosen.isOfCluster()
                || !chosen.recordsSelection()
                || earlier.selection().equals(chosen.selection());
    }

    /** An export of a few indices says nothing about most data. */
    private boolean isBackupWithOtherPatterns(CatalogEntry earlier) {
        return !earlier.selection().equals(chosen.selection())
                && (earlier.isOfCluster() || earlier.hasOnlyExclusions() || isOfOwnSeries(earlier));
    }

    private boolean isOfOwnSeries(CatalogEntry earlier) {
        return chosen.series().isPresent() && earlier.series().equals(chosen.series());
    }

    /**
     * The last snapshot with much more data, if possible one of the whole cluster with its state.
     *
     * @param series the snapshots before the chosen one that can be compared with it, each series with its newest first
     */
    Optional<CatalogEntry> lastLarger(List<List<CatalogEntry>> series) {
        if (series.isEmpty()) {
            return Optional.empty();
        }
        Amount now = Amount.of(chosen);
        return series.stream()
                .flatMap(earlier ->
                        search(now, earlier, now.isNothing() ? earlier.size() : recent(earlier, series)).stream())
                .max(Comparator.comparing(CatalogEntry::hasGlobalState)
                        .thenComparing(larger -> larger.isOfCluster() || larger.hasOnlyExclusions())
                        .thenComparing(CatalogEntry::start));
    }

    private int recent(List<CatalogEntry> earlier, List<List<CatalogEntry>> all) {
        CatalogEntry last = earlier.getFirst();
        boolean isFollowed = all.stream()
                .map(List::getFirst)
                .anyMatch(other ->
                        other.series().equals(last.series()) && other.start().isAfter(last.start()));
        boolean isPrevious = (isOfOwnSeries(last) || chosen.series().isEmpty()) && (selectsAllOf(last) || !isFollowed);
        return Math.max(within(SnapshotChoiceRule.WEEK, earlier), isPrevious ? Math.min(1, within(MONTH, earlier)) : 0);
    }

    /** Only a digest of the patterns is stored, so a snapshot of a part is known to select only the names that it has. */
    private boolean hasMuchMore(CatalogEntry earlier, Amount now) {
        if (selectsAllOf(earlier) && Amount.of(earlier).isMuchMoreThan(now)) {
            return true;
        }
        return isBackupWithOtherPatterns(earlier)
                && shared(earlier, chosen).isMuchMoreThan(earlier.isOfCluster() ? now : shared(chosen, earlier));
    }

    private static Amount shared(CatalogEntry snapshot, CatalogEntry other) {
        Set<String> names = other.names();
        return Amount.of(snapshot, names::contains);
    }

    /** Each comparison costs requests, so the steps back double until a larger one is found, and then halve. */
    private Optional<CatalogEntry> search(Amount now, List<CatalogEntry> earlier, int compared) {
        IntPredicate isLarger = place -> hasMuchMore(earlier.get(place), now);
        int small = -1;
        while (small < compared - 1) {
            int large = Math.min(2 * small + 2, compared - 1);
            if (isLarger.test(large)) {
                return Optional.of(earlier.get(firstAfter(small, large, isLarger)));
            }
            small = large;
        }
        return Optional.empty();
    }

    private static int firstAfter(int small, int large, IntPredicate isLarger) {
        if (large - small == 1) {
            return large;
        }
        int middle = (small + large) / 2;
        return isLarger.test(middle) ? firstAfter(small, middle, isLarger) : firstAfter(middle, large, isLarger);
    }

    private int within(Duration time, List<CatalogEntry> earlier) {
        return (int) earlier.stream()
                .takeWhile(other -> other.start().plus(time).isAfter(chosen.start()))
                .count();
    }

    /**
     * The data of applications in a snapshot.
     *
     * @param documents empty unless the snapshot carries them for all these indices
     */
    record Amount(long indices, long bytes, OptionalLong documents) {
        /** Below this, a size says little: a merge can halve it. */
        private static final long MEANINGFUL_BYTES = 64L << 20;

        static Amount of(CatalogEntry snapshot) {
            return of(snapshot, name -> true);
        }

        /** @param names selects data streams, and indices that belong to none */
        static Amount of(CatalogEntry snapshot, Predicate<String> names) {
            SnapshotContent content = snapshot.content();
            Predicate<String> isCompared = index -> content.isOfApplication(index) && names.test(content.owner(index));
            List<String> indices =
                    content.info().indices().stream().filter(isCompared).toList();
            List<CarriedCounts.Group> groups = CarriedCounts.in(content.info()).stream()
                    .filter(group -> group.indices().stream().allMatch(isCompared))
                    .toList();
            boolean isCounted =
                    groups.stream().mapToInt(group -> group.indices().size()).sum() == indices.size();
            return new Amount(
                    indices.size(),
                    indices.stream()
                            .mapToLong(index -> content.sizes().getOrDefault(index, 0L))
                            .sum(),
                    isCounted
                            ? OptionalLong.of(groups.stream()
                                    .mapToLong(CarriedCounts.Group::documents)
                                    .sum())
                            : OptionalLong.empty());
        }

        boolean isNothing() {
            return documents.equals(OptionalLong.of(0));
        }

        boolean isMuchMoreThan(Amount later) {
            boolean hasMoreBytes = bytes > 2 * later.bytes;
            if (documents.isEmpty() || later.documents.isEmpty()) {
                return !isNothing() && (hasMoreBytes || later.indices == 0);
            }
            return documents.getAsLong() > 2 * later.documents.getAsLong()
                    || (hasMoreBytes
                            && bytes > MEANINGFUL_BYTES
                            && (indices > later.indices || documents.getAsLong() > later.documents.getAsLong()));
        }
    }
}
