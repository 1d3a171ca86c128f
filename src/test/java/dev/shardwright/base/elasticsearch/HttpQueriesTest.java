package dev.shardwright.base.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.answer.Reply.Failure;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.DetailAnswers;
import dev.shardwright.base.elasticsearch.cluster.ElasticsearchApi.NodeCertificate;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy.State;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.cluster.StateApi.ClusterState;
import java.time.Instant;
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

/** The queries that the operator sends during a change, and how the responses of real servers are parsed. */
class HttpQueriesTest extends OneServerTest {
    @Test
    void parsesTheRoutingTable() {
        ClusterState state = answer(DetailAnswers.STATE, HttpElasticsearch::state);
        assertThat(state.view().masterNodeName()).contains("a1");
        assertThat(state.shards())
                .containsExactly(
                        copy("one", 0, true, State.RELOCATING, Optional.of("a1"), Optional.of("a2")),
                        copy("one", 0, false, State.STARTED, Optional.of("a2"), Optional.empty()),
                        copy("two", 0, true, State.UNASSIGNED, Optional.empty(), Optional.empty()));
        assertThat(server.requests()).hasSize(2);
        assertThat(server.requests().getFirst())
                .startsWith(
                        "GET /_cluster/state/version,master_node,nodes,blocks,customs,routing_table?master_timeout=3s")
                .contains(",routing_table.indices.*.shards.*.unassigned_info.last_node Host")
                .doesNotContain("details");
        assertThat(server.requests().getLast()).startsWith("GET /_cluster/state/metadata/no%23index?");
    }

    @Test
    void anUnassignedCopyNamesTheMembersOnWhichItWas() {
        String failed = DetailAnswers.STATE.replaceFirst(
                "\"unassigned_info\":\\s*\\{",
                "$0\"failed_nodes\":[\"vcePIDiyS0u\",\"gone\"],\"last_node\":\"vcePIDiyS0u\",");

        assertThat(answer(failed, HttpElasticsearch::state).shards().getLast().history())
                .extracting(ShardCopy.History::failedOn, ShardCopy.History::lastNode)
                .containsExactly(Set.of("a1"), Optional.of("a1"));
    }

    @Test
    void shardsAndVotesOfDifferentClustersAreNoState() {
        String mixed = DetailAnswers.STATE.replaceFirst("k3ozFkIASrq", "another");

        assertThat(problem(mixed, HttpElasticsearch::state)).isEqualTo(FailureKind.MALFORMED);
    }

    /** With the name of an index in the request, Elasticsearch always says that the UUID is not committed. */
    @Test
    void uuidIsCommittedIfTheStateHasAMaster() {
        String withoutMaster = DetailAnswers.STATE.replace("\"master_node\":\"vcePIDiyS0u\",", "");

        assertThat(answer(DetailAnswers.STATE, HttpElasticsearch::view).uuidCommitted())
                .isTrue();
        assertThat(answer(withoutMaster, HttpElasticsearch::view).uuidCommitted())
                .isFalse();
    }

    @Test
    void anEmptyRoutingTableIsValidButAMissingOneIsNot() {
        assertThat(answer(DetailAnswers.STATE_WITHOUT_SHARDS, HttpElasticsearch::state)
                        .shards())
                .isEmpty();
        assertThat(problem(DetailAnswers.STATE_WITHOUT_ROUTING, HttpElasticsearch::state))
                .isEqualTo(FailureKind.MALFORMED);
    }

    @Test
    void routingTableThatTheFilterRemovesIsRequestedWithoutIt() {
        problem(DetailAnswers.STATE_WITHOUT_ROUTING, HttpElasticsearch::state);
        assertThat(server.requests()).hasSize(2).last().asString().contains(",routing_table Host");
    }

    @Test
    void versionOfTheStateChangesWithItsUuidAndItsMaster() {
        String state = DetailAnswers.STATE.replaceFirst("\\{", "{\"state_uuid\":\"s1\",");
        Optional<String> version = answer(state, HttpElasticsearch::state).version();
        assertThat(version).isPresent().isEqualTo(version("s1", ",\"master_node\":\"vcePIDiyS0u\""));
        assertThat(version("s2", ",\"master_node\":\"vcePIDiyS0u\"")).isNotEqualTo(version);
        assertThat(version("s1", ",\"master_node\":\"other\"")).isNotEqualTo(version);
        assertThat(version("s1", "")).isEmpty();
    }

    private Optional<String> version(String uuid, String master) {
        return answer("{\"state_uuid\":\"" + uuid + "\"" + master + "}", HttpElasticsearch::stateVersion);
    }

