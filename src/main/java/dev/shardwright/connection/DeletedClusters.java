package dev.shardwright.connection;

import dev.shardwright.api.ClusterRef;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.kubernetes.errors.Rejection;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;

/**
 * Distinguishes deleted clusters from clusters that do not answer now. It asks the API server, because a cache that is
 * not complete yet does not contain all clusters.
 */
public record DeletedClusters(KubernetesClient client) {

    /**
     * Whether no resource of this namespace can ever send requests to the cluster again.
     *
     * @param cluster null for an external cluster: it can be used as long as its Secrets can exist in the namespace
     */
    public boolean isGone(String namespace, ClusterRef cluster) {
        return cluster == null
                ? isTerminating(namespace)
                : client.resources(ElasticCluster.class)
                                .inNamespace(namespace)
                                .withName(cluster.name())
                                .get()
                        == null;
    }

    /** Nothing can be created in such a namespace. Reading the namespace itself would need another permission. */
    private boolean isTerminating(String namespace) {
        try {
            client.resource(new ConfigMapBuilder()
                            .withNewMetadata()
                            .withNamespace(namespace)
                            .withGenerateName("shardwright-")
                            .endMetadata()
                            .build())
                    .dryRun()
                    .create();
            return false;
        } catch (KubernetesClientException e) {
            return Rejection.isNamespaceTerminating(e);
        }
    }
}
