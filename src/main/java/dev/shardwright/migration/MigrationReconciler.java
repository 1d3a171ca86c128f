package dev.shardwright.migration;

import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.kubernetes.cache.InformerConfigurations;
import dev.shardwright.base.kubernetes.cache.TrimmedItemStore;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.base.workflow.reconcile.FinishedWorkflow;
import dev.shardwright.base.workflow.reconcile.WorkflowReconciler;
import dev.shardwright.migration.access.MigrationReferences;
import dev.shardwright.migration.documents.OperatorPod;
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
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.inject.Singleton;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Runs the workflow of each Migration until it has finished, and another one for each that is deleted. */
@ControllerConfiguration(
        name = "migration",
        fieldManager = "shardwright",
        informer = @Informer(itemStore = TrimmedItemStore.class, informerListLimit = TrimmedItemStore.PAGE),
        finalizerName = "shardwright.dev/migration",
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1000, maxInterval = 60_000)
public final class MigrationReconciler extends WorkflowReconciler<Migration, MigrationStatus, MigrationReferences>
        implements Cleaner<Migration> {

    public MigrationReconciler(
            KubernetesClient client, InstantSource clock, ClusterDirectory directory, ConnectionPool connections) {
        super(client, clock, directory, connections, Migration::new, MigrationStatus.class, "Succeeded");
    }

    @Override
    public List<EventSource<?, Migration>> prepareEventSources(EventSourceContext<Migration> context) {
        references = new MigrationReferences(kubernetes, OperatorPod.CONFIGURED);
        return List.of(
                watch(SnapshotRepository.class, context),
                watch(Snapshot.class, context),
                watch(Restore.class, context),
                signal);
    }

    /** Watches a kind of which Migrations create resources. */
    private <T extends HasMetadata> InformerEventSource<T, Migration> watch(
            Class<T> kind, EventSourceContext<Migration> context) {
        InformerEventSource<T, Migration> source = new InformerEventSource<>(
                InformerConfigurations.on(kind, Migration.class)
                        .withName(kind.getSimpleName())
                        .build(),
                context);
        kubernetes.addCache(kind, source);
        return source;
    }

    @Override
    public UpdateControl<Migration> reconcile(Migration resource, Context<Migration> context) {
        boolean isOver = MigrationWorkflow.isOver(resource);
        if (isOver) {
            references.releaseSecrets(resource);
        }
        boolean isDone = isOver
                && FinishedWorkflow.isDone(resource, resource.getStatus().observedGeneration())
                && !DocumentCleanup.isDue(resource);
        return reconcile(resource, context, isDone, this::workflow);
    }

    private Workflow<MigrationStatus> workflow(WorkflowRun<Migration, MigrationStatus> run) {
        if (MigrationWorkflow.isOver(run.resource())) {
            return DocumentCleanup.afterEnd(new MigrationContext(run, references, clusters));
        }
        return new MigrationWorkflow(run, references, clusters);
    }

    @Override
    public DeleteControl cleanup(Migration resource, Context<Migration> context) {
        return cleanup(resource, context, run -> new MigrationDeletion(run, references, clusters));
    }
}
