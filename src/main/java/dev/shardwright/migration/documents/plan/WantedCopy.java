package dev.shardwright.migration.documents.plan;

import static dev.shardwright.base.elasticsearch.index.PolicyState.ROLLED_OVER;
import static dev.shardwright.base.elasticsearch.index.PolicyState.ROLLOVER_ALIAS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.layout.CopiedSettings;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A selected index of the source, and what it becomes on the target.
 *
 * @param stream the name on the target of the data stream to which it belongs
 * @param meanwhile the settings during the first copy, flat
 */
public record WantedCopy(
        IndexDefinition source,
        IndexTranslation translation,
        String target,
        Optional<String> stream,
        ObjectNode meanwhile) {

    private static final String POLICY = "index.lifecycle.name";
    public static final List<String> PIPELINES = List.of("index.default_pipeline", "index.final_pipeline");
    private static final String BACKING = ".ds-";

    /**
     * The name of the copy of a backing index. Only its data stream may create documents in a backing index. So the
     * copy is an ordinary hidden index until the end, with a name that the data stream never chooses itself.
     */
    public static String nameOfMember(String renamed) {
        return "migrated-" + (renamed.startsWith(BACKING) ? renamed.substring(1) : renamed);
    }

    /** The remark if the target computes embeddings for some of these copies. */
    public static Optional<String> aboutInference(List<WantedCopy> copies) {
        List<String> inferred = copies.stream()
                .filter(copy ->
                        copy.translation().mappings().findValuesAsText("type").contains("semantic_text"))
                .map(WantedCopy::name)
                .toList();
        return inferred.isEmpty()
                ? Optional.empty()
                : Optional.of("the copy runs inference again for each document with a semantic_text field, which can be"
                        + " slow and cost money: " + ShortList.of(inferred));
    }

    /**
     * This copy for a round after the first one, in which an index has the settings of the source from its creation.
     */
    public WantedCopy afterFirstCopy() {
        return new WantedCopy(source, translation, target, stream, meanwhile.objectNode());
    }

    /** The request that creates the index. A pipeline or a policy would change the copy, so they come after it. */
    public ObjectNode body() {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        ObjectNode settings = settings().setAll(meanwhile);
        if (stream.isPresent()) {
            settings.put("index.hidden", true);
            settings.putIfAbsent(CopiedSettings.TIERS, settings.textNode("data_hot,data_content"));
            if (translation.settings().has(POLICY)) {
                // It will never be the write index, so its policy must not wait for a rollover.
                settings.put(ROLLED_OVER, true);
            }
        }
        body.set("settings", settings);
        body.set("mappings", translation.mappings());
        return body;
    }

    /** The settings that the index has from its creation. */
    public ObjectNode settings() {
        ObjectNode settings = translation.settings().deepCopy();
        settings.remove(POLICY);
        return settings.remove(PIPELINES);
    }

    public Set<String> settingNames() {
        return settings().propertyStream().map(Map.Entry::getKey).collect(Collectors.toSet());
    }

    /** The pipelines, which the index gets when the copy is complete. */
    public Map<String, Optional<String>> pipelines() {
        return valuesOf(PIPELINES.stream().filter(translation.settings()::has).toList());
    }

    /** The alias that the policy of the index rolls over; empty if there is none. */
    public Optional<String> rolloverAlias() {
        return translation.settings().has(POLICY) && stream.isEmpty()
                ? Optional.ofNullable(
                        translation.settings().path(ROLLOVER_ALIAS).textValue())
                : Optional.empty();
    }

    /** Whether writes to the alias of its policy go to this index. */
    public boolean isWriteIndex() {
        return rolloverAlias()
                .map(aliases()::get)
                .filter(alias -> alias.path("is_write_index").asBoolean(true))
                .isPresent();
    }

    /**
     * What the action rollover needs. A copy has no record of a rollover, so a setting must say that it is over.
     *
     * @param hasRolledOver whether the source has such a record
     */
    public Map<String, Optional<String>> rolloverSettings(boolean hasRolledOver) {
        Map<String, Optional<String>> values = new TreeMap<>();
        if (rolloverAlias().isPresent()) {
            values.put(ROLLOVER_ALIAS, rolloverAlias());
            if (translation.settings().path(ROLLED_OVER).asBoolean() || (hasRolledOver && !isWriteIndex())) {
                values.put(ROLLED_OVER, Optional.of("true"));
            }
        }
        return values;
    }

    /** What ends the settings for the time of the first copy. */
    public Map<String, Optional<String>> settingsAfterCopy() {
        return valuesOf(meanwhile.properties().stream().map(Map.Entry::getKey).toList());
    }

    private Map<String, Optional<String>> valuesOf(List<String> keys) {
        Map<String, Optional<String>> values = new TreeMap<>();
        keys.forEach(key -> values.put(
                key, Optional.ofNullable(translation.settings().get(key)).map(JsonNode::asText)));
        return values;
    }

    public String digest() {
        return Digest.ofText(settings() + "\n" + translation.mappings());
    }

    public Map<String, ObjectNode> aliases() {
        Map<String, ObjectNode> aliases = new TreeMap<>();
        translation.aliases().properties().forEach(alias -> aliases.put(alias.getKey(), (ObjectNode) alias.getValue()));
        return aliases;
    }

    /** The index for messages. */
    public String name() {
        return source.name();
    }
}
