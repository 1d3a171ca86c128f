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
    private static final String WITHOUT_MMAP = "maxMapCount: {mode: DisableMmap}";

    @Test
    @DisplayName("restricted namespace: a cluster without memory mapping runs")
    void oneNode(TestNamespaces namespaces) {
        Cluster cluster = namespaces
                .open("restricted")
                .enforce("restricted")
                .apply(ClusterManifest.load("single").put("/kernel", WITHOUT_MMAP))
                .awaitGreen();

        assertThat(cluster.elastic().nodes()).hasSize(1);
    }

    @Test
    @DisplayName("restricted namespace: a cluster that needs the privileged init container reports Stalled")
    void refusedAndExplained(TestNamespaces namespaces) {
        Cluster cluster = namespaces.open("restricted").enforce("restricted").apply(ClusterManifest.load("single"));

        Condition stalled = cluster.await("Stalled", "True", Duration.ofMinutes(2));

        assertThat(stalled.getMessage()).contains("DisableMmap");
    }
}
