package dev.shardwright.cluster;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusAdditions;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.kubernetes.apply.KubernetesApi;
import dev.shardwright.kubernetes.cache.BackgroundReads;
import dev.shardwright.kubernetes.cache.CacheIndex;
import dev.shardwright.kubernetes.errors.ApiErrors;
import dev.shardwright.kubernetes.errors.Rejection;
import dev.shardwright.recovery.plan.RecoveryRule;
import dev.shardwright.recovery.plan.RecoveryRule.Step;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Does the steps of the {@link RecoveryRule}, and collects what the status says about backups.
 *
 * @param pauses the results of {@code pauseEnd}
 */
public record ClusterBackups(
        KubernetesApi api,
        Function<ElasticCluster, List<Restore>> recoveries,
        PauseEnd pauseEnd,
        BackgroundReads<Optional<String>> pauses) {
    private static final Duration RETRY = Duration.ofSeconds(10);

    public interface PauseEnd {
        /** Ends the pause that attempts have left in a cluster, and blocks until then. Returns why that has failed. */
        Optional<String> end(String cluster, Target target);
    }

    public StatusAdditions follow(ReconcileResult result, List<SnapshotRepository> repositories) {
        ElasticCluster cluster = result.cluster();
        Optional<String> uuid = result.plan().bootstrap().uuid();
        if (!result.awaitsData()) {
            ClusterRecoveryPoint rule = new ClusterRecoveryPoint(
                    Optional.ofNullable(cluster.getSpec().restoreFrom()), result.uuid(), result.answers());
            Optional<RecoveryPoint> point = rule.among(repositories);
            return new StatusAdditions(
                    AwaitedData.recorded(cluster).map(ClusterBackups::asPast),
                    point.map(rule::forStatus),
                    Optional.empty(),
                    BackupAdvice.of(cluster, uuid, repositories, point),
                    result.hasLostMasters() ? Optional.of(BackupAdvice.newest(point, repositories)) : Optional.empty());
        }
        Step step = act(
                result,
                new RecoveryRule(
                        cluster,
                        uuid.filter(any -> result.hasSettledNodes()),
                        repositories,
                        recoveries.apply(cluster)));
        Optional<Problem> problem = Optional.of(step)
                .filter(Step::isBlocked)
                .map(any -> new Problem(
                        ConditionReason.RecoveryBlocked,
                        "spec.restoreFrom: " + step.status().message()));
        return new StatusAdditions(Optional.of(step.status()), Optional.empty(), problem, List.of(), Optional.empty());
    }

    /** The status keeps this result for the life of the cluster, while the repository gets snapshots. */
    private static RecoveryStatus asPast(RecoveryStatus ended) {
        if (ended.state() != RecoveryStatus.State.StartedEmpty) {
            return ended;
        }
        return new RecoveryStatus(
                ended.state(),
                ended.restore(),
                "the cluster started without data, because the repository had no snapshot at that time",
                ended.failedAttempts());
    }

    private Step act(ReconcileResult result, RecoveryRule rule) {
        if (!result.plan().mayAct()) {
            return rule.waiting("the recovery continues when the operator applies the spec", false);
        }
        Step step = rule.next();
        if (step.mustEndPause() && result.uuid().isPresent()) {
            step = endPause(result, rule).orElse(step);
        }
        try {
            // The marks go before the status ends the recovery, so no volume that clients have written to has one.
            mark(result.seen().claims(), step.status().state().isOpen());
            step.create().ifPresent(api::create);
            rule.obsolete().forEach(restore -> api.delete(restore, "the recovery no longer needs it"));
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isOutdated(e) || !step.status().state().isOpen()) {
                return rule.waiting("the API server refused a step: " + Rejection.message(e), Rejection.is(e));
            }
        }
        return step;
    }

    /** The wait for it; empty when it is over. The recovery stays open until then, so nothing starts ILM afterwards. */
    private Optional<Step> endPause(ReconcileResult result, RecoveryRule rule) {
        ElasticCluster cluster = result.cluster();
        ResourceID id = ResourceID.fromResource(cluster);
        String message = "the Services open when lifecycles run again";
        return Optional.of(result)
                .filter(ReconcileResult::answers)
                .flatMap(any -> pauses.read(id, cluster.getMetadata().getGeneration(), RETRY, last -> last.filter(
                                Optional::isEmpty)
                        .orElseGet(() -> pauseEnd.end(CacheIndex.key(id), ClusterWatches.target(cluster, result)))))
                .map(failure -> failure.map(why -> rule.waiting(message + ": " + why, result.hasSettledNodes())))
                .orElseGet(() -> Optional.of(rule.waiting(message, false)));
    }

    private void mark(List<PersistentVolumeClaim> claims, boolean wanted) {
        claims.stream()
                .filter(claim -> !wanted || !AwaitedData.isMarked(claim))
                .forEach(claim -> api.patchMetadata(
                        claim, Map.of(), Collections.singletonMap(AwaitedData.ANNOTATION, wanted ? "true" : null)));
    }
}
