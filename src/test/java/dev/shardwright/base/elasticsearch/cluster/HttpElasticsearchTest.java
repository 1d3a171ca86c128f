package dev.shardwright.base.elasticsearch.cluster;

import static dev.shardwright.base.elasticsearch.TestClients.NO_DEADLINE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.base.elasticsearch.Answers;
import dev.shardwright.base.elasticsearch.RawServer;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.Member;
import dev.shardwright.base.elasticsearch.cluster.ClusterView.VotingExclusion;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi.NodeVersion;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.Shards;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class HttpElasticsearchTest {
    private static final Duration BUDGET = Duration.ofSeconds(5);
    private static final Duration SHORT = Duration.ofMillis(400);
    private static final String PASSWORD = "s3cret-Pa55";

    private Optional<HttpElasticsearch> open = Optional.empty();
    private int closedPort;

    /** The first request of a run loads hundreds of classes. That must not count in the tests that measure time. */
    @BeforeAll
    static void loadClasses() throws IOException {
        try (TestServer server = TestServer.plain().answers(200, Answers.VIEW);
                HttpElasticsearch api =
                        new HttpElasticsearch(target(server.endpoint("es")), new Limits(NO_DEADLINE, NO_DEADLINE))) {
            assertThat(api.view().asOptional()).isPresent();
            server.answers(200, Answers.HEALTH);
            assertThat(api.health().asOptional()).isPresent();
        }
    }

    @AfterEach
    void close() {
        open.ifPresent(HttpElasticsearch::close);
    }

    @Test
    void connectsToTheAddressAndSendsTheHostName() throws Exception {
        try (TestServer server = TestServer.plain().answers(200, Answers.HEALTH)) {
            HttpElasticsearch api = open(NO_DEADLINE, server.endpoint("es-0.nodes.prod.svc"));
            assertThat(api.health().asOptional())
                    .contains(new ClusterHealth("search", ClusterHealth.Status.YELLOW, false, 5, 2, 11, 1, 2, 3, 1, 4));
            assertThat(server.requests()).singleElement().satisfies(request -> assertThat(request)
                    .startsWith("GET /_cluster/health?master_timeout=3s")
                    .contains("Host=es-0.nodes.prod.svc:")
                    .endsWith("Authorization=Basic b3A6czNjcmV0LVBhNTU="));
        }
    }

    @Test
    void parsesView() throws Exception {
        try (TestServer server = TestServer.plain().answers(200, Answers.VIEW)) {
            ClusterView view =
                    open(NO_DEADLINE, server.endpoint("es")).view().asOptional().orElseThrow();
            assertThat(view.clusterUuid()).contains("h7bGq4kzQ3uXw1dZb0aBcD");
            assertThat(view.uuidCommitted()).isTrue();
            assertThat(view.masterNodeName()).contains("search-master-0");
            assertThat(view.nodes())
                    .containsExactly(
                            new Member("n2", "e2", "search-data-0", List.of("data", "ingest"), Map.of()),
                            new Member("n1", "e1", "search-master-0", List.of("master"), Map.of()));
            assertThat(view.votingConfigNodeIds()).containsExactly("n1");
            assertThat(view.votingExclusions()).containsExactly(new VotingExclusion("n3", "search-master-1"));

            server.answers(200, Answers.VIEW.replace("h7bGq4kzQ3uXw1dZb0aBcD", "_na_"));
            assertThat(open(NO_DEADLINE, server.endpoint("es"))
                            .view()
                            .asOptional()
                            .orElseThrow()
                            .clusterUuid())
                    .isEmpty();
        }
    }

    @Test
    void viewHasTheBlocksOfWrites() throws Exception {
        String blocks = """
                {"blocks": {"global": {"1": {"retryable": true}, "6": {"retryable": false}},
                  "indices": {".ds-logs": {"12": {"retryable": false}}, "closed": {"4": {"retryable": false}}}},""";
        try (TestServer server =
                TestServer.plain().answers(200, blocks + Answers.VIEW.strip().substring(1))) {
            assertThat(open(NO_DEADLINE, server.endpoint("es"))
                            .view()
                            .asOptional()
                            .map(ClusterView::writeBlocks))
                    .contains(new WriteBlocks(List.of(".ds-logs"), List.of("cluster.blocks.read_only")));
        }
    }

    @Test
    void explainsTheAllocationOfACopy() throws Exception {
        String answer = """
                {"index": "logs", "shard": 0, "can_allocate": "no", "allocate_explanation": "It is not allowed.",
                 "node_allocation_decisions": [
                  {"deciders": [{"decider": "same_shard", "decision": "NO", "explanation": "has a copy"}]},
                  {"deciders": [{"decider": "enable", "decision": "NO", "explanation": "not allowed:\\nenable=none"},
                                {"decider": "throttling", "decision": "THROTTLE", "explanation": "later"}]}]}""";
        ShardCopy replica = Shards.of("logs/0: a -").getLast();
        try (TestServer server = TestServer.plain().answers(200, answer)) {
            HttpElasticsearch api = open(NO_DEADLINE, server.endpoint("es"));
            assertThat(api.explain(replica).asOptional().map(why -> why.message(new Remedies("shop", "es"))
                            .text()))
                    .contains("Elasticsearch does not allocate logs[0] (no): enable: not allowed: enable=none");
            server.answers(200, "{\"index\": \"logs\", \"shard\": 0}");
            assertThat(failure(api.explain(replica)).problem()).isEqualTo(FailureKind.MALFORMED);
        }
    }

    @Test
    void parsesVersions() throws Exception {
        try (TestServer server = TestServer.plain().answers(200, Answers.VERSIONS)) {
            assertThat(open(NO_DEADLINE, server.endpoint("es"))
                            .versions()
                            .asOptional()
                            .orElseThrow())
                    .containsExactly(
                            new NodeVersion("n1", "search-master-0", "8.19.21"),
                            new NodeVersion("n2", "search-data-0", "7.17.29"));
        }
    }

    static Stream<Arguments> badAnswers() {
        String noMaster = "{\"error\":{\"type\":\"master_not_discovered_exception\",\"reason\":null},\"status\":503}";
        String noShards = "{\"error\":{\"type\":\"search_phase_execution_exception\"},\"status\":503}";
        String blocked = "{\"error\":{\"type\":\"cluster_block_exception\"},\"status\":503}";
        return Stream.of(
                Arguments.of(401, "{}", FailureKind.UNAUTHORIZED),
                Arguments.of(403, "<html>", FailureKind.FORBIDDEN),
                Arguments.of(404, Answers.HEALTH, FailureKind.UNEXPECTED),
                Arguments.of(302, "", FailureKind.UNEXPECTED),
                Arguments.of(201, Answers.HEALTH, FailureKind.UNEXPECTED),
                Arguments.of(204, "", FailureKind.UNEXPECTED),
                Arguments.of(408, Answers.HEALTH, FailureKind.TIMED_OUT),
                Arguments.of(429, "", FailureKind.BUSY),
                Arguments.of(500, Answers.HEALTH, FailureKind.SERVER_ERROR),
                Arguments.of(502, "", FailureKind.UNAVAILABLE),
                Arguments.of(504, "", FailureKind.UNAVAILABLE),
                Arguments.of(503, noMaster, FailureKind.NO_MASTER),
                Arguments.of(503, blocked, FailureKind.NO_MASTER),
                Arguments.of(503, noShards, FailureKind.SERVER_ERROR),
                Arguments.of(503, "", FailureKind.UNAVAILABLE),
                Arguments.of(503, "<html>master_not_discovered_exception", FailureKind.UNAVAILABLE),
                Arguments.of(503, noMaster.substring(0, 60), FailureKind.UNAVAILABLE),
                Arguments.of(200, "", FailureKind.MALFORMED),
                Arguments.of(200, "   ", FailureKind.MALFORMED),
                Arguments.of(200, "null", FailureKind.MALFORMED),
                Arguments.of(200, "{}", FailureKind.MALFORMED),
                Arguments.of(200, "[]", FailureKind.MALFORMED),
                Arguments.of(200, "<html><body>Log in</body></html>", FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH.substring(0, 80), FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH + "}", FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH.replace("\"yellow\"", "\"blue\""), FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH.replace("\"yellow\"", "null"), FailureKind.MALFORMED),
                Arguments.of(
                        200,
                        Answers.HEALTH.replace("\"timed_out\":false", "\"timed_out\":\"false\""),
                        FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH.replace("_shards\":1,", "_shards\":\"1\","), FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH.replace("_shards\":1,", "_shards\":1.5,"), FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH.replace("_shards\":1,", "_shards\":-1,"), FailureKind.MALFORMED),
                Arguments.of(200, Answers.HEALTH.replace("relocating_shards", "other"), FailureKind.MALFORMED));
    }

    @ParameterizedTest
    @MethodSource("badAnswers")
    void aBadResponseIsAFailure(int status, String body, FailureKind problem) throws Exception {
        try (TestServer server = TestServer.plain().answers(status, body)) {
            Failure<?> failure =
                    failure(open(NO_DEADLINE, server.endpoint("es-0.svc")).health());
            assertThat(failure.problem()).isEqualTo(problem);
            assertThat(failure.message()).contains("es-0.svc", "127.0.0.1").hasSizeLessThanOrEqualTo(300);
            assertThat(failure.message()).doesNotContain(PASSWORD, "<html>", "\n");
        }
    }

    static Stream<Arguments> badViews() {
        return Stream.of(
                        "cluster_name",
                        "nodes",
                        "metadata",
                        "cluster_uuid\"",
                        "roles",
                        "cluster_coordination",
                        "last_committed_config",
                        "ephemeral_id",
                        "node_name",
                        "voting_config_exclusions",
                        "\"n1\":{")
                .map(Arguments::of);
    }

    @ParameterizedTest
    @MethodSource("badViews")
    void viewThatLacksAPart(String part) throws Exception {
        try (TestServer server =
                TestServer.plain().answers(200, Answers.VIEW.replace(part, part.replaceAll("[a-z]", "x")))) {
            assertThat(failure(open(NO_DEADLINE, server.endpoint("es")).view()).problem())
                    .isEqualTo(FailureKind.MALFORMED);
        }
    }

    static Stream<Arguments> badServers() {
        RawServer.Behaviour silent = RawServer::readOn;
        RawServer.Behaviour drips = RawServer::drip;
        RawServer.Behaviour resets = RawServer::reset;
        RawServer.Behaviour closes = socket -> {};
        return Stream.of(
                Arguments.of("accepts and never answers", silent, FailureKind.TIMED_OUT),
                Arguments.of("drips", drips, FailureKind.TIMED_OUT),
                Arguments.of("resets", resets, FailureKind.UNREACHABLE),
                Arguments.of("closes", closes, FailureKind.UNREACHABLE),
                Arguments.of(
                        "stops half-way",
                        RawServer.says("HTTP/1.1 200 OK\r\nContent-Length: 999\r\n\r\n{"),
                        FailureKind.UNREACHABLE),
                Arguments.of(
                        "breaks a chunk",
                        RawServer.says("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\nff\r\n{"),
                        FailureKind.UNREACHABLE),
                Arguments.of(
                        "speaks SSH", RawServer.says("SSH-2.0-OpenSSH_9.6\r\n".repeat(3)), FailureKind.UNREACHABLE),
                Arguments.of(
                        "endless header",
                        RawServer.says("HTTP/1.1 200 OK\r\nX: " + "x".repeat(70_000)),
                        FailureKind.MALFORMED));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("badServers")
    void brokenConnection(String what, RawServer.Behaviour behaviour, FailureKind problem) throws Exception {
        try (RawServer server = new RawServer(behaviour)) {
            HttpElasticsearch api = open(problem == FailureKind.TIMED_OUT ? SHORT : BUDGET, server.endpoint());
            long start = System.nanoTime();
            Failure<?> failure = failure(api.health());
            assertThat(Duration.ofNanos(System.nanoTime() - start)).as(what).isLessThan(BUDGET);
            assertThat(failure.problem()).as(failure.message()).isEqualTo(problem);
            assertThat(failure.message()).contains("raw.test");
        }
    }

    @Test
    void bodyWithoutEnd() throws Exception {
        byte[] megabyte = new byte[1024 * 1024];
        Arrays.fill(megabyte, (byte) ' ');
        try (TestServer server = TestServer.plain().answers(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (true) {
                exchange.getResponseBody().write(megabyte);
            }
        })) {
            Failure<?> failure =
                    failure(open(NO_DEADLINE, server.endpoint("es")).health());
            assertThat(failure.problem()).isEqualTo(FailureKind.MALFORMED);
            assertThat(failure.message()).contains("16 MiB");
        }
    }

    @Test
    void usesItsConnectionAgainAfterEveryKindOfAnswer() throws Exception {
        Set<InetSocketAddress> clients = ConcurrentHashMap.newKeySet();
        try (TestServer server = TestServer.plain().answers(exchange -> {
            clients.add(exchange.getRemoteAddress());
            switch (exchange.getRequestMethod()) {
                case "GET" -> TestServer.send(exchange, 200, Answers.HEALTH);
                case "PUT" -> TestServer.send(exchange, 200, DetailAnswers.ACKNOWLEDGED);
                case "POST" -> TestServer.send(exchange, 200, "");
                default -> TestServer.send(exchange, 404, DetailAnswers.error("x_exception", "x", 404));
            }
        })) {
            HttpElasticsearch api = open(NO_DEADLINE, server.endpoint("es"));
            for (int i = 0; i < 3; i++) {
                assertThat(api.health().asOptional()).isPresent();
                assertThat(api.drain(Set.of("a")).asOptional()).isPresent();
                assertThat(api.excludeFromVoting("a").asOptional()).isPresent();
                assertThat(Outcome.required(api.forgetShutdown("a"))).isInstanceOf(Failure.class);
            }
            assertThat(clients).hasSize(1);
        }
    }

    @Test
    void moreValuesThanFitIntoMemory() throws Exception {
        String many = Answers.HEALTH.replace(
                "{\"cluster_name\"", "{\"x\":[0" + ",0".repeat(4_000_000) + "],\"cluster_name\"");
        try (TestServer server = TestServer.plain().answers(200, many)) {
            Failure<?> failure =
                    failure(open(NO_DEADLINE, server.endpoint("es")).health());
            assertThat(failure.problem()).isEqualTo(FailureKind.MALFORMED);
            assertThat(failure.message()).contains("too many values");
        }
    }

    @Test
    void skipsUnreachableNodes() throws Exception {
        try (TestServer server = TestServer.plain().answers(200, Answers.HEALTH)) {
            Endpoint dead = refused();
            HttpElasticsearch api = open(NO_DEADLINE, dead, refused(), server.endpoint("es"));
            assertThat(api.health().asOptional()).isPresent();

            api.retarget(target(dead, refused(), refused(), server.endpoint("es")));
            assertThat(api.health().asOptional())
                    .as("stays with the node that answered")
                    .isPresent();
            api.retarget(target(dead, refused(), refused(), refused()));
            assertThat(failure(api.health()).problem()).isEqualTo(FailureKind.UNREACHABLE);
        }
    }

    @Test
    void asksAnotherNodeAfterAFailure() throws Exception {
        try (TestServer sick = TestServer.plain().answers(500, "");
                TestServer well = TestServer.plain().answers(200, Answers.HEALTH)) {
            HttpElasticsearch api = open(NO_DEADLINE, sick.endpoint("a"), well.endpoint("b"));
            assertThat(failure(api.health()).problem()).isEqualTo(FailureKind.SERVER_ERROR);
            assertThat(api.health().asOptional()).isPresent();
            assertThat(api.health().asOptional()).isPresent();
            assertThat(sick.requests()).hasSize(1);
        }
    }

    @Test
    void noEndpoint() {
        assertThat(failure(open(NO_DEADLINE).health()).problem()).isEqualTo(FailureKind.NO_ENDPOINT);
    }

    @Test
    void closeCancelsARunningRequest() throws Exception {
        try (RawServer server = new RawServer(RawServer::readOn)) {
            HttpElasticsearch api = open(Duration.ofSeconds(30), server.endpoint());
            FutureTask<Reply<ClusterHealth>> asked = new FutureTask<>(api::health);
            Thread.ofVirtual().start(asked);
            await().dontCatchUncaughtExceptions().until(() -> server.connections() == 1);
            api.close();
            await().dontCatchUncaughtExceptions().atMost(Duration.ofSeconds(5)).until(asked::isDone);
            assertThat(failure(asked.get()).problem()).isEqualTo(FailureKind.UNREACHABLE);
            assertThat(failure(api.health()).problem()).isEqualTo(FailureKind.UNREACHABLE);
        }
    }

    @Test
    void followsNewCredentialsAndHidesThem() throws Exception {
        try (TestServer server = TestServer.plain().answers(200, Answers.HEALTH)) {
            HttpElasticsearch api = open(NO_DEADLINE, server.endpoint("es"));
            Target changed =
                    new Target(List.of(server.endpoint("es")), false, "op", "other", List.of(), Optional.empty());
            api.retarget(changed);
            assertThat(api.health().asOptional()).isPresent();
            assertThat(server.requests().getFirst()).endsWith("Basic b3A6b3RoZXI=");
            assertThat(target().toString()).doesNotContain(PASSWORD);
        }
    }

    private HttpElasticsearch open(Duration budget, Endpoint... endpoints) {
        open.ifPresent(HttpElasticsearch::close);
        open = Optional.of(new HttpElasticsearch(target(endpoints), new Limits(budget, budget)));
        return open.get();
    }

    private static Target target(Endpoint... endpoints) {
        return new Target(List.of(endpoints), false, "op", PASSWORD, List.of(), Optional.empty());
    }

    /** Uses a port below the ephemeral range: a port that was free a moment ago may belong to another test by now. */
    private Endpoint refused() {
        return new Endpoint("gone", "127.0.0.1", ++closedPort);
    }

    private static Failure<?> failure(Reply<?> reply) {
        assertThat(reply).isInstanceOf(Failure.class);
        return (Failure<?>) reply;
    }
}
