package dev.shardwright.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.LocalPortForward;
import java.net.InetAddress;
import java.net.URLEncoder;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The part of the Kubernetes API that the witness uses. It writes nothing. */
record Kubernetes(KubernetesClient client) {
    Optional<PlainObject> find(String kind, String namespace, String name) {
        return Optional.ofNullable(client.raw(path(kind, namespace) + "/" + name))
                .map(json -> new PlainObject(Json.parse(json)));
    }

    PlainObject get(String kind, String namespace, String name) {
        return find(kind, namespace, name)
                .orElseThrow(() -> Objection.forNow("there is no %s %s/%s".formatted(kind, namespace, name)));
    }

    List<PlainObject> list(String kind, String namespace, String label, String value) {
        String selector = URLEncoder.encode(label + "=" + value, UTF_8);
        return Json.parse(client.raw(path(kind, namespace) + "?labelSelector=" + selector))
                .path("items")
                .valueStream()
                .map(PlainObject::new)
                .toList();
    }

    /** The ElasticCluster in the clusterRef of a resource. */
    PlainObject clusterOf(PlainObject resource) {
        if (resource.at("/spec").has("external")) {
            throw new OutOfReach("the cluster is external, so no Secret with a login is published for it");
        }
        return get(
                "ElasticCluster",
                resource.at("/spec/clusterRef/namespace").asText(resource.namespace()),
                resource.text("/spec/clusterRef/name"));
    }

    LocalPortForward forward(String namespace, String pod, int port) {
        return client.pods()
                .inNamespace(namespace)
                .withName(pod)
                .portForward(port, InetAddress.getLoopbackAddress(), 0);
    }

    private static String path(String kind, String namespace) {
        String group =
                switch (kind) {
                    case "Pod", "Secret", "Service" -> "/api/v1";
                    case "EndpointSlice" -> "/apis/discovery.k8s.io/v1";
                    default -> "/apis/shardwright.dev/v1alpha1";
                };
        String plural = kind.toLowerCase(Locale.ROOT).replaceFirst("y$", "ie") + "s";
        return group + "/namespaces/" + namespace + "/" + plural;
    }
}
