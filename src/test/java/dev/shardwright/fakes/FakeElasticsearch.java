package dev.shardwright.fakes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.base.elasticsearch.ElasticVersion;
import dev.shardwright.base.elasticsearch.Wildcards;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.content.ContentApi;
import dev.shardwright.base.elasticsearch.content.StoredSettings;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.definition.DefinitionApi;
import dev.shardwright.base.elasticsearch.index.Document;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasAction;
import dev.shardwright.base.elasticsearch.index.IndexApi.AliasInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.Deletion;
import dev.shardwright.base.elasticsearch.index.IndexApi.Documents;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexApi.WriteBlock;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.inventory.InventoryApi;
import dev.shardwright.base.elasticsearch.layout.LayoutApi;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.elasticsearch.snapshot.ListedSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.NewSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotApi.VerifiedNode;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotSummary;
import dev.shardwright.base.util.Json;
import dev.shardwright.simulation.VirtualClock;
import dev.shardwright.snapshot.verification.IndexOrigin;
import dev.shardwright.snapshot.verification.Mount;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data of an Elasticsearch cluster in memory: indices with documents, repositories and snapshots. Elections, nodes that
 * restart, and the allocation of shards are in {@code SimElasticsearch}: workflows never see them, and the planner never sees a
 * document.
 */
public class FakeElasticsearch implements DataApi, FakeSwap, FakeLifecycles {
    public boolean runsPolicies = true;
    public boolean runsWatches = true;
    public boolean runsSnapshotPolicies = true;

    /** It is a legacy template, which a restore of the global state keeps. */
    public Optional<Set<String>> standbyMark = Optional.empty();

    /** Those of _ilm/start, _ilm/stop, _watcher/_start and _watcher/_stop that get a server error. */
    public final Set<String> failingRequests = new HashSet<>();

    /** The features that the nodes do not have. */
    public final Set<String> absentFeatures = new HashSet<>();

    public final Map<String, JsonNode> pipelines = new TreeMap<>();

    /** The pipelines that the nodes could not build. They try again only if the definition changes. */
    public final Set<String> unloadedPipelines = new TreeSet<>();

    public final Map<String, JsonNode> persistentSettings = new TreeMap<>();
    public final Map<String, JsonNode> transientSettings = new TreeMap<>();

    /** The parts of mappings and settings that name synonym sets and inference endpoints, by index. */
    public final Map<String, JsonNode> analysis = new HashMap<>();

    /** The indices whose times of rollovers were read, once for each request. */
    public final List<String> askedForRollovers = new ArrayList<>();

    public static final String UUID = "cluster-uuid";

    private static final Map<String, String> BLOCKS = Map.of(
            "index.blocks.read_only", "FORBIDDEN/5/index read-only (api)",
            "index.blocks.read", "FORBIDDEN/7/index read (api)",
            "index.blocks.metadata", "FORBIDDEN/9/index metadata (api)");

    public final VirtualClock clock;
    public final Map<String, FakeIndex> indices = new TreeMap<>();
    public final List<DataStreamInfo> streams = new ArrayList<>();
    public final Map<String, RepositoryInfo> repositories = new TreeMap<>();
    /** The snapshots of all repositories. */
    public Map<String, FakeSnapshot> snapshots = new TreeMap<>();

    public String version = "8.19.21";
    public ServerIdentity.Distribution distribution = ServerIdentity.Distribution.ELASTICSEARCH;

    public final Set<String> nodes = new TreeSet<>(Set.of("es-1", "es-2"));
    /** One data node without attributes. */
    public ClusterFeatures features = new ClusterFeatures(
            List.of(new ClusterFeatures.DataNode(List.of("data"), Map.of())),
            Set.of("analysis-icu"),
            Optional.of(Set.of("logs-30d")),
            Optional.of("basic"));
    /** The marks of the operator, by name. */
    public final Map<String, String> marks = new TreeMap<>();

    /** Whether the user of the operator may read and write them. */
    public boolean allowsMarks = true;

    /** The lifecycles of those data streams that do not have a retention of seven days. */
    public final Map<String, Optional<ObjectNode>> streamLifecycles = new TreeMap<>();

    /** The settings that the index template of each data stream gives a new index. */
    public final Map<String, Map<String, String>> streamTemplates = new TreeMap<>();

    /** The names that each template reserves. */
    public final Map<String, List<String>> reservations = new TreeMap<>();
    /** A description of each change. */
    public final List<String> changes = new ArrayList<>();
    /** If true, requests get no response. */
    public List<String> pathRepo = List.of();

    public boolean isUnreachable;
    /** How long the next snapshots take. */
    public Duration snapshotDuration = Duration.ofSeconds(42);
    /** The final state of the next snapshots. */
    public SnapshotInfo.State outcome = SnapshotInfo.State.SUCCESS;

    /** Green, and no shard is moving. */
    public ClusterHealth health = new ClusterHealth("es", ClusterHealth.Status.GREEN, false, 2, 2, 10, 0, 0, 0, 0, 0);

    /** The disk of its only data node. */
    public NodeDisk disk = new NodeDisk("n1", 1L << 40, 1L << 39);

    /** How long a force merge takes. */
    public Duration mergeDuration = Duration.ofSeconds(50);

    private Instant mergedAt = Instant.MIN;
    private int ids;

    public FakeElasticsearch() {
        this(new VirtualClock());
    }

    public FakeElasticsearch(VirtualClock clock) {
        this.clock = clock;
    }

    /** Called before each change. */
    protected void change(String what) {
        changes.add(what);
    }

    @Override
    public final FakeElasticsearch cluster() {
        return this;
    }

    /** A new UUID. */
    public final String newId() {
        return "id-" + ++ids;
    }

    public final FakeIndex add(FakeIndex index) {
        indices.put(index.name, index);
        return index;
    }

