package dev.shardwright.content;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.kubernetes.Digest;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Operations on the JSON of bodies. */
final class Bodies {
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    private static final int DIGITS = 12;

    private Bodies() {}

    static JsonNode of(Object value) {
        return value == null ? NullNode.getInstance() : JSON.valueToTree(value);
    }

    static ObjectNode empty() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** A short digest that does not depend on the order of keys. */
    static String digest(JsonNode json) {
        try {
            return Digest.ofText(JSON.writeValueAsString(json)).substring(0, DIGITS);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
    }

    /** Whether two values are equal, whatever the order of their keys and the types of their numbers. */
    static boolean isSame(JsonNode one, JsonNode other) {
        return one.equals(
                (a, b) -> a.isNumber() && b.isNumber()
                        ? a.decimalValue().compareTo(b.decimalValue())
                        : a.equals(b) ? 0 : 1,
                other);
    }

    /** Nested settings by flat key. A key is listed twice if it is given in both forms. */
    static List<Map.Entry<String, JsonNode>> flat(JsonNode settings) {
        return settings.propertyStream()
                .flatMap(setting -> setting.getValue().isObject()
                        ? flat(setting.getValue()).stream()
                                .map(below -> Map.entry(setting.getKey() + "." + below.getKey(), below.getValue()))
                        : Stream.of(setting))
                .toList();
    }

    /** Index settings by flat key, each with the prefix that Elasticsearch adds. */
    static Map<String, JsonNode> indexSettings(JsonNode settings) {
        Map<String, JsonNode> flat = new LinkedHashMap<>();
        flat(settings)
                .forEach(setting -> flat.put(
                        setting.getKey().startsWith("index.") ? setting.getKey() : "index." + setting.getKey(),
                        setting.getValue()));
        return flat;
    }

    /** The value of a setting as Elasticsearch stores it: a text, a list of texts, or null. */
    static JsonNode asStored(JsonNode value) {
        if (value.isArray()) {
            return JsonNodeFactory.instance
                    .arrayNode()
                    .addAll(value.valueStream().map(Bodies::asStored).toList());
        }
        return value.isNull() || value.isMissingNode() ? NullNode.getInstance() : TextNode.valueOf(value.asText());
    }

    /** Whether these stored settings have the value. They have null for a setting that is absent. */
    static boolean hasSetting(Map<String, JsonNode> stored, String key, JsonNode value) {
        return asStored(value).equals(asStored(stored.getOrDefault(key, NullNode.getInstance())));
    }

    /** The elements of a list, or a single value, which Elasticsearch accepts instead. */
    static List<JsonNode> list(JsonNode value) {
        if (value.isArray()) {
            return value.valueStream().toList();
        }
        return value.isMissingNode() || value.isNull() ? List.of() : List.of(value);
    }
}
