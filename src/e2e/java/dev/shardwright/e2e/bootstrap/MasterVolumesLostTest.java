package dev.shardwright.e2e.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Changes;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.TestNamespaces;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** No master node of the spec has a volume with the cluster state. In {@link LastResortTest}, a minority has one. */
@EndToEnd
@Tag("full")
@DisplayName("Masters lost")
class MasterVolumesLostTest {
    private static final int DOCUMENTS = 1000;
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");

    @Test
    @DisplayName("cluster deleted, applied with its master pool renamed: Stalled; renamed back: green with the data")
    void renamedOverKeptVolumes(TestNamespaces namespaces) {
        Cluster cluster = namespaces.open("quorum").apply(SINGLE).awaitGreen();
        String uuid = cluster.uuid();
        cluster.elastic().send("PUT", "/kept", "{\"settings\": {\"number_of_replicas\": 0}}");
        cluster.elastic().index("kept", DOCUMENTS);
        cluster.delete();

        cluster.namespace().apply(Changes.renamed(SINGLE, "node", "other"));
        Condition stalled = cluster.await("Stalled", "True", Duration.ofMinutes(1));
        assertThat(stalled.getReason()).isEqualTo("CannotElectMaster");
        assertThat(stalled.getMessage()).contains("data-single-node-0");
        assertThat(cluster.claims()).as("no new volumes").hasSize(1);

        cluster.namespace().apply(SINGLE);
        cluster.awaitGreen();
        assertThat(cluster.uuid()).isEqualTo(uuid);
        assertThat(cluster.elastic().count("kept")).isEqualTo(DOCUMENTS);
    }
}
