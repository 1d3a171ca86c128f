package dev.shardwright.simulation.elasticsearch;

import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Allocation awareness. For each attribute, the nodes with one value may have the copies of a shard divided by the number of
 * values among all data nodes, rounded up. A node without the attribute may have no copy.
 */
final class AwarenessDecider {
    private AwarenessDecider() {}

    /** Whether a copy may be on a node. A relocating copy counts at its target. */
    static boolean allows(List<String> attributes, Shard shard, Copy copy, EsNode node, Collection<EsNode> members) {
        for (String attribute : attributes) {
            String value = node.attributes().get(attribute);
            if (value == null) {
                return false;
            }
            long values = members.stream()
                    .filter(EsNode::holdsShards)
                    .map(member -> member.attributes().get(attribute))
                    .filter(Objects::nonNull)
                    .distinct()
                    .count();
            long others = shard.copies().stream()
                    .filter(other -> other != copy)
                    .flatMap(other -> other.target().or(other::node).stream())
                    .filter(holder -> value.equals(holder.attributes().get(attribute)))
                    .count();
            if (others + 1 > Math.ceilDiv(shard.copies().size(), Math.max(1, values))) {
                return false;
            }
        }
        return true;
    }
}
