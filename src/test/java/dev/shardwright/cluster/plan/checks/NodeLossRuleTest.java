package dev.shardwright.cluster.plan.checks;

import static dev.shardwright.fakes.CpuTime.assertCpuTimeBelow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.plan.Plan;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeLossRuleTest {
    private static final int NODES = 400;

    /** For each node, the rule checks whether the others have room. This must be fast with hundreds of nodes. */
    @Test
    void largeClusterIsCheckedQuickly() {
        String[] shards = IntStream.range(0, NODES * 10)
                .mapToObj(i -> "i" + i + "/0: es-data-" + i % NODES + " es-data-" + (i + 1 + i / NODES) % NODES)
                .toArray(String[]::new);
        Scene scene =
                Scene.running("master 3 master", "data " + NODES + " data").answers(a -> a.shards(shards));
        var cluster = scene.wanted();
        var seen = scene.observe();
        Plan plan = scene.plan();
        assertCpuTimeBelow(Duration.ofSeconds(8), () -> assertThat(
                        NodeLossRule.poolsWithoutRoom(cluster, seen, plan, 0, Fixtures.NOW)
                                .orElseThrow())
                .isEmpty());
    }
}
