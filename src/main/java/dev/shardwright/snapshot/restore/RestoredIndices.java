package dev.shardwright.snapshot.restore;

import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests about indices that a Restore has created. A snapshot keeps their blocks. */
public record RestoredIndices(TargetCluster cluster) {
    public static final String METADATA = "index.blocks.metadata";
    public static final String WRITE = "index.blocks.write";
    public static final String READ_ONLY = "index.blocks.read_only";

    /** The blocks of an index that keep it from being counted, closed or deleted, in the order in which they can be lifted. */
    public static List<String> blocks(IndexDetails index) {
        return Stream.of(METADATA, READ_ONLY, "index.blocks.read")
                .filter(block -> "true".equals(index.settings().get(block)))
                .toList();
    }

    /** The record that sets the blocks of these indices again at its end, so that they can be lifted. */
    static RestoreRecord keepingBlocks(RestoreRecord record, Collection<IndexDetails> indices) {
        Map<String, Map<String, String>> kept = new TreeMap<>(record.coverage().keptSettings());
        for (IndexDetails index : indices) {
            for (String block : blocks(index)) {
                Map<String, String> settings = new TreeMap<>(kept.getOrDefault(index.name(), Map.of()));
                settings.put(block, "true");
                kept.put(index.name(), settings);
            }
        }
        return record.with(coverage -> coverage.keptSettings(kept));
    }

    /**
     * The blocks in the snapshot that would keep overwritten indices from being counted. One request has the same
     * settings for all indices, and a new index must not lose a block.
     */
    static Set<String> blocksToOmit(RestoreRecord record) {
        if (!record.inTheWay().keySet().containsAll(record.targetNames())) {
            return Set.of();
        }
        return record.inTheWay().keySet().stream()
                .flatMap(index -> record.keptBlocks(index).stream())
                .filter(block -> !block.equals(READ_ONLY))
                .collect(Collectors.toSet());
    }

    /** Gives the indices that were not overwritten after all their blocks back. */
    void blockAgain(RestoreRecord record, List<String> indices) {
        List<String> names = indices.stream()
                .filter(name -> !record.keptBlocks(name).isEmpty())
                .toList();
        for (IndexDetails index : names.isEmpty() ? List.<IndexDetails>of() : read(names)) {
            Map<String, Optional<String>> missing = record.keptBlocks(index.name()).stream()
                    .filter(block -> !blocks(index).contains(block))
                    .collect(Collectors.toMap(block -> block, block -> Optional.of("true")));
            if (!missing.isEmpty() && record.inTheWay().get(index.name()).isOf(index)) {
                cluster.require(api -> api.putSettings(index.name(), missing));
            }
        }
    }

    /** Those of these indices that exist. */
    public List<IndexDetails> read(Collection<String> names) {
        Set<String> wanted = Set.copyOf(names);
        return cluster.require(api -> IndexList.of(api, wanted::contains)).stream()
                .filter(index -> wanted.contains(index.name()))
                .sorted(Comparator.comparing(IndexDetails::name))
                .toList();
    }

    /**
     * Whether the index needs a write block in place of its read-only block. Version 9 refuses to leave an index of
     * version 7 without any block.
     */
    public static boolean needsWriteBlock(IndexDetails index) {
        return blocks(index).contains(READ_ONLY) && index.settings().containsKey("index.verified_read_only");
    }

    public void unblock(IndexDetails index) {
        blocks(index)
                .forEach(block -> cluster.require(api -> api.putSettings(
                        index.name(),
                        block.equals(READ_ONLY) && needsWriteBlock(index)
                                ? Map.of(block, Optional.empty(), WRITE, Optional.of("true"))
                                : Map.of(block, Optional.empty()))));
    }

    /** Deletes the indices, the last first, and the data streams that have no others. Members of other data streams stay. */
    public void delete(List<IndexDetails> indices, String why) {
        indices.forEach(this::unblock);
        NavigableSet<String> names =
                indices.stream().map(IndexDetails::name).collect(Collectors.toCollection(TreeSet::new));
        for (DataStreamInfo stream : cluster.ask(DataApi::dataStreams)) {
            if (!stream.all().isEmpty() && names.containsAll(stream.all())) {
                cluster.deleteDataStream(stream.name(), why);
            }
            stream.all().forEach(names::remove);
        }
        names.reversed().forEach(index -> cluster.deleteIndex(index, why));
    }
}
