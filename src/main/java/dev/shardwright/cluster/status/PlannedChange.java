package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.NodeRole;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.nodes.VolumeReplacement;
import dev.shardwright.cluster.plan.rules.NodeRule;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Whether a cluster is not ready only because the operator restarts or starts its nodes. A new pod does not show why the last
 * one was deleted, so the status carries this from one reconcile to the next.
 */
public final class PlannedChange {
    /** The beginning of the message of Ready during a planned change. */
    static final String BEGINNING = "planned change: ";

    /**
     * How long a planned change still explains missing shards after the last pod has become ready. A pod is ready
     * before its node has opened its shards, and before the next poll.
     */
    private static final Duration RECOVERY = Duration.ofMinutes(1);

    private PlannedChange() {}

    /** Whether a status reports a planned change. One without the field plannedChange does so only for a downtime. */
    public static boolean isIn(ElasticClusterStatus status) {
        return Boolean.TRUE.equals(status.plannedChange())
                || status.conditions().stream().anyMatch(ConditionReason.PlannedDowntime::isOf);
    }

    /** The nodes whose restart is being registered. That makes their pods unready, so a status must record it before. */
    public static List<String> registering(ElasticClusterStatus status) {
        return status.plan().stream()
                .filter(PlannedChange::isRegistering)
                .map(NodePlanStatus::node)
                .toList();
    }

    private static boolean isRegistering(NodePlanStatus entry) {
        return entry.intent() == Intent.Restart
                && Stream.of(NodeRule.RestartNotRegistered, NodeRule.ShutdownInProgress, NodeRule.PartialResultsAllowed)
                        .anyMatch(rule -> rule.name().equals(entry.blockedBy()));
    }

    /** Whether the condition Ready has no other cause. */
    static boolean isOnlyCause(ReconcileResult report) {
        Condition ready = ReadyCondition.of(report).condition();
        return ConditionReason.PlannedDowntime.isOf(ready)
                || (ConditionReason.NodesMissing.isOf(ready) && explains(report));
    }

    static boolean explains(ReconcileResult report) {
        Optional<Condition> before = Conditions.find(report.cluster(), ConditionType.Ready.name());
        if (before.isEmpty() || report.stored().stall().isPresent() || hasLostOldNode(report)) {
            return false;
        }
        boolean continues = isIn(report.cluster().getStatus()) || hadNoCluster(before.get());
        if (!continues && !before.get().getStatus().equals("True")) {
            return false;
        }
        if (report.nodes().missing().isEmpty()) {
            return continues && recovers(report);
        }
        return report.nodes().missing().stream().allMatch(node -> isExpected(node, continues, report));
    }

    /**
     * Whether a planned change explains that the cluster does not serve. During restarts, at most one node may be
     * stopped: the rules stop a second one only if the cluster stays available, so an outage then has another cause.
     */
    static boolean explainsOutage(ReconcileResult report) {
        boolean restarts = report.plan().nodes().stream().anyMatch(node -> node.intent() == Intent.Restart);
        long stopped = report.nodes().missing().stream()
                .filter(node -> !waitsForMaster(node, report))
                .count();
        return explains(report) && (!restarts || stopped <= 1);
    }

    /** When the last node has had enough time to open its shards; empty if the status does not wait for that. */
    static Optional<Instant> deadline(ReconcileResult report) {
        boolean waits = Conditions.find(report.cluster(), ConditionType.Ready.name())
                .filter(ready -> isIn(report.cluster().getStatus()) || hadNoCluster(ready))
                .isPresent();
        if (!waits) {
            return Optional.empty();
        }
        return endOfRecovery(report.seen().pods().stream());
    }

    private static Optional<Instant> endOfRecovery(Stream<Pod> pods) {
        return pods.flatMap(pod -> NodeCondition.changed("Ready", pod).stream())
                .max(Comparator.naturalOrder())
                .map(ready -> ready.plus(RECOVERY));
    }

    /**
     * Whether a node that is to be removed has failed or left before its turn. It is no longer in the spec and does not
     * count as missing, but must run until it is its turn to stop.
     */
    private static boolean hasLostOldNode(ReconcileResult report) {
        return report.plan().nodes().stream()
                .filter(node ->
                        node.intent() == Intent.Remove && !node.isAboutToStop() && node.state() != State.Leaving)
                .map(NodePlan::view)
                .anyMatch(node -> node.fails()
                        || (report.facts().isPresent()
                                && node.pod().isPresent()
                                && node.member().isEmpty()));
    }

    private static boolean hadNoCluster(Condition ready) {
        return Stream.of(ConditionReason.NotFormed, ConditionReason.Hibernating, ConditionReason.Hibernated)
                .anyMatch(reason -> reason.isOf(ready));
    }

    private static boolean recovers(ReconcileResult report) {
        boolean opensShards = report.facts()
                .filter(known -> known.health().initializingShards() > 0)
                .isPresent();
        return opensShards || deadline(report).filter(report.now()::isBefore).isPresent();
    }

    private static boolean isExpected(NodePlan node, boolean continues, ReconcileResult report) {
        if (node.view().fails()) {
            return false;
        }
        Optional<NodePlanStatus> before = report.cluster().getStatus().plan().stream()
                .filter(entry -> entry.node().equals(node.node()))
                .findFirst();
        if (before.isEmpty() || isRestarted(node, before.get()) || getsRequestedVolume(node)) {
            return true;
        }
        return continues && (!before.get().state().equals(State.Member.name()) || waitsForMaster(node, report));
    }

    /**
     * Whether the node is not ready only because another master node restarts, or has just done so. With fewer than
     * three master nodes, the restart of one can leave all others without a master, and so not ready.
     */
    private static boolean waitsForMaster(NodePlan node, ReconcileResult report) {
        List<NodePlan> masters = report.plan().nodes().stream()
                .filter(other -> other.view().roles().contains(NodeRole.MASTER.elasticsearchName()))
                .toList();
        return node.state() == State.Joining
                && masters.size() < 3
                && masters.stream()
                        .anyMatch(master -> master.state() != State.Member
                                ? !master.node().equals(node.node())
                                : endOfRecovery(master.view().pod().stream())
                                        .filter(report.now()::isBefore)
                                        .isPresent());
    }

    /**
     * Whether the node is away because the operator restarts it. The written plan can be some seconds old, so it may
     * still show the rule that blocked the restart. The restart for a deleted claim does not count, because no spec
     * asks for it.
     */
    private static boolean isRestarted(NodePlan node, NodePlanStatus before) {
        if (node.intent() == Intent.Restart) {
            // After the registration, the rules have no facts until the next poll ends. The pod can be unready before.
            boolean isRegistered =
                    isRegistering(before) && node.blockedBy().equals(Optional.of(NodeRule.ClusterStateUnknown));
            return (node.isAboutToStop() || isRegistered) && !node.view().losesVolume();
        }
        return before.intent() == Intent.Restart && node.view().hasBeenMember();
    }

    private static boolean getsRequestedVolume(NodePlan node) {
        return node.replacement()
                .filter(replacement -> replacement.phase() == VolumeReplacement.Phase.DELETE)
                .isPresent();
    }
}
