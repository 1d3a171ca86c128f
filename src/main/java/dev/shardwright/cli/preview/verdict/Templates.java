package dev.shardwright.cli.preview.verdict;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.util.Json;
import dev.shardwright.content.plan.objects.Bodies;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** What all ClusterContents of a cluster declare: which template a new index gets, and when it is deleted. */
record Templates(ObjectNode declared) {
    private static final String NEVER = "999999999y";

    /**
     * @param age at which an index is deleted. If that is not known, a text that names what it depends on
     * @param terms from when the age counts, and for what the deletion waits
     */
    private record Expiry(String age, String terms) {
        boolean isNotBefore(Expiry old) {
            return equals(old) || age.equals(NEVER) || (terms.equals(old.terms) && Order.isAtLeast(age, old.age));
        }
    }

    /** @param specs an object of a later one replaces that of an earlier one */
    static Templates of(Stream<JsonNode> specs) {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        specs.filter(spec -> !spec.path("dryRun").asBoolean())
                .flatMap(JsonNode::propertyStream)
                .forEach(section -> section.getValue().forEachEntry(all.withObjectProperty(section.getKey())::set));
        return new Templates(all);
    }

    /** Whether an index that this template matches, or has matched, is deleted earlier. */
    boolean expiresSooner(Templates old, String template) {
        return names(old, template).anyMatch(name -> Order.isLess(expiry(name).age, old.expiry(name).age));
    }

    /** Whether each index stays as long, and keeps its template unless this one is more specific. */
    boolean takesNothing(Templates old, String template) {
        return names(old, template).allMatch(name -> {
            String earlier = old.winner(name);
            boolean isSpecific = patterns(template).contains(name)
                    && !name.startsWith("*")
                    && !old.patterns(earlier).contains(name);
            return (winner(name).equals(earlier) || (winner(name).equals(template) && isSpecific))
                    && expiry(name).isNotBefore(old.expiry(name));
        });
    }

    /** The patterns of a template and their overlaps with others. Each stands for the names that it matches. */
    private Stream<String> names(Templates old, String template) {
        return Stream.concat(old.patterns(template).stream(), patterns(template).stream())
                .flatMap(own ->
                        templates().flatMap(other -> patterns(other).stream()).flatMap(other -> overlaps(own, other)))
                .distinct();
    }

    private static Stream<String> overlaps(String own, String other) {
        Stream<String> both = Stream.of(own, other, own + other, other + own, own + other + own, other + own + other)
                .filter(name -> Wildcards.match(own, name) && Wildcards.match(other, name));
        return Stream.concat(Stream.of(own), both.limit(1));
    }

    /** Elasticsearch refuses a second template of the same priority. The result is then the name of neither. */
    private String winner(String index) {
        TreeMap<Long, String> byPriority = new TreeMap<>(Map.of(-1L, ""));
        templates()
                .filter(name -> patterns(name).stream().anyMatch(pattern -> Wildcards.match(pattern, index)))
                .forEach(name -> byPriority.merge(body(name).path("priority").asLong(), name, (a, b) -> a + "," + b));
        return byPriority.lastEntry().getValue();
    }

    private Expiry expiry(String index) {
        JsonNode template = body(winner(index));
        Map<String, JsonNode> values = new HashMap<>();
        for (String name : Json.texts(template.path("composed_of"))) {
            if (!declared.path("componentTemplates").has(name)) {
                return new Expiry("components " + template.path("composed_of"), "" + template.at("/template/settings"));
            }
            addValues(declared.path("componentTemplates").path(name), values);
        }
        addValues(template, values);
        String retention =
                values.getOrDefault("data_retention", declared.nullNode()).asText(NEVER);
        String name =
                values.getOrDefault("index.lifecycle.name", declared.nullNode()).asText(null);
        JsonNode phases = declared.path("lifecyclePolicies").path(name).findPath("phases");
        if (name == null || phases.isMissingNode() || !retention.equals(NEVER)) {
            return new Expiry(name == null ? retention : "policy " + name + " or " + retention, "");
        }
        String age = phases.has("delete") ? phases.at("/delete/min_age").asText("0d") : NEVER;
        return new Expiry(age, phases.at("/hot/actions/rollover") + " " + phases.at("/delete/actions"));
    }

    private static void addValues(JsonNode body, Map<String, JsonNode> values) {
        values.putAll(Bodies.indexSettings(body.at("/template/settings")));
        body.at("/template/lifecycle").forEachEntry(values::put);
    }

    private Stream<String> templates() {
        return declared.path("indexTemplates").propertyStream().map(Map.Entry::getKey);
    }

    private List<String> patterns(String template) {
        return Json.texts(body(template).path("index_patterns"));
    }

    private JsonNode body(String template) {
        return declared.path("indexTemplates").path(template);
    }
}
