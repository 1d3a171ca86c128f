package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The settings that the copy of an index gets. A setting that is not listed here stays, so that the target judges it.
 *
 * @param remarks each without its period
 */
public record CopiedSettings(ObjectNode settings, List<String> remarks) {
    /** What a user has chosen, and the target does not have. */
    private static final List<String> NOT_ON_THE_TARGET = IndexBodies.settingPatterns("""
            routing.allocation.include.* routing.allocation.exclude.* routing.allocation.require.* data_path
            mapper.dynamic ttl.* shadow_replicas shared_filesystem* max_adjacency_matrix_filters
            force_memory_term_dictionary indexing.slowlog.level search.slowlog.level
            opendistro.* plugins.* knn knn.* codec.* search.default_pipeline search.concurrent*
            number_of_search_replicas auto_expand_search_replicas merge_on_flush.* merge.policy
            merge.log_byte_size_policy.* append_only.* composite_index composite_index.* optimize_doc_id_lookup.*""");

    public static final String TIERS = "index.routing.allocation.include._tier_preference";
    private static final Set<String> CODECS = Set.of("default", "best_compression");

    public static CopiedSettings of(ObjectNode source, Predicate<String> ignored) {
        ObjectNode kept = source.objectNode();
        List<String> leftOut = new ArrayList<>();
        for (Map.Entry<String, JsonNode> setting : source.properties()) {
            String key = setting.getKey();
            JsonNode value = setting.getValue();
            if (value.isNull() || !key.startsWith("index.") || IndexBodies.isOfOneIndex(key)) {
                continue;
            }
            if (ignored.test(key) || isLeftOut(key, value.asText())) {
                leftOut.add(key);
            } else {
                kept.set(key, value);
            }
        }
        return new CopiedSettings(
                ModernAnalysis.of(kept),
                leftOut.isEmpty() ? List.of() : List.of("the copy does not get " + String.join(", ", leftOut)));
    }

    private static boolean isLeftOut(String key, String value) {
        return switch (key) {
            // The copy of a mounted snapshot is an ordinary index.
            case TIERS -> value.contains("data_frozen");
            case "index.store.type", "index.recovery.type" -> value.contains("snapshot");
            // The Job reads the copy in pages of up to 10,000 documents, and by its sequence numbers.
            case "index.max_result_window" -> value.matches("[0-9]{1,4}");
            case "index.disable_sequence_numbers" -> value.equals("true");
            case "index.codec" -> !CODECS.contains(value);
            case "index.query.default_field" -> value.equals("_all");
            default -> NOT_ON_THE_TARGET.stream().anyMatch(pattern -> Wildcards.match(pattern, key));
        };
    }
}
