package dev.shardwright.cli.takeover;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.kubernetes.secrets.SecretData;
import dev.shardwright.base.util.Json;
import dev.shardwright.cli.takeover.objects.Kind;
import dev.shardwright.cli.takeover.objects.ObjectJson;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/** An object as the imitated API server stores it: as JSON, whatever a typed object would make of it. */
record StoredObject(Kind<?> kind, ObjectNode json) {
    /** A simulation reads the same few fields after each action. */
    private static final Map<String, JsonPointer> POINTERS = new ConcurrentHashMap<>();

    /** An object that does not exist yet. */
    static StoredObject of(Kind<?> kind, String name, Map<String, String> labels) {
        ObjectNode json = JsonNodeFactory.instance
                .objectNode()
                .put("apiVersion", kind.apiVersion())
                .put("kind", kind.toString());
        json.putObject("metadata").put("name", name).set("labels", Json.tree(labels));
        return new StoredObject(kind, json);
    }

    static StoredObject of(HasMetadata object) {
        return new StoredObject(Kind.of(object), (ObjectNode) Json.tree(object));
    }

    HasMetadata typed() {
        return kind.read(json);
    }

    StoredObject with(Consumer<ObjectNode> change) {
        ObjectNode copy = json.deepCopy();
        change.accept(copy);
        return new StoredObject(kind, copy);
    }

    JsonNode at(String pointer) {
        return json.at(POINTERS.computeIfAbsent(pointer, JsonPointer::compile));
    }

    /** An empty text if the field is missing. */
    String text(String pointer) {
        return at(pointer).asText("");
    }

    String name() {
        return text("/metadata/name");
    }

    String uid() {
        return text("/metadata/uid");
    }

    Map<String, String> labels() {
        return ObjectJson.texts(at("/metadata/labels"));
    }

    Map<String, String> annotations() {
        return ObjectJson.texts(at("/metadata/annotations"));
    }

    StoredObject withAnnotation(String key, String value) {
        return with(copy -> copy.withObject("/metadata/annotations").put(key, value));
    }

    boolean isDeleting() {
        return !text("/metadata/deletionTimestamp").isEmpty();
    }

    /** The condition of this type, if it is true. */
    Optional<JsonNode> condition(String type) {
        return Optional.of(ObjectJson.entry(at("/status/conditions"), "type", type))
                .filter(condition -> condition.path("status").asText().equals("True"));
    }

    /** The text of a key of a Secret or a ConfigMap. */
    Optional<String> data(String key) {
        return Optional.ofNullable(at("/data").path(key).textValue())
                .flatMap(value -> kind == Kind.SECRET ? SecretData.decode(value) : Optional.of(value));
    }

    StoredObject withData(String key, String text) {
        String value = kind == Kind.SECRET ? Base64.getEncoder().encodeToString(text.getBytes(UTF_8)) : text;
        return with(copy -> copy.withObject("/data").put(key, value));
    }

    /** The kind and the name, for example "StatefulSet logs". It never shows the content of a Secret. */
    @Override
    public String toString() {
        return kind + " " + name();
    }
}