    @Test
    void parsesSettings() {
        ClusterSettings settings = answer(DetailAnswers.SETTINGS, HttpElasticsearch::settings);
        assertThat(settings.draining()).containsExactly("a2", "zz");
        assertThat(settings.value("enable")).as("transient wins").contains("none");
        assertThat(settings.value("awareness.attributes")).contains("x,y");
        assertThat(settings.value("exclude._name")).contains("joe");
        assertThat(settings.value("disk.watermark.low")).as("the default").contains("85%");
        assertThat(settings.value("require._tier")).as("an empty default").isEmpty();
        assertThat(settings.allocation())
                .as("nothing else")
                .doesNotContainKey("max_bytes_per_sec")
                .hasSize(7);
    }

    @Test
    void theDefaultHeadroomAppliesOnlyToTheDefaultWatermark() {
        String low = "cluster.routing.allocation.disk.watermark.low";
        String defaults = DetailAnswers.SETTINGS.replace(
                "\"" + low + "\":\"85%\"", "\"" + low + "\":\"85%\",\"" + low + ".max_headroom\":\"200GB\"");
        assertThat(answer(defaults, HttpElasticsearch::settings).value("disk.watermark.low.max_headroom"))
                .contains("200GB");
        String other = defaults.replace("\"" + low + "\":\"85%\",", "")
                .replace("\"transient\":{", "\"transient\":{\"" + low + "\":\"80%\",");
        ClusterSettings settings = answer(other, HttpElasticsearch::settings);
        assertThat(settings.value("disk.watermark.low")).contains("80%");
        assertThat(settings.value("disk.watermark.low.max_headroom")).isEmpty();
    }

    @Test
    void parsesIndices() {
        assertThat(answer(
                        DetailAnswers.INDICES, (HttpElasticsearch es) -> es.indicesWithMappings(List.of("one", "two"))))
                .containsExactly(
                        new IndexInfo(
                                "two",
                                0,
                                true,
                                Optional.of(8537000),
                                Map.of("include._tier_preference", "data_hot", "require.box", "x"),
                                false),
                        new IndexInfo("one", 1, false, Optional.of(7172999), Map.of(), false));
        assertThat(answer(
                        SnapshotAnswers.NO_INDICES, (HttpElasticsearch es) -> es.indicesWithMappings(List.of("gone"))))
                .isEmpty();
        assertThat(server.requests().getFirst())
                .startsWith("GET /_cluster/state/metadata/one,two?master_timeout=3s&flat_settings=true&filter_path=")
                .contains("metadata.indices.*.settings.index%5C.number_of_replicas,");
    }

    @Test
    void parsesDisksOfDataNodesThatReportThem() {
        assertThat(answer(DetailAnswers.DISKS, HttpElasticsearch::disks))
                .containsExactly(new NodeDisk("a1", 270553174016L, 69762449408L));
    }

    @Test
    void parsesTheSizesOfIndices() {
        String one = "{\"_shards\":{\"total\":2},\"indices\":{\".a\":{\"total\":{\"store\":{\"size_in_bytes\":7}}}}}";

        assertThat(answer(one, (HttpElasticsearch api) -> api.indexSizes(List.of(".a"))))
                .containsExactly(Map.entry(".a", 7L));
        assertThat(answer("{\"_shards\":{\"total\":0}}", (HttpElasticsearch api) -> api.indexSizes(List.of(".a"))))
                .isEmpty();
    }

    @Test
    void parsesReportedShardSizes() {
        assertThat(answer(DetailAnswers.SHARD_SIZES, HttpElasticsearch::shardSizes))
                .containsExactly(
                        new ShardCopy(
                                "big",
                                0,
                                true,
                                State.RELOCATING,
                                Optional.of("a1"),
                                Optional.empty(),
                                Optional.of(2544292L)),
                        new ShardCopy(
                                "one",
                                11,
                                false,
                                State.STARTED,
                                Optional.of("a2"),
                                Optional.empty(),
                                Optional.of(227L)));
        assertThat(answer(DetailAnswers.NO_SUCH_NODES, HttpElasticsearch::shardSizes))
                .isEmpty();
    }

    @Test
    void shutdownsOfNewerVersionsHaveAnotherNameForTheirTime() {
        assertThat(answer(DetailAnswers.SHUTDOWNS_OF_9, HttpElasticsearch::shutdowns))
                .isEqualTo(new Shutdowns.Registered(List.of(new Shutdowns.Entry(
                        "Z_kyqidbS1-HTWnlO1rGzQ",
                        "remove",
                        "shardwright: removal",
                        Instant.ofEpochMilli(1799437833590L),
                        true))));
    }

