package dev.shardwright.e2e.scaling;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static dev.shardwright.e2e.harness.Changes.replicas;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.run.Figures;
import dev.shardwright.e2e.harness.run.Leftovers;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adds and removes nodes while an application writes. */
@EndToEnd
@Order(EndToEnd.LONGEST + 1)
@DisplayName("Scaling")
class ScalingTest {
    private static final ClusterManifest FIVE = ClusterManifest.load("five");
    private static final Set<String> STAYING = Set.of("five-master-0", "five-data-0", "five-data-1");

    @BeforeEach
    void ready(Operator operator) {
        operator.awaitReady();
    }

    @Test
    @DisplayName("data 2 -> 4 -> 2 and master 3 -> 1 -> 3: no document lost, an administrator's own entries kept")
    void upAndDown(TestNamespaces namespaces, Figures figures) {
        Cluster cluster = namespaces.open("scale").apply(FIVE).awaitGreen();
        Leftovers.addForeignExclusions(cluster);
        Leftovers before = Leftovers.before(cluster);
        assertThat(before.settings()).containsEntry(Leftovers.FOREIGN_FILTER, Leftovers.FOREIGN_NODE);
        assertThat(before.exclusions()).containsExactly(Leftovers.FOREIGN_NODE);

        try (ChangeMonitor monitor =
                ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"), WrittenIndex.singleCopy("single"))) {
            applyAndWait(cluster, replicas(FIVE, "data", 4), A_FEW_NODES);
            assertThat(cluster.elastic().nodes()).contains("five-data-2", "five-data-3");
            applyAndWait(cluster, FIVE, A_FEW_NODES);
            assertThat(cluster.elastic().nodes())
                    .doesNotContain("five-data-2", "five-data-3")
                    .hasSize(5);
            applyAndWait(cluster, replicas(FIVE, "master", 1), A_FEW_NODES);
            assertThat(cluster.elastic().nodes()).containsExactly("five-data-0", "five-data-1", "five-master-0");
            applyAndWait(cluster, FIVE, A_FEW_NODES);
            assertThat(cluster.elastic().nodes()).hasSize(5);

            before.awaitUnchanged(cluster);
            assertThat(monitor.history().saw(Leftovers.OWN_FILTER))
                    .as("nodes were drained before they were removed")
                    .isTrue();
            monitor.finishAndVerify(figures, "scaling")
                    .neverRed()
                    .neverWithoutMasters()
                    .neverRestarted(STAYING::contains);
        }
    }

    @Test
    @Tag("full")
    @DisplayName("one mixed node -> dedicated pools: the new master joins before the old one leaves")
    void mixedToDedicated(TestNamespaces namespaces, Figures figures) {
        ClusterManifest mixed = ClusterManifest.load("single").withoutTrial();
        ClusterManifest two = replicas(ClusterManifest.load("small"), "data", 1);
        ClusterManifest dedicated = mixed.with(m -> m.spec().set("nodePools", two.pools()));
        Cluster cluster = namespaces.open("scale-mixed").apply(mixed).awaitGreen();

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.singleCopy("single"))) {
            applyAndWait(cluster, dedicated, EVERY_NODE);

            assertThat(podNames(cluster)).containsExactly("single-data-0", "single-master-0");
            monitor.finishAndVerify(figures, "mixed-to-dedicated")
                    .neverRed()
                    .neverWithoutMasters()
                    .sawTogether("single-node-0", "single-master-0")
                    .neverRestarted(pod -> true);
        }
    }
}
