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
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A hot node with the only master, and a warm node, which has the only copy of its index. */
@EndToEnd
@Tag("full")
@DisplayName("Searches during a restart")
class CompleteSearchesTest {
    private static final String HOT = "small-master-0";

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

        for (String pool : List.of("data", "master")) {
            String pod = "small-" + pool + "-0";
            String old = Pods.uid(cluster.pod(pod).orElseThrow());
            manifest = manifest.putInPool(pool, "config", "{node.attr.rack: b}");
            cluster.namespace().apply(manifest);
            assertCompleteUntil("the restart of " + pod, cluster, () -> cluster.pod(pod)
                    .filter(now -> !Pods.uid(now).equals(old))
                    .isPresent());
        }

        cluster.namespace().apply(manifest.put("/hibernate", "true"));
        Waiting.until(
                "no pod", EVERY_NODE, cluster::progress, () -> cluster.pods().isEmpty());
        cluster.namespace().apply(manifest.put("/hibernate", "false"));
        assertCompleteUntil("the end of the hibernation", cluster, () -> true);
    }

    /** Searches until the change has ended, and then waits until no setting of it is left. */
    private static void assertCompleteUntil(String change, Cluster cluster, BooleanSupplier hasHappened) {
        Elastic elastic = cluster.elastic();
        Set<String> answers = new TreeSet<>();
        Waiting.until(change, EVERY_NODE, cluster::progress, () -> {
            String answer = search(cluster, elastic);
            answers.add(answer);
            return answer.equals("5 hits") && hasHappened.getAsBoolean() && cluster.isSettled();
        });
        assertThat(answers).as(change).containsExactly("5 hits", "failed");
        Waiting.until("no setting of " + change, EVERY_NODE, cluster::progress, () -> {
            String settings = elastic.get("/_cluster/settings").toString();
            return !settings.contains("allow_partial_results") && !settings.contains("cluster.metadata.shardwright");
        });
    }

    private static void fill(Elastic elastic, String index, String tier, int documents) {
        elastic.send("PUT", "/" + index, """
                {"settings": {"number_of_replicas": 0, "routing.allocation.include._tier_preference": "%s"}}""".formatted(tier));
        elastic.index(index, documents);
        elastic.send("POST", "/" + index + "/_refresh", null);
    }

    /** Asks the node only while it is in the Service. Before it has read its cluster state, a pattern matches nothing. */
    private static String search(Cluster cluster, Elastic elastic) {
        if (cluster.pod(HOT).filter(Readiness::isPodReady).isEmpty()) {
            return "failed";
        }
        try {
            return elastic.get(HOT, "/logs-*/_search").at("/hits/total/value").asInt() + " hits";
        } catch (PodHttp.Unreachable e) {
            return "failed";
        }
    }
}
