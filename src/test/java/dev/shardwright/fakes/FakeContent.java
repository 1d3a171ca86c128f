package dev.shardwright.fakes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.ServerWarnings;
import dev.shardwright.base.elasticsearch.content.AliasedIndex;
import dev.shardwright.base.elasticsearch.content.ContentApi;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import dev.shardwright.base.elasticsearch.content.Primaries;
import dev.shardwright.base.elasticsearch.content.Reload;
import dev.shardwright.base.elasticsearch.content.StoredIndex;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.definition.PolicyWriter;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings, templates, pipelines, policies and roles of a cluster, and its indices with dynamic settings and aliases. It
 * serves the tests with lost requests and crashes, and {@code GeneratedStepsOnFakeTest} holds it to the same properties as the
 * real server. It has no rules for mappings and static settings: test these on the real server. It refuses each body that
 * contains {@code nope}.
 */
public final class FakeContent implements ContentApi {
    public final Map<ContentKind, Map<String, JsonNode>> objects = new EnumMap<>(ContentKind.class);
    public final Map<String, JsonNode> persistent = new TreeMap<>();
    public final Map<String, JsonNode> temporary = new TreeMap<>();
    public final Map<String, Index> indices = new TreeMap<>();
    public final Set<ContentKind> notOffered = EnumSet.noneOf(ContentKind.class);
    public final Set<ContentKind> notListed = EnumSet.noneOf(ContentKind.class);
    /** Each write that was accepted, for example {@code put IndexTemplate logs}. */
    public final List<String> writes = new CopyOnWriteArrayList<>();

    /** The names and patterns of indices for which the user has the privilege manage. */
    public Predicate<String> manages = pattern -> true;

    /** The Warning header of the writes that contain a text. */
    public final Map<String, String> warnings = new TreeMap<>();

    public List<String> userRoles = List.of("deployer");

    private final Map<String, String> tombstones = new TreeMap<>();
    private final Map<String, String> marks;
    private int deletions;

    /** An index without its documents. */
    public static final class Index {
        public final Map<String, JsonNode> settings = new TreeMap<>();
        public final Map<String, JsonNode> aliases = new TreeMap<>();
        public final ObjectNode mappings = JsonNodeFactory.instance.objectNode();
        public final Set<String> rolledOver = new TreeSet<>();
        public long operations;
        public boolean isOpen = true;
        public Primaries primaries = Primaries.Started;

        public void set(String key, String value) {
            settings.put(key, TextNode.valueOf(value));
        }
    }

    /** @param marks the operator's marks in the same cluster, which are component templates, too */
    public FakeContent(Map<String, String> marks) {
        this.marks = marks;
        Stream.of(ContentKind.values()).forEach(kind -> objects.put(kind, new TreeMap<>()));
        of(ContentKind.Role).put("viewer", json("{metadata: {_reserved: true}}"));
    }

    public static ObjectNode json(String yaml) {
        return Serialization.unmarshal("---\n" + yaml, ObjectNode.class);
    }

    public Map<String, JsonNode> of(ContentKind kind) {
        return objects.get(kind);
    }

    /** Somebody else deletes an index. */
    public void deleteIndex(String name) {
        if (indices.remove(name) != null) {
            tombstones.put(name, "uuid-" + ++deletions);
        }
    }

    /** The answer of {@link IndexApi#operations} for these indices. */
    public Reply<Outcome<Map<String, IndexOperations>>> operations(List<?> names) {
        return named(
                names::contains,
                index -> new IndexOperations("uuid-" + System.identityHashCode(index), 1, index.operations));
    }

    /** An alias with a write index stays on the earlier index, and any other one leaves it. */
    public void rollOver(String alias, String from, String to) {
        ObjectNode definition = (ObjectNode) indices.get(from).aliases.remove(alias);
        indices.computeIfAbsent(to, name -> new Index()).aliases.put(alias, definition);
        indices.get(from).rolledOver.add(alias);
        if (definition.path("is_write_index").asBoolean()) {
            indices.get(from).aliases.put(alias, definition.deepCopy().put("is_write_index", false));
        }
    }

    @Override
    public Reply<Outcome<Optional<Map<String, JsonNode>>>> objects(ContentKind kind, List<String> names) {
        if (notListed.contains(kind)) {
            return refused("not now");
        }
        Map<String, JsonNode> copies = new TreeMap<>();
        names.stream()
                .filter(of(kind)::containsKey)
                .forEach(name -> copies.put(name, of(kind).get(name).deepCopy()));
        return accepted(notOffered.contains(kind) ? Optional.empty() : Optional.of(copies));
    }

