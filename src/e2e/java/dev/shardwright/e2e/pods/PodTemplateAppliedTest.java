package dev.shardwright.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.observe.NodeMemory;
import dev.shardwright.e2e.harness.versions.ElasticsearchImage;
import java.time.Duration;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A manifest that was written for another operator. Tests the parts that need running pods. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.SHORT + 13)
@DisplayName("podTemplate is applied as written")
class PodTemplateAppliedTest {
    private static final String HOME = "/usr/share/elasticsearch";
    /** The test image has its plugin already. The official image downloads the other. */
    private static final String INSTALLED_PLUGIN =
            ElasticsearchImage.isOfficial() ? "analysis-icu" : "shardwright-test-s3";

    private static final ClusterManifest FROM_OTHER_OPERATOR = ClusterManifest.load("single")
            .with(c -> c.pool("node").remove("resources"))
            .putInPool("node", "podTemplate", """
                    spec:
                      initContainers:
                      - name: sysctl
                        securityContext: {privileged: true, runAsUser: 0}
                        command: [sh, -c, '[ $(cat /proc/sys/vm/max_map_count) -ge 262144 ] || echo 262144 >/proc/sys/vm/max_map_count']
                      containers:
                      - name: elasticsearch
                        resources: {requests: {cpu: 0.1, memory: %1$s}, limits: {memory: %1$s}}
                    """.formatted(NodeMemory.LIMIT));

    @Test
    @DisplayName("unknown plugin: the status names it; corrected: a green node with the plugins of the image")
    void manifestFromOtherOperator(TestNamespaces namespaces) {
        Assumptions.assumeFalse(
                ElasticsearchImage.IN_USE == ElasticsearchImage.MODULES, "needs an image with a plugin, or a download");
        TestNamespace namespace = namespaces.open("template");
        Cluster cluster =
                namespace.apply(FROM_OTHER_OPERATOR.put("/plugins", "[" + INSTALLED_PLUGIN + ", no-such-plugin]"));

        assertThat(cluster.await("Stalled", "True", Duration.ofMinutes(4)).getMessage())
                .contains("plugin no-such-plugin could not be installed", "spec.plugins");

        namespace.apply(FROM_OTHER_OPERATOR.put("/plugins", "[" + INSTALLED_PLUGIN + "]"));
        cluster.awaitGreen();
        assertThat(cluster.elastic().get("/_cat/plugins?format=json").toString())
                .contains(INSTALLED_PLUGIN);
        assertThat(cluster.file("single-node-0", HOME + "/config/jvm.options.d/heap.options"))
                .contains("-Xmx" + NodeMemory.DEFAULT_HEAP);
    }
}
