package dev.shardwright.e2e.harness;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;

/** Reads the namespace of the cluster "shop" as JSON, without the operator's model. */
public record Api(KubernetesClient client, String namespace) {

    private static final ObjectMapper JSON = new ObjectMapper();

    public static JsonNode parse(String json) {
        try {
            return JSON.readTree(Objects.requireNonNullElse(json, ""));
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A missing node if the object does not exist. */
    public JsonNode get(String plural, String name) {
        return parse(client.raw(path(plural) + "/" + name));
    }

    public List<JsonNode> list(String plural) {
        return parse(client.raw(path(plural))).path("items").valueStream().toList();
    }

    public void delete(String plural, String name) {
        client.raw(path(plural) + "/" + name, "DELETE", null);
    }

    public JsonNode cluster() {
        return get("elasticclusters", "shop");
    }

    public JsonNode schedule() {
        return get("snapshotschedules", "often");
    }

    public List<Pod> nodes() {
        return client.pods()
                .inNamespace(namespace)
                .withLabel("shardwright.dev/cluster", "shop")
                .list()
                .getItems();
    }

    public static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }

    /** "Status Reason: message" of a condition. Empty if the status has none for the current spec. */
    public static String condition(JsonNode object, String type) {
        return object.at("/status/conditions")
                .valueStream()
                .filter(found -> found.path("type").asText().equals(type))
                .filter(found -> found.path("observedGeneration").equals(object.at("/metadata/generation")))
                .map(found -> "%s %s: %s"
                        .formatted(
                                found.path("status").asText(),
                                found.path("reason").asText(),
                                found.path("message").asText()))
                .findFirst()
                .orElse("");
    }

    public static boolean is(JsonNode object, String type) {
        return condition(object, type).startsWith("True");
    }

    /** The year 1970 if the field is missing. */
    public static Instant time(JsonNode object, String pointer) {
        return Instant.parse(object.at(pointer).asText(Instant.EPOCH.toString()));
    }

    public static String data(JsonNode secret, String key) {
        return new String(
                Base64.getDecoder().decode(secret.path("data").path(key).asText()), StandardCharsets.UTF_8);
    }

    private String path(String plural) {
        String group =
                switch (plural) {
                    case "pods", "secrets", "services", "persistentvolumeclaims" -> "/api/v1";
                    case "statefulsets" -> "/apis/apps/v1";
                    default -> "/apis/shardwright.dev/v1alpha1";
                };
        return group + "/namespaces/" + namespace + "/" + plural;
    }
}
