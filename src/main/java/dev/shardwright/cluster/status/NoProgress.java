package dev.shardwright.cluster.status;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.checks.MasterMajority;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The last cause of Stalled: nothing else is known to be wrong, but the cluster comes no closer to its spec. */
final class NoProgress {
    /**
     * The limit is a little shorter than a quarter of an hour, so that the status says it before that time has passed.
     */
    static final Duration LIMIT = Duration.ofMinutes(14);

    private static final int MOST_NODES = 2;

    private NoProgress() {}

    static boolean wasFound(ReconcileResult report) {
        return Stream.of(ConditionReason.NoProgress, ConditionReason.ShardsNotAllocated)
                .anyMatch(reason ->
                        report.stored().found(StatusCheck.Standstill, reason).isPresent());
    }

    static Stream<Finding> of(ReconcileResult report) {
        if (report.lastProgress().isEmpty()) {
            return Stream.empty();
        }
        LastProgress last = report.lastProgress().get();
        Optional<Finding> reported = report.stored().found(StatusCheck.Standstill, ConditionReason.ShardsNotAllocated);
        if (reported.isPresent() && !report.now().isBefore(last.deadline()) && readsShards(report)) {
            return reported.stream();
        }
        return Stream.of(diagnosis(
                report,
                Finding.CLUSTER,
                last.deadline(),
                "no progress for " + last.limit().toMinutes() + " minutes"));
    }

    /** After a step or a start of the operator, shards and their explanation must first be read again. */
    private static boolean readsShards(ReconcileResult report) {
        boolean reading = report.seen().elasticsearch().pollFailure().isEmpty()
                && (report.facts().isEmpty() || ChangeProgress.isBlocked(report, Set.of(NodeRule.ClusterStateUnknown)));
        return reading || (isAboutShards(report) && explanation(report).isEmpty());
    }

    /**
     * All that is known about a wait, the most likely cause first.
     *
     * @param verdict why it needs a user
     */
    static Finding diagnosis(ReconcileResult report, String subject, Instant deadline, String verdict) {
        ClusterCondition reconciling = ClusterStatusFactory.reconciling(report);
        Remedies remedies = report.remedies();
        List<Message> parts = new ArrayList<>();
        report.doubt().map(MasterMajority::message).map(Message::of).ifPresent(parts::add);
        report.nodes().away().stream()
                .flatMap(node -> ownCause(node, report).stream())
                .limit(MOST_NODES)
                .map(Message::of)
                .forEach(parts::add);
        boolean knowsCause = !parts.isEmpty();
        if (report.plan().bootstrap().state() != BootstrapStatus.State.Complete) {
            parts.add(Message.of(report.plan().bootstrap().message()));
        }
        if (report.facts().isEmpty()) {
            report.seen()
                    .elasticsearch()
                    .pollFailure()
                    .map(failure -> Message.of(withoutAnswer(failure, knowsCause)))
                    .ifPresent(parts::add);
        }
        if (recoveriesStandStill(report)) {
            parts.add(Message.of(
                    "shards are being recovered or moved, but nothing is copied",
                    remedies.plugin("To find their nodes", "es", "GET", "/_cat/recovery?active_only&v")));
        } else if (ChangeProgress.waitsForShards(report)) {
            parts.add(explanation(report)
                    .map(shard -> shard.message(remedies))
                    .orElse(Message.of("shards are not assigned", AllocationExplanation.command(remedies))));
        }
        if (report.isRed()) {
            parts.add(Message.of("the cluster is red"));
        }
        report.nodes().away().stream()
                .filter(node -> !node.blockedBy().equals(Optional.of(NodeRule.ShutdownInProgress)))
                .findFirst()
                .map(node -> whereToLook(node, remedies))
                .ifPresent(parts::add);
        if (reconciling.isTrue()) {
            parts.add(reconciling.message());
        }
        if (parts.isEmpty()) {
            parts.add(ReadyCondition.of(report).message());
        }
        // A long message loses its middle.
        parts.add(1, Message.of(verdict));
        return new Finding(
                isAboutShards(report) ? ConditionReason.ShardsNotAllocated : ConditionReason.NoProgress,
                subject,
                deadline,
                Message.join("; ", parts));
    }

    /** If a node is away, its shards are only a consequence. */
    private static boolean isAboutShards(ReconcileResult report) {
        return ChangeProgress.waitsForShards(report) && report.nodes().away().isEmpty();
    }

    private static boolean recoveriesStandStill(ReconcileResult report) {
        return report.facts().filter(Known::recoveriesStandStill).isPresent();
    }

    private static Optional<AllocationExplanation> explanation(ReconcileResult report) {
        return report.facts().flatMap(Known::explanation);
    }

    /** What its host or the node itself says about its absence. */
    private static Optional<String> ownCause(NodePlan node, ReconcileResult report) {
        return node.view()
                .pod()
                .flatMap(pod -> NodeCondition.isOnSilentHost(pod)
                        ? Optional.of(
                                node.node() + ": its host " + pod.getSpec().getNodeName()
                                        + " does not report. Start it again, or see docs/hosts.md")
                        : report.seen()
                                .elasticsearch()
                                .ownAnswerOf(pod)
                                .filter(answer -> !answer.health().explanation().isEmpty())
                                .map(answer -> node.node() + " " + answer.text()));
    }

    private static String withoutAnswer(ElasticsearchFacts.PollFailure failure, boolean knowsCause) {
        return ShortText.clause(ConditionMessages.of(failure))
                + (failure.problem() == FailureKind.NO_MASTER && !knowsCause
                        ? ". A majority of the master nodes must run on volumes with the cluster state, and reach each other"
                                + " on port 9300"
                        : "");
    }

    private static Message whereToLook(NodePlan node, Remedies remedies) {
        return switch (node.state()) {
            case Absent ->
                Message.of(
                        node.node() + " has no pod",
                        remedies.kubectl(
                                "To see the events of its StatefulSet",
                                "describe",
                                "statefulset",
                                Names.statefulSet(remedies.cluster(), node.pool())));
            case Joining ->
                Message.of(
                        node.node() + " does not join the cluster",
                        remedies.kubectl("To see its log", "logs", node.node()));
            default ->
                Message.of(
                        node.node() + " is not available",
                        remedies.kubectl("To see its state and events", "describe", "pod", node.node()));
        };
    }
}
