package dev.shardwright.simulation.guarantee;

import dev.shardwright.api.OverridableRule;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Shard;
import java.util.List;
import java.util.stream.Stream;

/**
 * The operator never stops two nodes with copies of the same shard at once, and never stops the node with the only
 * started copy. Exceptions: there is no second node in the tier of the shard, its data is in a snapshot repository, or
 * the user has overridden the rule.
 */
final class CopiesKept implements Guarantee {
    private final Downtime downtime;

    CopiesKept(Downtime downtime) {
        this.downtime = downtime;
    }

    @Override
    public void before(World world, TakeDown takeDown) {
        boolean overridden =
                world.resource().live().getSpec().update().ignoreRules().contains(OverridableRule.OnlyCopyOfShard);
        List<EsNode> data = world.elasticsearch().liveMembers().stream()
                .filter(EsNode::holdsShards)
                .toList();
        if (takeDown.is(TakeDown.Kind.HIBERNATE) || overridden || data.size() < 2 || !world.isCalm()) {
            return;
        }
        for (Shard shard : world.elasticsearch().routing().shards()) {
            takeDown.nodes().forEach(node -> world.member(node)
                    .filter(shard::isOn)
                    .ifPresent(member -> check(world, shard, member, takeDown)));
        }
    }

    private void check(World world, Shard shard, EsNode node, TakeDown takeDown) {
        downtime.nodes().stream()
                .filter(other -> !other.equals(node.name())
                        && shard.isInSyncOn(world.volumes().of(other)))
                .forEach(other -> {
                    throw broken(node, " is stopped while ", other, " is down: both hold ", shard);
                });
        boolean another = shard.active()
                .flatMap(c -> c.node().stream())
                .filter(world.stayingMembers()::contains)
                .anyMatch(n -> !takeDown.nodes().contains(n.name()));
        boolean serves =
                shard.active().anyMatch(c -> c.node().filter(node::equals).isPresent());
        boolean avoidable = !shard.index().isPartiallyMounted()
                && Stream.concat(world.elasticsearch().liveMembers().stream(), downtime.processes())
                        .anyMatch(n -> !n.name().equals(node.name())
                                && n.holdsShards()
                                && world.elasticsearch().routing().isInTier(shard.index(), n));
        if (serves && !another && avoidable) {
            throw broken(node, " is stopped and holds the only started copy of ", shard);
        }
    }
}
