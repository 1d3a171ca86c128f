package dev.shardwright.migration;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.documents.OperatorPod;
import dev.shardwright.server.KindWorkflows;
import java.util.Optional;

/** What {@link MigrationReconciler} runs. */
public final class MigrationWorkflows {
    private MigrationWorkflows() {}

    public static KindWorkflows<Migration, MigrationStatus> of(
            WorkflowKubernetes kubernetes, TargetClusters clusters, OperatorPod operator) {
        MigrationReferences references = new MigrationReferences(kubernetes, operator);
        return new KindWorkflows<>(
                Migration.class,
                resource -> isDone(resource, references),
                () -> run -> MigrationWorkflow.isOver(run.resource())
                        ? DocumentCleanup.afterEnd(new MigrationContext(run, references, clusters))
                        : new MigrationWorkflow(run, references, clusters),
                Optional.of(run -> new MigrationDeletion(run, references, clusters)));
    }

    private static boolean isDone(Migration resource, MigrationReferences references) {
        if (!MigrationWorkflow.isOver(resource)) {
            return false;
        }
        references.releaseSecrets(resource);
        return FinishedWorkflow.isDone(resource, resource.getStatus().observedGeneration())
                && !DocumentCleanup.isDue(resource);
    }
}
