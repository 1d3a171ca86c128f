package dev.shardwright.cli.takeover.client;

import co.elastic.clients.elasticsearch._types.ExpandWildcard;
import co.elastic.clients.elasticsearch.indices.FlushRequest;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Requests;
import dev.shardwright.base.elasticsearch.answer.ServerState;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.http.ClusterClient;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.elasticsearch.license.HttpLicense;
import dev.shardwright.base.elasticsearch.settings.HttpPartialResults;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.cli.takeover.client.ClusterInventory.KeyOwner;
import dev.shardwright.cli.takeover.client.ClusterInventory.License;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The requests of a takeover to one node. */
public final class HttpTakeover implements TakeoverApi, AutoCloseable {
    /**
     * The time limits of a takeover. They are long, because the requests go through the API server of Kubernetes, and
     * can come from far away.
     */
    private static final Limits LIMITS = new Limits(Duration.ofSeconds(15), Duration.ofSeconds(60));

    private static final String SETTINGS = "/_cluster/settings?master_timeout=3s&flat_settings=true";
    private static final String DESIRED_NODES = "/_internal/desired_nodes";
    private static final String RESERVED_USER = "reserved-user-";
    private static final String KEY_OWNERS = """
            {"size": 0,
             "query": {"bool": {
               "filter": [{"term": {"doc_type": "api_key"}}, {"term": {"api_key_invalidated": false}}],
               "must_not": {"range": {"expiration_time": {"lte": "now"}}}}},
             "aggs": {"realms": {"terms": {"field": "creator.realm", "size": 50},
               "aggs": {"users": {"terms": {"field": "creator.principal", "size": 100}}}}}}""";

    private final Endpoint node;
    private final HttpElasticsearch cluster;
    private final ClusterClient client;

    public HttpTakeover(Target target) {
        this.node = target.endpoints().getFirst();
        this.cluster = new HttpElasticsearch(target, LIMITS);
        this.client = new ClusterClient(target, LIMITS);
    }

    @Override
    public Reply<ClusterFacts> facts() {
        return Requests.untilFailure(requests -> {
            var state = requests.answer(cluster.state());
            var health = requests.answer(cluster.health());
            Shutdowns shutdowns = requests.answer(shutdowns());
            var reading = requests.answer(HttpPartialResults.read(client::ask));
            return new ClusterFacts(
                    state.view(),
                    state.shards(),
                    health.status(),
                    shutdowns,
                    reading.settings(),
                    reading.toTurnOff(),
                    requests.answer(hasDesiredNodes()));
        });
    }

    /**
     * Reads the shutdown registrations, and fails if the cluster does not show them: a takeover must see those of the
     * old owner.
     */
    private Reply<Shutdowns> shutdowns() {
        return cluster.shutdowns()
                .then(shutdowns -> shutdowns instanceof Shutdowns.Blocked
                        ? Reply.failure(
                                FailureKind.BLOCKED,
                                "The cluster is read-only. Set cluster.blocks.read_only and cluster.blocks.read_only_allow_delete"
                                        + " to null.")
                        : shutdowns instanceof Shutdowns.Refused
                                ? Reply.failure(
                                        FailureKind.BUSY,
                                        "Elasticsearch refuses requests, because " + ServerState.HeapFull.describe()
                                                + ".")
                                : Reply.answer(shutdowns));
    }

    /**
     * Whether the cluster has desired nodes. The statuses 400, 404 and 405 mean no, because versions without this API
     * take the path for an index or a type.
     */
    private Reply<Boolean> hasDesiredNodes() {
        return client.ask(Request.get(DESIRED_NODES + "/_latest", JsonNode.class, answer -> answer.has("history_id"))
                .accepting(error ->
                        Set.of(400, 404, 405).contains(error.status()) ? Optional.of(false) : Optional.empty()));
    }

    @Override
    public Reply<ClusterInventory> inventory() {
        Request<Nodes> request = Request.get(
                "/_nodes/plugins?filter_path=nodes.*.name,nodes.*.version,nodes.*.plugins.name",
                Nodes.class,
                all -> all);
        return Requests.untilFailure(requests -> {
            Map<String, String> versions = new TreeMap<>();
            Set<String> plugins = new TreeSet<>();
            for (Node one : requests.answer(client.ask(request)).nodes().values()) {
                versions.put(one.name(), one.version());
                one.plugins().orElse(List.of()).forEach(plugin -> plugins.add(plugin.name()));
            }
            List<String> names = requests.answer(cluster.state()).shards().stream()
                    .map(ShardCopy::index)
                    .distinct()
                    .toList();
            List<IndexInfo> indices = requests.answer(cluster.indicesWithMappings(names));
            Set<String> temporary = new TreeSet<>(requests.answer(HttpPartialResults.read(client::ask))
                    .settings()
                    .temporary()
                    .keySet());
            return new ClusterInventory(versions, plugins, indices, temporary, license(), keyOwners());
        });
    }

    private Reply<License> license() {
        return client.ask(HttpLicense.read())
                .then(found -> found.map(license -> Reply.answer(new License(license.type(), license.end())))
                        .orElseGet(() -> Reply.failure(FailureKind.UNEXPECTED, "The cluster has no license.")));
    }

