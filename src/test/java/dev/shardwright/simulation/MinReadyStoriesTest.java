package dev.shardwright.simulation;

import static dev.shardwright.simulation.ScriptedStory.spec;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes with update.minReadySeconds. A guarantee checks in each story that no node stops too early. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class MinReadyStoriesTest {
    private static final String POOLS = "master: 1, data: 2";
    private static final String UPDATE = "update: {minReadySeconds: 1000}";
    private static final String FIRST = spec(POOLS, UPDATE);
    private static final String CHANGED = spec(POOLS, UPDATE, "config: {search.max_buckets: 100}");
    private static final long MINUTE = 60_000;

    @Test
    void waitWritesNothingAndEndsOnTime() {
        story(d -> {
            Instant end = awaitWait(d);
            assertThat(d.world().resource().live().getStatus().waitingFor()).contains("until " + end);
            int before = writes(d);
            d.advance(d.world().clock().instant().until(end, ChronoUnit.MILLIS) - 1_000);

            assertThat(writes(d)).isEqualTo(before);
            assertThat(d.world().resource().condition("Stalled", "True")).isEmpty();
            d.advance(3_000);
            assertThat(waits(d.world())).isFalse();
        });
    }

    @Test
    void timeOutlastsTheOperatorButNotTheElectedMaster() {
        story(d -> {
            Instant end = awaitWait(d);
            d.stopOperator();
            d.advance(MINUTE);
            d.startOperator();
            assertThat(awaitWait(d)).isEqualTo(end);

            d.crash("es-master-0");
            d.advance(2 * MINUTE);
            assertThat(awaitWait(d)).isAfter(end);
            assertThat(d.world().resource().condition("Stalled", "True")).isEmpty();
            d.apply(FIRST);
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void nodeThatKeepsCrashingStopsTheChangeAndBothWaysOutWork(boolean reverts) {
        story(d -> {
            awaitWait(d);
            List<String> before = pods(d);
            for (int crash = 0; crash < 3; crash++) {
                d.crash("es-data-1");
                d.advance(6 * MINUTE);
            }
            assertThat(d.awaitStalled("NodesFailing")).startsWith("es-data-1 has the change, and has failed 3 times");
            assertThat(pods(d)).isEqualTo(before);
            appliesWithoutWait(d, reverts ? FIRST : CHANGED.replace("1000", "0"));
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void revertOfACompleteChangeDoesNotWaitButItsRepetitionDoes() {
        story(d -> {
            d.settle();
            d.advance(MINUTE);
            appliesWithoutWait(d, FIRST);
            d.advance(MINUTE);
            assertThat(d.world().store().list(ControllerRevision.class)).hasSize(2);
            d.apply(CHANGED);
            awaitWait(d);
            appliesWithoutWait(d, FIRST);
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void poolWithoutTheChangeDoesNotDelayIt() {
        ScriptRunner.succeeds(
                FIRST,
                2,
                d -> appliesWithoutWait(d, FIRST.replace("[master],", "[master], config: {node.attr.a: b},")));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void upgradeWaitsBetweenGroupsZonesAndPools() {
        String first = spec(
                "master: 3, data: 4",
                "placement: {zoneKey: topology.kubernetes.io/zone}",
                "update: {minReadySeconds: 120, maxUnavailable: 2, trial: Auto}");
        ScriptRunner.succeeds(first, 2, d -> d.apply(first.replace("8.19.10", "8.19.21")));
    }

    private static void story(Consumer<ScriptRunner> script) {
        ScriptRunner.succeeds(FIRST, 2, d -> {
            d.apply(CHANGED);
            script.accept(d);
        });
    }

    private static void appliesWithoutWait(ScriptRunner d, String spec) {
        long start = d.world().clock().now();
        d.apply(spec);
        d.settle();
        assertThat(d.world().clock().now() - start).isLessThan(8 * MINUTE);
    }

    /** Returns the end of the wait, according to the status. */
    private static Instant awaitWait(ScriptRunner d) {
        d.await("the wait", MinReadyStoriesTest::waits);
        // The disks are read again within two turns, and their use is in the status.
        d.advance(2 * MINUTE);
        return d.world().resource().live().getStatus().plan().stream()
                .map(NodePlanStatus::readyTime)
                .filter(Objects::nonNull)
                .map(time -> Instant.parse(time.recoveredAt()).plusSeconds(1000))
                .findFirst()
                .orElseThrow();
    }

    private static boolean waits(World world) {
        return world.resource().live().getStatus().plan().stream()
                .anyMatch(node -> NodeRule.MinReadyNotReached.name().equals(node.blockedBy()));
    }

    private static int writes(ScriptRunner d) {
        return d.world().kubernetes().writes() + d.world().operator().statusWrites();
    }

    private static List<String> pods(ScriptRunner d) {
        return d.world().store().list(Pod.class).stream()
                .map(pod -> pod.getMetadata().getUid())
                .toList();
    }
}
