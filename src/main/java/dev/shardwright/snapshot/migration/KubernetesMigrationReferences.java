package dev.shardwright.snapshot.migration;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSide;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.connection.DeletedClusters;
import dev.shardwright.connection.StartupGracePeriod;
import dev.shardwright.connection.WatchedClusters;
import dev.shardwright.kubernetes.Labels;
import dev.shardwright.kubernetes.apply.ClientKubernetesApi;
import dev.shardwright.kubernetes.cache.InformerConfigurations;
import dev.shardwright.kubernetes.errors.ApiErrors;
import dev.shardwright.kubernetes.status.EventWriter;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.workflow.reconcile.WorkflowReconciler;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.InstantSource;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** The objects that Migrations use. The resources that Migrations create are in the caches of the operator. */
final class KubernetesMigrationReferences implements MigrationReferences, WorkflowReconciler.RelatedObjects {
    private final KubernetesClient client;
    private final InstantSource clock;
    private final ClusterDirectory directory;
    private final Map<Class<? extends HasMetadata>, InformerEventSource<?, Migration>> children;
    private final WatchedClusters sources;
    private final WatchedClusters targets;
    private final SecretsInUse secrets;
    private final EventWriter events;
    private final StartupGracePeriod gracePeriod;
    private final DeletedClusters deleted;

    /** @param changed called with each Migration whose Secrets have changed */
    KubernetesMigrationReferences(
            KubernetesClient client,
            InstantSource clock,
            ClusterDirectory directory,
            EventSourceContext<Migration> context,
            Consumer<ResourceID> changed) {
        this.client = client;
        this.clock = clock;
        this.directory = directory;
        this.children = Map.of(
                SnapshotRepository.class, source(SnapshotRepository.class, context),
                Snapshot.class, source(Snapshot.class, context),
                Restore.class, source(Restore.class, context));
        this.sources = new WatchedClusters(client, directory, changed);
        this.targets = new WatchedClusters(client, directory, changed);
        this.secrets = new SecretsInUse(client);
        this.deleted = new DeletedClusters(client);
        this.gracePeriod = new StartupGracePeriod(clock, deleted::isGone);
        this.events = new EventWriter(client);
    }

    private static <T extends HasMetadata> InformerEventSource<T, Migration> source(
            Class<T> kind, EventSourceContext<Migration> context) {
        return new InformerEventSource<>(
                InformerConfigurations.on(kind, Migration.class)
                        .withName(kind.getSimpleName())
                        .build(),
                context);
    }

    Collection<InformerEventSource<?, Migration>> sources() {
        return children.values();
    }

    @SuppressWarnings("unchecked") // each source has resources of its class
    private <T extends HasMetadata> InformerEventSource<T, Migration> source(T like) {
        return (InformerEventSource<T, Migration>) children.get(like.getClass());
    }

    @Override
    public <T extends HasMetadata> Optional<T> find(T like) {
        return source(like).get(ResourceID.fromResource(like));
    }

    @Override
    public <T extends HasMetadata> T create(T wanted) {
        try {
            T created = client.resource(wanted).create();
            source(wanted).handleRecentResourceCreate(ResourceID.fromResource(created), created);
            return created;
        } catch (KubernetesClientException e) {
            if (ApiErrors.isConflict(e)) {
                return client.resource(wanted).require();
            }
            throw e;
        }
    }

    @Override
    public Optional<Counts> counts(Snapshot snapshot) {
        return CountsFile.findFinal(client, snapshot);
    }

    @Override
    public Optional<Service> service(Migration migration) {
        TrafficSwitch traffic = new TrafficSwitch(migration);
        return traffic.isWanted()
                ? Optional.ofNullable(client.services()
                        .inNamespace(migration.getMetadata().getNamespace())
                        .withName(traffic.name())
                        .get())
                : Optional.empty();
    }

    @Override
    public void apply(Service service) {
        ClientKubernetesApi api = new ClientKubernetesApi(client);
        if (service.getMetadata().getResourceVersion() == null) {
            api.create(service);
        } else {
            api.apply(service);
        }
    }

    @Override
    public ClusterResolver.Lookup cluster(Migration migration, MigrationSide side) {
        WatchedClusters clusters = side.equals(migration.getSpec().source()) ? sources : targets;
        return clusters.of(ResourceID.fromResource(migration), side);
    }

    @Override
    public boolean mayNotKnowClusters(Migration migration) {
        return sides(migration).anyMatch(side -> gracePeriod.mayNotKnow(cluster(migration, side)));
    }

    @Override
    public Optional<String> changing(Migration migration) {
        return sides(migration)
                .map(MigrationSide::clusterRef)
                .flatMap(Stream::ofNullable)
                .flatMap(ref -> directory
                        .find(migration.getMetadata().getNamespace(), ref.name())
                        .flatMap(ClusterDirectory.Entry::changing)
                        .map(what -> "ElasticCluster " + ref.name() + ": " + what)
                        .stream())
                .findFirst();
    }

    @Override
    public boolean isSourceDeleted(Migration migration) {
        ClusterRef source = migration.getSpec().source().clusterRef();
        String namespace = migration.getMetadata().getNamespace();
        return source != null
                && directory.find(namespace, source.name()).isEmpty()
                && deleted.isGone(namespace, source)
                && client.persistentVolumeClaims()
                        .inNamespace(namespace)
                        .withLabel(Labels.CLUSTER, source.name())
                        .list()
                        .getItems()
                        .isEmpty();
    }

    @Override
    public void keepSecrets(Migration migration) {
        secrets.keep(migration);
    }

    @Override
    public void releaseSecrets(Migration migration) {
        secrets.release(migration);
    }

    @Override
    public void warn(Migration migration, Reason reason, String message) {
        events.write(migration, EventWriter.Type.Warning, reason, message, clock.instant());
    }

    private static Stream<MigrationSide> sides(Migration migration) {
        return Stream.of(migration.getSpec().source(), migration.getSpec().target());
    }

    @Override
    public void forget(ResourceID migration) {
        sources.forget(migration);
        targets.forget(migration);
    }

    @Override
    public void close() {
        sources.close();
        targets.close();
    }
}
