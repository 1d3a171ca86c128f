package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.connection.TargetClusters;
import dev.shardwright.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.snapshot.restore.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.workflow.Workflow;
import dev.shardwright.workflow.WorkflowRun;
import dev.shardwright.workflow.reconcile.FinishedWorkflow;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads what the cluster shows about earlier runs of a Restore. */
final class EarlierRestore {
    private EarlierRestore() {}

    /** @param record what the Restore would do now */
    static RepeatRule read(Restore restore, TargetCluster cluster, RestoreRecord record, RestoreFacts facts) {
        RestoreSpec spec = restore.getSpec();
        Set<String> targets = Set.copyOf(record.targets().values());
        boolean isHarmless = !targets.isEmpty()
                && !spec.includeGlobalState()
                && spec.featureStates().stream().allMatch("none"::equals)
                && facts.indices().stream().noneMatch(index -> targets.contains(index.name()))
                && facts.unreadable().stream().noneMatch(index -> targets.contains(index.name()));
        boolean isMarked = RestoreMark.isNeeded(restore);
        return new RepeatRule(
                restore,
                record.place().snapshot(),
                isMarked ? new Marks(cluster).all() : Map.of(),
                isHarmless,
                isMarked ? restoredBefore(cluster, record) : Optional.empty());
    }

    /** The server reports the source of a shard until the shard moves or its node restarts. */
    private static Optional<String> restoredBefore(TargetCluster cluster, RestoreRecord record) {
        if (record.closing().isEmpty()) {
            return Optional.empty();
        }
        return TargetCluster.accepted(RestoreProgress.recoveries(cluster, record.closing())).stream()
                .filter(shard -> shard.source()
                        .filter(source ->
                                source.snapshot().equals(record.place().snapshot()))
                        .isPresent())
                .map(ShardRecovery::index)
                .findFirst();
    }

    /** The workflow for a Restore that has finished. It writes the mark that an earlier version did not write. */
    static Workflow<RestoreStatus> finished(
            WorkflowRun<Restore, RestoreStatus> run, RestoreReferences references, TargetClusters clusters) {
        Restore restore = run.resource();
        RestoreStatus status = restore.getStatus();
        Runnable mark = () -> references
                .repository(restore)
                .map(repository -> SnapshotLocation.of(repository.getSpec(), status.repository(), status.snapshot()))
                .filter(place -> place.clusterName().equals(status.cluster()))
                .ifPresent(place -> RestoreMark.ended(restore.getSpec(), status)
                        .write(restore, clusters.at(() -> references.cluster(restore, place), run::check)));
        return new FinishedWorkflow<>(
                run,
                conditions -> status.toBuilder()
                        .observedGeneration(restore.getMetadata().getGeneration())
                        .conditions(conditions)
                        .build(),
                status.startedAt() != null && RestoreMark.isNeeded(restore) ? Optional.of(mark) : Optional.empty());
    }
}
