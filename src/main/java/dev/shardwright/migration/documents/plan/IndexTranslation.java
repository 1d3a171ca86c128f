package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.layout.CopiedSettings;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.layout.ModernMappings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/**
 * An index of the source, in the form for Elasticsearch 8 and 9. Only the target knows whether it has each type of field and
 * each analyzer: see {@link TargetRefusal}.
 *
 * @param settings      flat
 * @param tracksChanges whether each document has a sequence number, by which a later round finds it
 * @param refusals      why its documents cannot be copied, whatever the target has. Each names the index
 * @param remarks       what is left out or changed. Each names the index
 */
public record IndexTranslation(
        ObjectNode mappings,
        ObjectNode settings,
        ObjectNode aliases,
        boolean tracksChanges,
        List<String> refusals,
        List<String> remarks) {

    /** @param ignoredSetting whether the Migration leaves out the setting of this name */
    public static IndexTranslation of(IndexDefinition source, Predicate<String> ignoredSetting) {
        ObjectNode typeless = typeless(source);
        ModernMappings mappings = new ModernMappings(typeless, source);
        CopiedSettings settings = CopiedSettings.of(source.settings(), ignoredSetting);
        List<String> remarks = new ArrayList<>(aboutTypes(source));
        // Until version 6, it was there by default.
        if (typeless.at("/_all/enabled").asBoolean(source.createdBefore(6))) {
            remarks.add("the target has no field _all. A query that names it finds nothing, and a query without a field"
                    + " searches each field with its own analyzer");
        }
        if (CopyRefusalRule.hasDerivedSource(source)) {
            remarks.add("the source derives _source from the indexed values, and the target stores it in that form");
        }
        remarks.addAll(mappings.remarks());
        remarks.addAll(settings.remarks());
        return new IndexTranslation(
                mappings.mappings(),
                settings.settings(),
                source.aliases().deepCopy(),
                !source.createdBefore(6)
                        && !source.settings()
                                .path("index.disable_sequence_numbers")
                                .asBoolean(),
                sentences(source, CopyRefusalRule.of(source, typeless)),
                sentences(source, remarks));
    }

    private static ObjectNode typeless(IndexDefinition source) {
        if (source.types().isEmpty()) {
            return source.mappings();
        }
        List<String> inUse = source.types().get();
        // A type has got the defaults when it was created. Later ones do not apply to it.
        return inUse.size() == 1 && source.mappings().get(inUse.getFirst()) instanceof ObjectNode only
                ? only
                : ModernMappings.merged(
                        source.mappings(), inUse.isEmpty() ? ModernMappings.typesOf(source.mappings()) : inUse);
    }

    private static List<String> aboutTypes(IndexDefinition source) {
        List<String> remarks = new ArrayList<>();
        List<String> inUse = source.types().orElse(List.of());
        if (inUse.size() == 1) {
            String type = inUse.getFirst();
            if (!type.equals("_doc")) {
                remarks.add("the target has no types. Clients must use _doc in place of " + type);
            }
            ModernMappings.typesOf(source.mappings()).stream()
                    .filter(other -> !other.equals(type))
                    .forEach(other -> remarks.add("type " + other + " has no documents, and is left out"));
        }
        for (Map.Entry<String, JsonNode> alias : source.aliases().properties()) {
            if (alias.getValue().path("filter").findValue("_type") != null) {
                remarks.add("alias " + alias.getKey() + " filters by _type, which matches no document on the target."
                        + " Remove that from its filter on the source");
            }
        }
        return remarks;
    }

    private static List<String> sentences(IndexDefinition source, List<String> parts) {
        return parts.stream()
                .map(part -> "Index " + source.name() + ": " + part + ".")
                .toList();
    }
}
