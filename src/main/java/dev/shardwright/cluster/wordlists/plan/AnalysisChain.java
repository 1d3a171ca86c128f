package dev.shardwright.cluster.wordlists.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.util.CommaList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Parts of an analyzer that need a file, in the form of POST _analyze. Elasticsearch builds each defined part of an index
 * by itself. Only synonyms depend on the parts before them, which analyze their rules.
 */
public record AnalysisChain(ObjectNode parts) {
    private static final String TOKENIZER = "tokenizer";
    private static final String CHAR_FILTER = "char_filter";
    private static final String FILTER = "filter";
    private static final String PATH = "_path";
    private static final String SYNONYMS = "synonyms";
    private static final String DICTIONARY = "user_dictionary";

    /** The lists that can also be in the request. Their setting for a file has the suffix _path. */
    private static final Set<String> LISTS = Set.of(
            SYNONYMS,
            "stopwords",
            "keywords",
            "keep_words",
            "common_words",
            "protected_words",
            "word_list",
            "articles",
            "rules",
            "mappings",
            "type_table");

    /**
     * The chains of an index that need a file.
     *
     * @param analysis the content of index.analysis
     */
    public static List<AnalysisChain> of(JsonNode analysis) {
        List<ObjectNode> all = new ArrayList<>();
        analysis.path(TOKENIZER).forEach(part -> all.add(empty().set(TOKENIZER, part)));
        analysis.path(CHAR_FILTER).forEach(part -> all.add(alone(CHAR_FILTER, part)));
        analysis.path(FILTER)
                .valueStream()
                .filter(part -> !isSynonyms(part))
                .forEach(part -> all.add(alone(FILTER, part)));
        for (JsonNode analyzer : analysis.path("analyzer")) {
            if (analyzer.has("stopwords_path")) {
                ObjectNode stop = JsonNodeFactory.instance.objectNode().put("type", "stop");
                all.add(alone(FILTER, stop.set("stopwords_path", analyzer.get("stopwords_path"))));
            }
            all.addAll(upToSynonyms(analyzer, analysis));
        }
        return all.stream()
                .map(AnalysisChain::new)
                .filter(chain -> !chain.files().isEmpty())
                .distinct()
                .toList();
    }

    /**
     * One chain for each synonym filter of an analyzer, with the parts before it. Earlier synonyms are left out, as
     * Elasticsearch does when it analyzes rules. A synonym set gets no chain: Elasticsearch checks it when it is
     * written.
     */
    private static List<ObjectNode> upToSynonyms(JsonNode analyzer, JsonNode analysis) {
        ObjectNode before = empty();
        resolved(analyzer, analysis, TOKENIZER).forEach(part -> before.set(TOKENIZER, part));
        before.putArray(CHAR_FILTER).addAll(resolved(analyzer, analysis, CHAR_FILTER));
        List<ObjectNode> chains = new ArrayList<>();
        for (JsonNode filter : resolved(analyzer, analysis, FILTER)) {
            if (!isSynonyms(filter)) {
                before.withArrayProperty(FILTER).add(filter);
            } else if (!filter.has("synonyms_set")) {
                chains.add(before.deepCopy());
                chains.getLast().withArrayProperty(FILTER).add(filter);
            }
        }
        return chains;
    }

    /** The definitions of the parts that an analyzer names. A built-in part keeps its name. */
    private static List<JsonNode> resolved(JsonNode analyzer, JsonNode analysis, String kind) {
        JsonNode value = analyzer.path(kind);
        Stream<String> names = value.isArray()
                ? value.valueStream().map(JsonNode::asText)
                : CommaList.entries(value.asText()).stream();
        return names.map(name ->
                        analysis.path(kind).has(name) ? analysis.path(kind).get(name) : TextNode.valueOf(name))
                .toList();
    }

    private static ObjectNode empty() {
        return JsonNodeFactory.instance.objectNode().put(TOKENIZER, "keyword");
    }

    private static ObjectNode alone(String kind, JsonNode part) {
        ObjectNode chain = empty();
        chain.putArray(kind).add(part);
        return chain;
    }

    private static boolean isSynonyms(JsonNode filter) {
        return Set.of("synonym", "synonym_graph").contains(filter.path("type").asText());
    }

    /** The files, relative to the directory config. */
    public List<String> files() {
        return definitions(parts)
                .flatMap(part ->
                        fileSettings(part).stream().map(key -> part.get(key).asText()))
                .distinct()
                .toList();
    }

    /** Whether the content of each file can be sent in a request. */
    public boolean canBeInlined() {
        return definitions(parts).flatMap(part -> fileSettings(part).stream()).allMatch(key -> listFor(key)
                .isPresent());
    }

    /** The parts with these lines in place of their files, as Elasticsearch would read them. */
    public ObjectNode inlined(Map<String, List<String>> linesByFile) {
        ObjectNode copy = parts.deepCopy();
        definitions(copy).forEach(part -> fileSettings(part).forEach(key -> {
            List<String> lines = linesByFile.get(part.remove(key).asText());
            String list = listFor(key).orElseThrow();
            // The parser of synonyms gets all lines, so its errors have the numbers that the file has.
            Stream<String> entries = list.equals(SYNONYMS)
                    ? Stream.concat(lines.stream(), Stream.of(""))
                    : lines.stream()
                            .filter(line -> !line.isBlank() && !line.startsWith("#"))
                            .map(String::trim);
            entries.forEach(part.putArray(list)::add);
        }));
        return copy;
    }

    /**
     * Whether a file has caused an error. The parts before synonyms can need their index, for example its other filters,
     * and those with a file have a chain of their own.
     */
    public boolean isAboutFile(String error) {
        return parts.path(FILTER).valueStream().noneMatch(AnalysisChain::isSynonyms) || error.contains(SYNONYMS);
    }

    private static Stream<ObjectNode> definitions(ObjectNode parts) {
        return parts.valueStream()
                .flatMap(value -> value.isArray() ? value.valueStream() : Stream.of(value))
                .filter(JsonNode::isObject)
                .map(ObjectNode.class::cast);
    }

    /**
     * The keys of the settings of a part that name a file. That for synonyms is left out if the settings have synonyms
     * too, because these take precedence over the file.
     */
    private static List<String> fileSettings(JsonNode part) {
        return part.propertyStream()
                .filter(setting -> setting.getValue().isTextual())
                .map(Map.Entry::getKey)
                .filter(key -> key.endsWith(PATH) || key.equals(DICTIONARY))
                .filter(key -> !(key.equals(SYNONYMS + PATH) && part.has(SYNONYMS)))
                .toList();
    }

    private static Optional<String> listFor(String key) {
        if (key.equals(DICTIONARY)) {
            return Optional.of(DICTIONARY + "_rules");
        }
        return LISTS.stream().filter(list -> key.equals(list + PATH)).findFirst();
    }
}
