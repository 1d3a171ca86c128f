package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Rewrites the mappings of earlier versions for Elasticsearch 8 and 9. What it does not know stays, so that the target
 * judges it.
 */
public final class ModernMappings {
    private static final String DEFAULT_TYPE = "_default_";

    /** The target refuses these, and no search depends on them. It adds the last one to each index of a data stream. */
    private static final List<String> WITHOUT_EFFECT =
            List.of("include_in_all", "_field_names", "_index", "_id", "_uid", "_type", "_data_stream_timestamp");

    private static final List<String> OF_PREFIX_TREES =
            List.of("tree", "tree_levels", "precision", "strategy", "distance_error_pct", "points_only");
    private static final List<String> OF_OLD_POINTS =
            List.of("lat_lon", "geohash", "geohash_prefix", "geohash_precision");
    private static final List<String> ONLY_OF_TEXT = List.of(
            "analyzer",
            "search_analyzer",
            "search_quote_analyzer",
            "term_vector",
            "position_increment_gap",
            "fielddata");

    /** The internal version of the indices of 8.11. Before, a dense_vector was indexed only on request. */
    private static final long VECTORS_INDEXED_SINCE = 8_500_000;

    private final boolean hasJodaDates;
    private final boolean indexesVectors;
    private final ObjectNode mappings;
    private final List<String> remarks = new ArrayList<>();

    /** @param typeless the mapping of one type, or of an index without types */
    public ModernMappings(ObjectNode typeless, IndexDefinition index) {
        this(typeless, index.createdBefore(7), !index.hasFormatBefore(VECTORS_INDEXED_SINCE));
    }

    /** The mapping of one type in a template of a version before 7. */
    public static ModernMappings ofOldTemplate(ObjectNode typeless) {
        return new ModernMappings(typeless, true, false);
    }

    private ModernMappings(ObjectNode typeless, boolean hasJodaDates, boolean indexesVectors) {
        this.hasJodaDates = hasJodaDates;
        this.indexesVectors = indexesVectors;
        this.mappings = typeless.deepCopy();
        rewriteRoot();
    }

    public ObjectNode mappings() {
        return mappings;
    }

    /** The changes that a search can notice. Each is a sentence without its period, and begins in lower case. */
    public List<String> remarks() {
        return List.copyOf(remarks);
    }

    /** The types in mappings of 5.x or 6.x that can have documents. */
    public static List<String> typesOf(JsonNode typed) {
        return typed.propertyStream()
                .map(Map.Entry::getKey)
                .filter(type -> !type.equals(DEFAULT_TYPE))
                .sorted()
                .toList();
    }

    /**
     * Whether the keys are types. Only the answer for a template needs this guess: a mapping without types has options, and
     * the only ones without an underscore whose values are objects are these.
     */
    public static boolean hasTypes(JsonNode mappings) {
        Set<String> options = Set.of("properties", "runtime", "derived", "composite", "context_aware_grouping");
        return !mappings.isEmpty()
                && mappings.propertyStream()
                        .allMatch(entry -> entry.getValue().isObject()
                                && (entry.getKey().startsWith("_")
                                        ? Set.of("_doc", DEFAULT_TYPE).contains(entry.getKey())
                                        : !options.contains(entry.getKey())));
    }

    /** One mapping with the defaults for new types, and the fields of these types. */
    public static ObjectNode merged(ObjectNode typed, List<String> types) {
        ObjectNode all = typed.objectNode();
        merge(typed.path(DEFAULT_TYPE), all);
        types.forEach(type -> merge(typed.path(type), all));
        return all;
    }

    private static void merge(JsonNode from, ObjectNode into) {
        for (Map.Entry<String, JsonNode> entry : from.properties()) {
            JsonNode value = entry.getValue();
            JsonNode known = into.get(entry.getKey());
            if (value.isObject() && known instanceof ObjectNode object && hasSameType(object, value)) {
                merge(value, object);
            } else if (entry.getKey().equals("dynamic_templates") && known instanceof ArrayNode templates) {
                ArrayNode own = value.deepCopy();
                templates
                        .valueStream()
                        .filter(other -> !hasTemplateLike(value, other))
                        .forEach(own::add);
                into.set(entry.getKey(), own);
            } else {
                into.set(entry.getKey(), value.deepCopy());
            }
        }
    }

    private static boolean hasSameType(JsonNode one, JsonNode other) {
        return one.path("type").asText().equals(other.path("type").asText());
    }

    private static boolean hasTemplateLike(JsonNode templates, JsonNode template) {
        return template.propertyStream()
                .anyMatch(named -> templates.valueStream().anyMatch(own -> own.has(named.getKey())));
    }

