package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.FindingStatus;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.UnhealthyScene;
import dev.shardwright.cluster.observation.NodeProbeResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** "No action needed" must be earned, whatever the cause of an outage is. */
class OutageTest extends ReconciledOverTime {

    private static Scene withoutMaster() {
        return Scene.running("all 3 master,data")
                .pod("es-all-0", UnhealthyScene::noLongerReady)
                .pod("es-all-1", UnhealthyScene::noLongerReady)
                .pod("es-all-2", UnhealthyScene::noLongerReady)
                .failing(FailureKind.NO_MASTER);
    }

    private static Scene red(String shards) {
        return Scene.running("all 2 master,data")
                .answers(a -> a.health(ClusterHealth.Status.RED).shards(shards));
    }

    private static Pods onSilentHost(Pods pod) {
        return UnhealthyScene.noLongerReady(pod).condition("ContainersReady", "True");
    }

    private String afterStartingFor(int time, Scene scene) {
        scene.pod(
                "es-all-0",
                pod -> pod.runningSince(Fixtures.NOW.minusSeconds(time).toString()));
        reconcile(UnhealthyScene.answering(scene, NodeHealth.State.CLOSED, time));
        return Reports.text(last, "Stalled");
    }

    /** The condition when the scene has lasted for a minute. */
    private String afterAMinute(Scene scene) {
        reconcile(scene);
        return run(1, scene);
    }

    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void clusterThatDoesNotServeIsStalledAfterAMinute(FailureKind failure) {
        assertThat(run(1, UnhealthyScene.alone(failure))).startsWith("False Disrupted");
        assertThat(last.deadlines()).contains(Fixtures.NOW.plusSeconds(90));
        assertThat(run(1, UnhealthyScene.alone(failure)))
                .startsWith("True NoProgress")
                .contains("nothing is under way");
    }

    @Test
    void lostMemberIsStalledUntilItStarts() {
        assertThat(afterAMinute(UnhealthyScene.dropped())).startsWith("True NoProgress: es-all-0");
        assertThat(run(1, UnhealthyScene.dropped().pod("es-all-0", pod -> pod.reports("present", "none"))))
                .startsWith("False NoActionNeeded");
    }

    @ParameterizedTest
    @CsvSource({"false, 1", "false, 4", "true, 1", "true, 4"})
    void whatIsSaidAboutAPauseEndsWithIt(boolean ofAllNodes, int minutes) {
        run(minutes, ofAllNodes ? UnhealthyScene.dropped().failing(FailureKind.TIMED_OUT) : UnhealthyScene.dropped());
        seconds += 30;
        reconcile(Scene.running("master 1 master", "all 2 data"));

        assertThat(status.orElseThrow().findings()).isEmpty();
        assertThat(Reports.text(last, "Ready")).startsWith("True");
    }

    @Test
    void memberWithoutAPod() {
        assertThat(afterAMinute(Scene.running("all 3 master,data").away("es-all-0")))
                .startsWith("True NoProgress: es-all-0 has no pod");
    }

    @Test
    void lostHostStaysStalledWhenItsPodIsEvicted() {
        assertThat(afterAMinute(UnhealthyScene.dropped().pod("es-all-0", OutageTest::onSilentHost)))
                .startsWith("True NoProgress: es-all-0: its host");
        assertThat(run(1, UnhealthyScene.dropped().pod("es-all-0", pod -> onSilentHost(pod)
                        .leaving())))
                .startsWith("True");
    }

    /** The reason ShardsNotAllocated would lead to a Restore over the intact copy. */
    @ParameterizedTest
    @CsvSource({"data 2 data, false", "data 2 data, true", "other 3 data, false", "other 3 data, true"})
    void lostHostOfANodeThatIsBeingRemovedIsNoLossOfShards(String wanted, boolean isEvicted) {
        Scene scene = Scene.running("master 3 master", "data 3 data", "other 3 data");
        scene.wants("master 3 master", wanted, wanted.startsWith("data") ? "other 3 data" : "data 0 data")
                .pod("es-data-2", pod -> isEvicted ? onSilentHost(pod).leaving() : onSilentHost(pod))
                .answers(a ->
                        a.without("es-data-2").health(ClusterHealth.Status.RED).shards("logs/0: -"));

        assertThat(afterAMinute(scene)).startsWith("True NoProgress: es-data-2: its host");
    }

    /** A node whose removal is registered closes its readiness port, and still serves. */
    @Test
    void drainingNodeThatIsUnreadyIsNotAway() {
        reconcile(Scene.running("master 3 master", "data 3 data")
                .wants("master 3 master", "data 2 data")
                .pod("es-data-2", UnhealthyScene::noLongerReady));

        assertThat(last.nodes().away()).isEmpty();
    }

    @Test
    void redClusterWithoutAnExplanation() {
        assertThat(afterAMinute(red("logs/0: -"))).startsWith("True ShardsNotAllocated");
    }

    @Test
    void recoveryOfAPrimaryIsNoAlarm() {
        assertThat(run(60, red("logs/0: ~es-all-0"))).startsWith("False Disrupted");
    }

    @Test
    void startOfTheMajorityHasHalfAnHour() {
        assertThat(afterStartingFor(1740, withoutMaster().pod("es-all-1", Pods::running)))
                .startsWith("False Disrupted");
        assertThat(last.deadlines()).contains(Fixtures.NOW.plusSeconds(60));
        assertThat(afterStartingFor(1800, withoutMaster().pod("es-all-1", Pods::running)))
                .startsWith("True NoProgress: es-all-0 has been starting");
    }

