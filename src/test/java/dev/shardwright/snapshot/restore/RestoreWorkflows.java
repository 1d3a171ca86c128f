package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.server.KindWorkflows;
import dev.shardwright.snapshot.restore.controller.Purpose;
import dev.shardwright.snapshot.restore.controller.RestoreReconciler;
import java.util.Optional;

/** What {@link RestoreReconciler} runs. */
public final class RestoreWorkflows {
    private RestoreWorkflows() {}

    public static KindWorkflows<Restore, RestoreStatus> of(WorkflowKubernetes kubernetes, TargetClusters clusters) {
        RestoreReferences references = new RestoreReferences(kubernetes);
        return new KindWorkflows<>(
                Restore.class,
                resource -> resource.onlyRecordsDrill()
                        || (resource.hasFinished()
                                && FinishedWorkflow.isDone(
                                        resource, resource.getStatus().observedGeneration())),
                () -> run -> Purpose.workflow(run, references, clusters).forItsStatus(),
                Optional.of(run -> new RestoreDeletion(
                        Purpose.workflow(run, references, clusters),
                        (resource, what) -> kubernetes.writeEvent(
                                resource, EventWriter.Type.Warning, BackupEventReason.LeftBehind, what))));
    }
}
