package dev.shardwright.cli.preview.live;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.util.Json;
import dev.shardwright.content.plan.objects.Bodies;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * How an existing object is updated from its file. An apply removes only the fields that the same tool has written before.
 * So a preview uses the method and the name of the tool that manages the object, which managedFields show.
 *
 * @param manager the field manager of a server-side apply; empty for a merge patch
 * @param written the fields that the tool has written. Only the names count
 */
record ApplyMethod(Optional<String> manager, JsonNode written) {
    private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

    static ApplyMethod of(ObjectNode live) {
        List<JsonNode> entries = live.at("/metadata/managedFields")
                .valueStream()
                .filter(entry -> !entry.has("subresource"))
                .toList();
        // A manager that applies only a few fields, such as spec.paused, does not have the file.
        Optional<JsonNode> main = entries.stream()
                .filter(entry ->
                        isApply(entry) || entry.path("manager").asText().equals("helm"))
                .filter(entry -> size(entry) > 1)
                .max(Comparator.comparingInt(ApplyMethod::size));
        Optional<ObjectNode> lastApplied =
                object(live.at("/metadata/annotations").path(LAST_APPLIED).asText());
        if (lastApplied.isPresent() && (main.isEmpty() || isClientSide(entries, main.get()))) {
            return new ApplyMethod(Optional.empty(), lastApplied.get());
        }
        // Helm 3 patches like a client-side apply, with its previous release in place of the annotation.
        return new ApplyMethod(
                main.filter(ApplyMethod::isApply)
                        .map(entry -> entry.path("manager").asText()),
                main.map(entry -> names(entry.path("fieldsV1"))).orElseGet(JsonNodeFactory.instance::objectNode));
    }

    /** The merge patch that kubectl sends: the file, and null for each field that the file no longer has. */
    ObjectNode patch(ObjectNode file) {
        ObjectNode patch = withRemovals(file, written);
        patch.remove("status");
        patch.withObjectProperty("metadata").retain("labels", "annotations");
        return patch;
    }

    /** The object after the apply, without the API server. Lists are replaced as a whole. */
    ObjectNode result(ObjectNode live, ObjectNode file) {
        return (ObjectNode) Bodies.merged(live, patch(file));
    }

    /** Parses a JSON object; empty if the text is none. */
    private static Optional<ObjectNode> object(String text) {
        return Json.parse(text).orElse(null) instanceof ObjectNode object ? Optional.of(object) : Optional.empty();
    }

    /** A client-side apply writes the annotation. After a server-side one, it is left over or only kept up to date. */
    private static boolean isClientSide(List<JsonNode> entries, JsonNode other) {
        String time = other.path("time").asText();
        return entries.stream()
                .filter(entry -> !isApply(entry))
                .filter(entry -> entry.at("/fieldsV1/f:metadata/f:annotations").has("f:" + LAST_APPLIED))
                .anyMatch(entry ->
                        size(entry) > size(other) || entry.path("time").asText().compareTo(time) > 0);
    }

    private static boolean isApply(JsonNode entry) {
        return entry.path("operation").asText().equals("Apply");
    }

    /** How many fields a manager has, without the metadata. */
    private static int size(JsonNode entry) {
        return count(entry.path("fieldsV1")) - count(entry.at("/fieldsV1/f:metadata"));
    }

    private static int count(JsonNode fields) {
        return fields.isObject()
                ? 1 + fields.valueStream().mapToInt(ApplyMethod::count).sum()
                : 0;
    }

    private static ObjectNode names(JsonNode fields) {
        ObjectNode names = JsonNodeFactory.instance.objectNode();
        fields.propertyStream()
                .filter(field -> field.getKey().startsWith("f:"))
                .forEach(field -> names.set(field.getKey().substring(2), names(field.getValue())));
        return names;
    }

    private static ObjectNode withRemovals(ObjectNode file, JsonNode written) {
        ObjectNode patch = file.deepCopy();
        written.forEachEntry((name, before) -> {
            if (!file.has(name)) {
                patch.putNull(name);
            } else if (file.get(name) instanceof ObjectNode now) {
                patch.set(name, withRemovals(now, before));
            }
        });
        return patch;
    }
}
