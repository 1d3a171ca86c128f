package dev.shardwright.e2e.upgrade;

import static dev.shardwright.e2e.harness.Changes.EVERY_NODE;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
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
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rolling upgrade of Elasticsearch while an application writes. */
@EndToEnd
@DisplayName("Upgrade")
@Tag("full")
class RollingUpgradeTest {
    private static final ClusterManifest FIVE = ClusterManifest.load("five").withoutTrial();
    private static final Duration LONGEST_GAP = Duration.ofSeconds(40);

    @BeforeEach
    void ready(Operator operator) {
        operator.awaitReady();
    }

    @Test
    @DisplayName("8.19 -> 9: masters last, never red, write gap at most 40 s, 0 documents lost")
    void toTheNewest(TestNamespaces namespaces, Figures figures) {
        String old = AVAILABLE.major(8);
        String wanted = AVAILABLE.major(9);
        Cluster cluster =
                namespaces.open("upgrade").apply(FIVE.withVersion(old)).awaitGreen();
        assertThat(cluster.status().orElseThrow().version()).isEqualTo(old);
        Leftovers before = Leftovers.before(cluster);

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            applyAndWait(cluster, FIVE.withVersion(wanted), EVERY_NODE);

            assertThat(cluster.status().orElseThrow().version()).isEqualTo(wanted);
            assertThat(Leftovers.of(cluster).settings()).isEqualTo(before.settings());
            assertThat(Leftovers.of(cluster).exclusions()).isEqualTo(before.exclusions());
            monitor.finishAndVerify(figures, "upgrade-from-" + old)
                    .neverRed()
                    .noMasterNewerThanData("master")
                    .neverDown(1, podNames(cluster));
            assertThat(monitor.history().restarts(pod -> true))
                    .as("restarts of pods")
                    .isEqualTo(5);
            assertThat(monitor.writer().longestWait()).as("write gap").isLessThanOrEqualTo(LONGEST_GAP);
        }
    }
}
