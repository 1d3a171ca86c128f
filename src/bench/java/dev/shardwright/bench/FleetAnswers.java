package dev.shardwright.bench;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The responses of a cluster that has an ElasticUser. It counts the requests. The operator parses or keeps the long
 * lists, so these are long too. Their sizes are estimates.
 */
final class FleetAnswers extends EsAnswers {
    static final String ROLE = "viewer";

    private static final String MODULES = list(80, i -> "{\"name\":\"x-pack-module-" + i + "\"}");
    private static final String JAVA_OPTIONS = list(45, i -> "\"-Des.simulated.option" + i + "=true\"");
    private static final String ROLES = "{%s,%s}".formatted(role("superuser", 2), role(ROLE, 4));

    /** The kinds of requests that are counted. */
    enum Asked {
        POLL,
        LOGIN,
        VERIFICATION,
        OTHER,
        NOT_SIMULATED
    }

    private final String serialNumber;
    private final Map<Asked, Long> counts = new ConcurrentHashMap<>();

    FleetAnswers(String cluster, List<Pod> pods, String serialNumber) {
        super(cluster, pods);
        this.serialNumber = serialNumber;
    }

    /** The number of such requests so far. */
    long count(Asked kind) {
        return counts.getOrDefault(kind, 0L);
    }

    @Override
    Answer to(String method, String uri, String body) {
        String path = uri.split("[?]", 2)[0];
        Answer answer =
                switch (path) {
                    case "/_security/_authenticate" -> ok("{\"roles\":[\"" + ROLE + "\"],\"enabled\":true}");
                    case "/_security/role/superuser," + ROLE -> ok(ROLES);
                    case "/_security/_query/api_key" -> ok("{\"count\":0}");
                    case "/_ssl/certificates" ->
                        ok("[{\"path\":\"http/tls.crt\",\"serial_number\":\"" + serialNumber + "\"}]");
                    case String other when other.endsWith("/settings,jvm,plugins") -> ok(nodes(setup()));
                    default -> super.to(method, uri, body);
                };
        Asked kind = answer.body().contains(NOT_SIMULATED) ? Asked.NOT_SIMULATED : kind(path);
        if (counts.merge(kind, 1L, Long::sum) == 1 && kind == Asked.NOT_SIMULATED) {
            Console.print("  not simulated: " + method + " " + uri);
        }
        return answer;
    }

    private static Asked kind(String path) {
        return switch (path) {
            case "/_cluster/health" -> Asked.POLL;
            case "/_security/_authenticate" -> Asked.LOGIN;
            default -> path.endsWith("/_verify") ? Asked.VERIFICATION : Asked.OTHER;
        };
    }

    /** With what the nodes were started. They are all of one pool. */
    private String setup() {
        Pod pod = members.values().iterator().next();
        JsonNode file = Serialization.unmarshal(
                pod.getMetadata().getAnnotations().get(Labels.FILE + "elasticsearch.yml"), JsonNode.class);
        String settings = file.propertyStream()
                .map(setting -> "\"%s\":%s".formatted(setting.getKey(), asText(setting.getValue())))
                .collect(Collectors.joining(","));
        return "\"settings\":{%s},\"jvm\":{\"input_arguments\":[%s]},\"modules\":[%s]"
                .formatted(settings, JAVA_OPTIONS, MODULES);
    }

    /** Elasticsearch reports numbers and booleans as texts. */
    private static String asText(JsonNode value) {
        return value.isNumber() || value.isBoolean() ? "\"" + value + "\"" : value.toString();
    }

    private static String role(String name, int grants) {
        return """
                "%s":{"cluster":["monitor","manage_own_api_key"],"indices":[%s],"applications":[],"run_as":[],\
                "metadata":{"_reserved":true},"transient_metadata":{"enabled":true},"description":"%s"}""".formatted(name, list(grants, FleetAnswers::grant), "Grants access. ".repeat(15));
    }

    private static String grant(int number) {
        return """
                {"names":[".system-%1$d-*","logs-%1$d.*"],"privileges":["read","write","view_index_metadata"],\
                "allow_restricted_indices":false}""".formatted(number);
    }

    private static String list(int count, IntFunction<String> json) {
        return IntStream.range(0, count).mapToObj(json).collect(Collectors.joining(","));
    }
}
