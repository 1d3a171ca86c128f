package dev.shardwright.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.definition.Definition.Kind;
import dev.shardwright.base.elasticsearch.definition.MatchingTemplates;
import dev.shardwright.base.elasticsearch.selection.Expressions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Which templates a server applies to a new index or data stream. */
public final class TemplateRule {
    private TemplateRule() {}

    /** The index template that applies, or else the legacy templates, each after those that it overrides. */
    static List<Definition> applied(Function<Kind, Map<String, JsonNode>> templates, String index) {
        Optional<String> template = MatchingTemplates.winner(templates.apply(Kind.IndexTemplate), index);
        if (template.isPresent()) {
            return List.of(Kind.IndexTemplate.named(template.get()));
        }
        Map<String, JsonNode> legacy = templates.apply(Kind.LegacyTemplate);
        return MatchingTemplates.all(legacy, index).stream()
                .sorted(Comparator.comparingLong(
                        name -> legacy.get(name).path("order").asLong()))
                .map(Kind.LegacyTemplate::named)
                .toList();
    }

    /**
     * Whether the server would refuse this new legacy template. It does if the patterns overlap those of an index
     * template, unless the legacy one matches all names.
     */
    static boolean isRefused(JsonNode legacy, Map<String, JsonNode> indexTemplates) {
        List<String> patterns = patterns(legacy).toList();
        return !patterns.contains("*")
                && indexTemplates.values().stream()
                        .flatMap(TemplateRule::patterns)
                        .anyMatch(other -> patterns.stream().anyMatch(own -> Wildcards.inBoth(own, other, "x")
                                .isPresent()));
    }

    private static Stream<String> patterns(JsonNode template) {
        return template.path("index_patterns").valueStream().map(JsonNode::asText);
    }

    /**
     * For each template of a user, a name that it matches and that these patterns would select, although no such index may
     * exist today. It has * where any characters can be. An exclusion does not count for the template of a data stream: without it, the first write to the
     * target would create a plain index.
     */
    static List<String> futureNames(Map<String, JsonNode> templates, Expressions selected) {
        List<String> patterns = selected.list().stream()
                .filter(entry -> !entry.startsWith("-") && entry.contains("*"))
                .toList();
        List<String> names = new ArrayList<>();
        templates.forEach((name, template) -> {
            if (DefinitionContent.isBuiltIn(name, template)) {
                return;
            }
            Expressions counting = template.has("data_stream") ? new Expressions(patterns) : selected;
            for (JsonNode own : template.path("index_patterns")) {
                patterns.stream()
                        .flatMap(pattern -> Wildcards.inBoth(pattern, own.asText(), "*").stream())
                        .filter(index -> counting.selects(index, index.startsWith(".")))
                        .forEach(names::add);
            }
        });
        return names;
    }
}
