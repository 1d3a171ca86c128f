package dev.shardwright.cluster.status;

import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.resources.DisruptionBudgets;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** No pod can be evicted until a user acts. The finding before this one, of {@link ShardFindings}, has the cause. */
final class BlockedEvictions {

    private BlockedEvictions() {}

    static Stream<Finding> of(ReconcileResult report) {
        if (!waitForUser(report)) {
            return Stream.empty();
        }
        return Finding.advice("no pod can be evicted until the cluster is green, so kubectl drain waits"
                + " for these PodDisruptionBudgets: "
                + ShortList.of(
                        DisruptionBudgets.pools(report.cluster(), List.of()).keySet()));
    }

    /** A node that returns, or a change that goes on, can still give the replica a place. */
    static boolean waitForUser(ReconcileResult report) {
        return report.plan().evictionsAllowed().equals(Optional.of(false))
                && report.facts()
                        .filter(known -> known.health().status() == ClusterHealth.Status.YELLOW)
                        .isPresent()
                && ShardFindings.refused(report).isPresent()
                && !report.plan().takesOver()
                && (report.hasSettledNodes() || report.plan().waitsForUser());
    }
}
