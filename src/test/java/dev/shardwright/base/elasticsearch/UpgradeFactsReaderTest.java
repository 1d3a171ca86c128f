package dev.shardwright.base.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.index.IndexAnswers;
import dev.shardwright.base.elasticsearch.upgrade.Deprecations;
import dev.shardwright.base.elasticsearch.upgrade.Deprecations.Issue;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFacts;
import dev.shardwright.base.elasticsearch.upgrade.UpgradeFactsReader;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the facts for an upgrade check are read from the responses. */
class UpgradeFactsReaderTest extends OneDataServerTest {
    private static final String INDICES = """
            {"metadata":{"cluster_uuid":"k3ozFkIASrq","indices":{"old":{"state":"open","system":false,"aliases":[],
            "settings":{"index.uuid":"u1","index.version.created":"7172999","index.number_of_shards":"1",
            "index.number_of_replicas":"1"}}}}}""";

    private static final String REPORT = """
            {"cluster_settings":[{"level":"warning","message":"harmless","url":"u","details":"d"}],
            "node_settings":[{"level":"critical","message":"Setting [a.b] is deprecated","url":"u",
              "details":"Remove the [a.b] setting. (nodes impacted: [es-0])","resolve_during_rolling_upgrade":false}],
            "index_settings":{"old":[{"level":"critical","message":"Old index with a compatibility version < 8.0","url":"u"}]},
            "data_streams":{},"templates":{"t":[{"level":"critical","message":"m","url":"u","details":""}]},
            "ilm_policies":{},"ml_settings":[]}""";

    /** Each request gets its own answer. */
    private Reply<UpgradeFacts> read(String indices, int status, String deprecations) {
        server.answers(exchange -> {
            String path = exchange.getRequestURI().getPath();
            boolean last = path.equals("/_migration/deprecations");
            TestServer.send(
                    exchange,
                    last ? status : 200,
                    last ? deprecations : path.startsWith("/_cluster/state") ? indices : IndexAnswers.CAPACITY_8_19);
        });
        return UpgradeFactsReader.read(api);
    }

    private UpgradeFacts facts(String deprecations) {
        return read(INDICES, 200, deprecations).asOptional().orElseThrow();
    }

    @Test
    void parsesAllParts() {
        UpgradeFacts facts = facts(REPORT);
        assertThat(facts.indices())
                .containsExactly(new UpgradeFacts.Index("old", 7172999, false, false, true, List.of()));
        assertThat(facts.capacity().disks()).extracting(NodeDisk::node).containsExactly("a1", "a3");
        assertThat(facts.deprecations())
                .isEqualTo(new Deprecations.Reported(List.of(
                        new Issue(
                                "node_settings",
                                Optional.empty(),
                                "Setting [a.b] is deprecated",
                                "Remove the [a.b] setting. (nodes impacted: [es-0])"),
                        new Issue(
                                "index_settings",
                                Optional.of("old"),
                                "Old index with a compatibility version < 8.0",
                                ""),
                        new Issue("templates", Optional.of("t"), "m", ""))));
    }

    /** The response of a distribution without this module. */
    @Test
    void aMissingApiIsNotAFailure() {
        String none = "{\"error\":\"no handler found for uri [/_migration/deprecations] and method [GET]\"}";
        assertThat(read(INDICES, 400, none).asOptional().orElseThrow().deprecations())
                .isEqualTo(new Deprecations.Unsupported());
    }

    @ParameterizedTest
    @ValueSource(ints = {401, 403, 404, 429, 500, 503})
    void anErrorResponseIsAFailure(int status) {
        assertThat(failure(read(INDICES, status, REPORT)).message()).startsWith("GET /_migration/deprecations: ");
    }

    @ParameterizedTest(name = "{0} -> {1}")
    @CsvSource(
            delimiter = '|',
            value = {
                "\"cluster_settings\" | \"other\"",
                "\"node_settings\" | \"other\"",
                "\"index_settings\" | \"other\"",
                "\"level\":\"critical\", | \"other\":1,",
                "\"message\":\"m\", | \"other\":1,",
                "\"ml_settings\":[] | \"ml_settings\":7"
            })
    void anIncompleteReportIsMalformed(String part, String instead) {
        assertThat(REPORT).contains(part);
        assertThat(failure(read(INDICES, 200, REPORT.replace(part, instead))).problem())
                .isEqualTo(FailureKind.MALFORMED);
    }

    @Test
    void anUnknownLevelCountsAsCritical() {
        assertThat(facts(REPORT.replace("\"warning\"", "\"fatal\"")).deprecations())
                .isInstanceOfSatisfying(Deprecations.Reported.class, told -> assertThat(told.critical())
                        .hasSize(4));
    }

    /** The server requires a mark that only the request _block/write sets, not the setting alone. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(
            delimiter = '|',
            value = {
                "\"index.blocks.write\":\"true\" | false",
                "\"index.blocks.write\":\"true\",\"index.verified_read_only\":\"true\" | true",
                "\"index.blocks.read_only\":\"true\",\"index.verified_read_only\":\"true\" | true",
                "\"index.verified_read_only\":\"true\" | false",
                "\"index.blocks.write\":\"true\",\"index.store.type\":\"snapshot\" | true",
                "\"index.verified_before_close\":\"true\" | false"
            })
    void knowsTheReadOnlyMark(String settings, boolean readOnly) {
        String indices = INDICES.replace("\"index.uuid\"", settings + ",\"index.uuid\"");
        assertThat(read(indices, 200, REPORT).asOptional().orElseThrow().indices())
                .extracting(UpgradeFacts.Index::readOnly)
                .containsExactly(readOnly);
    }

    @Test
    void aClosedIndexIsReadOnly() {
        String closed = INDICES.replace("\"open\"", "\"close\"")
                .replace("\"index.uuid\"", "\"index.verified_before_close\":\"true\",\"index.uuid\"");
        assertThat(read(closed, 200, REPORT).asOptional().orElseThrow().indices())
                .extracting(UpgradeFacts.Index::readOnly)
                .containsExactly(true);
    }
}
