package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.NodeRole;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Shards that Elasticsearch does not start. */
final class ShardFindings {
    /** A drill or a lifecycle policy removes an index that has failed by itself. */
    private static final Duration GRACE = Duration.ofSeconds(30);

    private ShardFindings() {}

    static Stream<Finding> of(ReconcileResult report) {
        Optional<AllocationExplanation> refused = refused(report);
        boolean isAboutFiles = refused.filter(shard -> shard.hasGivenUp() || shard.hasNoValidCopy())
                .isPresent();
        if (!isAboutFiles && isRedWithoutHotTier(report)) {
            return Stream.of(
                    Finding.now(
                            ConditionReason.HotTierMissing,
                            Finding.CLUSTER,
                            "the cluster is red, and no node has the role data_hot or data. Data streams need it, also those that Elasticsearch creates by itself. Add data_hot to the roles of a pool in spec.nodePools"));
        }
        if (refused.isEmpty()) {
            return awaitsDecision(report)
                    ? report.stored().found(StatusCheck.Shards, ConditionReason.ShardsNotAllocated).stream()
                    : Stream.empty();
        }
        AllocationExplanation shard = refused.get();
        if (lacksDataOfClients(report) && awaited(report, isAboutFiles).isEmpty()) {
            // A cluster that needs a user gets no new time when another shard is explained.
            Instant deadline = report.stored().wasTrue(ConditionType.Stalled)
                    ? Finding.AT_ONCE
                    : shard.since().map(since -> since.plus(GRACE)).orElse(Finding.AT_ONCE);
            return Stream.of(new Finding(
                    ConditionReason.ShardsNotAllocated,
                    shard.shard(),
                    deadline,
                    withBlockedRestart(RedShardAdvice.of(shard, report), report)));
        }
        if (shard.hasGivenUp() && report.nodes().away().isEmpty() && ChangeProgress.waitsForShards(report)) {
            return Stream.of(Finding.now(
                    ConditionReason.ShardsNotAllocated,
                    shard.shard(),
                    withBlockedRestart(shard.message(report.remedies()), report)));
        }
        return Stream.empty();
    }

    /** A new node brings a place, but no copy. Without any data node, a restore needs that place too. */
    private static List<NodePlan> awaited(ReconcileResult report, boolean isAboutFiles) {
        boolean needsPlace =
                !isAboutFiles || report.facts().orElseThrow().health().numberOfDataNodes() == 0;
        return needsPlace ? absentDataNodes(report) : absentHolders(report);
    }

    static Stream<Finding> advice(ReconcileResult report) {
        Optional<AllocationExplanation> refused = refused(report);
        if (refused.isEmpty() || of(report).findAny().isPresent()) {
            return Stream.empty();
        }
        AllocationExplanation shard = refused.get();
        if (lacksDataOfClients(report) && shard.hasNoValidCopy() && !PlannedChange.explains(report)) {
            List<String> holders =
                    absentHolders(report).stream().map(NodePlan::node).toList();
            return holders.isEmpty()
                    ? Stream.empty()
                    : Finding.advice("bring back " + ShortList.of(holders)
                            + " first. Do not delete a volume claim: it can hold the last copy of " + shard.shard()
                            + ", with writes that no snapshot has");
        }
        return shard.hasObstacle() || BlockedEvictions.waitForUser(report)
                ? Finding.advice(Stream.of(shard.message(report.remedies())))
                : Stream.empty();
    }

    /** Whether Elasticsearch is at work on the missing primary shards of a red cluster, and refuses none of them. */
    static boolean recoversPrimaries(ReconcileResult report) {
        return report.facts()
                .map(known -> known.explanation()
                        .map(shard -> !shard.isRefused())
                        .orElse(known.health().initializingShards() > 0))
                .orElse(false);
    }

    static Optional<AllocationExplanation> refused(ReconcileResult report) {
        return report.facts().flatMap(ElasticsearchFacts.Known::explanation).filter(AllocationExplanation::isRefused);
    }

    /** After each node that joins, Elasticsearch looks for copies again. The last refusal is valid until it has decided. */
    private static boolean awaitsDecision(ReconcileResult report) {
        boolean isUndecided = report.facts()
                .map(known -> known.explanation()
                        .map(AllocationExplanation::awaitsNodes)
                        .orElse(known.health().initializingShards() == 0))
                .orElse(false);
        return isUndecided
                && lacksDataOfClients(report)
                && absentHolders(report).isEmpty();
    }

    /** A recovery and a takeover report their shards themselves. */
    private static boolean lacksDataOfClients(ReconcileResult report) {
        return report.isRed()
                && !report.awaitsData()
                && !report.hibernates()
                && !report.plan().takesOver();
    }

    private static List<NodePlan> absentDataNodes(ReconcileResult report) {
        List<NodePlan> away = report.nodes().away();
        return report.plan().nodes().stream()
                .filter(node ->
                        node.view().holdsShards() && node.view().member().isEmpty())
                .filter(node -> node.view().pod().isPresent() || away.contains(node))
                .toList();
    }

    /** The absent data nodes that have been members, so their volumes can hold copies. */
    private static List<NodePlan> absentHolders(ReconcileResult report) {
        return absentDataNodes(report).stream()
                .filter(node -> node.view().hasBeenMember())
                .toList();
    }

    private static Message withBlockedRestart(Message cause, ReconcileResult report) {
        return ChangeProgress.isBlocked(report, Set.of(NodeRule.ClusterNotHealthy))
                ? cause.withAdvice(
                        "Restarts wait for this shard. If the last change of the spec is the cause, revert it. If only a restart can correct it, set spec.update.ignoreRules: [ClusterNotHealthy]")
                : cause;
    }

    private static boolean isRedWithoutHotTier(ReconcileResult report) {
        boolean hasHotTier = report.cluster().getSpec().nodePools().stream()
                .filter(pool -> pool.replicas() > 0 || report.plan().takesOver())
                .flatMap(pool -> pool.roles().stream())
                .anyMatch(role -> role == NodeRole.DATA || role == NodeRole.DATA_HOT);
        return !hasHotTier
                && report.nodes().missing().isEmpty()
                && report.facts()
                        .map(ElasticsearchFacts.Known::health)
                        .filter(health -> health.status() == ClusterHealth.Status.RED && health.unassignedShards() > 0)
                        .isPresent();
    }
}
