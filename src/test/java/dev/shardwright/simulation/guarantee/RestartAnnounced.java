package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;

/**
 * If Elasticsearch has the node shutdown API, a restart is registered first. Elasticsearch then waits longer for the
 * node's shard copies.
 */
final class RestartAnnounced implements Guarantee {
    @Override
    public void before(World world, TakeDown takeDown) {
        if (!takeDown.is(TakeDown.Kind.RESTART)
                || !world.api().knowsShutdowns()
                || world.api().hasHadFullHeap()) {
            return;
        }
        takeDown.nodes().stream()
                .flatMap(n -> world.member(n).stream())
                .filter(n -> world.elasticsearch().isReady(n)
                        && !world.elasticsearch().routing().shutdowns().containsKey(n.id()))
                .forEach(n -> {
                    throw broken(n, " is restarted without a registered shutdown");
                });
    }
}
