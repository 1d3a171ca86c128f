package dev.shardwright.apiserver.manual;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;

/**
 * A kind that the API server serves, with its OpenAPI schema.
 *
 * @param components the schemas of its group, to which others refer by name
 */
record ServedKind(String apiVersion, String name, String plural, boolean namespaced, JsonNode components) {
    boolean isOurs() {
        return apiVersion.startsWith("shardwright.dev/");
    }

    String collection(String namespace) {
        return ServedKinds.pathOf(apiVersion) + (namespaced ? "/namespaces/" + namespace : "") + "/" + plural;
    }

    JsonNode schema() {
        return components
                .valueStream()
                .filter(schema -> schema.at("/x-kubernetes-group-version-kind/0/kind")
                        .asText()
                        .equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Refuses a path that the schema does not have. A number, * or - stands for an item of a list. */
    void requireField(List<String> path) {
        JsonNode schema = schema();
        for (String step : path) {
            if (schema.path("x-kubernetes-preserve-unknown-fields").asBoolean()) {
                return;
            }
            if (schema.has("items") && step.matches("\\d+|[*-]")) {
                schema = resolved(schema.get("items"));
            } else if (schema.has("additionalProperties")) {
                schema = resolved(schema.get("additionalProperties"));
            } else if (schema.path("properties").has(step)) {
                schema = resolved(schema.get("properties").get(step));
            } else {
                throw new Mistake(name + " has no field " + String.join(".", path));
            }
        }
    }

    JsonNode resolved(JsonNode schema) {
        String reference = (schema.has("allOf") ? schema.at("/allOf/0") : schema)
                .path("$ref")
                .asText();
        return reference.isEmpty() ? schema : components.path(reference.substring(reference.lastIndexOf('/') + 1));
    }
}
