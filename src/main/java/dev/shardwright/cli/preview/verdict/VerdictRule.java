package dev.shardwright.cli.preview.verdict;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.cli.preview.Loss;
import dev.shardwright.cli.preview.ResourceId;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.ResourceReportBuilder;
import dev.shardwright.cli.preview.outlook.RetentionPreview;
import dev.shardwright.cli.preview.schema.Kinds;
import dev.shardwright.cli.preview.schema.RuleCheck;
import dev.shardwright.cli.preview.schema.SpecField;
import dev.shardwright.cluster.resources.revision.PodChanges;
import dev.shardwright.cluster.resources.revision.PodInputs;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides by verdicts.yaml whether each change of one resource is harmless, a loss, or not judged.
 *
 * @param before our resources as they are stored. A verdict can depend on others in the namespace
 */
public record VerdictRule(ResourceId id, Map<ResourceId, JsonNode> before, Map<ResourceId, JsonNode> after) {
    private static final JsonNode TABLE = Kinds.document("/dev/shardwright/command-line/verdicts.yaml");
    private static final JsonNode UNSET = MissingNode.getInstance();
    private static final Map<String, Predicate<String>> PATTERNS = new ConcurrentHashMap<>();

    /** Adds the verdicts to a report that has the changes of the pods. */
    public ResourceReport addTo(ResourceReport planned) {
        ResourceReportBuilder report = ResourceReportBuilder.builder(planned);
        JsonNode old = before.getOrDefault(id, UNSET);
        JsonNode now = after.getOrDefault(id, UNSET);
        for (SpecField field : SpecField.ofResource(id.kind(), old, now)) {
            if (planned.problems().isEmpty() && (field.name().isEmpty() || (old.isObject() && now.isObject()))) {
                judge(field, report);
            }
        }
        return report.build();
    }

    private void judge(SpecField field, ResourceReportBuilder report) {
        List<JsonNode> rules = TABLE.get("rules")
                .valueStream()
                .filter(rule -> rule.get("edits").valueStream().anyMatch(edit -> matches(edit, field)))
                .toList();
        if (rules.isEmpty() && !field.parts().isEmpty()) {
            field.parts().forEach(part -> judge(part, report));
            return;
        }
        JsonNode first = rules.isEmpty() ? UNSET : rules.getFirst();
        boolean isImplied = field.schema().has("default") && is("same", field);
        if ((first.has("planned") && !report.pools().isEmpty()) || isImplied) {
            return;
        }
        if (before.containsKey(id) && after.containsKey(id)) {
            report.addFields(text(field, UNSET));
        }
        if (first.has("loses")) {
            rules.stream()
                    .filter(rule -> rule.has("loses"))
                    .forEach(rule -> report.addLosses(
                            new Loss(Loss.Of.valueOf(rule.get("loses").asText()), text(field, rule.get("because")))));
        } else if (!first.has("harmless")) {
            report.addNotJudged(text(field, first.path("notJudged")));
        } else if (report.change() != ResourceReport.Change.UNKNOWN) {
            report.addHarmless(text(field, first.get("harmless")));
        }
    }

    private boolean matches(JsonNode edit, SpecField field) {
        return fits(edit.path("of").asText("*"), id.kind())
                && fits(edit.path("field").asText(), field.name())
                && (!edit.has("is") || edit.get("is").valueStream().anyMatch(word -> is(word.asText(), field)))
                && (!edit.has("if") || holds(edit.get("if"), field))
                && !(edit.has("unless") && holds(edit.get("unless"), field));
    }

    private boolean is(String direction, SpecField field) {
        if (direction.contains("+")) {
            return Stream.of(direction.split("[+]", -1)).allMatch(part -> is(part, field));
        }
        JsonNode old = orDefault(field, field.before());
        JsonNode now = orDefault(field, field.after());
        boolean hasAll = Order.covers(field.name(), now, old);
        boolean hadAll = Order.covers(field.name(), old, now);
        String object = field.path().replaceFirst("(?s).*?\\[(.*?)](\\[.*)?$", "$1");
        return switch (direction) {
            case "same" ->
                old.toString().equals(now.toString())
                        || (hasAll
                                && hadAll
                                && field.schema().has("items")
                                && old.path(0).isTextual());
            case "added" -> old.isMissingNode();
            case "removed" -> now.isMissingNode();
            case "raised" -> Order.isAtLeast(now.asText(), old.asText());
            case "lowered" -> Order.isLess(now.asText(), old.asText());
            case "extended" -> hasAll;
            case "reduced" -> hadAll && !hasAll;
            case "ungranted" -> hasAll && !knowsGrants();
            case "longerGaps" -> RetentionPreview.hasLongerGaps(old.asText(), now.asText());
            case "shorterHistory" -> history(after) < history(before);
            case "sameHistory" -> history(after) >= history(before);
            case "expiresSooner" -> templates(after).expiresSooner(templates(before), object);
            case "takesNothing" -> templates(after).takesNothing(templates(before), object);
            default -> throw new IllegalStateException("verdicts.yaml has the unknown direction " + direction);
        };
    }

