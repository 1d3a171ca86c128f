package dev.shardwright.base.elasticsearch.definition;

import static dev.shardwright.base.elasticsearch.answer.MalformedAnswerException.require;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.layout.ModernAnalysis;
import dev.shardwright.base.elasticsearch.layout.ModernMappings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Reads the answers about definitions into a form that is the same for all versions. */
final class DefinitionJson {
    /** Servers since 9.2 add these, and refuse a definition that has them. */
    private static final List<String> DATES =
            List.of("created_date", "created_date_millis", "modified_date", "modified_date_millis");

    private DefinitionJson() {}

    static boolean hasNodes(ObjectNode answer) {
        JsonNode total = answer.at("/_nodes/total");
        require(total.isInt(), "_nodes.total is missing");
        return total.intValue() > 0;
    }

    /** The definitions in the answer for a kind that is copied. */
    static Map<String, JsonNode> all(Definition.Kind kind, ObjectNode answer) {
        Map<String, JsonNode> all = new TreeMap<>();
        if (kind == Definition.Kind.IndexTemplate || kind == Definition.Kind.ComponentTemplate) {
            String field = kind == Definition.Kind.IndexTemplate ? "index_template" : "component_template";
            for (JsonNode entry : list(answer, field + "s")) {
                require(entry.path("name").isTextual(), "a template has no name");
                all.put(entry.path("name").textValue(), content(kind, entry.path(field)));
            }
        } else {
            answer.properties()
                    .forEach(entry -> all.put(
                            entry.getKey(),
                            content(
                                    kind,
                                    kind == Definition.Kind.LifecyclePolicy
                                            ? entry.getValue().path("policy")
                                            : entry.getValue())));
        }
        return all;
    }

    private static ObjectNode content(Definition.Kind kind, JsonNode stored) {
        ObjectNode content = object(stored).remove(DATES);
        switch (kind) {
            case LegacyTemplate -> {
                normalizeTemplate(content);
                removeOldForms(content);
            }
            case IndexTemplate, ComponentTemplate -> {
                require(
                        kind == Definition.Kind.ComponentTemplate
                                || content.path("index_patterns").isArray(),
                        "an index template has no patterns");
                if (content.get("template") instanceof ObjectNode template) {
                    normalizeTemplate(template);
                }
                if (content.get("data_stream") instanceof ObjectNode stream) {
                    stream.properties().removeIf(DefinitionJson::isDefaultOfStreams);
                }
            }
            case LifecyclePolicy -> content.path("phases").forEach(DefinitionJson::removeDefaults);
            default -> {}
        }
        return content;
    }

    /** Version 5 has one pattern in another field. Before version 7, the mappings are below the names of their types. */
    private static void removeOldForms(ObjectNode template) {
        if (template.path("template").isTextual()) {
            JsonNode pattern = template.remove("template");
            template.putArray("index_patterns").add(pattern);
        }
        if (template.get("mappings") instanceof ObjectNode typed && ModernMappings.hasTypes(typed)) {
            ObjectNode merged = ModernMappings.merged(typed, ModernMappings.typesOf(typed));
            template.set("mappings", ModernMappings.ofOldTemplate(merged).mappings());
            if (template.get("settings") instanceof ObjectNode settings) {
                template.set("settings", ModernAnalysis.of(settings));
            }
        }
    }

    private static boolean isDefaultOfStreams(Map.Entry<String, JsonNode> option) {
        JsonNode value = option.getValue();
        return (value.isBoolean() && !value.booleanValue())
                || (option.getKey().equals("timestamp_field")
                        && value.path("name").asText().equals("@timestamp"));
    }

    /** Later versions show options that earlier ones do not know. */
    private static void removeDefaults(JsonNode phase) {
        if (phase.at("/actions/shrink") instanceof ObjectNode shrink
                && !shrink.path("allow_write_after_shrink").asBoolean()) {
            shrink.remove("allow_write_after_shrink");
        }
        if (phase.at("/actions/delete") instanceof ObjectNode delete
                && delete.path("delete_searchable_snapshot").asBoolean(true)) {
            delete.remove("delete_searchable_snapshot");
        }
    }

    private static void normalizeTemplate(ObjectNode template) {
        if (template.get("settings") instanceof ObjectNode nested) {
            flatten("", nested, template.putObject("settings"));
        }
    }

    /** Lists and nulls stay as they are, because the settings are sent to another server. */
    private static void flatten(String prefix, JsonNode nested, ObjectNode flat) {
        for (Map.Entry<String, JsonNode> setting : nested.properties()) {
            if (setting.getValue().isObject()) {
                flatten(prefix + setting.getKey() + ".", setting.getValue(), flat);
            } else {
                flat.set(prefix + setting.getKey(), setting.getValue());
            }
        }
    }

    /** The part of a definition that two clusters must agree on. It has no generated IDs and no credentials. */
    static Optional<JsonNode> one(Definition definition, ObjectNode answer) {
        return switch (definition.kind()) {
            case StoredScript -> Optional.of(object(answer.path("script")).retain("lang", "source"));
            case SearchPipeline ->
                Optional.of(object(answer.path(definition.name())).remove(DATES));
            case SynonymSet -> {
                ObjectNode set = JsonNodeFactory.instance.objectNode();
                ArrayNode rules =
                        set.put("count", answer.path("count").asLong()).putArray("rules");
                list(answer, "synonyms_set").stream()
                        .map(rule -> rule.path("synonyms").asText())
                        .sorted()
                        .forEach(rules::add);
                yield Optional.of(set);
            }
            case EnrichPolicy ->
                list(answer, "policies").stream().findFirst().map(policy -> {
                    ObjectNode config = object(policy.path("config"));
                    config.forEach(type -> object(type).remove("elasticsearch_version"));
                    return config;
                });
            case InferenceEndpoint ->
                list(answer, answer.has("models") ? "models" : "endpoints").stream()
                        .findFirst()
                        .map(endpoint -> JsonNodeFactory.instance
                                .objectNode()
                                .put("task_type", endpoint.path("task_type").asText())
                                .put("service", endpoint.path("service").asText())
                                .put(
                                        "model",
                                        endpoint.at("/service_settings/model_id")
                                                .asText()));
            case TrainedModel ->
                list(answer, "trained_model_configs").stream()
                        .findFirst()
                        .map(model -> JsonNodeFactory.instance.objectNode());
            default -> throw new IllegalArgumentException(definition + " is not read by its name");
        };
    }

    private static List<JsonNode> list(JsonNode answer, String field) {
        require(answer.path(field).isArray(), field + " is missing");
        return answer.path(field).valueStream().toList();
    }

    private static ObjectNode object(JsonNode json) {
        require(json.isObject(), "the content of a definition is missing");
        return (ObjectNode) json;
    }
}
