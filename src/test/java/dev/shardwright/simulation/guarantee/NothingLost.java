package dev.shardwright.simulation.guarantee;

import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.simulation.World;

/** Guarantee 3: every acknowledged document is in an in-sync shard copy on an existing volume. */
final class NothingLost implements Guarantee {
    @Override
    public void after(World world, ReconcileResult result) {
        world.writer().lost().ifPresent(shard -> {
            throw broken(shard, " has acknowledged documents that no volume holds");
        });
    }
}
