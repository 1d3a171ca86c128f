package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.cluster.observation.Advice;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.PodWait;
import dev.shardwright.cluster.observation.PodWait.Cause;
import dev.shardwright.cluster.observation.ResizeError;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.volumes.VolumeSizes.Growth;
import dev.shardwright.kubernetes.ShortList;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Waits for hosts, volumes and images: when they need a user, and what the user can do. */
final class KubernetesWaits {
    private static final int MOST_VOLUMES = 3;

    private static final String OTHER_CLASS = "Check the storage driver and the StorageClass. To use another"
            + " storageClassName or a smaller size, give the pool another name; if the cluster has not formed yet, delete"
            + " this resource and its volume claims, and apply it again";

    private KubernetesWaits() {}

    /** The first kind of wait that has lasted too long. */
    static Optional<Problem> overdue(ReconcileResult report) {
        return Stream.of(Cause.TERMINATION, Cause.VOLUME, Cause.CONTAINERS, Cause.HOST)
                .flatMap(cause -> overdue(report, cause).stream())
                .findFirst()
                .or(() -> failedResize(report));
    }

    /** What may still end by itself. */
    static Optional<Problem> pending(ReconcileResult report) {
        List<NodePlan> nodes = report.plan().nodes().stream()
                .filter(node -> !node.message().isEmpty())
                .filter(node -> waitOf(report, node)
                        .filter(wait -> wait.cause() != Cause.TERMINATION
                                || !wait.message().isEmpty())
                        .isPresent())
                .toList();
        if (!nodes.isEmpty()) {
            return Optional.of(new Problem(ConditionReason.PodsPending, ConditionMessages.of(nodes)));
        }
        List<Growth> failing =
                report.growing().stream().filter(g -> g.error().isPresent()).toList();
        return failing.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        ConditionReason.ActionRecommended,
                        "a resize has failed and is tried again: " + describe(failing)));
    }

    /** Whether a failing node only waits for an image. The kubelet may hide a reported cause behind its back-off message. */
    static boolean mayStillStart(ReconcileResult report, NodePlan node) {
        return waitOf(report, node).isPresent()
                && report.reportedStall()
                        .filter(ConditionReason.NodesFailing::isOf)
                        .filter(stall -> ConditionMessages.names(stall.getMessage(), node))
                        .isEmpty();
    }

    static Stream<Instant> deadlines(ReconcileResult report) {
        return Stream.concat(
                report.plan().nodes().stream()
                        .flatMap(node -> waitOf(report, node).stream())
                        .flatMap(PodWait::deadlines),
                report.growing().stream()
                        .flatMap(growth -> growth.error().stream())
                        .map(ResizeError::until));
    }

    static String describe(List<Growth> volumes) {
        return ShortList.of(
                volumes.stream()
                        .sorted(Comparator.comparing(growth -> growth.error().isEmpty()))
                        .map(Growth::text)
                        .toList(),
                MOST_VOLUMES);
    }

    private static Optional<Problem> overdue(ReconcileResult report, Cause cause) {
        List<NodePlan> nodes = report.plan().nodes().stream()
                .filter(node -> waitOf(report, node)
                        .filter(wait -> wait.cause() == cause && report.now().isAfter(wait.until()))
                        .isPresent())
                .toList();
        if (nodes.isEmpty()) {
            return Optional.empty();
        }
        String message = ConditionMessages.of(nodes);
        return Optional.of(
                switch (cause) {
                    case HOST -> new Problem(ConditionReason.NodesUnschedulable, message);
                    case CONTAINERS -> new Problem(ConditionReason.NodesFailing, message);
                    case TERMINATION -> new Problem(ConditionReason.PodsNotTerminating, message);
                    case VOLUME ->
                        new Problem(
                                ConditionReason.VolumeUnavailable,
                                nodes.stream().anyMatch(KubernetesWaits::neverHadAVolume)
                                        ? Advice.join(message, OTHER_CLASS)
                                        : message);
                });
    }

    private static boolean neverHadAVolume(NodePlan node) {
        return node.view()
                .claim()
                .filter(claim -> !VolumeClaims.isLabelled(claim))
                .filter(claim -> claim.getStatus() == null
                        || "Pending".equals(claim.getStatus().getPhase()))
                .isPresent();
    }

    private static Optional<Problem> failedResize(ReconcileResult report) {
        List<Growth> failed = report.growing().stream()
                .filter(growth -> growth.error()
                        .filter(e -> report.now().isAfter(e.until()))
                        .isPresent())
                .toList();
        return failed.isEmpty()
                ? Optional.empty()
                : Optional.of(new Problem(
                        ConditionReason.VolumeResizeFailed,
                        Advice.join(
                                "volumes do not grow: " + describe(failed),
                                "Correct the cause, or set storage.size back. If the driver enlarges only volumes that"
                                        + " no pod uses, set hibernate: true until this condition is False")));
    }

    /** A node whose lost volume the operator is going to replace needs no user. */
    private static Optional<PodWait> waitOf(ReconcileResult report, NodePlan node) {
        boolean heals = node.replacement()
                .filter(r -> r.phase() == VolumeReplacement.Phase.DELAY || r.phase() == VolumeReplacement.Phase.DELETE)
                .isPresent();
        return heals || node.state() == NodeCondition.State.Member
                ? Optional.empty()
                : node.view().pod().flatMap(pod -> PodWait.of(pod, report.seen(), report.now()));
    }
}
