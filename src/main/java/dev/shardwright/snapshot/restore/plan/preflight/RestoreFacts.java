package dev.shardwright.snapshot.restore.plan.preflight;

import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.snapshot.verification.MemberNames;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The state of the repository and the cluster before a restore.
 *
 * @param snapshot the snapshot in the repository; empty if it does not exist
 * @param size the size of the snapshot
 * @param server the cluster into which indices are restored
 * @param indices the indices of the cluster whose settings are known
 * @param unreadable its other indices
 * @param streams all data streams of the cluster
 * @param aliases all aliases of the cluster
 * @param capacity the free disk space and the allowed shards; empty if the cluster does not report them
 * @param features the nodes, plugins and policies of the cluster; empty if it does not report them
 * @param mounted the indices of the snapshot that its notes call mounted
 * @param leftOut the indices and data streams that a recovery goes on without
 */
@RecordBuilder
public record RestoreFacts(
        Optional<SnapshotInfo> snapshot,
        StoredSize size,
        ServerIdentity server,
        List<IndexDetails> indices,
        List<IndexList.Unreadable> unreadable,
        List<DataStreamInfo> streams,
        List<AliasInfo> aliases,
        Optional<ClusterCapacity> capacity,
        Optional<ClusterFeatures> features,
        Set<String> mounted,
        Set<String> leftOut) {

    public RestoreFacts without(Set<String> names) {
        return RestoreFactsBuilder.builder(this).leftOut(Set.copyOf(names)).build();
    }

    /** The facts if the cluster did not have these indices. */
    public RestoreFacts ignoring(Set<String> names) {
        return RestoreFactsBuilder.builder(this)
                .indices(indices.stream()
                        .filter(index -> !names.contains(index.name()))
                        .toList())
                .aliases(aliases.stream()
                        .filter(alias -> !names.contains(alias.index()))
                        .toList())
                .build();
    }

    /** The names of all indices of the cluster. */
    Stream<String> indexNames() {
        return Stream.concat(
                indices.stream().map(IndexDetails::name), unreadable.stream().map(IndexList.Unreadable::name));
    }

    /** The data stream of the cluster that has this index. */
    Optional<String> streamOf(String index) {
        return streams.stream()
                .filter(stream ->
                        stream.indices().contains(index) || stream.failures().contains(index))
                .map(DataStreamInfo::name)
                .findFirst();
    }

    /**
     * Whether the cluster has no index of an application. Those that Elasticsearch creates by itself are recognized by
     * their names.
     */
    public boolean hasNoUserData() {
        return indexNames()
                .noneMatch(index -> NoUserData.isOfApplications(
                        streamOf(index).or(() -> MemberNames.stream(index)).orElse(index)));
    }
}
