package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static dev.shardwright.e2e.harness.Changes.replicas;
import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.ChangeMonitor;
import dev.shardwright.e2e.harness.Changes;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Disturbance;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Leftovers;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.WrittenIndex;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The operator is killed again and again during changes of a cluster. */
@EndToEnd
@OwnOperator
@DisplayName("Operator killed during changes")
@Tag("full")
@Order(EndToEnd.LONGEST)
class OperatorKilledDuringChangeTest {
    private static final ClusterManifest MIXED = ClusterManifest.load("mixed");
    private static final ClusterManifest FIVE = ClusterManifest.load("five");
    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(20);

    @Test
    @DisplayName("operator SIGKILLed every 20 s while a cluster of three grows, shrinks and restarts")
    @Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
    void operatorKilledWhileScalingAndRestarting(TestNamespaces namespaces, Operator operator, Figures figures) {
        Cluster cluster = namespaces.open("faults").apply(MIXED).awaitGreen();
        Leftovers before = Leftovers.of(cluster);

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            try (Repeatedly kills = killing(operator)) {
                applyAndWait(cluster, replicas(MIXED, "node", 4), LONG);
                applyAndWait(cluster, MIXED, LONG);
                applyAndWait(cluster, MIXED.put("/update/restartTrigger", "first"), LONG);
                figures.record("operator-killed-times", kills.times());
                assertThat(kills.times()).as("kills").isGreaterThan(3);
            }

            assertThat(Leftovers.of(cluster).settings()).isEqualTo(before.settings());
            assertThat(Leftovers.of(cluster).exclusions()).isEqualTo(before.exclusions());
            monitor.finishAndVerify(figures, "operator-killed").neverRed().neverDown(1, podNames(cluster));
            assertThat(monitor.history().restarts(pod -> !pod.endsWith("-3")))
                    .as("restarts")
                    .isEqualTo(3);
        }
    }

    @Test
    @DisplayName(
            "operator SIGKILLed every 20 s while a cluster is upgraded, a pool is renamed and masters are" + " removed")
    @Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
    void operatorKilledWhileAllIsChanged(TestNamespaces namespaces, Operator operator, Figures figures) {
        ClusterManifest old = FIVE.put("/version", AVAILABLE.previousMajor());
        Cluster cluster = namespaces.open("faults-all").apply(old).awaitGreen();
        Leftovers before = Leftovers.of(cluster);

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            try (Repeatedly kills = killing(operator)) {
                applyAndWait(cluster, FIVE, LONG);
                applyAndWait(cluster, Changes.renamed(FIVE, "data", "store"), LONG);
                applyAndWait(cluster, Changes.renamed(replicas(FIVE, "master", 1), "data", "store"), LONG);
                applyAndWait(cluster, Changes.renamed(FIVE, "data", "store"), LONG);
                figures.record("operator-killed-all-times", kills.times());
                assertThat(kills.times()).as("kills").isGreaterThan(10);
            }

            assertThat(Leftovers.of(cluster).settings()).isEqualTo(before.settings());
            assertThat(Leftovers.of(cluster).exclusions()).isEqualTo(before.exclusions());
            monitor.finishAndVerify(figures, "operator-killed-all").neverRed().noMasterNewerThanData("master");
        }
    }

    private static Repeatedly killing(Operator operator) {
        return Repeatedly.every("SIGKILL to the operator", BETWEEN_KILLS, operator::kill);
    }
}
