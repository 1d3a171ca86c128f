package dev.shardwright.content.generated;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** What mappings must be after a step: the earlier ones with the declared values over them, as Elasticsearch writes that. */
final class MappingOracle {
    private static final String TEMPLATES = "dynamic_templates";

    private final Server server;
    private final Map<JsonNode, Optional<JsonNode>> normalForms = new HashMap<>();

    MappingOracle(Server server) {
        this.server = server;
    }

    static ObjectNode overlay(JsonNode stored, JsonNode declared) {
        ObjectNode result = stored.deepCopy();
        declared.forEachEntry((key, value) -> {
            switch (key) {
                case "properties" -> value.forEachEntry((name, field) -> overlayField(result, name, field));
                case TEMPLATES -> value.forEach(template -> overlayTemplate(result.withArrayProperty(key), template));
                case "runtime" -> {
                    ObjectNode fields = result.withObjectProperty(key);
                    value.forEachEntry((name, field) -> {
                        if (!field.path("type").equals(fields.path(name).path("type"))) {
                            fields.remove(name);
                        }
                        set(fields, name, field);
                    });
                }
                default -> set(result, key, value);
            }
        });
        return result;
    }

    /** The declared mappings without nulls. Names keep their dots, because a new index gets its body as it is. */
    static ObjectNode forCreation(JsonNode declared) {
        ObjectNode result = overlay(Server.object(), declared);
        if (result.remove("properties") != null) {
            set(result, "properties", declared.get("properties"));
        }
        return result;
    }

    private static void overlayField(ObjectNode parent, String name, JsonNode field) {
        ObjectNode fields = parent.withObjectProperty("properties");
        int dot = name.indexOf('.');
        if (dot > 0) {
            overlayField(fields.withObjectProperty(name.substring(0, dot)), name.substring(dot + 1), field);
        } else {
            fields.set(name, overlay(fields.withObjectProperty(name), field));
        }
    }

    private static void overlayTemplate(ArrayNode templates, JsonNode template) {
        String name = template.fieldNames().next();
        templates.removeIf(other -> other.has(name));
        if (!template.get(name).isNull()) {
            templates.add(template);
        }
    }

    private static void set(ObjectNode object, String key, JsonNode value) {
        if (value.isNull()) {
            object.remove(key);
        } else if (value.isObject()) {
            ObjectNode below = object.get(key) instanceof ObjectNode existing ? existing : object.putObject(key);
            value.forEachEntry((name, part) -> set(below, name, part));
        } else {
            object.set(key, value);
        }
    }

    /** Whether an index has these mappings, whatever the order of their dynamic templates. */
    boolean isNormalForm(JsonNode has, JsonNode wanted) {
        return unordered(has).equals(unordered(wanted))
                || normalForms
                        .computeIfAbsent(wanted.deepCopy(), this::simulate)
                        .filter(normal -> unordered(normal).equals(unordered(has)))
                        .isPresent();
    }

    private Optional<JsonNode> simulate(JsonNode mappings) {
        ObjectNode template = Server.object();
        template.putArray("index_patterns").add("simulated");
        template.putObject("template").set("mappings", mappings);
        Server.Answer answer = server.send("POST", "/_index_template/_simulate", template);
        return answer.isAccepted() ? Optional.of(answer.body().at("/template/mappings")) : Optional.empty();
    }

    /** An empty list of templates, an empty _meta and the default of subobjects are shown only if they were set at first. */
    private static JsonNode unordered(JsonNode mappings) {
        ObjectNode result = mappings.isObject() ? mappings.deepCopy() : Server.object();
        ObjectNode byName = Server.object();
        result.path(TEMPLATES).forEach(template -> byName.setAll((ObjectNode) template));
        result.set(TEMPLATES, byName);
        result.withObjectProperty("_meta");
        for (JsonNode object : result.findParents("subobjects")) {
            if (object.get("subobjects").asBoolean()) {
                ((ObjectNode) object).remove("subobjects");
            }
        }
        return result;
    }

    /** The declared dynamic templates have their declared order, and the others have kept theirs. */
    static boolean hasOrder(JsonNode has, JsonNode before, JsonNode declared) {
        List<String> wanted =
                names(declared).stream().filter(names(has)::contains).toList();
        Predicate<String> isOther = name -> !names(declared).contains(name);
        return names(has).stream().filter(wanted::contains).toList().equals(wanted)
                && names(has).stream()
                        .filter(isOther)
                        .toList()
                        .equals(names(before).stream().filter(isOther).toList());
    }

    private static List<String> names(JsonNode mappings) {
        return mappings.path(TEMPLATES)
                .valueStream()
                .map(template -> template.fieldNames().next())
                .toList();
    }
}