    @Test
    void parsesShutdowns() {
        assertThat(answer(DetailAnswers.SHUTDOWNS, HttpElasticsearch::shutdowns))
                .isEqualTo(new Shutdowns.Registered(List.of(new Shutdowns.Entry(
                        "vcePIDiyS0u", "restart", "by hand", Instant.ofEpochMilli(1624406108685L), false))));
        assertThat(answer("{\"nodes\":[]}", HttpElasticsearch::shutdowns))
                .isEqualTo(new Shutdowns.Registered(List.of()));
    }

    static Stream<Arguments> withoutShutdowns() {
        return Stream.of(
                Arguments.of(200, DetailAnswers.NO_SUCH_NODES),
                Arguments.of(400, DetailAnswers.NO_HANDLER),
                Arguments.of(405, DetailAnswers.WRONG_METHOD));
    }

    @ParameterizedTest
    @MethodSource("withoutShutdowns")
    void detectsAServerWithoutTheShutdownApi(int status, String body) {
        server.answers(status, body);
        assertThat(api.shutdowns().asOptional()).contains(new Shutdowns.Unsupported());
    }

    static Stream<Arguments> notWithoutShutdowns() {
        return Stream.of(
                Arguments.of(
                        400,
                        DetailAnswers.error("illegal_argument_exception", "no handler found for uri", 400)
                                .replace("no handler", "bad")),
                Arguments.of(400, ""),
                Arguments.of(405, "<html>Method not allowed</html>"),
                Arguments.of(404, DetailAnswers.NO_HANDLER),
                Arguments.of(403, DetailAnswers.NO_HANDLER),
                Arguments.of(500, DetailAnswers.WRONG_METHOD),
                Arguments.of(200, "{\"cluster_name\":\"lab\",\"nodes\":{}}"));
    }

    @ParameterizedTest
    @MethodSource("notWithoutShutdowns")
    void otherBadShutdownResponsesAreFailures(int status, String body) {
        server.answers(status, body);
        assertThat(api.shutdowns()).isInstanceOf(Failure.class);
    }

    @Test
    void trustedAuthorityCanHaveANegativeSerialNumber() {
        server.answers(200, "[{\"path\":\"ldap-ca.crt\",\"serial_number\":\"-1A2b\"}]");

        assertThat(api.certificates(server.endpoint("es")).asOptional().orElseThrow())
                .containsExactly(new NodeCertificate("ldap-ca.crt", "-1a2b"));
    }

    @Test
    void asksOneNodeAndNoOtherForItsCertificates() throws Exception {
        try (TestServer other = TestServer.plain().answers(503, "")) {
            server.answers(200, DetailAnswers.CERTIFICATES);
            assertThat(api.certificates(server.endpoint("es")).asOptional().orElseThrow())
                    .containsExactly(
                            new NodeCertificate("http-certs/tls.crt", "ab01"), new NodeCertificate("ca.crt", "ff"));
            assertThat(api.certificates(other.endpoint("other"))).isInstanceOf(Failure.class);
            assertThat(server.requests()).hasSize(1);
            assertThat(other.requests()).hasSize(1);
        }
    }

    private static ShardCopy copy(
            String index, int shard, boolean primary, State state, Optional<String> node, Optional<String> to) {
        return new ShardCopy(index, shard, primary, state, node, to, Optional.empty());
    }

    private <T> T answer(String body, Function<HttpElasticsearch, Reply<T>> query) {
        server.answers(200, body);
        return query.apply(api).asOptional().orElseThrow();
    }

    private FailureKind problem(String body, Function<HttpElasticsearch, Reply<?>> query) {
        server.answers(200, body);
        return failure(query.apply(api)).problem();
    }

    private static Failure<?> failure(Reply<?> reply) {
        assertThat(reply).isInstanceOf(Failure.class);
        return (Failure<?>) reply;
    }

    @Test
    void parsesRunningSnapshotsAndRestores() {
        String running = """
                {"snapshots": {"snapshots": [
                  {"snapshot": "a", "start_time_millis": 0, "shards": [{"state": "SUCCESS", "node": "n1"}, {"state": "INIT", "node": "n2"}]},
                  {"snapshot": "b", "start_time_millis": 0, "shards": [{"state": "QUEUED", "node": null}]},
                  {"snapshot": "clone", "start_time_millis": 0}]},
                 "restore": {"snapshots": [{"snapshot": "c", "shards": [{"state": "INIT"}]}]},
                """;
        ClusterState state = answer(running + DetailAnswers.STATE.strip().substring(1), HttpElasticsearch::state);
        assertThat(state.view().snapshots())
                .extracting(one -> one.describe() + " " + one.done() + " " + one.needs("n1") + " " + one.needs("n2"))
                .containsExactly(
                        "snapshot a 1 false true",
                        "snapshot b 0 true true",
                        "snapshot clone 0 false false",
                        "the restore of snapshot c 0 true true");
    }
}
