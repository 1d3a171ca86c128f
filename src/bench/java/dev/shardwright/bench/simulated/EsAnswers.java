package dev.shardwright.bench.simulated;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;

import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.e2e.harness.Console;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The responses of a green Elasticsearch cluster without indices to the requests that the operator sends to an idle
 * cluster.
 */
public class EsAnswers {
    static final String VERSION = AVAILABLE.newest();
    static final String NOT_SIMULATED = "not_simulated";

    private static final Set<String> PRINTED = ConcurrentHashMap.newKeySet();

    final String cluster;

    /** The pods of the nodes, by name. */
    public final Map<String, Pod> members = new TreeMap<>();

    public final StoredSnapshots snapshots = new StoredSnapshots();

    /** The body with which the only repository was registered; null before. */
    private volatile String repository;

    /** Creates the responses of a cluster that consists of these pods. */
    public EsAnswers(String cluster, List<Pod> pods) {
        this.cluster = cluster;
        pods.forEach(pod -> members.put(pod.getMetadata().getName(), pod));
    }

    /** Status and body. */
    public record Answer(int status, String body) {}

    public static Answer ok(String body) {
        return new Answer(200, body);
    }

    static Answer error(int status, String type, String reason) {
        return new Answer(
                status,
                "{\"error\":{\"type\":\"%s\",\"reason\":\"%s\"},\"status\":%d}".formatted(type, reason, status));
    }

    /** The operator goes on after many errors, with less work than for an answer. So each kind is printed once. */
    private static Answer notSimulated(int status, String request) {
        if (PRINTED.add(request)) {
            Console.print("  not simulated: " + request);
        }
        return error(status, NOT_SIMULATED, request);
    }

    /** @param filtered whether only the state and the place of each copy are requested */
    public String routingTable(boolean filtered) {
        return "{}";
    }

    /** Changes with each change of the cluster state. */
    public long stateVersion() {
        return 0;
    }

    public int copies() {
        return 0;
    }

    public int unassignedCopies() {
        return 0;
    }

    public Answer to(String method, String uri, String body) {
        String path = uri.replaceFirst("\\?.*", "");
        if (path.startsWith("/_snapshot/")) {
            return repository(path.split("/", -1), uri, body);
        }
        if (!method.equals("GET")) {
            return notSimulated(405, method + " " + path);
        }
        return switch (path) {
            case "/" ->
                ok("{\"cluster_name\":\"%s\",\"cluster_uuid\":\"%s\",\"version\":{\"number\":\"%s\"}}"
                        .formatted(cluster, uuid(), VERSION));
            case "/_cluster/health" -> ok(health());
            case "/_nodes/http" -> ok(nodes("\"version\":\"" + VERSION + "\""));
            case "/_nodes/stats/fs" ->
                ok(nodes("\"roles\":[\"data\"],\"fs\":{\"total\":{\"total_in_bytes\":1000000000,"
                        + "\"available_in_bytes\":900000000}}"));
            case "/_cluster/settings" ->
                ok("{\"persistent\":{},\"transient\":{},\"defaults\":{\"cluster.routing.allocation.enable\":\"all\"}}");
            case "/_cluster/state/version,master_node" -> ok("{" + version() + "}");
            case "/_resolve/index/*" -> ok("{\"indices\":[],\"aliases\":[]}");
            case "/_nodes/stats/indices/store" -> ok(sizes(Map.of()));
            case "/_nodes/shutdown" -> ok("{\"nodes\":[]}");
            case "/_nodes/plugins" -> ok(nodes(members.values(), EsAnswers::rolesField));
            case "/_ilm/policy" -> ok("{\"logs\":{\"version\":1},\"metrics\":{\"version\":1}}");
            case "/_license" -> ok("{\"license\":{\"status\":\"active\",\"uid\":\"u\",\"type\":\"basic\"}}");
            case "/_component_template/shardwright-*" -> new Answer(404, "{\"component_templates\":[]}");
            case String other when other.endsWith("/settings,jvm,plugins") -> ok(setups(other));
            case String other when other.contains("/_settings") -> ok("{}");
            case String other when other.endsWith("*/_stats/store") -> ok("{\"_shards\":{\"total\":0}}");
            default ->
                path.startsWith("/_cluster/state/")
                        ? ok(state(path.contains("routing_table") ? shards(uri.contains("routing_table.")) : ""))
                        : notSimulated(404, path);
        };
    }

    private Answer repository(String[] path, String uri, String body) {
        if (path.length == 3 && !body.isEmpty()) {
            repository = body;
            return ok("{\"acknowledged\":true}");
        }
        if (repository == null) {
            return error(404, "repository_missing_exception", "[" + path[2] + "] missing");
        }
        if (path.length == 3) {
            return ok("{\"" + path[2] + "\":" + repository + "}");
        }
        if (path.length > 4) {
            return notSimulated(404, path[4]);
        }
        return path[3].equals("_verify") ? ok(nodes("\"verified\":true")) : snapshots.get(path[3], uri);
    }

