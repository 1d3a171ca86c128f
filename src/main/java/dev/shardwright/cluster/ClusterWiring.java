package dev.shardwright.cluster;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.connection.directory.ClusterDirectory;
import dev.shardwright.base.elasticsearch.analysis.HttpAnalysis;
import dev.shardwright.base.elasticsearch.license.HttpLicense;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.OperatorSettings;
import dev.shardwright.base.kubernetes.OptionalPermission;
import dev.shardwright.base.kubernetes.apply.Applier;
import dev.shardwright.base.kubernetes.apply.ClientKubernetesApi;
import dev.shardwright.base.kubernetes.apply.KubernetesApi;
import dev.shardwright.base.kubernetes.cache.BackgroundReads;
import dev.shardwright.base.kubernetes.client.PermissionCheck;
import dev.shardwright.base.kubernetes.status.EventWriter;
import dev.shardwright.base.kubernetes.status.WorkloadEdits;
import dev.shardwright.cluster.actions.ClaimCheck;
import dev.shardwright.cluster.actions.ClientPodShell;
import dev.shardwright.cluster.actions.KubernetesActions;
import dev.shardwright.cluster.actions.LabelRepair;
import dev.shardwright.cluster.actions.PlanExecutor;
import dev.shardwright.cluster.actions.SecureSettingsLoader;
import dev.shardwright.cluster.handover.Handovers;
import dev.shardwright.cluster.license.ClusterLicense;
import dev.shardwright.cluster.license.LicenseWatch;
import dev.shardwright.cluster.observation.ExternalState;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.observation.Observer;
import dev.shardwright.cluster.observation.PendingDeletions;
import dev.shardwright.cluster.observation.UpgradeWatch;
import dev.shardwright.cluster.observation.polls.CertificateWatch;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor;
import dev.shardwright.cluster.observation.watches.ChildCaches;
import dev.shardwright.cluster.observation.watches.CreationFailures;
import dev.shardwright.cluster.observation.watches.KubernetesNodes;
import dev.shardwright.cluster.observation.watches.ObjectEvents;
import dev.shardwright.cluster.observation.watches.UserSecrets;
import dev.shardwright.cluster.observation.watches.VolumeHostWatch;
import dev.shardwright.cluster.observation.watches.WatchedExternalState;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.plan.spec.UpgradeSnapshots;
import dev.shardwright.cluster.recovery.ClusterBackups;
import dev.shardwright.cluster.recovery.ReleasedVolumes;
import dev.shardwright.cluster.users.RoleWatch;
import dev.shardwright.cluster.wordlists.WordListWatch;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Connects the {@link Reconciliation} to the caches, the API server and Elasticsearch, and owns the watches for it. */
final class ClusterWiring implements AutoCloseable {
    private final List<EventSource<?, ElasticCluster>> sources = new ArrayList<>();
    private final UserSecrets userSecrets;
    private final KubernetesNodes kubernetesNodes;
    private final VolumeHostWatch volumeHosts;
    private final ClusterWatches watches;
    private final ClusterBackups backups;
    private final Handovers handovers;
    private final AbandonedHolds holds;
    private final Applier applier;
    private final Reconciliation reconciliation;

