package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.SnapshotContent.selection;
import static dev.shardwright.snapshot.repository.SnapshotContent.series;
import static dev.shardwright.snapshot.repository.Succession.start;

import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.SnapshotMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which snapshots are backups of the cluster, and not of a part. These are the snapshots of all indices, and those
 * with the selection of a schedule that lacks nothing that the user wants to keep.
 */
final class ClusterBackupRule {
    /** A series has ended if it has missed this many runs, while another one went on. */
    private static final int MISSED_RUNS = 3;

    /** The time between two runs of a series of which only one is left. */
    private static final Duration ASSUMED_PAUSE = Duration.ofDays(31);

    private final List<SnapshotInfo> complete;
    /** Those of the series that had not ended. */
    private final List<SnapshotInfo> lastRuns;

    private final Optional<SnapshotInfo> newestWhole;

    /** @param complete the complete snapshots, the newest first */
    ClusterBackupRule(List<SnapshotInfo> complete) {
        this.complete = complete;
        List<SnapshotInfo> ofAllSeries = SnapshotContent.newestOfEach(
                complete.stream().filter(snapshot -> series(snapshot).isPresent()));
        this.lastRuns = ofAllSeries.stream()
                .filter(last -> !hasEnded(last, start(ofAllSeries.getFirst())))
                .toList();
        this.newestWhole = complete.stream().filter(this::isWhole).findFirst();
    }

    /** The newest first. */
    List<SnapshotInfo> backups() {
        Set<String> sufficient = lastRuns.stream()
                .filter(this::lacksNothingWanted)
                .map(SnapshotContent::selection)
                .collect(Collectors.toSet());
        return complete.stream()
                .filter(snapshot ->
                        isWhole(snapshot) || (sufficient.contains(selection(snapshot)) && hasState(snapshot)))
                .toList();
    }

    /** Whether another schedule than that of this run still took backups of the cluster. */
    boolean hasOtherRegularBackup(SnapshotInfo run) {
        return backups().stream()
                .anyMatch(backup -> lastRuns.contains(backup) && !series(backup).equals(series(run)));
    }

    /**
     * The last snapshot of each other selection, if it has indices that this one lacks. If this one is of the whole cluster,
     * the additional indices of older snapshots count as deleted.
     */
    List<SnapshotInfo> withOtherIndices(SnapshotInfo chosen) {
        Instant since = isWhole(chosen) ? start(chosen) : Instant.MIN;
        // Other clients can leave thousands of snapshots, of which no two are known to have the same selection.
        Stream<SnapshotInfo> others = complete.stream()
                .filter(other -> other.metadata().containsKey(SnapshotMetadata.SELECTION)
                        || series(other).isPresent()
                        || newestWhole.equals(Optional.of(other)))
                .filter(other ->
                        !start(other).isBefore(since) && !selection(other).equals(selection(chosen)));
        return SnapshotContent.newestOfEach(others).stream()
                .filter(other -> !SnapshotContent.onlyIn(other, chosen).isEmpty())
                .toList();
    }

    /**
     * An exclusion says that an index is not wanted, unless another schedule saves it. A list of some indices says nothing
     * about the others, so such a run must have all that the cluster is known to have had.
     */
    private boolean lacksNothingWanted(SnapshotInfo run) {
        boolean excludes = SnapshotMetadata.hasOnlyExclusions(run);
        if (!excludes
                && newestWhole
                        .filter(whole -> SnapshotContent.onlyIn(whole, run).isEmpty())
                        .isEmpty()) {
            return false;
        }
        return lastRuns.stream()
                .filter(other -> !selection(other).equals(selection(run)))
                .filter(other -> !excludes || !series(other).equals(series(run)))
                .noneMatch(other -> savesMore(other, run));
    }

    /** An index that the other series has only before the run, or only after it, may not have existed at that time. */
    private boolean savesMore(SnapshotInfo lastOfOther, SnapshotInfo run) {
        SnapshotInfo before = runsLike(lastOfOther)
                .filter(other -> start(other).isBefore(start(run)))
                .findFirst()
                .orElse(lastOfOther);
        return !Collections.disjoint(SnapshotContent.onlyIn(lastOfOther, run), SnapshotContent.names(before));
    }

    /** The pause is at least a day, because a schedule can rest at night and at weekends. */
    private boolean hasEnded(SnapshotInfo last, Instant at) {
        List<Instant> starts = runsLike(last).map(Succession::start).toList();
        Duration pause = starts.size() == 1 ? ASSUMED_PAUSE : Duration.ofDays(1);
        for (int i = 1; i < starts.size(); i++) {
            pause = Collections.max(List.of(pause, Duration.between(starts.get(i), starts.get(i - 1))));
        }
        return start(last).plus(pause.multipliedBy(MISSED_RUNS)).isBefore(at);
    }

    private Stream<SnapshotInfo> runsLike(SnapshotInfo run) {
        return complete.stream()
                .filter(other ->
                        series(other).equals(series(run)) && selection(other).equals(selection(run)));
    }

    /** Whether it has the global state, and the features that the backups before it have. */
    private boolean hasState(SnapshotInfo snapshot) {
        return snapshot.globalState().orElse(false)
                && Stream.concat(newestWhole.stream(), lastRuns.stream())
                        .filter(other -> start(other).isBefore(start(snapshot)))
                        .allMatch(other ->
                                SnapshotContent.stateOnlyIn(other, snapshot).isEmpty());
    }

    private boolean isWhole(SnapshotInfo snapshot) {
        return snapshot.metadata().containsKey(SnapshotMetadata.SELECTION)
                ? SnapshotMetadata.isOfCluster(snapshot)
                : !isPartOfEarlier(snapshot);
    }

    /**
     * Snapshots of other clients, and of releases up to 60df3306, do not record their selection. One counts as a part if a
     * snapshot of the week before has twice as many indices, and is not of the same schedule or policy.
     */
    private boolean isPartOfEarlier(SnapshotInfo snapshot) {
        Instant start = start(snapshot);
        return complete.stream()
                .filter(other -> indices(other) >= Math.max(1, 2 * indices(snapshot)))
                .filter(other -> start(other).isBefore(start) && start(other).isAfter(start.minus(Duration.ofDays(8))))
                .anyMatch(
                        other -> series(snapshot).isEmpty() || !series(snapshot).equals(series(other)));
    }

    private static int indices(SnapshotInfo snapshot) {
        return snapshot.indices().size() - snapshot.featureIndices().size();
    }
}
