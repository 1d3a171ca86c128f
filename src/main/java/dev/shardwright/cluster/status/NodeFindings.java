package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.MaxMapCount;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.PrepareResult;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.resources.pod.ReadinessProbe;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Nodes that do not start, do not become ready, elect no master, or start without memory mapping. */
final class NodeFindings {

    /** If kept volumes do not lead to an elected master within this time, waiting does not help. */
    private static final Duration INSPECTION = Duration.ofMinutes(5);

    /** A node that has joined the cluster is normally ready some seconds later. */
    private static final Duration READINESS = Duration.ofMinutes(2);

    private NodeFindings() {}

    static Stream<Finding> keptVolumes(ReconcileResult report) {
        List<NodePlan> masters = report.plan().nodes().stream()
                .filter(node -> node.view().isMasterEligible())
                .toList();
        if (report.plan().bootstrap().reason() != ConditionReason.InspectingVolumes
                || masters.stream().anyMatch(node -> NodeStarts.isStarting(node, report))) {
            return Stream.empty();
        }
        return Timestamps.parse(report.cluster().getMetadata().getCreationTimestamp()).stream()
                .map(created -> new Finding(
                        ConditionReason.KeptVolumesWithoutMaster,
                        Finding.CLUSTER,
                        endOfInspection(created, masters, report),
                        report.plan().bootstrap().message()
                                + ". If the earlier resource never became ready, its volumes hold no data: delete this"
                                + " resource and its volume claims, and apply it again. Otherwise restore all"
                                + " volumes of its master nodes"));
    }

    /** After a slow start, the election still gets its time. A restart of the operator gives it none. */
    private static Instant endOfInspection(Instant created, List<NodePlan> masters, ReconcileResult report) {
        if (report.stored().wasFound(StatusCheck.KeptVolumes, Finding.CLUSTER)) {
            return Finding.AT_ONCE;
        }
        Stream<Instant> elections = masters.stream()
                .flatMap(node -> node.view().pod().flatMap(report.seen().elasticsearch()::ownAnswerOf).stream())
                .map(answer -> answer.since().plus(Outage.LIMIT));
        return Stream.concat(Stream.of(created.plus(INSPECTION)), elections)
                .max(Comparator.naturalOrder())
                .orElseThrow();
    }

    static Stream<Finding> election(ReconcileResult report, boolean isLost) {
        return report.doubt().filter(doubt -> doubt.certain() == isLost).stream()
                .map(doubt -> Finding.now(
                        isLost ? ConditionReason.CannotElectMaster : ConditionReason.ElectionPending,
                        Finding.CLUSTER,
                        doubt.message()));
    }

    static Stream<Finding> failing(ReconcileResult report) {
        Set<String> failing = Stream.concat(report.nodes().missing().stream(), neededBeforeRemoval(report))
                .filter(n -> n.state() == NodeCondition.State.Failing || runsBesideFailingContainer(report, n))
                .filter(n -> !KubernetesWaits.mayStillStart(report, n))
                .map(NodePlan::node)
                .collect(Collectors.toSet());
        return Finding.ofNodes(
                report,
                ConditionReason.NodesFailing,
                node -> failing.contains(node.node()) ? Optional.of(Finding.AT_ONCE) : Optional.empty(),
                ConditionMessages::of);
    }

    /** A restart of the operator loses the times, but not what the status already says. */
    static Stream<Finding> unready(ReconcileResult report) {
        // In a read-only cluster, the cause can be a registration that nobody can read or remove.
        if (report.plan().readOnly()) {
            return Stream.empty();
        }
        boolean reported = report.stored()
                .found(StatusCheck.UnreadyNode, ConditionReason.NodesNotReady)
                .isPresent();
        return Finding.ofNodes(
                report,
                ConditionReason.NodesNotReady,
                node -> {
                    Instant since = report.unreadySince().get(node.node());
                    if (since == null
                            || !report.nodes().missing().contains(node)
                            || node.view().isKeptUnreadyByOthers()) {
                        return Optional.empty();
                    }
                    return Optional.of(reported ? Finding.AT_ONCE : since.plus(READINESS));
                },
                nodes -> ConditionMessages.unready(nodes, report));
    }

    static Stream<Finding> withoutMemoryMapping(ReconcileResult report) {
        List<String> hosts = report.seen().pods().stream()
                .filter(PrepareResult::lacksMemoryMapping)
                .map(pod -> pod.getSpec().getNodeName())
                .distinct()
                .sorted()
                .toList();
        if (hosts.isEmpty()) {
            return Stream.empty();
        }
        return Finding.advice(Stream.of(Message.of(
                "vm.max_map_count was below " + MaxMapCount.NEEDED + " on " + ShortList.of(hosts)
                        + ", so the nodes there run without memory mapping: reads are slower, and they cannot hold"
                        + " indices with index.store.type mmapfs or hybridfs",
                "Set it to " + MaxMapCount.RECOMMENDED + " on these hosts. Or set spec.kernel.maxMapCount.mode: to"
                        + " InitContainer if the namespace now allows privileged pods, or to DisableMmap to accept this"
                        + " on all nodes",
                report.remedies().plugin("When the hosts have the value, restart the nodes one by one", "restart"))));
    }

    /** Without a master or a primary shard, no node is removed, and the one that is down may have what is missing. */
    private static Stream<NodePlan> neededBeforeRemoval(ReconcileResult report) {
        if (report.hibernates() || (report.facts().isPresent() && !report.isRed())) {
            return Stream.empty();
        }
        return report.plan().nodes().stream()
                .filter(n -> n.intent() == NodePlanStatus.Intent.Remove
                        && n.blockedBy().isPresent());
    }

    private static boolean runsBesideFailingContainer(ReconcileResult report, NodePlan node) {
        return (node.state() == NodeCondition.State.Unready || node.state() == NodeCondition.State.Joining)
                && report.seen()
                        .pod(node.node())
                        .filter(pod -> NodeCondition.hasFailingContainer(pod)
                                || (node.intent() == NodePlanStatus.Intent.Keep && ReadinessProbe.neverSucceeds(pod)))
                        .isPresent();
    }
}
