package dev.shardwright.snapshot.recovery.plan;

import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.selection.NoUserData;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.util.Digest;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFacts;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreFactsBuilder;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.verification.MemberNames;
import dev.shardwright.snapshot.verification.Mount;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a restore over the indices of a standby overwrites and deletes, so that it ends like one into an empty cluster, and
 * whether a promotion can do without it. Elasticsearch replaces the files, settings, mappings and aliases of a closed index,
 * and the members of a data stream. It deletes nothing, changes no number of shards, and merges the aliases of data streams.
 * So if orders has one shard here and two in the snapshot, it is deleted first. It has no side effects.
 */
public record StandbyIndicesRule(RestoreFacts facts) {
    /** The indices of earlier restores. Features replace their own ones, and the cluster keeps its own logs. */
    public List<IndexDetails> restored() {
        Set<String> ofCluster = facts.streams().stream()
                .filter(StandbyIndicesRule::isOfCluster)
                .flatMap(stream -> stream.all().stream())
                .collect(Collectors.toSet());
        return facts.indices().stream()
                .filter(index -> !index.system().orElse(false)
                        && !ofCluster.contains(index.name())
                        && !NoUserData.isServerLog(index.name(), index.hidden()))
                .toList();
    }

    private static boolean isOfCluster(DataStreamInfo stream) {
        return stream.system() || NoUserData.isServerLog(stream.name(), stream.hidden());
    }

    private Stream<DataStreamInfo> restoredStreams() {
        return facts.streams().stream().filter(stream -> !isOfCluster(stream));
    }

    /** The facts that a new cluster of this size would have, so that the same checks apply. */
    public RestoreFacts ofNewCluster() {
        List<String> saved = facts.snapshot().map(SnapshotInfo::indices).orElse(List.of());
        RestoreFacts empty = facts.ignoring(Stream.concat(
                        restored().stream()
                                .map(IndexDetails::name)
                                .filter(name -> !isOfModule(name) || saved.contains(name)),
                        restoredStreams().map(DataStreamInfo::name))
                .collect(Collectors.toSet()));
        return RestoreFactsBuilder.builder(empty)
                .streams(facts.streams().stream()
                        .filter(StandbyIndicesRule::isOfCluster)
                        .toList())
                .capacity(facts.capacity().map(StandbyIndicesRule::unused))
                .build();
    }

    private static ClusterCapacity unused(ClusterCapacity capacity) {
        return new ClusterCapacity(
                capacity.disks().stream()
                        .map(disk -> new NodeDisk(disk.node(), disk.total(), disk.total()))
                        .toList(),
                capacity.low(),
                capacity.high(),
                capacity.shardsPerNode(),
                0,
                capacity.allocation());
    }

    /** Whether the index is one that a module can create at any time. */
    private static boolean isOfModule(String index) {
        return Features.association(index).isPresent();
    }

    /**
     * Whether a restore cannot replace the features of the last one. It leaves those alone that it does not request. And a
     * version whose snapshots do not list a system data stream under its feature refuses one that exists.
     */
    public boolean needsResetOfFeatures(Set<String> restored, List<String> next, SnapshotInfo snapshot) {
        Set<String> listed = snapshot.featureIndices().stream()
                .flatMap(index -> MemberNames.stream(index).stream())
                .collect(Collectors.toSet());
        return !next.containsAll(restored)
                || facts.streams().stream()
                        .filter(DataStreamInfo::system)
                        .map(DataStreamInfo::name)
                        .anyMatch(stream -> snapshot.dataStreams().contains(stream) && !listed.contains(stream));
    }

    /** The aliases of data streams, and those whose name an index or a data stream has in the snapshot. */
    public List<AliasAction> aliasesInTheWay(SnapshotInfo snapshot) {
        Set<String> streams = restoredStreams().map(DataStreamInfo::name).collect(Collectors.toSet());
        Set<String> indices = restored().stream().map(IndexDetails::name).collect(Collectors.toSet());
        Set<String> names = Stream.concat(snapshot.indices().stream(), snapshot.dataStreams().stream())
                .collect(Collectors.toSet());
        return facts.aliases().stream()
                .filter(alias -> streams.contains(alias.index())
                        || (indices.contains(alias.index()) && names.contains(alias.alias())))
                .<AliasAction>map(alias -> new AliasAction.Remove(alias.alias(), alias.index()))
                .toList();
    }

