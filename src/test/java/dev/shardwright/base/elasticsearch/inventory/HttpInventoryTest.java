package dev.shardwright.base.elasticsearch.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.OneDataServerTest;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.inventory.InventoryApi.Stored;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class HttpInventoryTest extends OneDataServerTest {
    private static final String NO_HANDLER = "{\"error\":\"no handler found for uri [/_x] and method [GET]\"}";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            User | /_security/user                          | {"app":{"enabled":true},"elastic":{"enabled":true,"metadata":{"_reserved":true}}}
            User | /_plugins/_security/api/internalusers    | {"app":{"reserved":false},"admin":{"reserved":true}}
            Role | /_opendistro/_security/api/roles         | {"app":{"static":false},"all_access":{"static":true}}
            Role | /_xpack/security/role                    | {"app":{"cluster":[]}}
            Transform | /_transform                         | {"transforms":[{"id":"fleet","_meta":{"managed":true}},{"id":"app"}]}
            SlmPolicy | /_slm/policy                        | {"app":{"version":1}}
            EnrichPolicy | /_enrich/policy                  | {"policies":[{"config":{"match":{"name":"app"}}}]}
            StoredScript | /_cluster/state/metadata         | {"metadata":{"stored_scripts":{"app":{"lang":"painless"},"painless#app":{"lang":"painless"}}}}
            """)
    void listsWhatUsersHaveCreatedAtThePathThatTheServerKnows(Stored kind, String path, String answer) {
        server.answers(exchange -> {
            boolean isKnown = exchange.getRequestURI().getPath().equals(path);
            TestServer.send(exchange, isKnown ? 200 : 400, isKnown ? answer : NO_HANDLER);
        });
        assertThat(acceptedValue(api.inventoryApi().names(kind))).contains(Set.of("app"));
        assertThat(server.sent()).allMatch(request -> request.startsWith("GET ") && request.contains("filter_path"));
    }

    @ParameterizedTest
    @EnumSource(names = {"Transform", "SlmPolicy", "EnrichPolicy"})
    void aServerWithoutAModuleHasNoneOfItsObjects(Stored kind) {
        server.answers(400, NO_HANDLER);
        assertThat(acceptedValue(api.inventoryApi().names(kind))).isEmpty();
        server.answers(200, "{}");
        assertThat(acceptedValue(api.inventoryApi().names(kind))).contains(Set.of());
        server.answers(403, "{\"error\":{\"type\":\"security_exception\",\"reason\":\"no\"}}");
        assertThat(failure(api.inventoryApi().names(kind)).problem()).isEqualTo(FailureKind.FORBIDDEN);
    }

    @Test
    void tellsAServerWithoutUsersFromOneThatHidesThem() {
        server.answers(400, NO_HANDLER);
        assertThat(acceptedValue(api.inventoryApi().names(Stored.User))).isEmpty();
        server.answers(403, "{\"error\":{\"type\":\"security_exception\",\"reason\":\"no\"}}");
        assertThat(failure(api.inventoryApi().names(Stored.User)).problem()).isEqualTo(FailureKind.FORBIDDEN);
    }

    @Test
    void readsTheDeniedActionsAndTakesNoEmptyAnswerForAYes() {
        server.answers(200, """
                {"cluster":{"put":false,"get":true},"index":{"a":{"read":true,"block":false},"b":{"read":true,"block":true}}}""");
        assertThat(acceptedValue(denied()))
                .isEqualTo(new InventoryApi.Denied(Set.of("put"), Map.of("block", Set.of("a"))));
        server.answers(200, "{}");
        assertThat(failure(denied()).problem()).isEqualTo(FailureKind.MALFORMED);
    }

    @Test
    void readsWhatTheRolesHide() {
        server.answers(200, """
                {"indices":[{"names":["a*"],"privileges":["read"],"query":["{}"],"allow_restricted_indices":false},
                  {"names":["b"],"privileges":["all"],"field_security":[{"grant":["x"]}]}]}""");
        assertThat(acceptedValue(api.inventoryApi().grants()))
                .containsExactly(
                        new InventoryApi.Grant(List.of("a*"), List.of("read"), true, false),
                        new InventoryApi.Grant(List.of("b"), List.of("all"), false, true));
    }

    private Reply<Outcome<InventoryApi.Denied>> denied() {
        return api.inventoryApi().denied(List.of("put", "get"), List.of("a", "b"), List.of("read", "block"));
    }
}
