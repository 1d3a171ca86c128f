package dev.shardwright.takeover.objects;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.kubernetes.secrets.SecretData;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A Kubernetes object as JSON, so that a write keeps all fields of its owner. It is never changed in place. */
public record KubeObject(Kind kind, ObjectNode json) {
    /** An object that does not exist yet. */
    public static KubeObject of(Kind kind, String name, Map<String, String> labels) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", kind.apiVersion())
                .put("kind", kind.toString());
        json.putObject("metadata").put("name", name).set("labels", Json.of(labels));
        return new KubeObject(kind, json);
    }

    public KubeObject with(Consumer<ObjectNode> change) {
        ObjectNode copy = json.deepCopy();
        change.accept(copy);
        return new KubeObject(kind, copy);
    }

    public JsonNode at(String pointer) {
        return json.at(pointer);
    }

    /** An empty text if the field is missing. */
    public String text(String pointer) {
        return json.at(pointer).asText("");
    }

    public String name() {
        return text("/metadata/name");
    }

    public String uid() {
        return text("/metadata/uid");
    }

    public Map<String, String> labels() {
        return Json.texts(at("/metadata/labels"));
    }

    public Map<String, String> annotations() {
        return Json.texts(at("/metadata/annotations"));
    }

    public KubeObject withAnnotation(String key, String value) {
        return with(copy -> copy.withObject("/metadata/annotations").put(key, value));
    }

    public boolean isDeleting() {
        return !text("/metadata/deletionTimestamp").isEmpty();
    }

    /** Whether its controller has seen the last change of the spec. */
    public boolean isObserved() {
        return at("/status/observedGeneration").asLong(-1)
                >= at("/metadata/generation").asLong();
    }

    /** The condition of this type, if it is true. */
    public Optional<JsonNode> condition(String type) {
        return Optional.of(Json.entry(at("/status/conditions"), "type", type))
                .filter(condition -> condition.path("status").asText().equals("True"));
    }

    /** The text of a key of a Secret or a ConfigMap. */
    public Optional<String> data(String key) {
        return Optional.ofNullable(at("/data").path(key).textValue())
                .flatMap(value -> kind == Kind.SECRET ? SecretData.decode(value) : Optional.of(value));
    }

    public KubeObject withData(String key, String text) {
        String value = kind == Kind.SECRET ? Base64.getEncoder().encodeToString(text.getBytes(UTF_8)) : text;
        return with(copy -> copy.withObject("/data").put(key, value));
    }

    /** For example "StatefulSet logs". It never shows the content of a Secret. */
    @Override
    public String toString() {
        return kind + " " + name();
    }
}
