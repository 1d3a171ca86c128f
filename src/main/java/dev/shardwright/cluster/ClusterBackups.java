package dev.shardwright.cluster;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusAdditions;
import dev.shardwright.kubernetes.apply.KubernetesApi;
import dev.shardwright.kubernetes.errors.ApiErrors;
import dev.shardwright.kubernetes.errors.Rejection;
import dev.shardwright.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Does the steps of the {@link RecoveryRule}, and collects what the status says about backups. */
record ClusterBackups(KubernetesApi api, ClusterReferences references) {

    StatusAdditions follow(ReconcileResult result) {
        ElasticCluster cluster = result.cluster();
        List<SnapshotRepository> repositories = references.repositories(cluster);
        Optional<String> uuid = result.plan().bootstrap().uuid();
        if (!result.awaitsData()) {
            ClusterRecoveryPoint rule = new ClusterRecoveryPoint(
                    Optional.ofNullable(cluster.getSpec().restoreFrom()), result.uuid(), result.answers());
            Optional<RecoveryPoint> point = rule.among(repositories);
            return new StatusAdditions(
                    AwaitedData.recorded(cluster),
                    point.map(rule::forStatus),
                    Optional.empty(),
                    BackupAdvice.of(cluster, uuid, repositories, point),
                    result.hasLostMasters() ? Optional.of(BackupAdvice.newest(point, repositories)) : Optional.empty());
        }
        if (!result.plan().mayAct()) {
            return waiting("the recovery continues when the operator applies the spec", false);
        }
        RecoveryRule.Step step = new RecoveryRule(
                        cluster,
                        uuid.filter(any -> result.hasSettledNodes()),
                        repositories,
                        references.recoveries(cluster))
                .next();
        try {
            // The marks go before the status ends the recovery, so no volume that clients have written to has one.
            mark(result.seen().claims(), step.status().state().isOpen());
            step.create().ifPresent(api::create);
            if (step.status().state() == RecoveryStatus.State.Restored) {
                // They would stay Stalled.
                references.recoveries(cluster).stream()
                        .filter(restore -> !Conditions.isTrue(restore, "Succeeded") && !restore.isMarkedForDeletion())
                        .forEach(api::delete);
            }
        } catch (KubernetesClientException e) {
            if (!ApiErrors.isOutdated(e) || !step.status().state().isOpen()) {
                return waiting("the API server refused a step: " + Rejection.message(e), Rejection.is(e));
            }
        }
        return report(step.status(), step.isBlocked());
    }

    private void mark(List<PersistentVolumeClaim> claims, boolean wanted) {
        claims.stream()
                .filter(claim -> !wanted || !AwaitedData.isMarked(claim))
                .forEach(claim -> api.patchMetadata(
                        claim, Map.of(), Collections.singletonMap(AwaitedData.ANNOTATION, wanted ? "true" : null)));
    }

    private static StatusAdditions waiting(String message, boolean isBlocked) {
        return report(new RecoveryStatus(RecoveryStatus.State.Waiting, null, message), isBlocked);
    }

    private static StatusAdditions report(RecoveryStatus status, boolean isBlocked) {
        return new StatusAdditions(
                Optional.of(status),
                Optional.empty(),
                isBlocked
                        ? Optional.of(
                                new Problem(ConditionReason.RecoveryBlocked, "spec.restoreFrom: " + status.message()))
                        : Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
