package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.Advice;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.PodWait;
import dev.shardwright.cluster.observation.PodWait.Cause;
import dev.shardwright.cluster.observation.ResizeError;
import dev.shardwright.cluster.observation.SizeAdvice;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement;
import dev.shardwright.cluster.plan.volumes.VolumeSizes.Growth;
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

    static Stream<Finding> overdue(ReconcileResult report) {
        return Stream.of(Cause.TERMINATION, Cause.VOLUME, Cause.CONTAINERS, Cause.HOST)
                .flatMap(cause -> Finding.ofNodes(
                        report,
                        reason(cause),
                        node -> waitOf(report, node)
                                .filter(wait -> wait.cause() == cause)
                                .map(PodWait::until),
                        nodes -> cause == Cause.VOLUME && nodes.stream().anyMatch(KubernetesWaits::neverHadAVolume)
                                ? ConditionMessages.of(nodes).withAdvice(OTHER_CLASS)
                                : ConditionMessages.of(nodes)));
    }

    /** What may still end by itself. */
    static Stream<Finding> pending(ReconcileResult report) {
        return Finding.ofNodes(
                report,
                ConditionReason.PodsPending,
                node -> waitOf(report, node)
                        .filter(wait -> wait.cause() == Cause.TERMINATION
                                || !node.message().isEmpty())
                        .map(wait -> wait.lateFrom().orElse(Finding.AT_ONCE)),
                ConditionMessages::of);
    }

    static Stream<Finding> failedResize(ReconcileResult report) {
        List<Growth> failing = failing(report);
        return firstDeadline(failing).stream()
                .map(deadline -> new Finding(
                        ConditionReason.VolumeResizeFailed,
                        Finding.CLUSTER,
                        deadline,
                        Advice.join(
                                "volumes do not grow: " + describe(failing),
                                takeBack(failing) + ". If the driver enlarges only volumes that"
                                        + " no pod uses, set hibernate: true until this condition is False")));
    }

    private static String takeBack(List<Growth> failing) {
        return failing.stream()
                .flatMap(growth -> SizeAdvice.toTakeBack(growth.pool(), growth.capacity()).stream())
                .findFirst()
                .map(advice -> "Correct the cause. " + advice)
                .orElse("Correct the cause, or set storage.size back");
    }

    static Stream<Finding> repeatedResize(ReconcileResult report) {
        List<Growth> failing = failing(report);
        if (firstDeadline(failing).filter(report.now()::isBefore).isEmpty()) {
            return Stream.empty();
        }
        return Finding.advice("a resize has failed and is tried again: " + describe(failing));
    }

    /** Whether a failing node only waits for an image. The kubelet may hide a reported cause behind its back-off message. */
    static boolean mayStillStart(ReconcileResult report, NodePlan node) {
        return waitOf(report, node).isPresent()
                && (report.stored().stall().isEmpty()
                        || !report.stored().wasFound(StatusCheck.FailingNode, node.node()));
    }

    /** A node whose lost volume the operator is going to replace needs no user. */
    static boolean getsNewVolume(NodePlan node) {
        return node.replacement()
                .filter(r -> r.phase() == VolumeReplacement.Phase.DELAY || r.phase() == VolumeReplacement.Phase.DELETE)
                .isPresent();
    }

    static String describe(List<Growth> volumes) {
        return ShortList.of(
                volumes.stream()
                        .sorted(Comparator.comparing(growth -> growth.error().isEmpty()))
                        .map(Growth::text)
                        .toList(),
                MOST_VOLUMES);
    }

    private static ConditionReason reason(Cause cause) {
        return switch (cause) {
            case HOST -> ConditionReason.NodesUnschedulable;
            case CONTAINERS -> ConditionReason.NodesFailing;
            case TERMINATION -> ConditionReason.PodsNotTerminating;
            case VOLUME -> ConditionReason.VolumeUnavailable;
        };
    }

    private static boolean neverHadAVolume(NodePlan node) {
        return node.view()
                .claim()
                .filter(claim -> !VolumeClaims.isLabelled(claim))
                .filter(claim -> claim.getStatus() == null
                        || "Pending".equals(claim.getStatus().getPhase()))
                .isPresent();
    }

    private static List<Growth> failing(ReconcileResult report) {
        return report.growing().stream()
                .filter(growth -> growth.error().isPresent())
                .toList();
    }

    private static Optional<Instant> firstDeadline(List<Growth> volumes) {
        return volumes.stream()
                .flatMap(growth -> growth.error().stream())
                .map(ResizeError::until)
                .min(Comparator.naturalOrder());
    }

    private static Optional<PodWait> waitOf(ReconcileResult report, NodePlan node) {
        return getsNewVolume(node) || node.state() == NodeCondition.State.Member
                ? Optional.empty()
                : node.view().pod().flatMap(pod -> PodWait.of(pod, report.seen(), report.now()));
    }
}
