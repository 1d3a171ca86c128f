package dev.shardwright.lifecycle;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.lifecycle.plan.LifecyclePlan.Failure;
import dev.shardwright.server.KindWorkflows;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What {@link IndexLifecycleReconciler} runs. */
public final class LifecycleWorkflows {
    private LifecycleWorkflows() {}

    public static KindWorkflows<IndexLifecycle, IndexLifecycleStatus> of(
            WorkflowKubernetes kubernetes, TargetClusters clusters) {
        LifecycleReferences references = new LifecycleReferences(kubernetes);
        return new KindWorkflows<>(
                IndexLifecycle.class,
                resource -> false,
                () -> {
                    Map<String, Failure> failures = new ConcurrentHashMap<>();
                    RolloverTimes rollovers = new RolloverTimes();
                    return run -> new LifecycleWorkflow(run, references, clusters, failures, rollovers);
                },
                Optional.empty());
    }
}
