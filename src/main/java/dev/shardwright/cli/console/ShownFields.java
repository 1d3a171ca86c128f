package dev.shardwright.cli.console;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.stream.Stream;

/** What the pages get of a resource: its status, and a few other fields. A spec and its copy in an annotation can contain passwords. */
final class ShownFields {
    private static final List<JsonPointer> FIELDS = Stream.of(
                    "/metadata/name",
                    "/metadata/namespace",
                    "/metadata/uid",
                    "/metadata/generation",
                    "/metadata/creationTimestamp",
                    "/metadata/deletionTimestamp",
                    "/metadata/labels/shardwright.dev~1schedule",
                    "/spec/auth/grants",
                    "/spec/clusterRef/name",
                    "/spec/clusterRef/namespace",
                    "/spec/credential",
                    "/spec/deletionPolicy",
                    "/spec/drill",
                    "/spec/dryRun",
                    "/spec/existing",
                    "/spec/external/url",
                    "/spec/hibernate",
                    "/spec/paused",
                    "/spec/publicBaseUrl",
                    "/spec/readOnly",
                    "/spec/repositoryRef/name",
                    "/spec/restoreFrom/repositoryRef/name",
                    "/spec/roles",
                    "/spec/schedule",
                    "/spec/suspend",
                    "/spec/template/spec/repositoryRef/name",
                    "/spec/timeZone",
                    "/spec/version")
            .map(JsonPointer::compile)
            .toList();

    private ShownFields() {}

    static ObjectNode of(JsonNode resource) {
        ObjectNode shown = JsonNodeFactory.instance.objectNode();
        shown.putObject("spec");
        for (JsonPointer field : FIELDS) {
            JsonNode value = resource.at(field);
            if (!value.isMissingNode()) {
                shown.withObject(field.head()).set(field.last().getMatchingProperty(), withoutProperties(value));
            }
        }
        return resource.has("status") ? shown.set("status", resource.get("status")) : shown;
    }

    /** Replaces each object in a value with an empty one, because a page only needs to know that it exists. */
    private static JsonNode withoutProperties(JsonNode value) {
        if (value.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(value.valueStream()
                            .map(ShownFields::withoutProperties)
                            .toList());
        }
        return value.isObject() ? JsonNodeFactory.instance.objectNode() : value;
    }
}