    public static <T> Reply<Outcome<T>> accepted(T value) {
        return Reply.answer(new Outcome.Accepted<>(value));
    }

    public static <T> Reply<Outcome<T>> refused(int status, String type, String reason) {
        return Reply.answer(new Outcome.Refused<>(new ErrorResponse(status, type, reason, List.of(), List.of())));
    }

    private static <T> Reply<Outcome<T>> noIndex(String name) {
        return refused(404, "index_not_found_exception", "no such index [" + name + "]");
    }

    private static <T> Reply<Outcome<T>> noRepository(String name) {
        return refused(404, "repository_missing_exception", "[" + name + "] missing");
    }

    /** The answer of a repository, if it is registered. */
    private <T> Reply<Outcome<T>> in(String repository, Supplier<Reply<Outcome<T>>> answer) {
        return repositories.containsKey(repository) ? answer.get() : noRepository(repository);
    }

    private boolean isReadOnly(String repository) {
        return repositories.get(repository).settings().containsKey("readonly");
    }

    private <T> Reply<Outcome<T>> readOnly(String repository) {
        String reason = "[" + repository + "] repository is readonly";
        return isAtLeast(9, 5)
                ? refused(400, "illegal_argument_exception", reason)
                : refused(500, "repository_exception", reason);
    }

    private boolean isAtLeast(int major, int minor) {
        return ElasticVersion.parse(version).orElseThrow().compareTo(new ElasticVersion(major, minor, 0)) >= 0;
    }

    @Override
    public DefinitionApi definitionApi() {
        throw new UnsupportedOperationException("tests of Migrations add definitions with FakeDefinitions");
    }

    @Override
    public Reply<Optional<Map<String, JsonNode>>> indexTemplates() {
        Map<String, JsonNode> templates = new TreeMap<>();
        for (String stream : streamTemplates.keySet()) {
            templates.put(stream, Json.tree(Map.of("index_patterns", List.of(stream), "data_stream", Map.of())));
        }
        return Reply.answer(Optional.of(templates));
    }

    @Override
    public LayoutApi layoutApi() {
        throw new UnsupportedOperationException("tests that copy documents override this");
    }

    @Override
    public ContentApi contentApi() {
        throw new UnsupportedOperationException("tests of ClusterContents add content with FakeContent");
    }

    @Override
    public InventoryApi inventoryApi() {
        throw new UnsupportedOperationException("tests of Migrations add users and privileges with FakeDefinitions");
    }

    @Override
    public Reply<Outcome<Map<String, Map<String, JsonNode>>>> aliasDefinitions(List<String> names) {
        Map<String, Map<String, JsonNode>> all = new TreeMap<>();
        for (String name : names) {
            if (!indices.containsKey(name)) {
                return noIndex(name);
            }
            Map<String, JsonNode> own = new TreeMap<>();
            indices.get(name)
                    .aliases
                    .forEach((alias, writes) ->
                            own.put(alias, JsonNodeFactory.instance.objectNode().put("is_write_index", writes)));
            all.put(name, own);
        }
        return accepted(all);
    }

    @Override
    public Reply<ServerIdentity> identity() {
        return Reply.answer(new ServerIdentity("es", Optional.of(UUID), version, distribution));
    }

    @Override
    public Reply<ClusterFeatures> features() {
        return Reply.answer(features);
    }

    @Override
    public Reply<ClusterFeatures> featuresOfNodes() {
        return Reply.answer(
                new ClusterFeatures(features.dataNodes(), features.plugins(), Optional.empty(), Optional.empty()));
    }

    @Override
    public Reply<Outcome<Map<String, JsonNode>>> analysis(List<String> names) {
        return Reply.answer(new Outcome.Accepted<>(
                names.stream().filter(analysis::containsKey).collect(Collectors.toMap(name -> name, analysis::get))));
    }

    @Override
    public Reply<ClusterCapacity> capacity() {
        return Reply.answer(new ClusterCapacity(
                List.of(disk),
                new ClusterCapacity.Watermark.None(),
                new ClusterCapacity.Watermark.None(),
                1000,
                10,
                "all"));
    }

    // ---- repositories and snapshots

    @Override
    public Reply<Outcome<Done>> putRepository(String name, String type, Map<String, String> settings) {
        change("registers " + name);
        repositories.put(name, new RepositoryInfo(type, Optional.of("uuid"), settings));
        return accepted(new Done());
    }

    @Override
    public Reply<Optional<RepositoryInfo>> repository(String name) {
        return Reply.answer(Optional.ofNullable(repositories.get(name)));
    }

    @Override
    public Reply<Map<String, RepositoryInfo>> repositories() {
        return Reply.answer(Map.copyOf(repositories));
    }

