package dev.shardwright.content;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.NullNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.content.AliasedIndex;
import dev.shardwright.base.elasticsearch.content.ContentApi;
import dev.shardwright.base.elasticsearch.content.StoredIndex;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.content.plan.AliasRule;
import dev.shardwright.content.plan.CopyFrom;
import dev.shardwright.content.plan.IndexRule;
import dev.shardwright.content.plan.RecreatedIndexRule;
import dev.shardwright.content.plan.objects.AliasMove;
import dev.shardwright.content.plan.objects.Bodies;
import dev.shardwright.content.plan.objects.ContentRecord;
import dev.shardwright.content.plan.objects.ContentRecord.Entry;
import dev.shardwright.content.plan.objects.Observed;
import dev.shardwright.content.plan.objects.Section;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the declared indices and their aliases. The cluster state leaves out no index, but a node serializes the mappings of
 * each index in it. So the check for drift asks the index APIs where it can, and the cluster state for all that they
 * leave out: they do that without a word for an index for which the user has no privilege.
 */
record IndexReader(TargetCluster cluster, Map<String, JsonNode> declared, ContentRecord record) {

    Observed.Indices read(List<Migration> copies) {
        List<String> aliases =
                declared.keySet().stream().flatMap(this::aliasesOf).distinct().toList();
        Map<String, StoredIndex> existing = existing(!aliases.isEmpty());
        List<String> undecided = declared.keySet().stream()
                .filter(name -> !existing.containsKey(name) && IndexRule.isUndecided(declared.get(name), entry(name)))
                .toList();
        List<String> accessible = declared.keySet().stream()
                .filter(name -> existing.containsKey(name) && existing.get(name).isAccessible())
                .filter(name -> aliasesOf(name).findAny().isPresent())
                .toList();

        Map<String, Map<String, JsonNode>> options = new TreeMap<>();
        boolean isComplete = aliases.isEmpty() || readOptions(accessible, aliases, options);
        Set<String> open = new TreeSet<>(isComplete ? List.of() : aliases);
        undecided.stream().flatMap(this::aliasesOf).forEach(open::add);
        // A copy can have made the name of an index an alias.
        undecided.stream().filter(name -> aliasesOf(name).findAny().isEmpty()).forEach(open::add);
        for (String name : accessible) {
            aliasesOf(name)
                    .filter(alias -> !AliasRule.hasHad(entry(name), alias)
                            || options.values().stream().noneMatch(some -> some.containsKey(alias)))
                    .forEach(open::add);
        }
        Map<String, AliasedIndex> aliased = byName(List.copyOf(open), ContentApi::indicesWith);
        aliased.forEach((name, index) -> options.computeIfAbsent(name, unread -> withUnknownOptions(index)));
        options.putAll(byName(marked(existing, copies), ContentApi::aliasesOf));
        Map<String, String> writes = writes(open, options, existing);
        // The edit that copies the present index of an alias needs its definition.
        existing.putAll(byName(
                writes.keySet().stream()
                        .filter(name -> options.containsKey(name) && !existing.containsKey(name))
                        .toList(),
                ContentApi::indices));
        return new Observed.Indices(
                existing,
                options,
                aliased,
                undecided.isEmpty() ? Map.of() : require(ContentApi::deletedIndices),
                otherNames(undecided, existing),
                writes,
                copies);
    }

    /**
     * The indices that are being copied or have the marker of a copy, and whose metadata can be read. Their aliases are
     * needed, because these show how far that copy is.
     */
    private static List<String> marked(Map<String, StoredIndex> existing, List<Migration> copies) {
        return existing.keySet().stream()
                .filter(name -> !existing.get(name).hidesMetadata())
                .filter(name -> Stream.of(CopyMarkers.COPY_FROM, CopyMarkers.COPY_TO)
                                .anyMatch(existing.get(name).settings()::containsKey)
                        || copies.stream()
                                .anyMatch(copy -> copy.getSpec().indices().contains(name)))
                .toList();
    }

    private Set<String> otherNames(List<String> undecided, Map<String, StoredIndex> existing) {
        return undecided.stream()
                .flatMap(name -> CopyFrom.of(declared.get(name)).stream())
                .filter(source -> !existing.containsKey(source)
                        && !byName(List.of(source), ContentApi::indicesWith).isEmpty())
                .collect(Collectors.toSet());
    }