    /** @param shards the statistics of the shards of each node that has some, by its name */
    public String sizes(Map<String, String> shards) {
        return members.keySet().stream()
                .map(name -> "\"%s\":{\"name\":\"%s\"%s}"
                        .formatted(
                                id(name),
                                name,
                                shards.containsKey(name) ? ",\"indices\":{\"shards\":" + shards.get(name) + "}" : ""))
                .collect(Collectors.joining(",", beforeNodes(members.size()), "}}"));
    }

    private String health() {
        return "{\"cluster_name\":\"%s\",\"status\":\"%s\",\"timed_out\":false,\"number_of_nodes\":%d,"
                        .formatted(cluster, unassignedCopies() == 0 ? "green" : "yellow", members.size())
                + "\"number_of_data_nodes\":%d,\"active_primary_shards\":0,\"active_shards\":%d,"
                        .formatted(dataNodes(), copies() - unassignedCopies())
                + "\"relocating_shards\":0,\"initializing_shards\":0,\"unassigned_shards\":" + unassignedCopies() + ","
                + "\"delayed_unassigned_shards\":0,\"number_of_pending_tasks\":0}";
    }

    /** Elasticsearch leaves out a table of which the filter selects nothing. */
    private String shards(boolean filtered) {
        String indices = routingTable(filtered);
        return filtered && indices.equals("{}") ? "" : ",\"routing_table\":{\"indices\":" + indices + "}";
    }

    private String version() {
        return "\"state_uuid\":\"state-%d\",\"master_node\":\"%s\""
                .formatted(stateVersion(), id(masters().getFirst()));
    }

    private String state(String shards) {
        String voters = quoted(masters().stream().map(EsAnswers::id));
        return "{\"cluster_name\":\"%s\",\"cluster_uuid\":\"%s\",%s,\"nodes\":{%s},"
                        .formatted(cluster, uuid(), version(), members())
                + "\"metadata\":{\"cluster_uuid\":\"%s\",".formatted(uuid())
                + "\"cluster_coordination\":{\"term\":1,\"last_committed_config\":[%s],\"last_accepted_config\":[%s],"
                        .formatted(voters, voters)
                + "\"voting_config_exclusions\":[]}}" + shards + "}";
    }

    private String members() {
        return members.values().stream()
                .map(pod ->
                        "\"%s\":{\"name\":\"%s\",\"ephemeral_id\":\"e-%s\",\"roles\":[%s],\"attributes\":{\"shardwright_pod\":\"%s\"}}"
                                .formatted(
                                        id(pod),
                                        pod.getMetadata().getName(),
                                        pod.getMetadata().getUid(),
                                        quoted(roles(pod).stream()),
                                        pod.getMetadata().getUid()))
                .collect(Collectors.joining(","));
    }

    private String setups(String path) {
        List<String> ids = List.of(path.split("/", -1)[2].split(",|%2C", -1));
        List<Pod> asked =
                members.values().stream().filter(pod -> ids.contains(id(pod))).toList();
        return nodes(asked, NodeSetupJson::fields);
    }

    private String nodes(String fields) {
        return nodes(members.values(), pod -> fields);
    }

    private static String nodes(Collection<Pod> pods, Function<Pod, String> fields) {
        return pods.stream()
                .map(pod -> "\"%s\":{\"name\":\"%s\",%s}"
                        .formatted(id(pod), pod.getMetadata().getName(), fields.apply(pod)))
                .collect(Collectors.joining(",", beforeNodes(pods.size()), "}}"));
    }

    private static String beforeNodes(int count) {
        return "{\"_nodes\":{\"total\":%1$d,\"successful\":%1$d,\"failed\":0},\"nodes\":{".formatted(count);
    }

    private static String rolesField(Pod pod) {
        return "\"roles\":[" + quoted(roles(pod).stream()) + "]";
    }

    private List<Pod> masters() {
        return members.values().stream().filter(EsAnswers::isMaster).toList();
    }

    private long dataNodes() {
        return members.values().stream()
                .filter(pod -> roles(pod).contains("data"))
                .count();
    }

    public static boolean isMaster(Pod pod) {
        return roles(pod).contains("master");
    }

    private static List<String> roles(Pod pod) {
        return switch (Labels.pool(pod)) {
            case "master" -> List.of("master");
            case "data" -> List.of("data", "ingest");
            default -> List.of("data", "ingest", "master");
        };
    }

    /** The content of a JSON array of these texts. */
    static String quoted(Stream<String> texts) {
        return texts.map(text -> "\"" + text + "\"").collect(Collectors.joining(","));
    }

    public static String joined(int count, IntFunction<String> json) {
        return IntStream.range(0, count).mapToObj(json).collect(Collectors.joining(","));
    }

    private static String id(Pod pod) {
        return id(pod.getMetadata().getName());
    }

    public static String id(String node) {
        return "id-" + node;
    }

    /** Has 22 characters, like the UUIDs of Elasticsearch. */
    public String uuid() {
        return (cluster + "x".repeat(22)).substring(0, 22);
    }
}
