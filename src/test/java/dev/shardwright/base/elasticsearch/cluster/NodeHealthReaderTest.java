package dev.shardwright.base.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth.State;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.target.Endpoint;
import dev.shardwright.base.elasticsearch.target.Target;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeHealthReaderTest {
    private static final String UNHEALTHY = "this node is unhealthy: health check failed on [/data]";

    private final Map<String, Reply<JsonNode>> replies = new HashMap<>(Map.of(
            NodeHealthReader.ROOT,
            answer("name: a"),
            NodeHealthReader.MASTER,
            Reply.failure(FailureKind.NO_MASTER, "503"),
            NodeHealthReader.DISK,
            answer("{}"),
            NodeHealthReader.SELF,
            answer("nodes: {own: {name: a}}")));

    @ParameterizedTest
    @CsvSource({"5000000000, VOLUME_FAILS", "null, VOLUME_FAILS", "0, VOLUME_FULL", "20480, VOLUME_FULL"})
    void freeSpaceTellsAFullVolumeFromOneThatFails(String free, State state) {
        report(UNHEALTHY, "waits");
        replies.put(NodeHealthReader.DISK, answer("nodes: {fs: {available_in_bytes: " + free + "}}"));

        assertThat(read()).isEqualTo(new NodeHealth(state, "health check failed on [/data]"));
    }

    @Test
    void volumeWithoutStatisticsFails() {
        report("this node is unhealthy: health check failed due to broken node lock", "waits");
        replies.put(NodeHealthReader.DISK, answer("{}"));

        assertThat(read().state()).isEqualTo(State.VOLUME_FAILS);
    }

    @Test
    void fullVolumeIsFoundWithoutTheWordOfTheNode() {
        replies.put(NodeHealthReader.DISK, answer("nodes: {fs: {available_in_bytes: 0}}"));
        replies.put(
                NodeHealthReader.REPORT, answer("indicators: {master_is_stable: {status: red, symptom: discovery}}"));
        assertThat(read().state()).isEqualTo(State.VOLUME_FULL);

        replies.put(NodeHealthReader.REPORT, Reply.failure(FailureKind.UNEXPECTED, "405"));
        assertThat(read().state()).isEqualTo(State.VOLUME_FULL);
    }

    @Test
    void faultOfAnotherNodeIsNotItsOwn() {
        report("has found [{a}{own}{10.0.0.1}, {b}{other}{10.0.0.2}]; term 7", UNHEALTHY);

        assertThat(read()).isEqualTo(new NodeHealth(State.NO_MASTER, "No quorum: has found [a, b]"));
    }

    @Test
    void versionWithoutTheReportStillSaysThatItHasNoMaster() {
        replies.put(NodeHealthReader.REPORT, Reply.failure(FailureKind.UNEXPECTED, "405"));

        assertThat(read().state()).isEqualTo(State.NO_MASTER);
        assertThat(read().explanation()).contains("its log", "volume");
    }

    @Test
    void reportThatIsStillGreenExplainsNothing() {
        replies.put(NodeHealthReader.REPORT, answer("indicators: {master_is_stable: {status: green, symptom: fine}}"));

        assertThat(read()).isEqualTo(new NodeHealth(State.NO_MASTER));
    }

    @Test
    void nodeThatWaitsForAHangingMasterAnswers() {
        replies.put(NodeHealthReader.MASTER, Reply.failure(FailureKind.TIMED_OUT, "late"));

        assertThat(read().state()).isEqualTo(State.ANSWERS);
    }

    @ParameterizedTest
    @CsvSource({
        "BUSY, ANSWERS",
        "UNAUTHORIZED, ANSWERS",
        "TLS, ANSWERS",
        "UNREACHABLE, CLOSED",
        "TIMED_OUT, UNREACHABLE"
    })
    void noErrorIsSilenceWithoutAnAcceptedConnection(FailureKind failure, State state) {
        replies.put(NodeHealthReader.ROOT, Reply.failure(failure, "it is so"));

        assertThat(read().state()).isEqualTo(state);
    }

    @Test
    void portThatOnlyTheKernelServesIsSilent() throws IOException {
        try (var port = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            var node = new Endpoint("node", port.getInetAddress().getHostAddress(), port.getLocalPort());
            var target = new Target(List.of(), false, "user", "password", List.of(), Optional.empty());
            try (var api = new HttpElasticsearch(target, new Limits(Duration.ofMillis(200), Duration.ofMillis(200)))) {
                assertThat(api.healthOf(node).state()).isEqualTo(State.SILENT);
            }
        }
    }

    private void report(String own, String other) {
        replies.put(NodeHealthReader.REPORT, answer("""
                indicators:
                  master_is_stable:
                    status: red
                    symptom: No quorum
                    details:
                      cluster_formation:
                      - {node_id: other, cluster_formation_message: '%s'}
                      - {node_id: own, cluster_formation_message: '%s'}
                """.formatted(other, own)));
    }

    private NodeHealth read() {
        return new NodeHealthReader(replies::get, () -> false).read();
    }

    private static Reply<JsonNode> answer(String yaml) {
        return Reply.answer(Serialization.unmarshal(yaml, JsonNode.class));
    }
}
