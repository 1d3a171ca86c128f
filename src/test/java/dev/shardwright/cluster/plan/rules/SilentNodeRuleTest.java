package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.UnhealthyScene.NODE;
import static dev.shardwright.cluster.UnhealthyScene.alone;
import static dev.shardwright.cluster.UnhealthyScene.answering;
import static dev.shardwright.cluster.UnhealthyScene.dropped;
import static dev.shardwright.cluster.UnhealthyScene.thenChanged;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth.State;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.UnhealthyScene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Pace;
import java.time.Duration;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SilentNodeRuleTest {

    private static final String SECOND = "es-all-1";
    private static final List<String> BOTH = List.of(NODE, SECOND);

    @Test
    void nodeThatTheMasterHasJustDroppedKeepsItsPod() {
        Scene scene = dropped().answers(a -> a.shards("logs/0: -")).changed();

        assertThat(scene.replaced()).isEmpty();
        assertThat(scene.blockedBy(NODE)).contains(NodeRule.NodeSilent);
    }

    @ParameterizedTest
    @EnumSource(names = "VOLUME_FAILS", mode = EnumSource.Mode.EXCLUDE)
    void pendingChangeWaitsForAnHourOfSilence(State state) {
        Scene scene = answering(dropped(), state, 3000).changed().reconciledBefore(3000);

        assertThat(scene.replaced()).isEmpty();
        assertThat(scene.node(NODE).message()).contains("has been silent since " + NOW.minusSeconds(3000));
    }

    @Test
    void nodeThatPausesSoonAfterItsStartIsNotSaidToStart() {
        Scene scene =
                dropped().pod(NODE, pod -> pod.readySince(NOW.minusSeconds(90).toString()));

        assertThat(scene.changed().node(NODE).message())
                .contains("has been silent")
                .doesNotContain("is starting");
    }

    @Test
    void pendingChangeWaitsAlthoughAnEarlierProbeKeepsThePodReady() {
        Scene scene = dropped().pod(NODE, pod -> pod.ready().probedByPort());

        assertThat(answering(scene, State.SILENT, 600)
                        .changed()
                        .reconciledBefore(600)
                        .replaced())
                .isEmpty();
    }

    @Test
    void pendingChangeWaitsForANodeWhoseSidecarWasNeverReady() {
        Scene scene = dropped().pod(NODE, pod -> pod.running().brokenHelper());

        assertThat(answering(scene, State.SILENT, 10).changed().replaced()).isEmpty();
    }

    @Test
    void pendingChangeDeletesNoPodWhileAllNodesPause() {
        assertThat(bothSilent().changed().reconciledBefore(600).replaced()).isEmpty();
    }

    @Test
    void pendingRemovalWaitsForTheDrain() {
        Scene scene = Scene.running("master 1 master", "all 3 data")
                .wants("master 1 master", "all 2 data")
                .pod("es-all-2", UnhealthyScene::noLongerReady)
                .answers(a -> a.without("es-all-2").draining("es-all-2"))
                .reconciledBefore(60);

        assertThat(scene.blockedBy("es-all-2")).contains(NodeRule.DrainInProgress);
        assertThat(scene.sizes()).containsEntry("all", 3);
        assertThat(scene.edited().sizes()).containsEntry("all", 3);
        assertThat(scene.wantsWith("update: {restartTrigger: now, trial: Never}")
                        .sizes())
                .containsEntry("all", 2);
    }

    @Test
    void silentNodeDoesNotPassForDrainedOfItsVolume() {
        Scene scene = Scene.running("master 1 master", "all 3 data")
                .pod(NODE, UnhealthyScene::noLongerReady)
                .answers(a -> a.without(NODE).draining(NODE))
                .world(world -> world.annotateClaim(NODE, Labels.REPLACE_VOLUME, "true"));

        assertThat(scene.node(NODE).toStatus().drained()).isFalse();
        assertThat(scene.node(NODE).message()).contains("has been silent");
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused: false", "update: {maxUnavailable: 2, trial: Never}", "volumeRetention: Delete"})
    void editThatDoesNotConcernTheNodeIsNoRequest(String edit) {
        Scene scene = answering(dropped(), State.SILENT, 60).changed().reconciledBefore(60);

        assertThat(scene.wantsWith(edit).edited().blockedBy(NODE)).contains(NodeRule.NodeSilent);
        assertThat(scene.wants("master 1 master", "all 3 data").replaced()).isEmpty();
    }

    /** A changed Secret gives the pods another revision in the same generation. */
    @Test
    void newRevisionWithoutAnEditIsNoRequest() {
        Scene scene = answering(dropped(), State.SILENT, 60).reconciledBefore(60);

        assertThat(scene.changed().blockedBy(NODE)).contains(NodeRule.NodeSilent);
    }

    @ParameterizedTest
    @EnumSource(names = {"TIMED_OUT", "NO_MASTER", "UNREACHABLE"})
    void nodeThatAnswersAgainIsNotSilentWhileTheMasterHangs(FailureKind polls) {
        Scene scene = answering(dropped(), State.SILENT, 0).reconciledBefore(30);

        scene.facts(alone(polls).observe().elasticsearch());

        assertThat(answering(scene, State.ANSWERS, 5).node(NODE).toStatus().silence())
                .isNull();
    }

    @Test
    void requestSurvivesAFailedPoll() {
        Scene scene = thenChanged(answering(dropped(), State.NO_MASTER, 60));
        ElasticsearchFacts outside = scene.observe().elasticsearch();
        scene.facts(dropped().failing(FailureKind.TIMED_OUT).observe().elasticsearch());

        answering(scene, State.NO_MASTER, 60).reconciledBefore(0);

        assertThat(scene.facts(outside).replaced()).containsExactly(NODE);
    }

    @ParameterizedTest
    @CsvSource({"NO_MASTER, 8.19.21, true", "NO_MASTER, 8.19.0, false", "SILENT, 8.19.21, false"})
    void nodeThatWakesIsUpgradedIfAllMembersRefuseItsVersion(State state, String ofMaster, boolean isReplaced) {
        Scene scene = dropped()
                .version("8.19.0", "8.19.21")
                .current(SECOND, "es-master-0")
                .answers(a -> a.version(SECOND, "8.19.21").version("es-master-0", ofMaster));

        assertThat(answering(scene, state, 60).replaced().contains(NODE)).isEqualTo(isReplaced);
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "UNREACHABLE", "NO_MASTER", "CLOSED"})
    void laterEditReplacesTheNodeWithTheOnlyCopy(State state) {
        Scene scene = answering(dropped().answers(a -> a.shards("logs/0: -")), state, 60);

        assertThat(thenChanged(scene).replaced()).containsExactly(NODE);
    }

    @Test
    void laterRolloutRestartReplacesTheNodeButAnEarlierOneDoesNot() {
        Scene scene =
                restartedAt(answering(dropped(), State.SILENT, 60), "earlier").reconciledBefore(60);

        assertThat(scene.blockedBy(NODE)).contains(NodeRule.NodeSilent);
        assertThat(restartedAt(scene, "later").replaced()).containsExactly(NODE);
    }

    @Test
    void laterRequestForTheNodeReplacesItButAnEarlierOneDoesNot() {
        Scene scene = answering(dropped(), State.SILENT, 60)
                .pod(NODE, pod -> UnhealthyScene.noLongerReady(pod).restartRequestedAt(NOW.minusSeconds(90)))
                .reconciledBefore(60);
        assertThat(scene.blockedBy(NODE)).contains(NodeRule.NodeSilent);

        scene.pod(NODE, pod -> UnhealthyScene.noLongerReady(pod).restartRequestedAt(NOW));
        assertThat(scene.replaced()).containsExactly(NODE);
    }

    @ParameterizedTest
    @CsvSource({"SILENT, 20, 20", "NO_MASTER, 5, 600", "ANSWERS, 5, 600"})
    void requestDoesNotHitAShortPauseOrANodeThatHasJustWoken(State state, int answerAge, int silenceAge) {
        Scene scene = answering(dropped(), state, answerAge).reconciledBefore(silenceAge);

        assertThat(scene.changed().edited().replaced()).isEmpty();
    }

    @Test
    void nodeThatHasBecomeReadySinceTheLastAnswerIsNotSilent() {
        UnaryOperator<Pods> ready = pod -> pod.running().condition("Ready", "True", NOW.toString());
        Scene requested = thenChanged(dropped());

        assertThat(dropped().pod(NODE, ready).node(NODE).toStatus().silence()).isNull();
        assertThat(requested.pod(NODE, ready).replaced()).isEmpty();
    }

    @Test
    void requestEndsWithItsSilence() {
        Scene scene = thenChanged(answering(dropped(), State.SILENT, 60));
        ElasticsearchFacts silent = scene.observe().elasticsearch();

        scene.facts(Scene.running("master 1 master", "all 2 data").observe().elasticsearch())
                .reconciledBefore(55);
        assertThat(scene.node(NODE).toStatus().silence()).isNull();

        assertThat(scene.facts(silent).reconciledBefore(50).replaced()).isEmpty();
    }

    @Test
    void requestDoesNotApplyToTheNextRunOfTheContainer() {
        Scene scene = answering(dropped(), State.SILENT, 600)
                .reconciledBefore(600)
                .changed()
                .edited();
        scene.pod(NODE, pod -> pod.readySince(NOW.minusSeconds(300).toString()).probedByPort());

        assertThat(answering(scene, State.SILENT, 60).replaced()).isEmpty();
    }

    @Test
    void requestSurvivesARestartOfTheOperator() {
        Scene scene = thenChanged(answering(dropped(), State.SILENT, 60));
        ElasticsearchFacts silent = scene.observe().elasticsearch();

        scene.facts(ElasticsearchFacts.NONE).reconciledBefore(5);

        assertThat(scene.replaced()).isEmpty();
        assertThat(scene.facts(silent).replaced()).containsExactly(NODE);
    }

    @Test
    void withoutItsStatusTheResourceHasNoRequest() {
        assertThat(answering(dropped(), State.SILENT, 600).changed().edited().replaced())
                .isEmpty();
    }

    @Test
    void requestReplacesOneSilentNodeWhateverMaxUnavailableAllows() {
        Scene scene = thenChanged(bothSilent().with("update: {maxUnavailable: 2, trial: Never}"));

        assertThat(scene.replaced()).containsExactly(SECOND);
        assertThat(scene.node(NODE).message()).contains("waits for " + SECOND, "one at a time");
    }

    @Test
    void nextNodeWaitsUntilTheReplacedOneHasStartedButNotUntilItHasJoined() {
        Scene scene = thenChanged(bothSilent());

        assertThat(scene.pod(SECOND, pod -> pod.running().leaving()).replaced()).isEmpty();
        scene.current(SECOND);
        assertThat(scene.pod(SECOND, isNew(pod -> pod)).replaced()).isEmpty();
        assertThat(scene.pod(SECOND, isNew(pod -> pod.crashing(1, "Error", "bad")))
                        .replaced())
                .isEmpty();
        scene.pod(SECOND, isNew(pod -> pod.runningSince(NOW.minusSeconds(15).toString())));
        assertThat(answering(scene, SECOND, State.CLOSED, 10).replaced()).isEmpty();
        assertThat(answering(scene, SECOND, State.NO_MASTER, 0).replaced()).containsExactly(NODE);
    }

    /** Until the cache has a deletion, the pod has the time of its creation as that of its deletion. */
    @Test
    void nextNodeWaitsForADeletionThatTheCacheLacks() {
        String created = NOW.minusSeconds(3600).toString();
        Scene scene = thenChanged(bothSilent())
                .pod(SECOND, pod -> pod.running().createdAt(created).leavingAt(created));

        assertThat(scene.replaced()).isEmpty();
    }

    @Test
    void nextNodeWaitsWhileTheReplacedOneHasNoPod() {
        assertThat(thenChanged(bothSilent()).podless(SECOND).replaced()).isEmpty();
    }

    @Test
    void nodeThatWakesMeanwhileIsJudgedAgain() {
        Scene scene = thenChanged(bothSilent()).current(SECOND).pod(SECOND, Pods::ready);
        scene.facts(alone(FailureKind.NO_MASTER).observe().elasticsearch());
        answering(scene, State.NO_MASTER, 50).reconciledBefore(1);
        assertThat(scene.replaced()).isEmpty();

        // A master is elected, and the node has not found it yet.
        scene.facts(Scene.running("all 2 master,data")
                .answers(a -> a.without(NODE).master(SECOND))
                .observe()
                .elasticsearch());
        assertThat(answering(scene, State.NO_MASTER, 50).replaced()).isEmpty();
    }

    @Test
    void nodeThatWasDownBeforeDoesNotHoldTheCure() {
        Scene scene = dropped()
                .answers(a -> a.without(SECOND))
                .current(SECOND)
                .pod(SECOND, pod -> pod.unschedulable("no host"));

        assertThat(thenChanged(answering(scene, State.SILENT, 60)).replaced()).containsExactly(NODE);
    }

    @Test
    void failedVolumesNeedNoRequestAndAreReplacedOneAtATime() {
        Scene scene = bothSilent();
        BOTH.forEach(node -> answering(scene, node, State.VOLUME_FAILS, 0));

        assertThat(scene.changed().replaced()).containsExactly(SECOND);
    }

    @Test
    void lostHostNeedsNoRequest() {
        Scene scene = dropped().pod(NODE, SilentNodeRuleTest::onLostHost);

        assertThat(scene.changed().replaced()).isEmpty();
        assertThat(scene.reconciledBefore(60).replaced()).containsExactly(NODE);
        assertThat(scene.plan().down()).containsExactly(NODE);

        answering(scene, State.NO_MASTER, 60);
        assertThat(scene.replaced()).as("its host is back").isEmpty();
        assertThat(scene.plan().down()).isEmpty();
    }

    @Test
    void podThatCannotStopOnALostHostDoesNotHoldTheCure() {
        Scene scene = dropped().answers(a -> a.without(SECOND)).pod(SECOND, pod -> UnhealthyScene.noLongerReady(pod)
                .leavingAt(NOW.minusSeconds(90).toString()));

        assertThat(thenChanged(answering(scene, State.SILENT, 60)).replaced()).containsExactly(NODE);
    }

    @ParameterizedTest
    @EnumSource(names = "VOLUME_FAILS", mode = EnumSource.Mode.EXCLUDE)
    void silenceOpensNoDisruptionBudget(State state) {
        assertThat(dropped().plan().down()).isEmpty();
        assertThat(answering(dropped(), state, 3000)
                        .reconciledBefore(3000)
                        .plan()
                        .down())
                .isEmpty();
    }

    @Test
    void memberThatIsAboutToLeaveDoesNotStandInForASilentNode() {
        Scene scene = dropped().answers(a -> a.node("es-all-2", "8.19.21", List.of("data")));

        assertThat(scene.plan().evictionsAllowed()).contains(false);
    }

    @Test
    void silentMasterNodeComesBackWithItsEarlierTemplateWhileDataNodesAwaitTheUpgrade() {
        Scene scene = Scene.running("all 3 master", "data 2 data")
                .version("8.19.0", "8.19.21")
                .behind("all")
                .pod(NODE, UnhealthyScene::noLongerReady)
                .answers(a -> a.without(NODE).master(SECOND));
        answering(scene, State.SILENT, 60);

        assertThat(scene.replaced()).isEmpty();
        assertThat(thenChanged(scene).replaced()).containsExactly(NODE);
    }

    @Test
    void oldAnswerOfASlowMasterAllowsNoEvictionAfterANodeWasAway() {
        Scene scene = Scene.running("master 1 master", "all 2 data")
                .answers(a -> a.pace(new Pace(true, Duration.ofMinutes(5))).age(Duration.ofMinutes(3)));
        assertThat(scene.plan().evictionsAllowed()).contains(true);

        scene.pod(NODE, pod -> pod.running()
                .condition("Ready", "True", NOW.minusSeconds(10).toString()));
        assertThat(scene.plan().evictionsAllowed()).contains(false);
    }

    @Test
    void slowStartOpensNoDisruptionBudget() {
        Scene scene = dropped().pod(NODE, Pods::running);

        assertThat(answering(scene, State.CLOSED, 900).plan().down()).isEmpty();
        assertThat(answering(scene, State.NO_MASTER, 900).plan().down()).containsExactly(NODE);
    }

    @Test
    void failedVolumeOpensTheDisruptionBudget() {
        assertThat(answering(dropped(), State.VOLUME_FAILS, 0).plan().down()).containsExactly(NODE);
    }

    private static Scene bothSilent() {
        Scene scene = Scene.running("all 2 master,data")
                .facts(alone(FailureKind.TIMED_OUT).observe().elasticsearch());
        BOTH.forEach(node -> answering(scene.pod(node, UnhealthyScene::noLongerReady), node, State.SILENT, 60));
        return scene;
    }

    private static UnaryOperator<Pods> isNew(UnaryOperator<Pods> state) {
        return pod -> state.apply(pod.createdAt(NOW.minusSeconds(20).toString()));
    }

    private static Pods onLostHost(Pods pod) {
        return UnhealthyScene.noLongerReady(pod).condition("ContainersReady", "True");
    }

    private static Scene restartedAt(Scene scene, String value) {
        return scene.statefulSets(set -> {
            set.getMetadata().getAnnotations().put(Labels.IGNORED_RESTART, "none");
            set.getSpec().getTemplate().getMetadata().getAnnotations().put(Labels.RESTARTED_AT, value);
        });
    }
}
