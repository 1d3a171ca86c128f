package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import java.util.HashMap;
import java.util.Map;

/** The members from which shard copies are missing. A restart can repair them, so they wait neither for health nor for their turn. */
final class MissingCopies {
    private final Map<EsNode, Long> lastSeen = new HashMap<>();

    /** Call this after each event. */
    void update(World world) {
        for (String node : world.elasticsearch().routing().nodesOfMissingCopies()) {
            world.member(node)
                    .ifPresent(member -> lastSeen.put(member, world.clock().now()));
        }
    }

    /** Whether the operator's facts can show such a copy. */
    boolean concern(EsNode node, World world) {
        return lastSeen.containsKey(node) && world.clock().now() - lastSeen.get(node) <= World.MAX_FACTS_AGE;
    }
}
