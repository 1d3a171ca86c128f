package dev.shardwright.elasticsearch.answer;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Optional;

/** Prepares texts of other servers for messages. */
public final class PlainText {
    private static final int LIMIT = 1000;

    private PlainText() {}

    /** The text in one line, without control characters, of at most 1,000 characters. */
    public static String of(String text) {
        String line = text.replaceAll("[\\p{C}\\u2028\\u2029\\s]+", " ").strip();
        return line.length() <= LIMIT ? line : line.substring(0, LIMIT - 1) + "…";
    }

    /** The text in this form; empty if there is none. */
    public static String of(Optional<JsonNode> text) {
        return text.map(json -> of(json.asText(""))).orElse("");
    }
}
