package dev.shardwright.cli.takeover;

import dev.shardwright.cli.kubeconfig.PodLogin;
import dev.shardwright.cli.takeover.access.PodLogins;
import dev.shardwright.cli.takeover.access.TakeoverObserver;
import dev.shardwright.cli.takeover.client.TakeoverApi;
import dev.shardwright.cli.takeover.kibana.KibanaSteps;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Namespace;
import dev.shardwright.cli.takeover.plan.Cleanup;
import dev.shardwright.cli.takeover.plan.Outline;
import dev.shardwright.cli.takeover.plan.Side;
import dev.shardwright.cli.takeover.plan.TakeoverPlan;
import dev.shardwright.cli.takeover.plan.TakeoverRecord;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.cli.takeover.plan.TakeoverState;
import dev.shardwright.cli.takeover.plan.TakeoverStep;
import dev.shardwright.cli.takeover.source.NodeSet;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Observes both sides of a takeover that has begun, and plans the next step of the move. */
record MovePlanner(TakeoverObserver observer, TakeoverRequest request, TakeoverRecord begun)
        implements StepLoop.Planner {
    /** Plans in the direction of this run, also if the stored record has another one. */
    TakeoverStep preview() {
        return plan(begun, read()).step();
    }

    @Override
    public StepLoop.Planned plan() {
        Namespace namespace = read();
        String name = TakeoverRecord.name(begun.cluster());
        Optional<ConfigMap> stored = namespace.get(Kind.CONFIG_MAP, name);
        Optional<TakeoverRecord> record = stored.flatMap(TakeoverRecord::read).filter(read -> read.to() == begun.to());
        if (record.isPresent()) {
            return plan(record.get(), namespace);
        }
        boolean rolledBack = stored.isEmpty()
                && begun.to() == Side.OLD
                && Cleanup.copies(namespace, begun.cluster()).isEmpty();
        TakeoverStep end = rolledBack
                ? new TakeoverStep.Finished(Outline.afterRollback(begun, request.commands()))
                : new TakeoverStep.Blocked(
                        "Another run has changed the direction, or ConfigMap " + name + " was changed or deleted.");
        return new StepLoop.Planned(end, stored, Optional.empty());
    }

    private Namespace read() {
        return observer.read(any -> begun.volumes());
    }

    private StepLoop.Planned plan(TakeoverRecord record, Namespace namespace) {
        Map<String, List<PodLogin>> pods = logins(record, namespace);
        TakeoverObserver.Contact contact = observer.contact(namespace, pods);
        TakeoverState state = new TakeoverState(
                record,
                namespace,
                contact.reply(),
                pod -> observer.ask(namespace, pod, pods.getOrDefault(pod, List.of()), TakeoverApi::certificateSerials),
                observer.kubernetes()::lastWarning,
                request.commands(),
                () -> KibanaSteps.next(observer.kubernetes(), record));
        return new StepLoop.Planned(
                TakeoverPlan.next(state),
                namespace.get(Kind.CONFIG_MAP, TakeoverRecord.name(record.cluster())),
                contact.api());
    }

    /** The nodes that have moved come first, because they do not stop again. */
    private Map<String, List<PodLogin>> logins(TakeoverRecord record, Namespace namespace) {
        Map<String, List<PodLogin>> pods = new LinkedHashMap<>();
        Map<String, List<PodLogin>> bySet = new HashMap<>();
        for (Side side : List.of(record.to(), record.to().other())) {
            for (Node node : record.nodes()) {
                List<PodLogin> logins =
                        bySet.computeIfAbsent(node.on(side).statefulSet(), set -> logins(record, namespace, side, set));
                if (!logins.isEmpty()) {
                    pods.put(node.on(side).pod(), logins);
                }
            }
        }
        return pods;
    }

    private List<PodLogin> logins(TakeoverRecord record, Namespace namespace, Side side, String statefulSet) {
        if (side == Side.NEW) {
            return namespace.get(Kind.CLUSTER, record.cluster()).stream()
                    .map(cluster -> PodLogins.ofNew(cluster, namespace))
                    .toList();
        }
        Optional<NodeSet> set =
                namespace.get(Kind.STATEFUL_SET, statefulSet).flatMap(found -> NodeSet.of(found, namespace));
        if (set.isEmpty()) {
            return List.of();
        }
        // An old pod that starts again gets the password that its owner stores now, which may not be the kept one.
        return Stream.of(
                        PodLogins.password(record.typedResource(), namespace),
                        set.get().security().password())
                .distinct()
                .map(password ->
                        PodLogins.ofOld(set.get(), password, request.choices().httpTrust()))
                .toList();
    }
}
