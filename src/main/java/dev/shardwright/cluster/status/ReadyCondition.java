package dev.shardwright.cluster.status;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.PollFailure;
import dev.shardwright.elasticsearch.cluster.ClusterHealth;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Optional;

/** Ready: every node in the spec is in the cluster, and the cluster answers and is not red. */
final class ReadyCondition {
    private ReadyCondition() {}

    static Condition of(ReconcileResult report) {
        if (report.plan().bootstrap().problem().isPresent()) {
            return condition(
                    report, ConditionReason.Stopped, report.plan().bootstrap().message());
        }
        Optional<Known> facts = report.facts();
        if (report.plan().bootstrap().state() != BootstrapStatus.State.Complete) {
            return condition(
                    report,
                    ConditionReason.NotFormed,
                    report.plan().bootstrap().message() + ConditionMessages.missing(report));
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
            Optional<PollFailure> pollFailure = report.seen().elasticsearch().pollFailure();
            return condition(
                    report,
                    pollFailure.map(ReadyCondition::reason).orElse(ConditionReason.WaitingForElasticsearch),
                    pollFailure.map(ConditionMessages::of).orElse("the operator has no answer from Elasticsearch yet")
                            + ConditionMessages.missing(report));
        }
        if (facts.get().health().status() == ClusterHealth.Status.RED) {
            ConditionReason reason =
                    facts.get().health().lacksShards() ? ConditionReason.HealthRed : ConditionReason.StateNotRecovered;
            return condition(report, reason, ConditionMessages.of(facts.get()) + absent(report));
        }
        if (!report.missing().isEmpty()) {
            return condition(
                    report,
                    ConditionReason.NodesMissing,
                    report.members() + " of " + report.wanted() + " nodes are in the cluster; "
                            + ConditionMessages.of(report.missing()) + "; health " + ConditionMessages.of(facts.get()));
        }
        return condition(
                report,
                ConditionReason.AllNodesReady,
                "all " + report.wanted() + " nodes are in the cluster; " + ConditionMessages.of(facts.get())
                        + ConditionMessages.blockedWrites(facts.get())
                                .map(why -> "; Elasticsearch refuses writes: see the condition Stalled")
                                .orElse(""));
    }

    private static String absent(ReconcileResult report) {
        return report.missing().isEmpty()
                ? ""
                : "; nodes not in the cluster: " + ConditionMessages.of(report.missing());
    }

    private static ConditionReason reason(PollFailure pollFailure) {
        return switch (pollFailure.problem()) {
            case NO_ENDPOINT, UNREACHABLE -> ConditionReason.Unreachable;
            case TIMED_OUT -> ConditionReason.TimedOut;
            case NO_MASTER -> ConditionReason.NoMaster;
            case TLS -> ConditionReason.CertificateNotTrusted;
            case UNAUTHORIZED, FORBIDDEN -> ConditionReason.Unauthorized;
            case BUSY -> ConditionReason.Overloaded;
            case UNAVAILABLE, SERVER_ERROR, UNEXPECTED, MALFORMED -> ConditionReason.UnexpectedAnswer;
        };
    }

    private static Condition condition(ReconcileResult report, ConditionReason reason, String message) {
        return ClusterConditions.of(report, ConditionType.Ready, reason, message);
    }
}
