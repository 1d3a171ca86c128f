package dev.shardwright.snapshot.backup;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotStatus;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import dev.shardwright.base.kubernetes.cache.TrimmedItemStore;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.snapshot.backup.plan.SnapshotStatusFactory;
import dev.shardwright.snapshot.steps.OwnObjects;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the workflow of each Snapshot until it has finished, then its {@link PresenceCheck}s, and one when it is deleted. */
@ControllerConfiguration(
        name = "snapshot",
        fieldManager = "shardwright",
        informer = @Informer(itemStore = TrimmedItemStore.class, informerListLimit = TrimmedItemStore.PAGE),
        finalizerName = "shardwright.dev/snapshot",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1000, maxInterval = 60_000)
public final class SnapshotReconciler extends WorkflowReconciler<Snapshot, SnapshotStatus, SnapshotReferences>
        implements Cleaner<Snapshot> {
    /** Set by {@link #prepareEventSources}. */
    private PresenceCheck presence;

    public SnapshotReconciler(
            KubernetesClient client, InstantSource clock, ClusterDirectory directory, ConnectionPool connections) {
        super(client, clock, directory, connections, Snapshot::new, SnapshotStatus.class, "Succeeded");
    }

    @Override
    public List<EventSource<?, Snapshot>> prepareEventSources(EventSourceContext<Snapshot> context) {
        InformerEventSource<SnapshotRepository, Snapshot> repositories = new InformerEventSource<>(
                InformerConfigurations.on(SnapshotRepository.class, Snapshot.class)
                        .withSecondaryToPrimaryMapper(repository -> context.getPrimaryCache()
                                .list(repository.getMetadata().getNamespace())
                                .filter(snapshot -> isIn(snapshot, repository))
                                .map(ResourceID::fromResource)
                                .collect(Collectors.toSet()))
                        .build(),
                context);
        InformerEventSource<SnapshotSchedule, Snapshot> schedules = new InformerEventSource<>(
                InformerConfigurations.on(SnapshotSchedule.class, Snapshot.class)
                        .withSecondaryToPrimaryMapper(schedule -> Set.of())
                        .build(),
                context);
        kubernetes.addCache(Snapshot.class, context.getPrimaryCache());
        kubernetes.addCache(SnapshotRepository.class, repositories);
        kubernetes.addCache(SnapshotSchedule.class, schedules);
        references = new SnapshotReferences(kubernetes);
        presence = new PresenceCheck(namespace -> context.getPrimaryCache().list(namespace));
        return List.of(signal, repositories, schedules);
    }

    @Override
    public UpdateControl<Snapshot> reconcile(Snapshot resource, Context<Snapshot> context) {
        return reconcile(
                resource,
                context,
                resource.hasFinished()
                        && FinishedWorkflow.isDone(
                                resource, resource.getStatus().observedGeneration())
                        && showsTrust(resource)
                        && !Measurement.isDue(resource, references.repository(resource))
                        && !presence.isDue(resource, references.repository(resource)),
                run -> new Measurement(work(run), run, references, clusters));
    }

    private Workflow<SnapshotStatus> work(WorkflowRun<Snapshot, SnapshotStatus> run) {
        return run.resource().hasFinished()
                ? SnapshotWorkflow.finished(run, references, clusters, presence)
                : new SnapshotWorkflow(run, references, clusters, new OwnObjects(kubernetes.api()));
    }

    @Override
    public DeleteControl cleanup(Snapshot resource, Context<Snapshot> context) {
        return cleanup(resource, context, run -> new SnapshotRemoval(run, references, clusters, this::writeEvent));
    }

    @Override
    protected void forget(ResourceID id) {
        super.forget(id);
        presence.forget(id);
    }

    private boolean showsTrust(Snapshot snapshot) {
        return references
                .repository(snapshot)
                .map(new SnapshotStatusFactory(snapshot, clock.instant())::trusted)
                .stream()
                .allMatch(snapshot.getStatus()::equals);
    }

    private static boolean isIn(Snapshot snapshot, SnapshotRepository repository) {
        return snapshot.getSpec()
                .repositoryRef()
                .name()
                .equals(repository.getMetadata().getName());
    }
}
