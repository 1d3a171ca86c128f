package dev.shardwright.elasticsearch;

import static dev.shardwright.elasticsearch.MalformedAnswerException.require;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Flat settings by key. A list is a text with commas. */
record FlatSettings(Map<String, String> values) {
    private static final Pattern DIGITS = Pattern.compile("[0-9]{1,18}");

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static FlatSettings of(Map<String, JsonNode> json) {
        Map<String, String> values = new LinkedHashMap<>();
        json.forEach((key, value) -> values.put(key, value.isTextual() ? value.textValue() : joined(key, value)));
        return new FlatSettings(values);
    }

    private static String joined(String key, JsonNode value) {
        List<String> texts = new ArrayList<>();
        value.forEach(element -> texts.add(element.textValue()));
        require(value.isArray() && !texts.contains(null), key + " is neither a string nor a list of strings");
        return String.join(",", texts);
    }

    Optional<String> value(String key) {
        return Optional.ofNullable(values.get(key));
    }

    String text(String key) {
        return value(key)
                .filter(text -> !text.isEmpty())
                .orElseThrow(() -> new MalformedAnswerException(key + " is missing"));
    }

    int number(String key) {
        String text = text(key);
        require(DIGITS.matcher(text).matches(), key + " is not a number");
        long number = Long.parseLong(text);
        require(number <= Integer.MAX_VALUE, key + " is too large");
        return (int) number;
    }

    /** The settings whose keys have this prefix, by key without the prefix. */
    Map<String, String> below(String prefix) {
        Map<String, String> below = new LinkedHashMap<>();
        values.forEach((key, value) -> {
            if (key.startsWith(prefix)) {
                below.put(key.substring(prefix.length()), value);
            }
        });
        return below;
    }
}
