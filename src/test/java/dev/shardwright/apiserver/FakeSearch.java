package dev.shardwright.apiserver;

import static java.util.Map.entry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.IndexShards;
import dev.shardwright.base.elasticsearch.cluster.ShardRecovery;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.NewSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A {@link FakeElasticsearch} outside of Kubernetes, over HTTP. It has the indices logs and orders. */
public final class FakeSearch implements AutoCloseable {
    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final Map<String, Object> DONE = Map.of("acknowledged", true, "accepted", true);
    private static final Map<String, Object> HEALTH = Map.ofEntries(
            entry("cluster_name", "fake"),
            entry("status", "green"),
            entry("timed_out", false),
            entry("number_of_nodes", 1),
            entry("number_of_data_nodes", 1),
            entry("active_shards", 2),
            entry("relocating_shards", 0),
            entry("initializing_shards", 0),
            entry("unassigned_shards", 0),
            entry("delayed_unassigned_shards", 0),
            entry("number_of_pending_tasks", 0));
    private static final Map<String, Integer> SHARDS = Map.of("total", 1, "successful", 1, "failed", 0, "skipped", 0);

    private final HttpServer server;
    private final Map<String, FakeSearch> guests = new ConcurrentHashMap<>();
    private final FakeElasticsearch cluster = new FakeElasticsearch();
    private final List<String> changes = new CopyOnWriteArrayList<>();
    /** While false, shards that are restored stay in progress. */
    public final AtomicBoolean restoresFinish = new AtomicBoolean(true);
    /** The body of the last request that started a restore. */
    public final AtomicReference<String> lastRestore = new AtomicReference<>();
    /** While true, no snapshot can be deleted. */
    public final AtomicBoolean deletionFails = new AtomicBoolean();
    /** While true, requests about snapshots get status 401, so that a Restore waits and its Migration does not. */
    public final AtomicBoolean holdsRestores = new AtomicBoolean();
    /** The version of its node. */
    public final AtomicReference<String> version = new AtomicReference<>("8.19.21");
    /** While true, every request gets status 401, except those for marks: so a test can hold a Migration at its Restore. */
    public final AtomicBoolean locked = new AtomicBoolean();

    /** While true, closes each connection without a response. The port stays bound, so that no other test gets it. */
    public final AtomicBoolean unreachable = new AtomicBoolean();

    private record Answer(int status, Object json) {
        static Answer missing(String type) {
            return refused(404, type, "none");
        }

        static Answer refused(int status, String type, String reason) {
            return new Answer(status, Map.of("error", Map.of("type", type, "reason", reason), "status", status));
        }

        /** An answer of the fake, in the form of the REST API. */
        static <T> Answer of(Reply<Outcome<T>> reply, Function<T, Object> json) {
            return switch (reply.asOptional().orElseThrow()) {
                case Outcome.Accepted<T>(var value) -> new Answer(200, json.apply(value));
                case Outcome.Refused<T>(var why) -> refused(why.status(), why.type(), why.reason());
            };
        }
    }

    public FakeSearch() throws IOException {
        Map.of("logs", 7, "orders", 35).forEach((name, documents) -> {
            FakeIndex index = cluster.add(new FakeIndex(name, "u-" + name, 1, Map.of("index.creation_date", "1000")));
            IntStream.range(0, documents).forEach(i -> index.write("d" + i, "x"));
        });
        finishes(true);
        server = HttpServer.create(new InetSocketAddress(0), 0);
        server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
        server.createContext("/", this::handle);
        server.start();
    }

    public String url() {
        return url("localhost");
    }

    /** The URL with another name of this host. */
    public String url(String host) {
        return "http://" + host + ":" + server.getAddress().getPort();
    }

    /** The method and path of each write request, except those for marks. */
    public List<String> changes() {
        return changes;
    }

    // ---- state that tests read and change

    public synchronized void change(Consumer<FakeElasticsearch> change) {
        change.accept(cluster);
    }

