package dev.shardwright.base.elasticsearch;

import static dev.shardwright.base.elasticsearch.TestClients.NO_DEADLINE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.http.Limits;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.cluster.Shards;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The explanation for a shard copy that has failed begins with its error. */
class FailedShardTest {
    private static final String CAUSE = "w[0] cannot start: IOException while reading stopwords_path:"
            + " /usr/share/elasticsearch/config/analysis/stop.txt (no such file). Correct this, then let Elasticsearch try again:"
            + " kubectl shardwright es es POST '/_cluster/reroute?retry_failed=true' -n shop";

    @ParameterizedTest
    @ValueSource(strings = {"7.17.29", "9.5.3"})
    void missingFileOfAnAnalyzer(String version) throws Exception {
        try (InputStream real = FailedShardTest.class.getResourceAsStream("/failed-shards/" + version + ".json")) {
            assertThat(explain(new String(real.readAllBytes(), UTF_8))).isEqualTo(CAUSE);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "org.elasticsearch.indices.recovery.RecoveryFailedException: [w][0]: Recovery failed on {es-0}{Zx}{a=b}"
                        + "\\n\\tat a.B.c(B.java:1)\\nCaused by: a.TranslogCorruptedException: translog is corrupted",
                "RecoveryFailedException[[w][0]: Recovery failed on {es-0}{Zx}{a=b}]; nested:"
                        + " IndexShardRecoveryException[failed recovery]; nested:"
                        + " TranslogCorruptedException[translog is corrupted]; "
            })
    void damagedTranslog(String error) throws Exception {
        assertThat(explain("""
                {"index": "w", "shard": 0, "can_allocate": "no",
                 "unassigned_info": {"details": "failed shard on node [Zx]: failed recovery, failure %s"},
                 "node_allocation_decisions": [{"node_name": "es-0", "store": {"in_sync": true},
                   "deciders": [{"decider": "max_retry", "decision": "NO", "explanation": "5 attempts"}]}]}""".formatted(error))).isEqualTo("w[0] is damaged on es-0: translog is corrupted");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            "found": false   | no node in the cluster has a copy of w[0]
            "in_sync": false | w[0] has only an outdated copy, on es-1
            "in_sync": true, "store_exception": {"type": "corrupt_index_exception", "reason": "checksum failed"} | w[0] is damaged on es-1: checksum failed
            "in_sync": true, "store_exception": {"type": "access_denied_exception", "reason": "/data"} | w[0] cannot be opened on es-1: /data
            """)
    void primaryWithoutValidCopy(String store, String text) throws Exception {
        assertThat(explain("""
                {"index": "w", "shard": 0, "can_allocate": "no_valid_shard_copy", "unassigned_info": {"details": "node_left [a]"},
                 "node_allocation_decisions": [{"node_name": "es-0"}, {"node_name": "es-1", "store": {%s}}]}""".formatted(store))).isEqualTo(text);
    }

    @ParameterizedTest
    @CsvSource({"yes, es-1", "throttled,"})
    void onlyAYesNamesTheNodeForTheCopy(String decision, String node) throws Exception {
        AllocationExplanation why = explanation("""
                {"index": "w", "shard": 0, "can_allocate": "%s", "target_node": {"id": "Zx", "name": "es-1"}}""".formatted(decision));

        assertThat(why.target()).isEqualTo(Optional.ofNullable(node));
        assertThat(why.isAbout(Shards.of("w/0: -").getFirst())).isTrue();
        assertThat(why.isAbout(Shards.of("w/1: -").getFirst())).isFalse();
    }

    private static String explain(String answer) throws Exception {
        return explanation(answer).message(new Remedies("shop", "es")).text();
    }

    private static AllocationExplanation explanation(String answer) throws Exception {
        try (TestServer server = TestServer.plain().answers(200, answer);
                HttpElasticsearch api = new HttpElasticsearch(
                        new Target(
                                List.of(server.endpoint("es")), false, "op", "password", List.of(), Optional.empty()),
                        new Limits(NO_DEADLINE, NO_DEADLINE))) {
            return api.explain(Shards.of("w/0: -").getFirst()).asOptional().orElseThrow();
        }
    }
}
