package dev.shardwright.cluster.plan.problems;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.SilenceStatus;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.observation.NodeProcess;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.OwnAnswer;
import dev.shardwright.cluster.resources.RestartRequest;
import dev.shardwright.kubernetes.Digest;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.Timestamps;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Objects;
import java.util.Optional;

/**
 * A node that runs, but has stopped serving. It may hang for good, or be in a pause that ends in a second, and no waiting time
 * tells the two apart. So the status records what users had requested when the silence was noticed, and only a later request
 * counts as a decision about this node. If the status is lost, the silence begins again, and nothing has been requested.
 *
 * @param isRequested whether a user has edited the spec, run kubectl rollout restart or deleted the claim since then
 */
public record Silence(Instant since, long generation, Optional<String> rolloutRestart, boolean isRequested) {

    /**
     * The silence of the process that runs in a pod; empty if it has none.
     *
     * @param masterLacksIt whether a current answer of a master does not list the node
     */
    public static Optional<Silence> of(
            Pod pod, boolean masterLacksIt, ElasticCluster cluster, Observation seen, Instant now) {
        ElasticsearchFacts facts = seen.elasticsearch();
        if (NodeProcess.of(pod).isEmpty() || hasEnded(pod, facts, now)) {
            return Optional.empty();
        }
        Optional<Silence> stored = stored(pod, cluster, seen);
        if (stored.isPresent()) {
            return stored;
        }
        boolean begins = SickNodeRule.showsFault(pod, facts, now) || (masterLacksIt && NodeCondition.hasServed(pod));
        return begins
                ? Optional.of(new Silence(
                        now.truncatedTo(ChronoUnit.SECONDS), generation(cluster), rolloutRestart(pod, seen), false))
                : Optional.empty();
    }

    /** A node that answers while no master does is not at fault. */
    private static boolean hasEnded(Pod pod, ElasticsearchFacts facts, Instant now) {
        if (facts.lists(pod)) {
            return !SickNodeRule.showsFault(pod, facts, now);
        }
        return facts.pollFailure().isPresent()
                && facts.ownAnswerOf(pod).filter(OwnAnswer::isSound).isPresent();
    }

    private static Optional<Silence> stored(Pod pod, ElasticCluster cluster, Observation seen) {
        Optional<SilenceStatus> found = Optional.ofNullable(cluster.getStatus()).stream()
                .flatMap(status -> status.plan().stream())
                .filter(entry -> entry.node().equals(pod.getMetadata().getName()))
                .map(NodePlanStatus::silence)
                .filter(Objects::nonNull)
                .findFirst();
        Instant started = StuckPods.runsSince(pod).orElseThrow();
        Optional<Instant> since =
                found.flatMap(status -> Timestamps.parse(status.since())).filter(time -> !time.isBefore(started));
        if (since.isEmpty() || found.get().generation() == null) {
            return Optional.empty();
        }
        long generation = found.get().generation();
        Optional<String> earlier = Optional.ofNullable(found.get().rolloutRestart());
        Optional<String> latest = rolloutRestart(pod, seen);
        boolean isRequested = generation(cluster) > generation
                || (latest.isPresent() && !latest.equals(earlier))
                || isClaimDeletedAfter(since.get(), pod, seen);
        return Optional.of(new Silence(since.get(), generation, earlier, isRequested));
    }

    private static long generation(ElasticCluster cluster) {
        return Objects.requireNonNullElse(cluster.getMetadata().getGeneration(), 0L);
    }

    private static Optional<String> rolloutRestart(Pod pod, Observation seen) {
        return seen.statefulSet(Labels.pool(pod)).flatMap(RestartRequest::last).map(Digest::shortOf);
    }

    private static boolean isClaimDeletedAfter(Instant time, Pod pod, Observation seen) {
        return seen.deletedClaim(pod.getMetadata().getName())
                .flatMap(claim -> Timestamps.parse(claim.getMetadata().getDeletionTimestamp()))
                .filter(time::isBefore)
                .isPresent();
    }

    /** When it becomes more than a short interruption. */
    public Instant lastsFrom() {
        return since.plus(OwnAnswer.LASTING);
    }

    public SilenceStatus toStatus() {
        return new SilenceStatus(Timestamps.text(since), generation, rolloutRestart.orElse(null));
    }
}
