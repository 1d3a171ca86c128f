package dev.shardwright.elasticsearch.snapshot;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.elasticsearch.answer.MalformedAnswerException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The answer with all component templates. A mark is an empty one: it has no effect on indices, needs no shard, and all
 * supported servers have them.
 */
record MarkJson(Optional<List<Template>> componentTemplates) {
    static final String PREFIX = "shardwright-";
    static final String KEY = "shardwright_mark";

    record Template(String name, Optional<JsonNode> componentTemplate) {}

    /** Empty if the answer has no list. */
    Optional<Map<String, String>> marks() {
        return componentTemplates.map(templates -> {
            Map<String, String> marks = new TreeMap<>();
            for (Template template : templates) {
                template.componentTemplate
                        .filter(content -> template.name.startsWith(PREFIX))
                        .map(content -> content.path("_meta").path(KEY).textValue())
                        .ifPresent(text -> marks.put(template.name.substring(PREFIX.length()), text));
            }
            return marks;
        });
    }

    Map<String, String> required() {
        return marks().orElseThrow(() -> new MalformedAnswerException("component_templates is missing"));
    }
}
