package dev.shardwright.snapshot.catalog;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Decides which snapshots are backups of the cluster, and not of a part. These are the snapshots of all indices, and those
 * with the selection of a schedule that lacks nothing that the user wants to keep. Both must have the state of the cluster.
 */
final class ClusterBackupRule {
    /** A series has ended if it has missed this many runs, while another one went on. */
    private static final int MISSED_RUNS = 3;

    /** The time between two runs of a series of which only one is left. */
    private static final Duration ASSUMED_PAUSE = Duration.ofDays(31);

    /** A cluster never loses these. Other features can be reset, or end with an upgrade. */
    private static final Set<String> LASTING_STATE = Set.of(CatalogEntry.GLOBAL_STATE, "the feature security");

    private final List<CatalogEntry> complete;

    /** Those of the series that had not ended. */
    private final List<CatalogEntry> lastRuns;

    /** The newest and the oldest snapshot with each state, of those that may be of the whole cluster. */
    private final List<CatalogEntry> states;

    private final Map<CatalogEntry, Integer> indices = new HashMap<>();
    private final Map<CatalogEntry, Boolean> whole = new HashMap<>();
    private final Map<String, Boolean> sufficient = new HashMap<>();

    /** @param newestFirst the complete snapshots */
    ClusterBackupRule(List<CatalogEntry> newestFirst) {
        // The operator saves everything before an upgrade, so that snapshot does not show what the user wants to keep.
        this.complete = newestFirst.stream()
                .filter(snapshot -> snapshot.beforeUpgradeTo().isEmpty())
                .toList();
        List<CatalogEntry> ofAllSeries = CatalogEntry.newestOfEach(
                complete.stream().filter(snapshot -> snapshot.series().isPresent()));
        this.lastRuns = ofAllSeries.stream()
                .filter(last -> !hasEnded(last, ofAllSeries.getFirst().start()))
                .toList();
        this.states = Stream.of(complete, complete.reversed())
                .flatMap(ClusterBackupRule::firstWithEachState)
                .toList();
    }

    private static Stream<CatalogEntry> firstWithEachState(List<CatalogEntry> snapshots) {
        return CatalogEntry.firstOfEach(
                snapshots.stream()
                        .filter(one -> one.isOfCluster() || one.hasOnlyExclusions() || !one.recordsSelection()),
                one -> List.of(one.summary().globalState(), one.summary().featureStates()))
                .stream();
    }

    boolean isBackup(CatalogEntry snapshot) {
        return snapshot.isComplete()
                && (isWhole(snapshot) || (snapshot.hasGlobalState() && isSufficient(snapshot.selection())))
                && !lacksState(snapshot);
    }

    /** Whether another schedule than that of this run still took backups of the cluster. */
    boolean hasOtherRegularBackup(CatalogEntry run) {
        return lastRuns.stream().anyMatch(other -> !other.series().equals(run.series()) && isBackup(other));
    }

    /**
     * The last snapshot of each other selection, if it has indices that this one lacks. If this one is of the whole cluster,
     * the additional indices of older snapshots count as deleted.
     */
    List<CatalogEntry> withOtherIndices(CatalogEntry chosen) {
        Instant since = isWhole(chosen) ? chosen.start() : Instant.MIN;
        Optional<CatalogEntry> newestWhole = newestWhole();
        // Other clients can leave thousands of snapshots, of which no two are known to have the same selection.
        Stream<CatalogEntry> others = complete.stream()
                .filter(other -> other.recordsSelection()
                        || other.series().isPresent()
                        || newestWhole.equals(Optional.of(other)))
                .filter(other ->
                        !other.start().isBefore(since) && !other.selection().equals(chosen.selection()));
        return CatalogEntry.newestOfEach(others).stream()
                .filter(other -> !other.namesNotIn(chosen).isEmpty())
                .toList();
    }

    private Optional<CatalogEntry> newestWhole() {
        return complete.stream().filter(this::isWhole).findFirst();
    }

    private boolean isSufficient(String selection) {
        return sufficient.computeIfAbsent(selection, any -> lastRuns.stream()
                .anyMatch(run -> run.selection().equals(selection) && lacksNothingWanted(run)));
    }

