package dev.shardwright.simulation.guarantee;

import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.Shard;
import java.util.Optional;

/** Every acknowledged document is in an in-sync shard copy on an existing volume. */
final class NothingLost implements Guarantee {
    @Override
    public void after(World world, ReconcileResult result) {
        Optional<Shard> lost = world.writer().lost();
        if (lost.isPresent()) {
            throw broken(lost.get(), " has acknowledged documents that no volume holds");
        }
    }
}
