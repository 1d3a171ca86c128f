package dev.shardwright.base.elasticsearch.settings;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import java.util.Optional;

/** One request that changes cluster settings. An empty value removes a setting. */
public record SettingsUpdate(Map<String, Optional<String>> persistent, Map<String, Optional<String>> temporary) {
    public boolean changesNothing() {
        return persistent.isEmpty() && temporary.isEmpty();
    }

    public ObjectNode body() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        persistent.forEach((key, value) -> body.withObjectProperty("persistent").put(key, value.orElse(null)));
        temporary.forEach((key, value) -> body.withObjectProperty("transient").put(key, value.orElse(null)));
        return body;
    }
}
