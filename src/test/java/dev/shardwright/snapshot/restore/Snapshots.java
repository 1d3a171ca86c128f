package dev.shardwright.snapshot.restore;

import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo.FailedShard;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates SnapshotInfos for tests. */
public final class Snapshots {
    private Snapshots() {}

    /** A complete snapshot. */
    public static SnapshotInfo of(List<String> indices) {
        return with(SnapshotInfo.State.SUCCESS, indices, List.of(), List.of(), "8.19.21");
    }

    /** A partial snapshot that lacks these shards. */
    public static SnapshotInfo without(List<FailedShard> shards, List<String> indices) {
        SnapshotInfo whole = of(indices);
        return new SnapshotInfo(
                whole.name(),
                whole.uuid(),
                SnapshotInfo.State.PARTIAL,
                "",
                indices,
                List.of(),
                List.of(),
                List.of(),
                whole.globalState(),
                whole.version(),
                Optional.empty(),
                Optional.empty(),
                new SnapshotInfo.Shards(whole.shards().total(), whole.shards().total() - shards.size(), shards.size()),
                shards,
                Map.of(),
                Map.of());
    }

    /** A copy of a snapshot that contains the global state. */
    public static SnapshotInfo withGlobalState(SnapshotInfo info) {
        return new SnapshotInfo(
                info.name(),
                info.uuid(),
                info.state(),
                info.reason(),
                info.indices(),
                info.dataStreams(),
                info.featureStates(),
                info.featureIndices(),
                Optional.of(true),
                info.version(),
                info.start(),
                info.end(),
                info.shards(),
                info.failures(),
                info.metadata(),
                info.indicesByFeature());
    }

    public static SnapshotInfo with(
            SnapshotInfo.State state,
            List<String> indices,
            List<String> streams,
            List<String> featureIndices,
            String version) {
        return new SnapshotInfo(
                CheckedCluster.SNAPSHOT,
                "uuid",
                state,
                "",
                indices,
                streams,
                featureIndices.isEmpty() ? List.of() : List.of("security"),
                featureIndices,
                Optional.of(false),
                Optional.of(version),
                Optional.empty(),
                Optional.empty(),
                new SnapshotInfo.Shards(indices.size() * 2, indices.size() * 2, 0),
                List.of(),
                Map.of(),
                featureIndices.isEmpty() ? Map.of() : Map.of("security", featureIndices));
    }
}
