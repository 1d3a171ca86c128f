package dev.shardwright.cluster;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.actions.ClaimCheck;
import dev.shardwright.cluster.actions.ClientPodShell;
import dev.shardwright.cluster.actions.KubernetesActions;
import dev.shardwright.cluster.actions.LabelRepair;
import dev.shardwright.cluster.actions.PlanExecutor;
import dev.shardwright.cluster.actions.SecureSettingsLoader;
import dev.shardwright.cluster.observation.CertificateWatch;
import dev.shardwright.cluster.observation.ChildCaches;
import dev.shardwright.cluster.observation.CreationFailures;
import dev.shardwright.cluster.observation.ElasticsearchMonitor;
import dev.shardwright.cluster.observation.ExternalState;
import dev.shardwright.cluster.observation.KubernetesNodes;
import dev.shardwright.cluster.observation.ObjectEvents;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.Observer;
import dev.shardwright.cluster.observation.PendingDeletions;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.observation.UpgradeWatch;
import dev.shardwright.cluster.observation.UserSecrets;
import dev.shardwright.cluster.observation.VolumeHostWatch;
import dev.shardwright.cluster.observation.WatchedExternalState;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.Problem;
import dev.shardwright.cluster.resources.AzureClients;
import dev.shardwright.cluster.security.Credentials;
import dev.shardwright.cluster.security.CredentialsManager;
import dev.shardwright.cluster.security.RepositoryKeys;
import dev.shardwright.cluster.status.ReconcileResult;
import dev.shardwright.cluster.status.StatusPublisher;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.elasticsearch.cluster.Statistics;
import dev.shardwright.kubernetes.KibanaNames;
import dev.shardwright.kubernetes.Names;
import dev.shardwright.kubernetes.apply.Applier;
import dev.shardwright.kubernetes.apply.ClientKubernetesApi;
import dev.shardwright.kubernetes.apply.KubernetesApi;
import dev.shardwright.kubernetes.cache.BackgroundReads;
import dev.shardwright.kubernetes.cache.TrimmedItemStore;
import dev.shardwright.kubernetes.reconcile.ChangeSignal;
import dev.shardwright.kubernetes.reconcile.ReconcileLock;
import dev.shardwright.kubernetes.status.ErrorReporter;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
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
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Reconciles an ElasticCluster: observe, plan, act, report. */
@ControllerConfiguration(
        name = "elasticcluster",
        fieldManager = "shardwright",
        informer = @Informer(itemStore = TrimmedItemStore.class, informerListLimit = TrimmedItemStore.PAGE),
        maxReconciliationInterval = @MaxReconciliationInterval(interval = 1, timeUnit = TimeUnit.HOURS))
@Singleton
@GradualRetry(maxAttempts = -1, initialInterval = 1000, maxInterval = 60_000)
public final class ElasticClusterReconciler implements Reconciler<ElasticCluster>, AutoCloseable {
    private static final Duration SOON = Duration.ofSeconds(1);

    private final KubernetesClient client;
    private final InstantSource clock;
    private final ChangeSignal<ElasticCluster> signal = new ChangeSignal<>(this::forget);
    private final UserSecrets userSecrets;
    private final KubernetesNodes kubernetesNodes;
    private final VolumeHostWatch volumeHosts;
    private final ElasticsearchMonitor monitor;
    private final CertificateWatch certificates;
    private final UpgradeWatch upgrades;
    private final ReconcileLock lock = new ReconcileLock();
    private final Map<ResourceID, String> uids = new ConcurrentHashMap<>();
    private final Map<ResourceID, CredentialsManager> credentialsManagers = new ConcurrentHashMap<>();
    private final RequeuePolicy requeuePolicy = new RequeuePolicy();
    private final StatusPublisher reporter;
    private final ErrorReporter<ElasticCluster, ElasticClusterStatus> errors;
    private final ClusterDirectory directory;
    private final boolean reload;
    private final String registry;
    private ChildCaches caches;
    private ClusterResources<SnapshotRepository> repositories;
    private ClusterResources<Kibana> kibanas;
    private ClusterResources<IndexLifecycle> lifecycles;
    private Applier applier;
    private ClusterWatches watches;
    private Observer observer;
    private LabelRepair labels;
    private Reconciliation reconciliation;

