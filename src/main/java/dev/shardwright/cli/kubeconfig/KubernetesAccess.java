package dev.shardwright.cli.kubeconfig;

import io.fabric8.kubernetes.client.KubernetesClient;

/**
 * An open connection to Kubernetes. Closing it closes the client.
 *
 * @param namespace the one that kubectl would use without -n
 */
public record KubernetesAccess(KubernetesClient client, String namespace, PodPort.Opener ports)
        implements AutoCloseable {
    /** Returns an access in which the client also forwards the ports. */
    public static KubernetesAccess of(KubernetesClient client, String namespace) {
        return new KubernetesAccess(client, namespace, PodPort.through(client));
    }

    @Override
    public void close() {
        client.close();
    }
}
