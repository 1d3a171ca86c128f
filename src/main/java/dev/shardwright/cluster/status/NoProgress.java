package dev.shardwright.cluster.status;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.cluster.AllocationExplanation;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The last cause of Stalled: nothing else is known to be wrong, but the cluster comes no closer to its spec. */
final class NoProgress {
    /**
     * The limit is a little shorter than a quarter of an hour, so that the status says it before that time has passed.
     */
    static final Duration LIMIT = Duration.ofMinutes(14);

    private static final String DURATION = "no progress for " + LIMIT.toMinutes() + " minutes";

    private NoProgress() {}

    static boolean isItsCondition(Condition stalled) {
        return stalled.getMessage().contains(DURATION);
    }

    static Optional<Problem> of(ReconcileResult report) {
        if (deadline(report).filter(report.now()::isAfter).isEmpty()) {
            return Optional.empty();
        }
        return report.reportedStall()
                .filter(stall -> isItsCondition(stall) && knowsLessThan(stall, report))
                .map(stall -> new Problem(ConditionReason.valueOf(stall.getReason()), stall.getMessage()))
                .or(() -> Optional.of(diagnosis(report)));
    }

    static Optional<Instant> deadline(ReconcileResult report) {
        return report.lastProgress().map(last -> last.plus(LIMIT));
    }

    /** After a step or a start of the operator, shards and their explanation must first be read again. */
    private static boolean knowsLessThan(Condition stall, ReconcileResult report) {
        boolean reading = report.seen().elasticsearch().pollFailure().isEmpty()
                && (report.facts().isEmpty() || Progress.isBlocked(report, Set.of(NodeRule.ClusterStateUnknown)));
        return ConditionReason.ShardsNotAllocated.isOf(stall)
                && (reading || (isAboutShards(report) && explanation(report).isEmpty()));
    }

    private static Problem diagnosis(ReconcileResult report) {
        Condition reconciling = StatusReport.reconciling(report);
        List<String> parts = new ArrayList<>();
        if (report.plan().bootstrap().state() != BootstrapStatus.State.Complete) {
            parts.add(report.plan().bootstrap().message());
        }
        if (report.facts().isEmpty()) {
            report.seen()
                    .elasticsearch()
                    .pollFailure()
                    .map(NoProgress::withoutAnswer)
                    .ifPresent(parts::add);
        }
        if (Progress.waitsForShards(report)) {
            parts.add(explanation(report)
                    .map(AllocationExplanation::text)
                    .orElse("shards are not assigned: see GET _cluster/allocation/explain"));
        }
        if (report.isRed()) {
            parts.add("the cluster is red");
        }
        report.missing().stream()
                .filter(node -> !node.blockedBy().equals(Optional.of(NodeRule.ShutdownInProgress)))
                .findFirst()
                .map(NoProgress::whereToLook)
                .ifPresent(parts::add);
        if (reconciling.getStatus().equals("True")) {
            parts.add(reconciling.getMessage());
        }
        if (parts.isEmpty()) {
            parts.add(ReadyCondition.of(report).getMessage());
        }
        // A long message loses its end, and must still be recognized.
        parts.add(1, DURATION);
        return new Problem(
                isAboutShards(report) ? ConditionReason.ShardsNotAllocated : ConditionReason.NoProgress,
                String.join("; ", parts));
    }

    /** If a node is missing, its shards are only a consequence. */
    private static boolean isAboutShards(ReconcileResult report) {
        return Progress.waitsForShards(report) && report.missing().isEmpty();
    }

    private static Optional<AllocationExplanation> explanation(ReconcileResult report) {
        return report.facts().flatMap(Known::explanation);
    }

    private static String withoutAnswer(ElasticsearchFacts.PollFailure failure) {
        return ConditionMessages.of(failure).replaceAll("\\.$", "")
                + (failure.problem() == FailureKind.NO_MASTER
                        ? ". A majority of the master nodes must run on volumes with the cluster state, and reach each other"
                                + " on port 9300"
                        : "");
    }

    private static String whereToLook(NodePlan node) {
        return switch (node.state()) {
            case Absent -> node.node() + " has no pod: see the events of its StatefulSet";
            case Joining -> node.node() + " does not join the cluster: see kubectl logs " + node.node();
            default -> "see kubectl describe pod " + node.node();
        };
    }
}