    /**
     * Counts the valid API keys of each owner with a search of the security index. Before version 8.13, the API for
     * keys can only list them all, and Fleet can have very many.
     */
    private Reply<List<KeyOwner>> keyOwners() {
        return client.ask(Request.post(
                        "/.security/_search?allow_partial_search_results=false",
                        KEY_OWNERS,
                        JsonNode.class,
                        HttpTakeover::keyOwners)
                .whenMissing("index_not_found_exception", List.of()));
    }

    private static List<KeyOwner> keyOwners(JsonNode answer) {
        JsonNode realms = answer.at("/aggregations/realms/buckets");
        MalformedAnswerException.require(realms.isArray(), "the realms are missing");
        List<KeyOwner> owners = new ArrayList<>();
        for (JsonNode realm : realms) {
            for (JsonNode user : realm.at("/users/buckets")) {
                owners.add(new KeyOwner(
                        realm.path("key").asText(),
                        user.path("key").asText(),
                        user.path("doc_count").asLong()));
            }
        }
        return owners;
    }

    private record Nodes(Map<String, Node> nodes) {}

    private record Node(String name, String version, Optional<List<Plugin>> plugins) {}

    private record Plugin(String name) {}

    @Override
    public Reply<Map<String, String>> reservedUsers() {
        return client.ask(Request.get(
                        "/.security/_search?q=type:reserved-user&size=100&allow_partial_search_results=false",
                        JsonNode.class,
                        HttpTakeover::hashes)
                .whenMissing("index_not_found_exception", Map.of()));
    }

    private static Map<String, String> hashes(JsonNode answer) {
        MalformedAnswerException.require(answer.at("/hits/hits").isArray(), "the hits are missing");
        Map<String, String> users = new TreeMap<>();
        for (JsonNode hit : answer.at("/hits/hits")) {
            String id = hit.path("_id").asText();
            String hash = hit.at("/_source/password").asText("");
            if (id.startsWith(RESERVED_USER)
                    && !hash.isEmpty()
                    && hit.at("/_source/enabled").asBoolean()) {
                users.put(id.substring(RESERVED_USER.length()), hash);
            }
        }
        return users;
    }

    @Override
    public Reply<Optional<Instant>> newestSnapshot() {
        return client.ask(Request.get(
                        "/_snapshot/_all/_all?sort=start_time&order=desc&size=50"
                                + "&filter_path=snapshots.state,snapshots.start_time_in_millis",
                        Snapshots.class,
                        answer -> answer.snapshots().orElse(List.of()).stream()
                                .filter(snapshot -> snapshot.state().equals("SUCCESS"))
                                .map(snapshot -> Instant.ofEpochMilli(snapshot.startTimeInMillis()))
                                .max(Comparator.naturalOrder()))
                .as(Limits.Kind.TABLE));
    }

    private record Snapshots(Optional<List<Snapshot>> snapshots) {}

    private record Snapshot(String state, long startTimeInMillis) {}

    @Override
    public Reply<List<String>> certificateSerials() {
        return cluster.certificates(node)
                .then(certificates -> Reply.answer(certificates.stream()
                        .map(ElasticsearchApi.NodeCertificate::serial)
                        .toList()));
    }

    @Override
    public Reply<Done> flush() {
        FlushRequest flush = FlushRequest.of(all -> all.expandWildcards(ExpandWildcard.Open, ExpandWildcard.Hidden));
        return client.ask(Request.checked(FlushRequest._ENDPOINT, flush, JsonNode.class, any -> new Done())
                .as(Limits.Kind.SLOW));
    }

    @Override
    public Reply<Done> registerRestart(String nodeId, String reason) {
        return Outcome.required(cluster.registerRestart(nodeId, reason));
    }

    @Override
    public Reply<Done> forgetShutdown(String nodeId) {
        return Outcome.required(cluster.forgetShutdown(nodeId));
    }

    @Override
    public Reply<Done> setSettings(Map<String, String> values) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        values.forEach(body.putObject("persistent")::put);
        values.keySet().forEach(body.putObject("transient")::putNull);
        return client.ask(Request.put(SETTINGS, body));
    }

    @Override
    public Reply<Done> updateSettings(SettingsUpdate update) {
        return client.ask(Request.put(SETTINGS, update.body()));
    }

    @Override
    public Reply<Done> removeSettings(List<String> keys) {
        ObjectNode body = JsonNodeFactory.instance.objectNode();
        keys.forEach(body.putObject("persistent")::putNull);
        keys.forEach(body.putObject("transient")::putNull);
        return client.ask(Request.put(SETTINGS, body));
    }

    @Override
    public Reply<Done> clearVotingExclusions() {
        return Outcome.required(cluster.clearVotingExclusions());
    }

    @Override
    public Reply<Done> removeDesiredNodes() {
        return client.ask(Request.deleteUnconfirmed(DESIRED_NODES));
    }

    @Override
    public void close() {
        cluster.close();
        client.close();
    }
}
