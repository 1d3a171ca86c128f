package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.util.ShortList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the indices whose copy would lack data, although the documents of both clusters would look equal. */
final class CopyRefusalRule {
    private static final String LEAVE_OUT = "Leave the index out of spec.indices, and fill it from its original data";

    /** The internal version of the indices of 8.18. */
    private static final long PLAIN_SEMANTIC_TEXT_SINCE = 8_524_000;

    private CopyRefusalRule() {}

    /** Why an index cannot be copied. Each reason is a text without its last period, and begins in lower case. */
    static List<String> of(IndexDefinition index, JsonNode typeless) {
        List<String> refusals = new ArrayList<>();
        List<String> types = index.types().orElse(List.of());
        if (types.size() > 1) {
            refusals.add(
                    "it has documents of several types (" + String.join(", ", types) + "), whose IDs can collide in"
                            + " one index of the target. Reindex each type into an index of its own on the source, and select"
                            + " these in spec.indices");
        }
        if (typeless.has("_parent")) {
            refusals.add("_parent links its documents to type "
                    + typeless.at("/_parent/type").asText() + ", and the target has no such field. " + LEAVE_OUT);
        }
        incompleteSource(index, typeless).forEach(why -> refusals.add(why + ". " + LEAVE_OUT));
        embeddingsInSource(index, typeless)
                .ifPresent(why ->
                        refusals.add(why + ". Leave the index out of spec.indices, and copy it with method Snapshots"));
        String timestamp =
                typeless.at("/_data_stream_timestamp/timestamp_field/name").asText("@timestamp");
        if (!timestamp.equals("@timestamp")) {
            refusals.add(
                    "its data stream has the time in field " + timestamp + ", and the target needs it in @timestamp."
                            + " Reindex the data stream into an index on the source, and select that in spec.indices");
        }
        if (routesByFields(index.settings())) {
            refusals.add(
                    "with index.mode time_series or routing by fields, the target chooses the IDs itself. Leave the index out of"
                            + " spec.indices, and copy it with method Snapshots");
        }
        if (index.settings().path("index.mode").asText().endsWith("columnar")) {
            refusals.add(
                    "a columnar index has no sequence numbers. Leave it out of spec.indices, and copy it with method Snapshots");
        }
        if (index.settings().path("index.frozen").asBoolean()) {
            refusals.add("it is frozen, so searches leave it out. Run on the source: POST /" + UrlText.of(index.name())
                    + "/_unfreeze");
        }
        return refusals;
    }

    /** Before 8.18, Elasticsearch replaced the text of a semantic_text field in _source by an object. */
    static Optional<String> embeddingsInSource(IndexDefinition index, JsonNode typeless) {
        List<String> fields = IndexBodies.fieldsOfType(typeless, "semantic_text");
        return fields.isEmpty() || !index.hasFormatBefore(PLAIN_SEMANTIC_TEXT_SINCE)
                ? Optional.empty()
                : Optional.of("a version before 8.18 has created it, so its documents contain the embeddings of "
                        + ShortList.of(fields) + ", and a new index accepts only the text");
    }

    /** Whether the server computes the shard and the ID of a document from its fields. */
    static boolean routesByFields(JsonNode settings) {
        return settings.path("index.mode").asText().equals("time_series")
                || settings.has("index.routing_path")
                || settings.path("index.logsdb.route_on_sort_fields").asBoolean();
    }

    static boolean hasDerivedSource(IndexDefinition index) {
        return index.settings().path("index.derived_source.enabled").asBoolean();
    }

    static List<String> incompleteSource(IndexDefinition index, JsonNode typeless) {
        List<String> reasons = new ArrayList<>();
        JsonNode source = typeless.path("_source");
        if (!source.path("enabled").asBoolean(true)
                || source.path("mode").asText().equalsIgnoreCase("disabled")
                || index.settings().path("index.mapping.source.mode").asText().equalsIgnoreCase("disabled")) {
            reasons.add("_source is disabled, so its documents cannot be read");
        }
        if (!source.path("excludes").isEmpty()) {
            reasons.add("_source excludes " + names(source.get("excludes")) + ", so a copy would lack these fields");
        }
        if (!source.path("includes").isEmpty() && !names(source.get("includes")).equals("*")) {
            reasons.add(
                    "_source includes only " + names(source.get("includes")) + ", so a copy would lack other fields");
        }
        if (hasDerivedSource(index)) {
            addUnmapped("the mapping", "field ", typeless, reasons);
        }
        return reasons;
    }

    private static void addUnmapped(String name, String prefix, JsonNode object, List<String> reasons) {
        if (object.path("dynamic").asText().startsWith("false")) {
            reasons.add("_source is derived from the indexed fields, and " + name
                    + " has dynamic: false, so it lacks the" + " other fields");
        }
        object.path("properties")
                .properties()
                .forEach(field ->
                        addUnmapped(prefix + field.getKey(), prefix + field.getKey() + ".", field.getValue(), reasons));
    }

    private static String names(JsonNode list) {
        return list.valueStream().map(JsonNode::asText).collect(Collectors.joining(", "));
    }
}
