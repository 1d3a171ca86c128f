package dev.shardwright.elasticsearch.content;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Map;
import java.util.Optional;

/**
 * The definition of an index.
 *
 * @param settings by flat key
 * @param mappings without the name of the type
 */
public record StoredIndex(boolean isOpen, Map<String, JsonNode> settings, JsonNode mappings) {
    /** The value of a setting; empty if the index does not have it. */
    public Optional<String> setting(String key) {
        return Optional.ofNullable(settings.get(key)).map(JsonNode::textValue);
    }

    /** Whether its aliases can be read, and its definition can be changed. */
    public boolean isAccessible() {
        return isOpen && setting("index.blocks.metadata").filter("true"::equals).isEmpty();
    }
}
