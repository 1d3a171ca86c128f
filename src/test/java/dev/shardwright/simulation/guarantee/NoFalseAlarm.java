package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;

/** Guarantee 12: Stalled is not True while the cluster only waits for something that ends by itself, such as a new host. */
final class NoFalseAlarm implements Guarantee {
    @Override
    public void always(World world) {
        if (world.circumstances().endsByItself()) {
            world.resource().condition("Stalled", "True").ifPresent(stalled -> {
                throw broken(
                        "the wait ends by itself, but Stalled says ", stalled.getReason(), ": ", stalled.getMessage());
            });
        }
    }
}
