package dev.shardwright.base.util;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Optional;

/** Converts between JSON and Java values, with the defaults of Jackson. Answers of Elasticsearch need StrictJson. */
public final class Json {
    /** Do not configure it: its texts are stored, and are in the files of pods, which restart if they change. */
    private static final ObjectMapper MAPPER = new ObjectMapper();

    private Json() {}

    public static JsonNode tree(Object value) {
        return MAPPER.valueToTree(value);
    }

    /** Throws an IllegalArgumentException if the value does not fit the type. */
    public static <T> T convert(Object value, Class<T> type) {
        return MAPPER.convertValue(value, type);
    }

    public static <T> T convert(Object value, TypeReference<T> type) {
        return MAPPER.convertValue(value, type);
    }

    /** The tree in a text; empty if it is not JSON. */
    public static Optional<JsonNode> parse(String text) {
        try {
            return Optional.of(MAPPER.readTree(text));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** The value in a text; empty if it is null or not valid for this type. */
    public static <T> Optional<T> read(String text, Class<T> type) {
        try {
            return Optional.ofNullable(MAPPER.readValue(text, type));
        } catch (JsonProcessingException e) {
            return Optional.empty();
        }
    }

    /** The texts in a list. Elasticsearch accepts one text in place of a list. */
    public static List<String> texts(JsonNode oneOrList) {
        return oneOrList.isTextual()
                ? List.of(oneOrList.asText())
                : oneOrList.valueStream().map(JsonNode::asText).toList();
    }

    /** For a caller that needs the position of each value. */
    public static JsonParser parser(String text) throws IOException {
        return MAPPER.createParser(text);
    }

    public static String text(Object value) {
        return written(() -> MAPPER.writeValueAsString(value));
    }

    public static String indentedText(Object value) {
        return written(() -> MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value));
    }

    public static byte[] bytes(Object value) {
        return written(() -> MAPPER.writeValueAsBytes(value));
    }

    public static JavaType type(Type type) {
        return MAPPER.constructType(type);
    }

    /** The fields that a type has in JSON. */
    public static List<BeanPropertyDefinition> fields(JavaType type) {
        return MAPPER.getSerializationConfig().introspect(type).findProperties();
    }

    private interface Writing<T> {
        T run() throws JsonProcessingException;
    }

    private static <T> T written(Writing<T> writing) {
        try {
            return writing.run();
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("a value is not representable as JSON", e);
        }
    }
}