    @Override
    public Reply<Outcome<Done>> putObject(ContentKind kind, String name, ObjectNode body, boolean isNew) {
        if (kind == ContentKind.IndexTemplate) {
            if (body.path("composed_of").valueStream().anyMatch(part -> !of(ContentKind.ComponentTemplate)
                    .containsKey(part.asText()))) {
                return refused("index template [" + name + "] specifies component templates that do not exist");
            }
            long priority = body.path("priority").asLong();
            List<String> overlaps = of(kind).entrySet().stream()
                    .filter(other -> !other.getKey().equals(name)
                            && other.getValue().path("priority").asLong() == priority
                            && !Collections.disjoint(patterns(other.getValue()), patterns(body)))
                    .map(Map.Entry::getKey)
                    .toList();
            if (!overlaps.isEmpty()) {
                return refused(
                        "index template [%s] has index patterns %s matching patterns from existing templates [%s]"
                                        .formatted(name, patterns(body), String.join(",", overlaps))
                                + " with patterns (...) that have the same priority [" + priority + "]");
            }
            if (isNew && of(kind).containsKey(name)) {
                return refused("index template [" + name + "] already exists");
            }
        }
        // Elasticsearch reports an overlap of templates before it checks their mappings and settings.
        if (body.toString().contains("nope")) {
            return Reply.answer(new Outcome.Refused<>(new ErrorResponse(
                    400,
                    "parse_exception",
                    "[" + name + "] is invalid",
                    List.of("parse_exception: unknown key [nope]"),
                    List.of())));
        }
        of(kind).put(name, stored(kind, body.deepCopy()));
        return done("put " + kind + " " + name);
    }

    private static List<String> patterns(JsonNode template) {
        JsonNode patterns = template.path("index_patterns");
        return patterns.isArray() ? patterns.valueStream().map(JsonNode::asText).toList() : List.of(patterns.asText());
    }

    private static ObjectNode stored(ContentKind kind, ObjectNode body) {
        if (body.at("/template/settings") instanceof ObjectNode settings) {
            Map<String, JsonNode> flat = indexSettings(settings);
            settings.removeAll().setAll(flat);
        }
        body.at("/template/aliases").forEach(FakeContent::storeAlias);
        switch (kind) {
            case IndexTemplate -> body.withArray("composed_of");
            case LifecyclePolicy ->
                body.path("phases")
                        .forEach(phase -> ((ObjectNode) phase).putIfAbsent("min_age", TextNode.valueOf("0ms")));
            case Role -> {
                Stream.of("cluster", "indices", "applications", "run_as").forEach(body::withArray);
                body.path("indices").forEach(indices -> ((ObjectNode) indices).put("allow_restricted_indices", false));
                body.putObject("transient_metadata").put("enabled", true);
            }
            default -> {}
        }
        return body;
    }

    private static JsonNode storeAlias(JsonNode alias) {
        ((ObjectNode) alias).properties().removeIf(option -> option.getValue().isNull());
        Optional.ofNullable(((ObjectNode) alias).remove("routing")).ifPresent(routing -> ((ObjectNode) alias)
                .put("index_routing", routing.asText())
                .put("search_routing", routing.asText()));
        Stream.of("index_routing", "search_routing").filter(alias::has).forEach(key -> ((ObjectNode) alias)
                .put(key, alias.get(key).asText()));
        return alias;
    }

    /** As in 8.15: the syntax is checked first, and the rules are stored before an index refuses a stop word in them. */
    @Override
    public Reply<Outcome<Reload>> putSynonyms(String name, ObjectNode body) {
        if (body.toString().contains("=> =>")) {
            return refused("Validation Failed: 1: More than one explicit mapping specified in the same synonyms rule");
        }
        of(ContentKind.SynonymSet)
                .put(
                        name,
                        body.deepCopy().put("count", body.path("synonyms_set").size()));
        writes.add("put SynonymSet " + name);
        if (indices.values().stream().anyMatch(index -> index.settings.containsKey("index.blocks.read_only"))) {
            return Reply.answer(new Outcome.Refused<>(new ErrorResponse(
                    403,
                    "cluster_block_exception",
                    "blocked by: [FORBIDDEN/5/index read-only (api)]",
                    List.of(),
                    List.of())));
        }
        ErrorResponse failure = ErrorResponse.ofPart(json("""
                type: illegal_argument_exception
                reason: failed to build synonyms
                caused_by: {type: illegal_argument_exception, reason: "term: the was completely eliminated by analyzer"}
                """));
        return accepted(new Reload(usersOf(name)
                .filter(index -> indices.get(index).isOpen && body.toString().contains("the,"))
                .collect(Collectors.toMap(index -> index, index -> failure))));
    }

    @Override
    public Reply<Outcome<List<String>>> indicesWithSynonyms(String name) {
        return accepted(usersOf(name).toList());
    }

