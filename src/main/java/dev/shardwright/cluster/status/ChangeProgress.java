package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.kubernetes.Quantities;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.bootstrap.BootstrapView;
import dev.shardwright.cluster.plan.checks.MinReadyWait;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.SnapshotRules;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** What counts as progress, for the status and for the alerts. */
final class ChangeProgress {
    /** These rules wait until copies are assigned and started. */
    private static final Set<NodeRule> FOR_RECOVERIES = Set.of(
            NodeRule.PrimaryShardMissing,
            NodeRule.ClusterNotHealthy,
            NodeRule.ShardsRecovering,
            NodeRule.SharesShardWithDownNode);

    private ChangeProgress() {}

    /** Whether the cluster has not reached its spec, or does not work, and the operator may do something about it. */
    static boolean isAwaited(ReconcileResult report) {
        // Between two nodes, the command takeover waits for recoveries and reports that itself.
        boolean turnOfCommand = report.plan().takesOver()
                && report.plan().nodes().stream()
                        .allMatch(n -> n.state() == State.Member && n.intent() != Intent.Remove);
        return !report.plan().paused()
                && !turnOfCommand
                && (ClusterStatusFactory.reconciling(report).isTrue()
                        || (!report.hibernates()
                                && !works(ReadyCondition.of(report).condition())));
    }

    /** A handover has its own findings, and its end is no ready cluster. */
    private static boolean works(Condition ready) {
        return ready.getStatus().equals("True") || ConditionReason.Handover.isOf(ready);
    }

    /**
     * Numbers that rise on the way to the spec. Only a value that is higher than ever before is progress, so a node that
     * joins and leaves again and again makes none.
     */
    @SuppressWarnings("EnumOrdinal") // The states are declared in the order in which they are reached.
    static Map<String, Long> marks(ReconcileResult report) {
        Map<String, Long> marks = new HashMap<>();
        marks.put("bootstrap", (long) report.plan().bootstrap().state().ordinal());
        marks.put("problems", (long) -report.plan().problems().size());
        marks.put(
                "nodes",
                -report.plan().nodes().stream().filter(node -> !node.isDone()).count());
        report.plan().nodes().forEach(node -> addMarks(node, report, marks));
        report.seen()
                .claims()
                .forEach(claim -> marks.put(
                        "volume " + claim.getMetadata().getName(),
                        VolumeClaims.capacity(claim).flatMap(Quantities::bytes).orElse(0L)));
        report.facts().ifPresent(known -> {
            marks.put("answer", 0L);
            if (waitsForRecoveries(report)) {
                marks.put("unassigned", (long) -known.health().unassignedShards());
            }
            known.details().ifPresent(details -> details.settings()
                    .draining()
                    .forEach(node -> marks.put(
                            "shards on " + node,
                            -details.shards().stream()
                                    .filter(copy -> copy.isOn(node))
                                    .count())));
        });
        return marks;
    }

    /**
     * Whether something goes on that ends by itself and can take hours.
     * Shards that move elsewhere in the cluster do not count.
     */
    static boolean isUnderWay(ReconcileResult report) {
        SnapshotRules.Hold snapshots = report.plan().snapshots();
        return hasReplacement(report, VolumeReplacement.Phase.DELAY)
                || (report.awaitsData() && report.hasSettledNodes())
                || isBlocked(report, Set.of(NodeRule.SnapshotRunning, NodeRule.SnapshotNotTaken))
                || MinReadyWait.end(report.plan().nodes()).isPresent()
                || (snapshots.hibernation().isPresent() && snapshots.since().isPresent())
                || report.facts()
                        .filter(known -> !known.recoveriesStandStill() && movesAwaitedShards(report, known))
                        .isPresent();
    }

    /** Whether missing copies are being recovered, also in a cluster that matches its spec. */
    static boolean recoversCopies(ElasticsearchFacts facts, Instant now) {
        return facts.fresh(now, BootstrapView.FRESH)
                .filter(known -> known.health().initializingShards() > 0 && !known.recoveriesStandStill())
                .isPresent();
    }

    /** Whether the operator takes a step for a node or tries its template, or no node is left that waits. */
    static boolean appliesSpec(ReconcileResult report) {
        return report.plan().nodes().stream().allMatch(NodePlan::isDone)
                || report.hibernates()
                || report.plan().nodes().stream()
                        .filter(node -> node.intent() != Intent.Keep)
                        .anyMatch(node -> node.isAboutToStop()
                                || node.blockedBy()
                                        .map(NodeRule.TrialNotPassed::equals)
                                        .orElse(true));
    }

    static boolean waitsForShards(ReconcileResult report) {
        return waitsForRecoveries(report)
                || isBlocked(report, Set.of(NodeRule.DrainInProgress))
                || hasReplacement(report, VolumeReplacement.Phase.DRAIN);
    }

    static boolean isBlocked(ReconcileResult report, Set<NodeRule> rules) {
        return report.plan().nodes().stream()
                .anyMatch(node -> node.blockedBy().filter(rules::contains).isPresent());
    }

    @SuppressWarnings("EnumOrdinal") // So are the rules and the phases.
    private static void addMarks(NodePlan node, ReconcileResult report, Map<String, Long> marks) {
        String key = node.node() + " " + node.intent() + " "
                + node.view().pod().map(Observation::revisionOf).orElse("");
        marks.put("state of " + key, rank(node));
        if (node.view()
                .pod()
                .filter(pod -> NodeCondition.hasEndedItsStart(pod, report.seen().elasticsearch()))
                .isPresent()) {
            marks.put("start of " + key, 0L);
        }
        if (!node.blockedBy().equals(Optional.of(NodeRule.ClusterStateUnknown))) {
            marks.put("rule of " + key, (long)
                    node.blockedBy().map(NodeRule::ordinal).orElse(NodeRule.values().length));
        }
        node.replacement()
                .ifPresent(r -> marks.put(
                        "replacement of " + node.node(), (long) r.phase().ordinal()));
    }

    private static long rank(NodePlan node) {
        return switch (node.state()) {
            case Absent, Failing -> 0;
            case Scheduling -> 1;
            case Starting -> 2;
            case Joining, Unready -> 3;
            case Member -> 4;
            case Leaving -> node.intent() == Intent.Keep ? 0 : 5;
        };
    }

    private static boolean movesAwaitedShards(ReconcileResult report, Known known) {
        ClusterHealth health = known.health();
        boolean queued =
                known.explanation().filter(AllocationExplanation::isThrottled).isPresent()
                        && health.relocatingShards() + health.initializingShards() > 0;
        return (queued && waitsForShards(report))
                || isBlocked(report, Set.of(NodeRule.ShardsRecovering))
                || (health.initializingShards() > 0 && waitsForRecoveries(report))
                || known.details().filter(ChangeProgress::drains).isPresent();
    }

    private static boolean drains(Details details) {
        Set<String> draining = details.settings().draining();
        return details.shards().stream()
                .anyMatch(copy -> copy.isMoving() && draining.stream().anyMatch(copy::isOn));
    }

    private static boolean waitsForRecoveries(ReconcileResult report) {
        return report.isRed()
                || isBlocked(report, FOR_RECOVERIES)
                || hasReplacement(report, VolumeReplacement.Phase.BLOCKED);
    }

    private static boolean hasReplacement(ReconcileResult report, VolumeReplacement.Phase phase) {
        return report.plan().nodes().stream()
                .anyMatch(node ->
                        node.replacement().filter(r -> r.phase() == phase).isPresent());
    }
}
