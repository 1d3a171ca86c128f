package dev.shardwright.takeover.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.takeover.objects.Json;
import dev.shardwright.takeover.objects.Kind;
import dev.shardwright.takeover.objects.KubeObject;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;

/** The API server of a kubeconfig. */
public final class ClientKubernetes implements Kubernetes {
    private final KubernetesClient client;
    private final String namespace;

    public ClientKubernetes(KubernetesClient client, String namespace) {
        this.client = client;
        this.namespace = namespace;
    }

    @Override
    public String namespace() {
        return namespace;
    }

    /** Helm stores each release in a large Secret. */
    @Override
    public List<KubeObject> list(Kind kind) {
        String query = kind == Kind.SECRET ? "?fieldSelector=" + encoded("type!=helm.sh/release.v1") : "";
        return read(path(kind) + query).stream()
                .flatMap(list -> list.path("items").valueStream())
                .map(item -> new KubeObject(
                        kind,
                        ((ObjectNode) item).put("apiVersion", kind.apiVersion()).put("kind", kind.toString())))
                .toList();
    }

    @Override
    public Optional<KubeObject> get(Kind kind, String name) {
        return read(path(kind) + "/" + encoded(name)).map(json -> new KubeObject(kind, json));
    }

    @Override
    public void write(KubeObject object) {
        String manager = "?fieldManager=shardwright-takeover";
        if (object.text("/metadata/resourceVersion").isEmpty()) {
            send("POST", path(object.kind()) + manager, object.json());
        } else {
            send("PUT", path(object.kind()) + "/" + encoded(object.name()) + manager, object.json());
        }
    }

    @Override
    public void tryCreate(KubeObject object) {
        send("POST", path(object.kind()) + "?dryRun=All&fieldValidation=Strict", object.json());
    }

    @Override
    public void delete(KubeObject object) {
        Map<String, String> preconditions =
                Map.of("uid", object.uid(), "resourceVersion", object.text("/metadata/resourceVersion"));
        send(
                "DELETE",
                path(object.kind()) + "/" + encoded(object.name()),
                Json.of(Map.of("apiVersion", "v1", "kind", "DeleteOptions", "preconditions", preconditions)));
    }

    @Override
    public boolean may(String verb, Kind kind, String resource) {
        String[] parts = resource.split("/", 2);
        Map<String, String> attributes = Map.of(
                "verb",
                verb,
                "group",
                kind.group(),
                "resource",
                parts[0],
                "subresource",
                parts.length > 1 ? parts[1] : "",
                "namespace",
                kind == Kind.VOLUME ? "" : namespace);
        JsonNode review = Json.of(Map.of(
                "apiVersion",
                "authorization.k8s.io/v1",
                "kind",
                "SelfSubjectAccessReview",
                "spec",
                Map.of("resourceAttributes", attributes)));
        return send("POST", "/apis/authorization.k8s.io/v1/selfsubjectaccessreviews", review)
                .at("/status/allowed")
                .asBoolean();
    }

    @Override
    public Optional<Boolean> hasOperator() {
        try {
            return read("/apis/coordination.k8s.io/v1/leases?fieldSelector="
                            + encoded("metadata.name=shardwright-operator"))
                    .map(list -> list.path("items").valueStream().anyMatch(lease -> !lease.at("/spec/holderIdentity")
                            .asText("")
                            .isEmpty()));
        } catch (KubernetesFailure e) {
            return Optional.empty();
        }
    }

    private String path(Kind kind) {
        return (kind.group().isEmpty() ? "/api/" : "/apis/") + kind.apiVersion()
                + (kind == Kind.VOLUME ? "" : "/namespaces/" + encoded(namespace)) + "/" + kind.plural();
    }

    private Optional<ObjectNode> read(String path) {
        return Optional.ofNullable(call(() -> client.raw(path))).map(ClientKubernetes::parse);
    }

    private ObjectNode send(String method, String path, JsonNode body) {
        return parse(call(() -> client.raw(path, method, body.toString())));
    }

    private static ObjectNode parse(String answer) {
        return Json.read(answer, ObjectNode.class)
                .orElseThrow(() -> new KubernetesFailure(0, "the answer of the API server is not JSON"));
    }

    private String call(Supplier<String> request) {
        try {
            return request.get();
        } catch (KubernetesClientException e) {
            throw new KubernetesFailure(
                    e.getCode(),
                    e.getStatus() != null
                            ? e.getStatus().getMessage()
                            : "no answer from " + client.getMasterUrl() + ": "
                                    + Objects.requireNonNullElse(e.getCause(), e)
                                            .getMessage());
        }
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }
}
