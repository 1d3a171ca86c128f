package dev.shardwright.cluster.plan.rules;

import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import dev.shardwright.cluster.plan.context.PlanContext;
import java.util.Optional;

/** Describes what a node waits for while the change of Elasticsearch that a rule needs has no effect yet. */
final class PendingStep {
    private PendingStep() {}

    /**
     * @param notDone the beginning of the message if a request has failed
     * @param underWay the message if no request has failed
     */
    static String describe(PlanContext s, String notDone, String underWay) {
        Optional<StepFailure> failure = s.seen().elasticsearch().stepFailure();
        if (failure.isEmpty()) {
            return underWay;
        }
        return failure.get().refusal().isPresent()
                ? notDone + ", because Elasticsearch refuses a request: see the condition Stalled"
                : notDone + ", because a request to Elasticsearch has failed";
    }
}
