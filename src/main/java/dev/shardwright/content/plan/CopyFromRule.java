package dev.shardwright.content.plan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.content.ContentReason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.elasticsearch.UrlText;
import dev.shardwright.base.elasticsearch.content.AliasedIndex;
import dev.shardwright.base.elasticsearch.content.StoredIndex;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.elasticsearch.layout.IndexBodies;
import dev.shardwright.base.elasticsearch.layout.OriginalIndex;
import dev.shardwright.content.plan.objects.ContentRecord.Entry;
import dev.shardwright.content.plan.objects.Decision;
import dev.shardwright.content.plan.objects.ObjectChange;
import dev.shardwright.content.plan.objects.ObjectFinding;
import dev.shardwright.content.plan.objects.ObjectId;
import dev.shardwright.content.plan.objects.Section;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides about an index with copyFrom, and about the indices that such a copy leaves behind. An alias never moves by
 * itself onto an unfinished copy, or back onto an index that a copy has replaced.
 */
record CopyFromRule(AliasHolders holders) {
    /** A note in the record: the index was declared with copyFrom, and has not been filled yet. */
    private static final String AWAITS_COPY = "awaits copy";

    /** What happens with one index. */
    sealed interface Step {}

    /** {@link IndexRule} decides. */
    private record Ordinary() implements Step {}

    /** A Migration fills it from this index. */
    record Copy(String source) implements Step {}

    private record Decided(Decision decision) implements Step {}

    Decision decide(ObjectId id, JsonNode body, Function<JsonNode, Decision> ordinary) {
        Decision decision =
                switch (step(id, body)) {
                    case Ordinary() -> ordinary.apply(stored(id.name()).isEmpty() ? withAliasesOfSources(body) : body);
                    case Decided(var decided) -> decided;
                    case Copy(var source) ->
                        new CopyProgress(id, body, source, holders.indices())
                                .addedTo(Decision.unchanged(entry(id, body)));
                };
        Decision warned = warning(id, body).map(decision::withWarning).orElse(decision);
        return new RecreatedIndexRule(holders)
                .problem(id)
                .map(warned::withProblem)
                .orElse(warned);
    }

    /** An index that starts empty also gets the free aliases that the spec declares on the indices before it. */
    private JsonNode withAliasesOfSources(JsonNode body) {
        if (CopyFrom.of(body).isEmpty()) {
            return body;
        }
        ObjectNode all = body.deepCopy();
        for (String source : CopyFrom.chain(body, declared()::get)) {
            declared()
                    .getOrDefault(source, MissingNode.getInstance())
                    .path("aliases")
                    .propertyStream()
                    .filter(alias -> holders.all(alias.getKey()).isEmpty())
                    .forEach(alias -> all.withObjectProperty("aliases").putIfAbsent(alias.getKey(), alias.getValue()));
        }
        return all;
    }

    Step step(ObjectId id, JsonNode body) {
        String name = id.name();
        Optional<StoredIndex> index = stored(name);
        Optional<String> unfinished = index.flatMap(found -> found.setting(CopyMarkers.COPY_FROM));
        if (unfinished.isPresent() && aliases(name).contains(CopyMarkers.switchedAlias(name))) {
            return new Copy(unfinished.get());
        }
        if (CopyFrom.sources(declared()).contains(name)) {
            // If the index is gone, a revert must not pass for its deletion by a user.
            return new Decided(
                    index.isPresent()
                            ? Decision.unchanged(holders.owners().own().entry(id))
                            : Decision.FORGET);
        }
        Optional<String> source = CopyFrom.of(body);
        if (source.isPresent()
                && (index.isEmpty() || (unfinished.isPresent() && aliases(name).isEmpty()))) {
            return fill(id, body, source.get());
        }
        Optional<Migration> running = holders.indices().copies().stream()
                .filter(copy -> copy.getSpec().indices().contains(name)
                        || copy.getSpec().newIndex().name().equals(name))
                .findFirst();
        if (running.isPresent()) {
            return refuse(
                    id,
                    body,
                    new ObjectFinding(
                            id,
                            ContentReason.Copying,
                            "Migration " + running.get().getMetadata().getName() + " is ending"));
        }
        if (index.isEmpty()) {
            return absent(id, body);
        }
        if (unfinished.isPresent()) {
            return unfinished(id, body, unfinished.get());
        }
        if (index.get().setting(CopyMarkers.COPY_TO).isPresent()) {
            return replaced(id, body);
        }
        if (source.isPresent() && isUsable(source.get()) && !wasCopied(name, source.get())) {
            return cannotCopy(
                    id,
                    body,
                    "copyFrom fills only an index that the operator creates, and this one exists. Choose a new name, or remove copyFrom");
        }
        if (source.isPresent() && isUsable(source.get()) && hasAliasOf(source.get(), body)) {
            // A person has moved the alias back, and the copy is outdated since.
            return refuse(id, body, AliasReturnRule.held(id, body, holders, source.get()));
        }
        return new Ordinary();
    }