    /**
     * Evaluates a CEL condition of the table for a changed field. In the condition, edit.scheduled has the repositories
     * of the active schedules, and edit.key the last key.
     */
    private boolean holds(JsonNode condition, SpecField field) {
        ObjectNode edit = JsonNodeFactory.instance.objectNode().put("resource", id.name());
        edit.put("key", field.path().replaceFirst("(?s).*\\[(.*)]", "$1")).put("text", "" + field.after());
        edit.put("path", field.path()).setAll(Map.of("old", field.before(), "value", field.after()));
        specs("IndexLifecycle", before).forEach(edit.putArray("oldLifecycles")::add);
        specs("SnapshotSchedule", after).forEach(edit.putArray("schedules")::add);
        specs("SnapshotSchedule", after)
                .filter(schedule -> !schedule.path("suspend").asBoolean())
                .map(schedule -> schedule.at("/template/spec/repositoryRef/name"))
                .forEach(edit.putArray("scheduled")::add);
        return RuleCheck.holds(condition.asText(), Map.of("self", spec(after), "oldSelf", spec(before), "edit", edit));
    }

    /** Whether an ElasticUser needs no grant, or its cluster is known, so that a missing grant is a problem. */
    private boolean knowsGrants() {
        String name = spec(after).at("/clusterRef/name").asText();
        String namespace = spec(after).at("/clusterRef/namespace").asText(id.namespace());
        return namespace.equals(id.namespace())
                || (!id.namespace().isEmpty() && after.containsKey(new ResourceId("ElasticCluster", namespace, name)));
    }

    /** How many minutes the snapshots reach back that retention keeps. */
    private long history(Map<ResourceId, JsonNode> side) {
        int count = spec(side).at("/retention/maxCount").asInt();
        long interval =
                RetentionPreview.minutesPerRun(spec(side).path("schedule").asText());
        long age = Order.minutes(spec(side).at("/retention/maxAge").asText());
        long least = spec(side).at("/retention/minCount").asInt() * interval;
        return Math.max(least, count == 0 ? age : Math.min(age, count * interval));
    }

    /**
     * Returns the templates that the cluster has on one side of the change, with the built-in ones. The old specs
     * always count too: an object that leaves a spec stays in the cluster, or its deletion is a loss by itself.
     */
    private Templates templates(Map<ResourceId, JsonNode> side) {
        Stream<JsonNode> specs = Stream.concat(specs(id.kind(), before), specs(id.kind(), side))
                .filter(spec -> Stream.of("/clusterRef", "/external/url")
                        .allMatch(cluster -> spec.at(cluster).equals(spec(after).at(cluster))));
        return Templates.of(Stream.concat(Stream.of(TABLE.get("builtIn")), specs));
    }

    private Stream<JsonNode> specs(String kind, Map<ResourceId, JsonNode> side) {
        return side.keySet().stream()
                .filter(other -> other.kind().equals(kind) && other.namespace().equals(id.namespace()))
                .map(other -> side.get(other).path("spec"));
    }

    private JsonNode spec(Map<ResourceId, JsonNode> side) {
        return side.getOrDefault(id, UNSET).path("spec");
    }

    /**
     * Returns the value, or the default of the field if it is not set. An empty list gets the default too, because the
     * operator reads it as an unset one.
     */
    private static JsonNode orDefault(SpecField field, JsonNode value) {
        if (!value.isMissingNode() && !(field.schema().has("items") && value.isEmpty())) {
            return value;
        }
        return TABLE.get("defaults")
                .propertyStream()
                .filter(entry -> fits(entry.getKey(), field.name()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElse(field.schema().path("default"));
    }

    private static boolean fits(String pattern, String name) {
        return PATTERNS.computeIfAbsent(pattern, VerdictRule::compile).test(name);
    }

    private static Predicate<String> compile(String pattern) {
        String expanded = pattern.replace("POD_FIELD", "(" + String.join("|", PodInputs.POOL_FIELDS) + ")");
        return Pattern.compile(expanded.replace(".", "[.]").replace("*", ".*")).asMatchPredicate();
    }

    /**
     * Describes the change of a field, with the reason of its rule. The name of the field is passed on only in free
     * content, where it decides whether the value can be a secret.
     */
    private static String text(SpecField field, JsonNode reason) {
        String name = field.schema().isMissingNode() ? field.name() : "";
        String how = field.before().isMissingNode() ? "added" : field.after().isMissingNode() ? "removed" : "changed";
        String change = PodChanges.described(field.path(), name, field.before(), field.after())
                .text()
                .replaceFirst(": changed$", ": " + how);
        String object = field.path().replaceFirst("(?s).*?\\[(.*?)].*", "$1");
        String why = reason.asText()
                .replace("NEXT_NAME", IndexBodies.nameAfter(object))
                .replace("OWN_NAME", object);
        return why.isEmpty() ? change : change + " (" + why + ")";
    }
}
