package dev.shardwright.simulation.guarantee;

import dev.shardwright.simulation.World;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Routing;
import dev.shardwright.simulation.elasticsearch.Shard;
import java.util.List;
import java.util.Optional;

/**
 * The awareness attributes that the operator sets never keep all shards off a data node, or a replica unassigned, for longer than the
 * operator needs to remove them.
 */
final class AwarenessShutsNobodyOut implements Guarantee {
    private static final long FOR_NODES = 120_000;
    /** No event reports a new index, and after a failed poll the operator reads no shards for five minutes. */
    private static final long FOR_REPLICAS = 420_000;

    private static final long INTERVAL = 10_000;

    private long nodeSince;
    private long replicaSince;
    private long due;

    @Override
    public void always(World world) {
        long now = world.clock().now();
        if (now < due) {
            return;
        }
        due = now + INTERVAL;
        Routing routing = world.elasticsearch().routing();
        List<String> attributes = routing.allocation().transientAwareness();
        boolean mayReact = world.operator().uptime() > 0
                && !world.resource().live().getSpec().paused()
                && world.elasticsearch().master().isPresent();
        Optional<EsNode> node = world.elasticsearch().liveMembers().stream()
                .filter(n ->
                        mayReact && n.holdsShards() && !n.attributes().keySet().containsAll(attributes))
                .findFirst();
        Optional<Shard> shard = mayReact ? routing.withoutPlaceByTransientAwareness() : Optional.empty();
        nodeSince = node.isPresent() ? nodeSince : now;
        replicaSince = shard.isPresent() ? replicaSince : now;
        if (now - nodeSince > FOR_NODES) {
            throw broken(node.orElseThrow(), " gets no shard, because it lacks one of ", attributes);
        }
        if (now - replicaSince > FOR_REPLICAS) {
            throw broken("a replica of ", shard.orElseThrow(), " has no place because of ", attributes);
        }
    }
}
