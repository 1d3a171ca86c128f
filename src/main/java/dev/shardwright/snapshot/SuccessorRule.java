package dev.shardwright.snapshot;

import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Timestamps;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Recognizes the snapshots of a cluster that has replaced a lost one without getting its data. A restored cluster begins
 * with about the size of the lost one.
 */
public final class SuccessorRule {
    /** Each earlier cluster costs a request. */
    private static final int CLUSTERS = 3;

    private SuccessorRule() {}

    /** The last snapshot of each cluster that has written before the one that took this snapshot. */
    public static List<SnapshotInfo> predecessors(SnapshotInfo chosen, List<SnapshotInfo> newestFirst) {
        Map<String, SnapshotInfo> last = new LinkedHashMap<>();
        newestFirst.stream().dropWhile(other -> !other.equals(chosen)).forEach(other -> SnapshotMetadata.cluster(other)
                .ifPresent(uuid -> last.putIfAbsent(uuid, other)));
        return SnapshotMetadata.cluster(chosen).isEmpty()
                ? List.of()
                : last.values().stream().skip(1).limit(CLUSTERS).toList();
    }

    /**
     * Why a snapshot may lack the data: it, and the first one of its cluster, have less than half the size of a predecessor.
     *
     * @param field where a user chooses by time
     */
    public static Optional<String> objection(
            SnapshotInfo chosen, List<SnapshotInfo> newestFirst, ToLongFunction<SnapshotInfo> bytes, String field) {
        List<SnapshotInfo> earlier = predecessors(chosen, newestFirst);
        if (earlier.isEmpty()) {
            return Optional.empty();
        }
        SnapshotInfo first = newestFirst.reversed().stream()
                .filter(other -> SnapshotMetadata.cluster(other).equals(SnapshotMetadata.cluster(chosen)))
                .findFirst()
                .orElseThrow();
        long size = Math.max(bytes.applyAsLong(chosen), bytes.applyAsLong(first));
        return earlier.stream()
                .filter(lost -> bytes.applyAsLong(lost) > 2 * size)
                .findFirst()
                .map(lost -> "the newest snapshot, " + withEnd(chosen)
                        + ", may be of a cluster that started empty: it has less than half the size of " + withEnd(lost)
                        + ", the last one of an earlier cluster. To choose, set " + field + " to one of these times");
    }

    public static String withEnd(SnapshotInfo snapshot) {
        return snapshot.name()
                + snapshot.end().map(end -> " (" + Timestamps.text(end) + ")").orElse("");
    }
}
