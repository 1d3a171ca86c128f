package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import java.util.List;
import java.util.Optional;

/**
 * The awareness attributes that the operator sets never keep all shards off a data node, or a replica unassigned, for longer than the
 * operator needs to remove them.
 */
final class AwarenessShutsNobodyOut implements Guarantee {
    private static final long LONGEST = 120_000;
    private static final long INTERVAL = 10_000;

    private long since;
    private long due;

    @Override
    public void always(World world) {
        long now = world.clock().now();
        if (now < due) {
            return;
        }
        due = now + INTERVAL;
        boolean mayReact = world.operator().uptime() > 0
                && !world.resource().live().getSpec().paused()
                && world.elasticsearch().master().isPresent();
        Optional<String> harm = mayReact ? harm(world) : Optional.empty();
        if (harm.isEmpty()) {
            since = now;
        } else if (now - since > LONGEST) {
            throw broken(harm.get());
        }
    }

    private static Optional<String> harm(World world) {
        List<String> attributes = world.elasticsearch().routing().allocation().transientAwareness();
        if (attributes.isEmpty()) {
            return Optional.empty();
        }
        return world.elasticsearch().liveMembers().stream()
                .filter(node ->
                        node.holdsShards() && !node.attributes().keySet().containsAll(attributes))
                .findFirst()
                .map(node -> node + " gets no shard, because it lacks one of " + attributes)
                .or(() -> world.elasticsearch()
                        .routing()
                        .withoutPlaceUnless(
                                world.elasticsearch().routing().allocation().awarenessInFile())
                        .map(shard -> "a replica of " + shard + " has no place because of " + attributes));
    }
}
