package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.util.Digest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * All that defines an index, as its server shows it.
 *
 * @param settings flat; a list is an array
 * @param aliases  by name, with their filters and routing
 * @param types    empty since version 7. Before, the keys of the mappings are types, and these are the ones in use: the
 *     only type, or of several those that have documents
 */
public record IndexDefinition(
        String name,
        String uuid,
        int shards,
        ObjectNode mappings,
        ObjectNode settings,
        ObjectNode aliases,
        Optional<List<String>> types) {
    /** An index without types. */
    public IndexDefinition(
            String name, String uuid, int shards, ObjectNode mappings, ObjectNode settings, ObjectNode aliases) {
        this(name, uuid, shards, mappings, settings, aliases, Optional.empty());
    }

    /** Whether an earlier major version of Elasticsearch has created it. The numbers of OpenSearch are above all of these. */
    public boolean createdBefore(int major) {
        return hasFormatBefore(major * 1_000_000L);
    }

    /** Like {@link #createdBefore}, for an internal version of indices. */
    public boolean hasFormatBefore(long version) {
        return settings.path("index.version.created").asLong(Long.MAX_VALUE) < version;
    }

    /** The settings and mappings, as in a request that creates an index. */
    public ObjectNode body() {
        return settings.objectNode().setAll(Map.of("settings", settings, "mappings", mappings));
    }

    /** A digest that differs after any change of the mappings or settings. */
    public String revision() {
        return revisionOf(mappings, settings);
    }

    /**
     * The digest of {@link #revision} for these mappings and settings.
     *
     * @param settings flat
     */
    public static String revisionOf(JsonNode mappings, JsonNode settings) {
        return Digest.ofText(mappings + "\n" + (settings instanceof ObjectNode flat ? withLists(flat) : settings));
    }

    /**
     * A copy of the settings in which each list is an array. Before 6.1, each element of a list is a setting whose name
     * ends with its position.
     */
    static ObjectNode withLists(ObjectNode settings) {
        ObjectNode all = settings.deepCopy();
        for (Map.Entry<String, JsonNode> setting : settings.properties()) {
            if (setting.getKey().endsWith(".0")) {
                String key = setting.getKey().substring(0, setting.getKey().length() - 2);
                ArrayNode list = all.putArray(key);
                while (all.has(key + "." + list.size())) {
                    list.add(all.remove(key + "." + list.size()));
                }
            }
        }
        return all;
    }
}
