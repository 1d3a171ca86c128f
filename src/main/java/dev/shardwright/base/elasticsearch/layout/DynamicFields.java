package dev.shardwright.base.elasticsearch.layout;

import static dev.shardwright.base.elasticsearch.layout.IndexBodies.CHILDREN;
import static dev.shardwright.base.elasticsearch.layout.IndexBodies.RUNTIME;
import static dev.shardwright.base.elasticsearch.layout.IndexBodies.TEMPLATES;
import static dev.shardwright.base.elasticsearch.layout.IndexBodies.TYPE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.util.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Adds to the mappings of a new index what documents would bring back from an old one: each field to which dynamic
 * mapping can give the form that it had. The first value of a field decides about its type, and a copy has its
 * documents in another order, so it needs these fields before them.
 */
public final class DynamicFields {
    private static final String DYNAMIC = "dynamic";
    private static final String OBJECT = "object";

    /** The parameters that the first document sets if the first of them is not declared, by type. */
    private static final Map<String, List<String>> OF_FIRST_DOCUMENT =
            Map.of("constant_keyword", List.of("value"), "dense_vector", List.of("dims", "index_options"));

    /** A kind of values in JSON, with its type in the indexed and in the runtime fields. */
    private record Kind(String name, String indexed, String runtime) {}

    private static final List<Kind> KINDS = List.of(
            new Kind("string", "text", "keyword"),
            new Kind("long", "long", "long"),
            new Kind("double", "float", "double"),
            new Kind("boolean", "boolean", "boolean"),
            new Kind("date", "date", "date"),
            new Kind(OBJECT, OBJECT, OBJECT));

    private final ObjectNode mappings;
    private final Map<String, ObjectNode> fields;

    private DynamicFields(ObjectNode mappings) {
        this.mappings = mappings;
        this.fields = IndexBodies.fields(mappings);
    }

    /** @param stored the mappings of the new index, as the server shows them. They stay as they are */
    public static ObjectNode addedTo(ObjectNode stored, JsonNode old) {
        DynamicFields next = new DynamicFields(stored.deepCopy());
        next.addChildren("", old, next.mappings);
        old.path(RUNTIME).properties().forEach(field -> next.formOf(
                        field.getKey(),
                        field.getKey().substring(field.getKey().lastIndexOf('.') + 1),
                        field.getValue(),
                        true)
                .ifPresent(form -> next.mappings.withObjectProperty(RUNTIME).set(field.getKey(), form)));
        return next.mappings;
    }

    private void addChildren(String prefix, JsonNode oldParent, ObjectNode parent) {
        for (Map.Entry<String, JsonNode> field : oldParent.path(CHILDREN).properties()) {
            String name = prefix + field.getKey();
            JsonNode was = field.getValue();
            formOf(name, field.getKey(), was, false).ifPresent(form -> {
                parent.withObjectProperty(CHILDREN).set(field.getKey(), form);
                fields.put(name, form);
            });
            ObjectNode now = fields.get(name);
            if (now == null) {
                continue;
            }
            List<String> open = OF_FIRST_DOCUMENT.getOrDefault(IndexBodies.typeOf(now), List.of());
            if (IndexBodies.isObject(now)) {
                addChildren(name + ".", was, now);
            } else if (!open.isEmpty()
                    && !now.has(open.getFirst())
                    && now.get(TYPE).equals(was.get(TYPE))) {
                open.stream()
                        .filter(key -> was.has(key) && !EntryComparison.rulesOut(now, key, was))
                        .forEach(key -> now.putIfAbsent(key, was.get(key)));
            }
        }
    }

    /**
     * The definition that some value gives to an unmapped field, if it has all that the old field had.
     *
     * @param leaf its name in its object, which has dots with subobjects: false
     */
    private Optional<ObjectNode> formOf(String name, String leaf, JsonNode was, boolean isRuntime) {
        String mode = modeAt(name);
        if (fields.containsKey(name)
                || mappings.path(RUNTIME).has(name)
                || !Set.of("true", RUNTIME).contains(mode)) {
            return Optional.empty();
        }
        return KINDS.stream()
                .filter(kind -> !kind.name().equals("date")
                        || mappings.path("date_detection").asBoolean(true))
                .flatMap(kind -> forms(name, leaf, kind, mode.equals(RUNTIME), isRuntime))
                .filter(form -> IndexBodies.typeOf(form).equals(IndexBodies.typeOf(was)))
                .filter(form -> was.propertyStream()
                        .allMatch(part ->
                                part.getKey().equals(CHILDREN) || contains(form.path(part.getKey()), part.getValue())))
                .findFirst()
                .map(form -> inNotationOf(was, form));
    }