    /** Sets whether snapshots finish at once or stay in progress. */
    public synchronized void finishes(boolean is) {
        cluster.snapshotDuration = Duration.ofDays(is ? 0 : 1);
        cluster.snapshots.values().forEach(snapshot -> snapshot.end = snapshot.start.plus(cluster.snapshotDuration));
    }

    /** Makes all existing and future snapshots end with state FAILED. */
    public synchronized void fail() {
        cluster.outcome = SnapshotInfo.State.FAILED;
        cluster.snapshots.values().forEach(snapshot -> snapshot.outcome = cluster.outcome);
    }

    public synchronized Map<String, RepositoryInfo> repositories() {
        return Map.copyOf(cluster.repositories);
    }

    public synchronized Set<String> snapshots() {
        return Set.copyOf(cluster.snapshots.keySet());
    }

    /** The names of indices whose writes are blocked. */
    public synchronized Set<String> blocked() {
        return cluster.indices.values().stream()
                .filter(FakeIndex::isBlocked)
                .map(index -> index.name)
                .collect(Collectors.toSet());
    }

    /** The settings of each restored index, without the number of replicas and the creation date. */
    public synchronized Map<String, Map<String, String>> restored() {
        Map<String, Map<String, String>> restored = new TreeMap<>();
        cluster.indices.values().stream().filter(i -> i.source.isPresent()).forEach(index -> {
            Map<String, String> settings = new TreeMap<>(index.settings);
            settings.keySet().removeAll(Set.of("index.number_of_replicas", "index.creation_date"));
            restored.put(index.name, settings);
        });
        return restored;
    }

    // ---- the REST API

    /** Lets another cluster answer the requests for another host name, so that both have the same port. */
    public void share(String host, FakeSearch other) {
        guests.put(host, other);
    }

    private void handle(HttpExchange exchange) throws IOException {
        FakeSearch guest =
                guests.get(exchange.getRequestHeaders().getFirst("Host").replaceFirst(":.*", ""));
        if (guest != null) {
            guest.handle(exchange);
            return;
        }
        try (exchange) {
            if (unreachable.get()) {
                return;
            }
            String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            String path = exchange.getRequestURI().getPath();
            String method = exchange.getRequestMethod();
            boolean change = method.equals("PUT")
                    || method.equals("DELETE")
                    || (method.equals("POST")
                            && !path.endsWith("_refresh")
                            && !path.endsWith("_verify")
                            && !path.endsWith("_has_privileges"));
            if (change && !locked.get() && !path.startsWith("/_component_template/")) {
                changes.add(method + " " + path);
            }
            boolean rollovers =
                    String.valueOf(exchange.getRequestURI().getQuery()).contains("rollover_info");
            Answer answer = locked.get() && !path.startsWith("/_component_template")
                    ? new Answer(401, Map.of())
                    : rollovers
                            ? ok(Map.of("metadata", Map.of("cluster_uuid", "abc")))
                            : answer(method, path.substring(1).split("/"), body);
            byte[] bytes = JSON.writeValueAsBytes(answer.json());
            exchange.getResponseHeaders().add("Content-Type", "application/json");
            exchange.sendResponseHeaders(answer.status(), bytes.length);
            exchange.getResponseBody().write(bytes);
        }
    }

