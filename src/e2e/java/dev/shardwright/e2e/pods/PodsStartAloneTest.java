package dev.shardwright.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A pod needs no action of the operator to start. */
@EndToEnd
@Tag("full")
@DisplayName("Pods start alone")
class PodsStartAloneTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");

    @Test
    @DisplayName("a deleted pod comes back with its documents while the cluster is paused, and while it is stalled")
    void pausedOrStalled(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("alone");
        Cluster cluster = namespace.apply(SINGLE).awaitGreen();
        cluster.elastic().send("PUT", "/orders", "{\"settings\": {\"number_of_replicas\": 0}}");
        cluster.elastic().index("orders", 10);

        namespace.apply(SINGLE.put("/paused", "true")).awaitGreen();
        assertPodComesBack(cluster);

        namespace.apply(SINGLE.put("/secureSettings", "[{secretName: not-there}]"));
        cluster.awaitStalledMessage("not-there", Duration.ofMinutes(2));
        assertPodComesBack(cluster);
    }

    private static void assertPodComesBack(Cluster cluster) {
        cluster.replacePod("single-node-0");
        assertThat(cluster.elastic().awaitGreen(1, Cluster.FORMATION).count("orders"))
                .isEqualTo(10);
    }
}
