package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.api.NodePlanStatus.Intent.Create;
import static dev.shardwright.api.NodePlanStatus.Intent.Remove;

import dev.shardwright.base.elasticsearch.cluster.Awareness;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity.Watermark;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.base.util.Plural;
import dev.shardwright.cluster.plan.context.DataTiers;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.context.TierRemoval;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Whether a drain can finish, checked before it starts. If information is missing, it does not start. */
public final class DrainRules {
    private static final String PER_NODE = "total_shards_per_node";

    private DrainRules() {}

    public static Optional<Message> noRoomForShards(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean nothingToMove = !node.holdsShards() || node.member().isEmpty();
        return nothingToMove || s.isDraining(node) ? Optional.empty() : obstacle(node, s, chosen);
    }

    /** What prevents shards from moving off a node, if it can be known before the drain. */
    public static Optional<Message> obstacle(NodeView node, PlanContext s, PlannedChanges chosen) {
        ClusterSettings settings = s.details().settings();
        String enabled = settings.value("enable").orElse("unknown");
        if (!enabled.equalsIgnoreCase("all")) {
            return Optional.of(Message.of(
                    "shards cannot move while cluster.routing.allocation.enable is " + enabled + ": set it to all"));
        }
        TierRemoval tier = s.tierRemoval();
        Predicate<NodeView> withNode = n -> n.equals(node) || (n.is(Remove) && chosen.isDraining(n));
        if (!tier.includes(node)) {
            return obstacle(withNode, s, chosen).map(Message::of);
        }
        return tier.obstacle(node).or(() -> obstacleOfTier(withNode, s, chosen).map(Message::of));
    }

    /** The last nodes of a tier are drained together. If new nodes wait for a removal, they may also go one by one. */
    private static Optional<String> obstacleOfTier(Predicate<NodeView> withNode, PlanContext s, PlannedChanges chosen) {
        Predicate<NodeView> withTier = withNode.or(s.tierRemoval()::includes);
        Optional<String> together = obstacle(withTier, s, chosen);
        if (s.with(Create).allMatch(n -> n.ordinal() < chosen.size(n.pool()))) {
            return together;
        }
        boolean replaced = s.nodes().stream().filter(withTier).allMatch(n -> RemovalRules.missingReplacements(
                        n, withTier.negate(), s)
                .isEmpty());
        if (together.isEmpty() && replaced) {
            return Optional.empty();
        }
        return obstacle(withNode, s, chosen)
                .map(alone -> together.orElse(alone) + ". To create the new nodes first, raise update.maxSurge");
    }

    private static Optional<String> obstacle(Predicate<NodeView> isDrained, PlanContext s, PlannedChanges chosen) {
        List<NodeView> staying = s.nodes().stream()
                .filter(n -> !isDrained.test(n) && n.holdsShards() && n.isUp())
                .filter(n -> chosen.stays(n) && !(n.mayBeDrained() && s.isDraining(n)))
                .toList();
        Map<String, NodeView> drained = s.nodes().stream()
                .filter(isDrained.or(s::isDraining))
                .collect(Collectors.toMap(NodeView::name, n -> n));
        List<ShardCopy> moving = s.shards().all().stream()
                .filter(c -> c.node().filter(drained::containsKey).isPresent())
                .toList();
        List<List<String>> tiers = s.tierRemoval().rolesWhileDraining(drained.values());
        return places(moving, staying, tiers, s).or(() -> room(moving, staying, tiers, 0, s));
    }

