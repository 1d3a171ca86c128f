package dev.shardwright.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.security.HttpSecurity;
import dev.shardwright.elasticsearch.security.SecurityApi;
import dev.shardwright.elasticsearch.security.SecurityApi.KeyInfo;
import dev.shardwright.elasticsearch.security.SecurityApi.KeyMark;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.Target;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The answers have the form of those of Elasticsearch 7.17 and 8.19. */
class HttpSecurityTest {
    private static final Authentication.Basic OWNER = new Authentication.Basic("owner", "secret");
    private static final KeyMark MARK = new KeyMark("shop", "app", "uid", List.of("a\"b"));
    private static final String KEY = """
            {"id":"%s","creation":1798346091482,"username":"u_1","realm":"file1","metadata":{"shardwright":%s},"_sort":[1798346091482,2]}""";

    private TestServer server;
    private HttpSecurity security;

    @BeforeEach
    void start() throws IOException {
        server = TestServer.plain();
        security = new HttpSecurity(
                new Target(List.of(server.endpoint("node")), false, "operator", "own", List.of(), Optional.empty()));
    }

    @AfterEach
    void stop() {
        security.close();
        server.close();
    }

    @Test
    void onlyTheCheckOfALoginIsSentWithIt() {
        server.answers(200, "{\"roles\":[\"a\"]}");
        assertThat(security.logIn(server.endpoint("node"), new Authentication.ApiKey("a2V5")))
                .isEqualTo(Reply.answer(Set.of("a")));
        security.roles();

        assertThat(server.requests().getFirst()).endsWith("Authorization=ApiKey a2V5");
        assertThat(server.requests().getLast())
                .endsWith(new Authentication.Basic("operator", "own").header().orElseThrow());
    }

    @Test
    void aKeyHasNoRoles() {
        server.answers(200, "{\"username\":\"owner\",\"roles\":[]}");

        assertThat(security.logIn(server.endpoint("node"), new Authentication.ApiKey("a2V5")))
                .isEqualTo(Reply.answer(Set.of()));
    }

    @Test
    void onlyPrivilegesChangeTheDigestOfARole() {
        server.answers(200, """
                {"superuser":{"cluster":["all"]},"other":{"cluster":["monitor"]},
                 "same":{"run_as":[],"metadata":{"a":1},"transient_metadata":{"enabled":true},"cluster":["all"]}}""");

        Map<String, SecurityApi.Role> roles = security.roles().asOptional().orElseThrow();

        assertThat(roles.get("superuser")).isEqualTo(roles.get("same")).isNotEqualTo(roles.get("other"));
    }

    @Test
    void aRoleThatTheLicenseDisablesIsNotLicensed() {
        server.answers(200, """
                {"superuser":{"cluster":["all"]},
                 "fields":{"transient_metadata":{"unlicensed_features":["fls"],"enabled":false}}}""");

        Map<String, SecurityApi.Role> roles = security.roles().asOptional().orElseThrow();

        assertThat(roles.get("superuser").licensed()).isTrue();
        assertThat(roles.get("fields").licensed()).isFalse();
    }

    @Test
    void aKeyIsGrantedWithItsMarkAndWithoutPrivilegesOfItsOwn() {
        server.answers(200, "{\"encoded\":\"a2V5\"}");

        assertThat(security.createKey(OWNER, MARK))
                .isEqualTo(Outcome.accepted(Reply.answer(new Authentication.ApiKey("a2V5"))));
        assertThat(server.sent())
                .containsExactly("POST /_security/api_key/grant?refresh=true&filter_path=encoded " + """
                {"grant_type":"password","username":"owner","password":"secret","api_key":{"name":"shop/app","metadata":\
                {"shardwright":{"namespace":"shop","name":"app","uid":"uid","roles":["a\\"b"]}}}}""");
    }

    @Test
    void listsAllPagesOfKeysWhateverTheirMetadataIs() {
        server.answers(exchange -> TestServer.send(
                exchange,
                200,
                server.sent().size() == 1
                        ? page(Collections.nCopies(1000, KEY.formatted("first", "\"text\"")))
                        : page(List.of(KEY.formatted("last", "{\"roles\":[\"a\"]}")))));

        Outcome<List<KeyInfo>> keys = security.keys("u_").asOptional().orElseThrow();

        assertThat(((Outcome.Accepted<List<KeyInfo>>) keys).value())
                .hasSize(1001)
                .endsWith(new KeyInfo("last", "u_1", "file1", Instant.ofEpochMilli(1798346091482L), List.of("a")));
        assertThat(server.sent().getLast()).contains("\"search_after\":[1798346091482,2]");
    }

    @Test
    void aClusterWithoutKeysHasAnEmptyList() {
        server.answers(200, "{\"count\":0}");

        assertThat(security.keys("u_")).isEqualTo(Outcome.accepted(Reply.answer(List.of())));
    }

    @ParameterizedTest
    @CsvSource({"0, true", "1, false"})
    void keysAreInvalidatedOnlyWithoutErrors(int errors, boolean done) {
        server.answers(
                200,
                "{\"invalidated_api_keys\":[],\"previously_invalidated_api_keys\":[],\"error_count\":" + errors + "}");

        assertThat(security.invalidate(List.of("a", "b")).asOptional().isPresent())
                .isEqualTo(done);
        assertThat(server.sent()).containsExactly("DELETE /_security/api_key {\"ids\":[\"a\",\"b\"]}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{}",
                "[]",
                "{\"count\":1}",
                "{\"count\":1,\"api_keys\":[{}]}",
                "{\"encoded\":\"\"}",
                "{\"roles\":"
            })
    void anIncompleteAnswerIsAFailure(String body) {
        server.answers(200, body);

        assertThat(List.<Reply<?>>of(
                        security.logIn(server.endpoint("node"), OWNER),
                        security.roles(),
                        security.createKey(OWNER, MARK),
                        security.keys("u_"),
                        security.invalidate(List.of("a"))))
                .allMatch(reply -> reply instanceof Reply.Failure<?>);
    }

    private static String page(List<String> keys) {
        return "{\"count\":" + keys.size() + ",\"api_keys\":[" + String.join(",", keys) + "]}";
    }
}
