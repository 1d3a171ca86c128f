package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeProbeResult;
import dev.shardwright.cluster.observation.NodeProcess;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.SizeAdvice;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.problems.UnhealthyNodeRule;
import dev.shardwright.cluster.plan.problems.UnhealthyNodeRule.Fault;
import dev.shardwright.cluster.plan.rules.NodeRule;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Nodes that run, but serve nothing: what each has answered at its own address, and the command that ends this. */
final class UnhealthyNodeFindings {
    private static final String PAGE = "See docs/runbooks/NodesMissing.md";

    private UnhealthyNodeFindings() {}

    static Stream<Finding> of(ReconcileResult report) {
        List<NodePlan> running = report.plan().nodes().stream()
                .filter(node -> node.view().pod().flatMap(NodeProcess::of).isPresent())
                .toList();
        List<Finding> faults = running.stream()
                .flatMap(node -> fault(node, report).or(() -> staysOutside(node, report)).stream())
                .toList();
        return faults.isEmpty()
                ? running.stream().flatMap(node -> blockedRestart(node, report).stream())
                : faults.stream();
    }

    private static Optional<Finding> fault(NodePlan node, ReconcileResult report) {
        Pod pod = node.view().pod().orElseThrow();
        Optional<NodeProbeResult> answer = ownAnswer(node, report);
        if (answer.isEmpty()) {
            return stored(node, report);
        }
        ElasticsearchFacts facts = report.seen().elasticsearch();
        Optional<Fault> found = report.stored().wasFound(StatusCheck.SickNode, node.node())
                ? UnhealthyNodeRule.shownFault(pod, facts, report.now())
                : UnhealthyNodeRule.fault(pod, facts, report.now())
                        .filter(fault -> UnhealthyNodeRule.isCertain(fault, answer.get()));
        return found.map(fault -> Finding.now(
                ConditionReason.NodeUnhealthy,
                node.node(),
                withAdvice(node.node() + " " + answer.get().text(), fault, node, report)
                        .withAdvice(PAGE)));
    }

    /**
     * A former member that does not join a cluster which has a master. A node with a failing volume does not try to, but only
     * a master node with a health report says so. The others report a problem of discovery.
     */
    private static Optional<Finding> staysOutside(NodePlan node, ReconcileResult report) {
        Pod pod = node.view().pod().orElseThrow();
        Instant since = report.unattendedSince().get(node.node());
        boolean namesItsVolume = node.view().isMasterEligible()
                && ElasticVersion.parse(Observation.versionOf(pod.getMetadata()))
                        .filter(version -> version.atLeast(8, 7))
                        .isPresent();
        if (since == null || namesItsVolume || !NodeCondition.hasBeenReady(pod)) {
            return Optional.empty();
        }
        return ownAnswer(node, report)
                .filter(answer -> answer.state() == NodeHealth.State.NO_MASTER)
                .map(answer -> new Finding(
                        ConditionReason.NodeUnhealthy,
                        node.node(),
                        report.stored().wasFound(StatusCheck.SickNode, node.node())
                                ? Finding.AT_ONCE
                                : since.plus(Outage.LIMIT),
                        withAdvice(
                                        node.node()
                                                + " has left the cluster and does not join again. If its log has \"this node is unhealthy\", it cannot write to its volume",
                                        Fault.VOLUME_FAILS,
                                        node,
                                        report)
                                .withAdvice("Without that line, check the network between the pods, port 9300")
                                .withAdvice(PAGE)));
    }

    /**
     * The finding about this node in the status, if it is still no member. After a restart of the operator, it stays
     * until the node was asked again.
     */
    private static Optional<Finding> stored(NodePlan node, ReconcileResult report) {
        return report.stored()
                .about(StatusCheck.SickNode, node.node())
                .filter(found -> node.view().member().isEmpty())
                .map(found -> Finding.now(
                        ConditionReason.NodeUnhealthy,
                        node.node(),
                        report.stored().message(found.message())));
    }

