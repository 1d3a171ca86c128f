package dev.shardwright.e2e.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Changes;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.NodeMemory;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The master nodes cannot elect a master, because the volumes of a quorum are missing. */
@EndToEnd
@Tag("full")
@DisplayName("Masters lost")
class MasterVolumesLostTest {
    private static final int DOCUMENTS = 1000;
    private static final ClusterManifest THREE =
            ClusterManifest.load("mixed").putInPool("node", "resources", NodeMemory.SMALL);

    @Test
    @DisplayName("cluster deleted, applied with its master pool renamed: Stalled; renamed back: green with the data")
    void renamedOverKeptVolumes(TestNamespaces namespaces) {
        Cluster cluster = namespaces.open("quorum").apply(THREE).awaitGreen();
        String uuid = cluster.uuid();
        cluster.elastic().index("kept", DOCUMENTS);
        cluster.delete();

        cluster.namespace().apply(Changes.renamed(THREE, "node", "other"));
        Condition stalled = cluster.await("Stalled", "True", Duration.ofMinutes(1));
        assertThat(stalled.getReason()).isEqualTo("CannotElectMaster");
        assertThat(stalled.getMessage()).contains("data-mixed-node-0, data-mixed-node-1, data-mixed-node-2");
        assertThat(cluster.claims()).as("no new volumes").hasSize(3);

        cluster.namespace().apply(THREE);
        cluster.awaitGreen();
        assertThat(cluster.uuid()).isEqualTo(uuid);
        assertThat(cluster.elastic().count("kept")).isEqualTo(DOCUMENTS);
    }

    @Test
    @DisplayName("two of three masters lose their volumes: Stalled names them, new volumes get no cluster UUID")
    void majorityLost(TestNamespaces namespaces) {
        Cluster cluster = namespaces.open("quorum-lost").apply(THREE).awaitGreen();
        List<String> lost = List.of("mixed-node-1", "mixed-node-2");
        lost.forEach(node -> cluster.namespace()
                .client()
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace().name())
                .withName("data-" + node)
                .delete());
        lost.forEach(cluster::deletePod);

        // Until the pods have stopped, the reason is DataWouldBeLost.
        Condition stalled = cluster.awaitStalledMessage("In use: ", Duration.ofMinutes(10));
        assertThat(stalled.getReason()).isEqualTo("CannotElectMaster");
        assertThat(stalled.getMessage())
                .contains("In use: data-mixed-node-0.", "state: data-mixed-node-1, data-mixed-node-2.");
        assertThat(cluster.claims())
                .filteredOn(c -> c.getMetadata().getLabels().containsKey(Labels.CLUSTER_UUID))
                .extracting(c -> c.getMetadata().getName())
                .containsExactly("data-mixed-node-0");
    }
}
