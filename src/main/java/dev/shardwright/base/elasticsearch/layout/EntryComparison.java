package dev.shardwright.base.elasticsearch.layout;

import static dev.shardwright.base.elasticsearch.layout.IndexBodies.CHILDREN;
import static dev.shardwright.base.elasticsearch.layout.IndexBodies.MULTI_FIELDS;
import static dev.shardwright.base.elasticsearch.layout.IndexBodies.RUNTIME;
import static dev.shardwright.base.elasticsearch.layout.IndexBodies.TEMPLATES;
import static dev.shardwright.base.elasticsearch.layout.IndexBodies.TYPE;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Finds the entries of an old index that a new one lacks: see {@link IndexEntries#lackingIn}. */
final class EntryComparison {
    /** Settings that are one value together, such as those of one analyzer. */
    private static final Pattern GROUP =
            Pattern.compile("(index[.](?:analysis[.][^.]+[.][^.]+|similarity[.][^.]+|sort))[.].*");

    /** The parameters that mean the same for each type. The others go with the type. */
    private static final Set<String> OF_ANY_TYPE = Set.of("copy_to", "dynamic");

    /** The types besides objects for which Elasticsearch refuses multi-fields and copy_to. */
    private static final Set<String> FILL_NO_FIELD = Set.of("flattened", "alias", "join", "semantic_text");

    /**
     * @param isOfNewField whether the new index lacks the whole field
     * @param addition puts it into {@link #declared}
     */
    record Entry(String path, boolean isOfNewField, Runnable addition) {}

    private final IndexEntries old;
    private final ObjectNode declared;
    private final ObjectNode mappings;
    private final JsonNode stored;
    private final Map<String, ObjectNode> oldFields;
    private final Map<String, ObjectNode> declaredFields;
    private final Map<String, ObjectNode> storedFields;
    private final List<Entry> lacking = new ArrayList<>();

    EntryComparison(IndexEntries old, JsonNode declared, JsonNode stored) {
        this.old = old;
        this.declared = old.settings().objectNode();
        this.declared.set("settings", IndexBodies.flatSettings(declared.path("settings")));
        this.mappings = this.declared.putObject("mappings");
        if (declared.get("mappings") instanceof ObjectNode given) {
            mappings.setAll(given.deepCopy());
        }
        this.stored = stored;
        this.oldFields = IndexBodies.fields(old.mappings());
        nestNamesWithDots("", mappings);
        this.declaredFields = IndexBodies.fields(mappings);
        this.storedFields = IndexBodies.fields(stored.path("mappings"));
        compareSettings();
        old.mappings().properties().forEach(part -> compareRoot(part.getKey(), part.getValue()));
    }

    /** Puts a field a.b into the object a, if the old index has that. The server cannot merge a.b with a nested a. */
    private void nestNamesWithDots(String prefix, ObjectNode parent) {
        if (!(parent.get(CHILDREN) instanceof ObjectNode fields)) {
            return;
        }
        for (String name : fields.propertyStream().map(Map.Entry::getKey).toList()) {
            String[] parts = name.split("[.]", 2);
            if (parts.length == 2
                    && oldFields.containsKey(prefix + parts[0])
                    && IndexBodies.isObject(oldFields.get(prefix + parts[0]))
                    && IndexBodies.isObject(fields.path(parts[0]))) {
                group(group(fields, parts[0]), CHILDREN).set(parts[1], fields.remove(name));
            }
        }
        for (Map.Entry<String, JsonNode> field : fields.properties()) {
            if (field.getValue() instanceof ObjectNode object) {
                nestNamesWithDots(prefix + field.getKey() + ".", object);
            }
        }
    }

    List<Entry> lacking() {
        return lacking;
    }

    /** A copy of the declared settings, flat, and of the mappings. */
    ObjectNode declared() {
        return declared;
    }

    private void compareSettings() {
        ObjectNode settings = declared.withObjectProperty("settings");
        ObjectNode shown = IndexBodies.flatSettings(stored.path("settings"));
        Set<String> groups = settings.propertyStream()
                .map(setting -> groupOf(setting.getKey()))
                .collect(Collectors.toSet());
        old.settings().properties().forEach(setting -> {
            String key = setting.getKey();
            if (!groups.contains(groupOf(key)) && !setting.getValue().equals(shown.get(key))) {
                lacking.add(new Entry("settings." + groupOf(key), false, () -> settings.set(key, setting.getValue())));
            }
        });
    }

    private static String groupOf(String setting) {
        return GROUP.matcher(setting).replaceFirst("$1");
    }

    private void compareRoot(String key, JsonNode value) {
        String path = "mappings." + key;
        JsonNode shown = stored.path("mappings").path(key);
        if (key.equals(CHILDREN)) {
            value.properties().forEach(field -> compareField(new Place("", path, () -> group(mappings, key)), field));
        } else if (key.equals(TEMPLATES)) {
            value.valueStream().flatMap(JsonNode::propertyStream).forEach(this::compareTemplate);
        } else if (!value.isObject()) {
            if (!mappings.has(key) && !value.equals(shown)) {
                lacking.add(new Entry(path, false, () -> mappings.set(key, value)));
            }
        } else if (!mappings.path(key).isNull()) {
            boolean areFields = key.equals(RUNTIME);
            value.propertyStream()
                    .filter(part -> !mappings.path(key).has(part.getKey()))
                    .filter(part -> !part.getValue().equals(shown.get(part.getKey())))
                    .filter(part -> !areFields || !becomesIndexed(part.getKey()))
                    .forEach(part ->
                            lacking.add(new Entry(path + "." + part.getKey(), areFields, () -> group(mappings, key)
                                    .set(part.getKey(), part.getValue()))));
        }
    }

    private boolean becomesIndexed(String runtimeField) {
        return declaredFields.containsKey(runtimeField) && !oldFields.containsKey(runtimeField);
    }

    private boolean becomesRuntime(String field) {
        return !declaredFields.containsKey(field)
                && mappings.path(RUNTIME).hasNonNull(field)
                && !old.mappings().path(RUNTIME).has(field);
    }

    /** The first template that matches decides, so those that are added keep their place. */
    private void compareTemplate(Map.Entry<String, JsonNode> template) {
        if (mappings.path(TEMPLATES).valueStream().noneMatch(named -> named.has(template.getKey()))) {
            JsonNode before = mappings.path(TEMPLATES);
            lacking.add(new Entry(
                    "mappings." + TEMPLATES + "." + template.getKey(),
                    false,
                    () -> mappings.set(
                            TEMPLATES, IndexBodies.byName(old.mappings().path(TEMPLATES), before))));
        }
    }

    /**
     * The properties or the multi-fields of one parent.
     *
     * @param prefix of the names of these fields
     * @param group gives the same in the declared mappings, and creates it if needed
     */
    private record Place(String prefix, String path, Supplier<ObjectNode> group) {}

    private void compareField(Place place, Map.Entry<String, JsonNode> field) {
        String name = place.prefix() + field.getKey();
        String path = place.path() + "." + field.getKey();
        JsonNode was = field.getValue();
        JsonNode now = becomesRuntime(name) ? mappings.path(RUNTIME).get(name) : declaredFields.get(name);
        JsonNode shown = storedFields.get(name);
        Supplier<ObjectNode> own = () ->
                now instanceof ObjectNode found ? found : group(place.group().get(), field.getKey());
        boolean isNew = now == null && shown == null;
        // An object is compared part by part, so that each of its fields can be dropped.
        if (isNew && !was.has(CHILDREN)) {
            lacking.add(new Entry(path, true, () -> place.group().get().putIfAbsent(field.getKey(), was)));
            return;
        }
        boolean isRetyped = now != null && (becomesRuntime(name) || hasOtherType(was, now));
        boolean isObject = IndexBodies.isObject(isRetyped ? now : was);
        boolean fillsFields = !isRetyped
                || !(isObject
                        || becomesRuntime(name)
                        || FILL_NO_FIELD.contains(now.path(TYPE).asText()));
        for (Map.Entry<String, JsonNode> part : was.properties()) {
            String key = part.getKey();
            if (key.equals(MULTI_FIELDS) || (key.equals(CHILDREN) && isObject)) {
                Supplier<ObjectNode> group =
                        key.equals(CHILDREN) || fillsFields ? () -> group(own.get(), key) : mappings::objectNode;
                part.getValue()
                        .properties()
                        .forEach(child -> compareField(new Place(name + ".", path + "." + key, group), child));
            } else if ((!isRetyped || (OF_ANY_TYPE.contains(key) && (isObject || !key.equals("dynamic"))))
                    && !has(now, shown, key, part.getValue())
                    && !(now != null && rulesOut(now, key, was))) {
                Runnable addition = () -> own.get().set(key, part.getValue());
                lacking.add(
                        new Entry(path + "." + key, isNew, fillsFields || key.equals("dynamic") ? addition : () -> {}));
            }
        }
    }

    /** A definition without a type is an object if it has fields. It leaves open which kind of object. */
    private static boolean hasOtherType(JsonNode was, JsonNode now) {
        return now.hasNonNull(TYPE)
                ? !now.get(TYPE).asText().equals(IndexBodies.typeOf(was))
                : now.has(CHILDREN) && !IndexBodies.isObject(was);
    }

    /** Whether the new parameters of a vector exclude an old one, which the server may have set by itself. */
    static boolean rulesOut(JsonNode now, String key, JsonNode was) {
        String elements =
                now.path("element_type").asText(was.path("element_type").asText("float"));
        boolean isIndexed = now.path("index").asBoolean(true);
        return IndexBodies.typeOf(was).equals("dense_vector")
                && switch (key) {
                    case "index_options" ->
                        !isIndexed || !elements.equals(was.path("element_type").asText("float"));
                    case "similarity" -> !isIndexed || elements.equals("bit");
                    case "index" -> now.has("similarity") || now.has("index_options");
                    default -> false;
                };
    }

    private static boolean has(JsonNode declared, JsonNode shown, String key, JsonNode value) {
        // The server shows the type of an object only while that has no fields.
        boolean isObject = key.equals(TYPE) && value.asText().equals("object");
        return (declared != null && (declared.has(key) || (isObject && declared.has(CHILDREN))))
                || (shown != null && (value.equals(shown.get(key)) || (isObject && !shown.has(TYPE))));
    }

    /** The object with this key, which is created if needed. A declared null stays, and gets nothing. */
    private static ObjectNode group(ObjectNode parent, String key) {
        return parent.has(key) && !parent.get(key).isObject() ? parent.objectNode() : parent.withObjectProperty(key);
    }
}
