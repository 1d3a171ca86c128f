package dev.shardwright.witness;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Base64;

/** An object of Kubernetes, as {@code kubectl get -o json} prints it. */
record PlainObject(JsonNode json) {
    String name() {
        return text("/metadata/name");
    }

    String namespace() {
        return text("/metadata/namespace");
    }

    JsonNode at(String pointer) {
        return json.at(pointer);
    }

    /** The text of a field; empty if the field is missing. */
    String text(String pointer) {
        return at(pointer).asText("");
    }

    /** The decoded value of a key of a Secret. Empty if the key is missing. */
    String data(String key) {
        return new String(Base64.getDecoder().decode(json.path("data").path(key).asText("")), UTF_8);
    }

    boolean says(String type, String status) {
        return says(type, status, "");
    }

    /** Whether it has this condition for its current spec. An empty reason stands for any. */
    boolean says(String type, String status, String reason) {
        long generation = at("/metadata/generation").asLong();
        return at("/metadata/deletionTimestamp").isMissingNode()
                && at("/status/conditions")
                        .valueStream()
                        .anyMatch(condition -> condition.path("type").asText().equals(type)
                                && condition.path("status").asText().equals(status)
                                && (reason.isEmpty()
                                        || condition.path("reason").asText().equals(reason))
                                && condition.path("observedGeneration").asLong() == generation);
    }

    boolean hasSpecOf(PlainObject other) {
        return text("/metadata/uid").equals(other.text("/metadata/uid"))
                && text("/metadata/generation").equals(other.text("/metadata/generation"));
    }
}