    private static Message withAdvice(String cause, Fault fault, NodePlan node, ReconcileResult report) {
        String soon = "--grace-period=" + UnhealthyNodeRule.GRACE_PERIOD_OF_HANG.toSeconds();
        return switch (fault) {
            case VOLUME_FULL ->
                Message.of(
                        cause,
                        "A restart does not help: raise spec.nodePools[" + node.pool()
                                + "].storage.size. Delete no files"
                                + SizeAdvice.toGrow(report.cluster().getSpec().pool(node.pool()).stream()
                                        .toList()));
            case VOLUME_FAILS ->
                withRestart(
                        Message.of(
                                cause,
                                "A new pod mounts a network volume again. Repair a local disk on its host first"),
                        node,
                        report);
            case HANGS ->
                withRestart(
                        Message.of(cause + ". It hangs or pauses, and serves nothing", nextStep(node)),
                        node,
                        report,
                        soon);
            case MAY_HANG ->
                withRestart(
                        Message.of(
                                cause,
                                "The probe of its pod notices a hang late or never. If the node answers your applications, check the network of the operator. Otherwise it hangs"),
                        node,
                        report,
                        soon);
        };
    }

    private static String nextStep(NodePlan node) {
        return node.view().restart().isPresent() && node.view().idle()
                ? "The operator replaces it as requested, unless status.plan names a rule. You need not wait for that"
                : "The operator does not restart it, because a pause ends by itself. A hang does not";
    }

    /**
     * The restart of a master node that waits although all master nodes run. If one of them or its volume is missing, that is
     * the cause, and a restart would end the last searches. In an upgrade, it would change the order of the nodes.
     */
    private static Optional<Finding> blockedRestart(NodePlan node, ReconcileResult report) {
        Instant since = report.unattendedSince().get(Finding.CLUSTER);
        boolean isBlocked = node.view().restart().isPresent()
                && node.view().isMasterEligible()
                && node.blockedBy().equals(Optional.of(NodeRule.ClusterStateUnknown))
                && node.state() == NodeCondition.State.Joining;
        if (!isBlocked
                || since == null
                || report.answers()
                || !allMastersHaveStarted(report)
                || report.doubt().isPresent()
                || report.seen().versions().size() > 1) {
            return Optional.empty();
        }
        boolean wasFound = report.stored().wasFound(StatusCheck.SickNode, node.node())
                || report.stored().wasFound(StatusCheck.UnexplainedOutage, Finding.CLUSTER);
        return ownAnswer(node, report)
                .map(answer -> new Finding(
                        ConditionReason.NodeUnhealthy,
                        node.node(),
                        wasFound ? Finding.AT_ONCE : since.plus(Outage.LIMIT),
                        withRestart(
                                        Message.of(
                                                node.node() + " is not ready, and " + answer.text()
                                                        + ". Without an answer of a master, the operator does not restart it",
                                                "A restart helps if the cause is in this node or its earlier spec, and not in the network"),
                                        node,
                                        report)
                                .withAdvice("See docs/no-master.md")));
    }

    private static boolean allMastersHaveStarted(ReconcileResult report) {
        return report.plan().nodes().stream()
                .filter(node -> node.view().isMasterEligible() && node.view().hasBeenMember())
                .allMatch(node -> ownAnswer(node, report)
                        .filter(NodeProbeResult::hasOpenPort)
                        .isPresent());
    }

    private static Optional<NodeProbeResult> ownAnswer(NodePlan node, ReconcileResult report) {
        return node.view().pod().flatMap(report.seen().elasticsearch()::ownAnswerOf);
    }

    private static Message withRestart(Message message, NodePlan node, ReconcileResult report, String... options) {
        if (report.seen().deletedClaim(node.node()).isPresent()) {
            return message.withAdvice("Do not delete the pod: its claim " + Names.claim(node.node())
                    + " is being deleted, so its volume would be deleted too");
        }
        String[] words = Stream.concat(Stream.of("delete", "pod", node.node()), Stream.of(options))
                .toArray(String[]::new);
        return message.withRemedy(
                report.remedies().kubectl("To restart it, which is safe because its volume is kept", words));
    }
}
