package dev.shardwright.base.elasticsearch.layout;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.base.elasticsearch.OneDataServerTest;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.util.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HttpLayoutsTest extends OneDataServerTest {
    private static final String INDEX = """
            {"a": {"aliases": {}, "mappings": %s, "settings": {"index.uuid": "u", "index.number_of_shards": "1",
              "index.version.created": "%s", "index.analysis.analyzer.x.filter.1": "stop",
              "index.analysis.analyzer.x.filter.0": "lowercase"}}}""";
    private static final String ROOT = """
            {"cluster_name": "c", "cluster_uuid": "u", "version": {"number": "%s"}}""";
    private static final String TYPES = """
            {"timed_out": false, "_shards": {"total": 2, "successful": %d, "failed": 0},
             "aggregations": {"types": {"sum_other_doc_count": 0, "buckets": [{"key": "dog", "doc_count": 3}]}}}""";

    @Test
    void ofSeveralTypesOnlyThoseWithDocumentsAreInUse() {
        String index = INDEX.formatted("{\"_default_\": {}, \"cat\": {}, \"dog\": {}}", "5050299");
        answers(Map.of("/", ROOT.formatted("5.5.2"), "/a", index, "/a/_search", TYPES.formatted(2)));

        IndexDefinition layout = acceptedValue(api.layoutApi().layout("a"));

        assertThat(layout.types()).contains(List.of("dog"));
        assertThat(layout.settings().get("index.analysis.analyzer.x.filter")).hasToString("[\"lowercase\",\"stop\"]");
        assertThat(layout.settings()).hasSize(4);

        answers(Map.of("/", ROOT.formatted("5.5.2"), "/a", index, "/a/_search", TYPES.formatted(1)));
        assertThat(failure(api.layoutApi().layout("a")).message()).contains("not every document was counted");
    }

    @Test
    void theVersionOfTheServerDecidesWhetherMappingsHaveTypes() {
        String index = INDEX.formatted("{\"properties\": {}}", "6082399");

        answers(Map.of("/", ROOT.formatted("7.10.2"), "/a", index));
        assertThat(acceptedValue(api.layoutApi().layout("a")).types()).isEmpty();

        answers(Map.of("/", ROOT.formatted("6.8.23"), "/a", index));
        assertThat(acceptedValue(api.layoutApi().layout("a")).types()).contains(List.of("properties"));
    }

    @Test
    void aChangeOfADataStreamCountsOnlyIfItWasApplied() {
        String answer = "{\"data_streams\": [{\"name\": \"a\", \"applied_to_data_stream\": %s, \"error\": \"why\"}]}";
        ObjectNode body = JsonNodeFactory.instance.objectNode();

        server.answers(200, answer.formatted(true));
        assertThat(acceptedValue(api.layoutApi().putStreamPart("a", StreamPart.SETTINGS, body)))
                .isNotNull();
        assertThat(server.sent().getLast()).startsWith("PUT /_data_stream/a/_settings");
        assertThat(acceptedValue(api.layoutApi().dataStream("a")).path("name").asText())
                .isEqualTo("a");
        assertThat(failure(api.layoutApi().dataStream("b")).problem()).isEqualTo(FailureKind.MALFORMED);

        server.answers(200, answer.formatted(false));
        assertThat(failure(api.layoutApi().putStreamPart("a", StreamPart.MAPPINGS, body))
                        .message())
                .contains("why");
    }

    @Test
    void aNodeThatDoesNotListItsTasksInTimeIsNamed() {
        String answer = """
                {%s "nodes": {"n1": {"tasks": {"n1:7": {"description": "requests[1], index[a][0]"}}}}}""";

        server.answers(200, answer.formatted(""));
        assertThat(acceptedValue(api.layoutApi().beingWritten(List.of("a", "b"))))
                .containsExactly("a");

        server.answers(200, answer.formatted("\"node_failures\": [{\"node_id\": \"n2\"}],"));
        assertThat(failure(api.layoutApi().beingWritten(List.of("b"))).message())
                .contains("n2");
        assertThat(server.sent().getLast()).contains("&timeout=");
    }

    @Test
    void anAliasIsNoIndex() {
        server.answers(200, INDEX.formatted("{}", "7172999"));

        assertThat(failure(api.layoutApi().layout("alias")).problem()).isEqualTo(FailureKind.MALFORMED);
    }

    @Test
    void theMarkFollowsSequenceNumbersWhereverTheShardIs() {
        String mark = mark("u", copy("n1", 4, 0, 9));

        assertThat(mark("u", copy("n2", 0, 0, 9))).isEqualTo(mark);
        assertThat(mark("u", copy("n1", 4, 0, 10))).isNotEqualTo(mark);
        assertThat(mark("again", copy("n1", 4, 0, 9))).isNotEqualTo(mark);
    }

    @Test
    void theHistoryIsThatOfThePrimaryShardsIfAllAreStarted() {
        String copy = copy("n1", 4, 0, 9);

        assertThat(states("u", 1, copy).get("a").history()).contains(WriteState.historyOf(List.of("first")));
        assertThat(states("u", 1, copy("n1", 4, 0, null)).get("a").history()).isEmpty();
        assertThat(states("u", 1, copy.replace("STARTED", "INITIALIZING"))).isEmpty();
        assertThat(states("u", 2, copy)).isEmpty();
        server.answers(200, "{}");
        assertThat(acceptedValue(api.layoutApi().writeStates(List.of("a")))).isEmpty();
    }

    @Test
    void withoutSequenceNumbersTheMarkFollowsCounters() {
        assertThat(List.of(
                        copy("n1", 4, 0, null), copy("n1", 5, 0, null), copy("n1", 4, 1, null), copy("n2", 4, 0, null)))
                .extracting(copy -> mark("u", copy))
                .doesNotHaveDuplicates();
    }

    @Test
    void onlyTheServerSaysThatADocumentIsMissing() {
        server.answers(404, "{\"_index\": \"a\", \"found\": false}");
        assertThat(acceptedValue(api.layoutApi().document("a", "order"))).isEmpty();

        server.answers(404, "{\"error\": {\"type\": \"index_not_found_exception\", \"reason\": \"no\"}}");
        assertThat(errorOf(api.layoutApi().document("a", "order")).type()).isEqualTo("index_not_found_exception");

        server.answers(404, "<html>");
        assertThat(failure(api.layoutApi().document("a", "order")).problem()).isEqualTo(FailureKind.UNEXPECTED);
    }

    @Test
    void aDocumentIsWrittenWhetherItIsNewOrNot() {
        JsonNode order = Json.tree(Map.of("number", 1));

        server.answers(201, "{\"result\": \"created\"}");
        assertThat(acceptedValue(api.layoutApi().putDocument("a", "order", order)))
                .isNotNull();

        server.answers(200, "{\"result\": \"updated\"}");
        assertThat(acceptedValue(api.layoutApi().putDocument("a", "order", order)))
                .isNotNull();

        server.answers(201, "{}");
        assertThat(failure(api.layoutApi().putDocument("a", "order", order)).problem())
                .isEqualTo(FailureKind.UNEXPECTED);
    }

    private String mark(String uuid, String copy) {
        return states(uuid, 1, copy).get("a").mark();
    }

    private Map<String, WriteState> states(String uuid, int shards, String copy) {
        answers(Map.of(
                "/a/_stats/docs,indexing",
                "{\"indices\": {\"a\": {\"shards\": {\"0\": [" + copy + "]}}}}",
                "/a/_settings/index.uuid,index.number_of_shards",
                "{\"a\": {\"settings\": {\"index\": {\"uuid\": \"%s\", \"number_of_shards\": \"%d\"}}}}"
                        .formatted(uuid, shards)));
        return acceptedValue(api.layoutApi().writeStates(List.of("a")));
    }

    private static String copy(String node, int written, int deleted, Integer sequenceNumber) {
        return """
                {"routing": {"primary": true, "state": "STARTED", "node": "%s"}, "indexing": {"index_total": %d, "delete_total": %d} %s}
                """.formatted(
                        node,
                        written,
                        deleted,
                        sequenceNumber == null
                                ? ""
                                : ", \"seq_no\": {\"max_seq_no\": " + sequenceNumber
                                        + "}, \"commit\": {\"user_data\": {\"history_uuid\": \"first\"}}");
    }

    private void answers(Map<String, String> byPath) {
        server.answers(exchange -> TestServer.send(
                exchange, 200, byPath.get(exchange.getRequestURI().getPath())));
    }
}
