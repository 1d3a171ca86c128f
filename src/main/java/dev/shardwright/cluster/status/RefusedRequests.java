package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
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

    private static Optional<String> ofPoll(ReconcileResult report) {
        Optional<ServerState> state =
                report.seen().elasticsearch().pollFailure().flatMap(PollFailure::serverState);
        if (state.isEmpty()) {
            return Optional.empty();
        }
        String cause = "Elasticsearch refuses requests, because " + state.get().describe() + ". ";
        if (state.get() == ServerState.LicenseExpired) {
            return Optional.of(
                    cause + "No node restarts until you put a new one into the Secret of spec.license.secretName,"
                            + " or go back to the free one: "
                            + report.commands().es("POST", "/_license/start_basic?acknowledge=true"));
        }
        return Optional.of(cause
                + MORE_MEMORY
                + waiting(report, NodeRule.ClusterStateUnknown)
                        .filter(node -> node.intent() == Intent.Restart
                                && report.nodes().missing().isEmpty())
                        .map(node ->
                                ". The operator cannot check whether a restart is safe. If shards without a replica may be away for its time: "
                                        + restart(report, node))
                        .orElse(""));
    }

    private static Optional<String> ofRegistration(ReconcileResult report) {
        if (report.facts()
                .flatMap(Known::details)
                .filter(details -> details.shutdowns() instanceof Shutdowns.Refused)
                .isEmpty()) {
            return Optional.empty();
        }
        return waiting(report, NodeRule.RestartNotRegistered)
                .or(() -> waiting(report, NodeRule.RemovalNotRegistered))
                .map(node -> node.node() + ": " + node.message() + ". " + MORE_MEMORY + ": that change does not wait"
                        + (node.intent() == Intent.Restart
                                ? ". All other rules allow this restart, so you can also run " + restart(report, node)
                                : ""));
    }

    private static Optional<NodePlan> waiting(ReconcileResult report, NodeRule rule) {
        return report.plan().nodes().stream()
                .filter(node -> node.blockedBy().equals(Optional.of(rule))
                        && !node.view().losesVolume())
                .min(Comparator.comparing(node -> node.view().isMasterEligible()));
    }

    private static String restart(ReconcileResult report, NodePlan node) {
        return report.commands().kubectl("delete pod " + node.node());
    }
}