    /**
     * An exclusion says that an index is not wanted, unless another schedule saves it. A list of some indices says nothing
     * about the others, so such a run must have all that the cluster is known to have had.
     */
    private boolean lacksNothingWanted(CatalogEntry run) {
        boolean excludes = run.hasOnlyExclusions();
        if (!excludes
                && newestWhole().filter(all -> all.namesNotIn(run).isEmpty()).isEmpty()) {
            return false;
        }
        return lastRuns.stream()
                .filter(other -> !other.selection().equals(run.selection()))
                .filter(other -> !excludes || !other.series().equals(run.series()))
                .noneMatch(other -> savesMore(other, run));
    }

    /** An index that the other series has only before the run, or only after it, may not have existed at that time. */
    private boolean savesMore(CatalogEntry lastOfOther, CatalogEntry run) {
        CatalogEntry before = runsLike(lastOfOther)
                .filter(other -> other.start().isBefore(run.start()))
                .findFirst()
                .orElse(lastOfOther);
        return !Collections.disjoint(lastOfOther.namesNotIn(run), before.names());
    }

    /** The pause is at least a day, because a schedule can rest at night and at weekends. */
    private boolean hasEnded(CatalogEntry last, Instant at) {
        List<Instant> starts = runsLike(last).map(CatalogEntry::start).toList();
        Duration pause = starts.size() == 1 ? ASSUMED_PAUSE : Duration.ofDays(1);
        for (int i = 1; i < starts.size(); i++) {
            pause = Collections.max(List.of(pause, Duration.between(starts.get(i), starts.get(i - 1))));
        }
        return last.start().plus(pause.multipliedBy(MISSED_RUNS)).isBefore(at);
    }

    private Stream<CatalogEntry> runsLike(CatalogEntry run) {
        return complete.stream()
                .filter(other ->
                        other.series().equals(run.series()) && other.selection().equals(run.selection()));
    }

    /**
     * Whether the cluster had a state that this snapshot lacks. Another series that still runs shows that. So does any
     * earlier snapshot, except for features that a series has lost: they may be gone from the cluster.
     */
    private boolean lacksState(CatalogEntry snapshot) {
        Predicate<CatalogEntry> isEarlier = other -> other.start().isBefore(snapshot.start());
        Stream<CatalogEntry> current = snapshot.series().isPresent()
                ? lastRuns.stream().filter(other -> !other.series().equals(snapshot.series()))
                : Stream.concat(lastRuns.stream(), states.stream().filter(other -> other.start()
                        .plus(ASSUMED_PAUSE)
                        .isAfter(snapshot.start())));
        return current.filter(isEarlier)
                        .anyMatch(other -> !other.stateNotIn(snapshot).isEmpty())
                || states.stream()
                        .filter(isEarlier)
                        .anyMatch(other -> !Collections.disjoint(other.stateNotIn(snapshot), LASTING_STATE));
    }

    private boolean isWhole(CatalogEntry snapshot) {
        return snapshot.recordsSelection()
                ? snapshot.isOfCluster()
                : whole.computeIfAbsent(snapshot, any -> !isPartOfEarlier(snapshot));
    }

    /**
     * Snapshots of other clients, and of releases up to 60df3306, do not record their selection. One counts as a part if a
     * snapshot of the week before has twice as many indices, and is not of the same schedule or policy.
     */
    private boolean isPartOfEarlier(CatalogEntry snapshot) {
        Instant since = snapshot.start().minus(SnapshotChoiceRule.WEEK);
        return CatalogEntry.newestOfEach(complete.stream()
                        .filter(other -> other.start().isBefore(snapshot.start())
                                && other.start().isAfter(since))
                        .filter(other -> snapshot.series().isEmpty()
                                || !snapshot.series().equals(other.series())))
                .stream()
                .anyMatch(other -> indices(other) >= Math.max(1, 2 * indices(snapshot)));
    }

    private int indices(CatalogEntry snapshot) {
        return indices.computeIfAbsent(
                snapshot,
                any -> snapshot.info().indices().size()
                        - snapshot.info().featureIndices().size());
    }
}
