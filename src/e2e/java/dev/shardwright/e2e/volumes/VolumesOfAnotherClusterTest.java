package dev.shardwright.e2e.volumes;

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

/** The cluster logs with the pool eu-node, and the cluster logs-eu with the pool node, have the same claim names. */
@EndToEnd
@Tag("full")
@DisplayName("Volumes of another cluster")
class VolumesOfAnotherClusterTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");
    private static final ClusterManifest OWNER = SINGLE.named("logs").putInPool("node", "name", "eu-node");
    private static final ClusterManifest OTHER = SINGLE.named("logs-eu").put("/volumeRetention", "Delete");

    @Test
    @DisplayName("a cluster neither starts on a kept volume of another one nor deletes it; the owner has all documents")
    void keptForItsOwner(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("others");
        Cluster owner = namespace.apply(OWNER).awaitGreen();
        String uuid = owner.uuid();
        owner.elastic().send("PUT", "/orders", "{\"settings\": {\"number_of_replicas\": 0}}");
        owner.elastic().index("orders", 10);
        owner.delete();

        Cluster other = namespace.apply(OTHER);
        assertThat(other.awaitStalledMessage("data-logs-eu-node-0", Duration.ofMinutes(2))
                        .getReason())
                .isEqualTo("NameTaken");
        assertThat(other.statefulSets()).isEmpty();
        other.delete();

        namespace.apply(OWNER).awaitGreen();
        assertThat(owner.elastic().uuids()).containsExactly(uuid);
        assertThat(owner.elastic().count("orders")).isEqualTo(10);
    }
}
