package dev.shardwright.e2e.application;

import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.PodHttp;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hot node with the only master, and a warm node, which has the only copy of its index. */
@EndToEnd
@Tag("full")
@DisplayName("Searches during a restart")
class CompleteSearchesTest {
    private static final String HOT = "small-master-0";
    private static final String WARM = "small-data-0";

    @Test
    @DisplayName("without any setting, a search is complete or fails, and no setting stays")
    void onlyCopyRestarts(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        ClusterManifest manifest = ClusterManifest.load("small")
                .putInPool("master", "roles", "[master, data_hot, data_content]")
                .putInPool("data", "roles", "[data_warm]")
                .putInPool("data", "replicas", "1")
                .withoutTrial();
        Cluster cluster = namespaces.open("complete").apply(manifest).awaitGreen();
        Elastic elastic = cluster.elastic();
        fill(elastic, "logs-new", "data_hot", 2);
        fill(elastic, "logs-old", "data_warm", 3);
        elastic.awaitGreen(2, EVERY_NODE);
        String old = Pods.uid(cluster.pod(WARM).orElseThrow());
        Set<String> answers = new TreeSet<>(Set.of(search(elastic)));

        cluster.namespace().apply(manifest.putInPool("data", "config", "{node.attr.rack: b}"));
        Waiting.until("the restart", EVERY_NODE, cluster::progress, () -> {
            String answer = search(elastic);
            answers.add(answer);
            return answer.equals("5 hits")
                    && cluster.pod(WARM)
                            .filter(pod -> !Pods.uid(pod).equals(old))
                            .isPresent()
                    && cluster.isSettled();
        });

        assertThat(answers).containsExactly("5 hits", "failed");
        Waiting.until("no setting of the restart", EVERY_NODE, cluster::progress, () -> {
            String settings = elastic.get("/_cluster/settings").toString();
            return !settings.contains("allow_partial_results") && !settings.contains("shardwright_restart");
        });
    }

    private static void fill(Elastic elastic, String index, String tier, int documents) {
        elastic.send("PUT", "/" + index, """
                {"settings": {"number_of_replicas": 0, "routing.allocation.include._tier_preference": "%s"}}""".formatted(tier));
        elastic.index(index, documents);
        elastic.send("POST", "/" + index + "/_refresh", null);
    }

    private static String search(Elastic elastic) {
        try {
            return elastic.get(HOT, "/logs-*/_search").at("/hits/total/value").asInt() + " hits";
        } catch (PodHttp.Refused e) {
            return "failed";
        }
    }
}
