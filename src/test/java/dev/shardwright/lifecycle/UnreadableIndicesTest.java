package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.fakes.FakeIndex;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An index that cannot be read is not changed, and does not stop the changes of the others. */
class UnreadableIndicesTest {
    private static final Duration HOUR = Duration.ofHours(1);
    private static final String BY_NAME = """
            clusterRef: {name: es}
            indices: ["app-*"]
            rules: {optimizeAfter: 1d, deleteAfter: 1y}
            """;
    private static final String BY_LAST_WRITE = BY_NAME + "age: {from: LastWrite}\n";

    private static FakeIndex old(LifecycleWorld world, String suffix) {
        FakeIndex index = world.add("app-2024.02.01" + suffix, 1);
        index.newest = Optional.of(Instant.parse("2024-02-01T12:00:00Z"));
        return index;
    }

    @Test
    void anIndexWithUnreadableSettingsIsKeptUntilTheyCanBeRead() {
        LifecycleWorld world = new LifecycleWorld(BY_NAME);
        FakeIndex odd = old(world, "");
        odd.unreadable = Optional.of("index.uuid is missing");
        world.add("app-2024.02.02", 1);
        world.add("other", 1).unreadable = odd.unreadable;
        world.runFor(HOUR);
        assertThat(world.cluster.changes).containsExactly("deletes index app-2024.02.02");
        assertThat(world.keptIndices()).containsExactly(odd.name);
        assertThat(world.kept(odd.name)).isEqualTo("DateUnknown: its settings cannot be read: index.uuid is missing");
        assertThat(world.ready()).contains("these indices cannot be read, see status.kept: app-2024.02.01");

        odd.unreadable = Optional.empty();
        world.runFor(HOUR);
        assertThat(world.cluster.indices).containsOnlyKeys("other");
    }

    @Test
    void anIndexThatCannotBeSearchedIsKept() {
        LifecycleWorld world = new LifecycleWorld(BY_LAST_WRITE);
        old(world, "-a");
        old(world, "-blocked").settings.put("index.blocks.read", "true");
        old(world, "-c");
        old(world, "-red").shards.set(0, FakeIndex.Shard.LOST);
        world.runFor(HOUR);
        assertThat(world.cluster.indices).containsOnlyKeys("app-2024.02.01-blocked", "app-2024.02.01-red");
        assertThat(world.kept("app-2024.02.01-blocked"))
                .startsWith("DateUnknown: its newest date cannot be read: ")
                .contains("index read (api)");
        assertThat(world.kept("app-2024.02.01-red")).contains("search_phase_execution_exception");
    }

    @Test
    void anIndexWithUnreadableSegmentsIsKept() {
        LifecycleWorld world = new LifecycleWorld(BY_NAME);
        FakeIndex odd = world.add("app-2026.04.01", 1);
        odd.block(true);
        odd.settings.put("index.blocks.metadata", "true");
        world.add("app-2026.04.02", 1).block(true);
        world.runFor(HOUR);
        assertThat(world.cluster.changes).containsExactly("merges app-2026.04.02");
        assertThat(world.kept(odd.name)).startsWith("ChangeFailed: its segments cannot be read: ");
    }

    @Test
    void anIndexThatMayBeAWriteIndexIsKept() {
        LifecycleWorld world = new LifecycleWorld(BY_NAME);
        FakeIndex odd = old(world, "");
        odd.aliases.put("app", false);
        odd.settings.put("index.blocks.metadata", "true");
        world.runFor(HOUR);
        assertThat(world.cluster.changes).isEmpty();
        assertThat(world.kept(odd.name))
                .isEqualTo("WriteIndex: the alias app, whose write index cannot be read, possibly writes to it");
    }

    @Test
    void manyIndicesThatCannotBeSearchedAreAProblemOfTheCluster() {
        LifecycleWorld world = new LifecycleWorld(BY_LAST_WRITE);
        IntStream.range(0, 30).forEach(i -> old(world, "-" + i).settings.put("index.blocks.read", "true"));
        world.runFor(Duration.ofMinutes(1));
        assertThat(world.ready()).startsWith("Unknown Refused: ");
        assertThat(world.cluster.changes).isEmpty();
    }

    @ParameterizedTest
    @EnumSource(FailureKind.class)
    void aDeletionIsNotReportedBecauseItsIndexBecameUnreadable(FailureKind problem) {
        LifecycleWorld world = new LifecycleWorld(BY_NAME);
        world.operator.problems = List.of(problem);
        FakeIndex index = old(world, "");
        world.operator.lose("deleteIndex");
        world.operator.before("deleteIndex", () -> index.unreadable = Optional.of("index.uuid is missing"));
        world.runFor(HOUR);
        assertThat(world.cluster.indices).containsKey(index.name);
        assertThat(world.events).isEmpty();
        assertThat(world.keptIndices()).containsExactly(index.name);
    }
}
