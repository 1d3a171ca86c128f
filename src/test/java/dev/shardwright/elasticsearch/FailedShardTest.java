package dev.shardwright.elasticsearch;

import static dev.shardwright.elasticsearch.TestClients.NO_DEADLINE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Shards;
import dev.shardwright.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.elasticsearch.target.Target;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The explanation for a shard copy that has failed begins with its error. */
class FailedShardTest {
    private static final String CAUSE = "w[0] cannot start: IOException while reading stopwords_path:"
            + " /usr/share/elasticsearch/config/analysis/stop.txt (no such file). Correct this, then run POST"
            + " _cluster/reroute?retry_failed=true";

    @ParameterizedTest
    @ValueSource(strings = {"7.17.29", "9.5.3"})
    void missingFileOfAnAnalyzer(String version) throws Exception {
        try (InputStream real = FailedShardTest.class.getResourceAsStream("/failed-shards/" + version + ".json")) {
            assertThat(explain(new String(real.readAllBytes(), UTF_8))).isEqualTo(CAUSE);
        }
    }

    @Test
    void damagedCopy() throws Exception {
        assertThat(explain("""
                {"index": "w", "shard": 0, "can_allocate": "no_valid_shard_copy", "unassigned_info": {"details": "node_left [a]"},
                 "node_allocation_decisions": [{"store": {"store_exception": {"reason": "checksum failed"}}}]}""")).startsWith("w[0] has no usable copy: checksum failed. ");
    }

    @Test
    void nodeThatHasLeftIsNotAnError() throws Exception {
        assertThat(explain("""
                {"index": "w", "shard": 0, "can_allocate": "no_valid_shard_copy", "allocate_explanation": "No copy is left.",
                 "unassigned_info": {"details": "node_left [a]"}}"""))
                .isEqualTo("Elasticsearch does not allocate w[0] (no_valid_shard_copy): No copy is left");
    }

    private static String explain(String answer) throws Exception {
        try (TestServer server = TestServer.plain().answers(200, answer);
                HttpElasticsearch api = new HttpElasticsearch(
                        new Target(
                                List.of(server.endpoint("es")), false, "op", "password", List.of(), Optional.empty()),
                        NO_DEADLINE)) {
            return api.explain(Shards.of("w/0: -").getFirst())
                    .asOptional()
                    .map(AllocationExplanation::text)
                    .orElseThrow();
        }
    }
}
