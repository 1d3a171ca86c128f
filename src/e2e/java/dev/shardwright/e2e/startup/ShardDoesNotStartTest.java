package dev.shardwright.e2e.startup;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import io.fabric8.kubernetes.api.model.Condition;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Stalled begins with the error of a shard that Elasticsearch has given up. */
@EndToEnd
@DisplayName("A shard does not start")
@Tag("full")
class ShardDoesNotStartTest {
    @Test
    @DisplayName("the file of an analyzer moves: the file is named, and after the revert the rule to ignore")
    void fileOfAnAnalyzerIsMissing(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("shard");
        namespace.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: words}\ndata: {stop.txt: the}");
        Cluster cluster = namespace.apply(mountedAt("analysis")).awaitSettled(A_FEW_NODES);
        cluster.elastic().send("PUT", "/books", """
                {"settings": {"number_of_replicas": 0,
                  "analysis": {"analyzer": {"a": {"type": "standard", "stopwords_path": "analysis/stop.txt"}}}}}""");

        namespace.apply(mountedAt("words"));
        Condition stalled = cluster.await("Stalled", "True", A_FEW_NODES);
        assertThat(stalled.getReason()).isEqualTo("ShardsNotAllocated");
        assertThat(stalled.getMessage())
                .startsWith("books[0] cannot start: IOException while reading stopwords_path:"
                        + " /usr/share/elasticsearch/config/analysis/stop.txt (no such file). ");

        namespace.apply(mountedAt("analysis"));
        cluster.awaitStalledMessage("ignoreRules: [ClusterNotHealthy]", A_FEW_NODES);
    }

    private static ClusterManifest mountedAt(String directory) {
        return ClusterManifest.load("single").putInPool("node", "podTemplate", """
                spec:
                  volumes: [{name: words, configMap: {name: words}}]
                  containers:
                  - name: elasticsearch
                    volumeMounts: [{name: words, mountPath: /usr/share/elasticsearch/config/%s}]
                """.formatted(directory));
    }
}