    private boolean hasAliasOf(String index, JsonNode body) {
        return exclusiveAliases(body).stream()
                .anyMatch(alias -> holders.all(alias).equals(List.of(index)));
    }

    private Step fill(ObjectId id, JsonNode body, String named) {
        String source = firstUsable(body);
        boolean wasFilled =
                stored(id.name()).isEmpty() && holders.owners().own().hasApplied(id);
        if (wasFilled && (!isUsable(source) || isReplaced(source))) {
            return new Ordinary();
        }
        if (isReplaced(source)) {
            return cannotCopy(
                    id,
                    body,
                    "%s has taken the place of %s, which lacks the later writes. Name the index that has the aliases in copyFrom"
                            .formatted(successor(source), source));
        }
        for (String alias : exclusiveAliases(body)) {
            List<String> others = holders.others(id.name(), alias);
            if (!others.isEmpty() && !others.contains(source)) {
                return cannotCopy(
                        id,
                        body,
                        "its alias %s is on %s, and not on %s. Set copyFrom: %2$s"
                                .formatted(alias, others.getFirst(), named));
            }
        }
        if (!isUsable(source)) {
            return withoutSource(id, body, source);
        }
        boolean isOfOther = holders.isOfRival(source)
                || holders.indices().copies().stream()
                        .anyMatch(copy -> copy.getSpec().indices().contains(source)
                                && !holders.owners()
                                        .owner()
                                        .endsWith(
                                                "/" + copy.getSpec().newIndex().content()));
        if (isOfOther) {
            return refuse(
                    id,
                    body,
                    new ObjectFinding(
                            id,
                            ContentReason.NameTaken,
                            "another ClusterContent manages " + source + ": declare the copy there"));
        }
        return twin(id.name(), source)
                .<Step>map(other -> cannotCopy(
                        id,
                        body,
                        other + " is a copy of " + source
                                + ", too, and only one can get its aliases. Remove one of them"))
                .orElse(new Copy(source));
    }

    /**
     * Decides about an index whose source is missing or unusable. A cluster that has never had the old index, such as a
     * new one, gets the new index empty.
     */
    private Step withoutSource(ObjectId id, JsonNode body, String source) {
        if (stored(id.name()).isPresent()) {
            return cannotCopy(
                    id,
                    body,
                    "it is an unfinished copy, and " + source + " is gone. Restore " + source
                            + ". Or remove copyFrom, to see how you can use the copy as it is");
        }
        if (holders.indices().otherNames().contains(source)) {
            return cannotCopy(id, body, "copyFrom must name an index, and " + source + " is an alias or a data stream");
        }
        return new Ordinary();
    }

    /**
     * The index to copy from: the first usable one in the chain of copyFrom, or else the one that the body names. So a
     * cluster that has missed some copies of a series begins with the last index that it has.
     */
    private String firstUsable(JsonNode body) {
        List<String> chain = CopyFrom.chain(body, declared()::get);
        return chain.stream().filter(this::isUsable).findFirst().orElse(chain.getFirst());
    }

