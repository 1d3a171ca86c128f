package dev.shardwright.migration.documents.worker.client;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.Checkpoints;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.SeqRange;
import dev.shardwright.migration.documents.worker.client.DocumentsException.Cause;
import dev.shardwright.migration.documents.worker.client.WriteResult.Effect;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DocumentRequestsTest {
    private static final DocumentKey KEY = new DocumentKey("a", Optional.empty());
    private static final String COMPLETE =
            "\"timed_out\":false,\"_shards\":{\"total\":1,\"successful\":1,\"failed\":0}";
    private static final String NO_HITS = "\"hits\":{\"total\":0,\"hits\":[]}";

    private TestServer server;
    private HttpDocuments api;

    @BeforeEach
    void open() throws IOException {
        server = TestServer.plain();
        Target target = new Target(List.of(server.endpoint("es")), false, "op", "pw", List.of(), Optional.empty());
        api = new HttpDocuments(target, bytes -> {});
    }

    @AfterEach
    void close() {
        api.close();
        server.close();
    }

    private List<StoredDocument> read() {
        return api.read("i", 0, List.of(new SeqRange(0, 9)), Set.of(), 10, 1 << 20);
    }

    private static DocumentsException failure(ThrowingCallable call) {
        return catchThrowableOfType(DocumentsException.class, call);
    }

    private static SourceBytes source(String json) {
        return SourceBytes.of(json.getBytes(UTF_8));
    }

    @Test
    void aSourceKeepsItsBytes() {
        String source = "{ \"é\\u00e9\" : 1.10, \"b\": [1E400, \"}\"], \"a\": {\"_id\": \"x\"} /* } */ }";
        server.answers(
                200,
                "{" + COMPLETE + ",\"hits\":{\"total\":{\"value\":1},\"hits\":[{\"_id\":\"😀\\\"\",\"_routing\":\"r\","
                        + "\"_source\": " + source + " ,\"sort\":[7],\"_version\":0}]}}");
        StoredDocument document = read().getFirst();
        assertThat(document.source().text()).isEqualTo(source);
        assertThat(document.key()).isEqualTo(new DocumentKey("😀\"", Optional.of("r")));
        assertThat(document.seqNo()).isEqualTo(7);
        assertThat(document.version()).isZero();
        assertThat(server.requests().getLast())
                .contains("_shards%3A0%7C_primary", "_source_exclude_vectors=false")
                .doesNotContain("filter_path");
    }

    @Test
    void parametersThatTheServerDoesNotKnowAreLeftOut() {
        server.answers(exchange -> {
            String query = exchange.getRequestURI().getQuery();
            String unknown = Stream.of("_primary", "search_pipeline")
                    .filter(query::contains)
                    .findFirst()
                    .orElse("_source_exclude_vectors");
            if (query.contains(unknown)) {
                String error = "{\"error\":{\"type\":\"illegal_argument_exception\",\"reason\":\"no [%s]\"}}";
                TestServer.send(exchange, 400, error.formatted(unknown));
            } else {
                TestServer.send(exchange, 200, "{" + COMPLETE + "," + NO_HITS + "}");
            }
        });
        assertThat(read()).isEmpty();
        assertThat(server.requests().getLast()).contains("_shards%3A0").doesNotContain("%7C", "pipeline");
    }

    @Test
    void noSearchPipelineRunsForASearchOrACount() {
        server.answers(200, "{" + COMPLETE + "," + NO_HITS + ",\"count\":0}");

        read();
        api.histogram("i", 0, List.of(new SeqRange(0, 9)), 1);
        api.locate("i", OptionalInt.empty(), List.of("a"));
        api.firstKeys("i", 0, 2);
        api.count("i");
        api.count("i", List.of("a"));

        assertThat(server.requests()).allMatch(request -> request.contains("search_pipeline=_none"));
    }

    @Test
    void noQueryHasMoreIdsThanASearchMayReturn() {
        server.answers(200, "{" + COMPLETE + ",\"hits\":{\"total\":7,\"hits\":[]},\"count\":7}");
        List<String> ids = IntStream.range(0, 12_000).mapToObj(i -> "id-" + i).toList();

        api.locate("i", OptionalInt.of(0), ids);

        assertThat(api.count("i", ids)).isEqualTo(3 * 7);
        assertThat(server.requests()).noneMatch(request -> request.contains("id-0\"") && request.contains("id-10000"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"timed_out\":true,\"_shards\":{\"total\":1,\"successful\":1,\"failed\":0}," + NO_HITS + "}",
                "{\"timed_out\":false,\"_shards\":{\"total\":1,\"successful\":0,\"failed\":0}," + NO_HITS + "}",
                "{\"timed_out\":false,\"_shards\":{\"total\":1,\"successful\":1,\"failed\":1}," + NO_HITS + "}",
                "{\"timed_out\":false,\"_shards\":{\"total\":0,\"successful\":0,\"failed\":0}," + NO_HITS + "}",
                "{" + COMPLETE + "}",
                "{" + COMPLETE + ",\"hits\":{\"total\":3,\"hits\":[]}}",
                "{" + COMPLETE + ",\"hits\":{\"total\":1,\"hits\":[{\"_id\":\"a\",\"sort\":[1]}]}}",
                "{" + COMPLETE + ",\"hits\":{\"total\":1,\"hits\":[{\"_id\":\"a\",\"_source\":{},\"sort\":[1]}]}}",
                "{" + COMPLETE + ",\"hits\":{\"total\":0,\"hits\":[",
                "<html>"
            })
    void aPartialSearchIsNoResult(String answer) {
        server.answers(200, answer);
        assertThat(failure(this::read).why()).isEqualTo(Cause.OTHER);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "{\"docs\":[]}",
                "{\"docs\":[{\"_id\":\"a\"}]}",
                "{\"docs\":[{\"_id\":\"b\",\"found\":false}]}",
                "{\"docs\":[{\"_id\":\"a\",\"found\":true}]}",
                "{\"docs\":[{\"_id\":\"a\",\"error\":{\"type\":\"no_shard_available_action_exception\"}}]}"
            })
    void aPartialGetNeverMeansThatADocumentIsAbsent(String answer) {
        server.answers(200, answer);
        assertThat(failure(() -> api.get("i", List.of(KEY), 1000)).why()).isEqualTo(Cause.OTHER);
    }

    @Test
    void aDocumentIsAbsentIfItsShardSaysSo() {
        server.answers(200, "{\"docs\":[{\"_id\":\"a\",\"found\":false}]}");
        assertThat(api.get("i", List.of(KEY), 1000)).containsExactly(Optional.empty());
        assertThat(failure(() -> api.get("i", List.of(KEY), 10)).why()).isEqualTo(Cause.TOO_LARGE);
    }

    @Test
    void onlyTheServerCanSayThatAnIndexIsGone() {
        server.answers(404, "{\"error\":{\"type\":\"index_not_found_exception\",\"reason\":\"no such index\"}}");
        assertThat(failure(() -> api.uuid("i")).why()).isEqualTo(Cause.INDEX_GONE);
        server.answers(404, "not found");
        assertThat(failure(() -> api.uuid("i")).why()).isEqualTo(Cause.OTHER);
        server.answers(401, "{}");
        assertThat(failure(() -> api.uuid("i")).why()).isEqualTo(Cause.LOGIN);
    }

    @ParameterizedTest
    @ValueSource(ints = {408, 429, 504})
    void aWriteThatTakesTooLongAsksForASmallerOne(int status) {
        server.answers(status, "{}");
        assertThat(failure(() -> api.write("i", List.of(new DocumentWrite.Put(KEY, source("{}")))))
                        .why())
                .isEqualTo(Cause.BUSY);
    }

    @Test
    void checkpointsAreThoseOfThePrimaryThatHasStarted() {
        String copy = "{\"routing\":{\"primary\":%s,\"state\":\"%s\"},"
                + "\"commit\":{\"user_data\":{\"history_uuid\":\"h\"}},\"seq_no\":{\"global_checkpoint\":%d,\"max_seq_no\":9}}";
        String others = copy.formatted(false, "STARTED", 1) + "," + copy.formatted(true, "INITIALIZING", -2);
        String stats = "{\"indices\":{\"i\":{\"shards\":{\"0\":[%s]}}}}";
        server.answers(200, stats.formatted(others + "," + copy.formatted(true, "RELOCATING", 8)));
        assertThat(api.checkpoints("i")).containsExactly(new Checkpoints(8, 9, "h"));
        server.answers(200, stats.formatted(others));
        assertThat(failure(() -> api.checkpoints("i"))).hasMessageContaining("is not started");
    }

    @Test
    void eachWriteHasItsOwnResultWithoutAValueOfItsDocument() {
        server.answers(200, """
                {"items":[{"create":{"status":201}},{"create":{"status":409,"error":{}}},
                {"create":{"status":429,"error":{}}},{"create":{"status":400,"error":{"type":"document_parsing_exception",
                "reason":"failed to parse field [n]. Preview of field's value: 'secret'",
                "caused_by":{"reason":"secret"}}}}]}""");
        DocumentWrite write = new DocumentWrite.Versioned(KEY, source("{}"), 1);
        List<WriteResult> results = api.write("i", List.of(write, write, write, write));
        assertThat(results)
                .extracting(WriteResult::effect)
                .containsExactly(Effect.WRITTEN, Effect.CONFLICT, Effect.LATER, Effect.REFUSED);
        assertThat(results.getLast().error()).isEqualTo("document_parsing_exception: failed to parse field [n]");
        assertThat(server.requests().getLast()).contains("pipeline=_none");
        assertThat(failure(() -> api.write("i", List.of(write)))).hasMessageContaining("one result for each");
    }

    @Test
    void noIdOrSourceCanEndALineOfABulkRequest() {
        DocumentKey odd = new DocumentKey("a\"}}\n", Optional.of("\\"));
        byte[] body = BulkBody.of(List.of(
                new DocumentWrite.Versioned(odd, source("{\n \"x\": 1.10, // why\n \"y\": \"\\n\"}"), 0),
                new DocumentWrite.Delete(KEY, 5, 2)));
        assertThat(new String(body, UTF_8)).isEqualTo("""
                {"index":{"_id":"a\\"}}\\n","routing":"\\\\","version":0,"version_type":"external"}}
                {"x":1.10,"y":"\\n"}
                {"delete":{"_id":"a","if_seq_no":5,"if_primary_term":2}}
                """);
    }

    @Test
    void contentIsEqualInAnyOrderOfFieldsButOnlyWithAllDigits() {
        SourceBytes one = source("{\"a\":0.10000000000000000001,\"b\":[1,2]}");
        assertThat(one.hasContentOf(source("{\"b\":[1,2],\n\"a\":0.10000000000000000001}")))
                .isTrue();
        assertThat(one.hasContentOf(source("{\"a\":0.1,\"b\":[1,2]}"))).isFalse();
        assertThat(one.hasContentOf(source("{\"a\":0.10000000000000000001,\"b\":[2,1]}")))
                .isFalse();
    }
}
