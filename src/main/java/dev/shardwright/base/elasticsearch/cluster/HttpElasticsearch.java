package dev.shardwright.base.elasticsearch.cluster;

import co.elastic.clients.elasticsearch.cluster.DeleteVotingConfigExclusionsRequest;
import co.elastic.clients.elasticsearch.cluster.PostVotingConfigExclusionsRequest;
import co.elastic.clients.elasticsearch.cluster.RerouteRequest;
import co.elastic.clients.elasticsearch.nodes.ReloadSecureSettingsRequest;
import co.elastic.clients.json.JsonData;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.http.ClusterClient;
import dev.shardwright.base.elasticsearch.http.ExactNameClient;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.http.Limits.Kind;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.elasticsearch.network.Connections;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import jakarta.json.JsonValue;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Requests to a cluster that the operator runs. By default, a node without a master waits 30 seconds for one. The
 * timeouts in the addresses are shorter than those of this client, so that the reason is received.
 */
public final class HttpElasticsearch implements ElasticsearchApi.Connection, HttpState {

    /** The settings for the allocation of shards, and cluster.max_shards_per_node. */
    public static final String SETTINGS_WITH_SHARD_LIMIT = SETTINGS + ",defaults.cluster%5C.max_shards_per_node";

    public static final String HEALTH = "/_cluster/health?master_timeout=3s&timeout=3s";

    /**
     * The path of the node statistics for metrics. It names the wanted parts of the index statistics, because the parts
     * for vectors and completion visit the fields of each shard.
     */
    private static final String STATISTICS =
            "/_nodes/stats/indices,os,process,jvm,thread_pool,fs,transport,breaker/docs,store,indexing,get,search,"
                    + "refresh,flush,merge,translog,segments,fielddata,query_cache,request_cache?timeout=3s&filter_path="
                    + Stream.of(
                                    "name",
                                    "host",
                                    "roles",
                                    "indices",
                                    "os.cpu",
                                    "os.mem",
                                    "process",
                                    "jvm",
                                    "thread_pool",
                                    "fs.total",
                                    "fs.io_stats.total",
                                    "transport.*x_*",
                                    "breakers")
                            .map(field -> "nodes.*." + field)
                            .collect(Collectors.joining(","));

    private static final String SIZES = Stream.of("routing.state", "routing.primary", "store.size_in_bytes")
            .map(field -> "nodes.*.indices.shards.*.*." + field)
            .collect(Collectors.joining(","));

    private static final String NOT_YET = "timed out waiting for voting config exclusions";

    private final ClusterClient client;
    private final HealthReader<ClusterHealth> healthReader;
    private final HealthReader<ObjectNode> healthForMetrics;

    /** Creates a client, and sends nothing yet. */
    public HttpElasticsearch(Target target) {
        this(target, Limits.PATIENT);
    }

    public HttpElasticsearch(Target target, Limits limits) {
        this.client = new ClusterClient(target, limits);
        this.healthReader = HealthReader.of(client::ask);
        this.healthForMetrics = HealthReader.ofJson(client::ask);
    }

    @Override
    public void retarget(Target target) {
        client.retarget(target);
    }

    @Override
    public void close() {
        client.close();
    }

    @Override
    public <T> Reply<T> ask(Request<T> request) {
        return client.ask(request);
    }

    @Override
    public Optional<StateApi> stateOf(String nodeName) {
        return client.endpointOf(nodeName).map(endpoint -> new HttpState() {
            @Override
            public <T> Reply<T> ask(Request<T> request) {
                return client.askAndStay(endpoint, request);
            }
        });
    }

    @Override
    public Reply<ClusterHealth> health() {
        return healthReader.read();
    }

    @Override
    public NodeHealth healthOf(Endpoint node) {
        return new NodeHealthReader(
                        path -> client.askOnly(node, Request.get(path, JsonNode.class, answer -> answer)),
                        () -> Connections.areAcceptedBy(node))
                .read();
    }

