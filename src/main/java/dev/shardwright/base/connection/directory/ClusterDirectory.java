package dev.shardwright.base.connection.directory;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.HandoverStatus;
import dev.shardwright.api.HasCluster;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.cache.CacheIndex;
import dev.shardwright.base.kubernetes.reconcile.HeldNamespaces;
import io.fabric8.kubernetes.client.CustomResource;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import jakarta.inject.Singleton;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/** The UUIDs and addresses of ElasticClusters for other controllers. Each reconcile of a cluster updates them. */
@Singleton
public final class ClusterDirectory {
    private final Map<ResourceID, Entry> entries = new ConcurrentHashMap<>();
    private final List<Consumer<ResourceID>> listeners = new CopyOnWriteArrayList<>();
    private final Map<ResourceID, Instant> firstReconciles = new ConcurrentHashMap<>();
    private final Realms realms = new Realms();
    private final HeldNamespaces heldNamespaces = new HeldNamespaces();
    private volatile Consumer<ResourceID> reconcile = cluster -> {};
    /** The cache of the ElasticClusters; empty in a process without their controller. */
    private volatile Optional<Cache<ElasticCluster>> resources = Optional.empty();

    /**
     * A running cluster.
     *
     * @param uid the UID of the ElasticCluster
     * @param clusterUuid the UUID of the Elasticsearch cluster; empty until it has formed
     * @param members the names of the listed nodes that use repositories
     * @param readyPods the UIDs of its ready pods
     * @param changing which change of its nodes is in progress, for messages; empty if there is none
     * @param betweenRestarts whether that change waits for update.minReadySeconds
     * @param identities which identities of repositories its nodes can use
     * @param hibernated whether its nodes are stopped because the spec says so
     * @param handover the stage of a handover that blocks its writes; empty if there is none
     * @param redObservation the state for which its repositories choose snapshots for red indices; empty if they do not
     * @param target the address for requests
     */
    public record Entry(
            String uid,
            Optional<String> clusterUuid,
            Set<String> members,
            Set<String> readyPods,
            Optional<String> changing,
            boolean betweenRestarts,
            IdentitySupport identities,
            boolean hibernated,
            RecoveryState recovery,
            Optional<HandoverStatus.Stage> handover,
            Optional<String> redObservation,
            Target target) {}

    /** The data about a cluster; empty if it does not exist or was not reconciled yet. */
    public Optional<Entry> find(String namespace, String name) {
        return Optional.ofNullable(entries.get(new ResourceID(name, namespace)));
    }

    /** Calls {@code changed} with each of these resources whose cluster has changed or was deleted. It must not block. */
    public <R extends CustomResource<? extends HasCluster, ?>> void onChange(
            IndexerResourceCache<R> dependents, Consumer<ResourceID> changed) {
        CacheIndex<R> byCluster = new CacheIndex<>(
                dependents, "cluster-directory", resource -> ClusterResources.cluster(resource).stream()
                        .map(CacheIndex::key)
                        .toList());
        listeners.add(cluster -> byCluster.find(List.of(CacheIndex.key(cluster))).stream()
                .map(ResourceID::fromResource)
                .forEach(changed));
    }

    /** When this process has first reconciled a cluster; empty if it has not yet. */
    public Optional<Instant> firstReconcile(ResourceID cluster) {
        return Optional.ofNullable(firstReconciles.get(cluster));
    }

    /** Puts a cluster before those that seem unchanged, because another resource waits for it. */
    public void requestReconcile(ResourceID cluster) {
        reconcile.accept(cluster);
    }

    /** The ElasticCluster in the cache of its controller, also if it was not reconciled yet. */
    public Optional<ElasticCluster> resource(ResourceID id) {
        return resources.flatMap(cache -> cache.get(id));
    }

    /** Whether that cache has all ElasticClusters. It does not while the operator starts or stops. */
    public boolean isComplete() {
        return !(resources.orElse(null) instanceof AbstractEventSource<?, ?> source) || source.isRunning();
    }

    /** @param reconcile requests a reconcile of a cluster */
    public void connect(Cache<ElasticCluster> cache, Consumer<ResourceID> reconcile) {
        this.resources = Optional.of(cache);
        this.reconcile = reconcile;
    }

    public void reconciled(ResourceID id, Instant now) {
        if (resource(id).isPresent()) {
            firstReconciles.putIfAbsent(id, now);
        }
    }

    /** The namespaces whose clusters and other resources are not known well enough now. */
    public HeldNamespaces heldNamespaces() {
        return heldNamespaces;
    }

    public Realms realms() {
        return realms;
    }

    public void update(ResourceID id, Entry entry) {
        if (!entry.equals(entries.put(id, entry))) {
            listeners.forEach(l -> l.accept(id));
        }
    }

    public void forget(ResourceID id) {
        firstReconciles.remove(id);
        if (entries.remove(id) != null) {
            listeners.forEach(l -> l.accept(id));
        }
    }
}
