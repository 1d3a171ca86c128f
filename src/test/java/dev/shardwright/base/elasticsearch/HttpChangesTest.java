package dev.shardwright.base.elasticsearch;

import static dev.shardwright.base.elasticsearch.answer.Outcome.required;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.base.elasticsearch.cluster.DetailAnswers;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.settings.SettingsUpdate;
import dev.shardwright.base.elasticsearch.target.Target;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Requests that change the cluster: what is sent, and that only a confirmation by the server counts as success. */
class HttpChangesTest extends OneServerTest {
    private static final String TOO_SLOW = "timed out waiting for voting config exclusions to take effect";

    /** A named change. */
    private record Change(String name, Function<HttpElasticsearch, Reply<Done>> made, String answer) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Stream<Change> changes() {
        return Stream.of(
                new Change("drain", api -> required(api.drain(Set.of("b", "a"))), DetailAnswers.ACKNOWLEDGED),
                new Change("exclude", api -> required(api.excludeFromVoting("m 1")), ""),
                new Change("clear", api -> required(api.clearVotingExclusions()), ""),
                new Change(
                        "register",
                        api -> required(api.registerRestart("n/1", "a \"new\" image")),
                        "{\"acknowledged\":true}"),
                new Change("forget", api -> required(api.forgetShutdown("n1")), "{\"acknowledged\":true}"),
                new Change("reload", api -> api.reloadSecureSettings("a1"), DetailAnswers.RELOADED));
    }

