package dev.shardwright.base.elasticsearch.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpExchange;
import dev.shardwright.base.elasticsearch.Answers;
import dev.shardwright.base.elasticsearch.TestServer;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.context.UsableFacts;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.parallel.Isolated;

/** A cluster with 60,000 shard copies. Its cluster state exceeds the size limit for other responses. */
@Isolated("it measures the heap, and its garbage collections stop all threads")
class LargeClusterTest {
    private static final int INDICES = 30_000;
    private static final int NODES = 60;
    private static final String ORDINARY_SETTINGS = "/_settings";
    private static final int USUAL_LIMIT = 16 << 20;

    private static final ResourceID LARGE = new ResourceID("large", "ns");
    private final AtomicLong largest = new AtomicLong();

    @Test
    void itsShardsAndSettingsAreUsableFacts(TestReporter reporter) throws Exception {
        InstantSource clock = InstantSource.system();
        try (TestServer server = TestServer.plain().answers(this::answer);
                ElasticsearchMonitor monitor = new ElasticsearchMonitor(clock, HttpElasticsearch::new, cluster -> {})) {
            long before = usedHeap();
            monitor.watch(
                    LARGE,
                    new Target(List.of(server.endpoint("data-0.es")), false, "op", "pw", List.of(), Optional.empty()),
                    PollMode.CHANGING);
            await().dontCatchUncaughtExceptions()
                    .atMost(Duration.ofMinutes(2))
                    .until(() -> monitor.facts(LARGE).known().isPresent()
                            || monitor.facts(LARGE).pollFailure().isPresent());
            ElasticsearchFacts facts = monitor.facts(LARGE);
            assertThat(facts.pollFailure()).isEmpty();
            Details details = UsableFacts.fresh(facts, clock.instant())
                    .flatMap(Known::details)
                    .orElseThrow();
            assertThat(details.shards()).hasSize(2 * INDICES).allSatisfy(copy -> assertThat(copy.bytes())
                    .isPresent());
            assertThat(details.indices()).hasSize(INDICES);
            assertThat(largest.get()).isGreaterThan(USUAL_LIMIT);
            monitor.forget(LARGE);
            reporter.publishEntry("facts in memory", ((usedHeap() - before) >> 20) + " MiB");
            reporter.publishEntry("largest answer", (largest.get() >> 20) + " MiB");
            reporter.publishEntry("read in", details.took().toMillis() + " ms");
        }
    }

    private static long usedHeap() {
        System.gc();
        return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
    }

    private void answer(HttpExchange exchange) throws IOException {
        exchange.sendResponseHeaders(200, 0);
        AtomicLong length = new AtomicLong();
        try (Writer out =
                new BufferedWriter(new OutputStreamWriter(exchange.getResponseBody(), StandardCharsets.UTF_8)) {
                    @Override
                    public void write(String text) throws IOException {
                        length.addAndGet(text.length());
                        super.write(text);
                    }
                }) {
            String path = exchange.getRequestURI().getPath().replaceFirst(".+/_settings/.*", ORDINARY_SETTINGS);
            switch (path) {
                case "/_cluster/health" -> out.write(Answers.HEALTH);
                case "/_cluster/settings" -> out.write(DetailAnswers.SETTINGS);
                case "/_nodes/shutdown" -> out.write("{\"nodes\":[]}");
                case "/_nodes/stats/fs" ->
                    nodes(out, ",\"fs\":{\"total\":{\"total_in_bytes\":9,\"available_in_bytes\":5}}");
                case "/_nodes/http" -> nodes(out, ",\"version\":\"8.19.21\"");
                case ORDINARY_SETTINGS -> settings(out);
                case "/_nodes/stats/indices/store" -> sizes(out);
                default -> state(out, path.contains("routing_table") ? INDICES : 0);
            }
        }
        largest.accumulateAndGet(length.get(), Math::max);
    }

    private static String index(int number) {
        return ".ds-metrics-kubernetes.container-production.eu-west-1-2026.11.22-" + (100_000 + number);
    }

    private static String node(int number) {
        return "W7bNoHEnTAm_3U_HZn_" + (100 + number % NODES);
    }

    private static void nodes(Writer out, String more) throws IOException {
        out.write("{\"nodes\":{");
        writeNodes(out, more);
        out.write("}}");
    }

    private static void writeNodes(Writer out, String more) throws IOException {
        for (int i = 0; i < NODES; i++) {
            out.write((i == 0 ? "" : ",") + "\"" + node(i) + "\":{\"name\":\"data-" + i + "\",\"ephemeral_id\":\"e" + i
                    + "\",\"roles\":[\"data\",\"master\"]" + more + "}");
        }
    }

    private static void state(Writer out, int indices) throws IOException {
        out.write(
                "{\"cluster_name\":\"search\",\"cluster_uuid\":\"u\",\"master_node\":\"" + node(0) + "\",\"nodes\":{");
        writeNodes(out, "");
        out.write("},\"metadata\":{\"cluster_uuid\":\"u\",\"cluster_uuid_committed\":true,\"cluster_coordination\":{"
                + "\"last_committed_config\":[\"" + node(0) + "\"],\"voting_config_exclusions\":[]}},"
                + "\"routing_table\":{\"indices\":{");
        for (int i = 0; i < indices; i++) {
            out.write((i == 0 ? "" : ",") + "\"" + index(i) + "\":{\"shards\":{\"0\":[" + copy(i, true, i) + ","
                    + copy(i, false, i + 1) + "]}}");
        }
        out.write("}}}");
    }

    private static String copy(int index, boolean primary, int node) {
        return "{\"state\":\"STARTED\",\"primary\":" + primary + ",\"node\":\"" + node(node)
                + "\",\"relocating_node\":null,\"shard\":0,\"index\":\"" + index(index)
                + "\",\"allocation_id\":{\"id\":\"J3KlM0TmQ5uXw1dZb0aBcD\"},"
                + "\"relocation_failure_info\":{\"failed_attempts\":0}}";
    }

    private static void settings(Writer out) throws IOException {

        for (int i = 0; i < INDICES; i++) {
            out.write((i == 0 ? "{" : ",") + "\"" + index(i) + "\":{\"settings\":{\"index.number_of_replicas\":\"1\","
                    + "\"index.routing.allocation.include._tier_preference\":\"data_hot\","
                    + "\"index.version.created\":\"8537000\"}}");
        }
        out.write("}");
    }

    private static void sizes(Writer out) throws IOException {
        out.write("{\"_nodes\":{\"total\":" + NODES + ",\"successful\":" + NODES + ",\"failed\":0},\"nodes\":{");
        for (int node = 0; node < NODES; node++) {
            out.write((node == 0 ? "\"" : ",\"") + node(node) + "\":{\"name\":\"data-" + node
                    + "\",\"indices\":{\"shards\":{");
            for (int i = node; i < INDICES; i += NODES) {
                out.write((i == node ? "" : ",") + size(i, true) + "," + size(Math.floorMod(i - 1, INDICES), false));
            }
            out.write("}}}");
        }
        out.write("}}");
    }

    private static String size(int index, boolean primary) {
        return "\"" + index(index) + "\":[{\"0\":{\"routing\":{\"state\":\"STARTED\",\"primary\":" + primary
                + "},\"store\":{\"size_in_bytes\":5368709120}}}]";
    }
}