    /**
     * Creates the reconciler.
     *
     * @param directory gets the data about each cluster, for other controllers
     * @param reload whether the operator may run commands in pods, so that running nodes reload changed secure settings
     * @param registry the registry of the official images, if it is not the public one
     * @param zoneKeys the labels of Kubernetes nodes that clusters may use as zone key
     */
    public ElasticClusterReconciler(
            KubernetesClient client,
            InstantSource clock,
            ClusterDirectory directory,
            @ConfigProperty(name = "shardwright.secure-settings.reload", defaultValue = "false") boolean reload,
            @ConfigProperty(name = "shardwright.container-registry") String registry,
            @ConfigProperty(name = "shardwright.zone-keys") Set<String> zoneKeys) {
        this.client = client;
        this.directory = directory;
        this.reload = reload;
        this.registry = registry.replaceAll("/+$", "");
        this.clock = clock;
        this.userSecrets = new UserSecrets(client, this::secretsOfOthers, signal::changed);
        this.kubernetesNodes = new KubernetesNodes(client, zoneKeys, clock, signal::changed);
        this.volumeHosts = new VolumeHostWatch(client, clock, BackgroundReads.threads("volume-hosts"), signal::changed);
        this.monitor = new ElasticsearchMonitor(clock, HttpElasticsearch::new, signal::changed);
        this.certificates = new CertificateWatch(clock, BackgroundReads.threads("certificate-watch"), signal::changed);
        this.upgrades = new UpgradeWatch(clock, BackgroundReads.threads("upgrade-watch"), signal::changed);
        this.reporter = new StatusPublisher(client);
        this.errors = new ErrorReporter<>(client, clock, ElasticCluster::new, ElasticClusterStatus.class, "Ready");
    }

    @Override
    public List<EventSource<?, ElasticCluster>> prepareEventSources(EventSourceContext<ElasticCluster> context) {
        caches = new ChildCaches(context);
        repositories = new ClusterResources<>(SnapshotRepository.class, context);
        kibanas = new ClusterResources<>(Kibana.class, context);
        lifecycles = new ClusterResources<>(IndexLifecycle.class, context);
        CreationFailures creationFailures = new CreationFailures(context, caches);
        ObjectEvents events = new ObjectEvents(context, caches);
        PendingDeletions expectations = new PendingDeletions();
        ExternalState externalState = new WatchedExternalState(
                creationFailures, events, userSecrets, kubernetesNodes, volumeHosts, monitor, upgrades);
        KubernetesApi api = new ClientKubernetesApi(client);
        watches = new ClusterWatches(monitor, certificates, upgrades, loader(api), caches, directory);
        applier = new Applier(api, caches);
        PlanExecutor executor = new PlanExecutor(
                applier,
                new KubernetesActions(api, caches, expectations),
                new ClaimCheck(api, caches),
                monitor,
                registry);
        observer = new Observer(caches, externalState, expectations);
        labels = new LabelRepair(api, caches);
        reconciliation = new Reconciliation(this::credentials, executor, this::plan);
        List<EventSource<?, ElasticCluster>> sources = new ArrayList<>(caches.sources());
        sources.add(creationFailures.source());
        sources.addAll(events.sources());
        sources.add(repositories.source());
        sources.add(kibanas.source());
        sources.add(lifecycles.source());
        sources.add(signal);
        return sources;
    }

    /** Reads the statistics of a cluster. It has no effect on reconciles. */
    public Reply<Statistics> statistics(ResourceID cluster) {
        return monitor.statistics(cluster);
    }

    private Optional<SecureSettingsLoader> loader(KubernetesApi api) {
        if (!reload) {
            return Optional.empty();
        }
        return Optional.of(new SecureSettingsLoader(
                new ClientPodShell(client), api, BackgroundReads.threads("secure-settings"), clock));
    }

    @Override
    public UpdateControl<ElasticCluster> reconcile(ElasticCluster cluster, Context<ElasticCluster> context) {
        return errors.unreadable(cluster, context)
                .or(() -> lock.run(
                        ResourceID.fromResource(cluster),
                        () -> ReconcileEvent.around(cluster, () -> reconcileOnce(cluster, context))))
                .orElseGet(ElasticClusterReconciler::requeueSoon);
    }

    private UpdateControl<ElasticCluster> reconcileOnce(ElasticCluster cluster, Context<ElasticCluster> context) {
        if (cluster.getMetadata().getDeletionTimestamp() != null) {
            return UpdateControl.noUpdate();
        }
        forgetEarlier(cluster);
        try {
            Instant now = clock.instant();
            Observation seen = observer.observe(cluster);
            if (labels.restore(cluster, seen)) {
                return requeueSoon();
            }
            NodeIdentities identities = NodeIdentities.of(repositories(cluster), IdentitySupport.of(cluster, seen));
            ReconcileResult result = reconciliation.run(cluster, identities, seen, now);
            Optional<Duration> reading = watches.follow(cluster, result);
            return isGone(cluster, context) ? requeueSoon() : report(cluster, result, reading, context);
        } finally {
            if (isGone(cluster, context)) {
                // The cluster was deleted during this reconcile, so the background work that has just started is
                // stopped again.
                forget(ResourceID.fromResource(cluster));
            }
        }
    }