    @Override
    public Reply<Statistics> statistics() {
        return healthForMetrics
                .read()
                .then(health -> client.ask(Request.get(
                        SETTINGS_WITH_SHARD_LIMIT,
                        SettingsJson.class,
                        settings -> health.put("max_shards_per_node", settings.shardsPerNode()))))
                .then(cluster -> client.ask(Request.get(
                        STATISTICS,
                        JsonNode.class,
                        answer -> new Statistics(
                                cluster, answer.path("nodes").valueStream().toList()))));
    }

    @Override
    public Reply<List<NodeVersion>> versions() {
        return client.ask(Request.get(
                "/_nodes/http?timeout=3s&filter_path=nodes.*.name,nodes.*.version",
                ClusterJson.Versions.class,
                ClusterJson.Versions::list));
    }

    @Override
    public Reply<List<NodeSetup>> setups(List<String> nodeIds) {
        return client.ask(Request.get(
                "/_nodes/" + ExactNameClient.encoded(nodeIds)
                        + "/settings,jvm,plugins?timeout=3s&flat_settings=true&filter_path=" + NodeSetup.Json.FILTER,
                NodeSetup.Json.class,
                NodeSetup.Json::list));
    }

    @Override
    public Reply<Map<String, String>> dynamicSettings() {
        return client.ask(DynamicSettings.request());
    }

    @Override
    public Reply<List<NodeDisk>> disks() {
        return client.ask(Request.get(
                "/_nodes/stats/fs?timeout=3s&filter_path=nodes.*.name,nodes.*.roles,nodes.*.fs.total",
                ClusterJson.Disks.class,
                ClusterJson.Disks::reported));
    }

    @Override
    public Reply<Map<String, Long>> indexSizes(List<String> prefixes) {
        return client.ask(Request.get(
                prefixes.stream().collect(Collectors.joining("*,", "/", "*"))
                        + "/_stats/store?expand_wildcards=all&forbid_closed_indices=false"
                        + "&filter_path=_shards.total,indices.*.total.store.size_in_bytes",
                ClusterJson.IndexSizes.class,
                ClusterJson.IndexSizes::bytes));
    }

    /**
     * Reads the sizes from the node statistics, where each node reports all of its shards, whatever their index is.
     * {@code _cat/shards} and {@code /_all/_stats} are refused if one index has a metadata block. In 7.17, the first
     * also lacks hidden indices, and fails for a closed one with an alias.
     */
    @Override
    public Reply<List<ShardCopy>> shardSizes() {
        return client.ask(Request.get(
                        "/_nodes/stats/indices/store?level=shards&timeout=10s&filter_path=_nodes,nodes.*.name," + SIZES,
                        ClusterJson.Sizes.class,
                        ClusterJson.Sizes::readable)
                .as(Kind.TABLE));
    }

    @Override
    public Reply<Map<String, Long>> recoveredAmounts() {
        return client.askBriefly(RecoveryRequests.amounts());
    }

    @Override
    public Reply<AllocationExplanation> explain(ShardCopy copy) {
        ObjectNode body = JsonNodeFactory.instance
                .objectNode()
                .put("index", copy.index())
                .put("shard", copy.shard())
                .put("primary", copy.primary());
        copy.node().ifPresent(node -> body.put("current_node", node));
        return client.ask(Request.post(
                "/_cluster/allocation/explain?filter_path=index,shard,can_allocate,allocate_explanation,"
                        + "can_move_to_other_node,move_explanation,node_allocation_decisions.deciders,"
                        + "unassigned_info.at,unassigned_info.details,node_allocation_decisions.node_name,"
                        + "node_allocation_decisions.store,target_node.name",
                body.toString(),
                ExplanationJson.class,
                ExplanationJson::meaning));
    }

    @Override
    public Reply<CopyCounters> copied(List<CopyCounters.Task> running) {
        return CopyCounters.read(running, client::ask);
    }

    @Override
    public Reply<Shutdowns> shutdowns() {
        return client.ask(ShutdownRequests.list());
    }

    @Override
    public Reply<List<NodeCertificate>> certificates(Endpoint node) {
        return client.askOnly(
                node, Request.getList("/_ssl/certificates", ClusterJson.Certificate.class, list -> list.stream()
                        .map(ClusterJson.Certificate::loaded)
                        .toList()));
    }

