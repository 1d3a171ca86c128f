package dev.shardwright.cluster.recovery;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPointBuilder;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.cluster.autoscaling.RecoveryShortfall;
import dev.shardwright.cluster.autoscaling.ScaleReason;
import dev.shardwright.cluster.observation.ResizeError;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusAdditions;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Adds the sizes of autoscaled pools to what the status says about a recovery: during one, and before a loss. It has no side
 * effects.
 *
 * @param asked the cluster with the initial sizes
 */
public record RecoverySizeStatus(ElasticCluster asked, ReconcileResult result, List<SnapshotRepository> repositories) {

    public StatusAdditions addTo(StatusAdditions backups) {
        StatusAdditions report = backups.withRecovery(backups.recovery().map(this::withWait));
        return backups.recoveryPoint()
                .flatMap(point -> shortfall(point).map(found -> with(report, point, found)))
                .orElse(report);
    }

    private RecoveryStatus withWait(RecoveryStatus recovery) {
        return result.sizes().stream()
                .filter(size -> recovery.state() == RecoveryStatus.State.Waiting && ScaleReason.Recovering.isOf(size))
                .findFirst()
                .map(size -> recovery.withMessage("pool " + size.pool() + ": " + size.message()))
                .orElse(recovery);
    }

    /**
     * Adds the warning that a pool would be too small for a recovery. It sets no action, and so fires no alert, if the
     * next snapshot ends the problem, or if the cluster is a copy, which can be smaller than its original.
     */
    private StatusAdditions with(StatusAdditions report, RecoveryPoint point, RecoveryShortfall found) {
        boolean isCopy = repositories.stream()
                .anyMatch(repository -> asked.getSpec().restoreFrom().names(repository)
                        && repository.getSpec().readOnly());
        boolean alerts = point.action() == null && !isCopy && !found.endsWithNextSnapshot();
        RecoveryPoint warned = RecoveryPointBuilder.builder(point)
                .message(point.message() + ". But " + found.message())
                .action(alerts ? found.message() : point.action())
                .build();
        return report.withRecoveryPoint(warned)
                .withAdvice(isCopy ? Optional.empty() : Optional.of(Message.of(found.message())));
    }

    private Optional<RecoveryShortfall> shortfall(RecoveryPoint point) {
        if (point.outcome() != RecoveryPoint.Outcome.Restores || result.plan().takesOver()) {
            return Optional.empty();
        }
        return asked.getSpec().nodePools().stream()
                .filter(NodePool::scalesItself)
                .flatMap(pool -> RecoveryShortfall.of(running(pool), point.poolSizes()).stream())
                .min(Comparator.comparing(RecoveryShortfall::endsWithNextSnapshot));
    }

    private RecoveryShortfall.Pool running(NodePool pool) {
        List<NodePlan> nodes = result.plan().nodes().stream()
                .filter(node -> node.pool().equals(pool.name()))
                .toList();
        return new RecoveryShortfall.Pool(
                pool,
                result.cluster().getSpec().pool(pool.name()).orElseThrow(),
                nodes,
                nodes.stream().flatMap(node -> node.view().claim().stream()).noneMatch(this::doesNotGrow));
    }

    private boolean doesNotGrow(PersistentVolumeClaim claim) {
        String object = "PersistentVolumeClaim " + claim.getMetadata().getName();
        return result.failures().stream()
                        .anyMatch(failure -> failure.kind() == ApplyFailure.Kind.Rejected
                                && failure.object().equals(object))
                || ResizeError.of(claim, result.seen())
                        .filter(error -> !result.now().isBefore(error.until()))
                        .isPresent();
    }
}
