package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.simulation.elasticsearch.EsNode;
import dev.shardwright.simulation.elasticsearch.Registrations;
import dev.shardwright.simulation.kubernetes.PodStatuses;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A node keeps its readiness port closed while its shutdown is registered, also after its restart. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class RegisteredRestartsTest {
    private static final int SEEDS = 20;
    private static final String ONE = "master+data: 1";
    private static final String THREE = "master+data: 3";
    private static final String RESTART = "update: {restartTrigger: now}";

    @ParameterizedTest
    @ValueSource(strings = {ONE, THREE, "master: 3, data: 2"})
    void rollingRestartEnds(String pools) {
        succeeds(pools, d -> d.apply(ScriptedStory.spec(pools, RESTART)));
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, THREE})
    void nodeThatIsUnreadyByItsRegistrationIsRestartedWithoutAnotherOne(String pools) {
        succeeds(pools, d -> {
            stopOperatorAfterRegistration(d, pools);
            String unready = d.world().store().list(Pod.class).stream()
                    .filter(pod -> !PodStatuses.isReady(pod))
                    .map(pod -> pod.getMetadata().getName())
                    .findFirst()
                    .orElseThrow();
            d.startOperator();
            d.await("its restart", world -> {
                assertThat(records(world)).hasSize(1);
                return world.member(unready).isEmpty();
            });
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, THREE})
    void nodeBecomesReadyAgainWhenTheSpecIsReverted(String pools) {
        succeeds(pools, d -> {
            stopOperatorAfterRegistration(d, pools);
            d.apply(ScriptedStory.spec(pools));
            d.startOperator();
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"paused: true", "http: {tls: {secretName: nowhere}}", "config: {node.roles: [data]}"})
    void nodeBecomesReadyAgainWhileTheOperatorMayChangeNothingElse(String obstacle) {
        succeeds(THREE, d -> {
            stopOperatorAfterRegistration(d, THREE);
            d.apply(ScriptedStory.spec(THREE, RESTART, obstacle));
            d.startOperator();
            d.await("all pods ready", world -> records(world).isEmpty() && allReady(world));
            d.apply(ScriptedStory.spec(THREE, RESTART));
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, THREE})
    void operatorWithoutMemoryAndStatusFindsItsRegistration(String pools) {
        succeeds(pools, d -> {
            d.apply(ScriptedStory.spec(pools, RESTART));
            d.await(
                    "a stopped node",
                    world -> world.elasticsearch().liveMembers().size()
                            < world.resource().live().getSpec().totalReplicas());
            d.stopOperator();
            d.advance(60_000);
            d.world().resource().replace(d.world().resource().live().getSpec());
            d.startOperator();
        });
    }

    @Test
    void registrationOfSomebodyElseIsKeptAndReported() {
        succeeds(THREE, d -> {
            String id = d.world().member("es-master-data-1").orElseThrow().id();
            records(d.world()).put(id, new Shutdowns.Entry(id, "RESTART", "new disk"));
            d.world().elasticsearch().touched();
            assertThat(d.awaitStalled("ShutdownRegistered"))
                    .contains("es-master-data-1", "new disk", "DELETE /_nodes/" + id + "/shutdown");
            d.advance(300_000);
            assertThat(records(d.world()).remove(id)).isNotNull();
            d.world().elasticsearch().touched();
        });
    }

    @Test
    void nodeThatIsListedButStaysUnreadyIsReported() {
        succeeds(ONE, d -> {
            EsNode node = d.world().member("es-master-data-0").orElseThrow();
            long since = d.world().clock().now();
            d.world().elasticsearch().breakProbe(node, true);
            assertThat(d.awaitStalled("NodesNotReady")).contains("kubectl describe pod es-master-data-0");
            assertThat(d.world().clock().now() - since).isBetween(120_000L, 150_000L);
            d.world().elasticsearch().breakProbe(node, false);
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {ONE, THREE})
    void tenMinutesForPluginsAreNoProblem(String pools) {
        succeeds(pools, d -> {
            registrations(d).letPluginsTake(600_000);
            d.apply(ScriptedStory.spec(pools, RESTART));
            d.await("a registration", world -> !records(world).isEmpty());
            registrations(d).letPluginsTake(0);
            d.advance(300_000);
            assertThat(d.world().resource().live().getStatus().plan())
                    .anyMatch(node -> "ShutdownInProgress".equals(node.blockedBy()));
            d.await("the restart", world -> {
                assertThat(world.resource().condition("Stalled", "True")).isEmpty();
                return records(world).isEmpty();
            });
        });
    }

    @Test
    void shutdownThatNeverCompletesIsReportedWithTheWayOut() {
        succeeds(THREE, d -> {
            registrations(d).letPluginsTake(Integer.MAX_VALUE);
            d.apply(ScriptedStory.spec(THREE, RESTART));
            d.advance(600_000);
            assertThat(d.awaitStalled("NoProgress"))
                    .contains("ignoreRules: [ShutdownInProgress]")
                    .doesNotContain("does not join");
            d.apply(ScriptedStory.spec(THREE, "update: {restartTrigger: now, ignoreRules: [ShutdownInProgress]}"));
            d.await(
                    "the restarts",
                    world -> world.resource().condition("Reconciling", "False").isPresent());
            d.apply(ScriptedStory.spec(THREE, RESTART));
        });
    }

    @Test
    void readOnlyClusterStaysReadyAndRestartsWhenTheBlockIsRemoved() {
        succeeds(THREE, d -> {
            d.stopOperator();
            registrations(d).setReadOnly(true);
            d.startOperator();
            d.apply(ScriptedStory.spec(THREE, RESTART));
            d.advance(120_000);
            assertThat(d.awaitStalled("WritesBlocked")).contains("cluster.blocks.read_only");
            assertThat(d.world().resource().condition("Ready", "True")).isPresent();
            registrations(d).setReadOnly(false);
        });
    }

    @Test
    void registrationThatABlockHasHiddenIsRemovedLater() {
        succeeds(THREE, d -> {
            d.stopOperator();
            records(d.world()).put("gone", new Shutdowns.Entry("gone", "remove", "shardwright: removal"));
            registrations(d).setReadOnly(true);
            d.startOperator();
            d.advance(120_000);
            registrations(d).setReadOnly(false);
            d.await("no registration", world -> records(world).isEmpty());
        });
    }

    private static Registrations registrations(ScriptRunner d) {
        return d.world().elasticsearch().routing().registrations();
    }

    private static void stopOperatorAfterRegistration(ScriptRunner d, String pools) {
        d.apply(ScriptedStory.spec(pools, RESTART));
        d.await("a registration", world -> !records(world).isEmpty());
        d.stopOperator();
        d.await("an unready pod", world -> !allReady(world));
    }

    private static Map<String, Shutdowns.Entry> records(World world) {
        return world.elasticsearch().routing().shutdowns();
    }

    private static boolean allReady(World world) {
        return world.store().list(Pod.class).stream().allMatch(PodStatuses::isReady);
    }

    private static void succeeds(String pools, Consumer<ScriptRunner> script) {
        ScriptRunner.succeeds(ScriptedStory.spec(pools), SEEDS, script);
    }
}
