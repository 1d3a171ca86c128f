package dev.shardwright.content.plan;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.base.elasticsearch.content.StoredIndex;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.base.elasticsearch.layout.IndexDefinition;
import dev.shardwright.base.elasticsearch.layout.IndexEntries;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ObjectFinding;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The entry of spec.indices that copies an index to a new one, with the whole definition, as YAML. */
final class NewIndexEdit {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .disable(YAMLGenerator.Feature.WRITE_DOC_START_MARKER)
            .disable(YAMLGenerator.Feature.SPLIT_LINES)
            .build();

    private NewIndexEdit() {}

    /**
     * The entry for a declared copy that has stopped: with all that its source has, unless it is dropped.
     *
     * @param hasAlias whether the source has one. Otherwise its name must become one, for which the switch deletes it
     */
    static String completing(
            String name, String source, JsonNode declared, Optional<StoredIndex> old, boolean hasAlias) {
        List<String> dropped = IndexEntries.dropped(declared);
        JsonNode aliases = hasAlias || !declared.path("aliases").isEmpty()
                ? declared.path("aliases")
                : Bodies.empty().set(source, Bodies.empty());
        return of(name, source, aliases, entries(old, dropped).addedTo(declared), old, dropped);
    }

    /**
     * The entry that goes back to the definition of an earlier index. It keeps the fields that only the source has,
     * because documents have them, and drops its other entries.
     */
    static String returning(
            String name, String source, JsonNode declared, Optional<StoredIndex> earlier, Optional<StoredIndex> old) {
        ObjectNode body = entries(earlier, List.of()).addedTo(declared);
        return of(
                name, source, declared.path("aliases"), entries(old, List.of()).fieldsAddedTo(body), old, List.of());
    }

    /** A problem that only a new index can solve, with the edit that declares it. */
    static ObjectFinding addedTo(
            ObjectFinding problem,
            JsonNode declared,
            Optional<StoredIndex> index,
            Predicate<String> isTaken,
            boolean hasAlias) {
        String old = problem.id().name();
        return problem.withEdit(completing(
                IndexBodies.freeNameAfter(old, isTaken), old, CopyFrom.removedFrom(declared), index, hasAlias));
    }

    private static IndexEntries entries(Optional<StoredIndex> index, List<String> dropped) {
        ObjectNode settings = Bodies.empty();
        index.ifPresent(stored -> settings.setAll(stored.settings()));
        ObjectNode mappings =
                index.map(StoredIndex::mappings).orElse(null) instanceof ObjectNode stored ? stored : Bodies.empty();
        return IndexEntries.of(new IndexDefinition("", "", 0, mappings, settings, Bodies.empty()), dropped);
    }

    /** What the body still lacks of the old index is dropped: a null has removed it, or the new type cannot have it. */
    private static String of(
            String name,
            String source,
            JsonNode aliases,
            ObjectNode body,
            Optional<StoredIndex> old,
            List<String> dropped) {
        ObjectNode entry = Bodies.empty().put(CopyFrom.KEY, source);
        ArrayNode drop = entry.putArray(IndexEntries.DROP);
        ObjectNode settings = entry.putObject("settings");
        new TreeMap<>(Bodies.indexSettings(body.path("settings"))).forEach(settings::set);
        settings.properties().removeIf(setting -> setting.getValue().isNull());
        entry.set("mappings", MappingRule.withoutRemovals(body.path("mappings")));
        dropped.forEach(drop::add);
        entries(old, dropped).lackingIn(entry, MissingNode.getInstance()).forEach(drop::add);
        entry.set("aliases", aliases.isObject() ? aliases : Bodies.empty());
        entry.properties()
                .removeIf(part ->
                        part.getValue().isContainerNode() && part.getValue().isEmpty());
        try {
            return YAML.writeValueAsString(Map.of(name, entry));
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("a tree can always be written", e);
        }
    }
}
