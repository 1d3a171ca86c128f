package dev.shardwright.cluster.status;

import dev.shardwright.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.api.NodeRole;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Shards that Elasticsearch does not start. */
final class ShardFindings {

    private ShardFindings() {}

    static Stream<Finding> of(ReconcileResult report) {
        Optional<AllocationExplanation> failed =
                report.facts().flatMap(ElasticsearchFacts.Known::explanation).filter(AllocationExplanation::hasGivenUp);
        if (failed.isPresent() && report.missing().isEmpty() && Progress.waitsForShards(report)) {
            return Stream.of(Finding.now(
                    ConditionReason.ShardsNotAllocated, failed.get().shard(), withBlockedRestart(failed.get().text(), report)));
        }
        if (isRedWithoutHotTier(report)) {
            return Stream.of(Finding.now(
                    ConditionReason.HotTierMissing,
                    Finding.CLUSTER,
                    "the cluster is red, and no node has the role data_hot or data. Data streams need it, also those that Elasticsearch creates by itself. Add data_hot to the roles of a pool in spec.nodePools"));
        }
        return Stream.empty();
    }

    static Stream<Finding> advice(ReconcileResult report) {
        return Finding.advice(report.facts().flatMap(ElasticsearchFacts.Known::explanation).stream()
                .filter(explanation -> explanation.hasObstacle() && !explanation.hasPlace())
                .map(AllocationExplanation::text));
    }

    private static String withBlockedRestart(String cause, ReconcileResult report) {
        return Progress.isBlocked(report, Set.of(NodeRule.ClusterNotHealthy))
                ? cause + ". Restarts wait for this shard. If the last change of the spec is the cause, revert it."
                        + " If only a restart can correct it, set"
                        + " spec.update.ignoreRules: [ClusterNotHealthy]"
                : cause;
    }

    private static boolean isRedWithoutHotTier(ReconcileResult report) {
        boolean hasHotTier = report.cluster().getSpec().nodePools().stream()
                .filter(pool -> pool.replicas() > 0 || report.plan().takesOver())
                .flatMap(pool -> pool.roles().stream())
                .anyMatch(role -> role == NodeRole.DATA || role == NodeRole.DATA_HOT);
        return !hasHotTier
                && report.missing().isEmpty()
                && report.facts()
                        .map(ElasticsearchFacts.Known::health)
                        .filter(health -> health.status() == ClusterHealth.Status.RED && health.unassignedShards() > 0)
                        .isPresent();
    }

}