    @ParameterizedTest
    @CsvSource({
        "RED, 900, False Disrupted",
        "RED, 1800, True NoProgress: es-all-0 has been starting",
        "YELLOW, 180, False NoActionNeeded",
        "YELLOW, 900, False ActionRecommended: es-all-0 has been starting"
    })
    void slowStartOfADataNodeIsNamedBeforeItIsAnAlarm(ClusterHealth.Status health, int time, String stalled) {
        assertThat(afterStartingFor(time, UnhealthyScene.dropped().answers(a -> a.health(health))))
                .startsWith(stalled);
    }

    @ParameterizedTest
    @CsvSource({
        "prepare, 900, False Disrupted",
        "suspended, 3600, False Disrupted",
        "prepare, 1800, True NoProgress: es-all-0 has been starting",
        "fetch-dictionaries, 1800, kubectl logs es-all-0 -c fetch-dictionaries"
    })
    void initContainerOfTheOnlyNodeHasHalfAnHour(String container, int time, String stalled) {
        reconcile(UnhealthyScene.alone(FailureKind.NO_ENDPOINT)
                .pod("es-all-0", pod -> pod.initRunningSince(container, Reports.ago(time))));

        assertThat(Reports.text(last, "Stalled")).contains(stalled);
    }

    @Test
    void startThatCannotEndTheOutageDoesNotCount() {
        assertThat(run(2, withoutMaster().pod("es-all-0", Pods::running))).startsWith("True NoProgress");
    }

    @Test
    void answerOfTheNodeComesFirst() {
        NodeProbeResult answer = new NodeProbeResult(
                new NodeHealth(NodeHealth.State.NO_MASTER, "join refused"), Fixtures.NOW, Fixtures.NOW);

        assertThat(afterAMinute(UnhealthyScene.answering(
                        UnhealthyScene.alone(FailureKind.NO_MASTER).pod("es-all-0", Pods::running), answer)))
                .startsWith("True NoProgress: es-all-0 has no master (join refused)")
                .doesNotContain("9300");
    }

    @Test
    void noEditEndsTheAlarm() {
        run(2, withoutMaster());
        for (Scene edited : List.of(
                withoutMaster().changed(),
                withoutMaster().wants("all 5 master,data"),
                withoutMaster().wantsWith("paused: true"))) {
            generation++;
            reconcile(edited);

            assertThat(Reports.text(last, "Stalled")).startsWith("True");
        }
    }

    @Test
    void alarmSurvivesARestartOfTheOperator() {
        run(2, UnhealthyScene.dropped());
        int before = writes;

        restartOperator(UnhealthyScene.dropped());

        assertThat(run(1, UnhealthyScene.dropped())).startsWith("True NoProgress");
        assertThat(writes).isEqualTo(before);
    }

    @Test
    void changedPasswordHasTimeToReachTheNodes() {
        Scene refused = Scene.running("all 1 master,data").failing(FailureKind.UNAUTHORIZED);

        assertThat(run(3, refused)).startsWith("False Disrupted");
        assertThat(run(1, refused)).startsWith("True NoProgress");
    }

    @Test
    void noFindingHidesAnother() {
        StatusAdditions advice = StatusAdditions.NONE
                .withAdvice(Optional.of(Message.of("one")))
                .withAdvice(Optional.of(Message.of("two")));
        run(1, Scene.running("all 1 master,data"));
        assertThat(Reports.text(last.with(advice), "Stalled")).isEqualTo("False ActionRecommended: one. Also: two");

        run(2, UnhealthyScene.alone(FailureKind.NO_MASTER).wantsWith("config: {node.name: x}"));
        assertThat(Reports.text(last, "Stalled"))
                .startsWith("True InvalidSpec")
                .endsWith("More in status.findings: NoProgress");
        assertThat(ClusterStatusFactory.of(last.with(advice)).findings())
                .extracting(FindingStatus::reason)
                .containsExactly("InvalidSpec", "NoProgress", "ActionRecommended", "ActionRecommended");
    }

    @Test
    void failureOfOneNodeDoesNotHideTheLossOfAnother() {
        run(2, UnhealthyScene.dropped().pod("es-all-1", pod -> pod.crashing(1, "Error", "unknown setting [x]")));

        assertThat(status.orElseThrow().findings())
                .extracting(found -> found.reason() + " " + found.subject())
                .containsExactly("NodesFailing es-all-1", "NoProgress es-all-0");
    }

    @Test
    void dataNodeThatStaysOutsideMayHaveAFailingVolume() {
        assertThat(outside(30)).as("it may have just lost its master").startsWith("False Disrupted");
        assertThat(outside(60))
                .startsWith("True NodeUnhealthy: es-all-0 has left the cluster")
                .contains("cannot write to its volume", "delete pod es-all-0")
                .doesNotContain("status.findings");
    }

    private String outside(int later) {
        seconds += later;
        Scene scene = UnhealthyScene.dropped().answers(a -> a.age(Duration.ofSeconds(-seconds)));
        reconcile(UnhealthyScene.answering(scene, NodeHealth.State.NO_MASTER, 600));
        return Reports.text(last, "Stalled");
    }
}