    @Override
    public Reply<Outcome<Done>> deleteRepository(String name) {
        change("unregisters " + name);
        repositories.remove(name);
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<List<VerifiedNode>>> verifyRepository(String name) {
        return repositories.containsKey(name)
                ? accepted(
                        nodes.stream().map(node -> new VerifiedNode(node, node)).toList())
                : noRepository(name);
    }

    @Override
    public Reply<Outcome<Done>> startSnapshot(String repository, String name, NewSnapshot wanted) {
        if (!repositories.containsKey(repository)) {
            return noRepository(repository);
        }
        if (isReadOnly(repository)) {
            return readOnly(repository);
        }
        if (snapshots.containsKey(name)) {
            return refused(
                    400,
                    isAtLeast(8, 0) ? "snapshot_name_already_in_use_exception" : "invalid_snapshot_name_exception",
                    "snapshot with the same name already exists");
        }
        if (wanted.indices().stream().anyMatch(i -> indices.containsKey(i) && indices.get(i).system)) {
            return refused(400, "illegal_argument_exception", "the [indices] parameter includes system indices");
        }
        Optional<String> gone = withMembers(wanted.indices(), streams).stream()
                .filter(i -> !indices.containsKey(i))
                .findFirst();
        if (gone.isPresent() && !wanted.ignoreUnavailable()) {
            return noIndex(gone.get());
        }
        change("takes snapshot " + name);
        take(name, wanted);
        return accepted(new Done());
    }

    /** Takes a snapshot without a request. The indices are copied one after another. */
    public final void take(String name, NewSnapshot wanted) {
        Set<String> named = withMembers(wanted.indices(), streams);
        List<FakeIndex> all = indices.values().stream()
                .filter(i -> named.contains(i.name) || isOf(wanted.featureStates(), wanted.globalState(), i))
                .toList();
        FakeSnapshot snapshot = new FakeSnapshot(
                name, wanted.metadata(), clock.instant(), clock.instant().plus(snapshotDuration));
        snapshot.outcome = outcome;
        snapshot.globalState = wanted.globalState();
        snapshot.persistentSettings.putAll(persistentSettings);
        snapshot.marks.putAll(marks);
        snapshot.pipelines.putAll(pipelines);
        streams.stream()
                .filter(s -> wanted.indices().contains(s.name())
                        || (s.system() && all.stream().anyMatch(i -> s.all().contains(i.name))))
                .forEach(snapshot.streams::add);
        snapshots.put(name, snapshot);
        for (int i = 0; i < all.size(); i++) {
            FakeIndex index = all.get(i);
            snapshot.indices.put(index.name, index.copy(index.name, index.uuid));
            clock.after(snapshotDuration.toMillis() * i / all.size(), () -> {
                FakeIndex copy = index.copy(index.name, index.uuid);
                copy.lacking = indices.get(index.name) != index; // it was deleted
                snapshot.indices.put(index.name, copy);
            });
        }
    }

    /** The names of indices, with the members in the place of each data stream. */
    private static Set<String> withMembers(List<String> names, List<DataStreamInfo> streams) {
        Set<String> all = new TreeSet<>(names);
        for (DataStreamInfo stream : streams) {
            if (all.remove(stream.name())) {
                all.addAll(stream.all());
            }
        }
        return all;
    }

    private static boolean isOf(List<String> features, boolean allByDefault, FakeIndex index) {
        return index.system && (features.isEmpty() ? allByDefault : features.contains(index.feature));
    }

    @Override
    public Reply<Outcome<Optional<SnapshotInfo>>> snapshot(String repository, String name) {
        return repositories.containsKey(repository)
                ? accepted(Optional.ofNullable(snapshots.get(name))
                        .filter(s -> !s.unreadable)
                        .map(s -> s.info(clock.instant())))
                : noRepository(repository);
    }

    @Override
    public Reply<Outcome<List<ListedSnapshot>>> listSnapshots(String repository) {
        return in(
                repository,
                () -> accepted(snapshots.values().stream()
                        .map(s -> s.info(clock.instant()))
                        .map(info -> new ListedSnapshot(info.name(), info.uuid(), Optional.of(info.state())))
                        .toList()));
    }

    @Override
    public Reply<Outcome<List<SnapshotSummary>>> snapshotSummaries(String repository, List<String> names) {
        return in(
                repository,
                () -> accepted(names.stream()
                        .map(snapshots::get)
                        .filter(s -> s != null && !s.unreadable)
                        .map(s -> s.summary(clock.instant()))
                        .toList()));
    }

    @Override
    public Reply<Outcome<Set<String>>> snapshotUuidsSince(String repository, Instant start) {
        List<FakeSnapshot> since = snapshots.values().stream()
                .filter(s -> !s.start.isBefore(start))
                .toList();
        return in(
                repository,
                () -> since.stream().anyMatch(s -> s.unreadable)
                        ? refused(404, "snapshot_missing_exception", "a snapshot is missing")
                        : accepted(since.stream()
                                .map(s -> s.info(clock.instant()).uuid())
                                .collect(Collectors.toSet())));
    }

    @Override
    public Reply<Outcome<Set<String>>> snapshotUuids(String repository) {
        return in(
                repository,
                () -> accepted(snapshots.values().stream()
                        .map(s -> s.info(clock.instant()).uuid())
                        .collect(Collectors.toSet())));
    }

    @Override
    public Reply<Map<String, List<String>>> repositoryPaths() {
        return Reply.answer(nodes.stream().collect(Collectors.toMap(node -> node, node -> pathRepo)));
    }

    @Override
    public Reply<Outcome<Optional<SnapshotProgress>>> progress(String repository, String name) {
        return in(
                repository,
                () -> accepted(Optional.ofNullable(snapshots.get(name)).map(s -> s.progress(clock.instant()))));
    }

    @Override
    public Reply<Outcome<Map<String, Long>>> indexSizes(String repository, String name) {
        return in(
                repository,
                () -> snapshots.containsKey(name)
                        ? accepted(snapshots.get(name).indices.keySet().stream()
                                .collect(Collectors.toMap(
                                        index -> index,
                                        index -> snapshots.get(name).sizes.getOrDefault(index, 1000L))))
                        : refused(404, "snapshot_missing_exception", "[" + name + "] is missing"));
    }

    @Override
    public Reply<Outcome<Map<String, Integer>>> shardCounts(String repository, String name) {
        return in(
                repository,
                () -> snapshots.containsKey(name)
                        ? accepted(snapshots.get(name).indices.values().stream()
                                .filter(index -> !index.lacking)
                                .collect(Collectors.toMap(index -> index.name, index -> index.shards.size())))
                        : refused(404, "snapshot_missing_exception", "[" + name + "] is missing"));
    }

    @Override
    public Reply<Outcome<Done>> putPersistentSettings(Map<String, JsonNode> settings) {
        return putClusterSettings(
                Set.of(),
                () -> settings.forEach((key, value) ->
                        persistentSettings.compute(key, (any, before) -> value.isNull() ? null : value)));
    }

    @Override
    public Reply<Outcome<Done>> deleteSnapshot(String repository, String name) {
        if (!repositories.containsKey(repository)) {
            return noRepository(repository);
        }
        if (isReadOnly(repository) && snapshots.containsKey(name)) {
            return readOnly(repository);
        }
        change("deletes snapshot " + name);
        snapshots.remove(name);
        return accepted(new Done());
    }

    /** All indices appear at once, and their shards are copied later. */
    @Override
    public Reply<Outcome<Done>> startRestore(String repository, String name, NewRestore restore) {
        if (!repositories.containsKey(repository)) {
            return noRepository(repository);
        }
        if (restore.featureStates().stream().anyMatch(absentFeatures::contains)) {
            return refused(500, "snapshot_restore_exception", "those features are not installed on the current master");
        }
        if (!snapshots.containsKey(name)) {
            return refused(
                    500, "snapshot_restore_exception", "[" + repository + ":" + name + "] snapshot does not exist");
        }
        Map<String, FakeIndex> stored = snapshots.get(name).indices;
        Map<String, FakeIndex> restored = new TreeMap<>();
        List<DataStreamInfo> storedStreams = snapshots.get(name).streams;
        List<DataStreamInfo> named = storedStreams.stream()
                .filter(stream -> restore.indices().contains(stream.name()))
                .toList();
        for (DataStreamInfo stream : named) {
            if (stream.system()) {
                return refused(
                        400,
                        "illegal_argument_exception",
                        "requested system data stream [" + stream.name() + "], but it needs its feature state");
            }
        }
        Set<String> wanted = withMembers(restore.indices(), named);
        stored.values().stream()
                .filter(index -> isOf(restore.featureStates(), false, index))
                .forEach(index -> wanted.add(index.name));
        for (String index : wanted) {
            if (!stored.containsKey(index)) {
                return noIndex(index);
            }
            boolean isSystem = stored.get(index).system;
            boolean isMember = named.stream().anyMatch(stream -> stream.all().contains(index));
            String target = isSystem ? index : renamed(index, isMember, restore);
            FakeIndex before = isSystem ? null : indices.get(target); // the indices of a feature are deleted first
            if (before != null && before.open) {
                return refused(
                        500, "snapshot_restore_exception", "cannot restore index [" + target + "]: an open index");
            }
            if (before != null
                    && before.shards.size() != stored.get(index).shards.size()) {
                return refused(
                        500,
                        "snapshot_restore_exception",
                        "cannot restore index [" + target + "] with [" + before.shards.size() + "] shards");
            }
            if (before == null
                    && indices.values().stream()
                            .anyMatch(other -> !other.system && other.aliases.containsKey(target))) {
                return refused(400, "invalid_index_name_exception", "[" + target + "] already exists as alias");
            }
            if (stored.get(index).refusal.isPresent()) {
                return refused(
                        500,
                        "snapshot_restore_exception",
                        stored.get(index).refusal.get());
            }
            if (stored.get(index).lacking && (before != null || !restore.partial())) {
                return refused(500, "snapshot_restore_exception", "index [" + index + "] wasn't fully snapshotted");
            }
            restored.put(
                    target,
                    restored(
                            target,
                            before,
                            stored.get(index),
                            restore,
                            new ShardRecovery.Source(repository, name, index)));
        }
        Optional<String> alias = withTwoWriteIndices(restored);
        if (alias.isPresent()) {
            List<String> writers = Stream.concat(indices.values().stream(), restored.values().stream())
                    .filter(index -> index.aliases.getOrDefault(alias.get(), false))
                    .map(index -> index.name)
                    .toList();
            return refused(
                    500,
                    "illegal_state_exception",
                    "alias [" + alias.get() + "] has more than one write index [" + String.join(",", writers) + "]");
        }
        change("restores " + name);
        if (restore.globalState()) {
            marks.clear();
            marks.putAll(snapshots.get(name).marks);
            persistentSettings.clear();
            persistentSettings.putAll(snapshots.get(name).persistentSettings);
        }
        restored.values().forEach(this::allocate);
        restored.values().stream()
                .filter(index -> stored.containsKey(index.name) && stored.get(index.name).damaged)
                .forEach(index -> index.shards.set(0, FakeIndex.Shard.ALLOCATION_FAILED));
        indices.values().stream()
                .filter(before -> restored.containsKey(before.name))
                .forEach(before -> before.failAttemptsIn(restored.get(before.name)));
        indices.values().removeIf(index -> isOf(restore.featureStates(), false, index));
        indices.putAll(restored);
        for (DataStreamInfo stream : storedStreams) {
            if (named.contains(stream) || (stream.system() && wanted.containsAll(stream.all()))) {
                DataStreamInfo copy = stream.system() ? stream : renamed(stream, restore);
                streams.removeIf(other -> other.name().equals(copy.name()));
                streams.add(copy);
            }
        }
        if (restore.globalState()) {
            replacePipelines(snapshots.get(name).pipelines);
        }
        return accepted(new Done());
    }

    /** An enrich processor cannot be built without the alias of its policy. */
    private void replacePipelines(Map<String, JsonNode> next) {
        unloadedPipelines.removeIf(name -> !pipelines.get(name).equals(next.get(name)));
        next.forEach((name, definition) -> {
            boolean lacksAlias = definition.findValuesAsText("policy_name").stream()
                    .anyMatch(policy -> indices.values().stream()
                            .noneMatch(index -> index.aliases.containsKey(".enrich-" + policy)));
            if (lacksAlias && !definition.equals(pipelines.get(name))) {
                unloadedPipelines.add(name);
            }
        });
        pipelines.clear();
        pipelines.putAll(next);
    }

    @Override
    public Reply<Outcome<Map<String, JsonNode>>> pipelines() {
        return accepted(Map.copyOf(pipelines));
    }

    @Override
    public Reply<Outcome<Done>> deletePipeline(String name) {
        if (indices.values().stream().anyMatch(index -> name.equals(index.settings.get("index.default_pipeline")))) {
            return refused(400, "illegal_argument_exception", "pipeline [" + name + "] cannot be deleted");
        }
        change("deletes pipeline " + name);
        pipelines.remove(name);
        unloadedPipelines.remove(name);
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> putFailingPipeline(String name, String message) {
        change("replaces pipeline " + name);
        pipelines.put(name, TextNode.valueOf(message));
        unloadedPipelines.remove(name);
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> startEmptyShard(String name, int shard, String node) {
        if (indices.containsKey(name) && indices.get(name).shards.get(shard) == FakeIndex.Shard.STARTED) {
            return refused(400, "illegal_argument_exception", "primary is already assigned");
        }
        return change("empties a shard of", name, index -> {
            index.shards.set(shard, FakeIndex.Shard.STARTED);
            index.documents.clear();
            return new Done();
        });
    }

    private static DataStreamInfo renamed(DataStreamInfo stream, NewRestore restore) {
        return new DataStreamInfo(
                renamed(stream.name(), false, restore),
                stream.indices().stream().map(i -> renamed(i, true, restore)).toList(),
                stream.failures().stream().map(i -> renamed(i, true, restore)).toList(),
                stream.hidden(),
                false,
                stream.managed());
    }

    private static String renamed(String name, boolean isMember, NewRestore restore) {
        int kept = isMember && (name.startsWith(".ds-") || name.startsWith(".fs-")) ? 4 : 0;
        return restore.renaming()
                .map(r -> name.substring(0, kept) + name.substring(kept).replaceAll(r.pattern(), r.replacement()))
                .orElse(name);
    }

    private FakeIndex restored(
            String name, FakeIndex before, FakeIndex stored, NewRestore restore, ShardRecovery.Source source) {
        FakeIndex index = stored.copy(name, before == null ? newId() : before.uuid);
        if (before != null) {
            index.settings.put(FakeIndex.HISTORY, newId()); // a new index has none
        }
        index.settings.keySet().removeIf(key -> restore.leftOut().stream()
                .anyMatch(pattern -> Wildcards.match(pattern, key)));
        index.settings.putAll(restore.settings());
        index.hidden = "true".equals(index.settings.get("index.hidden"));
        index.lacking = false;
        if (!restore.aliases()) {
            index.aliases.clear();
            index.aliases.putAll(before == null ? Map.of() : before.aliases);
        }

        // The shards of a mounted index are recovered from the snapshot that has their files.
        index.source = Optional.of(Mount.of(index.details())
                .map(mount -> new ShardRecovery.Source(mount.repository(), mount.snapshot(), source.index()))
                .orElse(source));
        index.remembered = true;
        return index;
    }

    /** A shard that no node may take is not tried again. */
    private void allocate(FakeIndex index) {
        Map<String, String> ofCluster = new TreeMap<>();
        Stream.of(persistentSettings, transientSettings)
                .forEach(all -> all.forEach(
                        (key, value) -> ofCluster.put(key.replace("cluster.routing.allocation.", ""), value.asText())));
        String enable =
                index.settings.getOrDefault("index.routing.allocation.enable", ofCluster.getOrDefault("enable", "all"));
        int limit = Integer.parseInt(index.settings.getOrDefault(
                "index.routing.allocation.total_shards_per_node",
                ofCluster.getOrDefault("total_shards_per_node", "-1")));
        long places =
                features.nodesFor(IndexOrigin.of(index.details(), Set.of()).allocation())
                                .filter(node -> features.nodesFor(ofCluster).anyMatch(node::equals)
                                        && Set.of("all", "primaries").contains(enable))
                                .count()
                        * (limit < 0 ? index.shards.size() : limit);
        for (int i = 0; i < index.shards.size(); i++) {
            index.shards.set(i, i < places ? FakeIndex.Shard.WAITING : FakeIndex.Shard.REFUSED);
        }
    }

    private Optional<String> withTwoWriteIndices(Map<String, FakeIndex> restored) {
        Map<String, FakeIndex> all = new TreeMap<>(indices);
        all.putAll(restored);
        Set<String> written = new HashSet<>();
        return all.values().stream()
                .flatMap(index -> index.aliases.entrySet().stream())
                .filter(Map.Entry::getValue)
                .map(Map.Entry::getKey)
                .filter(alias -> !written.add(alias))
                .findFirst();
    }

    /** Advances each attempt with damaged files, and the first restored shard that is not started, by one state. */
    public void copyShards() {
        indices.values().forEach(FakeIndex::advanceAttempts);
        for (FakeIndex index : indices.values()) {
            for (int i = 0; i < index.shards.size(); i++) {
                FakeIndex.Shard shard = index.shards.get(i);
                if (shard == FakeIndex.Shard.WAITING || shard == FakeIndex.Shard.COPYING) {
                    index.shards.set(
                            i, shard == FakeIndex.Shard.WAITING ? FakeIndex.Shard.COPYING : FakeIndex.Shard.STARTED);
                    return;
                }
            }
        }
    }

    @Override
    public Reply<Outcome<Map<String, String>>> marks() {
        return allowsMarks ? accepted(Map.copyOf(marks)) : Reply.failure(FailureKind.FORBIDDEN, "status 403");
    }

    @Override
    public Reply<Outcome<Done>> putMark(String name, String text) {
        if (!allowsMarks) {
            return Reply.failure(FailureKind.FORBIDDEN, "status 403");
        }
        marks.put(name, StoredMessages.write(text));
        return accepted(new Done());
    }

    // ---- indices

    @Override
    public Reply<Outcome<List<IndexDetails>>> indices(List<String> expressions) {
        return Outcome.then(listIndices(), list -> list.requiring(index -> true));
    }

    @Override
    public Reply<Outcome<IndexList>> listIndices() {
        return accepted(new IndexList(
                indices.values().stream()
                        .filter(index -> index.unreadable.isEmpty())
                        .map(FakeIndex::details)
                        .toList(),
                indices.values().stream()
                        .flatMap(index -> index.unreadable.stream()
                                .map(why -> new IndexList.Unreadable(
                                        index.name, index.system, List.copyOf(index.aliases.keySet()), why)))
                        .toList()));
    }

    @Override
    public Reply<List<DataStreamInfo>> dataStreams() {
        return Reply.answer(List.copyOf(streams));
    }

    @Override
    public Reply<Outcome<Done>> enableStreamLifecycle(String name, boolean enabled) {
        change((enabled ? "enables" : "disables") + " the lifecycle of " + name);
        streams.replaceAll(s -> s.name().equals(name)
                ? new DataStreamInfo(name, s.indices(), s.failures(), s.hidden(), s.system(), enabled)
                : s);
        return accepted(new Done());
    }

    @Override
    public Reply<List<AliasInfo>> aliases() {
        return Reply.answer(indices.values().stream()
                .flatMap(index -> index.aliases.entrySet().stream()
                        .map(alias -> index.system || index.settings.containsKey("index.blocks.metadata")
                                ? AliasInfo.withUnknownWriteIndex(alias.getKey(), index.name)
                                : new AliasInfo(alias.getKey(), index.name, Optional.of(alias.getValue()))))
                .toList());
    }

    @Override
    public Reply<Outcome<Done>> changeAliases(List<AliasAction> actions) {
        for (AliasAction action : actions) {
            if (!indices.containsKey(action.index())) {
                return noIndex(action.index());
            }
            Reply<Outcome<Done>> allowed = hasWritableMetadata(action.index());
            if (!(allowed instanceof Reply.Answer<Outcome<Done>>(Outcome.Accepted<Done> accepted))) {
                return allowed;
            }
        }
        for (AliasAction action : actions) {
            Map<String, Boolean> aliases = indices.get(action.index()).aliases;
            if (action instanceof AliasAction.Add add) {
                change("adds alias " + add.alias());
                aliases.put(add.alias(), add.writeIndex());
            } else {
                change("removes alias " + action.alias());
                aliases.remove(action.alias());
            }
        }
        return accepted(new Done());
    }

    /** Computes a response from the documents of an index, or returns an error if they cannot be read. */
    private <T> Reply<Outcome<T>> read(String name, Function<FakeIndex, T> answer) {
        return Outcome.then(
                ofShards(name),
                index -> Outcome.map(unblocked(List.of(name), "index.blocks.read"), done -> answer.apply(index)));
    }

    /** The index, if its shards answer requests. */
    private Reply<Outcome<FakeIndex>> ofShards(String name) {
        FakeIndex index = indices.get(name);
        if (index == null) {
            return noIndex(name);
        }
        Optional<FailureKind> problem = index.system ? Optional.of(FailureKind.FORBIDDEN) : index.problem;
        if (problem.isPresent()) {
            return Reply.failure(problem.get(), "no answer for it");
        }
        return index.open ? accepted(index) : closed();
    }

    private static <T> Reply<Outcome<T>> closed() {
        return refused(400, "index_closed_exception", "closed");
    }

    private Reply<Outcome<Done>> allOpen(List<String> names) {
        return names.stream().map(indices::get).anyMatch(index -> index != null && !index.open)
                ? closed()
                : accepted(new Done());
    }

    /** Computes a response for several indices. All of them must exist. */
    private <T> Reply<Outcome<List<T>>> all(List<String> names, Function<FakeIndex, Stream<T>> answer) {
        return names.stream()
                .filter(name -> !indices.containsKey(name))
                .findFirst()
                .<Reply<Outcome<List<T>>>>map(FakeElasticsearch::noIndex)
                .orElseGet(() -> accepted(names.stream()
                        .flatMap(name -> answer.apply(indices.get(name)))
                        .toList()));
    }

    @Override
    public Reply<Outcome<Done>> refresh(List<String> names) {
        Reply<Outcome<Done>> reply = accepted(new Done());
        for (String name : names) {
            reply = Outcome.then(reply, done -> Outcome.map(ofShards(name), index -> done));
        }
        return reply;
    }

    @Override
    public Reply<Outcome<Long>> count(String name) {
        return indices.containsKey(name) && !indices.get(name).allShardsStarted()
                ? Reply.failure(FailureKind.MALFORMED, "not every shard was counted")
                : read(name, index -> (long) index.documents.size());
    }

    @Override
    public Reply<Outcome<Map<String, IndexOperations>>> operations(List<String> names) {
        Map<String, IndexOperations> all = new TreeMap<>();
        for (String name : names) {
            Reply<Outcome<IndexOperations>> counted = Outcome.then(
                    ofShards(name),
                    index -> Outcome.map(unblocked(List.of(name), "index.blocks.metadata"), done -> index.counted()));
            if (counted instanceof Reply.Answer<Outcome<IndexOperations>>(Outcome.Accepted<IndexOperations>(var of))) {
                if (of.primaries() > 0) {
                    all.put(name, of);
                }
            } else {
                return Outcome.map(counted, none -> all);
            }
        }
        return accepted(all);
    }

    @Override
    public Reply<Outcome<List<ShardRecovery>>> recoveries(List<String> names) {
        return Outcome.then(
                unblocked(names, "index.blocks.metadata"),
                done -> all(names, index -> index.recoveries(clock.instant()).stream()));
    }

    @Override
    public Reply<Outcome<List<IndexShards>>> shardStates(List<String> names) {
        return all(names, index -> Stream.of(index.states()));
    }

    @Override
    public Reply<List<IndexShards>> existingShardStates(List<String> names) {
        return Reply.answer(names.stream()
                .filter(indices::containsKey)
                .map(name -> indices.get(name).states())
                .toList());
    }

    @Override
    public Reply<Outcome<List<Document>>> sample(String name, int size) {
        return indices.containsKey(name) && !indices.get(name).allShardsStarted()
                ? Reply.failure(FailureKind.UNAVAILABLE, "503 (search_phase_execution_exception)")
                : read(
                        name,
                        index -> index.documents.values().stream().limit(size).toList());
    }

    /** The server refuses each document by itself, within a successful answer. */
    @Override
    public Reply<Outcome<Documents>> documents(String name, List<DocumentKey> keys) {
        return find(name, keys)
                .then(found -> found instanceof Outcome.Refused<Documents>
                        ? Reply.failure(FailureKind.MALFORMED, "a document could not be read")
                        : Reply.answer(found));
    }

    private Reply<Outcome<Documents>> find(String name, List<DocumentKey> keys) {
        return read(
                name,
                index -> new Documents(
                        keys.stream()
                                .filter(key -> index.documents.containsKey(key.id()))
                                .map(key -> index.documents.get(key.id()))
                                .toList(),
                        keys.stream()
                                .filter(key -> !index.documents.containsKey(key.id()))
                                .toList()));
    }

    /** Changes an index, if it exists. */
    private <T> Reply<Outcome<T>> change(String how, String name, Function<FakeIndex, T> change) {
        FakeIndex index = indices.get(name);
        if (index == null) {
            return noIndex(name);
        }
        change(how + " " + name);
        return accepted(change.apply(index));
    }

    @Override
    public Reply<Outcome<Done>> putSettings(String name, Map<String, Optional<String>> settings) {
        boolean changesBlock = settings.keySet().equals(Set.of("index.blocks.metadata"))
                || settings.containsKey("index.blocks.read_only")
                || settings.containsKey("index.blocks.read_only_allow_delete");
        return Outcome.then(
                changesBlock ? accepted(new Done()) : hasWritableMetadata(name), done -> set(name, settings));
    }

    private Reply<Outcome<Done>> set(String name, Map<String, Optional<String>> settings) {
        return change("sets", name, index -> {
            settings.forEach((key, value) ->
                    value.ifPresentOrElse(v -> index.settings.put(key, v), () -> index.settings.remove(key)));
            if (settings.containsKey("index.hidden")) {
                index.hidden = "true".equals(index.settings.get("index.hidden"));
            }
            return new Done();
        });
    }

    @Override
    public Reply<Outcome<Done>> putSettingsOfAll(List<String> names, Map<String, Optional<String>> settings) {
        Optional<String> missing =
                names.stream().filter(name -> !indices.containsKey(name)).findFirst();
        Reply<Outcome<Done>> reply = missing.isPresent() ? noIndex(missing.get()) : accepted(new Done());
        for (String name : names) {
            reply = Outcome.then(reply, done -> putSettings(name, settings));
        }
        return reply;
    }

    @Override
    public Reply<Outcome<Done>> closeAll(List<String> names) {
        Reply<Outcome<Done>> reply = accepted(new Done());
        for (String name : names) {
            reply = Outcome.then(reply, done -> close(name));
        }
        return reply;
    }

    @Override
    public Reply<Outcome<Done>> close(String name) {
        if (indices.containsKey(name) && indices.get(name).isBeingRestored()) {
            return refused(400, "illegal_argument_exception", "Cannot close indices that are being restored");
        }
        return changeMetadata("closes", name, index -> {
            index.close();
            return new Done();
        });
    }

    @Override
    public Reply<Outcome<Done>> open(String name) {
        return changeMetadata("opens", name, index -> {
            index.open = true;
            return new Done();
        });
    }

    /** Writes in progress end first, unless the index was blocked before. */
    @Override
    public Reply<Outcome<WriteBlock>> blockWrites(String name) {
        return changeMetadata("blocks", name, index -> {
            if (index.isBlocked()) {
                return WriteBlock.THERE_BEFORE;
            }
            List.copyOf(index.writesInProgress).forEach(Runnable::run);
            index.block(true);
            return WriteBlock.ADDED;
        });
    }

    @Override
    public Reply<Outcome<Done>> blockWrites(List<String> names) {
        Reply<Outcome<Done>> reply = accepted(new Done());
        for (String name : names) {
            if (indices.containsKey(name)) {
                reply = Outcome.then(reply, done -> Outcome.map(blockWrites(name), block -> done));
            }
        }
        return reply;
    }

    @Override
    public Reply<Outcome<Done>> allowWrites(String name) {
        return changeMetadata("unblocks", name, index -> {
            index.block(false);
            return new Done();
        });
    }

    @Override
    public Reply<Outcome<Deletion>> deleteIndex(String name) {
        return Outcome.map(hasWritableMetadata(name), done -> {
            change("deletes index " + name);
            return indices.remove(name) == null ? Deletion.NOTHING_THERE : Deletion.DELETED;
        });
    }

    private <T> Reply<Outcome<T>> changeMetadata(String how, String name, Function<FakeIndex, T> change) {
        return Outcome.then(hasWritableMetadata(name), done -> change(how, name, change));
    }

    final Reply<Outcome<Done>> hasWritableMetadata(String name) {
        return Outcome.then(
                unblocked(List.of(name), "index.blocks.metadata"),
                done -> unblocked(List.of(name), "index.blocks.read_only"));
    }

    @Override
    public Reply<Outcome<Deletion>> deleteDataStream(String name) {
        change("deletes data stream " + name);
        streams.stream().filter(s -> s.name().equals(name)).forEach(s -> s.all().forEach(indices::remove));
        return accepted(streams.removeIf(s -> s.name().equals(name)) ? Deletion.DELETED : Deletion.NOTHING_THERE);
    }

    // ---- old indices

    @Override
    public Reply<ClusterHealth> health() {
        return Reply.answer(health);
    }

    @Override
    public Reply<Boolean> isMerging() {
        return Reply.answer(clock.instant().isBefore(mergedAt));
    }

    /** The merge continues after the timeout of the request. */
    @Override
    public Reply<Outcome<Done>> merge(String name) {
        return Outcome.then(
                change("merges", name, index -> {
                    mergedAt = clock.instant().plus(mergeDuration);
                    clock.after(mergeDuration.toMillis(), () -> index.segments = 1);
                    return new Done();
                }),
                done -> mergeDuration.toSeconds() > 30
                        ? Reply.failure(FailureKind.TIMED_OUT, "no answer")
                        : accepted(done));
    }

    @Override
    public Reply<Outcome<List<IndexSegments>>> segments(List<String> names) {
        return Outcome.then(
                Outcome.then(allOpen(names), done -> unblocked(names, "index.blocks.metadata")),
                done -> all(
                        names,
                        index -> Stream.of(new IndexSegments(index.name, index.shards.size(), index.segments, 1000))));
    }

    /** One index with this block is enough for the server to refuse a request for all of them. */
    final Reply<Outcome<Done>> unblocked(List<String> names, String block) {
        return names.stream()
                .filter(name -> indices.containsKey(name)
                        && "true".equals(indices.get(name).settings.get(block)))
                .findFirst()
                .<Reply<Outcome<Done>>>map(name -> refused(
                        403,
                        "cluster_block_exception",
                        "index [" + name + "] blocked by: [" + BLOCKS.get(block) + "];"))
                .orElseGet(() -> accepted(new Done()));
    }

    @Override
    public Reply<Outcome<Map<String, Instant>>> rollovers(List<String> names) {
        askedForRollovers.addAll(names);
        return Reply.answer(new Outcome.Accepted<>(indices.values().stream()
                .filter(index -> names.contains(index.name) && index.rollover.isPresent())
                .collect(Collectors.toMap(index -> index.name, index -> index.rollover.orElseThrow()))));
    }

    @Override
    public Reply<Outcome<List<IndexPolicy>>> policies(List<String> names) {
        return all(names, index -> Stream.of(new IndexPolicy(index.name, index.policy)));
    }

    @Override
    public Reply<Outcome<List<NewestDate>>> newestDates(List<String> names, String field) {
        if (names.stream().map(indices::get).anyMatch(index -> index != null && !index.allShardsStarted())) {
            return Reply.failure(FailureKind.SERVER_ERROR, "status 503 (search_phase_execution_exception)");
        }
        return Outcome.then(
                Outcome.then(allOpen(names), done -> unblocked(names, "index.blocks.read")),
                done -> all(names, index -> index.newest.map(date -> new NewestDate(index.name, date)).stream()));
    }

    @Override
    public Reply<Outcome<Done>> updateSettings(SettingsUpdate update) {
        return putClusterSettings(Set.of(), () -> {
            update.persistent()
                    .forEach((key, value) -> persistentSettings.compute(
                            key, (any, before) -> value.map(TextNode::new).orElse(null)));
            update.temporary()
                    .forEach((key, value) -> transientSettings.compute(
                            key, (any, before) -> value.map(TextNode::new).orElse(null)));
        });
    }

    @Override
    public Reply<Map<String, String>> partialResultsToTurnOff() {
        HeldSettings settings = new StoredSettings(persistentSettings, transientSettings).held();
        return Reply.answer(new PartialResults(settings, Set.copyOf(PartialResults.SETTINGS))
                .toTurnOff(List.of(new PartialResults.Member(Optional.empty(), Map.of()))));
    }

    @Override
    public Reply<Outcome<Done>> resetPersistentSettings(Set<String> keys) {
        return putClusterSettings(keys, () -> persistentSettings.keySet().removeIf(key -> keys.stream()
                .anyMatch(pattern -> Wildcards.match(pattern, key))));
    }

    /** A change archives the unknown settings that a restore has brought. The next one must reset them. */
    private Reply<Outcome<Done>> putClusterSettings(Set<String> reset, Runnable change) {
        if (persistentSettings.keySet().stream().anyMatch(key -> key.startsWith("archived.") && !reset.contains(key))) {
            return refused(400, "illegal_argument_exception", "unknown setting");
        }
        change.run();
        for (String key : List.copyOf(persistentSettings.keySet())) {
            if (key.startsWith("unknown.")) {
                persistentSettings.put("archived." + key, persistentSettings.remove(key));
            }
        }
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> runWatches(boolean run) {
        if (failingRequests.contains(run ? "_watcher/_start" : "_watcher/_stop")) {
            return Reply.failure(FailureKind.SERVER_ERROR, "status 500");
        }
        runsWatches = run;
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> runSnapshotPolicies(boolean run) {
        runsSnapshotPolicies = run;
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Optional<Set<String>>>> standbyMark() {
        return accepted(standbyMark);
    }

    @Override
    public Reply<Outcome<Done>> putStandbyMark(Optional<Set<String>> features) {
        standbyMark = features;
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> deleteLegacyTemplates() {
        change("deletes the legacy templates");
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> resetFeatures() {
        change("resets the features");
        indices.values().removeIf(index -> index.system);
        return accepted(new Done());
    }

    @Override
    public Reply<Outcome<Done>> runLifecyclePolicies(boolean run) {
        if (failingRequests.contains(run ? "_ilm/start" : "_ilm/stop")) {
            return Reply.failure(FailureKind.SERVER_ERROR, "status 500");
        }
        runsPolicies = run;
        return Reply.answer(new Outcome.Accepted<>(new Done()));
    }

    @Override
    public Reply<Outcome<StoredSettings>> storedSettings() {
        return Reply.answer(new Outcome.Accepted<>(
                new StoredSettings(Map.copyOf(persistentSettings), Map.copyOf(transientSettings))));
    }
}