    static Stream<Arguments> requests() {
        List<String> wanted = List.of(
                "PUT /_cluster/settings?master_timeout=2s&timeout=2s"
                        + " {\"persistent\":{\"cluster.routing.allocation.exclude.shardwright_node\":\"a,b\"}}",
                "POST /_cluster/voting_config_exclusions?node_names=m%201&timeout=1s ",
                "DELETE /_cluster/voting_config_exclusions?wait_for_removal=false ",
                "PUT /_nodes/n%2F1/shutdown"
                        + " {\"allocation_delay\":\"10m\",\"reason\":\"a \\\"new\\\" image\",\"type\":\"restart\"}",
                "DELETE /_nodes/n1/shutdown ",
                "POST /_nodes/a1/reload_secure_settings?timeout=3s ");
        List<Change> changes = changes().toList();
        return Stream.iterate(0, i -> i < changes.size(), i -> i + 1)
                .map(i -> Arguments.of(changes.get(i), wanted.get(i)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("requests")
    void sendsTheExpectedRequestAndSucceeds(Change change, String wanted) {
        server.answers(200, change.answer());
        assertThat(change.made().apply(api).asOptional()).contains(new Done());
        assertThat(server.sent()).containsExactly(wanted);
    }

    @Test
    void persistentAndTransientSettingsChangeInOneRequest() {
        server.answers(200, DetailAnswers.ACKNOWLEDGED);
        assertThat(api.updateSettings(
                                new SettingsUpdate(Map.of("a", Optional.of("false")), Map.of("a", Optional.empty())))
                        .asOptional())
                .isPresent();
        assertThat(server.sent())
                .singleElement()
                .asString()
                .endsWith("{\"persistent\":{\"a\":\"false\"},\"transient\":{\"a\":null}}");
    }

    @Test
    void drainingNoNodesRemovesTheSetting() {
        server.answers(200, DetailAnswers.ACKNOWLEDGED);
        assertThat(api.drain(Set.of()).asOptional()).isPresent();
        assertThat(server.sent()).singleElement().satisfies(sent -> assertThat(sent)
                .endsWith("{\"persistent\":{\"cluster.routing.allocation.exclude.shardwright_node\":null}}"));
    }

    @Test
    void retryOfFailedShardsAsksForNoClusterState() {
        server.answers(200, "{\"acknowledged\":true}");
        assertThat(required(api.retryFailedShards()).asOptional()).isPresent();
        assertThat(server.sent()).singleElement().satisfies(sent -> assertThat(sent)
                .startsWith("POST /_cluster/reroute?")
                .contains("retry_failed=true", "filter_path=acknowledged"));
    }

    @Test
    void aReplicaIsAssignedWithACommandThatCannotReplaceAPrimary() {
        server.answers(200, "{\"acknowledged\":true}");
        assertThat(required(api.assignReplica("logs", 2, "es-1")).asOptional()).isPresent();
        assertThat(server.sent()).singleElement().satisfies(sent -> assertThat(sent)
                .startsWith("POST /_cluster/reroute?")
                .contains("filter_path=acknowledged")
                .endsWith(
                        "{\"commands\":[{\"allocate_replica\":{\"index\":\"logs\",\"shard\":2,\"node\":\"es-1\"}}]}"));
    }

    static Stream<Arguments> refusals() {
        return changes()
                .flatMap(change -> Stream.of(
                        Arguments.of(change, 401, change.answer(), FailureKind.UNAUTHORIZED),
                        Arguments.of(change, 403, change.answer(), FailureKind.FORBIDDEN),
                        Arguments.of(change, 404, change.answer(), FailureKind.UNEXPECTED),
                        Arguments.of(change, 405, DetailAnswers.WRONG_METHOD, FailureKind.UNEXPECTED),
                        Arguments.of(change, 400, DetailAnswers.NO_HANDLER, FailureKind.UNEXPECTED),
                        Arguments.of(change, 429, change.answer(), FailureKind.BUSY),
                        Arguments.of(change, 500, change.answer(), FailureKind.SERVER_ERROR),
                        Arguments.of(change, 503, change.answer(), FailureKind.UNAVAILABLE),
                        Arguments.of(change, 204, "", FailureKind.UNEXPECTED),
                        Arguments.of(change, 202, change.answer(), FailureKind.UNEXPECTED),
                        Arguments.of(change, 200, "<html>", FailureKind.MALFORMED),
                        Arguments.of(change, 200, "{", FailureKind.MALFORMED),
                        Arguments.of(change, 200, "{\"acknowledged\":false}", FailureKind.MALFORMED)));
    }

    @ParameterizedTest(name = "{0}: {1} {3}")
    @MethodSource("refusals")
    void aBadResponseIsAFailure(Change change, int status, String body, FailureKind problem) {
        server.answers(status, body);
        assertThat(failure(change.made().apply(api)).problem()).isEqualTo(problem);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("changes")
    void aRefusalHasTheReasonOfElasticsearch(Change change) {
        server.answers(400, DetailAnswers.error("illegal_argument_exception", "unknown setting [archived.a.b]", 400));
        assertThat(failure(change.made().apply(api)).message()).contains("unknown setting [archived.a.b]");
    }

    static Stream<Arguments> withBodies() {
        return changes().filter(change -> !change.answer().isEmpty()).flatMap(change -> Stream.of(
                        "", "{}", "[]", "{\"acknowledged\":\"true\"}")
                .map(body -> Arguments.of(change, body)));
    }

    @ParameterizedTest(name = "{0}: {1}")
    @MethodSource("withBodies")
    void aResponseWithoutConfirmationIsAFailure(Change change, String body) {
        server.answers(200, body);
        assertThat(failure(change.made().apply(api)).problem()).isEqualTo(FailureKind.MALFORMED);
    }

    static Stream<Arguments> votes() {
        return Stream.of(
                Arguments.of(500, DetailAnswers.error("timeout_exception", TOO_SLOW, 500), true),
                Arguments.of(429, DetailAnswers.error("timeout_exception", TOO_SLOW, 429), true),
                Arguments.of(500, DetailAnswers.error("timeout_exception", "timed out waiting for a task", 500), false),
                Arguments.of(500, DetailAnswers.error("exception", TOO_SLOW, 500), false),
                Arguments.of(
                        503,
                        DetailAnswers.error("process_cluster_event_timeout_exception", "failed to process", 503),
                        false),
                Arguments.of(
                        400,
                        DetailAnswers.error(
                                "illegal_argument_exception",
                                "add voting config exclusions request for [b1] would exceed the maximum",
                                400),
                        false));
    }

    @ParameterizedTest
    @MethodSource("votes")
    void aRecordedExclusionNeedNotTakeEffectAtOnce(int status, String body, boolean done) {
        server.answers(status, body);
        assertThat(required(api.excludeFromVoting("m-0")).asOptional().isPresent())
                .isEqualTo(done);
        assertThat(required(api.clearVotingExclusions()).asOptional()).isEmpty();
    }

    @Test
    void deletingAMissingShutdownRecordSucceeds() {
        server.answers(
                404,
                DetailAnswers.error("resource_not_found_exception", "node [n1] is not currently shutting down", 404));
        assertThat(required(api.forgetShutdown("n1")).asOptional()).isPresent();
        assertThat(required(api.registerRestart("n1", "x")).asOptional()).isEmpty();
    }

    static Stream<String> badReloads() {
        String one = DetailAnswers.RELOADED;
        return Stream.of(
                one.replace(
                        "{\"name\":\"a1\"}",
                        "{\"name\":\"a1\",\"reload_exception\":{\"type\":\"security_exception\",\"reason\":\"x\"}}"),
                one.replace("\"vcePIDiyS0u\":{\"name\":\"a1\"}", ""),
                one.replace("{\"name\":\"a1\"}", "{\"name\":\"a1\"},\"W7bNoHEnTAm\":{\"name\":\"a2\"}"),
                one.replace("a1", "a11"),
                one.replace("\"failed\":0", "\"failed\":1"),
                one.replace("\"successful\":1", "\"successful\":0"),
                one.replace("\"total\":1", "\"total\":2"),
                one.replace("\"_nodes\"", "\"other\""),
                DetailAnswers.NO_SUCH_NODES);
    }

    @ParameterizedTest
    @MethodSource("badReloads")
    void nodeThatCouldNotReloadIsAFailure(String body) {
        server.answers(200, body);
        assertThat(failure(api.reloadSecureSettings("a1")).problem()).isEqualTo(FailureKind.MALFORMED);
    }

    @Test
    void aChangeThatHangsTimesOut() throws Exception {
        try (RawServer silent = new RawServer(RawServer::readOn);
                HttpElasticsearch impatient = new HttpElasticsearch(
                        new Target(List.of(silent.endpoint()), false, "op", "pw", List.of(), Optional.empty()),
                        new Limits(Duration.ofMillis(300), Duration.ofMillis(300)))) {
            assertThat(failure(impatient.drain(Set.of("a"))).problem()).isEqualTo(FailureKind.TIMED_OUT);
        }
    }

    private static Failure<?> failure(Reply<?> reply) {
        assertThat(reply).isInstanceOf(Failure.class);
        return (Failure<?>) reply;
    }
}
