package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.elasticsearch.index.IndexDetails;
import dev.shardwright.elasticsearch.index.IndexList;
import dev.shardwright.snapshot.TestCopies;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Deletes the {@link TestCopies} of a Restore. It knows them by their UUIDs, also after a shard has moved. */
record CopyRemoval(TargetCluster cluster, Restore restore, RestoreRecord record) {

    void run() {
        Map<String, RestoreRecord.RestoredIndex> made = record.made() == null ? unrecorded() : record.made();
        Predicate<String> isProof =
                name -> TestCopies.isProof(restore) && record.targets().containsValue(name);
        Set<String> copies = cluster.require(api -> IndexList.of(api, isProof.or(made::containsKey))).stream()
                .filter(index -> isProof.test(index.name())
                        || (made.containsKey(index.name())
                                && made.get(index.name()).is().isOf(index)))
                .map(IndexDetails::name)
                .collect(Collectors.toCollection(TreeSet::new));
        for (DataStreamInfo stream : cluster.ask(DataApi::dataStreams)) {
            if (!stream.all().isEmpty() && copies.containsAll(stream.all())) {
                cluster.require(api -> api.deleteDataStream(stream.name()));
            }
            stream.all().forEach(copies::remove);
        }
        copies.forEach(index -> cluster.require(api -> api.deleteIndex(index)));
    }

    /** The restore may have started just before the Restore was deleted. */
    private Map<String, RestoreRecord.RestoredIndex> unrecorded() {
        DetectRestoreStart detection = new DetectRestoreStart(
                record.place().repository(),
                record.place().snapshot(),
                Set.copyOf(record.targets().values()),
                record.inTheWay(),
                Set.of());
        return detection.detect(cluster) instanceof RestoreStart.Started(var made) ? made : Map.of();
    }
}
