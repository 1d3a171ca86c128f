package dev.shardwright.base.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.util.CallDeadline;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

/** A request goes on waiting while its node shows that it is only busy. */
class SlowAnswersTest {
    private static final Duration USUAL = Duration.ofMillis(400);
    private static final Duration ENDLESS = Duration.ofMinutes(10);

    private final Semaphore checks = new Semaphore(0);

    @Test
    void eachKindOfRequestWaitsForABusyNode() throws IOException {
        List<Function<HttpElasticsearch, Reply<?>>> calls = List.of(
                HttpElasticsearch::health,
                HttpElasticsearch::statistics,
                api -> api.stateOf("es").orElseThrow().settings(),
                api -> api.drain(Set.of("a")));
        try (TestServer server = busy(1);
                HttpElasticsearch api = client(server, ENDLESS)) {
            for (var call : calls) {
                server.sent().clear();
                assertThat(call.apply(api))
                        .as("the late answer of the server")
                        .isInstanceOfSatisfying(Reply.Failure.class, failure -> assertThat(failure.problem())
                                .isEqualTo(FailureKind.SERVER_ERROR));
                assertThat(server.sent())
                        .as("it is not sent again")
                        .filteredOn(sent -> sent.contains(" /_"))
                        .hasSize(1);
                checks.drainPermits();
            }
        }
    }

    @Test
    void patienceHasAnEnd() throws IOException {
        try (TestServer server = busy(Integer.MAX_VALUE);
                HttpElasticsearch api = client(server, USUAL.multipliedBy(2))) {
            assertTimedOut(api.health());
        }
    }

    @Test
    void deadlineOfACallEndsItsPatienceAndNoOtherNodeGetsTheRequest() throws IOException {
        try (TestServer server = busy(Integer.MAX_VALUE);
                HttpElasticsearch api = new HttpElasticsearch(
                        new Target(
                                List.of(server.endpoint("a.test"), server.endpoint("b.test")),
                                false,
                                "op",
                                "pw",
                                List.of(),
                                Optional.empty()),
                        new Limits(ENDLESS, ENDLESS, ENDLESS))) {
            assertTimedOut(CallDeadline.within(USUAL, api::health));

            assertThat(server.sent()).hasSizeLessThan(2);
            assertThat(CallDeadline.limit(ENDLESS)).isEqualTo(ENDLESS);
        }
    }

    @Test
    void nodeThatHangsGetsNoPatience() throws IOException {
        try (TestServer server = TestServer.plain().answers(exchange -> awaitChecks(1));
                HttpElasticsearch api = client(server, ENDLESS)) {
            assertTimedOut(api.health());
        }
    }

    @Test
    void answerOfANodeAboutItselfDoesNotWaitForTheMaster() throws IOException {
        try (TestServer server = busy(Integer.MAX_VALUE);
                HttpElasticsearch api = client(server, ENDLESS)) {
            assertThat(api.healthOf(server.endpoint("es.test")).state())
                    .isIn(NodeHealth.State.ANSWERS, NodeHealth.State.SILENT);
            assertThat(server.sent())
                    .filteredOn(sent -> sent.startsWith("GET / "))
                    .hasSizeLessThan(2);
        }
    }

    /** The server answers its root at once, and any other path after this number of requests for the root. */
    private TestServer busy(int awaited) throws IOException {
        return TestServer.plain().answers(exchange -> {
            if (exchange.getRequestURI().getPath().equals("/")) {
                TestServer.send(exchange, 200, "{}");
                checks.release();
            } else {
                awaitChecks(awaited);
                TestServer.send(exchange, 500, "{}");
            }
        });
    }

    private void awaitChecks(int number) {
        try {
            checks.acquire(number);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static HttpElasticsearch client(TestServer server, Duration patience) {
        Target target = new Target(List.of(server.endpoint("es.test")), false, "op", "pw", List.of(), Optional.empty());
        return new HttpElasticsearch(target, new Limits(USUAL, USUAL, patience));
    }

    private static void assertTimedOut(Reply<?> reply) {
        assertThat(reply).isInstanceOfSatisfying(Reply.Failure.class, failure -> assertThat(failure.problem())
                .isEqualTo(FailureKind.TIMED_OUT));
    }
}
