package dev.shardwright.cluster.status;

import static dev.shardwright.cluster.Fixtures.NOW;
import static dev.shardwright.cluster.UnhealthyScene.NODE;
import static dev.shardwright.cluster.UnhealthyScene.alone;
import static dev.shardwright.cluster.UnhealthyScene.answering;
import static dev.shardwright.cluster.UnhealthyScene.dropped;
import static dev.shardwright.cluster.status.Reports.stalled;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.NodeHealth.State;
import dev.shardwright.cluster.Pods;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.UnhealthyScene;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class UnhealthyNodeFindingsTest {
    private static final String UNHEALTHY = "True NodeUnhealthy: " + NODE;

    @Test
    void volumeComesFirstAndThenTheCommand() {
        assertThat(stalled(answering(alone(FailureKind.NO_MASTER), State.VOLUME_FAILS, 0)))
                .startsWith(UNHEALTHY + " cannot write to its volume")
                .contains("delete pod es-all-0 -n ns", "its volume is kept");
    }

    @Test
    void fullVolumeNeedsSpaceAndNoRestart() {
        assertThat(stalled(answering(dropped(), State.VOLUME_FULL, 0)))
                .contains("A restart does not help", "spec.nodePools[all].storage.size")
                .doesNotContain("delete pod");
    }

    @ParameterizedTest
    @EnumSource(names = {"SILENT", "UNREACHABLE"})
    void hangIsNamedWhenItLasts(State state) {
        assertNoFinding(answering(dropped(), state, 20));
        assertThat(stalled(answering(dropped(), state, 45)))
                .startsWith(UNHEALTHY)
                .contains("delete pod es-all-0 --grace-period=5 -n ns");
    }

    @Test
    void hangIsNamedAlthoughAnEarlierProbeSucceeds() {
        Scene withMaster = dropped().pod(NODE, pod -> pod.ready().probedByPort());
        Scene alone = alone(FailureKind.TIMED_OUT).pod(NODE, pod -> pod.ready().probedByPort());

        assertThat(stalled(answering(withMaster, State.SILENT, 45))).contains("It hangs");
        assertThat(stalled(answering(alone, State.SILENT, 45))).contains("If the node answers your applications");
    }

    @Test
    void noCommandDeletesAVolume() {
        Scene scene = alone(FailureKind.NO_MASTER).world(world -> world.deleteClaim(NODE));

        assertThat(stalled(answering(scene, State.VOLUME_FAILS, 0)))
                .contains("Do not delete the pod")
                .doesNotContain("kubectl");
    }

    @ParameterizedTest
    @EnumSource(names = {"CLOSED", "UNREACHABLE"})
    void slowStartIsNoAlarm(State state) {
        assertNoFinding(answering(dropped().pod(NODE, Pods::running), state, 600));
    }

    @Test
    void operatorThatIsCutOffBlamesNoNode() {
        assertNoFinding(answering(alone(FailureKind.TIMED_OUT), State.UNREACHABLE, 600));
        assertNoFinding(answering(alone(FailureKind.TIMED_OUT).pod(NODE, Pods::ready), State.UNREACHABLE, 600));
    }

    /** The proxy of a mesh accepts the connections of an operator that is cut off. */
    @Test
    void nodeThatAnswersItsProbeDoesNotHang() {
        ReconcileResult report =
                Reports.of(answering(alone(FailureKind.TIMED_OUT).pod(NODE, Pods::ready), State.SILENT, 600));
        report.seen()
                .pod(NODE)
                .orElseThrow()
                .setSpec(report.seen()
                        .statefulSet("all")
                        .orElseThrow()
                        .getSpec()
                        .getTemplate()
                        .getSpec());

        assertThat(UnhealthyNodeFindings.of(report)).isEmpty();
    }

    @Test
    void lostHostIsNoHang() {
        Scene scene = dropped().pod(NODE, pod -> pod.running()
                .condition("Ready", "False", Reports.ago(60))
                .condition("ContainersReady", "True"));

        assertNoFinding(answering(scene, State.UNREACHABLE, 600));
    }

    @Test
    void findingStaysWhileANewMasterStillListsTheNode() {
        ElasticClusterStatus named = ClusterStatusFactory.of(Reports.of(answering(dropped(), State.SILENT, 45)));
        Scene listed = Scene.running("master 1 master", "all 2 data").pod(NODE, UnhealthyScene::noLongerReady);
        ReconcileResult hangs = Reports.of(answering(listed, State.SILENT, 50));
        ReconcileResult isBack = Reports.of(answering(listed, State.ANSWERS, 0));
        hangs.cluster().setStatus(named);
        isBack.cluster().setStatus(named);

        assertThat(Reports.text(hangs, "Stalled")).startsWith(UNHEALTHY);
        assertThat(Reports.text(isBack, "Stalled")).doesNotContain("NodeUnhealthy");
    }

    @Test
    void findingSurvivesARestartOfTheOperator() {
        ReconcileResult before = Reports.of(answering(dropped(), State.SILENT, 45));
        for (Scene scene : new Scene[] {dropped(), answering(dropped(), State.SILENT, 0)}) {
            ReconcileResult after = Reports.of(scene);
            after.cluster().setStatus(ClusterStatusFactory.of(before));

            assertThat(Reports.text(after, "Stalled")).isEqualTo(Reports.text(before, "Stalled"));
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"NO_MASTER", "ANSWERS"})
    void restartThatWaitsForALastingOutageGetsTheCommand(State state) {
        Scene scene = answering(alone(FailureKind.NO_MASTER), state, 0).changed();
        ReconcileResult report = afterTheLimit(scene);

        assertNoFinding(scene);
        assertThat(Reports.text(report, "Stalled")).startsWith(UNHEALTHY).contains("delete pod es-all-0 -n ns");
    }

    @Test
    void survivorIsNotBlamedForMissingMasters() {
        Scene scene = Scene.running("all 3 master,data")
                .pod(NODE, Pods::running)
                .facts(alone(FailureKind.NO_MASTER).observe().elasticsearch());

        assertThat(UnhealthyNodeFindings.of(
                        afterTheLimit(answering(scene, State.NO_MASTER, 90).changed())))
                .isEmpty();
    }

    private static ReconcileResult afterTheLimit(Scene scene) {
        return ReconcileResultBuilder.builder(Reports.of(scene))
                .unattendedSince(Map.of(Finding.CLUSTER, NOW.minus(Outage.LIMIT)))
                .build();
    }

    private static void assertNoFinding(Scene scene) {
        assertThat(stalled(scene)).doesNotContain("NodeUnhealthy");
    }
}
