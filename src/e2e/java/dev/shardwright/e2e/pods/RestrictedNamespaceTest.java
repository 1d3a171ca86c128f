package dev.shardwright.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.TestNamespaces;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** Namespaces with the strictest Pod Security level. */
@EndToEnd
@Order(EndToEnd.SHORT + 6)
@DisplayName("Restricted namespace")
class RestrictedNamespaceTest {
    @Test
    @DisplayName("restricted namespace: a manifest without a kernel mode runs")
    void oneNode(TestNamespaces namespaces) {
        Cluster cluster = namespaces
                .open("restricted")
                .enforce("restricted")
                .apply(ClusterManifest.load("single"))
                .awaitGreen();

        assertThat(cluster.elastic().nodes()).hasSize(1);
        long ofHost = Long.parseLong(
                cluster.file("single-node-0", "/proc/sys/vm/max_map_count").trim());
        String settings = cluster.file("single-node-0", "/usr/share/elasticsearch/config/elasticsearch.yml");
        assertThat(settings.contains("allow_mmap")).isEqualTo(ofHost < 262_144);
    }

    @Test
    @DisplayName("restricted namespace: a cluster that asks for the privileged init container reports Stalled")
    void refusedAndExplained(TestNamespaces namespaces) {
        Cluster cluster = namespaces
                .open("restricted")
                .enforce("restricted")
                .apply(ClusterManifest.load("single").put("/kernel", "maxMapCount: {mode: InitContainer}"));

        Condition stalled = cluster.await("Stalled", "True", Duration.ofMinutes(2));

        assertThat(stalled.getMessage()).contains("DisableMmap");
    }
}