    private synchronized Answer answer(String method, String[] path, String text) throws IOException {
        JsonNode body = JSON.readTree(text.isEmpty() ? "{}" : text);
        if (holdsRestores.get() && path[0].equals("_snapshot")) {
            return new Answer(401, Map.of());
        }
        FakeIndex.Shard next = restoresFinish.get() ? FakeIndex.Shard.STARTED : FakeIndex.Shard.COPYING;
        cluster.indices.values().forEach(i -> i.shards.replaceAll(s -> s == FakeIndex.Shard.STARTED ? s : next));
        return switch (path[0]) {
            case "" ->
                ok(Map.of("cluster_name", "fake", "cluster_uuid", "abc", "version", Map.of("number", "8.19.21")));
            case "_cluster" -> cluster(path);
            case "_nodes" ->
                ok(Map.of(
                        "_nodes", Map.of("total", 1, "successful", 1, "failed", 0),
                        "nodes",
                                Map.of(
                                        "id1",
                                        Map.of("name", "n1", "roles", List.of("data"), "version", version.get()))));
            case "_component_template" -> method.equals("GET") ? templates() : putTemplate(path[1], body);
            case "_index_template" -> ok(Map.of("index_templates", List.of()));
            case "_template" -> ok(Map.of());
            case "_tasks" -> ok(Map.of("nodes", Map.of()));
            case "_plugins", "_opendistro", "_ilm", "_ingest", "_security", "_xpack" ->
                new Answer(400, Map.of("error", "no handler found for uri [/_plugins] and method [GET]"));
            case "_license" -> ok(Map.of("license", Map.of("type", "basic")));
            case "_snapshot" -> path.length == 2 ? repository(method, path[1], body) : inRepository(method, path, body);
            default -> path.length == 1 ? deleted(path[0]) : index(path[0], path[1], body);
        };
    }

    private Answer templates() {
        return ok(Map.of(
                "component_templates",
                cluster.marks.entrySet().stream()
                        .map(mark -> Map.of(
                                "name",
                                mark.getKey(),
                                "component_template",
                                Map.of("_meta", Map.of("shardwright_mark", mark.getValue()))))
                        .toList()));
    }

    private Answer putTemplate(String name, JsonNode body) {
        return Answer.of(
                cluster.putMark(name, body.at("/_meta/shardwright_mark").asText()), done -> DONE);
    }

    private static Answer ok(Object json) {
        return new Answer(200, json);
    }

    private static Map<String, Object> byName(Collection<String> names, Function<String, Object> json) {
        return names.stream().collect(Collectors.toMap(name -> name, json));
    }

    /** Refuses requests for cluster settings with 403, so the operator cannot check the disk watermarks. */
    private Answer cluster(String[] path) {
        if (path[1].equals("settings")) {
            return new Answer(403, Map.of());
        }
        if (path[1].equals("health")) {
            return ok(HEALTH);
        }
        if (path[2].contains("blocks")) {
            return new Answer(403, Map.of()); // so the operator reads the whole metadata
        }
        String names = path[path.length - 1];
        String beginning = names.endsWith("*") ? names.replace("*", "") : "";
        return path[2].equals("routing_table")
                ? Answer.of(
                        cluster.shardStates(
                                path.length > 3 ? List.of(path[3].split(",")) : List.copyOf(cluster.indices.keySet())),
                        all -> Map.of("routing_table", Map.of("indices", routing(all))))
                : Answer.of(
                        cluster.indices(List.of()),
                        all -> Map.of("metadata", Map.of("cluster_uuid", "abc", "indices", metadata(all, beginning))));
    }

    private static Map<String, Object> routing(List<IndexShards> all) {
        return all.stream()
                .collect(Collectors.toMap(
                        IndexShards::index,
                        of -> Map.of(
                                "shards",
                                of.copies().stream()
                                        .collect(Collectors.toMap(
                                                copy -> "" + copy.shard(),
                                                copy -> List.of(Map.of(
                                                        "index", of.index(),
                                                        "shard", copy.shard(),
                                                        "primary", true,
                                                        "state", copy.state())))))));
    }

    private static Map<String, Object> metadata(List<IndexDetails> all, String beginning) {
        return all.stream()
                .filter(index -> index.name().startsWith(beginning))
                .collect(Collectors.toMap(IndexDetails::name, index -> {
                    Map<String, String> settings = new TreeMap<>(index.settings());
                    settings.put("index.uuid", index.uuid());
                    settings.put("index.version.created", "" + index.createdVersion());
                    settings.put("index.number_of_shards", "" + index.shards());
                    settings.put("index.number_of_replicas", "" + index.replicas());
                    settings.put("index.routing.allocation.initial_recovery._id", null); // as after a split in 7.17
                    return Map.of(
                            "state", index.open() ? "open" : "close", "aliases", index.aliases(), "settings", settings);
                }));
    }

