package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.util.ShortList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Lets a copy return vectors as its original does. Since 9.2, Elasticsearch takes vectors out of the documents that it
 * stores, and returns them only on request and rounded. A copy turns this off only if the application got these numbers
 * with its documents, because each vector is then stored twice. A value that the user has chosen stays.
 *
 * @param targetVersion is asked only for an index with vectors
 */
public record VectorRule(Supplier<String> targetVersion) {
    private static final String SETTING = "index.mapping.exclude_source_vectors";
    /** The internal version of the first indices for which the setting is true by default. */
    private static final long EXCLUDED_SINCE = 9_035_000;

    private static final long FIRST_OF_OPENSEARCH = 1 << 27;

    /** Adds the setting to the translation of an index if it needs it. */
    public void keepVectors(IndexTranslation translation, IndexDefinition old) {
        boolean wereReturned = storesVectors(old)
                ? hasVectors(old.mappings()) || hasVectors(translation.mappings())
                : !becomeVectors(old, translation.mappings()).isEmpty();
        if (wereReturned && excludesByDefault()) {
            translation.settings().putIfAbsent(SETTING, TextNode.valueOf("false"));
        }
    }

    /** Why no value of the setting gives the answers of the old index, so that the user must choose; empty if one does. */
    static Optional<String> obstacle(IndexDefinition old, NewIndexBody next) {
        List<String> returned = becomeVectors(old, next.mappings());
        if (storesVectors(old)
                || returned.isEmpty()
                || VectorFields.of(old.mappings()).byPath().isEmpty()
                || next.settings().has(SETTING)) {
            return Optional.empty();
        }
        return Optional.of("Index " + old.name() + " returns " + ShortList.of(returned) + " with its documents, but not"
                + " its vectors. Index " + next.name() + " can only return all of these or none. Declare the setting "
                + SETTING + ": false for all, which stores each vector twice, or true for none.");
    }

    /** Why an empty index that the user has created on the target cannot be the copy of an index. */
    public Optional<String> obstacle(IndexDefinition source, IndexDefinition own) {
        boolean wereReturned = storesVectors(source)
                ? hasVectors(own.mappings())
                : !becomeVectors(source, own.mappings()).isEmpty();
        if (own.settings().has(SETTING) || !wereReturned || !excludesByDefault()) {
            return Optional.empty();
        }
        return Optional.of(
                "Index " + own.name() + " of the target would not return vectors as they were written. Delete"
                        + " it, and create it again with the setting " + SETTING + ": false.");
    }

    private static boolean storesVectors(IndexDefinition index) {
        long created = index.settings().path("index.version.created").asLong();
        return !index.settings().path(SETTING).asBoolean(created >= EXCLUDED_SINCE && created < FIRST_OF_OPENSEARCH);
    }

    /** The vector fields of these mappings that the documents of the old index can have as ordinary values. */
    private static List<String> becomeVectors(IndexDefinition old, JsonNode mappings) {
        VectorFields before = VectorFields.of(old.mappings());
        return VectorFields.of(mappings).byPath().keySet().stream()
                .filter(path -> !before.byPath().containsKey(path) && canHave(old.mappings(), path, "true"))
                .toList();
    }

    /** Whether a document can have a value at this path below an object, which inherits this value of dynamic. */
    private static boolean canHave(JsonNode object, String path, String inherited) {
        String dynamic = object.path("dynamic").asText(inherited);
        JsonNode fields = object.path("properties");
        for (int dot = path.indexOf('.'); dot >= 0; dot = path.indexOf('.', dot + 1)) {
            if (fields.has(path.substring(0, dot))) {
                return canHave(fields.get(path.substring(0, dot)), path.substring(dot + 1), dynamic);
            }
        }
        return fields.has(path)
                || List.of("false", "runtime").contains(dynamic)
                || !object.path("enabled").asBoolean(true)
                || object.path("type").asText().equals("flattened");
    }

    private static boolean hasVectors(JsonNode mappings) {
        return mappings.findValuesAsText("type").stream().anyMatch(VectorFields::isVector);
    }

    private boolean excludesByDefault() {
        return ElasticVersion.parse(targetVersion.get()).stream().anyMatch(version -> version.atLeast(9, 2));
    }
}
