package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.podNames;
import static dev.shardwright.e2e.harness.Changes.replicas;
import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.Repeatedly;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.e2e.harness.run.Figures;
import dev.shardwright.e2e.harness.run.Leftovers;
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
    private static final Duration BETWEEN_KILLS = Duration.ofSeconds(20);
    private static final Duration LONG = Duration.ofMinutes(20);

    @Test
    @DisplayName("operator SIGKILLed after each 20 s of work while a cluster of three is upgraded, grows and shrinks")
    @Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
    void operatorKilledWhileUpgradingAndScaling(TestNamespaces namespaces, Operator operator, Figures figures) {
        ClusterManifest old = MIXED.withVersion(AVAILABLE.previousMajor());
        Cluster cluster = namespaces.open("faults").apply(old).awaitGreen();
        Leftovers before = Leftovers.before(cluster);

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.replicated("copied"))) {
            try (Repeatedly kills = Repeatedly.every("SIGKILL to the operator", BETWEEN_KILLS, () -> kill(operator))) {
                applyAndWait(cluster, MIXED, LONG);
                assertThat(cluster.status().orElseThrow().version()).isEqualTo(AVAILABLE.newest());
                applyAndWait(cluster, replicas(MIXED, "node", 4), LONG);
                applyAndWait(cluster, MIXED, LONG);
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

    /** The interval begins when the next operator leads. On a busy machine, its start alone can take longer. */
    private static void kill(Operator operator) {
        operator.kill();
        operator.awaitLeader();
    }
}
