package dev.shardwright.snapshot;

import dev.shardwright.api.HasCluster;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.connection.ClusterResolver;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.function.Consumer;

/** Finds the clusters of repositories for resources of one kind, and watches the Secrets that are needed for them. */
public final class RepositoryClusters implements AutoCloseable {
    private final ClusterResolver resolver;
    private final NamedSecrets secrets;

    /**
     * Creates an object that watches nothing yet.
     *
     * @param changed called with each resource whose Secrets have changed
     */
    public RepositoryClusters(KubernetesClient client, ClusterDirectory clusters, Consumer<ResourceID> changed) {
        this.resolver = new ClusterResolver(clusters);
        this.secrets = new NamedSecrets(client, changed);
    }

    /** The cluster of a repository, for a resource in the same namespace. */
    public ClusterResolver.Lookup of(ResourceID id, Optional<SnapshotRepository> repository) {
        return repository
                .map(r -> of(id, r.getSpec()))
                .orElseGet(() -> new ClusterResolver.Lookup.Missing(
                        SnapshotReason.RepositoryMissing, "its SnapshotRepository does not exist"));
    }

    public ClusterResolver.Lookup of(ResourceID id, HasCluster cluster) {
        return resolver.find(
                id.getNamespace().orElseThrow(), cluster, secrets.of(id, ClusterResolver.secrets(cluster)));
    }

    /** Stops watching the Secrets of a resource. */
    public void forget(ResourceID id) {
        secrets.forget(id);
    }

    @Override
    public void close() {
        secrets.close();
    }
}
