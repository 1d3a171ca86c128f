package dev.shardwright.takeover.access;

import dev.shardwright.elasticsearch.takeover.HttpTakeover;
import dev.shardwright.elasticsearch.takeover.TakeoverApi;
import dev.shardwright.elasticsearch.target.Endpoint;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.elasticsearch.target.Trust;
import dev.shardwright.takeover.objects.KubeObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.io.IOException;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reaches pods through the API server, from a port on the loopback address. TLS is verified up to the node. */
public final class PortForwards implements PodConnections, AutoCloseable {
    private record Open(String uid, Login login, LocalPortForward forward, HttpTakeover api) {}

    private final KubernetesClient client;
    private final String namespace;
    private final Map<String, Open> open = new HashMap<>();

    public PortForwards(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    @Override
    public TakeoverApi to(KubeObject pod, Login login) {
        Open known = open.get(pod.name());
        if (known != null && known.uid().equals(pod.uid()) && known.login().equals(login) && isSound(known.forward())) {
            return known.api();
        }
        Optional.ofNullable(open.remove(pod.name())).ifPresent(PortForwards::close);
        InetAddress loopback = InetAddress.getLoopbackAddress();
        LocalPortForward forward;
        try {
            forward = client.pods().inNamespace(namespace).withName(pod.name()).portForward(login.port(), loopback, 0);
        } catch (KubernetesClientException e) {
            throw new KubernetesFailure(e.getCode(), "no port-forward to " + pod + ": " + e.getMessage());
        }
        HttpTakeover api = new HttpTakeover(new Target(
                List.of(new Endpoint(login.hostName(), loopback.getHostAddress(), forward.getLocalPort())),
                login.trust().isPresent(),
                login.authentication(),
                login.trust().<Trust>map(given -> given).orElse(new Trust.Public()),
                ""));
        open.put(pod.name(), new Open(pod.uid(), login, forward, api));
        return api;
    }

    private static boolean isSound(LocalPortForward forward) {
        return forward.isAlive() && !forward.errorOccurred();
    }

    @Override
    public void close() {
        open.values().forEach(PortForwards::close);
        open.clear();
    }

    private static void close(Open connection) {
        connection.api().close();
        try {
            connection.forward().close();
        } catch (IOException e) {
            // The pod is gone, and the port ends with the process.
        }
    }
}
