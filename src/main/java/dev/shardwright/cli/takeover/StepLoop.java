package dev.shardwright.cli.takeover;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.cli.kubeconfig.PortForwards;
import dev.shardwright.cli.takeover.access.KubernetesFailure;
import dev.shardwright.cli.takeover.access.TakeoverObserver;
import dev.shardwright.cli.takeover.access.Time;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.plan.Leftovers;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.plan.TakeoverStep;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** Plans the next step, does it, and repeats that. It remembers nothing that a step depends on. */
final class StepLoop {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration PROXY_DELAY = Duration.ofSeconds(3);
    private static final Duration REMINDER = Duration.ofSeconds(30);

    /**
     * The longest time for which an observation is valid. A step is planned again if the observation has taken longer.
     */
    private static final Duration OLDEST_OBSERVATION = Duration.ofMinutes(2);

    private final TakeoverObserver observer;
    private final Time time;
    private final TakeoverRequest request;
    private final Output output;
    private final String cluster;
    private final Planner planner;

    /** Observes, and returns the next step. */
    interface Planner {
        Planned plan();
    }

    /**
     * A step, and what it depends on.
     *
     * @param stored the record of the takeover, which must not change before the step is done
     * @param api the node that has answered
     */
    record Planned(TakeoverStep step, Optional<ConfigMap> stored, Optional<TakeoverApi> api) {}

    StepLoop(
            TakeoverObserver observer,
            Time time,
            TakeoverRequest request,
            Output output,
            String cluster,
            Planner planner) {
        this.observer = observer;
        this.time = time;
        this.request = request;
        this.output = output;
        this.cluster = cluster;
        this.planner = planner;
    }

    /**
     * Does steps until the takeover has finished, is blocked, or has made no progress for too long.
     *
     * @param wayOn says how to continue, if the loop stops before its end
     */
    ExitCode run(String wayOn) throws InterruptedException {
        TakeoverStep previous = new TakeoverStep.Wait("");
        Instant changed = time.now();
        Instant printed = changed;
        while (true) {
            TakeoverStep step = attempt();
            boolean repeated = step.text().equals(previous.text());
            boolean isNews = !step.line().equals(previous.line());
            previous = step;
            changed = repeated ? changed : time.now();
            if (step instanceof TakeoverStep.Finished) {
                output.line(step.text());
                return ExitCode.DONE;
            }
            // The objects are read one after the other, so one observation can contradict itself.
            if (step instanceof TakeoverStep.Blocked && repeated) {
                return output.stop(step.text(), wayOn);
            }
            if (Duration.between(changed, time.now()).compareTo(request.patience()) > 0) {
                return output.stop("No progress for " + patience() + " at: " + step.line(), wayOn);
            }
            if (!(step instanceof TakeoverStep.Blocked)
                    && (isNews || printed.plus(REMINDER).isBefore(time.now()))) {
                output.progress(step.line());
                printed = time.now();
            }
            if (step instanceof TakeoverStep.Reroute) {
                time.sleep(PROXY_DELAY);
            } else if (step instanceof TakeoverStep.Wait || step instanceof TakeoverStep.Blocked || repeated) {
                time.sleep(POLL);
            }
        }
    }

    private String patience() {
        Duration limit = request.patience();
        return limit.toSecondsPart() == 0 ? limit.toMinutes() + " minutes" : limit.toSeconds() + " seconds";
    }

    /** Returns the step that was done, or why none was. */
    private TakeoverStep attempt() {
        try {
            Instant start = time.now();
            Planned planned = planner.plan();
            TakeoverStep step = planned.step();
            if (step instanceof TakeoverStep.Wait
                    || step instanceof TakeoverStep.Blocked
                    || step instanceof TakeoverStep.Finished) {
                return step;
            }
            // Another run may have registered this restart after the pods were read, and be about to stop the node.
            if (step instanceof TakeoverStep.ForgetShutdown
                    && !planner.plan().step().equals(step)) {
                return new TakeoverStep.Wait("a current observation");
            }
            boolean current = observer.kubernetes()
                    .get(Kind.CONFIG_MAP, TakeoverRecord.name(cluster))
                    .map(Metadata::version)
                    .equals(planned.stored().map(Metadata::version));
            return current && start.plus(OLDEST_OBSERVATION).isAfter(time.now())
                    ? execute(step, planned.api())
                    : new TakeoverStep.Wait("a current observation");
        } catch (KubernetesFailure e) {
            if (e.isRefusal()) {
                return new TakeoverStep.Blocked("Kubernetes refuses a request: " + e.getMessage());
            }
            return new TakeoverStep.Wait(e.isOutdated() ? "a current observation" : "Kubernetes", e.getMessage());
        }
    }

    /**
     * Does a step that changes something, and returns it, or a wait if the request to Elasticsearch has failed. The
     * failure of the flush before a restart is ignored, because a flush only shortens the recovery.
     */
    private TakeoverStep execute(TakeoverStep step, Optional<TakeoverApi> api) {
        if (step instanceof TakeoverStep.RegisterRestart || step instanceof TakeoverStep.HoldReplicas) {
            api.orElseThrow().flush();
        }
        Reply<Done> reply =
                switch (step) {
                    case TakeoverStep.Write write ->
                        inKubernetes(
                                () -> observer.kubernetes().of(write.object()).write(write.object()));
                    case TakeoverStep.Reroute write ->
                        inKubernetes(
                                () -> observer.kubernetes().of(write.object()).write(write.object()));
                    case TakeoverStep.Delete delete ->
                        inKubernetes(
                                () -> observer.kubernetes().of(delete.object()).delete(delete.object()));
                    case TakeoverStep.RegisterRestart restart ->
                        api.orElseThrow().registerRestart(restart.nodeId(), Leftovers.REASON);
                    case TakeoverStep.ForgetShutdown shutdown ->
                        api.orElseThrow().forgetShutdown(shutdown.nodeId());
                    case TakeoverStep.HoldReplicas hold ->
                        api.orElseThrow().setSettings(Map.of(Leftovers.ALLOCATION, Leftovers.ONLY_PRIMARIES));
                    case TakeoverStep.UpdateSettings settings ->
                        api.orElseThrow().updateSettings(settings.update());
                    case TakeoverStep.RemoveSettings settings ->
                        api.orElseThrow().removeSettings(settings.keys());
                    case TakeoverStep.ClearVotingExclusions clear ->
                        api.orElseThrow().clearVotingExclusions();
                    case TakeoverStep.RemoveDesiredNodes remove ->
                        api.orElseThrow().removeDesiredNodes();
                    default -> throw new IllegalArgumentException("not a change: " + step.text());
                };
        return reply instanceof Reply.Failure<Done> failure
                ? new TakeoverStep.Wait(
                        "Elasticsearch to accept the step \"" + step.text() + "\"",
                        PortForwards.withoutAddress(failure.message()))
                : step;
    }

    private static Reply<Done> inKubernetes(Runnable request) {
        request.run();
        return Reply.answer(new Done());
    }
}
