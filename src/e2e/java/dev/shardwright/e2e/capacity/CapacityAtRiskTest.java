package dev.shardwright.e2e.capacity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.server.ElasticRequests;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A running cluster must have room for the shards of a lost node. The test lowers the watermark, because it cannot fill
 * the disks of the host.
 */
@EndToEnd
@OwnOperator
@Disturbs(Disturbance.OPERATOR)
@Tag("full")
@DisplayName("Capacity at risk")
class CapacityAtRiskTest {
    private static final String INDEX = "{\"settings\":{\"number_of_shards\":3,\"number_of_replicas\":1}}";

    @Test
    @DisplayName("capacity at risk: appears when the disks are full, and disappears when there is room again")
    void appearsAndDisappears(TestNamespaces namespaces, Operator operator) {
        Cluster cluster =
                namespaces.open("capacity").apply(ClusterManifest.load("mixed")).awaitGreen();
        // Use a high watermark, because the nodes share their disk with other programs.
        cluster.elastic().send("PUT", "/_cluster/settings", watermarks(97));
        cluster.elastic().send("PUT", "/logs", INDEX);
        cluster.awaitGreen();
        assertThat(cluster.condition("CapacityAtRisk")).isEmpty();

        cluster.elastic().send("PUT", "/_cluster/settings", watermarks(1));
        // An operator reads the disks of every cluster when it starts, and then about once an hour.
        operator.scale(0).scale(1);
        assertThat(cluster.await("CapacityAtRisk", "True", Duration.ofMinutes(3)))
                .returns("DisksFillUp", Condition::getReason)
                .extracting(Condition::getMessage, STRING)
                .contains("have reached the low disk watermark", "if a node of node is lost");

        cluster.elastic().send("PUT", "/_cluster/settings", watermarks(97));
        Waiting.until("the condition to disappear", Duration.ofMinutes(8), cluster::progress, () -> cluster.condition(
                        "CapacityAtRisk")
                .isEmpty());
        cluster.namespace().close();
    }

    private static String watermarks(int low) {
        return ElasticRequests.diskWatermarks(low + "%", "98%", "99%");
    }
}
