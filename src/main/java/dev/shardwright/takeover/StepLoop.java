package dev.shardwright.takeover;

import dev.shardwright.elasticsearch.answer.Done;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.takeover.TakeoverApi;
import dev.shardwright.kubeconfig.PodLogin;
import dev.shardwright.takeover.access.KubernetesFailure;
import dev.shardwright.takeover.access.Observer;
import dev.shardwright.takeover.access.PodLogins;
import dev.shardwright.takeover.access.Time;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.Metadata;
import dev.shardwright.takeover.objects.Namespace;
import dev.shardwright.takeover.plan.Cleanup;
import dev.shardwright.takeover.plan.Leftovers;
import dev.shardwright.takeover.plan.Outline;
import dev.shardwright.takeover.plan.Side;
import dev.shardwright.takeover.plan.Step;
import dev.shardwright.takeover.plan.TakeoverPlan;
import dev.shardwright.takeover.plan.TakeoverRecord;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.takeover.plan.TakeoverState;
import dev.shardwright.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Observes both sides, does the next step, and repeats that. It remembers nothing that a step depends on. */
final class StepLoop {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration PROXY_DELAY = Duration.ofSeconds(3);
    private static final Duration REMINDER = Duration.ofSeconds(30);

    /** A step is planned again if the observation has taken longer. */
    private static final Duration OLDEST_OBSERVATION = Duration.ofMinutes(2);

    private final Observer observer;
    private final Time time;
    private final TakeoverRequest request;
    private final Output output;
    private final TakeoverRecord begun;

    private record Planned(Step step, Optional<ConfigMap> stored, Optional<TakeoverApi> api) {}

    StepLoop(Observer observer, Time time, TakeoverRequest request, Output output, TakeoverRecord begun) {
        this.observer = observer;
        this.time = time;
        this.request = request;
        this.output = output;
        this.begun = begun;
    }

    String preview() {
        Step step = plan(begun, read()).step();
        return (step instanceof Step.Wait ? "Wait for " : "") + step.text();
    }

    ExitCode run() throws InterruptedException {
        String previous = "";
        Instant changed = time.now();
        Instant printed = changed;
        while (true) {
            Step step = attempt();
            boolean repeated = step.text().equals(previous);
            previous = step.text();
            changed = repeated ? changed : time.now();
            if (step instanceof Step.Finished) {
                output.line(step.text());
                return ExitCode.DONE;
            }
            // The objects are read one after the other, so one observation can contradict itself.
            if (step instanceof Step.Blocked && repeated) {
                return output.stop(step.text());
            }
            if (changed.plus(request.patience()).isBefore(time.now())) {
                return output.stop("No progress for " + request.patience().toMinutes() + " minutes at: " + step.text());
            }
            if (!(step instanceof Step.Blocked)
                    && (!repeated || printed.plus(REMINDER).isBefore(time.now()))) {
                output.progress((step instanceof Step.Wait ? "Waiting for " : "") + step.text());
                printed = time.now();
            }
            if (step instanceof Step.Reroute) {
                time.sleep(PROXY_DELAY);
            } else if (step instanceof Step.Wait || step instanceof Step.Blocked || repeated) {
                time.sleep(POLL);
            }
        }
    }

    /** Returns the step that was done, or why none was. */
    private Step attempt() {
        try {
            Instant start = time.now();
            Planned planned = plan();
            Step step = planned.step();
            if (step instanceof Step.Wait || step instanceof Step.Blocked || step instanceof Step.Finished) {
                return step;
            }
            // Another run may have registered this restart after the pods were read, and be about to stop the node.
            if (step instanceof Step.ForgetShutdown && !plan().step().equals(step)) {
                return new Step.Wait("a current observation");
            }
            boolean current = observer.kubernetes()
                    .get(Kind.CONFIG_MAP, TakeoverRecord.name(begun.cluster()))
                    .map(Metadata::version)
                    .equals(planned.stored().map(Metadata::version));
            return current && start.plus(OLDEST_OBSERVATION).isAfter(time.now())
                    ? execute(step, planned.api())
                    : new Step.Wait("a current observation");
        } catch (KubernetesFailure e) {
            if (e.isRefusal()) {
                return new Step.Blocked("Kubernetes refuses a request: " + e.getMessage());
            }
            return new Step.Wait(e.isOutdated() ? "a current observation" : "Kubernetes: " + e.getMessage());
        }
    }

    private Namespace read() {
        return observer.read(any -> begun.nodes().stream()
                .filter(Node::keepsVolume)
                .map(Node::volume)
                .toList());
    }

