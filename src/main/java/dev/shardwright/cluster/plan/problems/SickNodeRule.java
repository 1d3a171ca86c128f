package dev.shardwright.cluster.plan.problems;

import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.OwnAnswer;
import dev.shardwright.cluster.resources.ReadinessProbe;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * Decides whether a running node serves nothing, so that its restart takes nothing from clients. That the operator gets no
 * answer never proves it: the master or the kubelet must see the same. Neither does the lack of a master, because such a
 * node still answers searches, and would not after a restart.
 */
public final class SickNodeRule {
    /** A process that hangs does not react to SIGTERM, and would use all of the usual grace period. */
    public static final Duration GRACE_PERIOD_OF_HANG = Duration.ofSeconds(5);

    /** A node is asked every few seconds. */
    private static final Duration FRESH = Duration.ofMinutes(1);

    public enum Fault {
        VOLUME_FAILS,
        VOLUME_FULL,
        HANGS,
        /** The node is silent, but no master answers, and the probe of its pod would not notice a hang. */
        MAY_HANG
    }

    private SickNodeRule() {}

    /**
     * Whether a pending restart needs no master. A node with a full volume may not start again, and another version cannot
     * be taken back.
     *
     * @param version the version that the new pod would run
     * @param growsVolume whether the restart lets the file system grow
     */
    public static boolean allowsRestart(
            Pod pod, String version, boolean growsVolume, ElasticsearchFacts facts, Instant now) {
        Optional<Fault> fault = fault(pod, facts, now);
        if (fault.isEmpty() || !version.equals(Observation.versionOf(pod.getMetadata()))) {
            return false;
        }
        return switch (fault.get()) {
            case VOLUME_FAILS -> true;
            case VOLUME_FULL -> growsVolume;
            case HANGS -> facts.ownAnswerOf(pod).orElseThrow().lasts();
            case MAY_HANG -> false;
        };
    }

    /** The time that a node gets to stop; empty for the grace period of its pod. */
    public static Optional<Duration> gracePeriod(Pod pod, ElasticsearchFacts facts, Instant now) {
        return fault(pod, facts, now).equals(Optional.of(Fault.HANGS))
                ? Optional.of(GRACE_PERIOD_OF_HANG)
                : Optional.empty();
    }

    /** Whether the fault is more than a short interruption. A node names its volume only after 30 seconds. */
    public static boolean isCertain(Fault fault, OwnAnswer answer) {
        return fault == Fault.VOLUME_FAILS || fault == Fault.VOLUME_FULL || answer.lasts();
    }

    /** What is wrong with the node at this moment; empty if nothing is, or if it is not known. */
    public static Optional<Fault> fault(Pod pod, ElasticsearchFacts facts, Instant now) {
        Optional<OwnAnswer> answer =
                facts.ownAnswerOf(pod).filter(last -> last.at().isAfter(now.minus(FRESH)));
        if (answer.isEmpty() || facts.lists(pod) || NodeCondition.isOnSilentHost(pod)) {
            return Optional.empty();
        }
        boolean masterLacksIt = facts.fresh(now, FRESH)
                .flatMap(ElasticsearchFacts.Known::masterNode)
                .isPresent();
        boolean probeFails = NodeCondition.of(pod).state() == NodeCondition.State.Joining;
        return switch (answer.get().state()) {
            case VOLUME_FAILS -> Optional.of(Fault.VOLUME_FAILS);
            case VOLUME_FULL -> Optional.of(Fault.VOLUME_FULL);
            case SILENT ->
                probeFails || !ReadinessProbe.waitsForAnswer(pod)
                        ? Optional.of(probeFails || masterLacksIt ? Fault.HANGS : Fault.MAY_HANG)
                        : Optional.empty();
            case UNREACHABLE ->
                probeFails && masterLacksIt && NodeCondition.hasEndedItsStart(pod, facts)
                        ? Optional.of(Fault.HANGS)
                        : Optional.empty();
            case CLOSED, ANSWERS, NO_MASTER -> Optional.empty();
        };
    }
}
