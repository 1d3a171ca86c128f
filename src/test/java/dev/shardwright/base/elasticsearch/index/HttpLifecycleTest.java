package dev.shardwright.base.elasticsearch.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.OneDataServerTest;
import dev.shardwright.base.elasticsearch.SnapshotAnswers;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.DetailAnswers;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.IndexPolicy;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.IndexSegments;
import dev.shardwright.base.elasticsearch.index.LifecycleApi.NewestDate;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** How the responses for the index lifecycle are parsed. */
class HttpLifecycleTest extends OneDataServerTest {
    @Test
    void seesMergesOfAllNodes() {
        server.answers(200, LifecycleCalls.TASKS);
        assertThat(api.isMerging().asOptional()).contains(true);

        server.answers(200, "{\"nodes\":{}}");
        assertThat(api.isMerging().asOptional()).contains(false);

        server.answers(200, "{\"node_failures\":[{\"type\":\"failed_node_exception\"}],\"nodes\":{}}");
        assertThat(failure(api.isMerging()).problem()).isEqualTo(FailureKind.MALFORMED);
    }

    @Test
    void parsesSegments() {
        server.answers(200, LifecycleCalls.SEGMENTS);
        assertThat(acceptedValue(api.segments(List.of("a"))))
                .containsExactly(new IndexSegments("a", 2, 7, 10_000_000_000L));
    }

    @Test
    void theLatestRolloverCounts() {
        server.answers(200, LifecycleCalls.ROLLOVERS);
        assertThat(acceptedValue(api.rollovers(List.of("a"))))
                .isEqualTo(Map.of("a", Instant.ofEpochMilli(1795326401588L)));

        server.answers(200, SnapshotAnswers.NO_INDICES);
        assertThat(acceptedValue(api.rollovers(List.of("a")))).isEmpty();
    }

    @Test
    void theStateOfARestoredIndexStillNamesItsPolicy() {
        server.answers(200, LifecycleCalls.STATES);
        assertThat(acceptedValue(api.policyStates(List.of("a"))))
                .isEqualTo(Map.of(
                        "a",
                        new PolicyState(
                                Optional.of("month"),
                                "complete",
                                "complete",
                                Optional.of(Instant.ofEpochMilli(1799392564589L)),
                                Optional.of(Instant.ofEpochMilli(1799392564407L)))));
    }

    @Test
    void aRolloverMustBeConfirmed() {
        server.answers(200, LifecycleCalls.ROLLED_OVER);
        assertThat(acceptedValue(api.rollOverTarget("logs"))).isEqualTo(".ds-logs-2027.01.08-000003");
        server.answers(200, LifecycleCalls.ROLLED_OVER.replace("\"rolled_over\":true", "\"rolled_over\":false"));
        assertThat(failure(api.rollOverTarget("logs")).problem()).isEqualTo(FailureKind.MALFORMED);
    }

    @Test
    void readsTheStepsOfIlmAndTheCopiesThatItMakes() throws IOException {
        server.answers(200, Files.readString(Path.of("src/test/resources/recorded/ilm-after-restore-8.15.1.json")));

        Map<String, PolicyState> states = acceptedValue(api.policyStates(List.of("day-1")));

        assertThat(states.get("day-1"))
                .extracting(PolicyState::phase, PolicyState::action, PolicyState::step, PolicyState::result)
                .containsExactly("warm", "shrink", "aliases", Optional.of("shrink-wm6--day-1"));
        assertThat(states.get(".ds-cpu-2027.01.08-000001").result())
                .contains("downsample-1h-.ds-cpu-2027.01.08-000001");
        assertThat(states.get("old").result()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"RUNNING, true", "STOPPING, false", "STOPPED, false"})
    void readsWhetherIlmRuns(String mode, boolean runs) {
        server.answers(200, "{\"operation_mode\":\"" + mode + "\"}");
        assertThat(acceptedValue(api.arePoliciesRunning())).isEqualTo(runs);
    }

    @Test
    void parsesPoliciesOfOpenSearch() {
        server.answers(200, LifecycleCalls.POLICIES);
        assertThat(acceptedValue(api.policies(List.of("a", "b", "unlisted"))))
                .containsExactly(new IndexPolicy("a", Optional.of("hot-warm")), new IndexPolicy("b", Optional.empty()));
    }

    @Test
    void elasticsearchHasNoSuchPolicies() {
        server.answers(400, DetailAnswers.NO_HANDLER);
        assertThat(acceptedValue(api.policies(List.of("a")))).containsExactly(new IndexPolicy("a", Optional.empty()));
        assertThat(server.sent()).containsExactly("GET /_plugins/_ism/explain/a ", "GET /_opendistro/_ism/explain/a ");
    }

    @Test
    void anOlderServiceOfAmazonHasAnotherPath() {
        server.answers(exchange -> {
            boolean old = server.sent().getLast().contains("_opendistro");
            TestServer.send(exchange, old ? 200 : 400, old ? LifecycleCalls.POLICIES : DetailAnswers.NO_HANDLER);
        });
        assertThat(acceptedValue(api.policies(List.of("a"))))
                .containsExactly(new IndexPolicy("a", Optional.of("hot-warm")));
    }

    @Test
    void onlyDatesAreUsed() {
        server.answers(200, LifecycleCalls.DATES);
        assertThat(acceptedValue(api.newestDates(List.of("a", "b"), "@timestamp")))
                .containsExactly(new NewestDate("a", Instant.ofEpochMilli(1795326401588L)));

        server.answers(200, LifecycleCalls.DATES.replace("2026-11-22T05:46:41.588Z", "1795326401"));
        assertThat(acceptedValue(api.newestDates(List.of("a", "b"), "number"))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"'{\"enabled\":true,\"data_retention\":\"7d\"}', true", "'{\"enabled\":false}', false", "null, false"})
    void aDataStreamCanHaveALifecycle(String lifecycle, boolean managed) {
        server.answers(200, """
                {"metadata":{"cluster_uuid":"u","data_stream":{"data_stream":{"logs":{
                "indices":[{"index_name":".ds-logs-1"}],"lifecycle":%s}}}}}""".formatted(lifecycle));
        assertThat(api.dataStreams().asOptional().orElseThrow())
                .containsExactly(new DataStreamInfo("logs", List.of(".ds-logs-1"), List.of(), false, false, managed));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "*", "_all", "a,b", "-a"})
    void aNameThatMayMatchSeveralObjectsIsNeverSent(String name) {
        server.answers(200, SnapshotAnswers.REFRESHED);
        assertThat(failure(api.merge(name)).problem()).isEqualTo(FailureKind.UNEXPECTED);
        assertThat(failure(api.policies(List.of(name))).problem()).isEqualTo(FailureKind.UNEXPECTED);
        assertThat(server.requests()).isEmpty();
    }
}
