package dev.shardwright.cluster.status;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Ready: every node in the spec is in the cluster, and the cluster answers and is not red. */
final class ReadyCondition {
    /** The failures of requests to a node that stops or starts. */
    private static final Set<FailureKind> WHILE_STARTING = Set.of(
            FailureKind.NO_ENDPOINT,
            FailureKind.UNREACHABLE,
            FailureKind.TIMED_OUT,
            FailureKind.NO_MASTER,
            FailureKind.UNAVAILABLE);

    private ReadyCondition() {}

    static ClusterCondition of(ReconcileResult report) {
        if (report.plan().bootstrap().problem().isPresent()) {
            return condition(
                    report, ConditionReason.Stopped, report.plan().bootstrap().message());
        }
        Optional<Known> facts = report.facts();
        if (report.plan().bootstrap().state() != BootstrapStatus.State.Complete) {
            return condition(
                    report,
                    ConditionReason.NotFormed,
                    ConditionMessages.withMissing(
                            report, Message.of(report.plan().bootstrap().message())));
        }
        if (report.hibernates()) {
            return condition(
                    report,
                    report.isHibernated() ? ConditionReason.Hibernated : ConditionReason.Hibernating,
                    "spec.hibernate is true: the nodes " + (report.isHibernated() ? "are" : "are being")
                            + " stopped, and their volumes are kept");
        }
        if (report.plan().takesOver()) {
            return condition(report, ConditionReason.TakingOver, TakeoverProgress.of(report));
        }
        if (facts.isEmpty()) {
            return withoutAnswer(report);
        }
        if (report.awaitsData()) {
            return condition(
                    report,
                    report.isStandby() ? ConditionReason.Standby : ConditionReason.Recovering,
                    ConditionMessages.withMissing(report, report.additions().progress(report.cluster())));
        }
        if (facts.get().health().status() == ClusterHealth.Status.RED) {
            return red(report, facts.get());
        }
        if (!report.nodes().missing().isEmpty()) {
            return condition(
                    report,
                    ConditionReason.NodesMissing,
                    Message.join(
                                    "; " + report.nodes().members() + " of "
                                            + report.nodes().wanted() + " nodes are in the cluster" + oldNodes(report)
                                            + "; health ",
                                    List.of(
                                            ConditionMessages.of(report.nodes().missing()),
                                            ConditionMessages.of(facts.get(), report.remedies())))
                            .withCause(
                                    cause -> (PlannedChange.explains(report) ? PlannedChange.BEGINNING : "") + cause));
        }
        Optional<Message> handover = HandoverMessages.ready(report);
        if (handover.isPresent()) {
            return condition(report, ConditionReason.Handover, handover.get());
        }
        return condition(
                report,
                ConditionReason.AllNodesReady,
                (report.nodes().members() == 1
                                ? "the node is"
                                : "all " + report.nodes().members() + " nodes are") + " in the cluster; "
                        + ConditionMessages.of(facts.get(), report.remedies()).cause()
                        + ConditionMessages.restoring(report)
                        + ConditionMessages.blockedWrites(facts.get(), report)
                                .map(why -> "; Elasticsearch refuses writes: see the condition Stalled")
                                .orElse(""));
    }

    private static ClusterCondition withoutAnswer(ReconcileResult report) {
        Optional<PollFailure> failure = report.seen().elasticsearch().pollFailure();
        if (failure.map(f -> WHILE_STARTING.contains(f.problem())).orElse(true)
                && PlannedChange.explainsOutage(report)) {
            return downtime(report, "the cluster does not answer");
        }
        String why = failure.map(ConditionMessages::of).orElse("the operator has no answer from Elasticsearch yet");
        return condition(
                report,
                failure.map(ReadyCondition::reason).orElse(ConditionReason.WaitingForElasticsearch),
                ConditionMessages.withMissing(report, Message.of(why)));
    }

    private static ClusterCondition red(ReconcileResult report, Known facts) {
        if (PlannedChange.explainsOutage(report)) {
            return downtime(report, "some shards are not available");
        }
        ConditionReason reason =
                facts.health().lacksShards() ? ConditionReason.HealthRed : ConditionReason.StateNotRecovered;
        return condition(
                report, reason, ConditionMessages.withMissing(report, ConditionMessages.of(facts, report.remedies())));
    }

    private static ClusterCondition downtime(ReconcileResult report, String effect) {
        Message missing = report.nodes().missing().isEmpty()
                ? Message.of("the nodes have started and open their shards")
                : ConditionMessages.of(report.nodes().missing());
        return condition(
                report,
                ConditionReason.PlannedDowntime,
                missing.withCause(cause -> PlannedChange.BEGINNING + cause + "; meanwhile, " + effect));
    }

    private static ConditionReason reason(PollFailure pollFailure) {
        return switch (pollFailure.problem()) {
            case NO_ENDPOINT, UNREACHABLE -> ConditionReason.Unreachable;
            case TIMED_OUT -> ConditionReason.TimedOut;
            case NO_MASTER -> ConditionReason.NoMaster;
            case TLS -> ConditionReason.CertificateNotTrusted;
            case UNAUTHORIZED, FORBIDDEN ->
                RefusedRequests.isOfLicense(pollFailure)
                        ? ConditionReason.LicenseExpired
                        : ConditionReason.Unauthorized;
            case BUSY -> ConditionReason.Overloaded;
            case UNAVAILABLE, SERVER_ERROR, UNEXPECTED, MALFORMED, BLOCKED -> ConditionReason.UnexpectedAnswer;
        };
    }

    private static ClusterCondition condition(ReconcileResult report, ConditionReason reason, String message) {
        return condition(report, reason, Message.of(message));
    }

    private static ClusterCondition condition(ReconcileResult report, ConditionReason reason, Message message) {
        return ClusterCondition.of(report, ConditionType.Ready, reason, message);
    }

    private static String oldNodes(ReconcileResult report) {
        long old = report.plan().nodes().stream()
                .filter(node -> node.intent() == NodePlanStatus.Intent.Remove
                        && node.view().isUp())
                .count();
        return old == 0 ? "" : ", besides " + old + " to be removed";
    }
}
