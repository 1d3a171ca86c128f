package dev.shardwright.e2e.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Disturbance;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.OwnOperator;
import dev.shardwright.e2e.harness.Sampler;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** If the operator is killed at any time while a cluster forms, exactly one cluster forms and becomes green. */
@EndToEnd
@Tag("full")
@OwnOperator
@Disturbs({Disturbance.HOSTS, Disturbance.OPERATOR})
@Order(EndToEnd.SHORT + 2)
@DisplayName("Operator killed while the cluster forms")
class OperatorKilledWhileFormingTest {
    private static final int KILLS = 10;
    /** The longest wait before a kill. Forming takes longer, so the first kill always happens during it. */
    private static final int LONGEST_PAUSE_MILLIS = 8_000;

    private final long seed = Long.getLong("e2e.seed", System.nanoTime());
    private final Random random = new Random(seed);

    @BeforeEach
    void ready(Operator operator) {
        Console.print("  seed %d (repeat it with -De2e.seed=%d)".formatted(seed, seed));
        operator.awaitReady();
    }

    @AfterEach
    void oneReplicaAgain(Operator operator) {
        operator.scale(1);
    }

    @Test
    @DisplayName("operator killed at 10 random moments of the formation: one UUID, green")
    void tenMoments(TestNamespaces namespaces, Operator operator) {
        int kills = 0;
        while (kills < KILLS) {
            int hits = form(namespaces, operator, KILLS - kills, LONGEST_PAUSE_MILLIS);
            assertThat(hits).as("kills while this cluster formed").isPositive();
            kills += hits;
        }
    }

    @Test
    @DisplayName("two operator replicas, the leader killed while the cluster forms: one UUID, green")
    void leaderKilled(TestNamespaces namespaces, Operator operator) {
        operator.scale(2);
        Waiting.until("a leader", Duration.ofMinutes(1), () -> "", () -> operator.leader()
                .isPresent());

        assertThat(form(namespaces, operator, 2, LONGEST_PAUSE_MILLIS))
                .as("kills while a cluster formed")
                .isPositive();
    }

    @Test
    @DisplayName("operator killed once in each of 10 formations, at random: one UUID, green")
    void tenFormations(TestNamespaces namespaces, Operator operator) {
        int kills = 0;
        for (int i = 0; i < KILLS; i++) {
            kills += form(namespaces, operator, 1, LONGEST_PAUSE_MILLIS * 3);
        }
        assertThat(kills).as("kills while a cluster formed").isGreaterThanOrEqualTo(KILLS / 2);
    }

    /** Forms a cluster of three nodes and kills the operator up to {@code kills} times. Returns the number of kills. */
    private int form(TestNamespaces namespaces, Operator operator, int kills, int longestPauseMillis) {
        var namespace = namespaces.open("forming");
        Instant began = Instant.now();
        Cluster cluster = namespace.apply(ClusterManifest.load("mixed"));
        int done = 0;
        try (Sampler<String> uuids =
                Sampler.every(Duration.ofSeconds(1), () -> cluster.status().map(ElasticClusterStatus::clusterUUID))) {

            while (done < kills
                    && !Waiting.within(Duration.ofMillis(random.nextInt(longestPauseMillis)), cluster::isGreen)) {
                Console.print("  kill %d, %.1f s into the formation: %s"
                        .formatted(
                                done + 1,
                                Duration.between(began, Instant.now()).toMillis() / 1000.0,
                                cluster.progress()));
                operator.kill();
                done++;
            }
            cluster.awaitGreen();
            assertThat(uuids.seen()).as("UUIDs that the status has reported").isSubsetOf(cluster.uuid());
        }
        assertThat(cluster.elastic().uuids()).as("UUIDs that the nodes report").containsExactly(cluster.uuid());
        assertThat(cluster.elastic().nodes()).hasSize(3);
        namespace.delete();
        return done;
    }
}
