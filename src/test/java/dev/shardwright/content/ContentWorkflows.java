package dev.shardwright.content;

import dev.shardwright.api.content.ClusterContent;
import dev.shardwright.api.content.ClusterContentStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.server.KindWorkflows;
import java.util.Optional;

/** What {@link ClusterContentReconciler} runs. */
public final class ContentWorkflows {
    private ContentWorkflows() {}

    public static KindWorkflows<ClusterContent, ClusterContentStatus> of(
            WorkflowKubernetes kubernetes, TargetClusters clusters) {
        ContentReferences references = new ContentReferences(kubernetes);
        return new KindWorkflows<>(
                ClusterContent.class,
                resource -> false,
                () -> run -> new ContentWorkflow(run, references, clusters),
                Optional.of(run -> new ContentDeletion(run, references, clusters)));
    }
}
