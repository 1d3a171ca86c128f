package dev.shardwright.snapshot;

import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** The sizes of snapshots in bytes, without their system indices. Each snapshot is read once, when it is needed. */
public final class SnapshotSizes {
    private final Function<String, Map<String, Long>> read;
    private final Map<String, Map<String, Long>> known = new HashMap<>();

    /** @param read gives the sizes of all indices, by the name of a snapshot */
    public SnapshotSizes(Function<String, Map<String, Long>> read) {
        this.read = read;
    }

    public Map<String, Long> byIndex(SnapshotInfo snapshot) {
        Map<String, Long> sizes = new HashMap<>(known.computeIfAbsent(snapshot.name(), read));
        snapshot.featureIndices().forEach(sizes::remove);
        return sizes;
    }

    public long total(SnapshotInfo snapshot) {
        return byIndex(snapshot).values().stream().mapToLong(Long::longValue).sum();
    }
}
