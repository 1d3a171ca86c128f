package dev.shardwright.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.Shutdowns.Entry;
import dev.shardwright.cluster.observation.polls.ElasticsearchMonitor.PollMode;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PollPolicyTest {

    /** An upgrade can wait for days until its user has reindexed the data. */
    @Test
    void clusterThatWaitsForItsUserIsNotPolledEverySecond() {
        Scene scene = Scene.running("master 3 master", "data 3 data").changed();
        assertThat(new PollPolicy().of(scene.plan())).isEqualTo(PollMode.RESTARTING);
        assertThat(new PollPolicy().of(scene.planWithProblem("a Secret is missing")))
                .isEqualTo(PollMode.STEADY);
        scene.away("es-data-1");
        assertThat(new PollPolicy().of(scene.planWithProblem("a Secret is missing")))
                .isEqualTo(PollMode.ACTIVE);
    }

    @Test
    void registrationsAreReadUntilAPollShowsThatNoneIsLeft() {
        PollPolicy policy = new PollPolicy();
        Scene scene = Scene.running("master 3 master", "data 3 data").away("es-data-1");
        assertThat(policy.of(scene.answers(a -> a.detailsAge(null)).plan()))
                .as("after a start of the operator")
                .isEqualTo(PollMode.RESTARTING);
        scene.answers(a -> a.detailsAge(Duration.ZERO)
                .shutdowns(new Entry("id-es-data-1", "RESTART", "shardwright: rolling restart")));
        assertThat(policy.of(scene.plan())).isEqualTo(PollMode.RESTARTING);
        assertThat(policy.of(scene.answers(Answer::shutdowns).plan())).isEqualTo(PollMode.ACTIVE);
        assertThat(policy.of(scene.answers(a -> a.detailsAge(null)).plan())).isEqualTo(PollMode.ACTIVE);
        assertThat(policy.of(scene.pod("es-data-0", Pods::running).plan()))
                .as("a node is listed, but not ready")
                .isEqualTo(PollMode.RESTARTING);
    }

    @Test
    void registrationsAreReadAgainWhenAClusterIsNoLongerReadOnly() {
        PollPolicy policy = new PollPolicy();
        Scene readOnly = Scene.running("master 3 master", "data 3 data").away("es-data-1");
        readOnly.answers(a -> a.readOnly("cluster.blocks.read_only"));
        assertThat(policy.of(readOnly.plan())).isEqualTo(PollMode.ACTIVE);

        Scene writable = Scene.running("master 3 master", "data 3 data").away("es-data-1");
        assertThat(policy.of(writable.answers(a -> a.detailsAge(null)).plan())).isEqualTo(PollMode.RESTARTING);
    }

    @Test
    void sizesAreReadOnlyIfShardsMayHaveToMove() {
        Scene restart = Scene.running("master 3 master", "data 3 data").changed();
        assertThat(new PollPolicy().of(restart.plan())).isEqualTo(PollMode.RESTARTING);
        assertThat(restart.answers(Answer::withoutSizes).plan().nodes())
                .noneMatch(node -> node.blockedBy().equals(Optional.of(NodeRule.ClusterStateUnknown)));

        Scene removal = Scene.running("master 3 master", "data 3 data").wants("master 3 master", "data 2 data");
        assertThat(new PollPolicy().of(removal.plan())).isEqualTo(PollMode.CHANGING);
        assertThat(removal.answers(Answer::withoutSizes).plan().nodes())
                .filteredOn(node -> node.node().equals("es-data-2"))
                .extracting(NodePlan::blockedBy)
                .containsExactly(Optional.of(NodeRule.ClusterStateUnknown));
    }

    @Test
    void restartEndsWithAReadingOfTheDisks() {
        PollPolicy policy = new PollPolicy();
        Scene scene = Scene.running("master 3 master", "data 3 data");
        assertThat(policy.of(scene.answers(Answer::withoutSizes).plan())).isEqualTo(PollMode.CHANGING);
        assertThat(policy.of(Scene.running("master 3 master", "data 3 data").plan()))
                .isEqualTo(PollMode.STEADY);
    }
}
