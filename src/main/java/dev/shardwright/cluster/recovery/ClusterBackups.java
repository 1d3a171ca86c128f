package dev.shardwright.cluster.recovery;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.cache.BackgroundReads;
import dev.shardwright.base.kubernetes.cache.CacheIndex;
import dev.shardwright.base.kubernetes.errors.ApiErrors;
import dev.shardwright.base.kubernetes.errors.Rejection;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.recovery.plan.AttemptKind;
import dev.shardwright.cluster.recovery.plan.BackupAdvice;
import dev.shardwright.cluster.recovery.plan.ClusterRecoveryPoint;
import dev.shardwright.cluster.recovery.plan.OverdueStandby;
import dev.shardwright.cluster.recovery.plan.RecoveryAdvice;
import dev.shardwright.cluster.recovery.plan.RecoveryRule;
import dev.shardwright.cluster.recovery.plan.RecoveryRule.Step;
import dev.shardwright.cluster.recovery.plan.RecoverySteps;
import dev.shardwright.cluster.recovery.plan.StandbyRule;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusAdditions;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Does the steps of the {@link RecoveryRule}, and collects what the status says about backups.
 *
 * @param releasedVolumes reads those that an earlier cluster of this name has left
 * @param pauses the results of {@code pauseEnd}
 */