    private void rewriteRoot() {
        mappings.remove(WITHOUT_EFFECT);
        mappings.remove("_all");
        for (String field : List.of("_timestamp", "_ttl")) {
            if (mappings.path(field).path("enabled").asBoolean()) {
                remarks.add("the values of " + field + " are not copied, because they are not in _source");
            }
            mappings.remove(field);
        }
        if (mappings.get("_source") instanceof ObjectNode source) {
            source.properties().removeIf(option -> option.getKey().startsWith("recovery_source_"));
        }
        if (mappings.get("dynamic_date_formats") instanceof ArrayNode formats) {
            for (int i = 0; i < formats.size(); i++) {
                formats.set(i, dateFormat("dynamic_date_formats", formats.get(i).asText()));
            }
        }
        mappings.path("dynamic_templates")
                .valueStream()
                .flatMap(JsonNode::propertyStream)
                .forEach(template -> {
                    if (template.getValue().get("mapping") instanceof ObjectNode field) {
                        rewriteField("dynamic template " + template.getKey(), field);
                    }
                });
        rewriteFieldsOf("field ", mappings);
    }

    private void rewriteFieldsOf(String prefix, ObjectNode parent) {
        for (String group : List.of("properties", "fields")) {
            parent.path(group).properties().forEach(entry -> {
                if (entry.getValue() instanceof ObjectNode field) {
                    rewriteField(prefix + entry.getKey(), field);
                }
            });
        }
    }

    private void rewriteField(String name, ObjectNode field) {
        field.remove(List.of("include_in_all", "precision_step"));
        rewriteOptionsOfVersion2(name, field);
        if (field.path("boost").asDouble(1) != 1) {
            remarks.add(name + " loses its boost of " + field.get("boost").asText() + ". Set the boost in queries");
        }
        field.remove("boost");
        if (field.path("copy_to") instanceof ArrayNode targets) {
            targets.removeIf(target -> target.asText().equals("_all"));
        }
        String type = field.path("type").asText();
        if (type.equals("geo_shape")) {
            leaveOut(name, field, OF_PREFIX_TREES);
        }
        if (type.equals("geo_point")) {
            leaveOut(name, field, OF_OLD_POINTS);
        }
        if (type.equals("dense_vector") && !indexesVectors && !field.has("index")) {
            field.put("index", false);
        }
        if (field.path("format").isTextual()) {
            field.put("format", dateFormat(name, field.get("format").textValue()));
        }
        rewriteFieldsOf(name + ".", field);
    }

    /** 5.x still has them in indices and templates from 2.x. */
    private void rewriteOptionsOfVersion2(String name, ObjectNode field) {
        String index = field.path("index").asText();
        if (field.path("fielddata").isObject()) {
            field.put("fielddata", !field.at("/fielddata/format").asText().equals("disabled"));
        }
        if (field.path("type").asText().equals("string")) {
            if (index.equals("not_analyzed") || index.equals("no")) {
                field.put("type", "keyword").remove(ONLY_OF_TEXT);
            } else {
                field.put("type", "text").remove("doc_values");
                leaveOut(name, field, List.of("null_value", "ignore_above"));
                if (!field.has("fielddata")) {
                    remarks.add(name + " becomes text, which cannot be sorted or aggregated without fielddata");
                }
            }
        } else if (field.has("type")
                && !Set.of("text", "{dynamic_type}").contains(field.get("type").asText())) {
            field.remove("fielddata");
        }
        switch (index) {
            case "no" -> field.put("index", false);
            case "analyzed", "not_analyzed" -> field.remove("index");
            default -> {}
        }
        if (field.path("norms").isObject()) {
            field.put("norms", field.at("/norms/enabled").asBoolean(true));
        }
        if (Set.of("yes", "no").contains(field.path("store").asText())) {
            field.put("store", field.get("store").asText().equals("yes"));
        }
    }

    private void leaveOut(String name, ObjectNode field, List<String> options) {
        List<String> set = options.stream().filter(field::has).toList();
        if (!set.isEmpty()) {
            remarks.add(name + " loses " + String.join(", ", set) + ", which the target does not have for this type");
            field.remove(set);
        }
    }

    private String dateFormat(String name, String format) {
        String named = DateFormats.withCurrentNames(format);
        String modern = hasJodaDates ? DateFormats.fromJoda(named) : named;
        if (!modern.equals(named)) {
            remarks.add(name + " gets the date format " + modern + " for " + format
                    + ", because version 7 has changed the meaning of the letters");
        }
        return modern;
    }
}
