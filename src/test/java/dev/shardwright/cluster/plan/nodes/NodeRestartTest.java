package dev.shardwright.cluster.plan.nodes;

import static dev.shardwright.cluster.Fixtures.NOW;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.PodRestart;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Planner;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The request to restart one node, on its pod. */
class NodeRestartTest {
    private static final String NODE = "es-data-1";

    private static Scene cluster() {
        return Scene.running("master 3 master", "data 3 data").answers(a -> a.shards("logs/0: es-data-0 es-data-1"));
    }

    private static Scene requested(Scene scene, String node) {
        return scene.pod(node, pod -> pod.ready().restartRequestedAt(NOW));
    }

    @ParameterizedTest
    @ValueSource(strings = {NODE, "es-master-2"})
    void onlyThatNodeRestarts(String node) {
        Scene scene = requested(cluster(), node);

        assertThat(scene.plan().nodes())
                .filteredOn(each -> each.intent() != Intent.Keep)
                .singleElement()
                .satisfies(each -> assertThat(each.node()).isEqualTo(node));

        assertThat(scene.replaced()).containsExactly(node);
    }

    static Stream<UnaryOperator<Scene>> dangers() {
        return Stream.of(
                scene -> scene.answers(a -> a.shards("logs/0: es-data-1 -")),
                scene -> scene.away("es-data-0"),
                scene -> scene.with("paused: true"),
                scene -> scene.failing(FailureKind.UNREACHABLE));
    }

    @ParameterizedTest
    @MethodSource("dangers")
    void itWaitsWhereARollingRestartDoes(UnaryOperator<Scene> danger) {
        Scene scene = danger.apply(requested(cluster(), NODE));
        Scene rolling = danger.apply(cluster().changed().current(others(NODE)));

        assertThat(scene.blockedBy(NODE)).isPresent().isEqualTo(rolling.blockedBy(NODE));
        assertThat(scene.replaced()).isEmpty();
    }

    @Test
    void twoRequestsNeverStopBothCopiesOfAShard() {
        Scene scene = requested(requested(cluster(), NODE), "es-data-0");

        assertThat(scene.replaced()).hasSize(1);
    }

    @Test
    void aNodeThatIsToBeRemovedIsNotRestarted() {
        Scene scene = requested(cluster().wants("master 3 master", "data 2 data"), "es-data-2");

        assertThat(scene.node("es-data-2").intent()).isEqualTo(Intent.Remove);
    }

    /** A pod gets such a copy from a template, or from a backup of Kubernetes. */
    @Test
    void theRequestOfAnotherPodRestartsNothing() {
        Scene scene = cluster();
        Observation seen = scene.observe();
        seen.pods().forEach(pod -> pod.getMetadata()
                .getAnnotations()
                .put(Labels.RESTART, PodRestart.request(pod.getMetadata().getUid() + "0", NOW)));

        assertThat(Planner.plan(scene.wanted(), seen, NOW).nodes()).allMatch(node -> node.intent() == Intent.Keep);
    }

    private static String[] others(String node) {
        return cluster().plan().nodes().stream()
                .map(NodePlan::node)
                .filter(name -> !name.equals(node))
                .toArray(String[]::new);
    }
}
