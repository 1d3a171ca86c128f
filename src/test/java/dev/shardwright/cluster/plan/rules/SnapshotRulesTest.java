package dev.shardwright.cluster.plan.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.context.ShutdownRegistrations;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.elasticsearch.answer.FailureKind;
import dev.shardwright.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.elasticsearch.cluster.Shutdowns;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** No planned change stops a node that a running snapshot needs. */
class SnapshotRulesTest {
    private static final String NODE = "es-data-1";

    private static Scene copying() {
        return Scene.running("master 3 master", "data 2 data").answers(a -> a.shutdowns()
                .shards("logs/0: es-data-1 es-data-0", "logs/1: es-data-0 es-data-1")
                .snapshotOn("es-data-0", NODE));
    }

    @Test
    void restartWaitsBeforeItIsRegistered() {
        Scene scene = copying().changed();
        assertThat(scene.steps()).isEmpty();
        assertThat(scene.replaced()).isEmpty();
        assertThat(scene.node(NODE).message())
                .contains(
                        "snapshot nightly (1 of 3 shards are copied, about 21 min left)",
                        "ignoreRules: [SnapshotRunning]");
    }

    @Test
    void registrationEndsIfASnapshotStartsAfterIt() {
        Scene scene = copying()
                .changed()
                .answers(a ->
                        a.shutdowns(new Shutdowns.Entry(Answer.id(NODE), "restart", ShutdownRegistrations.RESTART)));
        assertThat(scene.replaced()).isEmpty();
        assertThat(scene.steps()).containsExactly(new ElasticsearchStep.ForgetShutdown(Answer.id(NODE)));
    }

    @Test
    void nodeWhoseShardsAreCopiedRestarts() {
        assertThat(copying().changed().answers(a -> a.snapshotOn("es-data-0")).blockedBy(NODE))
                .contains(NodeRule.RestartNotRegistered);
    }

    @Test
    void repairDoesNotWait() {
        Scene scene = copying()
                .changed()
                .answers(a -> a.shards("logs/0: es-data-1 es-data-0", "logs/1: es-data-0 !es-data-1"));
        assertThat(scene.blockedBy(NODE)).contains(NodeRule.RestartNotRegistered);
    }

    @Test
    void evictionsAndHibernationWaitUnlessTheRuleIsIgnored() {
        String ignored = "update: {ignoreRules: [SnapshotRunning]}";
        assertThat(copying().plan().evictionsAllowed()).contains(false);
        assertThat(copying().wantsWith("hibernate: true").sizes()).containsEntry("data", 2);
        assertThat(copying().wantsWith(ignored).plan().evictionsAllowed()).contains(true);
        assertThat(copying().wantsWith("hibernate: true\n" + ignored).sizes()).containsEntry("data", 0);
    }

    @Test
    void clusterThatDoesNotAnswerIsHibernated() {
        assertThat(copying()
                        .wantsWith("hibernate: true")
                        .failing(FailureKind.UNREACHABLE)
                        .sizes())
                .containsEntry("data", 0);
    }

    @ParameterizedTest
    @CsvSource({"719, false", "720, true"})
    void snapshotsWithoutAPauseHoldAChangeForTwelveHours(int minutes, boolean continues) {
        Scene scene = copying().changed();
        ElasticCluster cluster = scene.wanted();
        Instant since = Fixtures.NOW.minus(Duration.ofMinutes(minutes));
        ObjectNode status = cluster.getStatus() == null
                ? JsonNodeFactory.instance.objectNode()
                : Serialization.unmarshal(Serialization.asJson(cluster.getStatus()), ObjectNode.class);
        cluster.setStatus(Serialization.unmarshal(
                status.put("snapshotsRunningSince", since.toString()).toString(), ElasticClusterStatus.class));

        Plan plan = Planner.plan(cluster, scene.observe(), Fixtures.NOW);

        assertThat(plan.nodes().stream().anyMatch(NodePlan::isAboutToStop)).isEqualTo(continues);
        assertThat(plan.snapshots().since()).contains(since);
    }
}
