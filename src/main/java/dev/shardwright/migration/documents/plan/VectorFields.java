package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * The fields of an index that hold vectors. The server can take their values out of a document, and build them again
 * for an answer: rounded, and in one form of several that it accepts.
 *
 * @param byPath the mapping of each field, by its name with dots
 * @param hasEmbeddings whether a semantic_text field has vectors that the server computes
 */
public record VectorFields(Map<String, JsonNode> byPath, boolean hasEmbeddings) {
    public static final String SPARSE = "sparse_vector";
    private static final Set<String> TYPES = Set.of("dense_vector", SPARSE, "rank_vectors");

    public static VectorFields of(JsonNode mappings) {
        Map<String, JsonNode> found = new TreeMap<>();
        collect("", mappings, found);
        return new VectorFields(
                found, !IndexBodies.fieldsOfType(mappings, "semantic_text").isEmpty());
    }

    /** Whether the server can write each document of the index anew, with each fraction as a double. */
    public boolean rewritesFractions() {
        return hasEmbeddings || !byPath.isEmpty();
    }

    private static void collect(String prefix, JsonNode object, Map<String, JsonNode> found) {
        object.path("properties").forEachEntry((name, field) -> {
            if (isVector(field.path("type").asText())) {
                found.put(prefix + name, field);
            }
            collect(prefix + name + ".", field, found);
        });
    }

    public static boolean isVector(String type) {
        return TYPES.contains(type);
    }
}
