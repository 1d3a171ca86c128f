package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.Copy;
import dev.shardwright.simulation.elasticsearch.Shard;
import java.util.HashMap;
import java.util.Map;

/** A node is restarted only after the shard relocations from or to it have finished. */
final class RelocationsFinish implements Guarantee {
    private final Map<Copy, Long> moving = new HashMap<>(); // when the relocation began
    private long version = -1;

    @Override
    public void always(World world) {
        long now = world.elasticsearch().version();
        if (now == version) {
            return;
        }
        version = now;
        moving.keySet().removeIf(c -> !c.isMoving());
        for (Shard shard : world.elasticsearch().routing().shards()) {
            shard.copies().stream()
                    .filter(Copy::isMoving)
                    .forEach(c -> moving.putIfAbsent(c, world.clock().now()));
        }
    }

    @Override
    public void before(World world, TakeDown takeDown) {
        if (!takeDown.is(TakeDown.Kind.RESTART)) {
            return;
        }
        moving.forEach((copy, since) -> takeDown.nodes().stream()
                .flatMap(n -> world.member(n).stream())
                .filter(n -> copy.isOn(n) && world.clock().now() - since > World.MAX_FACTS_AGE)
                .forEach(n -> {
                    throw broken(n, " is restarted while a shard moves from or to it");
                }));
    }
}
