package dev.shardwright.connection;

import dev.shardwright.api.HasCluster;
import dev.shardwright.cluster.ClusterDirectory;
import dev.shardwright.kubernetes.secrets.NamedSecrets;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.function.Consumer;

/** Finds the clusters for resources of one kind, and watches the Secrets that are needed for them. */
public final class WatchedClusters implements AutoCloseable {
    private final ClusterResolver resolver;
    private final NamedSecrets secrets;

    /**
     * Creates an object that watches nothing yet.
     *
     * @param changed called with each resource whose Secrets have changed
     */
    public WatchedClusters(KubernetesClient client, ClusterDirectory clusters, Consumer<ResourceID> changed) {
        this.resolver = new ClusterResolver(clusters);
        this.secrets = new NamedSecrets(client, changed);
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
