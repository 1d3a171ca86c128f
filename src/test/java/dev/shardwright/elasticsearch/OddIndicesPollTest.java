package dev.shardwright.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.shardwright.cluster.observation.ClusterReadings;
import dev.shardwright.cluster.observation.ClusterReadings.Depth;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.elasticsearch.answer.Reply.Failure;
import dev.shardwright.elasticsearch.cluster.IndexInfo;
import dev.shardwright.elasticsearch.cluster.ShardCopy;
import java.io.IOException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The poll of a cluster that has one unusual index. The server answers as 7.17 with security does. */
class OddIndicesPollTest extends OneServerTest {
    private static final String USUAL = "\"index.number_of_replicas\":\"0\",\"index.version.created\":\"7172999\"";

    private enum Kind {
        ORDINARY,
        /** It is missing in the statistics of {@code _cat/shards}. */
        HIDDEN,
        /** Its alias brings it into the statistics of {@code _cat/shards}, which refuse closed indices. */
        CLOSED_WITH_ALIAS,
        /** It has index.blocks.metadata, so requests for all indices are refused. */
        METADATA_BLOCK,
        /** A request for the settings of all indices writes a deprecation warning. */
        SYSTEM,
        /** No wildcard matches it. */
        NET_NEW_SYSTEM
    }

    private record Index(String name, Kind kind, String settings, String node, String size) {}

    private final List<Index> indices = new ArrayList<>(List.of(new Index("books", Kind.ORDINARY, USUAL, "n1", "227")));
    private final List<String> warnings = new ArrayList<>();
    private String clusterSettings = DetailAnswers.SETTINGS;
    private String attributes = "\"zone\":\"a\"";

    @ParameterizedTest
    @EnumSource(Kind.class)
    void settingsAndSizesOfEveryKindOfIndexAreKnown(Kind kind) {
        indices.add(new Index(".odd.one", kind, USUAL, "n1", "249"));
        Details details = details();
        assertThat(details.indices()).containsOnlyKeys("books", ".odd.one");
        assertThat(sizes(details)).isEqualTo(Map.of("books", Optional.of(227L), ".odd.one", Optional.of(249L)));
        assertThat(warnings).isEmpty();
    }

    @Test
    void anIndexSettingWithTheValueNullIsAbsent() {
        withSettings(USUAL + ",\"index.routing.allocation.require._id\":null,\"index.auto_expand_replicas\":null,"
                + "\"index.routing.allocation.include.box\":[\"a\",null,\"b\"]");
        assertThat(details().indices().get("odd"))
                .isEqualTo(new IndexInfo("odd", 0, false, Optional.of(7172999), Map.of("include.box", "a,b")));
    }

    @Test
    void theSettingOfPartiallyMountedIndicesIsRead() {
        withSettings(USUAL + ",\"index.routing.allocation.disk.watermark.ignore\":\"true\"");
        assertThat(details().indices().get("odd").allocation()).isEqualTo(Map.of("disk.watermark.ignore", "true"));
        assertThat(server.sent()).anyMatch(request -> request.contains("index%5C.routing%5C.allocation%5C.*"));
    }

    @Test
    void aMountedSnapshotIsRecognizedByItsStore() {
        withSettings(USUAL + ",\"index.store.type\":\"snapshot\"");
        assertThat(details().indices().get("odd").mounted()).isTrue();
        assertThat(server.sent()).anyMatch(request -> request.contains("index%5C.store%5C.type"));
    }

    /** The server stores the text that the user has sent. */
    @Test
    void aNumberMayHaveASign() {
        withSettings(USUAL.replace("\"0\"", "\"+2\""));
        assertThat(details().indices().get("odd").replicas()).isEqualTo(2);
    }

    @Test
    void aTransientNullDoesNotHideThePersistentValue() {
        clusterSettings = DetailAnswers.SETTINGS.replace("\"none\"", "null");
        assertThat(details().settings().value("enable")).contains("primaries");
    }

    @Test
    void anAttributeOfANodeMayBeEmptyOrNull() {
        attributes = "\"zone\":\"\",\"rack\":null";
        assertThat(known().nodes().getFirst().attributes()).isEqualTo(Map.of("zone", ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "\"index.version.created\":\"7172999\"",
                "\"index.number_of_replicas\":null",
                "\"index.number_of_replicas\":1",
                "\"index.number_of_replicas\":\"-1\"",
                "\"index.number_of_replicas\":\"1\",\"index.version.created\":\"7.17.29\"",
                "\"index.number_of_replicas\":\"1\",\"index.version.created\":\"99999999999\"",
                "\"index.number_of_replicas\":\"1\",\"index.routing.allocation.require.box\":[1]"
            })
    void anIndexWithUnreadableSettingsHasNoneAndKeepsItsShards(String settings) {
        withSettings(settings);
        Details details = details();
        assertThat(details.indices()).containsOnlyKeys("books");
        assertThat(details.shards()).filteredOn(copy -> copy.isOn("a1")).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"-1", "null", "1.5", "{}"})
    void anUnreadableSizeIsUnknown(String size) {
        indices.add(new Index("odd", Kind.ORDINARY, USUAL, "n1", size));
        assertThat(sizes(details())).isEqualTo(Map.of("books", Optional.of(227L), "odd", Optional.empty()));
    }