    /** The writes of the indices between which an alias may move, of those that one has just left, and of recreated ones. */
    private Map<String, String> writes(
            Set<String> open, Map<String, Map<String, JsonNode>> options, Map<String, StoredIndex> existing) {
        Set<String> names = record.aliasMoves().stream()
                .filter(move -> !move.settled()
                        && !options.getOrDefault(move.from(), Map.of()).containsKey(move.alias()))
                .map(AliasMove::from)
                .collect(Collectors.toCollection(TreeSet::new));
        for (String name : declared.keySet()) {
            boolean isEdited = !entry(name).spec().equals(Bodies.digest(declared.get(name)));
            for (String alias : aliasesOf(name)
                    .filter(one -> isEdited || open.contains(one))
                    .toList()) {
                List<String> holders = options.keySet().stream()
                        .filter(index ->
                                !index.equals(name) && options.get(index).containsKey(alias))
                        .toList();
                if (holders.size() == 1
                        && (existing.containsKey(name)
                                ? existing.get(name)
                                        .setting(CopyMarkers.COPY_FROM)
                                        .isEmpty()
                                : CopyFrom.of(declared.get(name)).isEmpty())) {
                    names.addAll(List.of(name, holders.getFirst()));
                }
            }
        }
        declared.keySet().forEach(name -> names.addAll(RecreatedIndexRule.recreated(name, existing)));
        Map<String, String> writes = new TreeMap<>();
        for (String name : names) {
            if (existing.containsKey(name) || options.containsKey(name)) {
                cluster.attempt(api -> api.operations(List.of(name)))
                        .map(counted -> counted.get(name))
                        .ifPresent(counted -> writes.put(name, AliasMove.writesOf(counted)));
            } else {
                writes.put(name, AliasMove.NO_WRITES);
            }
        }
        return writes;
    }

    private List<String> leftByAliases() {
        return record.aliasMoves().stream()
                .filter(move -> !move.settled())
                .map(AliasMove::from)
                .toList();
    }

    /**
     * Reads the declared indices, the sources of copyFrom, the indices that an alias has left, and those that a copy has
     * replaced, as far as they exist.
     *
     * @param hasSpareRequest whether the settings of some indices may need a request of their own
     */
    private Map<String, StoredIndex> existing(boolean hasSpareRequest) {
        List<String> plain = declared.keySet().stream()
                .filter(name -> IndexRule.needsOnlySettings(declared.get(name), entry(name)))
                .toList();
        Map<String, StoredIndex> existing = new TreeMap<>();
        if (!plain.isEmpty() && (hasSpareRequest || plain.size() == declared.size())) {
            existing.putAll(unlessRefused(api -> api.openIndexSettings(plain)).orElse(Map.of()));
        }
        List<String> rest = Stream.of(declared.keySet(), CopyFrom.sources(declared), leftByAliases())
                .flatMap(Collection::stream)
                .distinct()
                .filter(name -> !existing.containsKey(name))
                .toList();
        existing.putAll(byName(rest, ContentApi::indices));
        List<String> replaced = declared.keySet().stream()
                .filter(existing::containsKey)
                .flatMap(name ->
                        CopyMarkers.earlier(existing.get(name).mappings().path("_meta")).stream())
                .distinct()
                .filter(name -> !existing.containsKey(name) && !rest.contains(name))
                .toList();
        existing.putAll(byName(replaced, ContentApi::indices));
        return existing;
    }

    /**
     * Adds the options of the aliases to {@code options}. Returns false if it could read only those of the declared
     * indices, as when one blocked index makes the request for all fail.
     */
    private boolean readOptions(
            List<String> indices, List<String> aliases, Map<String, Map<String, JsonNode>> options) {
        List<String> names = Stream.concat(indices.stream(), aliases.stream()).toList();
        Optional<Map<String, Map<String, JsonNode>>> all = unlessRefused(api -> api.visibleAliasesOf(names))
                .filter(found -> found.keySet().containsAll(indices));
        options.putAll(all.orElseGet(() -> byName(indices, ContentApi::aliasesOf)));
        return all.isPresent();
    }

    private static Map<String, JsonNode> withUnknownOptions(AliasedIndex index) {
        return index.aliases().stream().collect(Collectors.toMap(alias -> alias, alias -> NullNode.getInstance()));
    }

    private Stream<String> aliasesOf(String index) {
        return declared.get(index).path("aliases").propertyStream().map(Map.Entry::getKey);
    }

    private Entry entry(String index) {
        return record.entry(Section.Indices.named(index)).orElse(Entry.INTENDED);
    }

    private <T> Optional<T> unlessRefused(Function<ContentApi, Reply<Outcome<T>>> request) {
        return cluster.ask(api -> request.apply(api.contentApi())) instanceof Outcome.Accepted<T>(var value)
                ? Optional.of(value)
                : Optional.empty();
    }

    private <T> Map<String, T> byName(
            List<String> names, BiFunction<ContentApi, List<String>, Reply<Outcome<Map<String, T>>>> request) {
        return names.isEmpty() ? Map.of() : require(api -> request.apply(api, names));
    }

    private <T> T require(Function<ContentApi, Reply<Outcome<T>>> request) {
        return cluster.require(api -> request.apply(api.contentApi()));
    }
}
