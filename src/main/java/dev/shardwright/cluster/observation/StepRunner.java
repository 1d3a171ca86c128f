package dev.shardwright.cluster.observation;

import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import dev.shardwright.elasticsearch.answer.Reply.Failure;
import dev.shardwright.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.elasticsearch.cluster.ElasticsearchStep;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Runs the requested steps for one cluster. */
final class StepRunner {
    private static final Logger LOG = Logger.getLogger(StepRunner.class);

    private final String cluster;
    private final InstantSource clock;
    private final Set<Class<?>> failing = new HashSet<>(); // kinds of steps, so that each is logged once

    /** @param cluster namespace and name, for the log */
    StepRunner(String cluster, InstantSource clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /**
     * Runs them in order, up to the first that fails.
     *
     * @return why it failed; empty if all succeeded
     */
    Optional<StepFailure> run(List<ElasticsearchStep> steps, Supplier<ElasticsearchApi> api) {
        for (ElasticsearchStep step : steps) {
            Optional<String> failure = failureOf(step, api);
            if (failure.isPresent()) {
                String message = named(step) + " failed: " + failure.get();
                if (failing.add(step.getClass())) {
                    LOG.infof("%s: %s", cluster, message);
                }
                return Optional.of(new StepFailure(message, clock.instant()));
            }
            failing.remove(step.getClass());
            LOG.infof("%s: %s", cluster, named(step));
        }
        return Optional.empty();
    }

    private Optional<String> failureOf(ElasticsearchStep step, Supplier<ElasticsearchApi> api) {
        try {
            return step.execute(api.get()) instanceof Failure<?> failure
                    ? Optional.of(failure.message())
                    : Optional.empty();
        } catch (RuntimeException | Error e) {
            LOG.errorf(e, "internal error while changing Elasticsearch cluster %s", cluster);
            return Optional.of("internal error in the operator (" + e.getClass().getSimpleName() + ").");
        }
    }

    private static String named(ElasticsearchStep step) {
        return switch (step) {
            case ElasticsearchStep.Drain drain ->
                drain.nodes().isEmpty() ? "Ending all drains" : "Draining " + new TreeSet<>(drain.nodes());
            case ElasticsearchStep.SetAwareness awareness ->
                awareness.attributes().isEmpty()
                        ? "Allowing copies of a shard on one host"
                        : "Keeping copies of a shard on different hosts";
            case ElasticsearchStep.ExcludeFromVoting exclusion -> "Excluding from voting: " + exclusion.node();
            case ElasticsearchStep.ClearVotingExclusions clear -> "Clearing voting exclusions";
            case ElasticsearchStep.RegisterRestart restart -> "Registering a restart";
            case ElasticsearchStep.ForgetShutdown forget -> "Removing the registration of a restart";
        };
    }
}
