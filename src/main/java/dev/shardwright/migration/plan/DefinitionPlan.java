package dev.shardwright.migration.plan;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.definition.Definition.Kind;
import dev.shardwright.base.elasticsearch.definition.MatchingTemplates;
import dev.shardwright.base.elasticsearch.selection.Expressions;
import dev.shardwright.base.kubernetes.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which definitions are created on the target, and which ones the user must look at. A definition that the
 * target has is never replaced.
 */
public final class DefinitionPlan {
    /** The definitions of one cluster. */
    public interface Catalog {
        /** All of a kind that is copied, by name; empty if the cluster does not offer this kind. */
        Optional<Map<String, JsonNode>> all(Kind kind);

        Optional<JsonNode> find(Definition definition);
    }

    private static final int MOST_ADVICE = 3;
    private static final String CLASH =
            "cannot be copied, because a template of the target has its name or its patterns";

    private final Catalog source;
    private final Catalog target;
    private final List<String> skipped;
    private final Migration migration;
    private final IgnoredSettings ignored;
    private final Set<Definition> visited = new HashSet<>();
    /** The templates of the source that cannot be copied, because one of the target has their name or their patterns. */
    private final Set<Definition> displaced = new HashSet<>();

    private final Map<Definition, JsonNode> missing = new LinkedHashMap<>();
    private final Map<Definition, JsonNode> used = new LinkedHashMap<>();
    private final Map<Definition, String> problems = new LinkedHashMap<>();
    private final List<Remedy> remedies = new ArrayList<>();
    private OwnTemplates ownTemplates;
    private int adviceGiven;

    /**
     * Creates an empty plan.
     *
     * @param skipped the patterns of spec.definitions.skip
     */
    public DefinitionPlan(Catalog source, Catalog target, List<String> skipped, Migration migration) {
        this.source = source;
        this.target = target;
        this.skipped = skipped;
        this.migration = migration;
        this.ignored = IgnoredSettings.of(migration.getSpec());
    }

    /** What must be created, in an order in which each definition follows those that it names. */
    public Map<Definition, JsonNode> missing() {
        return missing;
    }

    /** All definitions that the indices use on the target when the missing ones are there. */
    public Map<Definition, JsonNode> used() {
        return used;
    }

    /** What the user must correct or skip, and why. */
    public Map<Definition, String> problems() {
        return problems;
    }

    /** The commands that the problems name. */
    public List<Remedy> remedies() {
        return remedies;
    }

    /** Whether the user skips all definitions of a kind, so that they need not be read. */
    public boolean skipsAll(Kind kind) {
        return isSkipped(kind.named("*"));
    }

    private boolean isSkipped(Definition definition) {
        return skipped.stream().anyMatch(pattern -> Wildcards.match(pattern, definition.toString()));
    }

    /**
     * Adds the templates for the next indices of these series, or for these data streams.
     *
     * @param streams those of the names that are data streams
     */
    public void addTemplatesFor(List<String> names, Set<String> streams) {
        Map<String, List<Definition>> onSource = new LinkedHashMap<>();
        names.forEach(name -> onSource.put(name, TemplateRule.applied(kind -> all(source, kind), name)));
        onSource.values().forEach(templates -> templates.forEach(this::add));
        // What the next indices get decides about these, under whatever name the target has it.
        onSource.values().stream()
                .flatMap(List::stream)
                .filter(displaced::contains)
                .forEach(problems::remove);
        Map<String, JsonNode> after = templatesAfter(Kind.IndexTemplate);
        Map<Series, List<String>> groups = new LinkedHashMap<>();
        onSource.forEach((name, before) -> {
            Optional<Definition> applied = MatchingTemplates.winner(after, name).map(Kind.IndexTemplate::named);
            groups.computeIfAbsent(new Series(before, applied, streams.contains(name)), first -> new ArrayList<>())
                    .add(name);
        });
        groups.forEach(this::compareNext);
    }

    /** The names to which the same templates apply. */
    private record Series(List<Definition> onSource, Optional<Definition> onTarget, boolean isStream) {}

