package dev.shardwright.snapshot.schedule;

import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.server.KindWorkflows;
import dev.shardwright.snapshot.schedule.plan.ScheduleView;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** What {@link SnapshotScheduleReconciler} runs. */
public final class ScheduleWorkflows {
    private ScheduleWorkflows() {}

    public static KindWorkflows<SnapshotSchedule, SnapshotScheduleStatus> of(
            WorkflowKubernetes kubernetes, TargetClusters clusters, InstantSource clock) {
        ScheduleObjects references = new ScheduleObjects(kubernetes, clock, new RelatedResources(kubernetes));
        return new KindWorkflows<>(
                SnapshotSchedule.class,
                resource -> false,
                () -> {
                    Map<String, ScheduleView.Failure> failures = new ConcurrentHashMap<>();
                    return run -> new ScheduleWorkflow(run, references, clusters, failures);
                },
                Optional.empty());
    }
}
