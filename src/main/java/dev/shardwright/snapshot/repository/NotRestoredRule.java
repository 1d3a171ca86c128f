package dev.shardwright.snapshot.repository;

import static dev.shardwright.snapshot.repository.SnapshotContent.selection;
import static dev.shardwright.snapshot.repository.Succession.start;
import static java.util.stream.Collectors.groupingBy;

import dev.shardwright.api.snapshot.RunRange;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.steps.Marks;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the runs of lost clusters that may have data which did not come back. Retention must not delete them.
 *
 * <p>Each lost cluster is judged by itself, so a run stays protected after a second loss. The marks of earlier recoveries
 * come back with the global state.
 */
final class NotRestoredRule {
    private NotRestoredRule() {}

    /** @param earlier the snapshots of other clusters */
    static List<RunRange> runs(List<SnapshotInfo> earlier, List<Marks.Restored> restores) {
        Set<String> replaced = new HashSet<>();
        Succession.newestFirst(earlier).stream()
                .collect(groupingBy(SnapshotMetadata::cluster))
                .values()
                .forEach(ofCluster -> replaced.addAll(replaced(ofCluster, sources(ofCluster, restores))));
        return ranges(earlier, replaced);
    }

    /** The snapshots from which a cluster came back. What it had restored while it ran does not count. */
    private static List<SnapshotInfo> sources(List<SnapshotInfo> newestFirst, List<Marks.Restored> restores) {
        Instant lastSeen = start(newestFirst.getFirst());
        List<String> names = restores.stream()
                .filter(restore -> restore.isRecovery()
                        || (restore.allIndices() && restore.startedAt().isAfter(lastSeen)))
                .map(Marks.Restored::snapshot)
                .toList();
        return newestFirst.stream()
                .filter(snapshot -> names.contains(snapshot.name()))
                .toList();
    }

    /**
     * The snapshots whose data came back, in the same or a later state. One Restore can overwrite another, so this must hold
     * for each source.
     */
    private static List<String> replaced(List<SnapshotInfo> newestFirst, List<SnapshotInfo> sources) {
        if (sources.isEmpty()) {
            return List.of();
        }
        Map<String, List<SnapshotInfo>> bySelection = newestFirst.stream()
                .filter(SnapshotContent::hasData)
                .filter(snapshot -> sources.stream().allMatch(source -> hasLaterState(source, snapshot)))
                .collect(groupingBy(SnapshotContent::selection));
        return bySelection.values().stream()
                .filter(alike -> sources.stream().allMatch(source -> hasIndicesOf(source, alike.getFirst())))
                .flatMap(List::stream)
                .map(SnapshotInfo::name)
                .toList();
    }

    private static boolean hasLaterState(SnapshotInfo source, SnapshotInfo other) {
        return SnapshotContent.isComplete(source)
                && !start(other).isAfter(start(source))
                && SnapshotContent.stateOnlyIn(other, source).isEmpty();
    }

    /**
     * An index that the source would have selected, and lacks, was deleted before the loss. That is not known of a name with
     * a dot, or of one from a list of names: * does not select a hidden index.
     */
    private static boolean hasIndicesOf(SnapshotInfo source, SnapshotInfo older) {
        boolean isWider = SnapshotMetadata.isOfCluster(source)
                && (SnapshotMetadata.isOfCluster(older) || SnapshotMetadata.hasOnlyExclusions(older));
        return selection(source).equals(selection(older))
                || SnapshotContent.onlyIn(older, source).stream().allMatch(name -> isWider && !name.startsWith("."));
    }

    private static List<RunRange> ranges(List<SnapshotInfo> earlier, Set<String> replaced) {
        List<SnapshotInfo> runs = earlier.stream()
                .filter(snapshot -> SnapshotContent.hasData(snapshot)
                        && SnapshotMetadata.schedule(snapshot).isPresent())
                .sorted(Comparator.comparing(SnapshotInfo::name))
                .toList();
        List<RunRange> ranges = new ArrayList<>();
        boolean isOpen = false;
        for (SnapshotInfo run : runs) {
            boolean isKept = !replaced.contains(run.name());
            if (isKept) {
                String schedule = SnapshotMetadata.schedule(run).orElseThrow();
                String name = SnapshotMetadata.resourceName(run.name());
                boolean continues = isOpen && ranges.getLast().schedule().equals(schedule);
                ranges.add(
                        new RunRange(schedule, continues ? ranges.removeLast().first() : name, name));
            }
            isOpen = isKept;
        }
        return ranges;
    }
}
