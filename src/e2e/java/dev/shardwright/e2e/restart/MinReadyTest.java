package dev.shardwright.e2e.restart;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.PodProcesses;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A data node gets a change, and the master node in another pool waits for it. */
@EndToEnd
@Tag("full")
@DisplayName("Time between restarts")
class MinReadyTest {
    private static final Duration SOON = Duration.ofMinutes(10);
    private static final String FIELD = "/update/minReadySeconds";
    private static final String DATA = "single-data-0";
    private static final String MASTER = "single-node-0";

    @Test
    @DisplayName("a crash starts the time again, the next node restarts at its end, and a revert does not wait")
    void nextNodeWaits(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("min-ready");
        ClusterManifest first = ClusterManifest.load("single")
                .withoutTrial()
                .withoutOwnIndices()
                .put(FIELD, "3600");
        ObjectNode pool = first.pool("node").deepCopy().put("name", "data");
        pool.putArray("roles").add("data");
        first.pools().add(pool);
        Cluster cluster = namespace.apply(first).awaitGreen();
        cluster.elastic().send("PUT", "/orders", null);
        String master = cluster.incarnations().get(MASTER);

        ClusterManifest changed = first.put("/config/search.max_buckets", "20000");
        namespace.apply(changed);
        Instant began = awaitWait(cluster, Instant.EPOCH);

        PodProcesses.of(cluster, DATA).kill();
        Instant beganAgain = awaitWait(cluster, began);
        assertThat(cluster.incarnations()).containsEntry(MASTER, master);

        long seconds = Duration.between(beganAgain, Instant.now()).toSeconds() + 30;
        namespace.apply(changed.put(FIELD, String.valueOf(seconds)));
        cluster.awaitSettled(SOON);
        Instant replaced =
                Instant.parse(cluster.pod(MASTER).orElseThrow().getMetadata().getCreationTimestamp());
        Console.print("  the wait ended at " + beganAgain.plusSeconds(seconds) + ", the next pod is of " + replaced);
        assertThat(replaced).isAfterOrEqualTo(beganAgain.plusSeconds(seconds));

        namespace.apply(first).awaitSettled(SOON).awaitGreen();
    }

    /** Waits until the status names the end of a time that began after the given one, and returns that beginning. */
    private static Instant awaitWait(Cluster cluster, Instant after) {
        NodePlanStatus changed = cluster.awaitPlan(
                "the changed node",
                SOON,
                node -> node.readyTime() != null
                        && node.readyTime().recoveredAt() != null
                        && Instant.parse(node.readyTime().recoveredAt()).isAfter(after));
        Instant began = Instant.parse(changed.readyTime().recoveredAt());
        String message = cluster.awaitPlan("the wait", SOON, node -> "MinReadyNotReached".equals(node.blockedBy()))
                .message();
        Console.print("  " + message);
        assertThat(message).contains("until " + began.plusSeconds(3600), DATA);
        assertThat(cluster.is("Stalled")).isFalse();
        return began;
    }
}