    private void compareNext(Series series, List<String> names) {
        Optional<Definition> ofSource = series.onSource().stream()
                .filter(template -> template.kind() == Kind.IndexTemplate)
                .findFirst();
        Optional<Definition> notCopied =
                series.onSource().stream().filter(displaced::contains).findFirst();
        if ((series.onTarget().isEmpty() && notCopied.isEmpty())
                || Stream.concat(ofSource.stream(), series.onTarget().stream()).anyMatch(this::isSkipped)) {
            return;
        }
        Definition template = series.onTarget().or(() -> notCopied).orElseThrow();
        boolean isSame = series.onTarget().equals(ofSource) && notCopied.isEmpty();
        if (isSame && !DefinitionContent.isManaged(onTarget(template).orElseThrow())) {
            return; // It was compared as a definition, and so was all that it names.
        }
        NextIndex next = NextIndex.of(
                series.onSource().stream().filter(one -> !isSkipped(one)).toList(), this::onSource);
        NextIndex wanted = series.isStream() ? next.asStream() : next;
        List<Definition> applied = TemplateRule.applied(this::templatesAfter, names.getFirst());
        NextIndexRule rule = new NextIndexRule(wanted, NextIndex.of(applied, this::onTarget));
        List<String> consequences = isSame ? rule.refusedWritesAndDeletions() : rule.consequences();
        if (consequences.isEmpty()) {
            return;
        }
        String example = names.getFirst().replace("*", "example");
        List<String> patterns = names.stream()
                .map(name -> series.isStream() ? name : OwnTemplates.series(name))
                .distinct()
                .toList();
        String cause = series.onTarget().isEmpty()
                ? CLASH + ". So a new index such as " + example + " does not get it there"
                : "applies to new indices such as " + example + " on the target";
        addSeriesProblem(template, cause + ": " + String.join("; ", consequences), patterns, wanted, series.onSource());
    }

    private void addSeriesProblem(
            Definition template, String harm, List<String> patterns, NextIndex wanted, List<Definition> ofSource) {
        // The next check names further series, so that the message stays readable.
        if (adviceGiven++ >= MOST_ADVICE) {
            problems.putIfAbsent(template, harm);
            return;
        }
        if (ownTemplates == null) {
            ownTemplates = new OwnTemplates(migration, templatesAfter(Kind.IndexTemplate));
        }
        long priority =
                onTarget(template).map(found -> found.path("priority").asLong()).orElse(0L);
        Message advice = ownTemplates.advice(patterns, priority, wanted, ofSource);
        remedies.addAll(advice.remedies());
        problems.merge(template, harm + ". " + advice.text(), (earlier, next) -> earlier + ". It also " + next);
    }

    private Optional<JsonNode> onSource(Definition definition) {
        return Optional.ofNullable(all(source, definition.kind()).get(definition.name()))
                .map(content -> ignored.removeFrom(definition.kind(), content));
    }

    /** The definition that the target has when the missing ones are created. */
    private Optional<JsonNode> onTarget(Definition definition) {
        return Optional.ofNullable(
                missing.getOrDefault(definition, all(target, definition.kind()).get(definition.name())));
    }

    /** Names that these patterns select, and for which the source has a template. */
    public List<String> futureNames(Expressions selected) {
        return Stream.of(Kind.IndexTemplate, Kind.LegacyTemplate)
                .flatMap(kind -> TemplateRule.futureNames(all(source, kind), selected).stream())
                .toList();
    }

    /**
     * Adds a problem unless a template for plain indices matches the new name of an index that rolls over. After a
     * rollover, the next index has a name like the new one.
     */
    public void addRenamedSeries(String name, String newName) {
        List<Definition> ofSource = TemplateRule.applied(kind -> all(source, kind), name);
        List<Definition> applied = TemplateRule.applied(this::templatesAfter, newName);
        if (!applied.isEmpty()) {
            Definition winner = applied.getFirst();
            if (onTarget(winner).orElseThrow().has("data_stream")
                    && !isSkipped(winner)
                    && !problems.containsKey(winner)) {
                addSeriesProblem(
                        winner,
                        "applies to new indices such as " + newName + " on the target: it makes data streams, so the"
                                + " next rollover fails",
                        List.of(OwnTemplates.series(newName)),
                        NextIndex.of(ofSource, this::onSource),
                        ofSource);
            }
            return;
        }
        Optional<Definition> template = ofSource.stream().findFirst();
        if (template.isPresent() && !isSkipped(template.get())) {
            problems.putIfAbsent(
                    template.get(),
                    "does not match " + newName
                            + ", which rolls over, so the next index gets no mappings and no policy:"
                            + " create a template for the new names on the target");
        }
    }

    private Map<String, JsonNode> templatesAfter(Kind kind) {
        Map<String, JsonNode> after = new TreeMap<>(all(target, kind));
        missing.forEach((definition, content) -> {
            if (definition.kind() == kind) {
                after.put(definition.name(), content);
            }
        });
        return after;
    }

    private Map<String, JsonNode> all(Catalog cluster, Kind kind) {
        return skipsAll(kind) ? Map.of() : cluster.all(kind).orElse(Map.of());
    }

    /** Adds a definition that the user has named. Unlike an index, a user cannot name one that does not exist. */
    public void include(Definition definition) {
        add(definition);
        if (!isSkipped(definition) && !used.containsKey(definition)) {
            problems.putIfAbsent(definition, "is in spec.definitions.include, but the source does not have it");
        }
    }

    /** Adds what a setting of an index names. A policy that only the target has would begin to delete the index. */
    public void addOfIndex(Definition definition) {
        add(definition);
        if (definition.kind() == Kind.LifecyclePolicy && onSource(definition).isEmpty()) {
            onTarget(definition)
                    .flatMap(DefinitionContent::expiry)
                    .ifPresent(age -> addProblem(
                            definition,
                            "is named by indices and exists only on the target, where it deletes them after " + age
                                    + ": remove " + DefinitionContent.POLICY + " from them on the source"));
        }
    }