    /** @param changed requests a reconcile of a cluster */
    ClusterWiring(
            EventSourceContext<ElasticCluster> context,
            KubernetesClient client,
            InstantSource clock,
            OperatorSettings settings,
            ElasticsearchMonitor monitor,
            ClusterDirectory directory,
            ClusterBackups.PauseEnd pauseEnd,
            TargetClusters clusters,
            Handovers.BackupNotes notes,
            Consumer<ResourceID> changed) {
        ChildCaches caches = new ChildCaches(context);
        ClusterReferences references = new ClusterReferences(context, client);
        CreationFailures creationFailures = new CreationFailures(context, caches, clock);
        ObjectEvents events = new ObjectEvents(context, caches);
        sources.addAll(caches.sources());
        sources.add(creationFailures.source());
        sources.addAll(events.sources());
        sources.addAll(references.sources());
        NamespacePolicies policies = new NamespacePolicies(context, caches);
        sources.add(policies.source());

        userSecrets = new UserSecrets(client, references::secrets, changed);
        kubernetesNodes = new KubernetesNodes(client, settings.zoneKeys(), clock, changed);
        volumeHosts = new VolumeHostWatch(client, clock, BackgroundReads.threads("volume-hosts"), changed);
        CertificateWatch certificates =
                new CertificateWatch(clock, BackgroundReads.threads("certificate-watch"), changed);
        UpgradeWatch upgrades = new UpgradeWatch(clock, BackgroundReads.threads("upgrade-watch"), changed);
        RoleWatch roles = new RoleWatch(clock, BackgroundReads.threads("role-watch"), changed);
        ClusterLicense license = new ClusterLicense(
                new LicenseWatch(clock, BackgroundReads.threads("license-watch"), changed), HttpLicense::new);
        WordListWatch wordLists = new WordListWatch(
                clock,
                BackgroundReads.threads("word-list-watch"),
                id -> Optional.ofNullable(client.configMaps()
                        .inNamespace(id.getNamespace().orElseThrow())
                        .withName(id.getName())
                        .get()),
                HttpAnalysis::new,
                changed);
        ExternalState externalState = new WatchedExternalState(
                creationFailures,
                events,
                userSecrets,
                kubernetesNodes,
                volumeHosts,
                monitor,
                upgrades,
                wordLists::reading);

        KubernetesApi api = new ClientKubernetesApi(client);
        Optional<SecureSettingsLoader> loader = settings.reloadSecureSettings()
                ? Optional.of(new SecureSettingsLoader(
                        new ClientPodShell(client), api, BackgroundReads.threads("secure-settings"), clock))
                : Optional.empty();
        watches = new ClusterWatches(
                monitor, certificates, upgrades, wordLists, roles, license, loader, caches, directory);
        applier = new Applier(api, caches, new WorkloadEdits(new EventWriter(client), clock));
        PendingDeletions deletions = new PendingDeletions();
        PlanExecutor executor = new PlanExecutor(
                applier,
                new KubernetesActions(api, caches, deletions),
                new ClaimCheck(api, caches),
                monitor,
                settings.containerRegistry(),
                settings.leaseNamespace());
        backups = new ClusterBackups(
                api,
                references::recoveries,
                new ReleasedVolumes(client)::of,
                pauseEnd,
                new BackgroundReads<>(clock, BackgroundReads.threads("pause-end"), failure -> failure, changed));
        handovers = new Handovers(
                api,
                clusters,
                notes,
                references::hasRunningRestores,
                new BackgroundReads<>(clock, BackgroundReads.threads("handover"), step -> step, changed));
        holds = new AbandonedHolds(
                references::runningWork,
                references::work,
                clusters,
                new BackgroundReads<>(clock, BackgroundReads.threads("abandoned-holds"), ended -> ended, id -> {}));
        PermissionCheck lostVolumes = new PermissionCheck(client, OptionalPermission.LostVolumes);
        ReconcileSteps steps = new ReconcileSteps(
                clock,
                new Observer(caches, externalState, deletions),
                new LabelRepair(api, caches),
                references::repositories,
                references::upgradeSnapshots,
                new ClusterCredentials(
                        caches,
                        userSecrets,
                        references,
                        certificates,
                        roles,
                        license,
                        directory,
                        settings.reloadSecureSettings()),
                executor,
                (result, repositories) -> backups.follow(result, repositories)
                        .withAdvice(
                                lostVolumes.isSufficient(result.cluster(), result.now())
                                        ? Optional.empty()
                                        : Optional.of(Message.of(OptionalPermission.LostVolumes.missing()))),
                handovers::follow,
                (cluster, result, mode) -> Stream.of(watches.follow(cluster, result, mode), holds.follow(result))
                        .flatMap(Optional::stream)
                        .min(Duration::compareTo),
                references::schedules,
                policies::of);
        reconciliation = new Reconciliation(steps, this::plan);
    }

    /** The caches; the framework starts them. */
    List<EventSource<?, ElasticCluster>> sources() {
        return List.copyOf(sources);
    }

    Reconciliation reconciliation() {
        return reconciliation;
    }

    private Plan plan(
            ElasticCluster cluster, Observation seen, UpgradeSnapshots snapshots, List<Problem> known, Instant now) {
        List<Problem> problems = new ArrayList<>(known);
        kubernetesNodes
                .refusal(cluster)
                .map(message -> new Problem(ConditionReason.NotAllowed, message))
                .ifPresent(problems::add);
        return Planner.plan(cluster, seen, Optional.of(snapshots), problems, now, Set.of());
    }

    /** Stops the watches and polls for a cluster, and releases what is cached about its objects. */
    void release(ResourceID id) {
        watches.stop(id);
        userSecrets.forget(id);
        kubernetesNodes.forget(id);
        volumeHosts.forget(id);
        backups.pauses().forget(id);
        handovers.steps().forget(id);
        holds.releases().forget(id);
        applier.forget(id);
    }

    @Override
    public void close() {
        userSecrets.close();
        kubernetesNodes.close();
    }
}