    /** A resource with the same name and another UID is another cluster. */
    private static boolean isGone(ElasticCluster cluster, Context<ElasticCluster> context) {
        String uid = cluster.getMetadata().getUid();
        return context.getPrimaryCache()
                .get(ResourceID.fromResource(cluster))
                .filter(c -> c.getMetadata().getUid().equals(uid))
                .isEmpty();
    }

    /** It has no effect if the cluster no longer exists. */
    private static UpdateControl<ElasticCluster> requeueSoon() {
        return UpdateControl.<ElasticCluster>noUpdate().rescheduleAfter(SOON);
    }

    @Override
    public ErrorStatusUpdateControl<ElasticCluster> updateErrorStatus(
            ElasticCluster cluster, Context<ElasticCluster> context, Exception error) {
        return errors.failed(cluster, context, error);
    }

    private Plan plan(ElasticCluster cluster, Observation seen, List<Problem> known, Instant now) {
        List<Problem> problems = new ArrayList<>(known);
        kubernetesNodes
                .refusal(cluster)
                .map(message -> new Problem(ConditionReason.NotAllowed, message))
                .ifPresent(problems::add);
        return Planner.plan(cluster, seen, problems, now, Set.of());
    }

    private Credentials credentials(ElasticCluster cluster, Observation seen, Instant now) {
        String namespace = cluster.getMetadata().getNamespace();
        String name = cluster.getMetadata().getName();
        Function<String, Optional<Secret>> named = secret -> seen.userSecrets().getOrDefault(secret, Optional.empty());
        IdentitySupport support = IdentitySupport.of(cluster, seen);
        return credentialsManagers
                .computeIfAbsent(ResourceID.fromResource(cluster), id -> new CredentialsManager())
                .reconcile(
                        LoadBalancerNames.addTo(cluster, caches.own(Service.class, cluster, Names.httpService(name))),
                        secret -> caches.get(Secret.class, namespace, secret),
                        named,
                        RepositoryKeys.of(
                                        repositories(cluster),
                                        repository -> support.allowsKeys(repository, seen.versions()),
                                        named,
                                        caches.own(Secret.class, cluster, Names.secureSettings(name)))
                                .keeping(AzureClients.in(seen.statefulSets()))
                                .orIndices(!lifecycles.of(cluster).isEmpty()),
                        kibanas.of(cluster),
                        seen.versions(),
                        certificates
                                .loaded(ResourceID.fromResource(cluster), RunningNode.of(name, seen.pods()))
                                .flatMap(loaded -> directory
                                        .find(namespace, name)
                                        .map(entry ->
                                                KibanaTrust.with(kibanas.of(cluster), entry.target(), loaded, now))),
                        reload,
                        now);
    }

    private List<SnapshotRepository> repositories(ElasticCluster cluster) {
        return ClusterResources.ranked(repositories.of(cluster));
    }

    /** The Secrets of its repositories and Kibanas. */
    private Set<String> secretsOfOthers(ElasticCluster cluster) {
        return Stream.concat(
                        repositories(cluster).stream().flatMap(r -> RepositoryKeys.secretName(r).stream()),
                        kibanas.of(cluster).stream()
                                .map(k -> KibanaNames.user(k.getMetadata().getName())))
                .collect(Collectors.toSet());
    }

    private UpdateControl<ElasticCluster> report(
            ElasticCluster cluster,
            ReconcileResult report,
            Optional<Duration> reading,
            Context<ElasticCluster> context) {
        if (report.isTooEarly()) {
            return UpdateControl.noUpdate();
        }
        Optional<Duration> more = reporter.publish(cluster, report, context);
        UpdateControl<ElasticCluster> control = UpdateControl.noUpdate();
        return Stream.of(requeuePolicy.after(ResourceID.fromResource(cluster), report), reading, more)
                .flatMap(Optional::stream)
                .min(Duration::compareTo)
                .map(control::rescheduleAfter)
                .orElse(control);
    }

    /** A resource that was deleted and created again is another cluster: the data about the first one is removed. */
    private void forgetEarlier(ElasticCluster cluster) {
        ResourceID id = ResourceID.fromResource(cluster);
        String uid = cluster.getMetadata().getUid();
        if (!uid.equals(uids.get(id))) {
            forget(id);
            uids.put(id, uid);
        }
    }

    private void forget(ResourceID id) {
        uids.remove(id);
        credentialsManagers.remove(id);
        watches.forget(id);
        reconciliation.forget(id);
        userSecrets.forget(id);
        kubernetesNodes.forget(id);
        volumeHosts.forget(id);
        reporter.forget(id);
        requeuePolicy.forget(id);
        applier.forget(id);
    }

    @Override
    @PreDestroy
    public void close() {
        monitor.close();
        userSecrets.close();
        kubernetesNodes.close();
    }
}