    /** Adds a definition, and all that it names. */
    public void add(Definition definition) {
        Kind kind = definition.kind();
        if (skipsAll(kind) || !visited.add(definition)) {
            return;
        }
        if (kind == Kind.Pipeline && definition.name().contains("*")) {
            addMatchingPipelines(definition.name());
        } else if (kind == Kind.IsmPolicy) {
            addProblem(
                    definition,
                    "cannot be copied, so its indices neither roll over nor expire on the target: give them a policy"
                            + " there after the switch");
        } else if (isSkipped(definition)) {
            if (kind.isCopied()) {
                target.find(definition).ifPresent(content -> use(definition, content));
            }
        } else {
            compare(definition, source.find(definition).map(content -> ignored.removeFrom(kind, content)));
        }
    }

    /**
     * Adds each pipeline of the user that matches a pattern. The documents decide which pipeline runs, so all of these
     * are needed.
     */
    private void addMatchingPipelines(String pattern) {
        all(source, Kind.Pipeline).forEach((name, content) -> {
            if (Wildcards.match(pattern, name) && !(pattern.equals("*") && DefinitionContent.isManaged(content))) {
                add(Kind.Pipeline.named(name));
            }
        });
    }

    private void compare(Definition definition, Optional<JsonNode> wanted) {
        Kind kind = definition.kind();
        if (wanted.isEmpty()) {
            // Otherwise the source works without it, for example without an optional pipeline.
            if (kind == Kind.ComponentTemplate && source.all(kind).isEmpty()) {
                Optional<JsonNode> onTarget = target.find(definition);
                if (onTarget.isPresent()) {
                    use(definition, onTarget.get());
                } else {
                    addProblem(definition, "cannot be read on the source: create it on the target");
                }
            }
            return;
        }
        Optional<JsonNode> found = target.find(definition);
        if (found.isPresent()) {
            boolean accepted = isAccepted(kind, wanted.get(), found.get());
            if (!accepted) {
                addProblem(definition, difference(kind, wanted.get(), found.get()));
            }
            if (!accepted && kind == Kind.IndexTemplate && DefinitionContent.isManaged(found.get())) {
                displaced.add(definition);
            }
            use(definition, accepted ? found.get() : wanted.get());
        } else if (!kind.isCopied()) {
            addProblem(definition, "is missing on the target, and cannot be copied: create it there");
        } else if (target.all(kind).isEmpty()) {
            addProblem(definition, "cannot be copied, because the target does not support this kind");
        } else if (kind == Kind.LegacyTemplate
                && TemplateRule.isRefused(wanted.get(), all(target, Kind.IndexTemplate))) {
            use(definition, wanted.get());
            displaced.add(definition);
            addProblem(definition, CLASH + ": create an index template with its content there");
        } else {
            use(definition, wanted.get());
            missing.put(definition, wanted.get());
        }
    }

    /**
     * The message for a definition that differs on the target, with the way out. A built-in one needs another name,
     * because Elasticsearch creates its own definitions again after a deletion, and most of them after an upgrade.
     */
    private static String difference(Kind kind, JsonNode wanted, JsonNode found) {
        Optional<String> expiry = kind == Kind.LifecyclePolicy ? DefinitionContent.expiry(found) : Optional.empty();
        String differs = "differs on the target";
        if (expiry.isPresent() && !expiry.equals(DefinitionContent.expiry(wanted))) {
            differs += ", where it deletes indices after " + expiry.get();
        } else if (found.has("data_stream") && !wanted.has("data_stream")) {
            differs += ", where it makes data streams, which refuse ordinary writes";
        }
        if (DefinitionContent.isManaged(found)) {
            return differs + ". It is built in there: on the source, store it under another name, and use that name";
        }
        return differs + ": make it the same" + (kind.isCopied() ? ", or delete it there" : "")
                + ". This also affects what else uses it on the target";
    }

    /**
     * Whether the definition of the target may stand for that of the source. Built-in templates and pipelines may
     * differ, because each version has its own. A policy must always agree: users edit the built-in ones, and another
     * one could delete indices earlier.
     */
    private boolean isAccepted(Kind kind, JsonNode wanted, JsonNode found) {
        return DefinitionContent.agree(kind, wanted, ignored.removeFrom(kind, found))
                || (kind != Kind.LifecyclePolicy
                        && DefinitionContent.isManaged(wanted)
                        && DefinitionContent.isManaged(found));
    }

    private void use(Definition definition, JsonNode content) {
        used.put(definition, content);
        DefinitionContent.references(definition.kind(), content).forEach(this::add);
    }

    private void addProblem(Definition definition, String why) {
        if (!isSkipped(definition)) {
            problems.put(definition, why);
        }
    }
}
