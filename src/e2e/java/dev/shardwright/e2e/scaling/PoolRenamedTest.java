package dev.shardwright.e2e.scaling;

import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.configured;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static dev.shardwright.e2e.harness.Changes.renamed;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.run.Figures;
import dev.shardwright.e2e.harness.run.Leftovers;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two changes affect the same nodes: a blocked restart, and a new name for their pool. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONG + 2)
@DisplayName("Pool renamed while a config change is pending on it")
class PoolRenamedTest {
    private static final ClusterManifest SMALL = ClusterManifest.load("small").withoutTrial();

    @Test
    @DisplayName("pool renamed while a config change is pending on it, with an index without replicas:"
            + " no pod of the old pool is restarted, no document is lost")
    void drainedNotRestarted(TestNamespaces namespaces, Operator operator, Figures figures) {
        operator.awaitReady();
        Cluster cluster = namespaces.open("renamed").apply(SMALL).awaitGreen();
        Leftovers before = Leftovers.before(cluster);
        ClusterManifest pending = configured(SMALL, "data");

        try (ChangeMonitor monitor =
                ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"), WrittenIndex.singleCopy("single"))) {
            cluster.namespace().apply(pending);
            // The index without replicas blocks the restart, because each node holds the only copy of a shard.
            cluster.awaitPlan(
                    "a blocked restart of a data node",
                    Duration.ofMinutes(1),
                    p -> p.intent() == Intent.Restart && "OnlyCopyOfShard".equals(p.blockedBy()));

            applyAndWait(cluster, renamed(pending, "data", "store"), EVERY_NODE);

            assertThat(podNames(cluster)).containsExactly("small-master-0", "small-store-0", "small-store-1");
            assertThat(Leftovers.of(cluster).settings()).isEqualTo(before.settings());
            monitor.finishAndVerify(figures, "pool-renamed")
                    .neverRed()
                    // maxSurge is 1: one new node joins before an old one leaves, and then the next.
                    .sawTogether("small-data-0", "small-data-1", "small-store-0")
                    .sawTogether("small-data-0", "small-store-0", "small-store-1")
                    .neverRestarted(pod -> true);
        }
    }
}
