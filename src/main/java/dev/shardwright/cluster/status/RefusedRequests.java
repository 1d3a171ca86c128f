package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** Elasticsearch answers, but refuses what the operator needs, and only a user can end that. */
final class RefusedRequests {
    /**
     * How long Elasticsearch may be overloaded before that needs a user. A garbage collection ends a short overload.
     */
    private static final Duration OVERLOAD = Duration.ofSeconds(40);

    private static final String MORE_MEMORY = "Reduce the load, or raise the memory or the heap of the pool";

    private RefusedRequests() {}

    static boolean isOfLicense(PollFailure failure) {
        return failure.serverState().equals(Optional.of(ServerState.LicenseExpired));
    }

    static Stream<Finding> of(ReconcileResult report) {
        Instant deadline = report.seen()
                .elasticsearch()
                .pollFailure()
                .filter(failure -> failure.serverState().isPresent() && !isOfLicense(failure))
                .map(failure -> failure.since().plus(OVERLOAD))
                .orElse(Finding.AT_ONCE);
        return Stream.concat(
                ofPoll(report).stream()
                        .map(message ->
                                new Finding(ConditionReason.RequestsRefused, Finding.CLUSTER, deadline, message)),
                ofRegistration(report).stream()
                        .map(message -> Finding.now(ConditionReason.RequestsRefused, Finding.CLUSTER, message)));
    }

    private static Optional<Message> ofPoll(ReconcileResult report) {
        Optional<ServerState> state =
                report.seen().elasticsearch().pollFailure().flatMap(PollFailure::serverState);
        if (state.isEmpty()) {
            return Optional.empty();
        }
        String cause = "Elasticsearch refuses requests, because " + state.get().describe();
        if (state.get() == ServerState.LicenseExpired) {
            return Optional.of(Message.of(
                    cause,
                    "No node restarts until you put a new one into the Secret of spec.license.secretName",
                    report.remedies()
                            .plugin(
                                    "Or go back to the free license, which turns paid features off",
                                    "es",
                                    "POST",
                                    "/_license/start_basic?acknowledge=true")));
        }
        Message message = Message.of(cause, MORE_MEMORY);
        return Optional.of(waiting(report, NodeRule.ClusterStateUnknown)
                .filter(node -> node.intent() == Intent.Restart
                        && report.nodes().missing().isEmpty())
                .map(node -> message.withAdvice("The operator cannot check whether a restart is safe")
                        .withRemedy(restart(
                                "To restart a node, if shards without a replica may be away for that time",
                                report,
                                node)))
                .orElse(message));
    }

    private static Optional<Message> ofRegistration(ReconcileResult report) {
        if (report.facts()
                .flatMap(Known::details)
                .filter(details -> details.shutdowns() instanceof Shutdowns.Refused)
                .isEmpty()) {
            return Optional.empty();
        }
        return waiting(report, NodeRule.RestartNotRegistered)
                .or(() -> waiting(report, NodeRule.RemovalNotRegistered))
                .map(node -> {
                    Message message = node.content()
                            .withCause(cause -> node.node() + ": " + cause)
                            .withAdvice(MORE_MEMORY + ": that change does not wait");
                    return node.intent() == Intent.Restart
                            ? message.withRemedy(restart(
                                    "All other rules allow this restart, so you can also delete the pod", report, node))
                            : message;
                });
    }

    private static Optional<NodePlan> waiting(ReconcileResult report, NodeRule rule) {
        return report.plan().nodes().stream()
                .filter(node -> node.blockedBy().equals(Optional.of(rule))
                        && !node.view().losesVolume())
                .min(Comparator.comparing(node -> node.view().isMasterEligible()));
    }

    private static Remedy restart(String description, ReconcileResult report, NodePlan node) {
        return report.remedies().kubectl(description, "delete", "pod", node.node());
    }
}
