package dev.shardwright.snapshot.repository;

import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositoryStatus;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import dev.shardwright.base.kubernetes.cache.TrimmedItemStore;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.snapshot.datadrop.MeasuredSnapshot;
import dev.shardwright.snapshot.repository.plan.RepositoryStatusFactory;
import io.fabric8.kubernetes.api.model.HasMetadata;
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
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the {@link RepositoryWorkflow} of each SnapshotRepository, and removes the registration of each that is deleted. */
@ControllerConfiguration(
        name = "snapshotrepository",
        fieldManager = "shardwright",
        informer = @Informer(itemStore = TrimmedItemStore.class, informerListLimit = TrimmedItemStore.PAGE),
        finalizerName = "shardwright.dev/repository",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1000, maxInterval = 60_000)
public final class SnapshotRepositoryReconciler
        extends WorkflowReconciler<SnapshotRepository, SnapshotRepositoryStatus, RepositoryReferences>
        implements Cleaner<SnapshotRepository> {
    public SnapshotRepositoryReconciler(
            KubernetesClient client, InstantSource clock, ClusterDirectory directory, ConnectionPool connections) {
        super(
                client,
                clock,
                directory,
                connections,
                SnapshotRepository::new,
                SnapshotRepositoryStatus.class,
                RepositoryStatusFactory.READY);
    }

    @Override
    public List<EventSource<?, SnapshotRepository>> prepareEventSources(
            EventSourceContext<SnapshotRepository> context) {
        InformerEventSource<Snapshot, SnapshotRepository> snapshots = new InformerEventSource<>(
                InformerConfigurations.on(Snapshot.class, SnapshotRepository.class)
                        .withSecondaryToPrimaryMapper(snapshot -> ofNamespace(context, snapshot))
                        .withOnAddFilter(Snapshot::hasFinished)
                        .withOnUpdateFilter((after, before) -> after.hasFinished() != before.hasFinished()
                                || MeasuredSnapshot.isPending(after) != MeasuredSnapshot.isPending(before))
                        .build(),
                context);
        InformerEventSource<SnapshotSchedule, SnapshotRepository> schedules = new InformerEventSource<>(
                InformerConfigurations.on(SnapshotSchedule.class, SnapshotRepository.class)
                        .withSecondaryToPrimaryMapper(schedule -> ofNamespace(context, schedule))
                        .withOnUpdateFilter((after, before) -> !Objects.equals(after.getSpec(), before.getSpec()))
                        .build(),
                context);
        kubernetes.addCache(SnapshotRepository.class, context.getPrimaryCache());
        kubernetes.addCache(Snapshot.class, snapshots);
        kubernetes.addCache(SnapshotSchedule.class, schedules);
        references = new RepositoryReferences(kubernetes);
        directory.onChange(context.getPrimaryCache(), signal::changed);
        signal.onUpdate(Evidence::hasChanged);
        return List.of(signal, snapshots, schedules);
    }

    /** The recovery point of a repository also depends on what its cluster writes to the others. */
    private static Set<ResourceID> ofNamespace(EventSourceContext<SnapshotRepository> context, HasMetadata changed) {
        return context.getPrimaryCache()
                .list(changed.getMetadata().getNamespace())
                .map(ResourceID::fromResource)
                .collect(Collectors.toSet());
    }

    @Override
    public UpdateControl<SnapshotRepository> reconcile(
            SnapshotRepository resource, Context<SnapshotRepository> context) {
        RepositoryWorkflow.Memory memory = new RepositoryWorkflow.Memory();
        return reconcile(resource, context, false, run -> new RepositoryWorkflow(run, references, clusters, memory));
    }

    @Override
    public DeleteControl cleanup(SnapshotRepository resource, Context<SnapshotRepository> context) {
        return RepositoryRemoval.isNeeded(resource)
                ? cleanup(
                        resource,
                        context,
                        run -> new RepositoryRemoval(
                                run, references, clusters, message -> leftBehind(resource, message)))
                : DeleteControl.defaultDelete();
    }

    private void leftBehind(SnapshotRepository resource, String message) {
        writeEvent(resource, EventWriter.Type.Warning, BackupEventReason.LeftBehind, message);
    }
}
