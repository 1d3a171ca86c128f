package dev.shardwright.elasticsearch.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.elasticsearch.answer.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot or restore that runs, of any client.
 *
 * @param name the name of the snapshot
 * @param start when it began; empty for a restore
 * @param nodeIds the nodes that still copy shards; empty if any data node can be one of them
 */
public record SnapshotActivity(
        boolean isRestore, String name, Optional<Instant> start, int shards, int done, Optional<Set<String>> nodeIds) {
    /** The fields of the part "customs" of the cluster state that are read. */
    static final String FILTER = "snapshots.snapshots.snapshot,snapshots.snapshots.start_time_millis,"
            + "snapshots.snapshots.shards.state,snapshots.snapshots.shards.node,"
            + "restore.snapshots.snapshot,restore.snapshots.shards.state";

    private static final Set<String> ENDED = Set.of("SUCCESS", "FAILED", "FAILURE", "MISSING");

    /** Whether it fails, or begins again, if this data node stops. */
    public boolean needs(String nodeId) {
        return nodeIds.map(ids -> ids.contains(nodeId)).orElse(true);
    }

    public String describe() {
        return (isRestore ? "the restore of snapshot " : "snapshot ") + name;
    }

    /** The filter removes a section without entries. */
    record Section(List<Entry> snapshots) {
        record Entry(String snapshot, Optional<Long> startTimeMillis, Optional<List<Shard>> shards) {}

        record Shard(String state, Optional<JsonNode> node) {}

        Stream<SnapshotActivity> list(boolean isRestore) {
            return snapshots.stream().map(entry -> {
                List<Shard> all = entry.shards.orElse(List.of());
                // A shard that waits, for another snapshot or because it moves, can be copied by another node.
                List<Optional<String>> nodes = all.stream()
                        .filter(shard -> !ENDED.contains(shard.state))
                        .map(shard -> shard.node
                                .filter(node -> shard.state.equals("INIT"))
                                .map(JsonNode::textValue))
                        .toList();
                return new SnapshotActivity(
                        isRestore,
                        PlainText.of(entry.snapshot),
                        entry.startTimeMillis.map(Instant::ofEpochMilli),
                        all.size(),
                        all.size() - nodes.size(),
                        nodes.stream().allMatch(Optional::isPresent)
                                ? Optional.of(
                                        nodes.stream().flatMap(Optional::stream).collect(Collectors.toSet()))
                                : Optional.empty());
            });
        }
    }
}
