package dev.shardwright.e2e.startup;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.replicas;
import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stalled begins with the error of a shard that Elasticsearch has given up, and a revert does not wait for this shard. */
@EndToEnd
@DisplayName("A shard does not start")
@Tag("full")
class ShardDoesNotStartTest {
    private static final int DOCUMENTS = 10;

    @Test
    @DisplayName("the file of an analyzer moves: the file is named, and the revert restarts the node of a red cluster")
    void fileOfAnAnalyzerIsMissing(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        moveAndRevert(ClusterManifest.load("single"), 1, namespaces);
    }

    @Test
    @DisplayName("with two nodes of version 7, only the changed one restarts, and its replica is tried again")
    void replicaLacksTheFile(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        ClusterManifest seven = ClusterManifest.load("single").withVersion(AVAILABLE.major(7));
        moveAndRevert(replicas(seven, "node", 2).withoutTrial(), 2, namespaces);
    }

    private static void moveAndRevert(ClusterManifest manifest, int nodes, TestNamespaces namespaces) {
        TestNamespace namespace = namespaces.open("shard-" + nodes);
        namespace.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: words}\ndata: {stop.txt: the}");
        Cluster cluster = namespace.apply(mountedAt("analysis", manifest)).awaitSettled(A_FEW_NODES);
        cluster.elastic().send("PUT", "/books", """
                {"settings": {"number_of_replicas": %d,
                  "analysis": {"analyzer": {"a": {"type": "standard", "stopwords_path": "analysis/stop.txt"}}}}}""".formatted(nodes - 1));
        cluster.elastic().index("books", DOCUMENTS);
        cluster.elastic().awaitGreen(nodes, A_FEW_NODES);
        Map<String, String> before = cluster.incarnations();

        namespace.apply(mountedAt("words", manifest));
        Condition stalled = cluster.await("Stalled", "True", A_FEW_NODES);
        assertThat(stalled.getReason()).isEqualTo("ShardsNotAllocated");
        assertThat(stalled.getMessage())
                .startsWith("books[0] cannot start: IOException while reading stopwords_path:"
                        + " /usr/share/elasticsearch/config/analysis/stop.txt (no such file). ");

        namespace.apply(mountedAt("analysis", manifest));
        cluster.awaitSettled(A_FEW_NODES).elastic().awaitGreen(nodes, A_FEW_NODES);

        assertThat(cluster.elastic().count("books")).isEqualTo(DOCUMENTS);
        assertThat(cluster.incarnations().values())
                .filteredOn(before::containsValue)
                .hasSize(nodes - 1);
        namespace.delete();
    }

    /** The rule would hold the restart: see {@link WordListsTest}. */
    private static ClusterManifest mountedAt(String directory, ClusterManifest manifest) {
        return manifest.put("/update/ignoreRules", "[WordListsNotVerified]")
                .putInPool("node", "podTemplate", """
                spec:
                  volumes: [{name: words, configMap: {name: words}}]
                  containers:
                  - name: elasticsearch
                    volumeMounts: [{name: words, mountPath: /usr/share/elasticsearch/config/%s}]
                """.formatted(directory));
    }
}
