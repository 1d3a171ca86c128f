package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Shard;
import dev.shardwright.simulation.elasticsearch.Votes;
import java.util.List;

/**
 * What the disruption budgets allow leaves a started copy of each shard, and a majority of the voting nodes. No budget
 * can ensure this for a shard without a replica, in a cluster of one node, or with fewer than three master nodes.
 */
final class EvictionsSafe implements Guarantee {
    private static final int SPARE_ONE = 3;

    @Override
    public void evicted(World world, String node) {
        world.member(node).ifPresent(member -> {
            List<EsNode> left = world.stayingMembers().stream()
                    .filter(other -> !other.equals(member))
                    .toList();
            if (!left.isEmpty() || world.resource().live().getSpec().totalReplicas() > 1) {
                copies(world, member, left);
            }
            votes(world, member, left);
        });
    }

    private void copies(World world, EsNode node, List<EsNode> left) {
        for (Shard shard : world.elasticsearch().routing().shards()) {
            List<EsNode> holders =
                    shard.active().flatMap(copy -> copy.node().stream()).toList();
            if (shard.copies().size() > 1
                    && holders.contains(node)
                    && holders.stream().noneMatch(left::contains)) {
                throw broken(node, " is evicted with the last started copy of ", shard);
            }
        }
    }

    private void votes(World world, EsNode node, List<EsNode> left) {
        Votes votes = world.elasticsearch().votes();
        boolean matters = votes.config().size() >= SPARE_ONE && votes.config().contains(node.id());
        if (matters && !votes.isMajority(left.stream().map(EsNode::id).toList())) {
            throw broken(node, " is evicted, and ", left, " are no majority of ", votes.config());
        }
    }
}
