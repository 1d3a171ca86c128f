package dev.shardwright.cluster.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth.Status;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.Scene;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A message quotes other programs. Only the commands that the operator has built are remedies. */
class QuotedCommandsTest {
    private static final String NODE = "es-data-1";
    private static final String FOREIGN = "kubectl delete pvc -l app=x -n other";

    private static Scene scene() {
        return Scene.running("master 3 master", "data 2 data").answers(a -> a.shards("logs/0: es-data-0 es-data-1"));
    }

    private static Scene logging(String line) {
        return scene().pod(NODE, pod -> pod.initWaiting("fetch", "CrashLoopBackOff", "back-off", 3, line));
    }

    private static ElasticClusterStatus status(Scene scene) {
        return ClusterStatusFactory.of(Reports.of(scene));
    }

    private static void assertOnlyQuoted(ElasticClusterStatus status, String... ownCommands) {
        assertThat(status.findings().getFirst().message()).contains(FOREIGN);
        assertThat(status.remedies())
                .allSatisfy(remedy -> assertThat(remedy.description()).isNotBlank())
                .extracting(remedy -> remedy.text().replaceFirst(" -n [a-z]+$", ""))
                .containsOnly(ownCommands);
    }

    @ParameterizedTest
    @ValueSource(strings = {"error: " + FOREIGN, "error: failed. To see its log: " + FOREIGN + ". Done"})
    void aLineOfALogIsNoRemedy(String line) {
        assertOnlyQuoted(
                status(logging(line)), "kubectl logs es-data-1 -c fetch --previous", "kubectl shardwright why es");
    }

    @Test
    void anEventIsNoRemedy() {
        Scene scene = scene().pod(NODE, pod -> pod.createdAt(Reports.ago(700)).waiting("PodInitializing", "", 0, null))
                .world(w -> w.podEvent(NODE, Reports.warning("FailedMount", "run " + FOREIGN, 10)));

        assertOnlyQuoted(status(scene), "kubectl shardwright why es");
    }

    @Test
    void aMessageOfTheSchedulerIsNoRemedy() {
        Scene scene = scene().pod(NODE, pod -> pod.createdAt(Reports.ago(700)).unschedulable("run " + FOREIGN));

        assertOnlyQuoted(status(scene), "kubectl shardwright why es");
    }

    @Test
    void anErrorOfElasticsearchIsNoRemedy() {
        AllocationExplanation failed =
                new AllocationExplanation("logs[0]", "no", "", Map.of("max_retry", "5 attempts"), FOREIGN);
        Scene scene =
                scene().answers(a -> a.shards("logs/0: - -").health(Status.RED).explains(failed));

        assertOnlyQuoted(
                status(scene),
                "kubectl shardwright es es POST '/_cluster/reroute?retry_failed=true'",
                "kubectl shardwright why es");
    }

    @Test
    void longLogsOfManyNodesCutNoCommand() {
        Scene scene = Scene.running("master 3 master", "data 6 data");
        for (int i = 0; i < 6; i++) {
            String line = "error " + i + ": " + "word ".repeat(200);
            scene.pod("es-data-" + i, pod -> pod.initWaiting("fetch", "CrashLoopBackOff", "back-off", 3, line));
        }
        ElasticClusterStatus status = status(scene);
        String stalled =
                Conditions.find(status.conditions(), "Stalled").orElseThrow().getMessage();

        assertThat(stalled).hasSizeLessThanOrEqualTo(Conditions.LONGEST).contains(" … ");
        assertThat(status.remedies())
                .filteredOn(remedy -> remedy.command().contains("logs"))
                .hasSize(6)
                .allSatisfy(remedy -> assertThat(stalled).contains(remedy.description() + ": " + remedy.text()));
        assertThat(status.verdict().cause()).startsWith("es-data-0: ").doesNotContain("kubectl");
    }

    @Test
    void aStoredStatusHasItsRemediesAndEqualsTheNextOne() {
        Scene scene = logging("error: " + FOREIGN);
        KubernetesSerialization json = new KubernetesSerialization();
        ElasticClusterStatus stored = json.unmarshal(json.asJson(status(scene)), ElasticClusterStatus.class);
        ReconcileResult next = Reports.of(scene);
        next.cluster().setStatus(stored);

        assertThat(stored.remedies()).extracting(Remedy::description).startsWith("To see its log");
        assertThat(ClusterStatusFactory.of(next)).isEqualTo(stored);
    }
}
