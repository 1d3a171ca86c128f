package dev.shardwright.base.elasticsearch.content;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import java.util.Map;
import java.util.stream.Collectors;

/** The cluster settings that were set by the API, by flat key. A value is a text or a list of texts. */
public record StoredSettings(Map<String, JsonNode> persistent, Map<String, JsonNode> temporary) {
    public HeldSettings held() {
        return new HeldSettings(texts(persistent), texts(temporary));
    }

    /** The operator holds no list, so its elements do not matter. */
    private static Map<String, String> texts(Map<String, JsonNode> settings) {
        return settings.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, setting -> setting.getValue()
                .asText()));
    }
}