    private Stream<String> usersOf(String set) {
        return indices.keySet().stream().filter(index -> indices.get(index).settings.entrySet().stream()
                .anyMatch(setting -> setting.getKey().endsWith(".synonyms_set")
                        && setting.getValue().asText().equals(set)));
    }

    @Override
    public Reply<Outcome<PolicyWriter.User>> policyUser(List<String> patterns) {
        return accepted(new PolicyWriter.User(
                userRoles, patterns.stream().filter(manages.negate()).toList()));
    }

    @Override
    public Reply<Outcome<Done>> deleteObject(ContentKind kind, String name) {
        if (kind == ContentKind.ComponentTemplate) {
            if (name.startsWith("shardwright-")) {
                marks.remove(name.substring("shardwright-".length()));
                return accepted(new Done());
            }
            if (of(ContentKind.IndexTemplate).values().stream()
                    .flatMap(template -> template.path("composed_of").valueStream())
                    .anyMatch(part -> part.asText().equals(name))) {
                return refused("component templates [" + name + "] cannot be removed as they are still in use");
            }
        }
        of(kind).remove(name);
        return done("delete " + kind + " " + name);
    }

    @Override
    public Reply<Outcome<StoredSettings>> clusterSettings() {
        Map<String, JsonNode> shown = new TreeMap<>(persistent);
        shown.keySet().removeIf(key -> key.startsWith("xpack.notification."));
        return accepted(new StoredSettings(shown, Map.copyOf(temporary)));
    }

    @Override
    public Reply<Outcome<Done>> putClusterSettings(Map<String, JsonNode> settings) {
        for (String key : settings.keySet()) {
            if (key.contains("nope")) {
                return refused("persistent setting [" + key + "], not recognized");
            }
            if (settings.get(key).asText().equals("nope")) {
                return refused("No enum constant NOPE");
            }
        }
        if (settings.keySet().stream()
                        .filter(key -> key.contains(".watermark."))
                        .count()
                == 1) {
            return refused("all watermarks must be percentages, or all must be bytes");
        }
        set(persistent, settings);
        return done("settings " + settings);
    }

    private static void set(Map<String, JsonNode> stored, Map<String, JsonNode> settings) {
        settings.forEach((key, value) -> stored.compute(key, (same, before) -> value.isNull() ? null : text(value)));
    }

    private static JsonNode text(JsonNode value) {
        return value.isArray()
                ? JsonNodeFactory.instance
                        .arrayNode()
                        .addAll(value.valueStream().map(FakeContent::text).toList())
                : value.isNull() ? value : TextNode.valueOf(value.asText());
    }

    public static Map<String, JsonNode> indexSettings(JsonNode nested) {
        Map<String, JsonNode> flat = new TreeMap<>();
        flatten("", nested, flat);
        return flat;
    }

    private static void flatten(String prefix, JsonNode nested, Map<String, JsonNode> flat) {
        for (Map.Entry<String, JsonNode> setting : nested.properties()) {
            String key = prefix + setting.getKey();
            if (setting.getValue().isObject()) {
                flatten(key + ".", setting.getValue(), flat);
            } else {
                flat.put(key.startsWith("index.") ? key : "index." + key, text(setting.getValue()));
            }
        }
    }

    @Override
    public Reply<Outcome<Map<String, StoredIndex>>> indices(List<String> names) {
        return named(
                names::contains,
                index -> new StoredIndex(index.isOpen, Map.copyOf(index.settings), index.mappings.deepCopy()));
    }

    @Override
    public Reply<Outcome<Map<String, Map<String, JsonNode>>>> aliasesOf(List<String> names) {
        return indices.keySet().containsAll(names)
                ? named(names::contains, index -> Map.copyOf(index.aliases))
                : refused("no such index");
    }

    @Override
    public Reply<Outcome<Map<String, StoredIndex>>> openIndexSettings(List<String> names) {
        return named(
                name -> names.contains(name) && indices.get(name).isOpen,
                index -> new StoredIndex(true, Map.copyOf(index.settings), MissingNode.getInstance()));
    }

    @Override
    public Reply<Outcome<Map<String, JsonNode>>> usedSettings(String index) {
        throw new UnsupportedOperationException("test static settings on the real server");
    }

    @Override
    public Reply<Outcome<Map<String, Primaries>>> indicesWithoutPrimaries() {
        return named(name -> indices.get(name).primaries != Primaries.Started, index -> index.primaries);
    }

    @Override
    public Reply<Outcome<Primaries>> awaitPrimaries(String index) {
        return accepted(indices.containsKey(index) ? indices.get(index).primaries : Primaries.Unassigned);
    }