    /** Every copy must find a node that has no other copy of the shard and that roles and filters allow. */
    private static Optional<String> places(
            List<ShardCopy> moving, List<NodeView> staying, List<List<String>> tiers, PlanContext s) {
        Awareness awareness = AwarenessPlanner.fixed(s);
        for (ShardCopy copy : moving) {
            IndexInfo index = s.details().indices().get(copy.index());
            if (index == null) {
                return Optional.of("the settings of index " + copy.index()
                        + " are not known. If the other nodes can take it, set update.ignoreRules: [NoRoomForShards]");
            }
            String enabled = index.allocation().getOrDefault("enable", "all");
            if (!enabled.equalsIgnoreCase("all")) {
                return Optional.of("shards of index " + copy.index()
                        + " cannot move: its setting index.routing.allocation.enable is " + enabled
                        + ", but must be all");
            }
            List<NodeView> allowed = staying.stream()
                    .filter(n -> AllowedNodes.allow(n, index, tiers, s))
                    .toList();
            if (allowed.isEmpty()) {
                return Optional.of("no other node can take " + copy.index() + "[" + copy.shard()
                        + "]: check the remaining nodes, the allocation filters of the index and of the cluster,"
                        + " and the tier preference of the index");
            }
            // A replica that is not assigned yet will use a place on one of the remaining nodes as soon as there is
            // one.
            if (index.replicas() + 1 > allowed.size() && !index.autoExpands()) {
                return Optional.of("index " + copy.index() + " has " + Plural.of(index.replicas(), "replica")
                        + ", but only "
                        + allowed.size() + " of the remaining nodes can hold a copy: lower index.number_of_replicas"
                        + " or keep more nodes");
            }
            Optional<String> limited = awarenessForbids(awareness, copy, index, allowed, s)
                    .or(() -> shardLimitExceeded(index, allowed.size(), s));
            if (limited.isPresent()) {
                return limited;
            }
        }
        return Optional.empty();
    }

    /** Until a drained node has left, its zone counts, and other zones may not take more than their share. */
    private static Optional<String> awarenessForbids(
            Awareness awareness, ShardCopy copy, IndexInfo index, List<NodeView> allowed, PlanContext s) {
        if (awareness.attributes().isEmpty() || (index.autoExpands() && index.replicas() > 1)) {
            return Optional.empty();
        }
        long assigned = 1
                + s.shards()
                        .others(copy)
                        .filter(other -> other.node().isPresent())
                        .count();
        int places = AwarenessPlanner.places(awareness, index, allowed);
        return places >= Math.min(assigned, allowed.size())
                ? Optional.empty()
                : Optional.of("allocation awareness (" + String.join(", ", awareness.attributes()) + ") allows only "
                        + places + " of the "
                        + assigned + " copies of " + copy.index() + "[" + copy.shard()
                        + "] on the remaining nodes: keep a data node"
                        + " with the attributes of " + copy.node().orElseThrow()
                        + ", raise update.maxSurge if new nodes wait for it, or lower index.number_of_replicas");
    }

    /** Elasticsearch can limit the number of shards per node, for one index or for all. */
    private static Optional<String> shardLimitExceeded(IndexInfo index, int nodes, PlanContext s) {
        return limit(Optional.ofNullable(index.allocation().get(PER_NODE)))
                .filter(limit -> s.shards().assigned(index.name()) > limit * nodes)
                .map(limit -> "index.routing.allocation." + PER_NODE + " of index " + index.name())
                .or(() -> limit(s.details().settings().value(PER_NODE))
                        .filter(limit -> s.shards().assigned() > limit * nodes)
                        .map(limit -> ClusterSettings.PREFIX + PER_NODE))
                .map(setting -> setting + " is too low for the shards on the " + nodes + " remaining nodes: raise it or"
                        + " keep more nodes");
    }

    /** Only a positive number is a limit. */
    private static Optional<Long> limit(Optional<String> setting) {
        return setting.filter(text -> text.matches("[1-9]\\d{0,8}")).map(Long::valueOf);
    }

