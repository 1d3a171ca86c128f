package dev.shardwright.cluster;

import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.NodePlan;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers since when Elasticsearch lists a node whose pod is not ready. The times in the pod cannot tell that: the
 * node may have waited long for a master.
 */
final class UnreadyWatch {
    private final Map<ResourceID, Map<String, Instant>> clusters = new ConcurrentHashMap<>();

    /** The times by node. */
    Map<String, Instant> of(ResourceID id, Observation seen, Plan plan, Instant now) {
        Map<String, Instant> before = clusters.getOrDefault(id, Map.of());
        boolean shortOutage = seen.elasticsearch().isShortOutage(now, Planner.GRACE_PERIOD);
        Map<String, Instant> since = new HashMap<>();
        for (NodePlan node : plan.nodes()) {
            boolean asBefore =
                    shortOutage && before.containsKey(node.node()) && node.state() == NodeCondition.State.Joining;
            if (asBefore || node.view().isListedButUnready()) {
                since.put(node.node(), before.getOrDefault(node.node(), now));
            }
        }
        Map<String, Instant> result = Map.copyOf(since);
        clusters.put(id, result);
        return result;
    }

    void forget(ResourceID id) {
        clusters.remove(id);
    }
}
