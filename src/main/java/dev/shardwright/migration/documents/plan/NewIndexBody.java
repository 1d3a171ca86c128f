package dev.shardwright.migration.documents.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.layout.IndexEntries;
import dev.shardwright.base.util.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The definition of an index that takes the place of another one in its cluster: what is declared, over what the templates
 * have for its name. The operator merges them itself, because an alias or a pipeline of a template must wait for the switch.
 *
 * @param settings flat
 * @param aliases the declared ones with their options, and those of the templates
 * @param dropped the paths of the entries of the old index that it may lack
 */
public record NewIndexBody(
        String name, ObjectNode settings, ObjectNode mappings, ObjectNode aliases, List<String> dropped) {
    /** The options of an alias that the switch does not change, because they must fit those of its other indices. */
    private static final Set<String> SHARED_OPTIONS = Set.of("is_write_index", "is_hidden");

    /**
     * The settings that the index gets only after the switch, because they would be in the way of the Job. The
     * pipelines would be too, but they come just before the switch.
     */
    private static final List<String> AFTER_SWITCH =
            IndexBodies.settingPatterns("hidden blocks.* max_result_window lifecycle.name");

    /**
     * Merges the declared definition over that of the templates.
     *
     * @param templates the settings, mappings and aliases that an index of this name would get
     */
    public static NewIndexBody of(NewIndex index, JsonNode templates) {
        JsonNode declared = Json.parse(index.definition()).orElseThrow();
        ObjectNode settings = IndexBodies.flatSettings(templates.path("settings"));
        settings.properties().removeIf(setting -> IndexBodies.isPrivate(setting.getKey()));
        settings.setAll(IndexBodies.flatSettings(declared.path("settings")));
        settings.properties().removeIf(setting -> setting.getValue().isNull());
        ObjectNode aliases = settings.objectNode();
        Stream.of(templates, declared)
                .flatMap(body -> body.path("aliases").propertyStream())
                .forEach(alias -> aliases.set(alias.getKey(), alias.getValue()));
        return new NewIndexBody(
                index.name(),
                settings,
                IndexBodies.overTemplates(templates.path("mappings"), declared.path("mappings")),
                aliases,
                IndexEntries.dropped(declared));
    }

    /** The index while it gets the documents of the old one: hidden, and with its markers. */
    public IndexTranslation duringCopy(IndexDefinition old) {
        ObjectNode meanwhile = settings.deepCopy();
        meanwhile
                .properties()
                .removeIf(setting ->
                        comesAfterSwitch(setting.getKey()) && !setting.getKey().equals(PolicyState.POLICY));
        meanwhile.put(CopyMarkers.HIDDEN, "true").put(CopyMarkers.COPY_FROM, old.name());
        if (old.settings().path(PolicyState.ROLLED_OVER).asBoolean()) {
            // The copy is not the write index either, so its policy must not wait for a rollover.
            meanwhile.put(PolicyState.ROLLED_OVER, "true");
        }
        ObjectNode marked = mappings.deepCopy();
        ArrayNode earlier = marked.withObjectProperty("_meta").putArray(CopyMarkers.EARLIER);
        Stream.concat(
                        old.mappings()
                                .path("_meta")
                                .path(CopyMarkers.EARLIER)
                                .valueStream()
                                .map(JsonNode::asText),
                        Stream.of(old.name()))
                .filter(index -> !index.equals(name))
                .distinct()
                .forEach(earlier::add);
        return new IndexTranslation(
                marked, meanwhile, old.aliases().deepCopy(), true, NewIndexRule.refusals(old), List.of());
    }

    /** The settings that finish the index. An empty value is the default. */
    public Map<String, Optional<String>> afterSwitch() {
        Map<String, Optional<String>> values =
                new TreeMap<>(Map.of(CopyMarkers.HIDDEN, Optional.empty(), CopyMarkers.COPY_FROM, Optional.empty()));
        settings.propertyStream()
                .filter(setting -> comesAfterSwitch(setting.getKey()))
                .forEach(setting -> values.put(
                        setting.getKey(), Optional.of(setting.getValue().asText())));
        return values;
    }

    private static boolean comesAfterSwitch(String setting) {
        return AFTER_SWITCH.stream().anyMatch(pattern -> Wildcards.match(pattern, setting));
    }

    /** The ingest pipelines that each write to the index passes. */
    public List<String> pipelines() {
        return WantedCopy.PIPELINES.stream()
                .map(key -> settings.path(key).asText("_none"))
                .filter(pipeline -> !pipeline.equals("_none"))
                .toList();
    }

    /** Whether the name of the old index becomes an alias, so that the switch must delete that index. */
    public boolean takesNameOf(String old) {
        return aliases.has(old);
    }

    /**
     * The aliases that the switch gives to the index: all of the old one with their new options, and those that no index
     * has. Writes go where they went before.
     *
     * @param ofOld the aliases of the old index, with their options
     * @param inUse the names of all aliases of the cluster
     */
    public Map<String, ObjectNode> aliasesAtSwitch(JsonNode ofOld, Set<String> inUse) {
        Map<String, ObjectNode> all = new TreeMap<>();
        aliases.propertyStream()
                .filter(alias -> !inUse.contains(alias.getKey()))
                .forEach(alias -> all.put(alias.getKey(), alias.getValue().deepCopy()));
        for (Map.Entry<String, JsonNode> alias : ofOld.properties()) {
            ObjectNode options = alias.getValue().deepCopy();
            aliases.path(alias.getKey())
                    .propertyStream()
                    .filter(option -> !SHARED_OPTIONS.contains(option.getKey()))
                    .forEach(option -> options.set(option.getKey(), option.getValue()));
            all.put(alias.getKey(), options);
        }
        all.keySet().removeIf(CopyMarkers::isMarker);
        // These keys would let the request name other indices and aliases.
        all.values().forEach(options -> options.remove(List.of("indices", "aliases"))
                .properties()
                .removeIf(option -> option.getValue().isNull()));
        return all;
    }
}
