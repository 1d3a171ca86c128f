package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.SizeAdvice;
import dev.shardwright.cluster.plan.checks.RefusedRestart;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Why the operator cannot apply the spec. */
final class ChangeFindings {

    /** If one of these rules blocks a node, waiting does not help. */
    private static final Map<NodeRule, ConditionReason> FOR_PEOPLE_TO_DECIDE = Map.of(
            NodeRule.NoRoomForShards, ConditionReason.NoRoomForShards,
            NodeRule.OnlyCopyOfShard, ConditionReason.OnlyCopyOfShard,
            NodeRule.DataWouldBeLost, ConditionReason.DataWouldBeLost);

    private ChangeFindings() {}

    /** After a restart of the operator, the last result of the check before an upgrade stays until there is a new one. */
    static Stream<Finding> spec(ReconcileResult report) {
        List<Problem> problems = report.plan().problems();
        if (problems.isEmpty()) {
            return Stream.empty();
        }
        ConditionReason reason = problems.getFirst().reason();
        if (reason == ConditionReason.CheckingUpgrade
                && report.seen().upgrade().isEmpty()
                && report.stored().stall().isPresent()) {
            Optional<Finding> last = report.stored().found(StatusCheck.Spec, ConditionReason.UpgradeBlocked);
            if (last.isPresent()) {
                return last.stream();
            }
        }
        return Stream.of(Finding.now(
                reason,
                Finding.CLUSTER,
                Message.join("; ", problems.stream().map(Problem::content).toList())
                        .withAdvice("Until this is resolved, the operator does not change the nodes")));
    }

    static Stream<Finding> refusedObjects(ReconcileResult report) {
        List<ApplyFailure> refused =
                report.failures().stream().filter(f -> f.reason().isPresent()).toList();
        return refused.stream()
                .limit(1)
                .map(first -> Finding.now(
                        first.reason().orElseThrow(),
                        Finding.CLUSTER,
                        refused.stream().map(ApplyFailure::message).collect(Collectors.joining("; "))));
    }

    static Stream<Finding> registrations(ReconcileResult report) {
        return firstOfEachReason(report.plan().nodes().stream()
                .filter(ChangeFindings::waitsForRegistrationOfOthers)
                .map(node -> about(node.node(), ConditionReason.ShutdownRegistered, node.content())));
    }

    static Stream<Finding> rules(ReconcileResult report) {
        return firstOfEachReason(
                report.plan().nodes().stream().flatMap(node -> node.blockedBy().map(FOR_PEOPLE_TO_DECIDE::get).stream()
                        .map(reason -> about(
                                node.node(),
                                reason,
                                node.content().withCause(cause -> cause + toKeep(node, reason, report))))));
    }

    private static String toKeep(NodePlan node, ConditionReason reason, ReconcileResult report) {
        return reason == ConditionReason.NoRoomForShards
                ? SizeAdvice.toGrow(
                        report.cluster().getSpec().pool(node.pool()).stream().toList())
                : "";
    }

    static Stream<Finding> replacements(ReconcileResult report) {
        return firstOfEachReason(report.plan().nodes().stream()
                .flatMap(node -> node.replacement().stream())
                .flatMap(volume -> volume.refusal().stream()
                        .map(reason -> about(volume.node().name(), reason, volume.content()))));
    }

    static Stream<Finding> refusedRestart(ReconcileResult report) {
        return Finding.of(report.facts()
                .flatMap(ElasticsearchFacts.Known::details)
                .flatMap(details -> RefusedRestart.problem(report.plan().nodes(), details)));
    }

    /** The other nodes are in status.plan. */
    private static Stream<Finding> firstOfEachReason(Stream<Finding> findings) {
        return findings
                .collect(Collectors.toMap(
                        Finding::reason, finding -> finding, (first, later) -> first, LinkedHashMap::new))
                .values()
                .stream();
    }

    private static Finding about(String node, ConditionReason reason, Message message) {
        return Finding.now(reason, node, message.withCause(cause -> node + ": " + cause));
    }

    private static boolean waitsForRegistrationOfOthers(NodePlan node) {
        return (node.intent() != NodePlanStatus.Intent.Remove && node.view().isKeptUnreadyByOthers())
                || (node.view().isRegisteredByOthers()
                        && node.blockedBy().equals(Optional.of(NodeRule.RestartNotRegistered)));
    }
}
