package dev.shardwright.base.elasticsearch.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Operations on the name, settings and mappings with which an index is created. */
public final class IndexBodies {
    /** What a server sets by itself, and what describes only the files or the state of one index. */
    private static final List<String> OF_ONE_INDEX = settingPatterns("""
            uuid creation_date creation_date_string provided_name version.* history.uuid format legacy.* blocks.*
            resize.* shrink.* routing.allocation.initial_recovery.* verified_before_close verified_read_only
            soft_deletes.* translog.retention.* frozen search.throttled store.snapshot.* xpack.* dimensions
            mapping.single_type replication.type remote_store.* searchable_snapshot.* tiering.* ultrawarm.*
            knn.derived_source.* derived_source.* logsdb.sort_on_* logsdb.add_host_name_field
            allocation.existing_shards_allocator shard_limit.group routing.allocation.disk.watermark.ignore
            routing.allocation.exclude.shardwright_*""");

    private static final Pattern NUMBERED = Pattern.compile("(.*\\D)([0-9]{1,9})");
    private static final String CHILDREN = "properties";
    private static final String TEMPLATES = "dynamic_templates";

    private IndexBodies() {}

    /** Patterns for settings, from their names without the prefix index, separated by white space. */
    public static List<String> settingPatterns(String names) {
        return Stream.of(names.split("\\s+")).map("index."::concat).toList();
    }

    /** Whether a setting belongs to one index, and no user has chosen it for its documents. */
    public static boolean isOfOneIndex(String setting) {
        return OF_ONE_INDEX.stream().anyMatch(pattern -> Wildcards.match(pattern, setting));
    }

    /** The next name of a series, with as many digits. */
    public static String nameAfter(String index) {
        Matcher numbered = NUMBERED.matcher(index);
        return numbered.matches()
                ? numbered.group(1)
                        + String.format(
                                Locale.ROOT,
                                "%0" + numbered.group(2).length() + "d",
                                Long.parseLong(numbered.group(2)) + 1)
                : index + "-2";
    }

    /** Settings by flat key, each with the prefix that Elasticsearch adds. */
    public static ObjectNode flatSettings(JsonNode settings) {
        ObjectNode flat = JsonNodeFactory.instance.objectNode();
        settings.properties().forEach(part -> flatten(part.getKey(), part.getValue(), flat));
        return flat;
    }

    private static void flatten(String key, JsonNode value, ObjectNode flat) {
        if (value.isObject()) {
            value.properties().forEach(part -> flatten(key + "." + part.getKey(), part.getValue(), flat));
        } else {
            flat.set(key.startsWith("index.") ? key : "index." + key, value);
        }
    }

    /** The paths of all fields that can have a value, with multi-fields and runtime fields. */
    public static NavigableSet<String> fields(JsonNode mappings) {
        NavigableSet<String> paths = new TreeSet<>();
        mappings.path("runtime").fieldNames().forEachRemaining(paths::add);
        addFields("", mappings, paths);
        return paths;
    }

    private static void addFields(String prefix, JsonNode parent, Set<String> paths) {
        for (String group : List.of(CHILDREN, "fields")) {
            for (Map.Entry<String, JsonNode> field : parent.path(group).properties()) {
                if (field.getValue().path(CHILDREN).isEmpty()) {
                    paths.add(prefix + field.getKey());
                }
                addFields(prefix + field.getKey() + ".", field.getValue(), paths);
            }
        }
    }

    /** Declared mappings over those of templates. As in Elasticsearch, a field with a type replaces the earlier one. */
    public static ObjectNode overTemplates(JsonNode templates, JsonNode declared) {
        return merged(templates, declared, (earlier, field) -> field.has("type") && !isObjectField(field));
    }

    /** Declared mappings over stored ones. A field keeps its other parameters, unless its type changes. */
    public static ObjectNode overStored(JsonNode stored, JsonNode declared) {
        return merged(
                stored,
                declared,
                (earlier, field) ->
                        field.has("type") && !field.get("type").equals(earlier.get("type")) && !isObjectField(field));
    }

    private static boolean isObjectField(JsonNode field) {
        return Set.of("object", "nested").contains(field.path("type").asText());
    }

    /** A null removes a key. An object replaces a field that has a value, because it cannot keep its parameters. */
    private static ObjectNode merged(JsonNode earlier, JsonNode declared, BiPredicate<JsonNode, JsonNode> replaces) {
        ObjectNode all = earlier.isObject() ? earlier.deepCopy() : JsonNodeFactory.instance.objectNode();
        for (Map.Entry<String, JsonNode> part : declared.properties()) {
            JsonNode value = part.getValue();
            JsonNode before = all.path(part.getKey());
            if (value.isNull()) {
                all.remove(part.getKey());
            } else if (part.getKey().equals(TEMPLATES) && value.isArray()) {
                all.set(TEMPLATES, byName(before, value));
            } else if (!value.isObject()) {
                all.set(part.getKey(), value.deepCopy());
            } else {
                boolean becomesObject = (value.has(CHILDREN) || isObjectField(value))
                        && before.path("type").isTextual()
                        && !isObjectField(before);
                boolean isReplaced = becomesObject || (value.path("type").isTextual() && replaces.test(before, value));
                all.set(part.getKey(), merged(isReplaced ? MissingNode.getInstance() : before, value, replaces));
            }
        }
        return all;
    }

    private static ArrayNode byName(JsonNode earlier, JsonNode declared) {
        ObjectNode named = JsonNodeFactory.instance.objectNode();
        Stream.concat(earlier.valueStream(), declared.valueStream())
                .flatMap(JsonNode::propertyStream)
                .forEach(template -> named.set(template.getKey(), template.getValue()));
        ArrayNode all = named.arrayNode();
        named.propertyStream().filter(template -> !template.getValue().isNull()).forEach(template -> all.addObject()
                .set(template.getKey(), template.getValue()));
        return all;
    }
}
