package dev.shardwright.cluster.plan.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import dev.shardwright.cluster.plan.problems.Problem;
import dev.shardwright.cluster.resources.pod.SuspendedPod;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SuspensionRuleTest {
    private static final String NODE = "es-data-1";
    private static final String MASTER = "es-master-0";

    private final Scene scene = Scene.running("master 3 master", "data 2 data");

    @Test
    void podStopsOnlyWhenKubernetesWouldCreateASuspendedOne() {
        assertThat(stopped(plan(scene, NODE))).isEmpty();
        assertThat(stopped(plan(prepared(scene, NODE), NODE))).containsExactly(NODE);

        scene.statefulSets(set -> set.getMetadata().setGeneration(99L));
        assertThat(stopped(plan(scene, NODE))).isEmpty();
    }

    @Test
    void nodeInACrashLoopStopsWithoutAnAnswerOfElasticsearch() {
        scene.facts(ElasticsearchFacts.NONE).pod(NODE, pod -> pod.crashing(1, "Error", "corrupt"));

        assertThat(stopped(plan(prepared(scene, NODE), NODE))).containsExactly(NODE);
    }

    @ParameterizedTest
    @ValueSource(strings = {"es-data-2", "es-data-01", "true", "es-data-0,es-data-1"})
    void nameOfNoNodeIsReported(String name) {
        assertRefused(plan(scene, name), "\"" + name + "\", which is no node");
    }

    @Test
    void podWhoseClaimIsDeletedKeepsRunning() {
        scene.world(world -> world.deleteClaim(NODE));

        assertRefused(plan(prepared(scene, NODE), NODE), "Do not delete its pod");
    }

    @Test
    void podGetsNoNewerVersion() {
        scene.version("8.19.21", "9.5.3");

        assertRefused(
                plan(prepared(scene, NODE), NODE), "with version 9.5.3. To accept this, and stop the node: kubectl");
    }

    @Test
    void pausedClusterKeepsItsPod() {
        assertRefused(plan(prepared(scene.with("paused: true"), NODE), NODE), "spec.paused");
    }

    @Test
    void masterWaitsForAMajorityIfThereCanBeOne() {
        assertThat(stopped(plan(prepared(scene, MASTER), MASTER))).containsExactly(MASTER);
        assertRefused(plan(scene.away("es-master-2"), MASTER), "no majority");

        Scene single = Scene.running("master 1 master,data");
        assertThat(stopped(plan(prepared(single, MASTER), MASTER))).containsExactly(MASTER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"config: {node.attr.rack: a}", "hibernate: true", "update: {restartTrigger: now}"})
    void editInterruptsNoRepair(String edit) {
        Plan plan = plan(scene.wantsWith(edit), suspended(), NODE);

        assertThat(plan.mayAct()).isFalse();
        assertThat(plan.isHibernated()).isFalse();
        assertThat(stopped(plan)).isEmpty();
        assertThat(resumed(plan)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "es-data-0"})
    void nodeStartsInTheSamePodWhenItIsNoLongerNamed(String name) {
        Plan plan = plan(scene, suspended(), name);

        assertThat(resumed(plan)).containsExactly(NODE);
        assertThat(stopped(plan)).isEmpty();
    }

    private Observation suspended() {
        Observation seen = prepared(scene, NODE).pod(NODE, pod -> pod).observe();
        seen.pod(NODE).orElseThrow().getMetadata().getAnnotations().put(Labels.SUSPEND, NODE);
        return seen;
    }

    private static Scene prepared(Scene scene, String node) {
        return scene.statefulSets(
                set -> set.setSpec(SuspendedPod.with(set, Optional.of(node)).getSpec()));
    }

    private static Plan plan(Scene scene, String name) {
        return plan(scene, scene.observe(), name);
    }

    private static Plan plan(Scene scene, Observation seen, String name) {
        ElasticCluster cluster = scene.wanted();
        cluster.getMetadata().setAnnotations(Map.of(Labels.SUSPEND, name));
        return Planner.plan(cluster, seen, Fixtures.NOW);
    }

    private static void assertRefused(Plan plan, String text) {
        assertThat(stopped(plan)).isEmpty();
        assertThat(plan.problems().stream()
                        .filter(problem -> problem.reason() == ConditionReason.NodeSuspended)
                        .map(Problem::message)
                        .collect(Collectors.joining()))
                .contains(text)
                .endsWith("To end the suspension: kubectl annotate esc es shardwright.dev/suspend- -n ns");
    }

    private static List<String> stopped(Plan plan) {
        return plan.actions().stream()
                .filter(KubernetesAction.ReplacePod.class::isInstance)
                .map(action -> ((KubernetesAction.ReplacePod) action)
                        .pod()
                        .getMetadata()
                        .getName())
                .toList();
    }

    private static List<String> resumed(Plan plan) {
        return plan.actions().stream()
                .filter(KubernetesAction.ChangeMetadata.class::isInstance)
                .map(KubernetesAction.ChangeMetadata.class::cast)
                .filter(action -> action.change().annotations().containsKey(Labels.SUSPEND))
                .map(action -> action.object().getMetadata().getName())
                .toList();
    }
}
