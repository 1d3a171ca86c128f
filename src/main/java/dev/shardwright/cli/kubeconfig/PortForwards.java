package dev.shardwright.cli.kubeconfig;

import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Reaches Elasticsearch in pods through the API server, from a port on the loopback address. TLS is verified up to the
 * node.
 *
 * @param <C> the client for Elasticsearch
 */
public final class PortForwards<C> implements AutoCloseable {
    /** Each port-forward can be a process of kubectl. */
    private static final int MOST_OPEN = 16;

    private record Open<C>(String uid, int port, PodPort forward, Map<PodLogin, C> clients) {}

    private final KubernetesAccess kubernetes;
    private final Function<Target, C> newClient;
    private final Consumer<C> closeClient;
    private final SequencedMap<String, Open<C>> open = new LinkedHashMap<>();
    private String kept = "";

    public PortForwards(KubernetesAccess kubernetes, Function<Target, C> newClient, Consumer<C> closeClient) {
        this.kubernetes = kubernetes;
        this.newClient = newClient;
        this.closeClient = closeClient;
    }

    /**
     * Returns a client for the pod. It is the same one for as long as the pod, the login and the port-forward last.
     * With many pods, a later call can close it, unless its pod is the one to {@link #keep}.
     *
     * @throws PodPort.UnreachableException if the port-forward cannot be opened
     */
    public C to(Pod pod, PodLogin login) {
        Open<C> connection = connection(pod.getMetadata(), login.port());
        PodPort forward = connection.forward();
        return connection
                .clients()
                .computeIfAbsent(
                        login,
                        absent -> newClient.apply(new Target(
                                List.of(new Endpoint(login.hostName(), forward.address(), forward.port())),
                                login.trust().isPresent(),
                                login.authentication(),
                                login.trust().isPresent() ? login.trust().get() : new Trust.Public(),
                                "")));
    }

    /** Keeps the clients of this pod open while other pods are asked, until the next call of this method. */
    public void keep(Pod pod) {
        kept = key(pod.getMetadata());
    }

    private Open<C> connection(ObjectMeta pod, int port) {
        Open<C> known = open.get(key(pod));
        if (known != null) {
            if (known.uid().equals(pod.getUid())
                    && known.port() == port
                    && known.forward().works().getAsBoolean()) {
                return known;
            }
            close(open.remove(key(pod)));
        }
        if (open.size() >= MOST_OPEN) {
            closeNewest();
        }
        Open<C> opened = new Open<>(pod.getUid(), port, kubernetes.ports().open(pod, port), new HashMap<>());
        open.put(key(pod), opened);
        return opened;
    }

    /** Makes room for a port-forward. Each poll asks the pods in the same order, so it needs the oldest ones first. */
    private void closeNewest() {
        String newest = open.sequencedKeySet().reversed().stream()
                .filter(key -> !key.equals(kept))
                .findFirst()
                .orElseThrow();
        close(open.remove(newest));
    }

    private static String key(ObjectMeta pod) {
        return pod.getNamespace() + "/" + pod.getName();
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
        connection.clients().values().forEach(closeClient);
        connection.forward().end().run();
    }
}
