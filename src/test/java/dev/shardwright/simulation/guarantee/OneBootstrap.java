package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;

/** A cluster forms only once and keeps its UUID. */
final class OneBootstrap implements Guarantee {
    @Override
    public void always(World world) {
        if (world.elasticsearch().identities().size() > 1) {
            throw broken("a second cluster has formed: ", world.elasticsearch().identities());
        }
    }
}
