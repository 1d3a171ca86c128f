package dev.shardwright.compatibility;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Lists the fields of the CRDs and the values of the chart, with their types and limits. */
final class Schemas {
    /** The keywords that limit a value, or give it one. */
    private static final List<String> KEYWORDS = List.of(
            "minimum",
            "maximum",
            "exclusiveMinimum",
            "exclusiveMaximum",
            "multipleOf",
            "minLength",
            "maxLength",
            "minItems",
            "maxItems",
            "uniqueItems",
            "minProperties",
            "maxProperties",
            "pattern",
            "format",
            "default",
            "x-kubernetes-list-type",
            "x-kubernetes-list-map-keys");

    private final Inventory fields;
    private final JsonNode root;

    /** Helm accepts unknown fields unless the schema forbids them. Kubernetes drops them unless the schema keeps them. */
    private final boolean openByDefault;

    private Schemas(Inventory fields, JsonNode root, boolean openByDefault) {
        this.fields = fields;
        this.root = root;
        this.openByDefault = openByDefault;
    }

    static List<JsonNode> crds(Path checkout) throws IOException {
        List<JsonNode> crds = new ArrayList<>();
        try (Stream<Path> files = Files.list(checkout.resolve("deploy/crds"))) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".dev.yaml")).toList()) {
                crds.add(read(file));
            }
        }
        return crds;
    }

    /** A path begins with the kind and the version, for example {@code Restore/v1alpha1.spec.indices[]}. */
    static Inventory fields(List<JsonNode> crds) {
        Inventory fields = new Inventory();
        for (JsonNode crd : crds) {
            for (JsonNode version : crd.at("/spec/versions")) {
                JsonNode schema = version.at("/schema/openAPIV3Schema");
                String path = crd.at("/spec/names/kind").asText() + "/"
                        + version.path("name").asText();
                new Schemas(fields, schema, false).add(path, schema, MissingNode.getInstance());
            }
        }
        return fields;
    }

    static Inventory chartValues(Path checkout) throws IOException {
        Inventory values = new Inventory();
        JsonNode schema = read(checkout.resolve("deploy/chart/values.schema.json"));
        new Schemas(values, schema, true).add("values", schema, read(checkout.resolve("deploy/chart/values.yaml")));
        return values;
    }

    private static JsonNode read(Path file) throws IOException {
        return new YAMLMapper().readTree(Files.readString(file));
    }

    private void add(String path, JsonNode written, JsonNode preset) {
        JsonNode schema =
                written.has("$ref") ? root.at(written.path("$ref").asText().substring(1)) : written;
        types(schema).forEach(type -> fields.add(path, "type=" + type));
        schema.path("enum").forEach(value -> fields.add(path, "enum=" + text(value)));
        KEYWORDS.stream()
                .filter(schema::has)
                .forEach(keyword ->
                        fields.add(path, keyword.replace("x-kubernetes-", "") + "=" + text(schema.path(keyword))));
        if (preset.isValueNode()) {
            fields.add(path, "default=" + text(preset));
        }
        fields.add(path, isOpen(schema) ? "open" : "");
        schema.path("required").forEach(name -> fields.add(path + "." + name.asText(), "required"));
        schema.path("properties")
                .properties()
                .forEach(field -> add(path + "." + field.getKey(), field.getValue(), preset.path(field.getKey())));
        if (schema.has("items")) {
            add(path + "[]", schema.path("items"), MissingNode.getInstance());
        }
        if (schema.path("additionalProperties").isObject()) {
            add(path + ".*", schema.path("additionalProperties"), MissingNode.getInstance());
        }
    }

    private boolean isOpen(JsonNode schema) {
        return openByDefault
                ? types(schema).contains("object") && !schema.has("additionalProperties")
                : schema.path("x-kubernetes-preserve-unknown-fields").asBoolean();
    }

    private static List<String> types(JsonNode schema) {
        if (schema.path("x-kubernetes-int-or-string").asBoolean()) {
            return List.of("integer", "string");
        }
        JsonNode type = schema.path("type");
        return type.isTextual()
                ? List.of(type.asText())
                : type.valueStream().map(JsonNode::asText).toList();
    }

    private static String text(JsonNode value) {
        if (value.isNumber()) {
            return value.decimalValue().stripTrailingZeros().toPlainString();
        }
        return value.isTextual() ? value.asText() : value.toString();
    }
}
