package dev.shardwright.e2e.volumes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.NodeMemory;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code kubectl delete pvc --all}, by mistake, while the cluster runs. */
@EndToEnd
@Order(EndToEnd.SHORT + 12)
@DisplayName("Deleted volume claims")
class DeletedClaimsTest {
    private static final int DOCUMENTS = 1000;
    private static final ClusterManifest THREE =
            ClusterManifest.load("mixed").putInPool("node", "resources", NodeMemory.SMALL);

    @Test
    @Tag("full")
    @DisplayName("all volume claims deleted: the only copies are kept, then each node gets a new volume, nothing lost")
    void allClaims(TestNamespaces namespaces) {
        Cluster cluster = namespaces.open("claims").apply(THREE).awaitGreen();
        Elastic elastic = cluster.elastic();
        elastic.send("PUT", "/single", "{\"settings\": {\"number_of_shards\": 3, \"number_of_replicas\": 0}}");
        elastic.index("single", DOCUMENTS);
        elastic.index("copied", DOCUMENTS);
        String uuid = cluster.uuid();
        cluster.namespace()
                .client()
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace().name())
                .delete();

        Condition stalled = cluster.await("Stalled", "True", Duration.ofMinutes(2));
        assertThat(stalled.getReason()).isEqualTo("DataWouldBeLost");
        assertThat(stalled.getMessage()).contains("single[");

        elastic.send("PUT", "/single/_settings", "{\"index.number_of_replicas\": 1}");
        Waiting.until("three new volumes", Duration.ofMinutes(10), cluster::progress, () -> cluster.claims().stream()
                .noneMatch(VolumeClaims::isDeleted));
        cluster.awaitGreen();
        assertThat(cluster.uuid()).isEqualTo(uuid);
        assertThat(elastic.count("single")).isEqualTo(DOCUMENTS);
        assertThat(elastic.count("copied")).isEqualTo(DOCUMENTS);
    }
}
