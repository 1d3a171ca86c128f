package dev.shardwright.base.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import dev.shardwright.base.elasticsearch.Answers;
import dev.shardwright.base.elasticsearch.OneServerTest;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.polls.ClusterReadings;
import dev.shardwright.cluster.observation.polls.ClusterReadings.Depth;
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
        HIDDEN,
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
    private final List<String> writtenMappings = new ArrayList<>();
    private String clusterSettings = DetailAnswers.SETTINGS;
    private String attributes = "\"zone\":\"a\"";

    @ParameterizedTest
    @EnumSource(Kind.class)
    void settingsAndSizesOfEveryKindOfIndexAreKnown(Kind kind) {
        String name = kind == Kind.SYSTEM || kind == Kind.NET_NEW_SYSTEM ? ".odd.one" : "odd.one";
        indices.add(new Index(name, kind, USUAL, "n1", "249"));

        Details details = details();

        assertThat(details.indices()).containsOnlyKeys("books", name);
        assertThat(sizes(details)).isEqualTo(Map.of("books", Optional.of(227L), name, Optional.of(249L)));
        assertThat(warnings).isEmpty();
        assertThat(writtenMappings)
                .as("only where nothing else has the settings")
                .isSubsetOf(name);
    }

    @Test
    void noMappingIsWrittenForIndicesAndDataStreamsOfUsers() {
        indices.add(new Index(".ds-logs-app-2026.11.22-000001", Kind.HIDDEN, USUAL, "n1", "1"));

        assertThat(details().indices()).hasSize(2);
        assertThat(writtenMappings).isEmpty();
    }

    @Test
    void settingsOfAFailureStoreThatOnlyTheWholeMetadataHasAreKnown() {
        indices.add(new Index(".fs-.events-2026.11.22-000001", Kind.HIDDEN, USUAL, "n1", "1"));

        assertThat(details().indices()).hasSize(2);
    }

    @Test
    void anIndexSettingWithTheValueNullIsAbsent() {
        withSettings(USUAL + ",\"index.routing.allocation.require._id\":null,\"index.auto_expand_replicas\":null,"
                + "\"index.routing.allocation.include.box\":[\"a\",null,\"b\"]");
        assertThat(details().indices().get("odd"))
                .isEqualTo(new IndexInfo("odd", 0, false, Optional.of(7172999), Map.of("include.box", "a,b"), false));
    }

    @Test
    void theSettingOfPartiallyMountedIndicesIsRead() {
        withSettings(USUAL + ",\"index.routing.allocation.disk.watermark.ignore\":\"true\"");
        assertThat(details().indices().get("odd").allocation()).isEqualTo(Map.of("disk.watermark.ignore", "true"));
        assertThat(server.sent()).anyMatch(request -> request.contains(",index.routing.allocation.*"));
    }

    @Test
    void aMountedSnapshotIsRecognizedByItsStore() {
        withSettings(USUAL + ",\"index.store.type\":\"snapshot\"");
        assertThat(details().indices().get("odd").mounted()).isTrue();
        assertThat(server.sent()).anyMatch(request -> request.contains(",index.store.type"));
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
        String[] parts = path.split("/", -1);
        if (parts.length > 2 && parts[2].equals("_settings")) {
            answerSettings(exchange, selected(parts[1]));
        } else if (path.startsWith("/_cluster/state/") && parts[3].contains("metadata")) {
            Predicate<Index> named =
                    parts.length > 4 ? selected(parts[4]).and(index -> !index.name.startsWith(".fs-")) : index -> true;
            indices.stream().filter(named).map(Index::name).forEach(writtenMappings::add);
            TestServer.send(exchange, 200, state(",\"indices\":" + settings(named)));
        } else {
            TestServer.send(exchange, 200, body(path));
        }
    }

    private void answerSettings(HttpExchange exchange, Predicate<Index> named) throws IOException {
        if (has(named, Kind.METADATA_BLOCK)) {
            TestServer.send(exchange, 403, DetailAnswers.error("cluster_block_exception", "index metadata", 403));
            return;
        }
        if (has(named, Kind.SYSTEM)) {
            warnings.add("this request accesses system indices");
        }
        TestServer.send(exchange, 200, settings(named.and(index -> index.kind != Kind.NET_NEW_SYSTEM)));
    }

    /** The last expression that matches decides. */
    private static Predicate<Index> selected(String expressions) {
        return index -> {
            boolean selected = false;
            for (String expression : expressions.split(",", -1)) {
                if (index.name.matches(
                        expression.replaceFirst("^-", "").replace(".", "\\.").replace("*", ".*"))) {
                    selected = !expression.startsWith("-");
                }
            }
            return selected;
        };
    }

    private boolean has(Predicate<Index> named, Kind kind) {
        return indices.stream().filter(named).anyMatch(index -> index.kind == kind);
    }

    private String body(String path) {
        return switch (path) {
            case "/_cluster/health" -> """
                    {"cluster_name":"search","status":"green","timed_out":false,"number_of_nodes":1,
                    "number_of_data_nodes":1,"active_shards":%d,"relocating_shards":0,"initializing_shards":0,
                    "unassigned_shards":0,"delayed_unassigned_shards":0,"number_of_pending_tasks":0}
                    """.formatted(indices.size());
            case "/_cluster/settings" -> clusterSettings;
            case "/_nodes/shutdown" -> DetailAnswers.SHUTDOWNS;
            case "/_nodes/stats/fs" -> DetailAnswers.DISKS;
            case "/_nodes/http" -> Answers.VERSIONS;
            case "/_cluster/state/blocks" ->
                "{\"cluster_name\":\"search\",\"blocks\":{\"indices\":"
                        + byName(index -> index.kind == Kind.METADATA_BLOCK, index -> "{\"9\":{\"retryable\":false}}")
                        + "}}";
            case "/_nodes/stats/indices/store" ->
                """
                    {"_nodes":{"total":1,"successful":1,"failed":0},"nodes":{"n1":{"name":"a1","indices":{"shards":%s}}}}
                    """.formatted(byName(index -> true, index -> """
                    [{"0":{"routing":{"state":"STARTED","primary":true},"store":{"size_in_bytes":%s}}}]
                    """.formatted(index.size)));
            default -> state("");
        };
    }

    private String state(String metadata) {
        return """
                {"cluster_name":"search","cluster_uuid":"u","master_node":"n1",
                "nodes":{"n1":{"name":"a1","ephemeral_id":"e","roles":["data","master"],"attributes":{%s}}},
                "metadata":{"cluster_uuid":"u","cluster_coordination":{
                "last_committed_config":["n1"],"voting_config_exclusions":[]}%s},"routing_table":{"indices":%s}}
                """.formatted(
                        attributes, metadata, byName(index -> true, index -> """
                {"shards":{"0":[{"state":"STARTED","primary":true,"node":"%s","relocating_node":null,"shard":0,
                "index":"%s"}]}}""".formatted(index.node, index.name)));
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
