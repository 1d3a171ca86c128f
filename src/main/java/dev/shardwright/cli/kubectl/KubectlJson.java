package dev.shardwright.cli.kubectl;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.shardwright.cli.terminal.CommandFailure;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** Reads the JSON of kubectl. Another version of the operator can write what our records cannot hold: that is left out. */
public final class KubectlJson {
    /**
     * The mapper for all answers of kubectl. It ignores annotations, because reading them would take a fifth of the
     * time of a command, and the fields of the API have the same names in Java.
     */
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .disable(MapperFeature.USE_ANNOTATIONS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(MapperFeature.ACCEPT_CASE_INSENSITIVE_ENUMS)
            .build();

    private KubectlJson() {}

    /** Parses the output of kubectl. An empty text gives a missing node. */
    public static JsonNode tree(String text) {
        try {
            return MAPPER.readTree(text);
        } catch (JsonProcessingException e) {
            throw new CommandFailure("the answer of kubectl is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Converts a JSON object to this type. A missing node gives a record without values. */
    public static <T> T as(JsonNode node, Class<T> type) {
        Object value = value(node.isObject() ? node : MAPPER.createObjectNode(), type);
        if (value == null) {
            throw new CommandFailure(
                    "a " + type.getSimpleName() + " cannot be read. Install the plugin of the operator's version");
        }
        return type.cast(value);
    }

    /** Converts the entries of a JSON array that can be read. */
    static <T> List<T> all(JsonNode array, Class<T> type) {
        return entries(array, type).map(type::cast).toList();
    }

    private static Stream<Object> entries(JsonNode array, Type type) {
        return array.valueStream().map(entry -> value(entry, type)).filter(Objects::nonNull);
    }

    /**
     * Converts any value; null if it has another type. The mapper gets no record: it would first examine the dozens of
     * types that a spec can contain, and one field that it cannot read would fail all others.
     */
    private static Object value(JsonNode node, Type type) {
        try {
            if (type instanceof Class<?> kind && kind.isRecord()) {
                return node.isObject() ? record(node, kind) : null;
            }
            if (type instanceof ParameterizedType list && list.getRawType() == List.class) {
                return node.isArray()
                        ? entries(node, list.getActualTypeArguments()[0]).toList()
                        : null;
            }
            return MAPPER.treeToValue(node, MAPPER.constructType(type));
        } catch (JsonProcessingException | ReflectiveOperationException | IllegalArgumentException e) {
            return null;
        }
    }

    private static Object record(JsonNode object, Class<?> type) throws ReflectiveOperationException {
        RecordComponent[] fields = type.getRecordComponents();
        Object[] values = Stream.of(fields)
                .map(field -> object.has(field.getName()) || field.getType().isPrimitive()
                        ? value(
                                Objects.requireNonNullElse(object.get(field.getName()), MAPPER.nullNode()),
                                field.getGenericType())
                        : null)
                .toArray();
        return type.getConstructor(
                        Stream.of(fields).map(RecordComponent::getType).toArray(Class<?>[]::new))
                .newInstance(values);
    }

    public static String name(JsonNode object) {
        return object.at("/metadata/name").asText();
    }
}