    /**
     * The data streams to delete with all their indices before the restore.
     *
     * @param shards the number of shards of each index that the snapshot has completely
     */
    public List<DataStreamInfo> streamsInTheWay(SnapshotInfo snapshot, Map<String, Integer> shards) {
        Set<String> fitting = fitting(snapshot, shards);
        return restoredStreams()
                .filter(stream -> !snapshot.dataStreams().contains(stream.name())
                        || stream.all().stream().noneMatch(fitting::contains)
                        || writeIndices(stream)
                                .anyMatch(index -> snapshot.indices().contains(index) && !fitting.contains(index)))
                .toList();
    }

    /**
     * The other indices to delete before the restore. A write index cannot be deleted. If the snapshot lacks it, the restore
     * takes it out of its data stream, and it is among the {@link #leftOver} ones.
     */
    public List<String> indicesInTheWay(SnapshotInfo snapshot, Map<String, Integer> shards) {
        Set<String> fitting = fitting(snapshot, shards);
        Set<String> ofStreams = Stream.concat(
                        restoredStreams().flatMap(StandbyIndicesRule::writeIndices),
                        streamsInTheWay(snapshot, shards).stream().flatMap(stream -> stream.all().stream()))
                .collect(Collectors.toSet());
        return restored().stream()
                .map(IndexDetails::name)
                .filter(name -> !fitting.contains(name) && !ofStreams.contains(name))
                .toList();
    }

    private Set<String> fitting(SnapshotInfo snapshot, Map<String, Integer> shards) {
        Set<String> incomplete =
                snapshot.failures().stream().map(shard -> shard.index()).collect(Collectors.toSet());
        return restored().stream()
                .filter(index -> Optional.ofNullable(shards.get(index.name())).equals(Optional.of(index.shards())))
                .map(IndexDetails::name)
                .filter(name -> !incomplete.contains(name))
                .collect(Collectors.toSet());
    }

    private static Stream<String> writeIndices(DataStreamInfo stream) {
        return Stream.of(stream.indices(), stream.failures())
                .filter(members -> !members.isEmpty())
                .map(List::getLast);
    }

    /** The indices that a restore of these indices has not replaced. */
    public List<IndexDetails> leftOver(Collection<String> replaced) {
        return restored().stream()
                .filter(index -> !replaced.contains(index.name()) && !isOfModule(index.name()))
                .toList();
    }

    /**
     * A digest that changes with the restored indices: with their identities, states, settings and aliases, and with each write.
     *
     * @param operations those of the restored indices that can be read, by name
     */
    public String fingerprint(Map<String, IndexOperations> operations) {
        Map<String, Object> all = new TreeMap<>();
        for (IndexDetails index : restored()) {
            long writes = Optional.ofNullable(operations.get(index.name()))
                    .map(IndexOperations::operations)
                    .orElse(0L);
            all.put(
                    index.name(),
                    List.of(index.uuid(), index.open(), index.settings(), new TreeSet<>(index.aliases()), writes));
        }
        return Digest.of(all);
    }

    /**
     * Whether the indices of a refresh can be served without another restore. Only a restore checks that a mounted index
     * still has its snapshot and its license. The module for enrich deletes the indices that it has replaced.
     *
     * @param shards those of the restored indices, and of the system indices that exist
     */
    public boolean canServe(RestoreRecord refresh, RestoreProgress shards) {
        return shards.isDone()
                && shards.deletedSystemIndices(refresh).stream()
                        .allMatch(index -> index.startsWith(LeftOut.ENRICH_PREFIX))
                && restored().stream().allMatch(index -> Mount.of(index).isEmpty());
    }
}