    /** Without the copy, its node could look empty. */
    @ParameterizedTest
    @ValueSource(strings = {"gone", "n1\",\"state\":\"SLEEPING"})
    void anUnreadableCopyFailsThePollAndNamesTheIndex(String node) {
        indices.add(new Index("odd", Kind.ORDINARY, USUAL, node, "1"));
        server.answers(this::answer);
        Optional<Failure<?>> failure = new ClusterReadings(InstantSource.system()).read(api, Depth.SIZES);
        assertThat(failure.orElseThrow().message()).contains("index odd: ");
    }

    private void withSettings(String settings) {
        indices.add(new Index("odd", Kind.ORDINARY, settings, "n1", "1"));
    }

    private Known known() {
        server.answers(this::answer);
        ClusterReadings readings = new ClusterReadings(InstantSource.system());
        assertThat(readings.read(api, Depth.SIZES)).isEmpty();
        return readings.known().orElseThrow();
    }

    private Details details() {
        return known().details().orElseThrow();
    }

    private static Map<String, Optional<Long>> sizes(Details details) {
        return details.shards().stream().collect(Collectors.toMap(ShardCopy::index, ShardCopy::bytes));
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        boolean ofAllIndices = path.startsWith("/_all/") || path.startsWith("/_cat/");
        if (ofAllIndices && has(Kind.METADATA_BLOCK)) {
            TestServer.send(exchange, 403, DetailAnswers.error("cluster_block_exception", "index metadata", 403));
        } else if (path.equals("/_cat/shards") && has(Kind.CLOSED_WITH_ALIAS)) {
            TestServer.send(exchange, 400, DetailAnswers.error("index_closed_exception", "closed", 400));
        } else {
            if (path.equals("/_all/_settings") && has(Kind.SYSTEM)) {
                warnings.add("this request accesses system indices");
            }
            TestServer.send(exchange, 200, body(path));
        }
    }

    private boolean has(Kind kind) {
        return indices.stream().anyMatch(index -> index.kind == kind);
    }

    private String body(String path) {
        return switch (path) {
            case "/_cluster/health" -> Answers.HEALTH;
            case "/_cluster/settings" -> clusterSettings;
            case "/_nodes/shutdown" -> DetailAnswers.SHUTDOWNS;
            case "/_nodes/stats/fs" -> DetailAnswers.DISKS;
            case "/_nodes/http" -> Answers.VERSIONS;
            case "/_all/_settings" -> settings(index -> index.kind != Kind.NET_NEW_SYSTEM);
            case "/_cluster/state/metadata" ->
                "{\"metadata\":{\"cluster_uuid\":\"u\",\"indices\":" + settings(index -> true) + "}}";
            case "/_cat/shards" ->
                indices.stream().map(OddIndicesPollTest::row).collect(Collectors.joining(",", "[", "]"));
            case "/_nodes/stats/indices/store" ->
                """
                    {"_nodes":{"total":1,"successful":1,"failed":0},"nodes":{"n1":{"name":"a1","indices":{"shards":%s}}}}
                    """.formatted(byName(index -> true, index -> """
                    [{"0":{"routing":{"state":"STARTED","primary":true},"store":{"size_in_bytes":%s}}}]
                    """.formatted(index.size)));
            default -> """
                    {"cluster_name":"search","master_node":"n1",
                    "nodes":{"n1":{"name":"a1","ephemeral_id":"e","roles":["data","master"],"attributes":{%s}}},
                    "metadata":{"cluster_uuid":"u","cluster_uuid_committed":true,"cluster_coordination":{
                    "last_committed_config":["n1"],"voting_config_exclusions":[]}},"routing_table":{"indices":%s}}
                    """.formatted(attributes, byName(index -> true, index -> """
                    {"shards":{"0":[{"state":"STARTED","primary":true,"node":"%s","relocating_node":null,"shard":0,
                    "index":"%s"}]}}""".formatted(index.node, index.name)));
        };
    }

    private static String row(Index index) {
        return """
                {"index":"%s","shard":"0","prirep":"p","state":"STARTED","node":"a1","store":%s}
                """.formatted(index.name, index.kind == Kind.HIDDEN ? "null" : "\"" + index.size + "\"");
    }

    private String settings(Predicate<Index> listed) {
        return byName(listed, index -> "{\"settings\":{" + index.settings + "}}");
    }

    private String byName(Predicate<Index> listed, Function<Index, String> json) {
        return indices.stream()
                .filter(listed)
                .map(index -> "\"" + index.name + "\":" + json.apply(index))
                .collect(Collectors.joining(",", "{", "}"));
    }
}
