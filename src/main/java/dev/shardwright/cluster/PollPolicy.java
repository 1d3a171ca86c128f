package dev.shardwright.cluster;

import dev.shardwright.cluster.observation.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.Plan;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Decides how often each Elasticsearch cluster is polled. */
final class PollPolicy {
    private final Set<ResourceID> clean = ConcurrentHashMap.newKeySet();
    /** The clusters in which a poll has shown that no shutdown registration needs attention. */
    private final Set<ResourceID> withoutShutdowns = ConcurrentHashMap.newKeySet();

    /** A cluster is polled less often when nothing must be changed or removed in it, or when only a user can continue. */
    PollMode of(ResourceID id, Plan plan) {
        if (!plan.isSettled()) {
            clean.remove(id);
        } else if (plan.nothingLeftBehind() || plan.isHibernated()) {
            clean.add(id);
        }
        plan.readsShutdowns().ifPresent(reads -> {
            if (reads) {
                withoutShutdowns.remove(id);
            } else {
                withoutShutdowns.add(id);
            }
        });
        if (!withoutShutdowns.contains(id) && plan.bootstrap().isOver() && !plan.isHibernated()) {
            return PollMode.CHANGING;
        }
        if (clean.contains(id) || plan.waitsForUser()) {
            return PollMode.STEADY;
        }
        return plan.changesNodes() || plan.isSettled() ? PollMode.CHANGING : PollMode.ACTIVE;
    }

    void forget(ResourceID id) {
        withoutShutdowns.remove(id);
        clean.remove(id);
    }
}
