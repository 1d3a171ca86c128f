package dev.shardwright.base.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.TestClients;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.base.elasticsearch.target.Target;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A master that steps down while it answers reports red, although every primary shard is active. */
class HealthReaderTest {
    private static final String NO_MASTER = """
            {"error": {"type": "master_not_discovered_exception", "reason": null}, "status": 503}""";

    static Stream<Arguments> stories() {
        return Stream.of(
                Arguments.of("an election in a green cluster", List.of(health("red", 0), health("green", 0)), "GREEN"),
                Arguments.of("an election during a restart", List.of(health("red", 2), health("yellow", 2)), "YELLOW"),
                Arguments.of("no new master", List.of(health("red", 0), NO_MASTER), "NO_MASTER"),
                Arguments.of("a lost primary", List.of(health("red", 2), health("red", 2)), "RED"),
                Arguments.of("a green cluster", List.of(health("green", 0)), "GREEN"),
                Arguments.of("a yellow cluster", List.of(health("yellow", 2)), "YELLOW"));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("stories")
    void pollOfACluster(String story, List<String> answers, String expected) throws IOException {
        assertThat(read(answers, target -> {
                    try (HttpElasticsearch api = TestClients.elasticsearch(target)) {
                        return api.health();
                    }
                }))
                .as(story)
                .isEqualTo(expected);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("stories")
    void checkOfALifecycle(String story, List<String> answers, String expected) throws IOException {
        assertThat(read(answers, target -> {
                    try (HttpData api = TestClients.data(target)) {
                        return api.health();
                    }
                }))
                .as(story)
                .isEqualTo(expected);
    }

    @Test
    void clusterThatStaysRedGetsOneRequestForEachPoll() throws IOException {
        String red = health("red", 2);
        String green = health("green", 0);
        assertThat(read(List.of(red, red, red, green, red, green), target -> {
                    try (HttpElasticsearch api = TestClients.elasticsearch(target)) {
                        return api.health()
                                .then(turnedRed -> api.health())
                                .then(stillRed -> api.health())
                                .then(recovered -> api.health());
                    }
                }))
                .isEqualTo("GREEN");
    }

    @Test
    void metricsShowTheHealthAfterTheElection() throws IOException {
        Queue<String> left = new ConcurrentLinkedQueue<>(List.of(health("red", 0), health("green", 0)));
        String others =
                "{\"persistent\": {}, \"transient\": {}, \"defaults\": {\"cluster.max_shards_per_node\": \"1000\"}}";
        try (TestServer server = TestServer.plain().answers(exchange -> {
                    boolean isHealth = exchange.getRequestURI().getPath().equals("/_cluster/health");
                    TestServer.send(exchange, 200, isHealth ? left.remove() : others);
                });
                HttpElasticsearch api = TestClients.elasticsearch(target(server))) {
            assertThat(api.statistics()
                            .asOptional()
                            .map(numbers -> numbers.cluster().path("status").asText()))
                    .contains("green");
        }
    }

    private static Target target(TestServer server) {
        return new Target(List.of(server.endpoint("es")), false, "op", "pw", List.of(), Optional.empty());
    }

    /** The status or the kind of failure. Asserts that each answer was requested, and nothing more. */
    private static String read(List<String> answers, Function<Target, Reply<ClusterHealth>> health) throws IOException {
        Queue<String> left = new ConcurrentLinkedQueue<>(answers);
        try (TestServer server = TestServer.plain().answers(exchange -> {
            String answer = left.remove();
            TestServer.send(exchange, answer.equals(NO_MASTER) ? 503 : 200, answer);
        })) {
            Reply<ClusterHealth> reply = health.apply(target(server));
            assertThat(server.sent()).as("requests").hasSameSizeAs(answers);
            return switch (reply) {
                case Reply.Answer<ClusterHealth> answer ->
                    answer.value().status().name();
                case Reply.Failure<ClusterHealth> failure -> failure.problem().name();
            };
        }
    }

    /** The fields of an answer of 9.5.3. */
    private static String health(String status, int unassigned) {
        return """
                {"cluster_name": "es", "status": "%s", "timed_out": false, "number_of_nodes": 3,
                 "number_of_data_nodes": 3, "active_shards": %d, "relocating_shards": 0, "initializing_shards": 0,
                 "unassigned_shards": %d, "delayed_unassigned_shards": 0, "number_of_pending_tasks": 1}
                """.formatted(status, 4 - unassigned, unassigned);
    }
}
