package dev.shardwright.takeover.plan;

import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import dev.shardwright.takeover.plan.TakeoverRecord.Phase;
import java.util.Optional;
import java.util.stream.Stream;

/** The next step of a takeover, forwards or backwards. It depends only on what is observed now. */
public final class TakeoverPlan {
    private TakeoverPlan() {}

    public static Step next(Situation s) {
        return switch (s.record().phase()) {
            case MOVING ->
                interference(s)
                        .or(() -> VolumeSteps.retain(s))
                        .or(() -> s.to() == Side.NEW ? Preparation.next(s) : Optional.empty())
                        .or(() -> s.record().fullStop() ? FullStopPlan.next(s) : RollingPlan.next(s))
                        .or(() -> arrival(s))
                        .orElseGet(() -> enter(
                                s,
                                Phase.CLEANING_UP,
                                "All nodes have moved" + (s.to() == Side.OLD ? " back" : "")
                                        + ". From here on, the direction cannot change"));
            case CLEANING_UP -> Cleanup.next(s);
            case FINISHED -> new Step.Finished(Outline.afterwards(s.record()));
        };
    }

    static Step enter(Situation s, Phase phase, String text) {
        KubeObject stored = s.namespace()
                .get(Kind.CONFIG_MAP, TakeoverRecord.name(s.record().cluster()))
                .orElseThrow();
        return new Step.Write(text, s.record().in(phase).storedIn(stored));
    }

    private static Optional<Step> interference(Situation s) {
        TakeoverRecord record = s.record();
        return InterferenceRule.find(
                        record.sourceKind(), record.sourceName(), s.oldSets(), s.namespace(), record.gitOpsSuspended())
                .stream()
                .findFirst()
                .or(() -> s.cluster()
                        .filter(cluster -> !Preparation.isOurs(cluster, record))
                        .map(cluster -> cluster + " does not have spec.takeover.clusterUUID: " + record.clusterUuid()
                                + ". If the takeover has created it, set this field again; otherwise delete it."))
                .or(() -> record.nodes().stream()
                        .flatMap(node -> scaledByOthers(s, node).stream())
                        .findFirst())
                .map(Step.Blocked::new);
    }

    private static Optional<String> scaledByOthers(Situation s, Node node) {
        int size = s.record().nodesOf(node.pool()).size();
        int before = s.replicas(Side.OLD, node);
        int after = s.replicas(Side.NEW, node);
        Optional<Side> withoutVolume = Stream.of(Side.values())
                .filter(side -> node.keepsVolume()
                        && s.isWanted(side, node)
                        && VolumeSteps.isReservedFor(s, side.other(), node))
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
    private static Optional<Step> arrival(Situation s) {
        Optional<Step> absent = s.order().stream()
                .filter(node -> !s.runs(s.to(), node))
                .findFirst()
                .map(node -> PodWaits.of(s, s.to(), node));
        return absent.or(() -> Leftovers.ofMove(s))
                .or(() -> s.order().stream()
                        .filter(node -> !s.isReady(s.to(), node))
                        .findFirst()
                        .map(node -> PodWaits.of(s, s.to(), node)))
                .or(() -> AddressSteps.allTo(s, s.to()))
                .or(() -> s.facts()
                        .filter(facts -> s.to() == Side.NEW
                                && facts.health().compareTo(s.record().health()) > 0)
                        .map(facts -> StopRule.waitForHealth(facts, s.record().health())));
    }
}
