package dev.shardwright.e2e.startup;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A broken word list stops no node, and its correction is not held by the file of the running pod. */
@EndToEnd
@DisplayName("Word lists")
@Tag("full")
class WordListsTest {
    @Test
    @DisplayName("stop words in Latin-1 hold the restart, and a ConfigMap with a new name ends the wait")
    void wrongEncoding(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        String latin = Base64.getEncoder().encodeToString("für".getBytes(StandardCharsets.ISO_8859_1));
        breakAndCorrect(
                namespaces.open("stop-words"),
                "{\"type\": \"stop\", \"stopwords_path\": \"analysis/w.txt\"}",
                "binaryData: {w.txt: " + latin + "}",
                "not valid UTF-8");
    }

    static void breakAndCorrect(TestNamespace namespace, String filter, String broken, String cause) {
        configMap(namespace, "words", "data: {w.txt: the}");
        Cluster cluster = namespace.apply(mounting("words")).awaitSettled(A_FEW_NODES);
        cluster.elastic().send("PUT", "/books", """
                {"settings": {"number_of_replicas": 0, "analysis": {"filter": {"f": %s},
                  "analyzer": {"a": {"tokenizer": "standard", "filter": ["f"]}}}}}""".formatted(filter));
        cluster.elastic().index("books", 10);
        Map<String, String> before = cluster.incarnations();

        namespace
                .client()
                .configMaps()
                .inNamespace(namespace.name())
                .withName("words")
                .delete();
        configMap(namespace, "words", broken);
        namespace.apply(mounting("words").put("/update/restartTrigger", "now"));
        assertThat(cluster.await("Stalled", "True", A_FEW_NODES)).satisfies(stalled -> {
            assertThat(stalled.getReason()).isEqualTo("WordListBroken");
            assertThat(stalled.getMessage()).contains("books", cause, "w.txt of ConfigMap words");
        });
        assertThat(cluster.incarnations()).isEqualTo(before);

        configMap(namespace, "words-2", "data: {w.txt: the}");
        namespace.apply(mounting("words-2").put("/update/restartTrigger", "now"));
        cluster.awaitSettled(A_FEW_NODES).elastic().awaitGreen(1, A_FEW_NODES);
        assertThat(cluster.incarnations()).isNotEqualTo(before);
        assertThat(cluster.elastic().count("books")).isEqualTo(10);
        namespace.delete();
    }

    private static void configMap(TestNamespace namespace, String name, String content) {
        namespace.apply("apiVersion: v1\nkind: ConfigMap\nmetadata: {name: " + name + "}\n" + content);
    }

    private static ClusterManifest mounting(String configMap) {
        return ClusterManifest.load("single").withoutTrial().putInPool("node", "podTemplate", """
                spec:
                  volumes: [{name: words, configMap: {name: %s}}]
                  containers:
                  - name: elasticsearch
                    volumeMounts: [{name: words, mountPath: /usr/share/elasticsearch/config/analysis}]
                """.formatted(configMap));
    }
}
