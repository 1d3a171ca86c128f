package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.elasticsearch.index.IndexDetails;
import dev.shardwright.elasticsearch.index.IndexList;
import dev.shardwright.elasticsearch.snapshot.NewRestore;
import dev.shardwright.snapshot.TestCopies;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Deletes the {@link TestCopies} of a Restore. They have a mark from their creation, so none is missed. */
record CopyRemoval(TargetCluster cluster, Restore restore, RestoreRecord record) {

    void run() {
        delete(cluster, Set.copyOf(record.targets().values()), index -> restore.getMetadata()
                .getUid()
                .equals(index.settings().get(NewRestore.COPY_OF)));
    }

    /** Deletes those of the indices that are copies, and the data streams that have no others. */
    static void delete(TargetCluster cluster, Set<String> targets, Predicate<IndexDetails> isCopy) {
        Set<String> copies = cluster.require(api -> IndexList.of(api, targets::contains)).stream()
                .filter(index -> targets.contains(index.name()) && isCopy.test(index))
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
}
