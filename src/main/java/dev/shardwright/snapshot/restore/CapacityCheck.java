package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.kubernetes.Quantities;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The size of a restore.
 *
 * @param bytes the size in the repository; empty if it is not known
 * @param shards the number of primary shards; empty if it is not known
 */
record CapacityCheck(Optional<Long> bytes, Optional<Integer> shards) {

    /**
     * Elasticsearch reports the size of the whole snapshot. If only indices of features are not restored, it is used
     * too, because they are small. For some of its indices, only the number of shards can be known, from the counts.
     */
    static CapacityCheck of(RestoreTargets chosen, SnapshotInfo snapshot, RestoreFacts facts, Optional<Counts> counts) {
        if (chosen.targets().size() == snapshot.indices().size()) {
            return new CapacityCheck(
                    facts.bytes(), Optional.of(snapshot.shards().total()));
        }
        boolean allButFeatures = snapshot.indices().stream()
                .allMatch(i -> chosen.targets().containsKey(i)
                        || snapshot.featureIndices().contains(i)
                        || (!snapshot.featureStates().isEmpty()
                                && counts.filter(c -> !c.indices().containsKey(i))
                                        .isPresent()));
        return new CapacityCheck(allButFeatures ? facts.bytes() : Optional.empty(), shards(chosen, counts));
    }

    private static Optional<Integer> shards(RestoreTargets chosen, Optional<Counts> counts) {
        int shards = 0;
        for (String index : chosen.targets().keySet()) {
            Optional<Integer> own = counts.map(c -> c.indices().get(index)).map(IndexCount::shards);
            if (own.isEmpty()) {
                return Optional.empty();
            }
            shards += own.get();
        }
        return Optional.of(shards);
    }

    /** Checks whether the cluster has enough disk space and allows enough shards. Unknown values are not checked. */
    void check(Optional<ClusterCapacity> there, List<Obstacle> obstacles) {
        if (there.isEmpty()) {
            return;
        }
        ClusterCapacity capacity = there.get();
        bytes.filter(b -> b > capacity.bytesBelowLow())
                .ifPresent(b -> obstacles.add(new Obstacle(
                        SnapshotReason.DiskTooSmall,
                        "the snapshot needs " + Quantities.text(b) + ", and the data nodes have "
                                + Quantities.text(capacity.bytesBelowLow())
                                + " left below the low disk watermark: enlarge the volumes, add nodes, or restore"
                                + " fewer indices")));
        shards.filter(s -> s > capacity.shardsLeft())
                .ifPresent(s -> obstacles.add(new Obstacle(
                        SnapshotReason.TooManyShards,
                        "the indices have " + s + " shards, and the cluster allows " + capacity.shardsLeft()
                                + " more (cluster.max_shards_per_node): add nodes, or restore fewer indices")));
        if (capacity.allocation().equals("none")) {
            obstacles.add(new Obstacle(
                    SnapshotReason.AllocationDisabled,
                    "Elasticsearch allocates no shards, because cluster.routing.allocation.enable is none: set it to"
                            + " all"));
        }
    }

    List<String> notes() {
        List<String> notes = new ArrayList<>();
        if (bytes.isEmpty()) {
            notes.add("the size of the indices is not known");
        }
        if (shards.isEmpty()) {
            notes.add("the number of shards is not known");
        }
        return notes;
    }
}
