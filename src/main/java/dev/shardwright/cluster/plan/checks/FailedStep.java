package dev.shardwright.cluster.plan.checks;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.cluster.DynamicSettings;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.List;
import java.util.Optional;

/** The change of Elasticsearch that the plan needs, and that has failed. */
public final class FailedStep {
    private FailedStep() {}

    /** The failure; empty if the plan no longer has such a step. While shards and settings are read, it has no steps. */
    public static Optional<StepFailure> current(Observation seen, Plan plan) {
        boolean reading = seen.elasticsearch().known().flatMap(Known::details).isEmpty();
        return seen.elasticsearch()
                .stepFailure()
                .filter(failure -> reading || failure.isOfOneOf(plan.elasticsearchSteps()));
    }

    /** The problem for the status if Elasticsearch refuses a step of the plan until a user does something. */
    public static Optional<Problem> problem(Observation seen, Plan plan, Remedies remedies) {
        Optional<StepFailure> failure = current(seen, plan);
        if (failure.isEmpty()
                || failure.get().refusal().isEmpty()
                || !failure.get().step().refusalNeedsUser()
                || seen.elasticsearch().pollFailure().isPresent()) {
            return Optional.empty();
        }
        return Optional.of(new Problem(
                ConditionReason.RequestRefused,
                withWayOut(failure.get().message(), failure.get().refusal().get(), remedies)));
    }

    private static Message withWayOut(String cause, ErrorResponse error, Remedies remedies) {
        String text = error.reason() + " " + error.causes();
        if (text.contains("[archived.")) {
            return Message.of(
                    cause,
                    DynamicSettings.removal(
                            "The operator continues when you remove the archived settings",
                            DynamicSettings.ARCHIVED,
                            remedies));
        }
        if (text.contains("cluster read-only")) {
            // If the cluster also has archived settings, Elasticsearch removes them and the block only together.
            return Message.of(
                    cause,
                    DynamicSettings.removal(
                            "The operator continues when you remove the block",
                            List.of("cluster.blocks.read_only", "cluster.blocks.read_only_allow_delete", "archived.*"),
                            remedies));
        }
        if (text.contains("cluster.max_voting_config_exclusions")) {
            return Message.of(
                    cause,
                    remedies.plugin(
                            "The operator continues when you raise that setting, or remove the exclusions of other clients",
                            "es",
                            "DELETE",
                            "/_cluster/voting_config_exclusions?wait_for_removal=false"));
        }
        return Message.of(cause, "Correct this in Elasticsearch. The operator then continues");
    }
}
