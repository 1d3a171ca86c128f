package dev.shardwright.cluster.plan;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

import dev.shardwright.elasticsearch.cluster.ShardCopy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** All copies of all shards, by node and by shard. */
final class ShardTable {
    private final List<ShardCopy> all;
    private final Map<String, List<ShardCopy>> byNode = new HashMap<>();
    private final Map<ShardId, List<ShardCopy>> byShard;
    private final List<ShardCopy> lostPrimaries;
    private final Map<String, Long> assignedByIndex;
    private final long assigned;

    private record ShardId(String index, int shard) {
        static ShardId of(ShardCopy copy) {
            return new ShardId(copy.index(), copy.shard());
        }
    }

    ShardTable(List<ShardCopy> all) {
        this.all = all;
        this.byShard = all.stream().collect(groupingBy(ShardId::of));
        this.lostPrimaries =
                all.stream().filter(c -> c.primary() && !c.isActive()).toList();
        this.assignedByIndex =
                all.stream().filter(c -> c.node().isPresent()).collect(groupingBy(ShardCopy::index, counting()));
        this.assigned =
                assignedByIndex.values().stream().mapToLong(Long::longValue).sum();
        for (ShardCopy copy : all) {
            copy.node().ifPresent(node -> add(node, copy));
            copy.relocatingTo().ifPresent(node -> add(node, copy));
        }
    }

    private void add(String node, ShardCopy copy) {
        byNode.computeIfAbsent(node, n -> new ArrayList<>()).add(copy);
    }

    List<ShardCopy> all() {
        return all;
    }

    /** Primary shards that are not started on any node: their shards have no started copy. */
    List<ShardCopy> lostPrimaries() {
        return lostPrimaries;
    }

    /** The number of copies that are on nodes. */
    long assigned() {
        return assigned;
    }

    /** The same for one index. */
    long assigned(String index) {
        return assignedByIndex.getOrDefault(index, 0L);
    }

    /** Copies on a node, or moving to it. */
    List<ShardCopy> on(String node) {
        return byNode.getOrDefault(node, List.of());
    }

    @SuppressWarnings("ReferenceEquality") // Two unassigned replicas of a shard are equal, and are two.
    Stream<ShardCopy> others(ShardCopy copy) {
        return byShard.getOrDefault(ShardId.of(copy), List.of()).stream().filter(s -> s != copy);
    }
}