    /** Another index that waits for the same source. The one that has begun goes on. */
    private Optional<String> twin(String name, String source) {
        Set<String> sources = CopyFrom.sources(declared());
        return stored(name).isPresent()
                ? Optional.empty()
                : declared().keySet().stream()
                        .filter(other -> !other.equals(name) && !sources.contains(other) && !isUsable(other))
                        .filter(other -> CopyFrom.of(declared().get(other)).isPresent()
                                && firstUsable(declared().get(other)).equals(source))
                        .findFirst();
    }

    private Step absent(ObjectId id, JsonNode body) {
        List<String> others = Stream.concat(exclusiveAliases(body).stream(), Stream.of(id.name()))
                .flatMap(alias -> holders.all(alias).stream())
                .toList();
        for (String holder : others) {
            JsonNode meta = holders.indices()
                    .aliased()
                    .getOrDefault(holder, AliasedIndex.UNKNOWN)
                    .meta();
            if (CopyMarkers.earlier(meta).contains(id.name())) {
                return refuse(
                        id,
                        body,
                        AliasReturnRule.wayBack(
                                id,
                                body,
                                holders,
                                holder,
                                "it is not created again, because " + holder + " has taken its place"));
            }
        }
        boolean awaitsCopy = holders.owners()
                .own()
                .entry(id)
                .filter(entry -> entry.seen().contains(AWAITS_COPY))
                .isPresent();
        if (awaitsCopy && !others.isEmpty()) {
            return refuse(
                    id,
                    body,
                    new ObjectFinding(
                            id,
                            ContentReason.ReindexNeeded,
                            "copyFrom was removed before the copy, so it is not created, and the aliases stay on "
                                    + others.getFirst()
                                    + ". Add copyFrom again, or remove the index. To get it empty, add it again afterwards"));
        }
        return new Ordinary();
    }

    private Step unfinished(ObjectId id, JsonNode body, String source) {
        if (aliases(id.name()).isEmpty()) {
            return refuse(
                    id,
                    body,
                    AliasReturnRule.overruled(
                            new ObjectFinding(
                                    id,
                                    ContentReason.ReindexNeeded,
                                    "it is an unfinished copy of " + source
                                            + ", so it gets no alias. Add copyFrom again, or remove the index from the spec"),
                            AliasReturnRule.withAliasesOf(source, body, holders),
                            holders,
                            "To use it without the documents that it lacks"));
        }
        if (CopyFrom.of(body).isPresent()) {
            return cannotCopy(
                    id,
                    body,
                    "it is an unfinished copy, and somebody has given it the alias "
                            + aliases(id.name()).iterator().next()
                            + ". To copy again, which deletes what was written to it, remove that alias. To use it as it is, remove copyFrom");
        }
        return release(id, body, CopyMarkers.WHILE_FILLED);
    }

    private Step replaced(ObjectId id, JsonNode body) {
        if (!isReplaced(id.name())) {
            // A person has moved an alias back, or a snapshot has the index from the moment of its block.
            return release(id, body, List.of(CopyMarkers.COPY_TO, CopyMarkers.HIDDEN, OriginalIndex.WRITE_BLOCK));
        }
        Optional<String> holder = exclusiveAliases(body).stream()
                .filter(alias -> !holders.isShared(id.name(), alias))
                .flatMap(alias -> holders.all(alias).stream())
                .findFirst();
        if (holder.isEmpty()) {
            return new Decided(
                    Decision.unchanged(holders.owners().own().entry(id)).withWarning(kept(id, id.name())));
        }
        return refuse(id, body, AliasReturnRule.held(id, body, holders, holder.get()));
    }

    /** Ends what a copy has set. The next pass applies the declared values. */
    private Step release(ObjectId id, JsonNode body, List<String> settings) {
        // A declared value that is reset here would count as one that Elasticsearch does not accept.
        JsonNode declared = IndexBodies.flatSettings(body.path("settings"));
        Map<String, JsonNode> defaults = settings.stream()
                .filter(key -> !declared.hasNonNull(key))
                .collect(Collectors.toMap(key -> key, key -> NullNode.getInstance()));
        return new Decided(Decision.change(
                entry(id, body).orElse(Entry.INTENDED),
                new ObjectChange(id, ObjectChange.Action.Update, new ObjectChange.SetIndexSettings(defaults), false)));
    }

