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
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Operations on the name, settings and mappings with which an index is created. */
public final class IndexBodies {
    /** What only a server may set. It refuses these in a request, also if its simulation of a template has them. */
    private static final List<String> PRIVATE = settingPatterns("""
            uuid creation_date creation_date_string provided_name version.* history.uuid resize.* shrink.*
            routing.allocation.initial_recovery.* verified_before_close verified_read_only store.snapshot.* dimensions
            logsdb.sort_on_* logsdb.add_host_name_field mapping.pattern_text.disable_templating downsample.* rollup.*
            source_only merge.enabled allocation.existing_shards_allocator shard_limit.group
            routing.allocation.disk.watermark.ignore""");

    /** What describes only the files or the state of one index. */
    private static final List<String> OF_ONE_INDEX = settingPatterns("""
            format legacy.* blocks.* soft_deletes.* translog.retention.* frozen search.throttled xpack.*
            mapping.single_type replication.type remote_store.* searchable_snapshot.* tiering.* ultrawarm.*
            knn.derived_source.* derived_source.* routing.allocation.exclude.shardwright_*""");

    private static final Pattern NUMBERED = Pattern.compile("(.*\\D)([0-9]{1,9})");
    private static final Pattern OF_ROLLOVER = Pattern.compile(".*-[0-9]{6}");

    static final String CHILDREN = "properties";
    static final String MULTI_FIELDS = "fields";
    static final String RUNTIME = "runtime";
    static final String TEMPLATES = "dynamic_templates";
    static final String TYPE = "type";

    private IndexBodies() {}

    /** Patterns for settings, from their names without the prefix index, separated by white space. */
    public static List<String> settingPatterns(String names) {
        return Stream.of(names.split("\\s+")).map("index."::concat).toList();
    }

    /** Whether a setting belongs to one index, and no user has chosen it for its documents. */
    public static boolean isOfOneIndex(String setting) {
        return isPrivate(setting) || OF_ONE_INDEX.stream().anyMatch(pattern -> Wildcards.match(pattern, setting));
    }

    public static boolean isPrivate(String setting) {
        return PRIVATE.stream().anyMatch(pattern -> Wildcards.match(pattern, setting));
    }

    /**
     * A name for the index that takes the place of this one. If a rollover has taken the next name, the later ones must
     * stay free for it too.
     */
    public static String freeNameAfter(String index, Predicate<String> isTaken) {
        String next = nameAfter(index);
        return Stream.iterate(
                        OF_ROLLOVER.matcher(next).matches() && isTaken.test(next) ? index + "-2" : next,
                        IndexBodies::nameAfter)
                .filter(isTaken.negate())
                .findFirst()
                .orElseThrow();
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

    /** The definitions of all fields, objects and multi-fields by their full names, without the runtime fields. */
    public static Map<String, ObjectNode> fields(JsonNode mappings) {
        Map<String, ObjectNode> byName = new TreeMap<>();
        addFields("", mappings, byName);
        return byName;
    }

    private static void addFields(String prefix, JsonNode parent, Map<String, ObjectNode> byName) {
        for (String group : List.of(CHILDREN, MULTI_FIELDS)) {
            for (Map.Entry<String, JsonNode> field : parent.path(group).properties()) {
                if (field.getValue() instanceof ObjectNode definition) {
                    byName.put(prefix + field.getKey(), definition);
                    addFields(prefix + field.getKey() + ".", definition, byName);
                }
            }
        }
    }

    /** The full names of the fields of a type. */
    public static List<String> fieldsOfType(JsonNode mappings, String type) {
        return fields(mappings).entrySet().stream()
                .filter(field -> typeOf(field.getValue()).equals(type))
                .map(Map.Entry::getKey)
                .toList();
    }

    static String typeOf(JsonNode field) {
        return field.path(TYPE).asText("object");
    }

    static boolean isObject(JsonNode field) {
        return Set.of("object", "nested", "passthrough").contains(typeOf(field));
    }

    /**
     * Declared mappings over those of templates. As in Elasticsearch, a field with a type replaces the earlier one, and so
     * does an object if the earlier one has a value. A null removes a key.
     */
    public static ObjectNode overTemplates(JsonNode earlier, JsonNode declared) {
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
                boolean isField = value.has(CHILDREN) || value.path(TYPE).isTextual();
                boolean isReplaced = hasValues(value) || (isField && hasValues(before));
                all.set(part.getKey(), overTemplates(isReplaced ? MissingNode.getInstance() : before, value));
            }
        }
        return all;
    }

    private static boolean hasValues(JsonNode field) {
        return field.path(TYPE).isTextual() && !isObject(field);
    }

    static ArrayNode byName(JsonNode earlier, JsonNode declared) {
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
