package dev.shardwright.elasticsearch.content;

import static dev.shardwright.elasticsearch.answer.MalformedAnswerException.require;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.elasticsearch.answer.Done;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The answers about roles and indices. The UUID of the cluster shows that a filtered answer is a cluster state. */
final class ContentJson {
    private ContentJson() {}

    /** Roles or role mappings by name. */
    static Map<String, JsonNode> objects(ObjectNode answer) {
        Map<String, JsonNode> all = new TreeMap<>();
        for (Map.Entry<String, JsonNode> object : answer.properties()) {
            require(object.getValue().isObject(), "a role or role mapping is not an object");
            all.put(object.getKey(), object.getValue());
        }
        return all;
    }

    /** The answer to the PUT of a role or role mapping. */
    static Done stored(ObjectNode answer) {
        require(
                answer.at("/role/created").isBoolean()
                        || answer.at("/role_mapping/created").isBoolean(),
                "it does not confirm that the change was made");
        return new Done();
    }

    /** The answer to a DELETE. */
    static Done deleted(ObjectNode answer) {
        require(
                answer.path("acknowledged").booleanValue()
                        || answer.path("found").isBoolean(),
                "it does not confirm that the change was made");
        return new Done();
    }

    record Definitions(Metadata metadata) {
        record Metadata(String clusterUuid, Optional<Map<String, Index>> indices) {}

        record Index(String state, Map<String, JsonNode> settings, Optional<ObjectNode> mappings) {
            /** The only key of the mappings is the name of the type, which old indices could choose. */
            StoredIndex stored() {
                require(state.equals("open") || state.equals("close"), "the state of an index is not known");
                return new StoredIndex(
                        state.equals("open"),
                        settings,
                        mappings.flatMap(types -> types.valueStream().findFirst())
                                .orElseGet(JsonNodeFactory.instance::objectNode));
            }
        }

        /** The name of an alias selects its indices, which were not requested. */
        List<Map.Entry<String, StoredIndex>> named(List<String> names) {
            return metadata.indices.orElse(Map.of()).entrySet().stream()
                    .filter(index -> names.contains(index.getKey()))
                    .map(index -> Map.entry(index.getKey(), index.getValue().stored()))
                    .toList();
        }
    }

    record AliasNames(WithAliases metadata) {
        record WithAliases(String clusterUuid, Optional<Map<String, Named>> indices) {}

        record Named(List<String> aliases) {}

        List<Map.Entry<String, List<String>>> byIndex() {
            return metadata.indices.orElse(Map.of()).entrySet().stream()
                    .map(index -> Map.entry(index.getKey(), index.getValue().aliases))
                    .toList();
        }
    }

    record Aliases(Map<String, JsonNode> aliases) {
        static List<Map.Entry<String, Map<String, JsonNode>>> byIndex(Map<String, Aliases> answer) {
            return answer.entrySet().stream()
                    .map(index -> Map.entry(index.getKey(), index.getValue().aliases))
                    .toList();
        }
    }

    record Deletions(WithGraveyard metadata) {
        record WithGraveyard(
                String clusterUuid,
                @JsonProperty("index-graveyard") Optional<Graveyard> graveyard) {}

        record Graveyard(List<Tombstone> tombstones) {}

        record Tombstone(Deleted index) {}

        record Deleted(String indexName, String indexUuid) {}

        /** The oldest tombstone comes first. */
        Map<String, String> lastByName() {
            Map<String, String> last = new TreeMap<>();
            metadata.graveyard
                    .map(Graveyard::tombstones)
                    .orElse(List.of())
                    .forEach(tombstone -> last.put(tombstone.index.indexName, tombstone.index.indexUuid));
            return last;
        }
    }
}
