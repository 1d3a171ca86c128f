package dev.shardwright.cluster.plan.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.NodeCondition.State;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** opensearch-k8s-operator #405, helm/charts #10804: a pod has two containers, and one of them cannot start. */
@DisplayName("only the container elasticsearch decides whether Elasticsearch runs")
class BrokenHelperTest {
    private static final String MASTERS = "master 3 master";

    private static Scene scene() {
        return Scene.running(MASTERS, "data 3 data")
                .answers(a -> a.shards("logs/0: es-data-0 es-data-1", "logs/1: es-data-1 es-data-2"));
    }

    private static Scene allBroken() {
        Scene scene = scene();
        for (int i = 0; i < 3; i++) {
            scene.pod("es-data-" + i, Pods::readyBesideBrokenHelper);
            scene.pod("es-master-" + i, Pods::readyBesideBrokenHelper);
        }
        return scene;
    }

    @Test
    void elasticsearchThatNeverStartedBesideARunningHelperIsReplaced() {
        Scene scene = Scene.running("all 1 master,data").forming().changed().pod("es-all-0", p -> p.waiting(
                        "CreateContainerConfigError", "couldn't find key pasword", 0, null)
                .helper());
        assertThat(scene.node("es-all-0").state()).isEqualTo(State.Failing);
        assertThat(scene.replaced()).containsExactly("es-all-0");
    }

    @Test
    void correctedSpecRollsOutOneNodeAtATimeWhenTheHelperOfEachIsBroken() {
        Scene scene = allBroken();
        assertThat(scene.node("es-data-2").state()).isEqualTo(State.Unready);
        assertThat(scene.node("es-data-2").message()).contains("the image of container help cannot be pulled");
        assertThat(scene.changed().replaced()).containsExactly("es-data-2");
        assertThat(scene.blockedBy("es-data-1")).contains(NodeRule.MaxUnavailableReached);
    }

    @Test
    void runningElasticsearchIsNotReplacedWithoutItsRulesBecauseAHelperIsBroken() {
        Scene scene = allBroken().changed();
        assertThat(scene.answers(a -> a.shards("logs/0: es-data-2")).blockedBy("es-data-2"))
                .contains(NodeRule.OnlyCopyOfShard);
        assertThat(scene.answers(a -> a.detailsAge(null)).replaced()).isEmpty();
    }

    @Test
    void specThatBreaksTheHelperStopsAtTheFirstNode() {
        Scene scene = scene().changed().current("es-data-2").pod("es-data-2", Pods::readyBesideBrokenHelper);
        assertThat(scene.replaced()).isEmpty();
        assertThat(scene.blockedBy("es-data-1")).contains(NodeRule.MaxUnavailableReached);
    }

    @Test
    void nodeWhoseHelperIsBrokenIsCorrectedBeforeOthers() {
        Scene scene = scene().changed().pod("es-data-0", Pods::readyBesideBrokenHelper);
        assertThat(scene.replaced()).containsExactly("es-data-0");
    }

    /** The node can have a vote and shards as soon as it joins. */
    @Test
    void nodeThatIsJoiningBesideABrokenHelperIsWaitedFor() {
        Scene scene = scene().changed()
                .pod("es-data-0", p -> p.runningSince("2026-05-01T11:59:30Z").brokenHelper())
                .answers(a -> a.without("es-data-0"));
        assertThat(scene.node("es-data-0").state()).isEqualTo(State.Joining);
        assertThat(scene.blockedBy("es-data-0")).contains(NodeRule.NodeJoining);
    }

    @Test
    void poolWithBrokenHelpersDoesNotCountAsAReplacement() {
        Scene scene = Scene.running(MASTERS, "data 2 data", "new 2 data")
                .wants(MASTERS, "new 2 data")
                .pod("es-new-0", Pods::readyBesideBrokenHelper)
                .pod("es-new-1", Pods::readyBesideBrokenHelper);
        assertThat(scene.blockedBy("es-data-1")).contains(NodeRule.ReplacementsNotJoined);
    }
}