    private Optional<ObjectFinding> warning(ObjectId id, JsonNode body) {
        Optional<String> source = CopyFrom.of(body);
        if (source.isEmpty() || !isUsable(id.name())) {
            return Optional.empty();
        }
        if (isReplaced(source.get())) {
            return Optional.of(kept(id, source.get()));
        }
        boolean isEmptyStart = stored(source.get()).isEmpty()
                && CopyMarkers.earlier(
                                stored(id.name()).orElseThrow().mappings().path("_meta"))
                        .isEmpty();
        return isEmptyStart
                ? Optional.of(new ObjectFinding(
                        id,
                        ContentReason.NotCopied,
                        "it shows no copy, and this cluster has no index " + source.get() + " to copy from"))
                : Optional.empty();
    }

    private ObjectFinding kept(ObjectId id, String old) {
        return new ObjectFinding(
                        id,
                        ContentReason.OldIndexKept,
                        old + " stays, hidden and blocked for writes, with its documents from before the switch to "
                                + successor(old)
                                + ". Before you delete it, make sure that no client writes to its name:"
                                + " such a write creates it again, and searches through the aliases miss that document")
                .withRequest("To delete it", "DELETE", "/" + UrlText.of(old));
    }

    private Step cannotCopy(ObjectId id, JsonNode body, String why) {
        return refuse(id, body, new ObjectFinding(id, ContentReason.CannotCopy, why));
    }

    private Step refuse(ObjectId id, JsonNode body, ObjectFinding problem) {
        return new Decided(Decision.unchanged(entry(id, body)).withProblem(problem));
    }

    /**
     * The entry of an index in the record. For one that waits for its copy, it notes that wait, and that the index gets
     * the aliases that the switch does not move like new ones.
     */
    private Optional<Entry> entry(ObjectId id, JsonNode body) {
        if (CopyFrom.of(body).isEmpty() || isUsable(id.name())) {
            return holders.owners().own().entry(id);
        }
        List<String> pair = List.of(id.name(), firstUsable(body));
        return Optional.of(Entry.INTENDED
                .noting(List.of(AWAITS_COPY))
                .noting(AliasRule.afterCopy(
                        body.path("aliases"), alias -> !Collections.disjoint(holders.all(alias), pair))));
    }

    /** The declared aliases, without those that are only for searches: such an alias is usually on several indices. */
    private static List<String> exclusiveAliases(JsonNode body) {
        return body.path("aliases")
                .propertyStream()
                .filter(alias -> !AliasDefinition.isReadOnly(alias.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private boolean wasCopied(String name, String source) {
        return successor(source).equals(name)
                || CopyMarkers.earlier(stored(name).orElseThrow().mappings().path("_meta"))
                        .contains(source);
    }

    /** Whether the index exists, and is no unfinished copy. */
    private boolean isUsable(String index) {
        return stored(index)
                .filter(found -> found.setting(CopyMarkers.COPY_FROM).isEmpty())
                .isPresent();
    }

    private boolean isReplaced(String index) {
        return !successor(index).isEmpty()
                && stored(index).orElseThrow().setting(CopyMarkers.HIDDEN).equals(Optional.of("true"))
                && aliases(index).isEmpty();
    }

    private String successor(String index) {
        return stored(index)
                .flatMap(found -> found.setting(CopyMarkers.COPY_TO))
                .orElse("");
    }

    private Set<String> aliases(String index) {
        return holders.indices().aliases().getOrDefault(index, Map.of()).keySet();
    }

    private Optional<StoredIndex> stored(String index) {
        return Optional.ofNullable(holders.indices().existing().get(index));
    }

    private Map<String, JsonNode> declared() {
        return holders.declared().in(Section.Indices);
    }
}
