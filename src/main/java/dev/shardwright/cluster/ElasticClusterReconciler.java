package dev.shardwright.cluster;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.cluster.Statistics;
import dev.shardwright.base.kubernetes.OperatorSettings;
import dev.shardwright.base.kubernetes.cache.TrimmedItemStore;
import dev.shardwright.base.kubernetes.reconcile.ChangeSignal;
import dev.shardwright.base.kubernetes.reconcile.Controllers;
import dev.shardwright.base.kubernetes.reconcile.ReconcileLock;
import dev.shardwright.base.kubernetes.status.ErrorReporter;
import dev.shardwright.cluster.handover.Handovers;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor;
import dev.shardwright.cluster.recovery.ClusterBackups;
import dev.shardwright.cluster.recovery.plan.PromotedSnapshot;
import dev.shardwright.cluster.resources.pod.SuspendedPod;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.publish.StatusPace;
import dev.shardwright.cluster.status.publish.StatusPublisher;
import dev.shardwright.cluster.verdict.ReferrerWatch;
import dev.shardwright.cluster.verdict.plan.ClusterVerdictRule;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.informer.Informer;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.ErrorStatusUpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.MaxReconciliationInterval;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.retry.GradualRetry;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** Runs the {@link Reconciliation} of ElasticClusters for the framework, and keeps the state of each cluster. */
@ControllerConfiguration(
        name = "elasticcluster",
        fieldManager = "shardwright",
        informer = @Informer(itemStore = TrimmedItemStore.class, informerListLimit = TrimmedItemStore.PAGE),
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1000, maxInterval = 60_000)
public final class ElasticClusterReconciler implements Reconciler<ElasticCluster>, AutoCloseable {

    private final KubernetesClient client;
    private final InstantSource clock;
    private final ClusterDirectory directory;
    private final OperatorSettings settings;
    private final ClusterBackups.PauseEnd pauseEnd;
    private final Handovers.BackupNotes notes;
    private final ConnectionPool connections;
    private final ChangeSignal<ElasticCluster> signal = new ChangeSignal<>(this::forget);
    private final ReferrerWatch referrers = new ReferrerWatch(signal::changed);
    private final ReconcileLock lock = new ReconcileLock();
    private final Map<ResourceID, ClusterState> states = new ConcurrentHashMap<>();
    private final ElasticsearchMonitor monitor;
    private final StatusPublisher publisher;
    private final ErrorReporter<ElasticCluster, ElasticClusterStatus> errors;

    /** The wiring is empty until the framework has provided the context that caches need. */
    private volatile Optional<ClusterWiring> wiring = Optional.empty();

    /** @param directory gets the data about each cluster, for other controllers */
    public ElasticClusterReconciler(
            KubernetesClient client,
            InstantSource clock,
            ClusterDirectory directory,
            OperatorSettings settings,
            ClusterBackups.PauseEnd pauseEnd,
            Handovers.BackupNotes notes,
            ConnectionPool connections) {
        this.client = client;
        this.clock = clock;
        this.directory = directory;
        this.settings = settings;
        this.pauseEnd = pauseEnd;
        this.notes = notes;
        this.connections = connections;
        this.monitor = new ElasticsearchMonitor(clock, HttpElasticsearch::new, signal::changed);
        this.publisher = new StatusPublisher(client);
        this.errors = new ErrorReporter<>(
                client, clock, ElasticCluster::new, ElasticClusterStatus.class, "Ready", this::judged);
    }

    @Override
    public List<EventSource<?, ElasticCluster>> prepareEventSources(EventSourceContext<ElasticCluster> context) {
        ClusterWiring wired = new ClusterWiring(
                context,
                client,
                clock,
                settings,
                monitor,
                directory,
                pauseEnd,
                connections.clusters(),
                notes,
                signal::changed);
        wiring = Optional.of(wired);
        directory.connect(context.getPrimaryCache(), signal::changed);
        List<EventSource<?, ElasticCluster>> sources = new ArrayList<>(wired.sources());
        signal.onUpdate((after, before) -> !SuspendedPod.requested(after).equals(SuspendedPod.requested(before))
                || Handovers.hasNewRequest(after, before)
                || PromotedSnapshot.hasNewRequest(after, before));
        sources.add(signal);
        return sources;
    }

    /** Includes the resources of all controllers in the verdicts of their clusters. Call it before they start. */
    public void followReferrers(Operator operator) {
        Controllers.of(operator).forEach(referrers::follow);
    }

