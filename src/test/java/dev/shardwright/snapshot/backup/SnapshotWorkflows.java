package dev.shardwright.snapshot.backup;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.base.workflow.reconcile.WorkflowKubernetes;
import dev.shardwright.server.KindWorkflows;
import dev.shardwright.snapshot.backup.plan.SnapshotStatusFactory;
import dev.shardwright.snapshot.steps.OwnObjects;
import java.time.InstantSource;
import java.util.Optional;

/** What {@link SnapshotReconciler} runs. */
public final class SnapshotWorkflows {
    private SnapshotWorkflows() {}

    public static KindWorkflows<Snapshot, SnapshotStatus> of(
            WorkflowKubernetes kubernetes, TargetClusters clusters, InstantSource clock) {
        SnapshotReferences references = new SnapshotReferences(kubernetes);
        PresenceCheck presence =
                new PresenceCheck(namespace -> kubernetes.allCached(Snapshot.class, namespace).stream());
        return new KindWorkflows<>(
                Snapshot.class,
                resource -> resource.hasFinished()
                        && FinishedWorkflow.isDone(
                                resource, resource.getStatus().observedGeneration())
                        && references
                                .repository(resource)
                                .map(new SnapshotStatusFactory(resource, clock.instant())::trusted)
                                .stream()
                                .allMatch(resource.getStatus()::equals)
                        && !Measurement.isDue(resource, references.repository(resource))
                        && !presence.isDue(resource, references.repository(resource)),
                () -> run -> new Measurement(
                        run.resource().hasFinished()
                                ? SnapshotWorkflow.finished(run, references, clusters, presence)
                                : new SnapshotWorkflow(run, references, clusters, new OwnObjects(kubernetes.api())),
                        run,
                        references,
                        clusters),
                Optional.of(run -> new SnapshotRemoval(run, references, clusters, kubernetes::writeEvent)));
    }
}