    @Override
    public Reply<Outcome<Done>> drain(Set<String> nodeNames) {
        JsonData names = JsonData.of(nodeNames.isEmpty() ? JsonValue.NULL : String.join(",", new TreeSet<>(nodeNames)));
        return change(Request.confirmed(Map.of("master_timeout", "2s", "timeout", "2s"), es -> es.cluster()
                .putSettings(settings -> settings.persistent(ClusterSettings.PREFIX + ClusterSettings.DRAIN_KEY, names))
                .acknowledged()));
    }

    @Override
    public Reply<Outcome<Done>> setAwareness(List<String> attributes) {
        JsonData names = JsonData.of(attributes.isEmpty() ? JsonValue.NULL : String.join(",", attributes));
        return change(Request.confirmed(Map.of("master_timeout", "2s", "timeout", "2s"), es -> es.cluster()
                .putSettings(settings -> settings.transient_(ClusterSettings.PREFIX + Awareness.KEY, names))
                .acknowledged()));
    }

    @Override
    public Reply<Outcome<Done>> updateSettings(SettingsUpdate update) {
        return change(Request.put("/_cluster/settings?master_timeout=2s&timeout=2s", update.body()));
    }

    /**
     * Excludes a node from voting, and accepts a timeout as success: Elasticsearch stores the exclusion first and then
     * waits for its effect. The request has no master_timeout, because 7.17 refuses it here.
     */
    @Override
    public Reply<Outcome<Done>> excludeFromVoting(String nodeName) {
        var exclude = PostVotingConfigExclusionsRequest.of(
                request -> request.nodeNames(nodeName).timeout(time -> time.time("1s")));
        return change(Request.silent(PostVotingConfigExclusionsRequest._ENDPOINT, exclude)
                .accepting(error ->
                        error.isOf("timeout_exception") && error.reason().startsWith(NOT_YET)
                                ? Optional.of(new Done())
                                : Optional.empty()));
    }

    /**
     * Clears the exclusions without waiting. By default, Elasticsearch waits until the excluded nodes have left, but
     * some of them stay.
     */
    @Override
    public Reply<Outcome<Done>> clearVotingExclusions() {
        var clear = DeleteVotingConfigExclusionsRequest.of(request -> request.waitForRemoval(false));
        return change(Request.silent(DeleteVotingConfigExclusionsRequest._ENDPOINT, clear));
    }

    @Override
    public Reply<Outcome<Done>> retryFailedShards() {
        return reroute(RerouteRequest.of(request -> request.retryFailed(true)));
    }

    @Override
    public Reply<Outcome<Done>> assignReplica(String index, int shard, String nodeName) {
        return reroute(RerouteRequest.of(request -> request.commands(command -> command.allocateReplica(
                replica -> replica.index(index).shard(shard).node(nodeName)))));
    }

    /**
     * Sends a reroute request, and asks only for its acknowledgement. Without that filter, versions before 9 answer
     * with the whole routing table.
     */
    private Reply<Outcome<Done>> reroute(RerouteRequest request) {
        Map<String, String> parameters = Map.of("master_timeout", "2s", "timeout", "2s", "filter_path", "acknowledged");
        return change(Request.confirmed(
                parameters, es -> es.cluster().reroute(request).acknowledged()));
    }

    @Override
    public Reply<Outcome<Done>> registerRestart(String nodeId, String reason) {
        return change(ShutdownRequests.restart(nodeId, reason));
    }

    @Override
    public Reply<Outcome<Done>> registerRemoval(String nodeId, String reason) {
        return change(ShutdownRequests.removal(nodeId, reason));
    }

    @Override
    public Reply<Outcome<Done>> forgetShutdown(String nodeId) {
        return change(ShutdownRequests.forget(nodeId));
    }

    private Reply<Outcome<Done>> change(Request<Done> request) {
        return client.ask(request.refusable());
    }

    @Override
    public Reply<Done> reloadSecureSettings(String nodeName) {
        var reload = ReloadSecureSettingsRequest.of(
                request -> request.nodeId(nodeName).timeout(time -> time.time("3s")));
        return Outcome.required(change(Request.checked(
                ReloadSecureSettingsRequest._ENDPOINT,
                reload,
                ClusterJson.Reloaded.class,
                reloaded -> reloaded.by(nodeName))));
    }
}
