package dev.shardwright.content;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class HibernatedClusterTest {
    private final ContentWorld world = new ContentWorld("clusterSettings: {search.max_buckets: 20000}");

    @Test
    void contentWaitsWithoutStallingAndIsAppliedWhenTheClusterRuns() {
        world.isClusterHibernated = true;
        assertThat(world.runFor(Duration.ofHours(1))).isEmpty();
        assertThat(world.state()).startsWith("Ready=False ClusterHibernated");
        world.assertIdle();

        world.isClusterHibernated = false;
        world.isClusterGone = true; // as long as no node answers
        world.settle();
        assertThat(world.state()).startsWith("Ready=Unknown Reconciling");

        world.isClusterGone = false;
        assertThat(world.settle()).isNotEmpty();
        assertThat(world.state()).startsWith("Ready=True Applied");
    }
}
