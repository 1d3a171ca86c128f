package dev.shardwright.base.elasticsearch.layout;

import static dev.shardwright.base.elasticsearch.layout.IndexBodies.TEMPLATES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * What users have put into the definition of an index, in the notation of today. An index that takes its place must
 * have each entry, unless the entry is dropped. An entry is named by its path, such as mappings.properties.a.copy_to.
 *
 * @param settings flat
 */
public record IndexEntries(ObjectNode settings, ObjectNode mappings) {
    /** The key in a declared definition that lists the paths of the dropped entries. */
    public static final String DROP = "drop";

    /** What another cluster does not get, and a new index in the same one can have. */
    private static final List<String> OF_THIS_CLUSTER =
            IndexBodies.settingPatterns("routing.allocation.* max_result_window");

    /** They say only where and when the shards are started. */
    private static final List<String> PLACEMENT = IndexBodies.settingPatterns(
            "number_of_* auto_expand_replicas routing.allocation.* routing.rebalance.* priority");

    /** What Elasticsearch derives from other settings, and what a lifecycle policy has noted. */
    private static final List<String> DERIVED = List.of("index.number_of_routing_shards", PolicyState.ROLLED_OVER);

    /** @param dropped paths, each of which covers all below it, and can have wildcards */
    public static IndexEntries of(IndexDefinition index, List<String> dropped) {
        Predicate<String> isDropped = path -> dropped.stream()
                .anyMatch(pattern -> Wildcards.match(pattern, path) || Wildcards.match(pattern + ".*", path));
        return new IndexEntries(settingsOf(index.settings(), isDropped), mappingsOf(index, isDropped));
    }

    /** The paths that a declared definition drops. */
    public static List<String> dropped(JsonNode declared) {
        return declared.path(DROP).valueStream().map(JsonNode::asText).toList();
    }

    private static ObjectNode settingsOf(ObjectNode stored, Predicate<String> isDropped) {
        Map<String, JsonNode> chosen = new TreeMap<>();
        CopiedSettings.of(stored, DERIVED::contains)
                .settings()
                .properties()
                .forEach(setting -> chosen.put(setting.getKey(), setting.getValue()));
        stored.propertyStream()
                .filter(setting ->
                        OF_THIS_CLUSTER.stream().anyMatch(pattern -> Wildcards.match(pattern, setting.getKey()))
                                && !IndexBodies.isOfOneIndex(setting.getKey()))
                .forEach(setting -> chosen.put(setting.getKey(), setting.getValue()));
        // Each clone gets this default as a setting.
        chosen.remove("index.routing_partition_size", stored.textNode("1"));
        if (stored.has(CopyMarkers.COPY_TO)) {
            chosen.remove(CopyMarkers.HIDDEN);
        }
        chosen.keySet().removeIf(key -> isDropped.test("settings." + key));
        return stored.objectNode().setAll(chosen);
    }

    private static ObjectNode mappingsOf(IndexDefinition index, Predicate<String> isDropped) {
        ObjectNode mappings = new ModernMappings(index.mappings(), index).mappings();
        if (mappings.get("_meta") instanceof ObjectNode meta) {
            meta.properties().removeIf(entry -> entry.getKey().startsWith("shardwright_"));
        }
        if (mappings.path("dynamic").asText().equals("true")) {
            mappings.remove("dynamic");
        }
        // Elasticsearch notes there what the inference endpoint has answered.
        IndexBodies.fields(mappings).values().forEach(field -> field.remove("model_settings"));
        // It adds this to the time field of logsdb, and a simulation does not show that.
        if (index.mappings().has("_data_stream_timestamp")
                && mappings.at("/properties/@timestamp") instanceof ObjectNode time) {
            time.remove("ignore_malformed");
        }
        remove(mappings, "mappings", isDropped);
        if (mappings.get(TEMPLATES) instanceof ArrayNode templates) {
            templates.forEach(named -> remove(named, "mappings." + TEMPLATES, isDropped));
            templates.removeIf(JsonNode::isEmpty);
        }
        return mappings;
    }

    private static void remove(JsonNode node, String path, Predicate<String> isDropped) {
        if (node instanceof ObjectNode object) {
            object.properties().removeIf(part -> isDropped.test(path + "." + part.getKey()));
            object.properties().forEach(part -> remove(part.getValue(), path + "." + part.getKey(), isDropped));
        }
    }

    /**
     * The paths of the entries that another index lacks, without those for shards, replicas and allocation.
     *
     * @param declared its settings and mappings as they are sent. An entry counts there with any value
     * @param stored the same as the server shows them, with its defaults. An entry counts there with its value
     */
    public List<String> lackingIn(JsonNode declared, JsonNode stored) {
        return new EntryComparison(this, declared, stored)
                .lacking().stream()
                        .filter(entry -> PLACEMENT.stream()
                                .noneMatch(pattern -> Wildcards.match("settings." + pattern, entry.path())))
                        .map(EntryComparison.Entry::path)
                        .distinct()
                        .toList();
    }

    /** A copy of declared settings and mappings with each entry that they lack, and for which they have a place. */
    public ObjectNode addedTo(JsonNode declared) {
        return addedTo(declared, entry -> true);
    }

    /** Like {@link #addedTo}, but only with whole fields. */
    public ObjectNode fieldsAddedTo(JsonNode declared) {
        return addedTo(declared, EntryComparison.Entry::isOfNewField);
    }

    private ObjectNode addedTo(JsonNode declared, Predicate<EntryComparison.Entry> isWanted) {
        EntryComparison comparison = new EntryComparison(this, declared, settings.missingNode());
        comparison.lacking().stream().filter(isWanted).forEach(entry -> entry.addition()
                .run());
        return comparison.declared();
    }
}
