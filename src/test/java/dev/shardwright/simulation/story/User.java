package dev.shardwright.simulation.story;

import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.OverridableRule;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.fakes.StoredMessages;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.Index;
import dev.shardwright.simulation.elasticsearch.Routing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** A user who reads what the plan waits for, and follows the message when manual action is needed. */
public final class User {
    /** The maximum age of facts about shards, in milliseconds. The operator cannot know of more recent changes. */
    public static final int MAX_SHARD_FACTS_AGE = 6_000;

    private User() {}

    /** Reads the plan of the last reconcile and acts on it. */
    public static void read(World world) {
        List<NodePlan> nodes = world.guarantees().lastReconcile().stream()
                .flatMap(result -> result.plan().nodes().stream())
                .toList();
        Set<NodeRule> rules =
                nodes.stream().flatMap(node -> node.blockedBy().stream()).collect(Collectors.toSet());
        boolean onlyCopy = rules.contains(NodeRule.OnlyCopyOfShard) || rules.contains(NodeRule.DataWouldBeLost);
        boolean tooMany = nodes.stream().anyMatch(node -> node.message().contains("lower index.number_of_replicas"));
        ElasticClusterSpec spec = world.resource().live().getSpec();
        int data = spec.nodePools().stream()
                .filter(NodePool::holdsShards)
                .mapToInt(NodePool::replicas)
                .sum();
        for (Index index : world.elasticsearch().routing().indices()) {
            int replicas = index.replicas(data);
            if (tooMany && replicas > data - 1) {
                replicas(world, index, data - 1);
            } else if (tooMany
                    && replicas > 0
                    && nodes.stream().anyMatch(node -> node.message().contains("copies of " + index.name() + "["))) {
                replicas(world, index, replicas - 1);
            } else if (onlyCopy && replicas == 0 && data > 1) {
                replicas(world, index, 1);
            }
        }
        boolean noWay = rules.stream()
                .anyMatch(
                        Set.of(NodeRule.LastMaster, NodeRule.ReplacementsNotJoined, NodeRule.NoRoomForShards)
                                ::contains);
        if (noWay && rules.contains(NodeRule.MaxSurgeReached) && spec.update().maxSurge() == 0) {
            world.trace().log("user", "allows a surge");
            world.edit(new SpecEditor(spec).surge(1));
        }
        raiseSurgeForUpgrade(world);
        acceptSingleZone(world, rules);
        keepLastNodeOfZone(world, nodes, rules);
    }

    private static void raiseSurgeForUpgrade(World world) {
        ElasticClusterSpec spec = world.resource().live().getSpec();
        int more = spec.update().maxSurge() + 1;
        if (world.resource()
                .condition("Stalled", "True")
                .filter(c -> StoredMessages.readable(c.getMessage()).contains("Raise spec.update.maxSurge to " + more))
                .isPresent()) {
            world.trace().log("user", "raises the surge");
            world.edit(new SpecEditor(spec).surge(more));
        }
    }

    /** The user cannot lower the replicas of a system index, and after some time follows the other advice. */
    private static void keepLastNodeOfZone(World world, List<NodePlan> nodes, Set<NodeRule> rules) {
        Instant limit = world.clock().instant().minus(Duration.ofMinutes(20));
        boolean waitsLong = world.resource()
                .condition("Stalled", "True")
                .filter(c -> Instant.parse(c.getLastTransitionTime()).isBefore(limit))
                .isPresent();
        ElasticClusterSpec spec = world.resource().live().getSpec();
        nodes.stream()
                .filter(node -> waitsLong && node.message().contains("keep a data node with the attributes of"))
                .findFirst()
                .ifPresent(node -> {
                    if (rules.contains(NodeRule.MaxSurgeReached)) {
                        world.trace().log("user", "raises the surge");
                        world.edit(new SpecEditor(spec).surge(spec.update().maxSurge() + 1));
                    } else {
                        keep(world, node, spec);
                    }
                });
    }

    private static void keep(World world, NodePlan node, ElasticClusterSpec spec) {
        spec.pool(node.pool()).ifPresent(pool -> {
            int size = node.view().ordinal() + 1;
            world.trace().log("user", "keeps ", node.node());
            world.edit(new SpecEditor(spec).pool(pool, p -> SpecEditor.replicas(p, size)));
        });
    }

    /** If the nodes of a tier are all in one zone, a replica has no place. The user then accepts restarts without it. */
    private static void acceptSingleZone(World world, Set<NodeRule> rules) {
        Routing routing = world.elasticsearch().routing();
        boolean byZones = world.resource().condition("Stalled", "True").isPresent()
                && (rules.contains(NodeRule.ClusterNotHealthy) || rules.contains(NodeRule.OnlyCopyOfShard))
                && routing.withoutPlaceUnless(List.of()).isPresent()
                && routing.withoutPlaceByTransientAwareness().isEmpty();
        ElasticClusterSpec spec = world.resource().live().getSpec();
        if (byZones && spec.update().ignoreRules().isEmpty()) {
            world.trace().log("user", "accepts restarts without a replica");
            world.edit(new SpecEditor(spec)
                    .ignoring(List.of(OverridableRule.ClusterNotHealthy, OverridableRule.OnlyCopyOfShard)));
        } else if (!spec.update().ignoreRules().isEmpty() && isDone(world)) {
            world.trace().log("user", "enables the rules again");
            world.edit(new SpecEditor(spec).ignoring(List.of()));
        }
    }

    private static boolean isDone(World world) {
        return world.resource().condition("Overridden", "True").isPresent()
                && world.resource().condition("Reconciling", "False").isPresent();
    }

    private static void replicas(World world, Index index, int wanted) {
        if (!index.autoExpands()) {
            world.trace().log("user", "gives ", index.name(), " ", wanted, " replicas");
            world.disturb(MAX_SHARD_FACTS_AGE);
            index.wantReplicas(wanted);
            world.elasticsearch().touched();
        }
    }
}
