package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.restarted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.ShutdownRecords;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.TestPlugin;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restart waits until Elasticsearch reports the shutdown as complete. */
@EndToEnd
@Tag("full")
@DisplayName("Shutdown status")
class ShutdownStatusTest {
    private static final String BUSY = "cluster.metadata.test_plugins_busy";
    private static final Duration A_WHILE = Duration.ofSeconds(15);

    private final ClusterManifest manifest = ClusterManifest.load("single");

    @BeforeEach
    void ready(Operator operator) {
        operator.awaitReady();
    }

    @Test
    @DisplayName("Shutdown status: a pod stays while a plugin moves its work")
    void pluginsAreBusy(TestNamespaces namespaces) {
        TestPlugin.requireFor("a plugin that delays a shutdown");
        Cluster cluster = namespaces.open("busy-plugins").apply(manifest).awaitGreen();
        Map<String, String> before = cluster.incarnations();
        set(cluster, BUSY, "true");

        cluster.namespace().apply(restarted(manifest));

        cluster.awaitPlan("the wait for plugins", A_FEW_NODES, node -> "ShutdownInProgress".equals(node.blockedBy()));
        Waiting.during("the pod stays", A_WHILE, cluster::progress, () -> cluster.incarnations()
                .equals(before));
        assertThat(cluster.is("Stalled")).isFalse();
        set(cluster, BUSY, "null");
        assertRestarted(cluster, before);
    }

    @Test
    @DisplayName("Shutdown status: a read-only cluster stays ready, and restarts when the block is removed")
    void readOnlyCluster(TestNamespaces namespaces) {
        Cluster cluster = namespaces.open("read-only").apply(manifest).awaitGreen();
        Map<String, String> before = cluster.incarnations();
        set(cluster, "cluster.blocks.read_only", "true");

        cluster.namespace().apply(restarted(manifest));

        assertThat(cluster.awaitPlan("the blocked restart", A_FEW_NODES, node -> "RestartNotRegistered"
                                .equals(node.blockedBy()))
                        .message())
                .contains("cluster.blocks.read_only is true");
        assertThat(cluster.await("Stalled", "True", A_FEW_NODES).getReason()).isEqualTo("WritesBlocked");
        assertThat(cluster.is("Ready")).isTrue();
        assertThat(cluster.incarnations()).isEqualTo(before);
        set(cluster, "cluster.blocks.read_only", "null");
        assertRestarted(cluster, before);
    }

    /** The pod is not ready while its restart is registered, so the request names it. */
    private static void set(Cluster cluster, String setting, String value) {
        ShutdownRecords.of(cluster).putSetting(setting, value);
    }

    private static void assertRestarted(Cluster cluster, Map<String, String> before) {
        assertThat(cluster.awaitSettled(A_FEW_NODES).incarnations()).isNotEqualTo(before);
        assertThat(ShutdownRecords.of(cluster).reasons()).isEmpty();
    }
}
