package dev.shardwright.cli.kubeconfig;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.util.Json;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.StatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.http.HttpRequest;
import io.fabric8.kubernetes.client.http.HttpResponse;
import java.net.HttpURLConnection;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Sends the requests of preview and takeover to Kubernetes. Objects are JSON, because the types of the client drop the
 * fields that they do not know. Each failure is a KubernetesClientException with a status, whose code is 0 if there was
 * no usable answer.
 */
public record JsonRequests(KubernetesClient client, Duration timeLimit) {
    public static final String JSON = "application/json";

    /** The objects of one kind. The namespace is empty for a kind without one, and for all namespaces. */
    public record Resources(String apiVersion, String plural, String namespace) {
        public static Resources of(Class<? extends HasMetadata> kind, String namespace) {
            return new Resources(HasMetadata.getApiVersion(kind), HasMetadata.getPlural(kind), namespace);
        }

        /** The path that lists the kinds of its group, such as apis/apps/v1. */
        public String groupPath() {
            return (apiVersion.contains("/") ? "apis/" : "api/") + apiVersion;
        }

        public String path() {
            return groupPath() + (namespace.isEmpty() ? "" : "/namespaces/" + encoded(namespace)) + "/" + plural;
        }

        public String path(String name) {
            return path() + "/" + encoded(name);
        }
    }

    /** Empty if the object, its namespace or its CRD does not exist. */
    public Optional<ObjectNode> get(String path) {
        try {
            return Optional.of(answer(request(path)));
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** The objects that both selectors match, each of which can be empty. There are none if the CRD does not exist. */
    public List<ObjectNode> list(Resources kind, String labels, String fields) {
        return get(kind.path() + "?labelSelector=" + encoded(labels) + "&fieldSelector=" + encoded(fields)).stream()
                // The items of a PodList do not say that they are Pods.
                .flatMap(list -> list.path("items").valueStream().map(item -> ((ObjectNode) item)
                        .put("apiVersion", kind.apiVersion())
                        .put("kind", list.path("kind").asText().replaceFirst("List$", ""))))
                .toList();
    }

    public ObjectNode send(String method, String path, String contentType, JsonNode body) {
        return answer(request(path).method(method, contentType, body.toString()));
    }

    public static String encoded(String text) {
        return URLEncoder.encode(text, UTF_8);
    }

    private HttpRequest.Builder request(String path) {
        return client.getHttpClient()
                .newHttpRequestBuilder()
                .uri(client.getMasterUrl() + path)
                .timeout(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
    }

    private ObjectNode answer(HttpRequest.Builder request) {
        HttpResponse<String> answer;
        try {
            answer = client.getHttpClient()
                    .sendAsync(request.build(), String.class)
                    .join();
        } catch (CompletionException | KubernetesClientException e) {
            throw failure(
                    0,
                    "no answer from " + client.getMasterUrl() + ": "
                            + Objects.requireNonNullElse(e.getCause(), e).getMessage());
        }
        JsonNode body = Optional.ofNullable(answer.body()).flatMap(Json::parse).orElse(MissingNode.getInstance());
        if (!answer.isSuccessful()) {
            throw failure(answer.code(), body.path("message").asText("status " + answer.code()));
        }
        if (body instanceof ObjectNode object) {
            return object;
        }
        throw failure(0, "the answer of " + client.getMasterUrl() + " is not JSON: check the kubeconfig");
    }

    private static KubernetesClientException failure(int code, String message) {
        return new KubernetesClientException(
                new StatusBuilder().withCode(code).withMessage(message).build());
    }
}
