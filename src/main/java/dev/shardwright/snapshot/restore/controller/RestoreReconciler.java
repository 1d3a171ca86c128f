package dev.shardwright.snapshot.restore.controller;

import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import dev.shardwright.base.kubernetes.cache.TrimmedItemStore;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.RestoreDeletion;
import dev.shardwright.snapshot.restore.RestoreReferences;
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
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the workflow of each Restore until it has finished, and another one for each that is deleted. */
@ControllerConfiguration(
        name = "restore",
        fieldManager = "shardwright",
        informer = @Informer(itemStore = TrimmedItemStore.class, informerListLimit = TrimmedItemStore.PAGE),
        finalizerName = "shardwright.dev/restore",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1000, maxInterval = 60_000)
public final class RestoreReconciler extends WorkflowReconciler<Restore, RestoreStatus, RestoreReferences>
        implements Cleaner<Restore> {
    private static final Logger LOG = LoggerFactory.getLogger(RestoreReconciler.class);

    public RestoreReconciler(
            KubernetesClient client, InstantSource clock, ClusterDirectory directory, ConnectionPool connections) {
        super(client, clock, directory, connections, Restore::new, RestoreStatus.class, "Succeeded");
    }

    @Override
    public List<EventSource<?, Restore>> prepareEventSources(EventSourceContext<Restore> context) {
        InformerEventSource<SnapshotRepository, Restore> repositories = informer(SnapshotRepository.class, context);
        InformerEventSource<Snapshot, Restore> snapshots = informer(Snapshot.class, context);
        kubernetes.addCache(SnapshotRepository.class, repositories);
        kubernetes.addCache(Snapshot.class, snapshots);
        references = new RestoreReferences(kubernetes);
        return List.of(signal, repositories, snapshots);
    }

    @Override
    public UpdateControl<Restore> reconcile(Restore resource, Context<Restore> context) {
        return reconcile(
                resource,
                context,
                resource.onlyRecordsDrill()
                        || (resource.hasFinished()
                                && FinishedWorkflow.isDone(
                                        resource, resource.getStatus().observedGeneration())),
                run -> Purpose.workflow(run, references, clusters).forItsStatus());
    }

    @Override
    public DeleteControl cleanup(Restore resource, Context<Restore> context) {
        return cleanup(
                resource,
                context,
                run -> new RestoreDeletion(Purpose.workflow(run, references, clusters), this::leftBehind));
    }

    /** Writes an event and a log entry. A namespace that is being deleted accepts no events. */
    private void leftBehind(Restore resource, String what) {
        LOG.warn(
                "Restore {} in {} is deleted: {}",
                resource.getMetadata().getName(),
                resource.getMetadata().getNamespace(),
                what);
        writeEvent(resource, EventWriter.Type.Warning, BackupEventReason.LeftBehind, what);
    }

    /** Reconciles the unfinished Restores in the namespace when an object changes that they may wait for. */
    private static <S extends HasMetadata> InformerEventSource<S, Restore> informer(
            Class<S> type, EventSourceContext<Restore> context) {
        return new InformerEventSource<>(
                InformerConfigurations.on(type, Restore.class)
                        .withSecondaryToPrimaryMapper(secondary -> affectedRestores(secondary, context))
                        .build(),
                context);
    }

    private static Set<ResourceID> affectedRestores(HasMetadata secondary, EventSourceContext<Restore> context) {
        return context.getPrimaryCache()
                .list(secondary.getMetadata().getNamespace())
                .filter(restore ->
                        !restore.hasFinished() && (!(secondary instanceof Snapshot) || reads(restore, secondary)))
                .map(ResourceID::fromResource)
                .collect(Collectors.toSet());
    }

    /** A running Snapshot changes often, so only the Restores that use it are reconciled. */
    private static boolean reads(Restore restore, HasMetadata snapshot) {
        RestoreSpec spec = restore.getSpec();
        String wanted = spec.snapshotRef() == null
                ? spec.snapshot()
                : spec.snapshotRef().name();
        String name = snapshot.getMetadata().getName();
        return wanted != null && (name.equals(wanted) || name.equals(SnapshotMetadata.resourceName(wanted)));
    }
}