    private Answer repository(String method, String name, JsonNode body) {
        return switch (method) {
            case "PUT" ->
                Answer.of(
                        cluster.putRepository(name, body.path("type").asText(), texts(body.path("settings"))),
                        done -> DONE);
            case "DELETE" -> Answer.of(cluster.deleteRepository(name), done -> DONE);
            default -> {
                RepositoryInfo info = cluster.repositories.get(name);
                yield info == null
                        ? Answer.missing("repository_missing_exception")
                        : ok(Map.of(name, Map.of("type", info.type(), "settings", info.settings())));
            }
        };
    }

    private static Map<String, String> texts(JsonNode json) {
        Map<String, String> texts = new TreeMap<>();
        json.properties()
                .forEach(field -> texts.put(field.getKey(), field.getValue().asText()));
        return texts;
    }

    private static List<String> list(JsonNode json) {
        List<String> list = new ArrayList<>();
        json.forEach(item -> list.add(item.asText()));
        return list;
    }

    private Answer inRepository(String method, String[] path, JsonNode body) {
        String repository = path[1];
        String name = path[2];
        if (name.equals("_verify")) {
            return Answer.of(
                    cluster.verifyRepository(repository),
                    nodes -> Map.of(
                            "nodes",
                            nodes.stream().collect(Collectors.toMap(n -> n.id(), n -> Map.of("name", n.name())))));
        }
        if (method.equals("PUT")) {
            NewSnapshot wanted = new NewSnapshot(
                    list(body.path("indices")), true, true, false, List.of(), texts(body.path("metadata")));
            return Answer.of(cluster.startSnapshot(repository, name, wanted), done -> DONE);
        }
        if (name.equals("_all") || name.contains(",")) {
            List<String> names = List.of(name.split(",", -1));
            return ok(Map.of(
                    "snapshots",
                    cluster.snapshots.values().stream()
                            .filter(one -> name.equals("_all") || names.contains(one.name))
                            .map(one -> info(one.info(cluster.clock.instant())))
                            .toList()));
        }
        FakeSnapshot snapshot = cluster.snapshots.get(name);
        if (snapshot == null) {
            return Answer.missing("snapshot_missing_exception");
        }
        if (method.equals("DELETE")) {
            return deletionFails.get()
                    ? Answer.refused(500, "repository_exception", "the bucket is locked")
                    : Answer.of(cluster.deleteSnapshot(repository, name), done -> DONE);
        }
        if (method.equals("POST")) {
            lastRestore.set(body.toString());
            return Answer.of(cluster.startRestore(repository, name, restore(body)), done -> DONE);
        }
        Object json = path.length == 4
                ? progress(name, snapshot.progress(cluster.clock.instant()))
                : info(snapshot.info(cluster.clock.instant()));
        return ok(Map.of("snapshots", List.of(json)));
    }

    private static NewRestore restore(JsonNode body) {
        Optional<NewRestore.Renaming> renaming = body.has("rename_pattern")
                ? Optional.of(new NewRestore.Renaming(
                        body.path("rename_pattern").asText(),
                        body.path("rename_replacement").asText()))
                : Optional.empty();
        return new NewRestore(
                list(body.path("indices")),
                true,
                renaming,
                true,
                false,
                List.of(),
                list(body.path("ignore_index_settings")),
                FakeContent.indexSettings(body.path("index_settings")).entrySet().stream()
                        .collect(Collectors.toMap(
                                Map.Entry::getKey, setting -> setting.getValue().asText())));
    }

    private static Object info(SnapshotInfo info) {
        Map<String, Object> json = new TreeMap<>();
        json.put("snapshot", info.name());
        json.put("uuid", info.uuid());
        json.put("state", info.state());
        json.put("indices", info.indices());
        json.put("version", "8.19.21");
        json.put("start_time_in_millis", 1000);
        json.put("end_time_in_millis", info.end().isPresent() ? 3000 : 0);
        json.put("shards", info.shards());
        json.put("failures", List.of());
        json.put("metadata", info.metadata());
        return json;
    }

