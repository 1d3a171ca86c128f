package dev.shardwright.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Changes a schema by path: {@code spec.nodePools[].roles} is the list of roles of an item of nodePools. */
final class SchemaEditor {
    private final ObjectNode root;

    SchemaEditor(ObjectNode root) {
        this.root = root;
    }

    /**
     * Identifies the items by this key. Keys must be unique, and validation rules can read the old value of an item.
     */
    SchemaEditor listMap(String path, String key) {
        ObjectNode list = at(path);
        list.put("x-kubernetes-list-type", "map")
                .putArray("x-kubernetes-list-map-keys")
                .add(key);
        return this;
    }

    /** Forbids duplicate items. */
    SchemaEditor listSet(String path) {
        at(path).put("x-kubernetes-list-type", "set");
        return this;
    }

    SchemaEditor required(String path, String... fields) {
        ObjectNode object = at(path);
        Set<String> all = new LinkedHashSet<>();
        object.path("required").forEach(field -> all.add(field.asText()));
        all.addAll(Set.of(fields));
        ArrayNode required = object.putArray("required");
        all.stream().sorted().forEach(required::add);
        return this;
    }

    SchemaEditor describe(String path, String description) {
        at(path).put("description", description);
        return this;
    }

    SchemaEditor defaultValue(String path, JsonNode value) {
        at(path).set("default", value);
        return this;
    }

    SchemaEditor maxProperties(String path, int count) {
        at(path).put("maxProperties", count);
        return this;
    }

    SchemaEditor maxValueLength(String path, int length) {
        ((ObjectNode) at(path).get("additionalProperties")).put("maxLength", length);
        return this;
    }

    /** Keeps a schema only for this key of a map. The values of all other keys are not validated. */
    SchemaEditor onlyKnown(String path, String key) {
        ObjectNode map = at(path);
        JsonNode value = map.remove("additionalProperties");
        map.put("x-kubernetes-preserve-unknown-fields", true)
                .putObject("properties")
                .set(key, value);
        return this;
    }

    /**
     * A map whose values are objects with any fields. Each value is atomic: otherwise the managed fields of a resource
     * would list all fields of all values, and be as large as its spec.
     */
    SchemaEditor mapOfAnyObjects(String path) {
        ObjectNode map = at(path).put("type", "object");
        map.remove("x-kubernetes-preserve-unknown-fields");
        map.putObject("additionalProperties")
                .put("type", "object")
                .put("x-kubernetes-map-type", "atomic")
                .put("x-kubernetes-preserve-unknown-fields", true);
        return this;
    }

    SchemaEditor maxItemLength(String path, int length) {
        ((ObjectNode) at(path).get("items")).put("maxLength", length);
        return this;
    }

    /** The format that the API server requires of each entry, for example cidr. */
    SchemaEditor itemFormat(String path, String format) {
        ((ObjectNode) at(path).get("items")).put("format", format);
        return this;
    }

    /** Makes these spec fields immutable after {@code status.startedAt} is set. */
    SchemaEditor fixedOnceStarted(String message, String... fields) {
        String same = Arrays.stream(fields).map(SchemaEditor::isSame).collect(Collectors.joining(" && ", "(", ")"));
        rule("", "!has(oldSelf.status) || !has(oldSelf.status.startedAt) || " + same, message, ".spec");
        return this;
    }

    private static String isSame(String field) {
        String now = "self.spec." + field;
        String before = "oldSelf.spec." + field;
        return "has(%s) == has(%s) && (!has(%s) || %s == %s)".formatted(now, before, now, now, before);
    }

    private void rule(String path, String rule, String message, String fieldPath) {
        at(path).withArray("x-kubernetes-validations")
                .addObject()
                .put("fieldPath", fieldPath)
                .put("message", message)
                .put("rule", rule);
    }

    /** For a type that is also used inside a list, where a CRD has no defaults. */
    SchemaEditor withoutDefault(String path) {
        at(path).remove("default");
        return this;
    }

    SchemaEditor maxItems(String path, int count) {
        at(path).put("maxItems", count);
        return this;
    }

    /** Replaces a text in the rules of an object and in their messages, for example after a field was removed. */
    SchemaEditor replaceInRules(String path, String text, String replacement) {
        for (JsonNode rule : at(path).path("x-kubernetes-validations")) {
            for (String part : List.of("rule", "message")) {
                ((ObjectNode) rule).put(part, rule.path(part).asText().replace(text, replacement));
            }
        }
        return this;
    }

    SchemaEditor remove(String path, String field) {
        if (((ObjectNode) at(path).get("properties")).remove(field) == null) {
            throw new IllegalArgumentException("no field " + field + " in " + path);
        }
        return this;
    }

    /** The generator reads the annotations of a record component twice, at the field and at the accessor. */
    SchemaEditor dropRepeatedRules() {
        dropRepeatedRules(root);
        return this;
    }

    private static void dropRepeatedRules(JsonNode node) {
        if (node.get("x-kubernetes-validations") instanceof ArrayNode rules) {
            Set<JsonNode> once = new LinkedHashSet<>();
            rules.forEach(once::add);
            rules.removeAll();
            rules.addAll(once);
        }
        node.forEach(SchemaEditor::dropRepeatedRules);
    }

    /**
     * When a server-side apply of {} removes the last entry of a map, the API server makes the map null, and refuses its own
     * result unless that is allowed. Other objects do not allow it: their mere presence can have an effect.
     */
    SchemaEditor mapsCanBeEmptied() {
        allowNullMaps(at("spec"));
        return this;
    }

    private static void allowNullMaps(JsonNode object) {
        for (JsonNode field : object.path("properties")) {
            if (field.path("type").asText().equals("object") && !field.has("properties")) {
                ((ObjectNode) field).put("nullable", true);
            }
            allowNullMaps(field.has("items") ? field.get("items") : field);
        }
    }

    private ObjectNode at(String path) {
        JsonNode node = root;
        for (String step : path.isEmpty() ? new String[0] : path.split("\\.", -1)) {
            String field = step.replace("[]", "");
            node = node.path("properties").path(field);
            if (step.endsWith("[]")) {
                node = node.path("items");
            }
        }
        if (node instanceof ObjectNode schema) {
            return schema;
        }
        throw new IllegalArgumentException("no field " + path + " in the schema");
    }
}
