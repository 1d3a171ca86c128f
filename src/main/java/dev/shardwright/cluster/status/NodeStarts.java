package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeProcess;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.resources.pod.SuspendedPod;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Nodes that have a host, and have not opened their HTTP port yet. Until then, a node that loads much data looks like one
 * that hangs: neither answers, and both can be silent in their logs. So only the time tells them apart.
 */
final class NodeStarts {
    static final Duration LIMIT = Duration.ofMinutes(30);

    /** A longer start is named, because a user may be able to speed it up. */
    private static final Duration USUAL = Duration.ofMinutes(4);

    /** A container for which a node waits, and the command that shows its log. */
    private record Step(String node, Instant since, Remedy logs) {}

    private NodeStarts() {}

    static boolean isStarting(NodePlan node, ReconcileResult report) {
        return switch (node.state()) {
            case Starting -> true;
            case Joining ->
                node.view().pod().filter(pod -> isKnownToStart(pod, report)).isPresent();
            default -> false;
        };
    }

    static Stream<Finding> slow(ReconcileResult report) {
        return longest(report).filter(step -> report.now().isBefore(step.since().plus(LIMIT))).stream()
                .map(step -> after(USUAL, step, ConditionReason.ActionRecommended));
    }

    /** The progress of other nodes gives a start no more time. */
    static Stream<Finding> overdue(ReconcileResult report) {
        return longest(report).stream().map(step -> after(LIMIT, step, ConditionReason.NoProgress));
    }

    private static Finding after(Duration time, Step step, ConditionReason reason) {
        return new Finding(
                reason,
                Finding.CLUSTER,
                step.since().plus(time),
                Message.of(
                        step.node() + " has been starting for more than " + time.toMinutes() + " minutes",
                        "Check whether its CPU, its volume or a download is too slow",
                        step.logs()));
    }

    private static Optional<Step> longest(ReconcileResult report) {
        if (report.hibernates()) {
            return Optional.empty();
        }
        return report.nodes().away().stream()
                .filter(node -> isStarting(node, report))
                .flatMap(node -> node.view().pod().flatMap(pod -> step(node, pod)).stream())
                .min(Comparator.comparing(Step::since));
    }

    private static Optional<Step> step(NodePlan node, Pod pod) {
        if (node.state() == NodeCondition.State.Joining) {
            return NodeProcess.of(pod).flatMap(process -> step(node, process.startedAt(), "logs", node.node()));
        }
        return NodeCondition.runningInitContainer(pod)
                .filter(init -> !SuspendedPod.NAME.equals(init.getName()))
                .flatMap(init -> step(
                        node, init.getState().getRunning().getStartedAt(), "logs", node.node(), "-c", init.getName()));
    }

    private static Optional<Step> step(NodePlan node, String startedAt, String... command) {
        Remedy logs = Remedies.kubectl(node.view().pod().orElseThrow(), "To see its log", command);
        return Timestamps.parse(startedAt).map(since -> new Step(node.node(), since, logs));
    }

    /** A node that was not asked yet may have ended its start long ago. */
    private static boolean isKnownToStart(Pod pod, ReconcileResult report) {
        return !NodeCondition.hasEndedItsStart(pod, report.seen().elasticsearch())
                && (report.seen().elasticsearch().ownAnswerOf(pod).isPresent()
                        || report.stored().wasFound(StatusCheck.SlowStart, Finding.CLUSTER));
    }
}
