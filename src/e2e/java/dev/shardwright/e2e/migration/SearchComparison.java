package dev.shardwright.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Compares what an application gets from two servers of one version. It shares no code with the operator, and learns the
 * fields and their values from the source.
 */
final class SearchComparison {
    private static final int MOST_HITS = 1000;

    private final Search source;
    private final Search target;
    private final List<String> differences = new ArrayList<>();
    private int queries;

    /** @param stored where its values are in a document */
    private record Field(JsonNode definition, String stored) {}

    SearchComparison(Search source, Search target) {
        this.source = source;
        this.target = target;
    }

    List<String> differences() {
        return List.copyOf(differences);
    }

    /** The number of queries that have found something on the source. */
    int queries() {
        return queries;
    }

    /**
     * Compares the indices of a pattern, their aliases, and these of their settings. It refreshes only the source, and only
     * the source may be blocked.
     */
    SearchComparison compare(String pattern, Collection<String> settings) {
        source.send("POST", "/" + pattern + "/_refresh", null);
        JsonNode expected = source.get("/" + pattern + "?flat_settings");
        JsonNode found = target.get("/" + pattern + "?flat_settings");
        assertThat(expected).as("indices of " + pattern).isNotEmpty();
        if (!same("the indices", names(expected), names(found))) {
            return this;
        }
        for (String index : names(expected)) {
            JsonNode original = expected.get(index);
            JsonNode copy = found.get(index);
            same(index + ": the aliases", original.get("aliases"), copy.get("aliases"));
            same(index + ": dynamic", dynamic(original), dynamic(copy));
            if (names(copy.get("settings")).stream().anyMatch(name -> name.startsWith("index.blocks."))) {
                differences.add(index + ": the target has a block: " + copy.get("settings"));
            }
            same(index + ": the replicas", replicas(original), replicas(copy));
            settings.forEach(name -> same(
                    index + ": " + name,
                    original.get("settings").get(name),
                    copy.get("settings").get(name)));
            Map<String, Field> fields = fields(original.get("mappings"));
            Map<String, Field> ofCopy = fields(copy.get("mappings"));
            fields.forEach((name, field) -> same(index + ": the mapping of " + name, field, ofCopy.get(name)));
            compareHits(index, fields);
        }
        Set<String> aliases = aliases(expected);
        aliases.retainAll(aliases(found));
        aliases.forEach(alias -> compareDocuments(alias, hits(source, alias, Map.of()), hits(target, alias, Map.of())));
        return this;
    }

    private static JsonNode replicas(JsonNode index) {
        return index.get("settings").get("index.number_of_replicas");
    }

    private static String dynamic(JsonNode index) {
        return index.at("/mappings/dynamic").asText("true");
    }

    /**
     * The target may find more: it indexes all documents with the latest mapping, and the source only those that were
     * written since.
     */
    private void compareHits(String index, Map<String, Field> fields) {
        Map<String, ObjectNode> asked =
                queries(fields, hits(source, index, Map.of()).values());
        Map<String, JsonNode> expected = hits(source, index, asked);
        Map<String, JsonNode> found = hits(target, index, asked);
        compareDocuments(index, expected, found);
        for (String query : asked.keySet()) {
            Set<String> missing = matching(expected, query);
            int wanted = missing.size();
            queries += wanted == 0 ? 0 : 1;
            missing.removeAll(matching(found, query));
            if (!missing.isEmpty()) {
                differences.add("%s: %s finds %d documents on the source, and the target misses %d of them, such as %s"
                        .formatted(
                                index,
                                query,
                                wanted,
                                missing.size(),
                                missing.iterator().next()));
            }
        }
    }

    private void compareDocuments(String name, Map<String, JsonNode> expected, Map<String, JsonNode> found) {
        Set<String> differing = new TreeSet<>(expected.keySet());
        differing.addAll(found.keySet());
        differing.removeIf(key -> Objects.equals(content(expected, key), content(found, key)));
        if (!differing.isEmpty()) {
            String first = differing.iterator().next();
            same(
                    "%s: %d documents differ, such as %s".formatted(name, differing.size(), first),
                    content(expected, first),
                    content(found, first));
        }
    }

