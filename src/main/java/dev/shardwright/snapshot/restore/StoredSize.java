package dev.shardwright.snapshot.restore;

import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.restore.RestoreRecord.SnapshotLocation;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;

/**
 * The bytes of a snapshot in its repository.
 *
 * @param total empty if it is not known
 * @param byIndex without indices that lack a shard, and empty for a snapshot from before 7.13
 */
record StoredSize(Optional<Long> total, Map<String, Long> byIndex) {
    static final StoredSize UNKNOWN = new StoredSize(Optional.empty(), Map.of());

    /**
     * One file has the sizes of all indices. Without them, and on some external servers, a file is read for each shard.
     * Waiting does not help if that takes too long, so the size is then unknown, which {@link CapacityCheck} notes.
     */
    static StoredSize read(TargetCluster cluster, SnapshotLocation place, SnapshotInfo snapshot) {
        Optional<Map<String, Long>> listed = place.external() == null
                ? Optional.of(cluster.require(api -> api.indexSizes(place.repository(), place.snapshot())))
                : cluster.attempt(api -> api.indexSizes(place.repository(), place.snapshot()));
        if (listed.isEmpty()) {
            return UNKNOWN;
        }
        Optional<Long> total = sum(listed.get(), snapshot.indices());
        if (total.isEmpty()) {
            total = cluster.attempt(api -> api.progress(place.repository(), place.snapshot()))
                    .flatMap(status -> status)
                    .map(status -> status.all().bytes());
        }
        return new StoredSize(total, listed.get());
    }

    /** The bytes of these indices; empty if those of one are not known. */
    Optional<Long> of(Collection<String> indices) {
        return sum(byIndex, indices);
    }

    private static Optional<Long> sum(Map<String, Long> sizes, Collection<String> indices) {
        return sizes.keySet().containsAll(indices)
                ? Optional.of(indices.stream().mapToLong(sizes::get).sum())
                : Optional.empty();
    }
}