public record ClusterBackups(
        KubernetesApi api,
        Function<ElasticCluster, List<Restore>> recoveries,
        Function<ElasticCluster, List<PersistentVolume>> releasedVolumes,
        PauseEnd pauseEnd,
        BackgroundReads<Map<Paused, String>> pauses) {
    private static final Duration RETRY = Duration.ofSeconds(10);

    public interface PauseEnd {
        /** Ends parts of the pause that attempts have left, and blocks until then. Returns those that have failed, and why. */
        Map<Paused, String> end(String cluster, Target target, Collection<Paused> parts);
    }

    public StatusAdditions follow(ReconcileResult result, List<SnapshotRepository> repositories) {
        ElasticCluster cluster = result.cluster();
        Optional<String> uuid = result.plan().bootstrap().uuid();
        if (!result.awaitsData()) {
            return afterRecovery(result, repositories);
        }
        // The checks of a restore depend on the license. A first attempt to install it is enough, whatever its result.
        boolean isPrepared = cluster.getSpec().restoreFrom() == null
                || (result.hasSettledNodes() && !result.credentials().license().isPending());
        RecoveryRule rule = new RecoveryRule(
                cluster,
                isPrepared ? uuid : Optional.empty(),
                repositories,
                recoveries.apply(cluster),
                AttemptKind.NEW_CLUSTER);
        Step step = act(result, StandbyRule.orElse(rule, result.seen().claims(), withoutPrimary(result), result.now()));
        Optional<Problem> problem = step.isBlocked()
                ? Optional.of(new Problem(
                        step.status().isIn(StandbyStatus.Stage.Following)
                                ? ConditionReason.RefreshBlocked
                                : ConditionReason.RecoveryBlocked,
                        StatusAdditions.progress(cluster, step.message())))
                : OverdueStandby.problem(rule, step.status());
        List<Message> advice = new ArrayList<>(RecoveryAdvice.of(step.status(), Map.of(), recoveries.apply(cluster)));
        if (step.status().standby() == null) {
            RecoveryAdvice.aboutFollow(cluster).map(Message::of).ifPresent(advice::add);
        }
        return new StatusAdditions(
                Optional.of(step.status()),
                Optional.of(step.message()),
                Optional.empty(),
                problem,
                List.copyOf(advice),
                Optional.empty(),
                repositories);
    }

    private static List<String> withoutPrimary(ReconcileResult result) {
        return result.facts().flatMap(Known::details).stream()
                .flatMap(details -> details.shards().stream())
                .filter(copy -> copy.primary() && !copy.isActive())
                .map(ShardCopy::index)
                .distinct()
                .sorted()
                .toList();
    }

    private StatusAdditions afterRecovery(ReconcileResult result, List<SnapshotRepository> repositories) {
        ElasticCluster cluster = result.cluster();
        Optional<RecoveryStatus> recovery = AwaitedData.recorded(cluster).map(ClusterBackups::asPast);
        List<Message> advice = new ArrayList<>();
        if (recovery.isPresent()) {
            RecoveryStatus before = recovery.get();
            Optional<Map<Paused, String>> failures = endPause(result, before.paused());
            recovery = Optional.of(
                    failures.map(left -> before.withPaused(left.keySet())).orElse(before));
            advice.addAll(RecoveryAdvice.of(recovery.get(), failures.orElse(Map.of()), recoveries.apply(cluster)));
        }
        RecoveryAdvice.aboutFollow(cluster).map(Message::of).ifPresent(advice::add);
        ClusterRecoveryPoint rule = new ClusterRecoveryPoint(
                Optional.ofNullable(cluster.getSpec().restoreFrom()), result.uuid(), result.answers());
        Optional<RecoveryPoint> point = rule.among(repositories);
        BackupAdvice.of(cluster, result.plan().bootstrap().uuid(), repositories, point)
                .forEach(text -> advice.add(StatusAdditions.quoting(repositories, text)));
        return new StatusAdditions(
                recovery,
                recovery.map(RecoveryStatus::message)
                        .map(text -> Message.stored(text, cluster.getStatus().remedies())),
                point.map(rule::forStatus),
                Optional.empty(),
                List.copyOf(advice),
                result.hasLostMasters() ? Optional.of(BackupAdvice.newest(point, repositories)) : Optional.empty(),
                repositories);
    }

    /**
     * Puts the message of a cluster that started empty into the past tense. It stays in the status for the life of the
     * cluster, also when the repository has snapshots by then.
     */
    private static RecoveryStatus asPast(RecoveryStatus ended) {
        if (ended.state() != RecoveryStatus.State.StartedEmpty) {
            return ended;
        }
        return ended.withMessage("the cluster started without restoring a snapshot");
    }

    private Step act(ReconcileResult result, RecoverySteps rule) {
        if (!result.plan().mayAct()) {
            return rule.waiting("the recovery continues when the operator applies the spec", false);
        }
        Step step = rule.next();
        if (step.mustEndPause()) {
            step = afterFirstTry(result, rule, step);
        }
        try {
            step = rule.unlessVolumesAreNewer(step, () -> releasedVolumes.apply(result.cluster()));
            // The annotation for awaited data is removed before the status ends the recovery, so no volume that clients
            // have written to has it.
            mark(result.seen().claims(), AwaitedData.annotation(step.status()));
            step.create().ifPresent(api::create);
            rule.obsolete().forEach(restore -> api.delete(restore, "the recovery no longer needs it"));
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isOutdated(e) || !step.status().state().isOpen()) {
                return rule.waiting("the API server refused a step: " + Rejection.message(e), Rejection.is(e));
            }
        }
        return step;
    }

    /**
     * Tries once to end the pause of lifecycles before the Services open. A later try could start something that a user
     * has stopped in the meantime.
     */
    private Step afterFirstTry(ReconcileResult result, RecoverySteps rule, Step step) {
        if (result.uuid().isEmpty()) {
            return step.withPaused(List.of());
        }
        if (!result.answers()) {
            return step;
        }
        return endPause(result, step.status().paused())
                .map(left -> step.withPaused(left.keySet()))
                .orElseGet(() -> rule.waiting("the operator lets lifecycles run again", false));
    }

    /**
     * Tries to end these parts of the pause, and returns those that could not be ended at the last try; empty if there
     * was no try. A part that has ended is not repeated.
     */
    private Optional<Map<Paused, String>> endPause(ReconcileResult result, List<Paused> paused) {
        if (paused.isEmpty() || !result.answers() || !result.plan().mayAct()) {
            return Optional.empty();
        }
        ElasticCluster cluster = result.cluster();
        ResourceID id = ResourceID.fromResource(cluster);
        return pauses.read(
                id,
                cluster.getMetadata().getGeneration(),
                RETRY,
                last -> pauseEnd.end(
                        CacheIndex.key(id),
                        result.target(cluster),
                        last.map(left -> List.copyOf(left.keySet())).orElse(paused)));
    }

    private void mark(List<PersistentVolumeClaim> claims, Optional<String> wanted) {
        claims.stream()
                .filter(claim -> wanted.isEmpty()
                        || !Labels.annotation(claim, AwaitedData.ANNOTATION).equals(wanted))
                .forEach(claim -> api.patchMetadata(
                        claim, Map.of(), Collections.singletonMap(AwaitedData.ANNOTATION, wanted.orElse(null))));
    }
}
