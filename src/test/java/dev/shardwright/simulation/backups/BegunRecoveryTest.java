package dev.shardwright.simulation.backups;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.StoredSteps;
import dev.shardwright.fakes.StoredSteps.State;
import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.snapshot.restore.RecoveryAttempt;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The operator is upgraded while a Restore of a recovery or of a standby runs. This release creates the nodes and the
 * backups. The Restores, the status of the recovery and the data are those that the earlier one has stored.
 */
@Tag("simulation")
@ExtendWith(NoOperatorLog.class)
class BegunRecoveryTest {
    private static final int LAST_BACKUP = 2;
    private static final Map<String, Object> RECOVERED = TwoSites.afterRecovery(LAST_BACKUP);

    /** Each restores the last backup. A standby has the one before it. */
    enum Story {
        Recovery,
        Refresh,
        Promotion;

        String file() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    static Stream<Arguments> stored() {
        return Stream.of(Story.values())
                .flatMap(story -> StoredSteps.of("e9a5979c", story.file()).map(state -> Arguments.of(story, state)));
    }

    @ParameterizedTest
    @MethodSource("stored")
    void isFinishedFromEachStepOfAnEarlierRelease(Story story, State state) {
        finishFrom(story, state);
    }

    @ParameterizedTest
    @EnumSource
    void stepsOfThisReleaseCanBeStored(Story story) throws IOException {
        TwoSites sites = untilItsRestoreExists(story);
        RecoveryAttempt attempt = sites.namespace.attempts.getLast();
        StoredSteps steps = new StoredSteps();
        sites.atEachWrite = () -> steps.add(sites.data, restores(sites), sites.recovery());
        sites.await("the end of the Restore", () -> attempt.resource.hasFinished());
        sites.atEachWrite.run();

        List<State> states = steps.end(story.file());
        finishFrom(story, states.get(states.size() / 2));
    }

    private static void finishFrom(Story story, State state) {
        TwoSites sites = untilItsRestoreExists(story);
        String name = restores(sites).getLast().getMetadata().getName();
        sites.world.operator().stop();
        sites.world
                .clock()
                .advance(Duration.ofMillis(
                        Math.max(0, state.millis() - sites.world.clock().now())));
        state.putInto(sites.data);
        ElasticCluster cluster = sites.world.resource().live();
        cluster.setStatus(ElasticClusterStatusBuilder.builder(cluster.getStatus())
                .recovery(state.recoveryStatus())
                .build());
        sites.namespace.attempts.clear();
        state.restores().forEach(sites.namespace::add);
        RecoveryAttempt begun = sites.namespace.attempts.stream()
                .filter(attempt -> attempt.resource.getMetadata().getName().equals(name))
                .findFirst()
                .orElseThrow();

        sites.namespace.start();
        if (story == Story.Refresh) {
            sites.awaitData(LAST_BACKUP);
            sites.data.changes.clear();
            sites.promote();
        }
        sites.awaitServing();

        assertThat(Conditions.isTrue(begun.resource, "Succeeded")).isTrue();
        sites.assertEquals(RECOVERED);
        if (story == Story.Refresh) {
            assertThat(sites.data.changes).as("the promotion").noneMatch(change -> change.startsWith("restores"));
        }
    }

    /** The workflow of that Restore has not run yet. */
    private static TwoSites untilItsRestoreExists(Story story) {
        TwoSites sites = new TwoSites(story == Story.Recovery ? "" : "follow: true", 0);
        if (story == Story.Recovery) {
            sites.start(LAST_BACKUP).mayServe = true;
        } else {
            sites.start(LAST_BACKUP - 1).awaitData(LAST_BACKUP - 1).publish(LAST_BACKUP);
        }
        if (story == Story.Promotion) {
            sites.promote();
        }
        for (int steps = 0; restores(sites).stream().allMatch(Restore::hasFinished); steps++) {
            assertThat(steps).as("the steps until a Restore exists").isLessThan(10_000);
            sites.world.clock().advance(Duration.ofMillis(100));
        }
        return sites;
    }

    private static List<Restore> restores(TwoSites sites) {
        return sites.namespace.attempts.stream()
                .map(attempt -> attempt.resource)
                .toList();
    }
}
