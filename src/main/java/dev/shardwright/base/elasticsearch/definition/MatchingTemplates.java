package dev.shardwright.base.elasticsearch.definition;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the templates whose patterns match the name of an index or a data stream. */
public final class MatchingTemplates {
    private MatchingTemplates() {}

    /** The matching index template with the highest priority. If there is one, no other template applies. */
    public static Optional<String> winner(Map<String, JsonNode> templates, String index) {
        return all(templates, index).stream()
                .max(Comparator.comparingLong(
                        name -> templates.get(name).path("priority").asLong()));
    }

    /** All templates whose patterns match. */
    public static List<String> all(Map<String, JsonNode> templates, String index) {
        return templates.entrySet().stream()
                .filter(template -> template.getValue()
                        .path("index_patterns")
                        .valueStream()
                        .anyMatch(pattern -> Wildcards.match(pattern.asText(), index)))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Whether the winner is a template for data streams. Without one, a data stream of this name cannot roll over. */
    public static boolean allowDataStream(Map<String, JsonNode> templates, String stream) {
        return winner(templates, stream)
                .filter(name -> templates.get(name).has("data_stream"))
                .isPresent();
    }
}
