package dev.shardwright.base.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.ServerWarnings;
import dev.shardwright.base.elasticsearch.content.ContentKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class ServerWarningsTest extends OneDataServerTest {
    private static final String PREFIX = "299 Elasticsearch-8.15.1-253e8544a65ad44581194068936f2a5d57c2c051 ";
    private static final ObjectNode BODY = JsonNodeFactory.instance.objectNode();

    private List<String> heard(Supplier<?> request, String... headers) {
        server.answers(exchange -> {
            exchange.getResponseHeaders().put("Warning", List.of(headers));
            TestServer.send(exchange, 200, "{\"acknowledged\":true}");
        });
        List<String> texts = new ArrayList<>();
        assertThat((Object) ServerWarnings.during(texts::add, request)).isInstanceOf(Reply.Answer.class);
        return texts;
    }

    @Test
    void theWarningsOfARequestForAUserArePassedOnAsText() {
        assertThat(heard(
                        () -> api.contentApi().putObject(ContentKind.IndexTemplate, "a", BODY, true),
                        PREFIX + "\"a+b \\\"c\\\", 5%25 %E2%82%AC%0Anext\"",
                        PREFIX + "\"100% second\" \"Mon, 01 Jan 2018 00:00:00 GMT\"",
                        PREFIX + "\"Your license will expire in [6] days.\"",
                        "299 proxy \"a text of another server\""))
                .containsExactly("a+b \"c\", 5% € next", "100% second");
    }

    @Test
    void thisHoldsForOtherKindsAndNotForTheOperatorsOwnRequests() {
        String header = PREFIX + "\"deprecated\"";
        assertThat(heard(() -> api.putRepository("r", "fs", Map.of()), header)).containsExactly("deprecated");
        assertThat(heard(() -> api.layoutApi().createIndex("a", BODY), header)).containsExactly("deprecated");
        assertThat(heard(() -> api.putMark("a", "b"), header)).isEmpty();
    }
}
