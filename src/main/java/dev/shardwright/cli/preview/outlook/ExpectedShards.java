package dev.shardwright.cli.preview.outlook;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ShardTable;
import dev.shardwright.cluster.plan.context.DataTiers;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.rules.AllowedNodes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** The shards and disks of an {@link ExpectedCluster}. A copy that needs a place gets the node with most free space. */
final class ExpectedShards {
    private final Details first;
    private final Map<String, NodeDisk> disks;
    private final Map<String, List<ShardCopy>> drained = new HashMap<>(); // by pool
    private final Map<String, Set<String>> receivers = new HashMap<>(); // by the pool that is drained
    private ShardTable table;

    ExpectedShards(Details first) {
        this.first = first;
        this.disks = new HashMap<>(first.disks());
        this.table = new ShardTable(first.shards().stream()
                .map(copy -> copy.isMoving() ? startedOn(copy.relocatingTo().or(copy::node), copy) : copy)
                .toList());
    }

    Details details() {
        return new Details(
                first.at(),
                table,
                first.indices(),
                first.settings(),
                disks,
                first.shutdowns(),
                first.sized(),
                first.took());
    }

    /** Adds an empty disk of this size for a node that has reported none. */
    void addDisk(String node, long bytes) {
        disks.putIfAbsent(node, new NodeDisk(node, bytes, bytes));
    }

    void startOn(NodeView node, List<ShardCopy> copies) {
        Set<ShardCopy> missing = new HashSet<>(copies);
        if (!missing.isEmpty()) {
            table = new ShardTable(table.all().stream()
                    .map(copy -> missing.remove(copy) ? place(node, copy) : copy)
                    .toList());
        }
    }

    /** Gives a node that has joined the replicas that wait for a place, and those that indices add for it. */
    void assignReplicas(NodeView node, PlanContext s) {
        List<ShardCopy> copies = new ArrayList<>();
        Set<List<Object>> assigned = new HashSet<>();
        for (ShardCopy copy : table.all()) {
            IndexInfo index = first.indices().get(copy.index());
            boolean waits = copy.state() == ShardCopy.State.UNASSIGNED
                    && !copy.hasFailedOn(node.name())
                    && table.others(copy).anyMatch(ShardCopy::isActive);
            boolean expands = copy.isActive()
                    && index != null
                    && index.autoExpands()
                    && table.others(copy).findAny().isEmpty();
            boolean isTaken = (waits || expands)
                    && takes(node, copy, s.rolesInTiers(), s)
                    && assigned.add(List.of(copy.index(), copy.shard()));
            if (!isTaken || expands) {
                copies.add(copy);
            }
            if (isTaken) {
                Optional<Long> bytes = Stream.concat(Stream.of(copy), table.others(copy))
                        .flatMap(other -> other.bytes().stream())
                        .findFirst();
                copies.add(place(node, copy.withBytes(bytes)));
            }
        }
        table = new ShardTable(copies);
    }

    /** Moves the copies of a node, if possible to nodes that stay. A copy without a place is dropped. */
    void drain(NodeView node, PlanContext s) {
        if (!node.holdsShards()) {
            return;
        }
        List<NodeView> others = s.nodes().stream()
                .filter(n -> !n.equals(node) && n.holdsShards() && n.isUp() && disks.containsKey(n.name()))
                .toList();
        List<List<String>> tiers =
                s.tierRemoval().rolesWhileDraining(s.with(Intent.Remove).toList());
        Comparator<NodeView> bestFirst = Comparator.comparing((NodeView n) -> n.is(Intent.Remove))
                .thenComparing(n -> -disks.get(n.name()).available());
        List<ShardCopy> copies = new ArrayList<>(
                table.all().stream().filter(copy -> !copy.isOn(node.name())).toList());
        Set<String> allowed = receivers.computeIfAbsent(node.pool(), pool -> new HashSet<>());
        drained.computeIfAbsent(node.pool(), pool -> new ArrayList<>())
                .addAll(first.table().on(node.name()));
        for (ShardCopy copy : table.on(node.name())) {
            List<NodeView> places =
                    others.stream().filter(n -> takes(n, copy, tiers, s)).toList();
            places.forEach(n -> allowed.add(n.name()));
            places.stream().min(bestFirst).ifPresent(best -> copies.add(place(best, copy)));
        }
        disks.remove(node.name());
        table = new ShardTable(copies);
    }

    Map<String, Outlook.Drain> drains() {
        Map<String, Outlook.Drain> drains = new HashMap<>();
        drained.forEach((pool, copies) -> drains.put(
                pool,
                new Outlook.Drain(
                        copies.stream().mapToLong(this::bytes).sum(),
                        (int) copies.stream().filter(c -> c.bytes().isEmpty()).count(),
                        percentFull(receivers.get(pool)))));
        return Map.copyOf(drains);
    }

    private OptionalLong percentFull(Set<String> nodes) {
        List<NodeDisk> staying =
                nodes.stream().filter(disks::containsKey).map(disks::get).toList();
        long total = staying.stream().mapToLong(NodeDisk::total).sum();
        long used = total - staying.stream().mapToLong(NodeDisk::available).sum();
        return total == 0 ? OptionalLong.empty() : OptionalLong.of(Math.round(100.0 * used / total));
    }

    private boolean takes(NodeView node, ShardCopy copy, List<List<String>> tiers, PlanContext s) {
        IndexInfo index = first.indices().get(copy.index());
        return !copy.isOn(node.name())
                && table.others(copy).noneMatch(other -> other.isOn(node.name()))
                && (index == null || AllowedNodes.allow(node, index, tiers, s));
    }

    private ShardCopy place(NodeView node, ShardCopy copy) {
        disks.computeIfPresent(
                node.name(), (name, disk) -> new NodeDisk(name, disk.total(), disk.available() - bytes(copy)));
        return startedOn(Optional.of(node.name()), copy);
    }

    /** A partially mounted snapshot needs no space of its own. */
    private long bytes(ShardCopy copy) {
        IndexInfo index = first.indices().get(copy.index());
        return index != null && DataTiers.isPartiallyMounted(index)
                ? 0
                : copy.bytes().orElse(0L);
    }

    private static ShardCopy startedOn(Optional<String> node, ShardCopy copy) {
        return new ShardCopy(
                copy.index(),
                copy.shard(),
                copy.primary(),
                ShardCopy.State.STARTED,
                node,
                Optional.empty(),
                copy.bytes());
    }
}
