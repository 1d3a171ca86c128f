package dev.shardwright.e2e.harness;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.e2e.harness.clients.PodHttp;
import dev.shardwright.server.ElasticRequests;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Sends requests to the nodes of an Elasticsearch cluster. */
public final class Elastic implements ElasticRequests, AutoCloseable {
    private final Supplier<List<Pod>> pods;
    private final Supplier<PodHttp> http;
    private PodHttp connected;
    /** The pod that answered last, if connections stay open. */
    private String lastPod;

    private Elastic(Supplier<List<Pod>> pods, Supplier<PodHttp> http) {
        this.pods = pods;
        this.http = http;
    }

    /** A client for the user elastic. Reads the password and the CA certificate from the operator's Secrets. */
    static Elastic of(Cluster cluster) {
        return of(cluster, false);
    }

    /** A client that keeps connections open. Use it in one thread, for many requests that the caller retries. */
    static Elastic keptOpen(Cluster cluster) {
        return of(cluster, true);
    }

    private static Elastic of(Cluster cluster, boolean keepsConnections) {
        TestNamespace namespace = cluster.namespace();
        return new Elastic(
                cluster::pods,
                () -> new PodHttp(
                        namespace,
                        "elastic",
                        namespace.secret(Names.elasticUser(cluster.name()), "password"),
                        namespace.secret(Names.httpCertificates(cluster.name()), "ca.crt"),
                        keepsConnections));
    }

    public static Elastic of(Supplier<List<Pod>> pods, Supplier<PodHttp> http) {
        return new Elastic(pods, http);
    }

    /** The response of the first ready node that answers successfully. */
    @Override
    public JsonNode send(String method, String path, String body) {
        return json(sendToAnyNode(method, path, body));
    }

    /** The response of this specific node. */
    public JsonNode get(String pod, String path) {
        return send(pod, "GET", path, null);
    }

    public JsonNode send(String pod, String method, String path, String body) {
        return json(http().send(pod, method, path, body));
    }

    /** The cluster UUIDs that the nodes report: exactly one in a healthy cluster. Every node must answer. */
    public Set<String> uuids() {
        Set<String> result = new HashSet<>();
        for (Pod pod : pods.get()) {
            JsonNode answer = get(Pods.name(pod), "/_cluster/state/version?local=true&filter_path=cluster_uuid");
            result.add(answer.path("cluster_uuid").asText());
        }
        return result;
    }

    /** The names in _cat/nodes. */
    public List<String> nodes() {
        return sendToAnyNode("GET", "/_cat/nodes?h=name", null)
                .lines()
                .map(String::trim)
                .sorted()
                .toList();
    }

    /** Waits until Elasticsearch reports green health and this number of nodes. */
    public Elastic awaitGreen(int nodes, Duration atMost) {
        Waiting.until(
                "Elasticsearch green with " + nodes + " nodes",
                atMost,
                () -> pods.get().size() + " pods",
                () -> {
                    JsonNode health = get("/_cluster/health");
                    return "green".equals(health.path("status").asText())
                            && health.path("number_of_nodes").asInt() == nodes;
                });
        return this;
    }

    /** Returns the error of the first ready node that rejects the request. Fails the test if a node accepts it. */
    @Override
    public String refusal(String method, String path, String body) {
        try {
            throw new AssertionError("not refused: " + sendToAnyNode(method, path, body));
        } catch (IllegalStateException none) {
            return Stream.of(none.getSuppressed())
                    .filter(PodHttp.Refused.class::isInstance)
                    .map(Throwable::getMessage)
                    .findFirst()
                    .orElseThrow(() -> none);
        }
    }

    private String sendToAnyNode(String method, String path, String body) {
        List<RuntimeException> failures = new ArrayList<>();
        if (lastPod != null) {
            try {
                return http().send(lastPod, method, path, body);
            } catch (PodHttp.Unreachable e) {
                // Perhaps only its connection was closed, so the loop asks this pod again.
                failures.add(e);
                lastPod = null;
            }
        }
        for (Pod pod : pods.get()) {
            if (Readiness.isPodReady(pod)) {
                try {
                    String answer = http().send(Pods.name(pod), method, path, body);
                    lastPod = http().keepsConnections() ? Pods.name(pod) : null;
                    return answer;
                } catch (PodHttp.Unreachable e) {
                    failures.add(e);
                }
            }
        }
        IllegalStateException none = new IllegalStateException("no ready node answers " + method + " " + path + ": "
                + (failures.isEmpty() ? "no pod is ready" : failures.getLast().getMessage()));
        failures.forEach(none::addSuppressed);
        if (failures.stream().noneMatch(f -> f instanceof PodHttp.Refused refused && refused.isAuthenticated())) {
            // The password or the CA may have changed. The next request reads them again.
            close();
        }
        throw none;
    }

    @Override
    public void close() {
        if (connected != null) {
            connected.close();
            connected = null;
        }
    }

    private PodHttp http() {
        if (connected == null) {
            connected = http.get();
        }
        return connected;
    }

    private static JsonNode json(String answer) {
        return Serialization.unmarshal(answer, JsonNode.class);
    }
}