    @Override
    public Reply<Outcome<Map<String, Map<String, JsonNode>>>> visibleAliasesOf(List<String> names) {
        return named(name -> names.contains(name) || hasAny(name, names), index -> Map.copyOf(index.aliases));
    }

    @Override
    public Reply<Outcome<Map<String, AliasedIndex>>> indicesWith(List<String> aliases) {
        return named(
                name -> hasAny(name, aliases),
                index -> new AliasedIndex(
                        List.copyOf(index.aliases.keySet()),
                        Set.copyOf(index.rolledOver),
                        "",
                        index.mappings.path("_meta")));
    }

    private boolean hasAny(String index, List<String> aliases) {
        return !Collections.disjoint(indices.get(index).aliases.keySet(), aliases);
    }

    private <T> Reply<Outcome<Map<String, T>>> named(Predicate<String> wanted, Function<Index, T> part) {
        return accepted(indices.keySet().stream()
                .filter(wanted)
                .collect(Collectors.toMap(name -> name, name -> part.apply(indices.get(name)))));
    }

    @Override
    public Reply<Outcome<Map<String, String>>> deletedIndices() {
        return accepted(Map.copyOf(tombstones));
    }

    @Override
    public Reply<Outcome<Done>> createIndex(String name, ObjectNode body) {
        if (indices.containsKey(name) || body.toString().contains("nope")) {
            return refused(indices.containsKey(name) ? "index [" + name + "] already exists" : "unknown key [nope]");
        }
        if (body.path("aliases")
                .propertyStream()
                .anyMatch(alias -> isSecondWriteIndex(name, alias.getKey(), alias.getValue()))) {
            return refused("alias has more than one write index");
        }
        Index index = new Index();
        index.set("index.number_of_shards", "1");
        set(index.settings, indexSettings(body.path("settings")));
        index.mappings.setAll(body.withObjectProperty("mappings"));
        body.path("aliases")
                .properties()
                .forEach(alias -> index.aliases.put(
                        alias.getKey(), storeAlias(alias.getValue().deepCopy())));
        indices.put(name, index);
        return done("create " + name);
    }

    private boolean isSecondWriteIndex(String index, String alias, JsonNode body) {
        return body.path("is_write_index").asBoolean()
                && indices.entrySet().stream()
                        .filter(other -> !other.getKey().equals(index))
                        .flatMap(other ->
                                Stream.ofNullable(other.getValue().aliases.get(alias)))
                        .anyMatch(other -> other.path("is_write_index").asBoolean());
    }

    @Override
    public Reply<Outcome<Done>> putIndexSettings(String index, Map<String, JsonNode> settings) {

        return change(index, found -> set(found.settings, settings), "settings of " + index + " " + settings);
    }

    @Override
    public Reply<Outcome<Done>> putMappings(String index, ObjectNode mappings) {
        throw new UnsupportedOperationException("test changes of mappings on the real server");
    }

    @Override
    public Reply<Outcome<Done>> changeAlias(String alias, Map<String, ObjectNode> options, List<String> leaving) {
        if (!indices.keySet().containsAll(options.keySet()) || !indices.keySet().containsAll(leaving)) {
            return refused("no such index");
        }
        Map<String, JsonNode> after = new TreeMap<>();
        indices.forEach((name, index) -> after.compute(name, (same, none) -> index.aliases.get(alias)));
        leaving.forEach(after::remove);
        options.forEach((name, body) -> after.put(name, storeAlias(body.deepCopy())));
        if (after.values().stream()
                        .filter(body -> body.path("is_write_index").asBoolean())
                        .count()
                > 1) {
            return refused("alias [" + alias + "] has more than one write index");
        }
        indices.forEach((name, index) -> index.aliases.compute(alias, (same, before) -> after.get(name)));
        return done("alias " + alias + " of " + String.join(", ", options.keySet())
                + (leaving.isEmpty() ? "" : " from " + String.join(", ", leaving)));
    }

    private Reply<Outcome<Done>> change(String index, Consumer<Index> change, String what) {
        if (!indices.containsKey(index)) {
            return refused("no such index [" + index + "]");
        }
        change.accept(indices.get(index));
        return done(what);
    }

    private Reply<Outcome<Done>> done(String write) {
        writes.add(write);
        warnings.keySet().stream().filter(write::contains).map(warnings::get).forEach(ServerWarnings::report);
        return accepted(new Done());
    }

    private static <T> Reply<Outcome<T>> accepted(T value) {
        return Reply.answer(new Outcome.Accepted<>(value));
    }

    private static <T> Reply<Outcome<T>> refused(String reason) {
        return Reply.answer(new Outcome.Refused<>(
                new ErrorResponse(400, "illegal_argument_exception", reason, List.of(), List.of())));
    }
}
