package dev.shardwright.content.plan.effect;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.content.plan.objects.Section;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds bodies that have the form of another request, or of an answer. Each version of Elasticsearch refuses them. */
public final class BodyFormRule {
    private static final List<String> BELOW_TEMPLATE = List.of("settings", "mappings", "aliases");
    private static final List<String> OF_ANSWER =
            List.of("index_template", "index_templates", "component_template", "component_templates");

    private BodyFormRule() {}

    public static Optional<String> problem(Section section, JsonNode body) {
        return switch (section) {
            case Templates, Components -> ofAnswer(body).or(() -> ofLegacyTemplate(section, body));
            case Policies ->
                body.has("policy")
                        ? Optional.of("this is the form in which GET _ilm/policy answers: keep only the field policy")
                        : Optional.empty();
            default -> Optional.empty();
        };
    }

    private static Optional<String> ofAnswer(JsonNode body) {
        return OF_ANSWER.stream()
                .filter(body::has)
                .findFirst()
                .map(field -> "this is the form in which a GET answers: keep only the content of "
                        + field.replaceFirst("s$", ""));
    }

    private static Optional<String> ofLegacyTemplate(Section section, JsonNode body) {
        List<String> misplaced = BELOW_TEMPLATE.stream().filter(body::has).toList();
        List<String> steps = new ArrayList<>();
        if (!misplaced.isEmpty()) {
            steps.add("move " + String.join(", ", misplaced) + " below template");
        }
        if (section == Section.Components) {
            Stream.of("order", "index_patterns").filter(body::has).forEach(field -> steps.add("remove " + field));
        } else if (body.has("order")) {
            steps.add("write priority for order. Templates are then not merged: only the one with the highest priority"
                    + " applies");
        }
        return steps.isEmpty()
                ? Optional.empty()
                : Optional.of("this is the legacy form of PUT _template: " + String.join(", and ", steps));
    }
}
