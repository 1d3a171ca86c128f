package dev.shardwright.cli.kubeconfig;

import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reaches Elasticsearch in pods through the API server, from a port on the loopback address. TLS is verified up to the
 * node.
 *
 * @param <C> the client for Elasticsearch
 */
public final class PortForwards<C> implements AutoCloseable {
    private record Open<C>(String uid, PodLogin login, PodPort forward, C client) {}

    private final KubernetesAccess kubernetes;
    private final Function<Target, C> newClient;
    private final Consumer<C> closeClient;
    private final Map<String, Open<C>> open = new HashMap<>();

    public PortForwards(KubernetesAccess kubernetes, Function<Target, C> newClient, Consumer<C> closeClient) {
        this.kubernetes = kubernetes;
        this.newClient = newClient;
        this.closeClient = closeClient;
    }

    /**
     * Returns a client for the pod. It is the same one for as long as the pod, the login and the port-forward last.
     *
     * @throws PodPort.UnreachableException if the port-forward cannot be opened
     */
    public C to(Pod pod, PodLogin login) {
        ObjectMeta metadata = pod.getMetadata();
        String key = metadata.getNamespace() + "/" + metadata.getName();
        Open<C> known = open.get(key);
        if (known != null) {
            if (known.uid().equals(metadata.getUid())
                    && known.login().equals(login)
                    && known.forward().works().getAsBoolean()) {
                return known.client();
            }
            close(open.remove(key));
        }
        PodPort forward = kubernetes.ports().open(metadata, login.port());
        C client = newClient.apply(new Target(
                List.of(new Endpoint(login.hostName(), forward.address(), forward.port())),
                login.trust().isPresent(),
                login.authentication(),
                login.trust().isPresent() ? login.trust().get() : new Trust.Public(),
                ""));
        open.put(key, new Open<>(metadata.getUid(), login, forward, client));
        return client;
    }

    /** Takes the local address out of a client's message, because the port changes and means nothing to the user. */
    public static String withoutAddress(String message) {
        return message.replaceAll("https?://\\S+ [(][^)]*[)]", "the node");
    }

    @Override
    public void close() {
        open.values().forEach(this::close);
        open.clear();
    }

    private void close(Open<C> connection) {
        closeClient.accept(connection.client());
        connection.forward().end().run();
    }
}
