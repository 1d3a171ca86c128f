package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Transfer;
import java.util.Optional;

/** The elected master is not stopped while a snapshot advances. For a long one, neither is a node with shards. */
final class SnapshotsFinish implements Guarantee {
    @Override
    public void before(World world, TakeDown takeDown) {
        Optional<Transfer> transfer = world.elasticsearch().longSnapshot();
        if (transfer.filter(Transfer::standsStill).isPresent()) {
            return;
        }
        for (String node : takeDown.nodes()) {
            if (transfer.isPresent()
                    && world.member(node)
                            .filter(member -> world.elasticsearch().routing().shards().stream()
                                    .anyMatch(shard -> shard.isOn(member)))
                            .isPresent()) {
                throw broken(node, " is stopped while a snapshot copies its shards");
            }
        }
        Optional<EsNode> master =
                world.elasticsearch().master().filter(node -> takeDown.nodes().contains(node.name()));
        if (master.isPresent() && !world.elasticsearch().snapshots().isEmpty()) {
            throw broken(master.get(), " is stopped while a snapshot runs");
        }
    }
}
