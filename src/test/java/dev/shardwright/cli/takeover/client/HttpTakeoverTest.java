package dev.shardwright.cli.takeover.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.http.ClusterClient;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.settings.HttpPartialResults;
import dev.shardwright.base.elasticsearch.target.Authentication;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.elasticsearch.target.Trust;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@DisplayName("the requests of a takeover")
class HttpTakeoverTest {
    private TestServer server;
    private Target target;
    private HttpTakeover api;

    @BeforeEach
    void connect() throws IOException {
        server = TestServer.plain();
        target = new Target(List.of(server.endpoint("node")), false, new Authentication.None(), new Trust.Public(), "");
        api = new HttpTakeover(target);
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    @Test
    @DisplayName("an empty answer gives no facts, no inventory and no users")
    void emptyAnswers() {
        assertThat(List.of(api.facts(), api.inventory(), api.reservedUsers()))
                .allMatch(reply -> reply.asOptional().isEmpty());
    }

    @Test
    @DisplayName("only a successful snapshot counts")
    void snapshots() {
        assertThat(api.newestSnapshot()).isEqualTo(Reply.answer(Optional.empty()));
        server.answers(200, """
                {"snapshots": [{"state": "PARTIAL", "start_time_in_millis": 9}, {"state": "SUCCESS", "start_time_in_millis": 7}]}""");
        assertThat(api.newestSnapshot()).isEqualTo(Reply.answer(Optional.of(Instant.ofEpochMilli(7))));
    }

    @Test
    @DisplayName("a built-in user that is disabled or has no password is not kept")
    void reservedUsers() {
        server.answers(200, """
                {"hits": {"hits": [
                  {"_id": "reserved-user-kibana_system", "_source": {"password": "hash", "enabled": true}},
                  {"_id": "reserved-user-apm_system", "_source": {"password": "hash", "enabled": false}},
                  {"_id": "reserved-user-kibana", "_source": {"password": "", "enabled": true}}]}}""");
        assertThat(api.reservedUsers()).isEqualTo(Reply.answer(Map.of("kibana_system", "hash")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            9.3.2  | {}                                               | 0 | search esql xpack
            8.18.1 | {}                                               | 0 | search xpack
            9.3.2  | {"search.default_allow_partial_results": "true"} | 0 | esql xpack
            9.3.2  | {}                                               | 1 | search""")
    @DisplayName(
            "partial results are turned off as far as each node knows the settings, and its config leaves them open")
    void partialResults(String version, String config, int silent, String expected) {
        server.answers(200, """
                {"_nodes": {"total": %d, "successful": 1, "failed": %d}, "nodes": {"a": {"version": "%s", "settings": %s}},
                 "persistent": {}, "transient": {}, "defaults": {"search.default_allow_partial_results": "true",
                   "esql.query.allow_partial_results": "true", "xpack.eql.default_allow_partial_results": "true"}}""".formatted(1 + silent, silent, version, config));
        ClusterClient client = new ClusterClient(target, new Limits(Duration.ofSeconds(15), Duration.ofSeconds(60)));
        try {
            assertThat(HttpPartialResults.read(client::ask)
                            .asOptional()
                            .orElseThrow()
                            .toTurnOff()
                            .keySet())
                    .map(key -> key.substring(0, key.indexOf('.')))
                    .containsExactlyInAnyOrder(expected.split(" ", -1));
        } finally {
            client.close();
        }
    }

    @Test
    @DisplayName("a transient setting does not outlast a change")
    void settings() {
        server.answers(200, "{\"acknowledged\": true}");
        api.setSettings(Map.of("a", "b"));
        api.removeSettings(List.of("a"));
        assertThat(server.sent())
                .map(request -> request.substring(request.indexOf('{')))
                .containsExactly(
                        "{\"persistent\":{\"a\":\"b\"},\"transient\":{\"a\":null}}",
                        "{\"persistent\":{\"a\":null},\"transient\":{\"a\":null}}");
    }
}