    private Planned plan() {
        Namespace namespace = read();
        String name = TakeoverRecord.name(begun.cluster());
        Optional<ConfigMap> stored = namespace.get(Kind.CONFIG_MAP, name);
        Optional<TakeoverRecord> record = stored.flatMap(TakeoverRecord::read).filter(read -> read.to() == begun.to());
        if (record.isPresent()) {
            return plan(record.get(), namespace);
        }
        Step end = stored.isEmpty()
                        && begun.to() == Side.OLD
                        && Cleanup.copies(namespace, begun.cluster()).isEmpty()
                ? new Step.Finished(Outline.afterRollback(begun))
                : new Step.Blocked(
                        "Another run has changed the direction, or ConfigMap " + name + " was changed or deleted.");
        return new Planned(end, stored, Optional.empty());
    }

    private Planned plan(TakeoverRecord record, Namespace namespace) {
        Map<String, PodLogin> pods = logins(record, namespace);
        Observer.Contact contact = observer.contact(namespace, pods);
        TakeoverState state = new TakeoverState(
                record,
                namespace,
                contact.reply(),
                pod -> pods.containsKey(pod)
                        ? observer.ask(namespace, pod, pods.get(pod), TakeoverApi::certificateSerials)
                        : Reply.failure(FailureKind.NO_ENDPOINT, "The StatefulSet of the pod does not exist."),
                request.commands());
        return new Planned(
                TakeoverPlan.next(state),
                namespace.get(Kind.CONFIG_MAP, TakeoverRecord.name(record.cluster())),
                contact.api());
    }

    /** The nodes that have moved come first, because they do not stop again. */
    private Map<String, PodLogin> logins(TakeoverRecord record, Namespace namespace) {
        Map<String, PodLogin> pods = new LinkedHashMap<>();
        Map<String, Optional<PodLogin>> bySet = new HashMap<>();
        for (Side side : List.of(record.to(), record.to().other())) {
            for (Node node : record.nodes()) {
                bySet.computeIfAbsent(node.on(side).statefulSet(), set -> login(record, namespace, side, set))
                        .ifPresent(login -> pods.put(node.on(side).pod(), login));
            }
        }
        return pods;
    }

    private Optional<PodLogin> login(TakeoverRecord record, Namespace namespace, Side side, String statefulSet) {
        if (side == Side.NEW) {
            return namespace.get(Kind.CLUSTER, record.cluster()).map(cluster -> PodLogins.ofNew(cluster, namespace));
        }
        Optional<String> password = PodLogins.password(record.typedResource(), namespace);
        return namespace
                .get(Kind.STATEFUL_SET, statefulSet)
                .flatMap(set -> NodeSet.of(set, namespace))
                .map(set -> PodLogins.ofOld(set, password, request.choices().httpTrust()));
    }

    /** A flush only shortens the recovery, so its failure does not matter. */
    private Step execute(Step step, Optional<TakeoverApi> api) {
        if (step instanceof Step.RegisterRestart || step instanceof Step.HoldReplicas) {
            api.orElseThrow().flush();
        }
        Reply<Done> reply =
                switch (step) {
                    case Step.Write write ->
                        inKubernetes(() -> observer.kubernetes().write(write.object()));
                    case Step.Reroute write ->
                        inKubernetes(() -> observer.kubernetes().write(write.object()));
                    case Step.Delete delete ->
                        inKubernetes(() -> observer.kubernetes().delete(delete.object()));
                    case Step.RegisterRestart restart ->
                        api.orElseThrow().registerRestart(restart.nodeId(), Leftovers.REASON);
                    case Step.ForgetShutdown shutdown -> api.orElseThrow().forgetShutdown(shutdown.nodeId());
                    case Step.HoldReplicas hold ->
                        api.orElseThrow().setSetting(Leftovers.ALLOCATION, Leftovers.ONLY_PRIMARIES);
                    case Step.RemoveSettings settings -> api.orElseThrow().removeSettings(settings.keys());
                    case Step.ClearVotingExclusions clear -> api.orElseThrow().clearVotingExclusions();
                    case Step.RemoveDesiredNodes remove -> api.orElseThrow().removeDesiredNodes();
                    default -> throw new IllegalArgumentException("not a change: " + step.text());
                };
        return reply instanceof Reply.Failure<Done> failure
                ? new Step.Wait("Elasticsearch to accept the step \"" + step.text() + "\": " + failure.message())
                : step;
    }

    private static Reply<Done> inKubernetes(Runnable request) {
        request.run();
        return Reply.answer(new Done());
    }
}