    /** After an error, the verdict of the last complete reconcile must not stay. */
    private ElasticClusterStatus judged(ElasticCluster cluster, ElasticClusterStatus status) {
        return ClusterVerdictRule.judged(
                cluster.getMetadata(), status, referrers.of(cluster).orElse(List.of()));
    }

    /** Reads the statistics of a cluster. It has no effect on reconciles. */
    public Reply<Statistics> statistics(ResourceID cluster) {
        return monitor.statistics(cluster);
    }

    /** Whether a cluster advances and needs no user. */
    public boolean isProgressing(ElasticCluster cluster) {
        ResourceID id = ResourceID.fromResource(cluster);
        ClusterState state = states.get(id);
        return state != null && state.progress().isProgressing(cluster, monitor.facts(id), clock.instant());
    }

    /** Whether something brings the missing shard copies of a cluster back. */
    public boolean areCopiesReturning(ElasticCluster cluster) {
        ResourceID id = ResourceID.fromResource(cluster);
        ClusterState state = states.get(id);
        return state != null && state.progress().areCopiesReturning(cluster, monitor.facts(id), clock.instant());
    }

    /** For each cluster that has had an ElasticUser, whether API keys that should have ended may still be valid. */
    public Map<ResourceID, Boolean> keysOverdue() {
        return directory.realms().keysOverdue();
    }

    @Override
    public UpdateControl<ElasticCluster> reconcile(ElasticCluster cluster, Context<ElasticCluster> context) {
        ResourceID id = ResourceID.fromResource(cluster);
        try {
            return errors.unreadable(cluster, context)
                    .or(() -> lock.run(id, () -> ReconcileEvent.around(cluster, () -> reconcileOnce(cluster, context))))
                    .orElseGet(() -> requeueAfter(RequeuePolicy.SOON));
        } finally {
            directory.reconciled(id, clock.instant());
        }
    }

    private UpdateControl<ElasticCluster> reconcileOnce(ElasticCluster cluster, Context<ElasticCluster> context) {
        if (cluster.getMetadata().getDeletionTimestamp() != null) {
            return UpdateControl.noUpdate();
        }
        ClusterState state = stateOf(cluster);
        Resource resource = new Resource(cluster, context, publisher, referrers);
        try {
            return wiring.orElseThrow()
                    .reconciliation()
                    .run(cluster, state, resource)
                    .map(ElasticClusterReconciler::requeueAfter)
                    .orElseGet(UpdateControl::noUpdate);
        } finally {
            if (resource.isGone()) {
                // The background work that this reconcile has just started is stopped again.
                forget(ResourceID.fromResource(cluster));
            }
        }
    }

    /** Requests another reconcile. That has no effect if the cluster no longer exists. */
    private static UpdateControl<ElasticCluster> requeueAfter(Duration delay) {
        return UpdateControl.<ElasticCluster>noUpdate().rescheduleAfter(delay);
    }

    @Override
    public ErrorStatusUpdateControl<ElasticCluster> updateErrorStatus(
            ElasticCluster cluster, Context<ElasticCluster> context, Exception error) {
        return errors.failed(cluster, context, error);
    }

    /** A resource that was deleted and created again is another cluster: the data about the first one is removed. */
    private ClusterState stateOf(ElasticCluster cluster) {
        ResourceID id = ResourceID.fromResource(cluster);
        ClusterState state = states.get(id);
        if (state == null || !state.uid().equals(cluster.getMetadata().getUid())) {
            forget(id);
            state = ClusterState.empty(cluster);
            states.put(id, state);
        }
        return state;
    }

    private void forget(ResourceID id) {
        states.remove(id);
        wiring.ifPresent(wired -> wired.release(id));
    }

    @Override
    @PreDestroy
    public void close() {
        monitor.close();
        wiring.ifPresent(ClusterWiring::close);
    }

    private record Resource(
            ElasticCluster cluster, Context<ElasticCluster> context, StatusPublisher publisher, ReferrerWatch referrers)
            implements Reconciliation.Reporting {

        /** A resource with the same name and another UID is another cluster. */
        @Override
        public boolean isGone() {
            String uid = cluster.getMetadata().getUid();
            return context.getPrimaryCache()
                    .get(ResourceID.fromResource(cluster))
                    .filter(c -> c.getMetadata().getUid().equals(uid))
                    .isEmpty();
        }

        @Override
        public Optional<Duration> publish(ReconcileResult result, StatusPace pace) {
            return referrers
                    .of(cluster)
                    .flatMap(found -> publisher.publish(cluster, result.withReferrers(found), pace, context));
        }
    }
}
