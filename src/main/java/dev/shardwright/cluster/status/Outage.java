package dev.shardwright.cluster.status;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds outages that nothing is about to end, so that the status does not say "No action needed" for them. A formed
 * cluster that does not serve, or has lost a member, needs a user unless something is under way that ends this. The
 * rule needs no cause, and no edit of the spec gives more time.
 */
final class Outage {

    /**
     * How long an outage may last with nothing under way before it needs a user. Probes and polls need up to another
     * minute to notice it.
     */
    static final Duration LIMIT = Duration.ofMinutes(1);

    /**
     * The limit if only the operator's login or TLS connection fails. A changed password or certificate needs up to two
     * minutes to reach the nodes, which serve meanwhile.
     */
    private static final Duration FOR_CREDENTIALS = Duration.ofMinutes(3);

    private static final Set<FailureKind> OF_CREDENTIALS =
            Set.of(FailureKind.TLS, FailureKind.UNAUTHORIZED, FailureKind.FORBIDDEN);

    private Outage() {}

    /** What is down while nothing is under way for it: the cluster, and nodes. */
    static Set<String> unattended(ReconcileResult report) {
        if (!mustServe(report)) {
            return Set.of();
        }
        if (report.facts().isEmpty()) {
            return awaitsMajority(report) ? Set.of() : Set.of(Finding.CLUSTER);
        }
        Set<String> subjects = report.nodes().missing().stream()
                .filter(node ->
                        node.view().hasBeenMember() && node.view().member().isEmpty())
                .filter(node -> !returns(node, report))
                .map(NodePlan::node)
                .collect(Collectors.toCollection(TreeSet::new));
        if (report.isRed()
                && !report.awaitsData()
                && formerMembers(report).noneMatch(node -> node.view().holdsShards() && returns(node, report))
                && !ShardFindings.recoversPrimaries(report)) {
            subjects.add(Finding.CLUSTER);
        }
        return subjects;
    }

    /**
     * The finding for outages with nothing under way, and when it is due. One that the status already has is due at
     * once, because a restart of the operator loses the times.
     */
    static Stream<Finding> lasting(ReconcileResult report) {
        boolean refusesLogin = report.seen()
                .elasticsearch()
                .pollFailure()
                .filter(failure -> OF_CREDENTIALS.contains(failure.problem()))
                .isPresent();
        Duration limit = refusesLogin && report.nodes().missing().isEmpty() ? FOR_CREDENTIALS : LIMIT;
        return report.unattendedSince().entrySet().stream()
                .map(down -> report.stored().wasFound(StatusCheck.UnexplainedOutage, down.getKey())
                        ? Finding.AT_ONCE
                        : down.getValue().plus(limit).plus(lateness(report)))
                .min(Comparator.naturalOrder())
                .map(deadline -> NoProgress.diagnosis(
                        report,
                        String.join(",", new TreeSet<>(report.unattendedSince().keySet())),
                        deadline,
                        "nothing is under way that would end this"))
                .stream();
    }

    /**
     * The time that is added to the limit for a slow master: that since its last answer. Such a master reports late
     * that a node or a shard is back.
     */
    private static Duration lateness(ReconcileResult report) {
        return report.facts()
                .filter(known -> known.pace().extraAge().isPositive())
                .map(known -> Duration.between(known.at(), report.now()))
                .orElse(Duration.ZERO);
    }

    /** What clients notice now. A node that is about to return to a cluster that serves is left out. */
    static Stream<Finding> current(ReconcileResult report) {
        if (report.isStandby()) {
            return Stream.empty();
        }
        if (report.awaitsData() && !report.hibernates()) {
            return Stream.of(Finding.now(
                    ConditionReason.Recovering,
                    Finding.CLUSTER,
                    report.cluster().getSpec().restoreFrom() == null
                            ? "the Services open when it is known that this cluster replaces no lost one"
                            : "the Services open when the data of spec.restoreFrom is back"));
        }
        if (!mustServe(report)) {
            return Stream.empty();
        }
        boolean serves =
                report.facts().isPresent() && !report.isRed() && report.nodes().hasNodeForClients();
        if (serves && (unattended(report).isEmpty() || PlannedChange.explains(report))) {
            return Stream.empty();
        }
        return Stream.of(Finding.now(
                PlannedChange.isOnlyCause(report) ? ConditionReason.PlannedDowntime : ConditionReason.Disrupted,
                Finding.CLUSTER,
                ReadyCondition.of(report).message()));
    }

    /**
     * Whether the cluster is expected to serve: it has formed, and neither hibernates nor is taken over. During a
     * takeover, the operator does not see whether the other nodes start, and the command reports that.
     */
    private static boolean mustServe(ReconcileResult report) {
        return report.plan().bootstrap().state() == BootstrapStatus.State.Complete
                && report.plan().bootstrap().problem().isEmpty()
                && !report.hibernates()
                && !report.plan().takesOver();
    }

    /**
     * Whether a master node is returning that the majority needs. One that starts explains no outage if a majority of
     * them runs already.
     */
    private static boolean awaitsMajority(ReconcileResult report) {
        List<NodePlan> masters = formerMembers(report)
                .filter(node -> node.view().isMasterEligible())
                .toList();
        long running = masters.stream()
                .filter(node -> node.view().pod().isPresent() && !returns(node, report))
                .count();
        return 2 * running <= masters.size() && masters.stream().anyMatch(node -> returns(node, report));
    }

    /**
     * The nodes that have been members of the cluster. A new node has neither a vote nor a shard, so its start ends no
     * outage.
     */
    private static Stream<NodePlan> formerMembers(ReconcileResult report) {
        return report.plan().nodes().stream().filter(node -> node.view().hasBeenMember());
    }

    /**
     * Whether the node is on its way back into the cluster. No time is checked here, because the waits for a host, a
     * volume, an image or a start have deadlines of their own.
     */
    private static boolean returns(NodePlan node, ReconcileResult report) {
        Optional<Pod> pod = node.view().pod().filter(found -> !NodeCondition.isOnSilentHost(found));
        return KubernetesWaits.getsNewVolume(node)
                || switch (node.state()) {
                    case Leaving, Scheduling, Starting, Failing -> pod.isPresent();
                    case Joining -> pod.filter(found -> starts(found, report)).isPresent();
                    case Absent, Unready, Member -> false;
                };
    }

    /**
     * Whether the node in this pod is still starting. If the status already reports its outage, it counts as starting
     * only with an answer of its own: after a restart of the operator, it must first be asked again whether its start
     * is over.
     */
    private static boolean starts(Pod pod, ReconcileResult report) {
        ElasticsearchFacts facts = report.seen().elasticsearch();
        boolean wasFound = Stream.of(Finding.CLUSTER, pod.getMetadata().getName())
                .anyMatch(subject -> report.stored().wasFound(StatusCheck.UnexplainedOutage, subject));
        return !NodeCondition.hasEndedItsStart(pod, facts)
                && (!wasFound || facts.ownAnswerOf(pod).isPresent());
    }
}
