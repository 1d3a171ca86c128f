package dev.shardwright.cluster.plan.spec;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.objects.KubernetesAction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class KeptVolumesUpgradeRuleTest {
    private static final String OLD = "8.19.21";
    private static final String NEW = "9.5.3";

    /** @param versions what the claims of the two nodes have recorded */
    private static Scene withVolumes(Scene scene, String... versions) {
        return scene.world(world -> {
            for (int node = 0; node < versions.length; node++) {
                Map<String, String> recorded = new HashMap<>(Map.of(Labels.DATA_VERSION, versions[node]));
                world.changeClaim("es-all-" + node, claim -> claim.getMetadata().setAnnotations(recorded));
            }
        });
    }

    private static Scene running(String version) {
        return Scene.running("all 2 master,data").version(version, version);
    }

    /** The plan of a new resource, which has no status, no StatefulSet and no pod. */
    private static Plan recreated(Scene wanted, String... versions) {
        Scene scene = withVolumes(wanted.withoutStatefulSet("all").facts(ElasticsearchFacts.NONE), versions);
        ElasticCluster cluster = scene.wanted();
        cluster.setStatus(null);
        return Planner.plan(cluster, scene.observe(), Fixtures.NOW);
    }

    private static List<String> recorded(Scene scene, boolean hasBackups) {
        return Planner.plan(scene.wanted(), scene.observe().withBackups(hasBackups), Fixtures.NOW).actions().stream()
                .filter(KubernetesAction.UpdateClaim.class::isInstance)
                .map(action -> ((KubernetesAction.UpdateClaim) action).desired())
                .map(claim -> Labels.annotation(claim, Labels.DATA_VERSION).orElse("none"))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"8.19.22", NEW})
    void aLaterVersionStartsNoNode(String wanted) {
        Plan plan = recreated(running(wanted), "8.19.20", OLD);
        assertThat(plan.mayAct()).isFalse();
        assertThat(plan.problems()).singleElement().satisfies(problem -> {
            assertThat(problem.reason()).isEqualTo(ConditionReason.UpgradeBlocked);
            assertThat(problem.message()).contains("Set spec.version to " + OLD);
        });
    }

    @Test
    void otherResourcesAdoptTheirVolumes() {
        assertThat(recreated(running(OLD), OLD, OLD).mayAct())
                .as("the same version")
                .isTrue();
        assertThat(recreated(running(NEW), OLD, NEW).mayAct())
                .as("the upgrade has begun")
                .isTrue();
        assertThat(recreated(running(NEW)).mayAct()).as("it never had backups").isTrue();
        assertThat(recreated(running(NEW).with("update: {snapshotBeforeUpgrade: false}"), OLD, OLD)
                        .mayAct())
                .as("the user wants no snapshot")
                .isTrue();
    }

    @Test
    void aClusterWithBackupsRecordsTheVersionOfEachNodeOnce() {
        assertThat(recorded(running(OLD), true)).containsExactly(OLD, OLD);
        assertThat(recorded(withVolumes(running(OLD), OLD, OLD), true)).isEmpty();
        assertThat(recorded(running(OLD), false)).isEmpty();
        assertThat(recorded(withVolumes(running(OLD).version(OLD, NEW), OLD, OLD), true))
                .as("no node has the version of the spec yet")
                .isEmpty();
    }

    @Test
    void theRecordOutlastsTheRepositoryAndOtherChangesOfTheClaim() {
        assertThat(recorded(withVolumes(running(NEW), OLD, NEW), false)).containsExactly(NEW);

        Scene growing = withVolumes(running(OLD), OLD, OLD).facts(ElasticsearchFacts.NONE);
        assertThat(growing.grown("all", "2Gi")).hasSize(2);
        assertThat(recorded(growing, false)).containsExactly(OLD, OLD);
    }
}
