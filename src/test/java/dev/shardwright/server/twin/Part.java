package dev.shardwright.server.twin;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.util.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One feature of an index, with the documents and searches that use it.
 *
 * @param needs modules of Elasticsearch
 * @param since the first version of Elasticsearch that has it; null for all
 * @param sometimes whether only some seeds have it
 * @param base the settings and mappings that each edit declares; null for none
 * @param index the settings and mappings that an edit can leave out; null for none
 * @param entry the path of those in the message of the stop
 * @param droppable whether only the searches of this part change without them
 * @param values fields of a document
 * @param refused fields for which the index refuses a document
 * @param searches bodies that find something
 */
record Part(
        String name,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<String> needs,
        String since,
        boolean sometimes,
        @JsonSetter(nulls = Nulls.AS_EMPTY) Map<String, JsonNode> pipelines,
        ObjectNode base,
        ObjectNode index,
        String entry,
        boolean droppable,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<ObjectNode> values,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<ObjectNode> refused,
        @JsonSetter(nulls = Nulls.AS_EMPTY) List<ObjectNode> searches) {
    static final YAMLMapper YAML = new YAMLMapper();

    /** @param name the beginning of the names of pipelines */
    static List<Part> all(String name) {
        try (InputStream file = Part.class.getResourceAsStream("/twin/parts.yaml")) {
            String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return List.of(YAML.readValue(text.replace("$name", name), Part[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    boolean runsOn(ElasticVersion version, Predicate<String> hasModule) {
        return needs.stream().allMatch(hasModule)
                && (since == null
                        || version.compareTo(ElasticVersion.parse(since).orElseThrow()) >= 0);
    }

    /** Whether it is a whole field, which an index can get later. */
    boolean isField() {
        return base == null && entry.startsWith("mappings.properties.");
    }

    /** The settings and mappings of an index with these parts, without the entries of some. */
    static ObjectNode definition(int shards, List<Part> parts, List<Part> without) {
        ObjectNode all = (ObjectNode) Json.tree(Map.of("settings", Map.of("number_of_shards", shards)));
        parts.stream()
                .flatMap(part -> Stream.of(part.base, without.contains(part) ? null : part.index))
                .forEach(piece -> merge(all, piece));
        return all;
    }

    private static void merge(ObjectNode all, JsonNode piece) {
        if (piece != null) {
            piece.forEachEntry((key, value) -> {
                if (value.isObject()) {
                    merge(all.withObjectProperty(key), value);
                } else {
                    all.set(key, value);
                }
            });
        }
    }
}
