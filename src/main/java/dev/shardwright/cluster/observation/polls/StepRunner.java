package dev.shardwright.cluster.observation.polls;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Outcome.Refused;
import dev.shardwright.base.elasticsearch.answer.Reply.Answer;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.cluster.observation.ElasticsearchFacts.StepFailure;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the requested steps for one cluster. */
final class StepRunner {
    private static final Logger LOG = LoggerFactory.getLogger(StepRunner.class);

    /**
     * The pause before a refused step is sent again. Only a user ends a refusal, and each attempt is a task of the
     * elected master.
     */
    private static final Duration PAUSE_AFTER_REFUSAL = Duration.ofSeconds(10);

    private final String cluster;
    private final InstantSource clock;
    private final Map<Class<?>, StepFailure> failing = new HashMap<>(); // by kind of step, so that each is logged once

    /** @param cluster namespace and name, for the log */
    StepRunner(String cluster, InstantSource clock) {
        this.cluster = cluster;
        this.clock = clock;
    }

    /**
     * Runs them in order, up to the first that fails. After a refusal, registrations are still removed: the refusal lasts,
     * and they keep pods unready.
     *
     * @return why it failed; empty if all succeeded
     */
    Optional<StepFailure> run(List<ElasticsearchStep> steps, Supplier<ElasticsearchApi> api) {
        Optional<StepFailure> first = Optional.empty();
        for (ElasticsearchStep step : steps) {
            if (first.isEmpty()) {
                first = run(step, api);
            } else if (first.get().refusal().isPresent() && step instanceof ElasticsearchStep.ForgetShutdown) {
                run(step, api);
            }
        }
        return first;
    }

    private Optional<StepFailure> run(ElasticsearchStep step, Supplier<ElasticsearchApi> api) {
        StepFailure last = failing.get(step.getClass());
        if (last != null
                && last.refusal().isPresent()
                && last.step().equals(step)
                && clock.instant().isBefore(last.at().plus(PAUSE_AFTER_REFUSAL))) {
            return Optional.of(last);
        }
        Optional<StepFailure> failure = send(step, api);
        if (failure.isEmpty()) {
            failing.remove(step.getClass());
            LOG.info("{}: {}", cluster, named(step));
        } else if (failing.put(step.getClass(), failure.get()) == null) {
            LOG.info("{}: {}", cluster, failure.get().message());
        }
        return failure;
    }

    private Optional<StepFailure> send(ElasticsearchStep step, Supplier<ElasticsearchApi> api) {
        try {
            return switch (step.execute(api.get())) {
                case Failure<Outcome<Done>> failure -> failed(step, failure.message(), Optional.empty());
                case Answer<Outcome<Done>>(Refused<Done>(var why)) ->
                    failed(step, reasonOf(why), why.isPermanent() ? Optional.of(why) : Optional.empty());
                case Answer<Outcome<Done>> accepted -> Optional.empty();
            };
        } catch (RuntimeException | Error e) {
            LOG.error("internal error while changing Elasticsearch cluster {}", cluster, e);
            return failed(
                    step, "internal error in the operator (" + e.getClass().getSimpleName() + ").", Optional.empty());
        }
    }

    private Optional<StepFailure> failed(ElasticsearchStep step, String why, Optional<ErrorResponse> refusal) {
        return Optional.of(new StepFailure(step, named(step) + " failed: " + why, clock.instant(), refusal));
    }

    private static String reasonOf(ErrorResponse error) {
        String outer = error.reason().isEmpty() ? error.type() : error.reason().replaceAll(";$", "");
        return "Elasticsearch answers: " + outer
                + (error.causes().isEmpty() ? "" : " (" + error.causes().getLast() + ")");
    }

    private static String named(ElasticsearchStep step) {
        return switch (step) {
            case ElasticsearchStep.Drain drain ->
                drain.nodes().isEmpty() ? "Ending all drains" : "Draining " + new TreeSet<>(drain.nodes());
            case ElasticsearchStep.SetAwareness awareness ->
                awareness.attributes().isEmpty()
                        ? "Allowing copies of a shard on one host"
                        : "Keeping copies of a shard on different hosts";
            case ElasticsearchStep.TurnOffPartialResults off ->
                off.settings().isEmpty()
                        ? "Allowing partial search results again"
                        : "Turning partial search results off";
            case ElasticsearchStep.ExcludeFromVoting exclusion -> "Excluding from voting: " + exclusion.node();
            case ElasticsearchStep.ClearVotingExclusions clear -> "Clearing voting exclusions";
            case ElasticsearchStep.RetryFailedShards retry -> "Retrying failed shards";
            case ElasticsearchStep.AssignReplica(var index, var shard, var node) ->
                "Assigning a replica of " + index + "[" + shard + "] to " + node;
            case ElasticsearchStep.RegisterRestart restart -> "Registering a restart";
            case ElasticsearchStep.RegisterRemoval removal -> "Registering a removal";
            case ElasticsearchStep.ForgetShutdown forget -> "Removing the registration of a shutdown";
        };
    }
}
