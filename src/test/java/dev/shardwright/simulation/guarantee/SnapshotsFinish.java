package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import java.util.Optional;

/** The elected master is not stopped while a snapshot runs. */
final class SnapshotsFinish implements Guarantee {
    @Override
    public void before(World world, TakeDown takeDown) {
        Optional<EsNode> master =
                world.elasticsearch().master().filter(node -> takeDown.nodes().contains(node.name()));
        if (master.isPresent() && !world.elasticsearch().snapshots().isEmpty()) {
            throw broken(master.get(), " is stopped while a snapshot runs");
        }
    }
}