    private static JsonNode content(Map<String, JsonNode> hits, String key) {
        return hits.containsKey(key) ? hits.get(key).get("_source") : null;
    }

    /** For each field, whether it exists, and each value that a document has in it. */
    private static Map<String, ObjectNode> queries(Map<String, Field> fields, Collection<JsonNode> documents) {
        Map<String, ObjectNode> queries = new TreeMap<>();
        fields.forEach((name, field) -> {
            add(queries, "exists", "field", JsonNodeFactory.instance.textNode(name));
            boolean isText = field.definition().path("type").asText().equals("text");
            for (JsonNode document : documents) {
                JsonNode value = document.at("/_source" + field.stored());
                if (value.isValueNode()) {
                    add(queries, isText ? "match" : "term", name, value);
                }
            }
        });
        return queries;
    }

    private static void add(Map<String, ObjectNode> queries, String type, String key, JsonNode value) {
        ObjectNode query = JsonNodeFactory.instance.objectNode();
        query.putObject(type).set(key, value);
        queries.put(query.toString(), query);
    }

    /** All documents, each with the names of the queries that find it. So one request answers all of them. */
    private static Map<String, JsonNode> hits(Search server, String name, Map<String, ObjectNode> queries) {
        ObjectNode body = JsonNodeFactory.instance.objectNode().put("size", MOST_HITS);
        ObjectNode all = body.putObject("query").putObject("bool");
        all.putObject("must").putObject("match_all");
        ArrayNode named = all.putArray("should");
        queries.forEach((text, query) ->
                named.addObject().putObject("bool").put("_name", text).set("filter", query));
        JsonNode answer =
                server.send("POST", "/" + name + "/_search?allow_partial_search_results=false", body.toString());
        Map<String, JsonNode> hits = new TreeMap<>();
        for (JsonNode hit : answer.at("/hits/hits")) {
            hits.put(
                    hit.path("_index").asText() + "/" + hit.path("_id").asText() + "?routing="
                            + hit.path("_routing").asText(),
                    hit);
        }
        assertThat(hits)
                .as("distinct hits of " + name)
                .hasSize(answer.at("/hits/total/value").asInt(-1));
        return hits;
    }

    private static Set<String> matching(Map<String, JsonNode> hits, String query) {
        Set<String> keys = new TreeSet<>(hits.keySet());
        keys.removeIf(key -> hits.get(key).path("matched_queries").valueStream().noneMatch(name -> name.asText()
                .equals(query)));
        return keys;
    }

    private static Map<String, Field> fields(JsonNode mappings) {
        Map<String, Field> fields = new TreeMap<>();
        collect(mappings.path("properties"), "", fields);
        collect(mappings.path("runtime"), "", fields);
        return fields;
    }

    private static void collect(JsonNode properties, String parent, Map<String, Field> fields) {
        properties.forEachEntry((name, definition) -> {
            String path = parent + name;
            String stored = "/" + path.replace('.', '/');
            if (definition.has("properties")) {
                collect(definition.get("properties"), path + ".", fields);
                return;
            }
            fields.put(path, new Field(definition.<ObjectNode>deepCopy().without("fields"), stored));
            definition.path("fields").forEachEntry((sub, own) -> fields.put(path + "." + sub, new Field(own, stored)));
        });
    }

    private static Set<String> aliases(JsonNode indices) {
        Set<String> aliases = new TreeSet<>();
        indices.forEach(index -> aliases.addAll(names(index.get("aliases"))));
        return aliases;
    }

    private static Set<String> names(JsonNode object) {
        Set<String> names = new TreeSet<>();
        object.fieldNames().forEachRemaining(names::add);
        return names;
    }

    private boolean same(String what, Object expected, Object found) {
        boolean isSame = Objects.equals(expected, found);
        if (!isSame) {
            differences.add(what + ": " + expected + " on the source, " + found + " on the target");
        }
        return isSame;
    }
}
