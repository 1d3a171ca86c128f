package dev.shardwright.cluster;

import dev.shardwright.cluster.observation.ElasticsearchMonitor.Interest;
import dev.shardwright.cluster.plan.Plan;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Decides how often each Elasticsearch cluster is polled. */
final class PollPolicy {
    private final Set<ResourceID> clean = ConcurrentHashMap.newKeySet();

    /** A cluster is polled less often when nothing must be changed or removed in it, or when only a user can continue. */
    Interest of(ResourceID id, Plan plan) {
        if (!plan.isSettled()) {
            clean.remove(id);
        } else if (plan.nothingLeftBehind() || plan.isHibernated()) {
            clean.add(id);
        }
        if (clean.contains(id) || plan.waitsForUser()) {
            return Interest.STEADY;
        }
        return plan.changesNodes() || plan.isSettled() ? Interest.CHANGING : Interest.ACTIVE;
    }

    void forget(ResourceID id) {
        clean.remove(id);
    }
}