    private static Object progress(String name, SnapshotProgress progress) {
        Map<String, Object> stats = Map.of(
                "incremental", progress.added(),
                "processed", progress.done(),
                "total", progress.all(),
                "start_time_in_millis", 1000);
        return Map.of(
                "snapshot", name,
                "uuid", progress.uuid(),
                "state", progress.state(),
                "shards_stats", progress.shards(),
                "stats", stats);
    }

    private Answer deleted(String name) {
        return cluster.indices.containsKey(name)
                ? Answer.of(cluster.deleteIndex(name), done -> DONE)
                : Answer.missing("index_not_found_exception");
    }

    private Answer index(String name, String what, JsonNode body) {
        List<String> names = List.of(name.split(","));
        return switch (what) {
            case "_alias" -> ok(aliases(names));
            case "_block" ->
                Answer.of(
                        cluster.blockWrites(names),
                        done -> Map.of(
                                "acknowledged",
                                true,
                                "shards_acknowledged",
                                true,
                                "indices",
                                names.stream()
                                        .map(one -> Map.of("name", one, "blocked", true))
                                        .toList()));
            case "_settings" -> {
                Map<String, Optional<String>> settings = new TreeMap<>();
                body.properties()
                        .forEach(setting -> settings.put(
                                setting.getKey(),
                                Optional.of(setting.getValue())
                                        .filter(v -> !v.isNull())
                                        .map(JsonNode::asText)));
                yield Answer.of(cluster.putSettingsOfAll(names, settings), done -> DONE);
            }
            case "_close" ->
                Answer.of(
                        cluster.close(name),
                        done -> Map.of(
                                "acknowledged",
                                true,
                                "shards_acknowledged",
                                true,
                                "indices",
                                Map.of(name, Map.of("closed", true))));
            case "_recovery" -> Answer.of(cluster.recoveries(names), FakeSearch::recoveries);
            case "_refresh" -> Answer.of(cluster.refresh(names), done -> Map.of("_shards", SHARDS));
            case "_count" -> Answer.of(cluster.count(name), count -> Map.of("_shards", SHARDS, "count", count));
            default ->
                Answer.of(
                        cluster.operations(names),
                        all -> Map.of("_shards", SHARDS, "indices", byName(all.keySet(), i -> counted(all.get(i)))));
        };
    }

    /** The server lists no backing index here. */
    private Object aliases(List<String> names) {
        List<String> listed = cluster.indices.keySet().stream()
                .filter(name -> names.contains(name) || (names.contains("*") && !name.startsWith(".")))
                .filter(name -> cluster.streams.stream()
                        .noneMatch(stream -> stream.all().contains(name)))
                .toList();
        return byName(listed, name -> {
            Map<String, Boolean> aliases = cluster.indices.get(name).aliases;
            return Map.of("aliases", byName(aliases.keySet(), alias -> Map.of("is_write_index", aliases.get(alias))));
        });
    }

    private static Object counted(IndexOperations index) {
        return Map.of(
                "uuid",
                index.uuid(),
                "shards",
                Map.of(
                        "0",
                        List.of(Map.of(
                                "routing", Map.of("primary", true),
                                "seq_no", Map.of("max_seq_no", index.operations() - 1)))));
    }

    private static Object recoveries(List<ShardRecovery> all) {
        return all.stream()
                .collect(Collectors.toMap(
                        ShardRecovery::index,
                        shard -> Map.of(
                                "shards",
                                List.of(Map.of(
                                        "id", shard.shard(),
                                        "type", shard.type(),
                                        "stage", shard.stage(),
                                        "primary", true,
                                        "source",
                                                shard.source()
                                                        .<Object>map(s -> s)
                                                        .orElse(Map.of()),
                                        "index", Map.of("size", amount("_in_bytes"), "files", amount("")))))));
    }

    private static Object amount(String unit) {
        return Map.of("total" + unit, 1, "reused" + unit, 0, "recovered" + unit, 1);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
