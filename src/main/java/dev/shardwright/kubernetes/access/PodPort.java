package dev.shardwright.kubernetes.access;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.InetAddress;

/** A port on the loopback address that leads through the API server to a port of a pod. */
public final class PodPort implements AutoCloseable {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final LocalPortForward forward;

    /** Can throw a KubernetesClientException. The API server checks the user's right only for each connection. */
    public PodPort(KubernetesClient client, String namespace, String pod, int port) {
        this.forward = client.pods().inNamespace(namespace).withName(pod).portForward(port, LOOPBACK, 0);
    }

    public String address() {
        return LOOPBACK.getHostAddress();
    }

    public int port() {
        return forward.getLocalPort();
    }

    /** Whether it is open, and no connection has failed. */
    public boolean isSound() {
        return forward.isAlive() && !forward.errorOccurred();
    }

    @Override
    public void close() {
        try {
            forward.close();
        } catch (IOException e) {
            // The pod is gone, and the port ends with the process.
        }
    }
}
