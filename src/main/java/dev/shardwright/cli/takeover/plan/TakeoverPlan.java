package dev.shardwright.cli.takeover.plan;

import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.Metadata;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Phase;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Optional;
import java.util.stream.Stream;

/** The next step of a takeover, forwards or backwards. It depends only on what is observed now. */
public final class TakeoverPlan {
    private TakeoverPlan() {}

    public static TakeoverStep next(TakeoverState state) {
        return switch (state.record().phase()) {
            case MOVING ->
                interference(state)
                        .or(() -> VolumeSteps.retain(state))
                        .or(() -> state.to() == Side.NEW ? TakeoverPreparation.next(state) : Optional.empty())
                        .or(() -> state.record().fullStop() ? FullStopPlan.next(state) : RollingPlan.next(state))
                        .or(() -> arrival(state))
                        .orElseGet(() -> enter(
                                state,
                                Phase.CLEANING_UP,
                                "All nodes have moved" + (state.to() == Side.OLD ? " back" : "")
                                        + ". From here on, the direction cannot change"));
            case CLEANING_UP -> Cleanup.next(state);
            case FINISHED -> new TakeoverStep.Finished(Outline.afterwards(state.record(), state.commands()));
        };
    }

    static TakeoverStep enter(TakeoverState state, Phase phase, String text) {
        ConfigMap stored = state.namespace()
                .get(Kind.CONFIG_MAP, TakeoverRecord.name(state.record().cluster()))
                .orElseThrow();
        return new TakeoverStep.Write(text, state.record().in(phase).storedIn(stored));
    }

    private static Optional<TakeoverStep> interference(TakeoverState state) {
        TakeoverRecord record = state.record();
        return InterferenceRule.find(
                        record.sourceKind(),
                        record.sourceName(),
                        state.oldSets(),
                        state.namespace(),
                        record.gitOpsSuspended(),
                        state.commands())
                .stream()
                .findFirst()
                .or(() -> state.cluster()
                        .filter(cluster -> !TakeoverPreparation.isOurs(cluster, record))
                        .map(cluster -> Metadata.title(cluster) + " does not have spec.takeover.clusterUUID: "
                                + record.clusterUuid()
                                + ". If the takeover has created it, set this field again; otherwise delete it."))
                .or(() -> record.nodes().stream()
                        .flatMap(node -> scaledByOthers(state, node).stream())
                        .findFirst())
                .map(TakeoverStep.Blocked::new);
    }

    private static Optional<String> scaledByOthers(TakeoverState state, Node node) {
        int size = state.record().nodesOf(node.pool()).size();
        int before = state.replicas(Side.OLD, node);
        int after = state.replicas(Side.NEW, node);
        Optional<Side> withoutVolume = Stream.of(Side.values())
                .filter(side -> node.keepsVolume()
                        && state.isWanted(side, node)
                        && VolumeSteps.isReservedFor(state, side.other(), node))
                .findFirst();
        if (before + after <= size && withoutVolume.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("StatefulSet " + node.before().statefulSet() + " has " + before + " replicas and the pool "
                + node.pool()
                + " has " + after + ", which does not fit where the " + size
                + " volumes are. Another client has raised "
                + withoutVolume
                        .map(side -> side == Side.OLD ? "the first" : "the second")
                        .orElse("one")
                + " number. Stop that client, and lower the number again.");
    }

    /** Waits until all nodes serve on the new side, and the cluster is as healthy as it was. */
    private static Optional<TakeoverStep> arrival(TakeoverState state) {
        Optional<TakeoverStep> absent = state.order().stream()
                .filter(node -> !state.runs(state.to(), node))
                .findFirst()
                .map(node -> PodWaits.of(state, state.to(), node));
        return absent.or(() -> Leftovers.ofMove(state))
                .or(() -> state.order().stream()
                        .filter(node -> !state.isReady(state.to(), node))
                        .findFirst()
                        .map(node -> PodWaits.of(state, state.to(), node)))
                .or(() -> AddressSteps.allTo(state, state.to()))
                .or(() -> state.facts()
                        .filter(facts -> state.to() == Side.NEW
                                && facts.health().compareTo(state.record().health()) > 0)
                        .map(facts ->
                                StopRule.waitForHealth(facts, state.record().health())))
                .or(() -> Leftovers.allowPartialResults(state));
    }
}
