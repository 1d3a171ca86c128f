package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Compares declared mappings with those of an index. Fields that documents or templates have added do not count. */
final class MappingRule {
    private static final List<String> CHILDREN = List.of("properties", "fields");

    private MappingRule() {}

    /** A change that needs another index; empty if none is known. Elasticsearch refuses more. */
    static Optional<String> conflict(JsonNode declared, JsonNode stored) {
        JsonNode source = declared.at("/_source/enabled");
        if (!source.isMissingNode()
                && source.asBoolean(true) != stored.at("/_source/enabled").asBoolean(true)) {
            return Optional.of("_source.enabled cannot change");
        }
        Map<String, JsonNode> existing = fields(stored);
        return fields(declared).entrySet().stream()
                .filter(field -> existing.containsKey(field.getKey()))
                .filter(field ->
                        !type(field.getValue()).equals("object")) // a nested field can be declared without its type
                .filter(field -> !type(field.getValue()).equals(type(existing.get(field.getKey()))))
                .map(field -> "the field %s has the type %s, and cannot get the type %s"
                        .formatted(field.getKey(), type(existing.get(field.getKey())), type(field.getValue())))
                .findFirst();
    }

    /** Whether the index has all that is declared. It does not show parameters that have their default. */
    static boolean isContained(JsonNode declared, JsonNode stored) {
        Map<String, JsonNode> existing = fields(stored);
        return has(parameters(declared), stored)
                && fields(declared).entrySet().stream()
                        .allMatch(field -> existing.containsKey(field.getKey())
                                && has(field.getValue(), existing.get(field.getKey())));
    }

    /** The digest of the declared mappings, and of what the index has in their places. */
    static String digest(JsonNode declared, JsonNode stored) {
        Map<String, JsonNode> existing = fields(stored);
        ObjectNode both = Bodies.empty();
        both.set("declared", declared.isObject() ? declared : Bodies.empty());
        ObjectNode root = both.putObject("root");
        parameters(declared)
                .properties()
                .forEach(parameter -> root.set(parameter.getKey(), stored.get(parameter.getKey())));
        ObjectNode fields = both.putObject("fields");
        fields(declared).keySet().forEach(path -> fields.set(path, existing.get(path)));
        return Bodies.digest(both);
    }

    /** The request that adds the declared mappings. It would replace all of _meta, so it has the existing keys, too. */
    static ObjectNode request(JsonNode declared, JsonNode stored) {
        ObjectNode request = declared.deepCopy();
        if (declared.get("_meta") instanceof ObjectNode meta && stored.get("_meta") instanceof ObjectNode existing) {
            request.putObject("_meta").<ObjectNode>setAll(existing).setAll(meta);
        }
        return request;
    }

    private static boolean has(JsonNode declared, JsonNode stored) {
        if (declared.isObject()) {
            return declared.propertyStream().allMatch(part -> has(part.getValue(), stored.path(part.getKey())));
        }
        return Bodies.isSame(declared, stored)
                || (declared.isValueNode()
                        && stored.isValueNode()
                        && declared.asText().equals(stored.asText()));
    }

    /** The parameters of all fields by path: a name with dots is the same as nested objects. */
    private static Map<String, JsonNode> fields(JsonNode mappings) {
        Map<String, JsonNode> fields = new TreeMap<>();
        addFields("", mappings, fields);
        return fields;
    }

    private static void addFields(String prefix, JsonNode parent, Map<String, JsonNode> fields) {
        CHILDREN.stream()
                .flatMap(children -> parent.path(children).propertyStream())
                .forEach(field -> {
                    ObjectNode parameters = parameters(field.getValue());
                    fields.put(prefix + field.getKey(), parameters.put("type", type(parameters)));
                    addFields(prefix + field.getKey() + ".", field.getValue(), fields);
                });
    }

    private static ObjectNode parameters(JsonNode field) {
        ObjectNode parameters = Bodies.empty();
        field.propertyStream()
                .filter(part -> !CHILDREN.contains(part.getKey()))
                .forEach(part -> parameters.set(part.getKey(), part.getValue()));
        return parameters;
    }

    private static String type(JsonNode field) {
        return field.path("type").asText("object");
    }
}
