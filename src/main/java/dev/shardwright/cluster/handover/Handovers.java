package dev.shardwright.cluster.handover;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HandoverStatus.Stage;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.cache.BackgroundReads;
import dev.shardwright.base.kubernetes.cache.CacheIndex;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.handover.plan.HandoverRule;
import dev.shardwright.cluster.status.ReconcileResult;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Follows the handover of each cluster. A reconcile never waits for Elasticsearch, so {@link HandoverSteps} run in the background,
 * one at a time, and only for what the status and the volume claims have stored.
 *
 * @param hasRunningRestores whether a Restore changes the indices of a cluster
 */
public record Handovers(
        KubernetesApi api,
        TargetClusters clusters,
        BackupNotes notes,
        Predicate<ElasticCluster> hasRunningRestores,
        BackgroundReads<Result> steps) {
    private static final Duration SOON = Duration.ofMillis(200);
    private static final Duration SLOWEST = Duration.ofSeconds(10);
    private static final Duration WHEN_DONE = Duration.ofMinutes(1);

    public interface BackupNotes {
        /** Stores in the cluster what a snapshot needs beside its metadata. */
        void store(TargetCluster cluster);
    }

    /** @param from the position for which the step has run */
    public record Result(HandoverStatus from, HandoverProgress progress) {}

    /** The state of the handover after this reconcile; empty if none was ever requested. */
    public Optional<HandoverProgress> follow(ReconcileResult result, List<SnapshotRepository> repositories) {
        HandoverRule rule = new HandoverRule(
                result.cluster(), result.uuid().orElse(""), result.seen().claims());
        Optional<Integer> request = rule.newRequest();
        if (request.isPresent() && !result.isTooEarly()) {
            return Optional.of(rule.answer(request.get(), obstacle(result), repositories, result.now()));
        }
        Optional<HandoverStatus> recorded = rule.recorded();
        if (recorded.isEmpty()) {
            return Optional.empty();
        }
        try {
            mark(result.seen().claims(), recorded.get());
        } catch (KubernetesClientException e) {
            return Optional.of(
                    ApiErrors.isOutdated(e)
                            ? HandoverProgress.stored(recorded.get())
                            : HandoverSteps.refused(recorded.get(), e));
        }
        return Optional.of(rule.givenUp(recorded.get()).orElseGet(() -> step(result, recorded.get())));
    }

    /** Whether a user has changed a request. An annotation alone causes no reconcile. */
    public static boolean hasNewRequest(ElasticCluster after, ElasticCluster before) {
        return Stream.of(HandoverStatus.REQUEST, HandoverStatus.GIVE_UP)
                .anyMatch(key -> !Labels.annotation(after, key).equals(Labels.annotation(before, key)));
    }

    private Optional<String> obstacle(ReconcileResult result) {
        if (result.awaitsData()) {
            return Optional.of("this cluster serves no client. Run the command for the site that does");
        }
        if (!result.hasSettledNodes() || result.isRed()) {
            return Optional.of(
                    "the cluster is not ready, or its nodes are being changed. Wait until it matches its spec");
        }
        return hasRunningRestores.test(result.cluster())
                ? Optional.of("a Restore runs in the cluster. Wait for its end, or delete it")
                : Optional.empty();
    }

    private HandoverProgress step(ReconcileResult result, HandoverStatus stored) {
        ElasticCluster cluster = result.cluster();
        ResourceID id = ResourceID.fromResource(cluster);
        if (stored.stage().hasEnded()) {
            return HandoverProgress.stored(stored);
        }
        HandoverStatus position = HandoverProgress.position(stored);
        Predicate<Result> isCurrent = found -> found.from().equals(position);
        ClusterEndpoint endpoint = new ClusterEndpoint(CacheIndex.key(id), result.target(cluster));
        HandoverSteps next = new HandoverSteps(cluster, stored, notes, clusters.at(endpoint), api);
        // The query never changes, so a step that sets the block has ended before one removes it.
        return steps.read(
                        id,
                        "",
                        steps.last(id).filter(isCurrent).isPresent() ? interval(stored, result.now()) : Duration.ZERO,
                        last -> new Result(position, next.next()))
                .filter(isCurrent)
                .map(Result::progress)
                .filter(progress -> progress.status().stage() != Stage.GivenUp || !showsBlock(result))
                .orElseGet(() -> HandoverProgress.stored(stored));
    }

    /** Whether the last poll has found the block. Without the handover, the status would report it as that of a user. */
    private static boolean showsBlock(ReconcileResult result) {
        return result.facts()
                .filter(facts -> facts.writeBlocks().settings().contains(HandoverSteps.BLOCK))
                .isPresent();
    }

    /** Whether the handover waits for the next poll of Elasticsearch. */
    public static boolean needsPoll(ReconcileResult result) {
        return result.handover()
                .filter(progress -> progress.status().stage() == Stage.GivingUp)
                .isPresent();
    }

    /** The time until the handover needs the next reconcile; empty if there is none. */
    public static Optional<Duration> untilNextStep(ReconcileResult result) {
        return result.handover().flatMap(next -> untilNextStep(result.cluster(), next.status(), result.now()));
    }

    private static Optional<Duration> untilNextStep(ElasticCluster cluster, HandoverStatus next, Instant now) {
        boolean hasMoved = HandoverRule.inStatus(cluster)
                .map(HandoverProgress::position)
                .filter(HandoverProgress.position(next)::equals)
                .isEmpty();
        if (hasMoved) {
            return Optional.of(SOON);
        }
        return next.stage().hasEnded() ? Optional.empty() : Optional.of(interval(next, now));
    }

    /** Writes are refused meanwhile, so the pauses add at most a twentieth to that time. */
    private static Duration interval(HandoverStatus status, Instant now) {
        if (status.stage() == Stage.Done) {
            return WHEN_DONE;
        }
        Duration share = Duration.between(Timestamps.parse(status.startedAt()).orElse(now), now)
                .dividedBy(20);
        return Duration.ofMillis(Math.clamp(share.toMillis(), SOON.toMillis(), SLOWEST.toMillis()));
    }

    private void mark(List<PersistentVolumeClaim> claims, HandoverStatus status) {
        Optional<String> wanted = HandoverRule.record(status);
        claims.stream()
                .filter(claim -> !Labels.annotation(claim, HandoverRule.RECORD).equals(wanted))
                .forEach(claim -> api.patchMetadata(
                        claim, Map.of(), Collections.singletonMap(HandoverRule.RECORD, wanted.orElse(null))));
    }
}
