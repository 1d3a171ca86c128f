package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.observation.ElasticsearchMonitor.PollMode;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import org.junit.jupiter.api.Test;

class PollPolicyTest {
    private static final ResourceID ID = new ResourceID("es", "ns");

    /** An upgrade can wait for days until its user has reindexed the data. */
    @Test
    void clusterThatWaitsForItsUserIsNotPolledEverySecond() {
        Scene scene = Scene.running("master 3 master", "data 3 data").changed();
        assertThat(new PollPolicy().of(ID, scene.plan())).isEqualTo(PollMode.CHANGING);
        assertThat(new PollPolicy().of(ID, scene.planWithProblem("a Secret is missing")))
                .isEqualTo(PollMode.STEADY);
        scene.pod("es-data-1", Pods::running);
        assertThat(new PollPolicy().of(ID, scene.planWithProblem("a Secret is missing")))
                .isEqualTo(PollMode.ACTIVE);
    }
}