    private static ObjectNode inNotationOf(JsonNode stored, ObjectNode form) {
        stored.propertyStream()
                .filter(part -> !part.getKey().equals(CHILDREN))
                .forEach(part -> form.set(part.getKey(), part.getValue()));
        return form;
    }

    /** The value of dynamic that applies to a field: that of the nearest object above it that has one. */
    private String modeAt(String name) {
        for (int end = name.lastIndexOf('.'); end > 0; end = name.lastIndexOf('.', end - 1)) {
            JsonNode parent = fields.get(name.substring(0, end));
            if (parent != null
                    && (!IndexBodies.isObject(parent) || !parent.path("enabled").asBoolean(true))) {
                return "false";
            }
            if (parent != null && parent.has(DYNAMIC)) {
                return parent.get(DYNAMIC).asText();
            }
        }
        return mappings.path("enabled").asBoolean(true) ? mappings.path(DYNAMIC).asText("true") : "false";
    }

    /** The definitions that a value of this kind can give to a field, among the runtime or the indexed fields. */
    private Stream<ObjectNode> forms(String name, String leaf, Kind kind, boolean isRuntimeMode, boolean isRuntime) {
        String type = isRuntime ? kind.runtime() : kind.indexed();
        Optional<JsonNode> template = mappings.path(TEMPLATES)
                .valueStream()
                .flatMap(JsonNode::valueStream)
                .filter(one -> mayMatch(one, name, leaf, kind))
                .findFirst();
        ObjectNode form = mappings.objectNode().put(TYPE, type);
        if (template.isPresent()) {
            JsonNode given = template.get().get(isRuntime ? RUNTIME : "mapping");
            if (given == null || isRegex(template.get())) {
                return Stream.empty();
            }
            String quoted = Json.tree(leaf).toString();
            Json.parse(given.toString()
                            .replace("{dynamic_type}", type)
                            .replace("{name}", quoted.substring(1, quoted.length() - 1)))
                    .ifPresent(filled -> form.setAll((ObjectNode) filled));
        } else if (isRuntime != isRuntimeMode) {
            return Stream.empty();
        } else if (type.equals("text")) {
            form.withObject("/fields/keyword").put(TYPE, "keyword").put("ignore_above", 256);
        }
        return kind.name().equals("date") && !form.has("format")
                ? Stream.concat(Stream.of(form), dateFormats().map(format -> form.deepCopy()
                        .put("format", format)))
                : Stream.of(form);
    }

    private Stream<String> dateFormats() {
        List<String> formats = texts(mappings.path("dynamic_date_formats"));
        if (formats.isEmpty()) {
            return Stream.of("yyyy/MM/dd HH:mm:ss||yyyy/MM/dd||epoch_millis");
        }
        return formats.stream();
    }

    /** A regular expression of a user is not run, because it can need hours. It may match each name. */
    private static boolean mayMatch(JsonNode template, String name, String leaf, Kind kind) {
        // A template without a condition applies only where a bulk request names it.
        boolean hasCondition = Stream.of("match", "path_match", "match_mapping_type", "unmatch_mapping_type")
                .anyMatch(template::has);
        return hasCondition
                && selects(template, "match_mapping_type", "unmatch_mapping_type", kind.name())
                && !(template.has(RUNTIME) && kind.name().equals(OBJECT))
                && (isRegex(template)
                        || (selects(template, "match", "unmatch", leaf)
                                && selects(template, "path_match", "path_unmatch", name)));
    }

    private static boolean isRegex(JsonNode template) {
        return template.path("match_pattern").asText().equals("regex");
    }

    private static boolean selects(JsonNode template, String included, String excluded, String text) {
        Predicate<String> matches = pattern -> Wildcards.match(pattern, text);
        List<String> patterns = texts(template.path(included));
        return (patterns.isEmpty() || patterns.stream().anyMatch(matches))
                && texts(template.path(excluded)).stream().noneMatch(matches);
    }

    /** Elasticsearch reads a list also from a single value. */
    private static List<String> texts(JsonNode value) {
        return (value.isValueNode() ? Stream.of(value) : value.valueStream())
                .map(JsonNode::asText)
                .toList();
    }

    /**
     * Whether a parameter of a template has all of a stored one. The server shows a template as it was written, and
     * gives a detected date an empty locale.
     */
    private static boolean contains(JsonNode form, JsonNode stored) {
        return stored.isObject()
                ? stored.propertyStream().allMatch(part -> contains(form.path(part.getKey()), part.getValue()))
                : texts(form).equals(texts(stored)) || (form.isMissingNode() && "".equals(stored.textValue()));
    }
}
