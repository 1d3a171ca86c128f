package dev.shardwright.takeover.objects;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Label selectors. */
public final class Selectors {
    private Selectors() {}

    public static boolean matches(Map<String, String> selector, Map<String, String> labels) {
        return labels.entrySet().containsAll(selector.entrySet());
    }

    /** For a selector with matchLabels and matchExpressions. */
    public static boolean matches(JsonNode selector, Map<String, String> labels) {
        return matches(Json.texts(selector.path("matchLabels")), labels)
                && selector.path("matchExpressions").valueStream().allMatch(expression -> holds(expression, labels));
    }

    private static boolean holds(JsonNode expression, Map<String, String> labels) {
        String value = labels.get(expression.path("key").asText());
        boolean listed = expression.path("values").valueStream().anyMatch(one -> one.asText()
                .equals(value));
        return switch (expression.path("operator").asText()) {
            case "In" -> listed;
            case "NotIn" -> !listed;
            case "Exists" -> value != null;
            default -> value == null;
        };
    }

    /** The labels that all of these have. */
    public static Map<String, String> common(List<Map<String, String>> all) {
        Map<String, String> common = new TreeMap<>(all.isEmpty() ? Map.of() : all.getFirst());
        all.forEach(labels -> common.entrySet().retainAll(labels.entrySet()));
        return common;
    }
}
