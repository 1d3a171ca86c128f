package dev.shardwright.cluster.plan.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RecoveryStatus.State;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.StandbyStatus.Stage;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth.Status;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A restart needs green health, or yellow health that cannot turn green by waiting. */
class HealthRuleTest {
    private static final String MASTERS = "master 3 master";

    private static Scene threeDataNodes() {
        return Scene.running(MASTERS, "data 3 data").changed();
    }

    /** es-data-1 runs the new version, and es-data-0 still runs the old one. */
    private static Scene halfUpgraded() {
        return Scene.running(MASTERS, "data 2 data")
                .version("8.19.4", "8.19.21")
                .current("es-data-1")
                .answers(a -> a.version("es-data-1", "8.19.21").health(Status.YELLOW));
    }

    static Stream<Arguments> healthy() {
        return Stream.of(
                health("all copies are started", threeDataNodes(), a -> a.shards("logs/0: es-data-0 es-data-1")),
                health("there are no indices", threeDataNodes(), a -> a.shards()),
                health("more copies are wanted than there are nodes", threeDataNodes(), a -> a.shards(
                                "logs/0: es-data-0 es-data-1 es-data-2 -")
                        .health(Status.YELLOW)),
                health(
                        "only nodes of an older version have no copy",
                        halfUpgraded(),
                        a -> a.shards("logs/0: es-data-1 -", "x/0: es-data-0 es-data-1")),
                health("only nodes of other tiers have no copy", coldAndHot(), a -> a.shards("logs/0: es-hot-0 -")
                        .indexSetting("logs", "include._tier_preference", "data_hot")));
    }

    private static Scene coldAndHot() {
        return Scene.running(MASTERS, "cold 2 data_cold", "hot 1 data_hot,data_content")
                .changed();
    }

    @Test
    void nodeOfTheIndexsTierCouldTakeItsReplica() {
        Scene scene = coldAndHot().answers(a -> a.shards("logs/0: es-hot-0 -")
                .indexSetting("logs", "include._tier_preference", "data_cold,data_hot"));
        assertThat(scene.blockedBy("es-cold-1")).contains(NodeRule.ClusterNotHealthy);
    }

    private static Arguments health(String name, Scene scene, Consumer<Answer> answer) {
        return Arguments.of(name, scene.answers(answer));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("healthy")
    void restartIsAllowedWhen(String name, Scene scene) {
        assertThat(scene.replaced()).hasSize(1);
    }

    static Stream<Arguments> unhealthy() {
        return Stream.of(
                health("a primary is unassigned", threeDataNodes(), a -> a.shards("logs/0: - -")),
                health("a primary recovers", threeDataNodes(), a -> a.shards("logs/0: ~es-data-0")),
                health("a replica recovers anywhere", threeDataNodes(), a -> a.shards("logs/0: es-data-0 ~es-data-2")),
                health("a replica could be assigned", threeDataNodes(), a -> a.shards("logs/0: es-data-0 -")),
                health(
                        "one of two missing replicas could be assigned",
                        threeDataNodes(),
                        a -> a.shards("logs/0: es-data-0 - -")),
                health("replicas may not be allocated", threeDataNodes(), a -> a.shards("logs/0: es-data-0 -")
                        .setting("enable", "primaries")),
                health("the replica's index is unknown", threeDataNodes(), a -> a.shards("logs/0: es-data-0 -")
                        .unknownIndex("logs")),
                health("health was red though no primary is missing", threeDataNodes(), a -> a.shards(
                                "logs/0: es-data-0 es-data-1")
                        .health(Status.RED)),
                health(
                        "a node of the new version has no copy",
                        Scene.running(MASTERS, "data 3 data")
                                .version("8.19.4", "8.19.21")
                                .current("es-data-1", "es-data-2"),
                        a -> a.version("es-data-1", "8.19.21")
                                .version("es-data-2", "8.19.21")
                                .shards("logs/0: es-data-1 -")),
                health("the version of the node without a copy is unknown", halfUpgraded(), a -> a.version(
                                "es-data-0", null)
                        .shards("logs/0: es-data-1 -")),
                health("the version of the primary's node is unknown", halfUpgraded(), a -> a.version("es-data-1", null)
                        .shards("logs/0: es-data-1 -")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("unhealthy")
    void restartWaitsWhen(String name, Scene scene) {
        assertThat(scene.replaced()).isEmpty();
        assertThat(scene.plan().nodes())
                .filteredOn(n -> n.pool().equals("data") && n.blockedBy().isPresent())
                .isNotEmpty()
                .allSatisfy(n -> assertThat(n.blockedBy()).contains(NodeRule.ClusterNotHealthy));
    }

    /** If a red index blocks an upgrade, the message names the rule and the index. The user can ignore the rule. */
    @Test
    void redIndexIsNamedAndMayBeIgnored() {
        Scene red = threeDataNodes().answers(a -> a.shards("broken/3: -", "logs/0: es-data-0 es-data-1"));
        assertThat(red.node("es-data-2").message())
                .contains("broken[3]")
                .contains("red")
                .contains("update.ignoreRules: [ClusterNotHealthy]");
        assertThat(red.wantsWith("update: {ignoreRules: [ClusterNotHealthy]}").replaced())
                .containsExactly("es-data-2");
    }

    @ParameterizedTest
    @EnumSource(State.class)
    void redStandbyRestartsBetweenItsRestores(State state) {
        Scene red = threeDataNodes().answers(a -> a.shards("broken/3: -", "logs/0: es-data-0 es-data-1"));
        ElasticCluster cluster = red.wanted();
        StandbyStatus standby =
                new StandbyStatus(state.isOpen() ? Stage.Following : Stage.Promoted, null, null, null, null, List.of());
        cluster.setStatus(ElasticClusterStatusBuilder.builder(cluster.getStatus())
                .recovery(new RecoveryStatus(state, null, "").withStandby(standby))
                .build());

        Plan plan = Planner.plan(cluster, red.observe(), Fixtures.NOW);

        assertThat(plan.nodes().stream().anyMatch(NodePlan::isAboutToStop)).isEqualTo(state == State.Waiting);
    }

    /** #779, #1424: upgrades waited forever for a yellow cluster that could not turn green. */
    @Test
    void upgradeEndsThoughReplicasCannotGoBack_opensearch779() {
        Scene scene = halfUpgraded().answers(a -> a.shards("logs/0: es-data-1 -"));
        assertThat(scene.replaced()).containsExactly("es-data-0");
    }

    /** #977: a full disk made the cluster yellow, and the wait for green health blocked the resize. */
    @Test
    void volumesGrowWhateverTheHealth_opensearch977() {
        Scene scene = Scene.running(MASTERS, "data 2 data")
                .answers(a -> a.shards("logs/0: es-data-0 -").health(Status.YELLOW));
        assertThat(scene.grown("data", "3Gi")).contains("es-data-0", "es-data-1");
    }
}