    /**
     * Whether the copies fit below the low disk watermark: largest first, each on the node with most space.
     *
     * @param tiers the roles of the nodes that count for their tiers
     * @param reservePercent how much of each disk must stay free in addition
     */
    public static Optional<String> room(
            List<ShardCopy> moving,
            List<NodeView> staying,
            List<List<String>> tiers,
            int reservePercent,
            PlanContext s) {
        if (s.details()
                .settings()
                .value("disk.threshold_enabled")
                .orElse("true")
                .equals("false")) {
            return Optional.empty();
        }
        Optional<Watermark> low = s.details().settings().watermark("low");
        Map<String, Long> left = new HashMap<>();
        for (NodeView node : staying) {
            NodeDisk disk = s.details().disks().get(node.name());
            if (disk == null || low.isEmpty()) {
                return Optional.of("the free disk space of " + node.name() + ", or the low watermark, is not known");
            }
            long keepFree = low.get().free(disk.total());
            left.put(node.name(), disk.available() - keepFree - disk.total() / 100 * reservePercent);
        }

        List<ShardCopy> stored = moving.stream()
                .filter(c -> !DataTiers.isPartiallyMounted(s.details().indices().get(c.index())))
                .toList();
        List<ShardCopy> unknown =
                stored.stream().filter(c -> mostBytes(c, s).isEmpty()).toList();
        return unknown.isEmpty()
                ? fit(stored, staying, tiers, left, s)
                : Optional.of("the size of " + RemovalRules.describe(unknown) + " is not known");
    }

    /** The size of a copy. If it is not known, the most that all such copies on its node can have together. */
    public static Optional<Long> mostBytes(ShardCopy copy, PlanContext s) {
        return copy.bytes().or(() -> copy.node().flatMap(s::mostOfUnknownSizes));
    }

    /** @param left the space of each node that stays; it is reduced by the copies that the node gets */
    private static Optional<String> fit(
            List<ShardCopy> moving,
            List<NodeView> staying,
            List<List<String>> tiers,
            Map<String, Long> left,
            PlanContext s) {
        List<ShardCopy> biggestFirst = new ArrayList<>(moving);
        biggestFirst.sort(Comparator.comparing((ShardCopy c) -> mostBytes(c, s).orElseThrow())
                .reversed());
        // In this order, most copies find their place on one of the first nodes, also if there are hundreds.
        NavigableSet<NodeView> mostSpaceFirst = new TreeSet<>(Comparator.comparing((NodeView n) -> left.get(n.name()))
                .reversed()
                .thenComparing(NodeView::name));
        mostSpaceFirst.addAll(staying);
        // By the node that they leave: the nodes that have reserved space for all of its copies of unknown size.
        Map<String, List<NodeView>> reserved = new HashMap<>();
        for (ShardCopy copy : biggestFirst) {
            Predicate<NodeView> takes = n -> s.shards().others(copy).noneMatch(c -> c.isOn(n.name()))
                    && AllowedNodes.allow(n, s.details().indices().get(copy.index()), tiers, s);
            boolean hasPlace = copy.bytes().isEmpty()
                    && reserved.getOrDefault(copy.node().orElseThrow(), List.of()).stream()
                            .anyMatch(takes);
            Optional<NodeView> place = hasPlace
                    ? Optional.empty()
                    : mostSpaceFirst.stream().filter(takes).findFirst();
            if (place.isEmpty()) {
                continue;
            }
            String name = place.get().name();
            long bytes = mostBytes(copy, s).orElseThrow();
            if (left.get(name) < bytes) {
                return Optional.of(noSpace(copy, bytes, name, left.get(name)));
            }
            mostSpaceFirst.remove(place.get());
            left.merge(name, -bytes, Long::sum);
            mostSpaceFirst.add(place.get());
            if (copy.bytes().isEmpty()) {
                reserved.computeIfAbsent(copy.node().orElseThrow(), from -> new ArrayList<>())
                        .add(place.get());
            }
        }
        return Optional.empty();
    }

    private static String noSpace(ShardCopy copy, long bytes, String node, long left) {
        boolean known = copy.bytes().isPresent();
        return "the remaining nodes do not have enough disk space for " + copy.index() + "[" + copy.shard() + "] ("
                + (known ? "" : "its size is not known; by the used disk of its node, at most ")
                + Quantities.text(bytes)
                + ") below the low disk watermark: " + node + " has " + Quantities.text(Math.max(0, left))
                + " left. Raise storage.size or keep more nodes"
                + (known ? "" : ". If you know that it fits, set update.ignoreRules: [NoRoomForShards]");
    }
}
