package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.ApplicationData;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.catalog.CatalogEntry;
import dev.shardwright.snapshot.datadrop.Amounts;
import dev.shardwright.snapshot.datadrop.FullerRunRule;
import dev.shardwright.snapshot.restore.plan.select.WantedPart;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Looks for an earlier snapshot in which the indices of a Restore have more than twice as much data as in the chosen one.
 * An application often creates a deleted index again, and the next run saves that.
 */
public final class FullerSnapshot {
    /**
     * Each snapshot costs requests, so only a sample of each schedule is measured: this many runs at distances that
     * double, and this many at even distances.
     */
    private static final int SAMPLED = 10;

    /** At most this many schedules or SLM policies are searched. */
    private static final int SERIES = 4;

    /** So many named indices are searched one by one. */
    private static final int NAMES = 10;

    private final CatalogEntry chosen;
    private final WantedPart part;
    private final Map<CatalogEntry, ApplicationData> amounts = new HashMap<>();

    /**
     * @param names the fullest snapshot, and the last one with more than twice as much
     * @param message the difference, as sentences
     */
    public record Found(List<String> names, String message) {
        public String fullest() {
            return names.getFirst();
        }
    }

    private FullerSnapshot(CatalogEntry chosen, WantedPart part) {
        this.chosen = chosen;
        this.part = part;
    }

    /**
     * Compares the sum, and then each named index: a large one would hide that a small one was deleted.
     *
     * @param earlier the complete snapshots before the chosen one that the Restore allows, the newest first
     * @throws WaitingException if one of them cannot be read
     */
    public static Optional<Found> find(CatalogEntry chosen, WantedPart part, List<CatalogEntry> earlier) {
        Optional<Found> ofAll = new FullerSnapshot(chosen, part).among(earlier, "the selected indices");
        if (ofAll.isPresent() || part.spec().indices().size() < 2) {
            return ofAll;
        }
        for (WantedPart one : part.eachName().limit(NAMES).toList()) {
            Optional<Found> found = new FullerSnapshot(chosen, one)
                    .among(earlier, ShortText.of(one.spec().indices().getFirst(), 255));
            if (found.isPresent()) {
                return found;
            }
        }
        return Optional.empty();
    }

    private Optional<Found> among(List<CatalogEntry> earlier, String indices) {
        List<CatalogEntry> larger = new ArrayList<>();
        series(earlier).forEach(series -> larger.addAll(search(series)));
        larger.sort(Comparator.comparing(CatalogEntry::start).reversed());
        return larger.stream()
                .reduce((newer, older) -> Amounts.isMore(amount(older), amount(newer)) ? older : newer)
                .map(fullest -> new Found(
                        List.of(fullest.name(), larger.getFirst().name()),
                        describe(fullest, larger.getFirst(), indices)));
    }

    private String describe(CatalogEntry fullest, CatalogEntry last, String indices) {
        return "The earlier snapshot " + fullest.describe() + " has much more data in " + indices + ": "
                + Amounts.describe(amount(fullest), amount(chosen)) + " instead of "
                + Amounts.describe(amount(chosen), amount(fullest))
                + (last.equals(fullest) ? "" : ". The last one with more than twice as much is " + last.describe());
    }

    /** Each series is searched by itself, so that the many runs of a frequent schedule do not hide those of a rare one. */
    private List<List<CatalogEntry>> series(List<CatalogEntry> earlier) {
        Map<Optional<String>, List<CatalogEntry>> series = new LinkedHashMap<>();
        for (CatalogEntry other : earlier) {
            boolean isPrevious = other.series().equals(chosen.series()) && !series.containsKey(other.series());
            boolean isRecent = other.start().plus(FullerRunRule.RECENT).isAfter(chosen.start());
            if (isPrevious || isRecent || Amounts.isEmpty(amount(chosen))) {
                series.computeIfAbsent(other.series(), any -> new ArrayList<>()).add(other);
            }
        }
        return series.values().stream()
                .sorted(Comparator.comparing(runs -> !runs.getFirst().series().equals(chosen.series())))
                .limit(SERIES)
                .toList();
    }

    /**
     * The runs of a sample that have more than twice the data of the chosen snapshot. A binary search adds the last
     * such run before the data was lost.
     */
    private List<CatalogEntry> search(List<CatalogEntry> runs) {
        SortedSet<Integer> places = new TreeSet<>();
        for (int step = 0; step < SAMPLED; step++) {
            places.add(Math.min((1 << step) - 1, runs.size() - 1));
            places.add((step + 1) * (runs.size() - 1) / SAMPLED);
        }
        List<Integer> larger =
                places.stream().filter(place -> isLarger(runs.get(place))).toList();
        if (larger.isEmpty()) {
            return List.of();
        }
        int large = larger.getFirst();
        int small = large == 0 ? -1 : places.headSet(large).getLast();
        List<CatalogEntry> found =
                new ArrayList<>(larger.stream().map(runs::get).toList());
        while (large - small > 1) {
            int middle = (small + large) / 2;
            if (isLarger(runs.get(middle))) {
                found.add(runs.get(middle));
                large = middle;
            } else {
                small = middle;
            }
        }
        return found;
    }

    private boolean isLarger(CatalogEntry earlier) {
        return Amounts.isDrop(amount(earlier), amount(chosen));
    }

    private ApplicationData amount(CatalogEntry snapshot) {
        return amounts.computeIfAbsent(snapshot, this::measure);
    }

    /** Some servers read a file of each shard for the sizes, so they are asked for only where documents were not counted. */
    private ApplicationData measure(CatalogEntry snapshot) {
        ApplicationData counted = counted(snapshot);
        boolean needsSizes =
                snapshot.equals(chosen) || counted.uncounted() + counted(chosen).uncounted() > 0;
        return needsSizes
                ? Amounts.of(snapshot.info(), part.indices(snapshot), Map.of(), Optional.of(snapshot.sizes()))
                : counted;
    }

    private ApplicationData counted(CatalogEntry snapshot) {
        return Amounts.of(snapshot.info(), part.indices(snapshot), Map.of(), Optional.empty());
    }
}
