package dev.shardwright.content.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** Draws parts of bodies from {@code content/vocabulary.yaml}. */
final class Vocabulary {
    static final List<String> ALIASES = List.of("g-main", "g-side");

    private static final JsonNode WORDS =
            Serialization.unmarshal(Vocabulary.class.getResourceAsStream("/content/vocabulary.yaml"), JsonNode.class);

    /** Few names, so that the spec, documents, templates and others meet in the same fields. */
    private static final List<String> FIELDS =
            List.of("a", "b", "c", "d", "o", "n", "o.a", "o.e", "n.a", "n.b", "o.p.a");

    private final Random random;
    private final boolean isReal;

    /** Most changes of a field keep its type, or few would be accepted. */
    private final Map<String, String> usualTypes = new HashMap<>(Map.of("o", "object", "n", "nested"));

    Vocabulary(Random random, boolean isReal) {
        this.random = random;
        this.isReal = isReal;
    }

    boolean chance(int percent) {
        return random.nextInt(100) < percent;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    <T> T oneOf(List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    JsonNode words(String pointer) {
        return WORDS.at(pointer);
    }

    JsonNode valueOf(JsonNode values) {
        return values.get(random.nextInt(values.size())).deepCopy();
    }

    String keyOf(JsonNode object) {
        return oneOf(object.propertyStream().map(Map.Entry::getKey).toList());
    }

    /** Gives an object one of these options, or removes one. */
    void change(ObjectNode object, JsonNode options) {
        if (!object.isEmpty() && chance(15)) {
            object.remove(keyOf(object));
            return;
        }
        String key = keyOf(options);
        object.set(key, valueOf(options.get(key)));
    }

    /** Changes one part of the body of an index. */
    void changeIndex(ObjectNode body) {
        int part = random.nextInt(100);
        if (isReal && part < 55) {
            changeMappings(body.withObjectProperty("mappings"));
        } else if (part < 75) {
            change(
                    body.withObjectProperty("settings"),
                    words(isReal && chance(45) ? "/otherSettings" : "/dynamicSettings"));
        } else {
            changeAlias(body.withObjectProperty("aliases"));
        }
    }

    void changeAlias(ObjectNode aliases) {
        String alias = oneOf(ALIASES);
        if (aliases.has(alias) && chance(15)) {
            aliases.remove(alias);
        } else if (aliases.has(alias) || chance(60)) {
            ObjectNode options = aliases.withObjectProperty(alias);
            change(options, words("/aliasOptions"));
            if (options.has("routing")) {
                options.remove(List.of("index_routing", "search_routing"));
            }
        } else {
            aliases.putObject(alias);
        }
    }

    void changeMappings(ObjectNode mappings) {
        int part = random.nextInt(100);
        if (part < 65) {
            changeField(mappings);
        } else if (part < 85) {
            String key = keyOf(words("/root"));
            mappings.set(key, valueOf(words("/root/" + key)));
        } else {
            String name = keyOf(words("/dynamicTemplates"));
            ArrayNode templates = mappings.withArrayProperty("dynamic_templates");
            templates.removeIf(template -> template.has(name));
            templates.insertObject(below(templates.size() + 1)).set(name, valueOf(words("/dynamicTemplates/" + name)));
        }
    }

    /** Each field is in one place, with a dotted name or inside its objects. */
    private void changeField(ObjectNode mappings) {
        String path = oneOf(FIELDS);
        ObjectNode parent = mappings.withObjectProperty("properties");
        String name = path;
        int dot = path.indexOf('.');
        if (dot > 0 && !parent.has(path) && (parent.has(path.substring(0, dot)) || chance(50))) {
            parent = parent.withObjectProperty(path.substring(0, dot)).withObjectProperty("properties");
            name = path.substring(dot + 1);
        }
        if (parent.has(name) && chance(10)) {
            parent.remove(name);
            return;
        }
        String usual = usualTypes.computeIfAbsent(
                path, unused -> chance(40) ? oneOf(List.of("keyword", "text")) : keyOf(words("/types")));
        String type = chance(8) ? keyOf(words("/types")) : usual;
        ObjectNode field = parent.withObjectProperty(name);
        if (!field.path("type").asText(type).equals(type)) {
            field.removeAll();
        }
        field.put("type", type);
        if (type.equals("alias") || type.equals("dense_vector") || chance(75)) {
            String key = keyOf(words("/types/" + type));
            field.set(key, valueOf(words("/types/" + type + "/" + key)));
        }
    }
}
