package dev.shardwright.bench;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.shardwright.elasticsearch.TestClients;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.answer.Reply;
import dev.shardwright.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.elasticsearch.cluster.ShardCopy;
import dev.shardwright.elasticsearch.cluster.Shutdowns;
import dev.shardwright.elasticsearch.data.HttpData;
import dev.shardwright.elasticsearch.selection.Expressions;
import dev.shardwright.elasticsearch.selection.Selection;
import dev.shardwright.elasticsearch.target.Endpoint;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The simulated Elasticsearch of the benchmark answers the requests of the real clients. The benchmark itself runs rarely. */
class SimulatedAnswersTest {
    private static final int INDICES = 3;
    private static final List<Pod> PODS = List.of(pod("master", 0), pod("data", 0), pod("data", 1));

    private HttpServer server;
    private Target target;
    private volatile EsAnswers answers;

    private static Pod pod(String pool, int ordinal) {
        return new PodBuilder()
                .withNewMetadata()
                .withName("large-" + pool + "-" + ordinal)
                .withUid("uid-" + pool + ordinal)
                .addToLabels(Labels.POOL, pool)
                .endMetadata()
                .build();
    }

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> SimulatedElasticsearch.respond(answers, exchange));
        server.start();
        Endpoint endpoint = new Endpoint("es", "127.0.0.1", server.getAddress().getPort());
        target = new Target(List.of(endpoint), false, "op", "pw", List.of(), Optional.empty());
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void aClusterWithoutIndicesCanBePolled() {
        answers = new EsAnswers("large", PODS);
        assertPolled(0);
    }

    @Test
    void theLargeClusterCanBePolledAndChanged() {
        answers = new LargeCluster("large", PODS, INDICES);
        assertPolled(INDICES);
        try (HttpElasticsearch api = TestClients.elasticsearch(target)) {
            value(Outcome.required(api.registerRestart("id-large-data-0", "restart")));
            value(Outcome.required(api.registerRemoval("id-large-data-1", "removal")));
            assertThat(((Shutdowns.Registered) value(api.shutdowns())).entries())
                    .map(Shutdowns.Entry::type)
                    .containsExactly("restart", "remove");
        }
    }

    @Test
    void theIndicesOfTheLargeClusterCanBeSelectedForASnapshot() {
        answers = new LargeCluster("large", PODS, INDICES);
        try (HttpData api = TestClients.data(target)) {
            Selection selection = value(Outcome.required(Selection.on(api, new Expressions(List.of("*")))));
            assertThat(selection.indices()).hasSize(INDICES);
            assertThat(value(api.aliases())).isEmpty();
        }
    }

    private void assertPolled(int indices) {
        try (HttpElasticsearch api = TestClients.elasticsearch(target)) {
            List<ShardCopy> shards = value(api.state()).shards();
            assertThat(value(api.health()).activeShards()).isEqualTo(shards.size());
            assertThat(value(api.view()).masterNodeName()).contains("large-master-0");
            assertThat(value(api.stateVersion())).isPresent();
            assertThat(value(api.indices(
                            shards.stream().map(ShardCopy::index).distinct().toList())))
                    .hasSize(indices);
            assertThat(value(api.versions())).hasSameSizeAs(PODS);
            assertThat(value(api.shardSizes())).hasSameSizeAs(shards);
            assertThat(value(api.shutdowns())).isInstanceOf(Shutdowns.Registered.class);
            assertThat(value(api.disks())).isNotEmpty();
            assertThat(api.settings()).isInstanceOf(Reply.Answer.class);
        }
    }

    private static <T> T value(Reply<T> reply) {
        return reply.asOptional().orElseThrow(() -> new AssertionError(reply));
    }
}
