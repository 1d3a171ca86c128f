package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.StoredSteps;
import dev.shardwright.fakes.StoredSteps.State;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The operator is upgraded while a Restore replaces indices. */
class BegunReplaceTest {
    private static final String STORY = "replace";

    static Stream<Named<State>> stored() {
        return StoredSteps.of("e9a5979c", STORY);
    }

    @ParameterizedTest
    @MethodSource("stored")
    void isFinishedFromEachStepOfAnEarlierRelease(State state) {
        finishFrom(state);
    }

    @Test
    void stepsOfThisReleaseCanBeStored() throws IOException {
        ReplaceWorld world = world();
        StoredSteps steps = new StoredSteps();
        world.beforeEachRequest(() -> steps.add(world.cluster, List.of(world.resource), Optional.empty()));
        world.endsWith("Verified");

        List<State> states = steps.end(STORY);
        finishFrom(states.get(states.size() / 2));
    }

    private static void finishFrom(State state) {
        ReplaceWorld world = world();
        world.clock.advance(Duration.ofMillis(state.millis() - world.clock.now()));
        state.putInto(world.cluster);
        world.resource = state.restores().getFirst();

        world.endsWith("Verified");

        world.assertReplaced("after the upgrade");
        assertThat(world.cluster.persistentSettings).isEmpty();
        assertThat(world.cluster.indices.get("b").aliases).containsOnlyKeys("archive");
    }

    private static ReplaceWorld world() {
        ReplaceWorld world = new ReplaceWorld(ReplaceWorld.REPLACE);
        world.cluster.stored.get("b").aliases.put("archive", false);
        world.recordAliases();
        return world;
    }
}
