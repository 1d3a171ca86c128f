package dev.shardwright.base.elasticsearch.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.answer.PlainText;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A snapshot or restore that runs, of any client.
 *
 * @param repository the name of its repository
 * @param name the name of the snapshot
 * @param start when it began; empty for a restore
 * @param nodeIds the nodes that still copy shards; empty if any data node can be one of them
 * @param copied its last counters; empty if they were not read
 */
public record SnapshotActivity(
        boolean isRestore,
        String repository,
        String name,
        Optional<Instant> start,
        int shards,
        int done,
        Optional<Set<String>> nodeIds,
        Optional<CopyCounters.Copied> copied) {
    /** The fields of the part "customs" of the cluster state that are read. */
    static final String FILTER = "snapshots.snapshots.snapshot,snapshots.snapshots.start_time_millis,"
            + "snapshots.snapshots.shards.state,snapshots.snapshots.shards.node,"
            + "snapshots.snapshots.repository,restore.snapshots.repository,"
            + "restore.snapshots.snapshot,restore.snapshots.shards.state";

    private static final Set<String> ENDED = Set.of("SUCCESS", "FAILED", "FAILURE", "MISSING");

    public CopyCounters.Task task() {
        return new CopyCounters.Task(isRestore, repository, name);
    }

    public SnapshotActivity with(CopyCounters counters) {
        return new SnapshotActivity(isRestore, repository, name, start, shards, done, nodeIds, counters.of(task()));
    }

    /** Whether it fails, or begins again, if this data node stops. */
    public boolean needs(String nodeId) {
        return nodeIds.map(ids -> ids.contains(nodeId)).orElse(true);
    }

    public String describe() {
        return (isRestore ? "the restore of snapshot " : "snapshot ") + name;
    }

    /** The filter removes a section without entries. */
    record Section(List<Entry> snapshots) {
        record Entry(
                Optional<String> repository,
                String snapshot,
                Optional<Long> startTimeMillis,
                Optional<List<Shard>> shards) {}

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
                        PlainText.of(entry.repository.orElse("")),
                        PlainText.of(entry.snapshot),
                        entry.startTimeMillis.map(Instant::ofEpochMilli),
                        all.size(),
                        all.size() - nodes.size(),
                        nodes.stream().allMatch(Optional::isPresent)
                                ? Optional.of(
                                        nodes.stream().flatMap(Optional::stream).collect(Collectors.toSet()))
                                : Optional.empty(),
                        Optional.empty());
            });
        }
    }
}
