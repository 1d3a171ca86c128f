package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.server.KindWorkflows;
import java.util.Optional;

/** What {@link SnapshotRepositoryReconciler} runs. */
public final class RepositoryWorkflows {
    private RepositoryWorkflows() {}

    public static KindWorkflows<SnapshotRepository, SnapshotRepositoryStatus> of(
            WorkflowKubernetes kubernetes, TargetClusters clusters) {
        RepositoryReferences references = new RepositoryReferences(kubernetes);
        return new KindWorkflows<>(
                SnapshotRepository.class,
                resource -> false,
                () -> {
                    RepositoryWorkflow.Memory memory = new RepositoryWorkflow.Memory();
                    return run -> new RepositoryWorkflow(run, references, clusters, memory);
                },
                Optional.of(run -> RepositoryRemoval.isNeeded(run.resource())
                        ? new RepositoryRemoval(
                                run,
                                references,
                                clusters,
                                message -> kubernetes.writeEvent(
                                        run.resource(),
                                        EventWriter.Type.Warning,
                                        BackupEventReason.LeftBehind,
                                        message))
                        : KindWorkflows.nothing()));
    }
}
