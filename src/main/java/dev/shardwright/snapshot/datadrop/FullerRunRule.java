package dev.shardwright.snapshot.datadrop;

import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.base.kubernetes.Timestamps;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Says which runs retention keeps in case data was deleted by mistake: the fullest run of the last eight days, and after a
 * drop to less than half, the run before it. The days count back from the newest run, so nothing is released while no run
 * succeeds.
 */
public final class FullerRunRule {
    /** The last run of a weekly schedule is always within this time. */
    public static final Duration RECENT = Duration.ofDays(8);

    /** The last run of a monthly schedule is always within this time. */
    private static final Duration MONTH = Duration.ofDays(32);

    private final List<MeasuredSnapshot> newestFirst;

    /**
     * The rule for one repository.
     *
     * @param from spec.restoreFrom, if it names this repository. Its field since releases the earlier snapshots
     */
    public FullerRunRule(Collection<Snapshot> snapshots, Optional<RestoreFrom> from) {
        this.newestFirst = MeasuredSnapshot.among(
                snapshots,
                from.map(RestoreFrom::since).flatMap(Timestamps::parse).orElse(Instant.MIN));
    }

    /** Of the runs of one schedule, those that must stay. All are given by their names in the repository. */
    public Set<String> kept(Set<String> runs) {
        List<MeasuredSnapshot> own =
                newestFirst.stream().filter(run -> runs.contains(run.name())).toList();
        if (own.isEmpty()) {
            return Set.of();
        }
        List<MeasuredSnapshot> recent = recent(own);
        Set<String> kept = new HashSet<>();
        // New documents can fill the cluster again, and it can shrink again, long before somebody misses the old ones.
        // One run for each day limits what a cluster keeps that empties itself every hour.
        Map<Instant, String> firstOfDay = new HashMap<>();
        List<MeasuredSnapshot> beforeDrops =
                recent.stream().filter(run -> run.reportedDrop().isPresent()).toList();
        beforeDrops.forEach(run -> firstOfDay.put(run.start().truncatedTo(ChronoUnit.DAYS), run.name()));
        kept.addAll(firstOfDay.values());
        beforeDrops.stream().findFirst().ifPresent(last -> kept.add(last.name()));
        // After an edit of the template, added indices can hide a drop. So the runs of each template are judged apart.
        for (List<MeasuredSnapshot> alike : recent.stream()
                .collect(Collectors.groupingBy(
                        run -> List.of(run.selection(), run.resource().getSpec().includeGlobalState())))
                .values()) {
            MeasuredSnapshot last = alike.getFirst();
            kept.add(last.name());
            // A slow deletion is a drop only when half is gone. The fullest run must still exist then.
            kept.add(peaks(alike).getLast().name());
            MeasuredSnapshot ofAnySchedule = newestFirst.stream()
                    .filter(other -> other.covers(last))
                    .findFirst()
                    .orElseThrow();
            Stream.of(last, ofAnySchedule)
                    .flatMap(after -> beforeDrop(alike, after))
                    .forEach(run -> kept.add(run.name()));
        }
        return kept;
    }

    /**
     * The runs to keep from before a drop: the last one, the fullest, and the second fullest. The fullest can be days
     * older than the deletion, and then the second fullest is the one from just before it.
     */
    private static Stream<MeasuredSnapshot> beforeDrop(List<MeasuredSnapshot> runs, MeasuredSnapshot after) {
        List<MeasuredSnapshot> peaks = peaks(larger(runs, after));
        return Stream.concat(peaks.stream().limit(1), peaks.reversed().stream().limit(2));
    }

    /** The drop that the snapshot with this name in the repository shows, compared with those of all schedules. */
    public Optional<Drop> dropIn(String snapshot) {
        List<MeasuredSnapshot> until = newestFirst.stream()
                .dropWhile(other -> !other.name().equals(snapshot))
                .toList();
        if (until.isEmpty()) {
            return Optional.empty();
        }
        MeasuredSnapshot after = until.getFirst();
        List<MeasuredSnapshot> peaks =
                peaks(larger(recent(until.stream().filter(after::covers).toList()), after));
        return peaks.isEmpty() ? Optional.empty() : Optional.of(new Drop(peaks.getLast(), peaks.getFirst(), after));
    }

    /** Whether a drop was reported since the last run with more than twice as much. */
    public boolean isReported(Drop drop) {
        return newestFirst.stream()
                .filter(drop.after()::covers)
                .flatMap(snapshot -> snapshot.reportedDrop().stream())
                .anyMatch(reported -> reported.isAfter(drop.before().start()));
    }

    /** The newest snapshot, those of the eight days before it, the previous run, and the last one that has documents. */
    private static List<MeasuredSnapshot> recent(List<MeasuredSnapshot> snapshots) {
        MeasuredSnapshot newest = snapshots.getFirst();
        Optional<MeasuredSnapshot> previous = snapshots.stream()
                .skip(1)
                .filter(run -> run.schedule().isPresent() && run.schedule().equals(newest.schedule()))
                .findFirst()
                // The schedule may have been renamed.
                .or(() -> snapshots.stream().skip(1).findFirst().filter(other -> isWithin(MONTH, other, newest)));
        Set<String> atAnyAge = Stream.concat(
                        previous.stream(),
                        snapshots.stream()
                                .filter(other -> !Amounts.isEmpty(other.data()))
                                .limit(1))
                .map(MeasuredSnapshot::name)
                .collect(Collectors.toSet());
        return snapshots.stream()
                .filter(other -> isWithin(RECENT, other, newest) || atAnyAge.contains(other.name()))
                .toList();
    }

    private static boolean isWithin(Duration time, MeasuredSnapshot earlier, MeasuredSnapshot later) {
        return earlier.start().plus(time).isAfter(later.start());
    }

    private static List<MeasuredSnapshot> larger(List<MeasuredSnapshot> snapshots, MeasuredSnapshot after) {
        return snapshots.stream()
                .filter(other -> Amounts.isDrop(other.data(), after.data()))
                .toList();
    }

    /** Those that have more data than each newer one. The first is the newest, and the last is the fullest. */
    private static List<MeasuredSnapshot> peaks(List<MeasuredSnapshot> snapshots) {
        List<MeasuredSnapshot> peaks = new ArrayList<>();
        for (MeasuredSnapshot snapshot : snapshots) {
            if (peaks.isEmpty()
                    || Amounts.isMore(snapshot.data(), peaks.getLast().data())) {
                peaks.add(snapshot);
            }
        }
        return peaks;
    }
}
