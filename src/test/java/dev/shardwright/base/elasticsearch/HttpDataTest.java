package dev.shardwright.base.elasticsearch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.DetailAnswers;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.NewSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity;
import dev.shardwright.base.elasticsearch.snapshot.ServerIdentity.Distribution;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotApi.VerifiedNode;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo.FailedShard;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress.Files;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress.Stages;
import dev.shardwright.fakes.FakeCatalog;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The requests about snapshots, and how the responses are parsed. */
class HttpDataTest extends OneDataServerTest {
    private static final Instant START = Instant.ofEpochMilli(1795326401588L);

    /** The response of 7.10 and OpenSearch. */
    private static final String NO_FEATURES =
            DetailAnswers.error("illegal_argument_exception", "Unknown parameter feature_states", 400);

    static Stream<DataCall> calls() {
        return DataCall.all();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("calls")
    void sendsExactlyTheExpectedRequests(DataCall call) {
        server.answers(200, call.answer());
        assertThat(call.asked().apply(api)).isInstanceOf(Reply.Answer.class);
        assertThat(server.sent()).containsExactlyElementsOf(call.sent());
    }

    /** The server ignores flat_settings here. */
    @Test
    void theSettingsOfARepositoryAreFlatAndWithoutNull() {
        server.answers(200, """
                {"r":{"type":"fs","settings":{"a":{"b":null,"c":"d"},"compress":null,"location":"r"}}}""");
        assertThat(api.repository("r").asOptional().orElseThrow().orElseThrow().settings())
                .isEqualTo(Map.of("a.c", "d", "location", "r"));
    }

    @Test
    void theListOfUuidsReadsNoFileOfASnapshotAndCanBeEmpty() {
        server.answers(200, "{\"snapshots\":[{\"snapshot\":\"n\",\"uuid\":\"a\"}]}");
        assertThat(acceptedValue(api.snapshotUuids("r"))).containsExactly("a");
        assertThat(server.sent()).singleElement().asString().contains("verbose=false");
        server.answers(200, "{}");
        assertThat(acceptedValue(api.snapshotUuidsSince("r", START))).isEmpty();
    }

    @Test
    void aNodeWithoutPathsForRepositoriesIsLeftOut() {
        server.answers(200, """
                {"nodes":{"1":{"name":"data","settings":{"path":{"repo":["/a","/b"]}}},"2":{"name":"ingest"}}}""");
        assertThat(api.repositoryPaths()).isEqualTo(Reply.answer(Map.of("data", List.of("/a", "/b"))));
    }

    @Test
    void aSnapshotWithoutIndicesExcludesAllIndices() {
        server.answers(200, "{\"accepted\":true}");
        NewSnapshot nothing = new NewSnapshot(List.of(), false, false, false, List.of(), Map.of());
        assertThat(acceptedValue(api.startSnapshot("r", "s", nothing))).isEqualTo(new Done());
        assertThat(server.sent().getFirst()).contains("\"indices\":[\"*\",\"-*\"]", "\"feature_states\":[\"none\"]");
    }

    @Test
    void theGlobalStateComesWithTheStatesOfAllFeatures() {
        server.answers(200, "{\"accepted\":true}");
        NewSnapshot whole = new NewSnapshot(List.of("a"), false, false, true, List.of(), Map.of());
        assertThat(acceptedValue(api.startSnapshot("r", "s", whole))).isEqualTo(new Done());
        assertThat(server.sent().getFirst())
                .contains("\"include_global_state\":true")
                .doesNotContain("feature_states");
    }

    static Stream<Arguments> identities() {
        return Stream.of(
                Arguments.of(
                        SnapshotAnswers.IDENTITY_7_10,
                        new ServerIdentity("4242:search", Optional.of("uB_9xQ"), "7.10.2", Distribution.ELASTICSEARCH)),
                Arguments.of(
                        SnapshotAnswers.IDENTITY_8_19,
                        new ServerIdentity("lab", Optional.empty(), "8.19.21", Distribution.ELASTICSEARCH)),
                Arguments.of(
                        SnapshotAnswers.IDENTITY_OPENSEARCH,
                        new ServerIdentity("os", Optional.of("k3ozFkIASrq"), "3.6.0", Distribution.OPENSEARCH)));
    }

    @ParameterizedTest
    @MethodSource("identities")
    void parsesTheServerIdentity(String body, ServerIdentity identity) {
        server.answers(200, body);
        assertThat(api.identity().asOptional()).contains(identity);
    }

    @Test
    void parsesRepositories() {
        server.answers(200, SnapshotAnswers.REPOSITORY_7_10);
        assertThat(api.repository("r/1").asOptional().orElseThrow())
                .contains(new RepositoryInfo(
                        "s3", Optional.empty(), Map.of("bucket", "b", "base_path", "", "client", "c")));
        server.answers(200, SnapshotAnswers.REPOSITORY_8_19);
        assertThat(api.repository("r").asOptional().orElseThrow())
                .contains(new RepositoryInfo("fs", Optional.of("0JLknrXbSUiVPuLakHjBrQ"), Map.of("location", "/snap")));
    }

    @Test
    void namesTheNodesThatVerified() {
        server.answers(200, SnapshotAnswers.VERIFIED);
        assertThat(acceptedValue(api.verifyRepository("r")))
                .containsExactly(new VerifiedNode("W7bNoHEnTAm", "a2"), new VerifiedNode("vcePIDiyS0u", "a1"));
    }

    @Test
    void parsesAPartialSnapshot() {
        server.answers(200, SnapshotAnswers.PARTIAL_8_19);
        SnapshotInfo partial = new SnapshotInfo(
                "nightly-1",
                "u1",
                SnapshotInfo.State.PARTIAL,
                "",
                List.of(".ds-logs-1", "a"),
                List.of("logs"),
                List.of("security"),
                List.of(".security-7"),
                Optional.of(false),
                Optional.of("8.19.21"),
                Optional.of(START),
                Optional.of(START.plusSeconds(1)),
                new SnapshotInfo.Shards(3, 1, 2),
                List.of(
                        new FailedShard("a", 1, Optional.of("W7bNoHEnTAm"), "node shutdown"),
                        new FailedShard("a", 2, Optional.empty(), "")),
                Map.of("shardwright.dev/uid", "x-y"),
                Map.of("security", List.of(".security-7")));
        assertThat(acceptedValue(api.snapshot("r", "nightly-1"))).contains(partial);
        assertThat(acceptedValue(api.snapshotSummaries("r", List.of("nightly-1", "gone"))))
                .containsExactly(FakeCatalog.summary(partial));
    }

    @Test
    void parsesASnapshotInProgress() {
        server.answers(200, SnapshotAnswers.RUNNING_7_10);
        SnapshotInfo running = acceptedValue(api.snapshot("r", "nightly-1")).orElseThrow();
        assertThat(running.state()).isEqualTo(SnapshotInfo.State.IN_PROGRESS);
        assertThat(running.start()).contains(START);
        assertThat(running.end()).isEmpty();
        assertThat(running.metadata()).isEmpty();
        assertThat(running.featureStates()).isEmpty();
    }

    @Test
    void parsesACancelledSnapshot() {
        server.answers(200, SnapshotAnswers.FAILED_OPENSEARCH);
        SnapshotInfo failed = acceptedValue(api.snapshot("r", "nightly-1")).orElseThrow();
        assertThat(failed.state()).isEqualTo(SnapshotInfo.State.FAILED);
        assertThat(failed.reason()).isEqualTo("Snapshot was aborted by deletion");
        assertThat(failed.version()).contains("3.6.0");
    }

    @Test
    void aRepositoryWithoutSnapshots() {
        server.answers(200, "{\"snapshots\":[],\"total\":0,\"remaining\":0}");
        assertThat(acceptedValue(api.listSnapshots("r"))).isEmpty();
    }

    @Test
    void parsesProgress() {
        server.answers(200, SnapshotAnswers.STATUS);
        SnapshotProgress progress =
                acceptedValue(api.progress("r", "nightly-1")).orElseThrow();
        assertThat(progress)
                .isEqualTo(new SnapshotProgress(
                        "u1",
                        "STARTED",
                        new Stages(1, 2, 3, 4, 5, 15),
                        new Files(9, 9_000_000_000L),
                        new Files(3, 3_000_000_000L),
                        new Files(20, 20_000_000_000L),
                        Optional.of(START)));
        server.answers(200, SnapshotAnswers.STATUS.replace("\"processed\"", "\"other\""));
        assertThat(acceptedValue(api.progress("r", "nightly-1")).orElseThrow().done())
                .as("left out when all of it is done")
                .isEqualTo(progress.added());
    }

    @Test
    void aRestoreWithoutIndicesIsNotSent() {
        server.answers(200, "{\"accepted\":true}");
        assertThat(failure(api.startRestore("r", "s", restoreOf(List.of(), false)))
                        .problem())
                .isEqualTo(FailureKind.UNEXPECTED);
        assertThat(server.requests()).isEmpty();
    }

    @Test
    void aPlainRestoreOmitsFeatureStates() {
        server.answers(200, "{\"accepted\":true}");
        assertThat(acceptedValue(api.startRestore("r", "s", restoreOf(List.of("a"), false))))
                .isEqualTo(new Done());
        assertThat(server.sent())
                .containsExactly("POST /_snapshot/r/s/_restore?master_timeout=20s&wait_for_completion=false "
                        + "{\"ignore_unavailable\":false,\"include_aliases\":false,\"include_global_state\":false,"
                        + "\"indices\":[\"a\"],\"partial\":false}");
    }

    @Test
    void theGlobalStateComesWithoutFeatures() {
        server.answers(200, "{\"accepted\":true}");
        acceptedValue(api.startRestore("r", "s", restoreOf(List.of("a"), true)));
        assertThat(server.sent())
                .singleElement()
                .asString()
                .contains("\"include_global_state\":true", "\"feature_states\":[\"none\"]");
    }

    @Test
    void retriesWithoutFeatureStatesIfTheServerDoesNotSupportThem() {
        server.answers(exchange -> TestServer.send(
                exchange,
                server.sent().getLast().contains("feature_states") ? 400 : 200,
                server.sent().getLast().contains("feature_states") ? NO_FEATURES : "{\"accepted\":true}"));
        assertThat(acceptedValue(api.startRestore("r", "s", restoreOf(List.of("a"), true))))
                .isEqualTo(new Done());
        assertThat(server.sent())
                .hasSize(2)
                .last()
                .asString()
                .contains("\"include_global_state\":true")
                .doesNotContain("feature_states");
    }

    @Test
    void doesNotRetryWithoutFeatureStatesThatWereRequested() {
        server.answers(400, NO_FEATURES);
        assertThat(errorOf(api.startRestore("r", "s", SnapshotCalls.RESTORE)).reason())
                .isEqualTo("Unknown parameter feature_states");
        assertThat(server.sent()).hasSize(1);
    }

    private static NewRestore restoreOf(List<String> indices, boolean globalState) {
        return new NewRestore(indices, false, Optional.empty(), false, globalState, List.of(), List.of());
    }

    static Stream<Function<String, Function<DataApi, Reply<?>>>> named() {
        return Stream.of(
                name -> api -> api.putRepository(name, "fs", Map.of()),
                name -> api -> api.repository(name),
                name -> api -> api.deleteRepository(name),
                name -> api -> api.verifyRepository(name),
                name -> api -> api.startSnapshot(name, "s", SnapshotCalls.NEW),
                name -> api -> api.startSnapshot("r", name, SnapshotCalls.NEW),
                name -> api -> api.snapshot("r", name),
                name -> api -> api.listSnapshots(name),
                name -> api -> api.progress("r", name),
                name -> api -> api.deleteSnapshot(name, "s"),
                name -> api -> api.deleteSnapshot("r", name),
                name -> api -> api.startRestore(name, "s", SnapshotCalls.RESTORE),
                name -> api -> api.startRestore("r", name, SnapshotCalls.RESTORE),
                name -> api -> api.startRestore("r", "s", restoreOf(List.of("a", name), false)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*", "a*", "_all", "_current", "a,b", "-a", "+a", "<a-{now/d}>", ".", ".."})
    void aNameThatMayMatchSeveralObjectsIsNeverSent(String name) {
        server.answers(200, SnapshotAnswers.ACKNOWLEDGED);
        assertThat(named().map(call -> failure(call.apply(name).apply(api)).problem()))
                .containsOnly(FailureKind.UNEXPECTED);
        assertThat(server.requests()).isEmpty();
    }
}
