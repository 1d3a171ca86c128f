package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Weekly, daily and monthly indices with one prefix, as after a change from one period to another. */
class MixedNamesTest {
    private final LifecycleWorld world = new LifecycleWorld("""
            clusterRef: {name: es}
            indices: ["app-*"]
            age: {pattern: xxxx.ww}
            rules: {optimizeAfter: 1d, closeAfter: 30d, deleteAfter: 40d}
            allowDeletionWithoutSnapshot: true
            """);

    @Test
    void aDayIsNotTakenForAWeek() {
        world.add("app-2026.04.26", 1);
        world.add("app-2026.04", 1);

        world.runFor(Duration.ofHours(1));

        assertThat(world.cluster.indices).containsOnlyKeys("app-2026.04.26");
        assertThat(world.next()).isEmpty();
        assertThat(world.kept("app-2026.04.26")).startsWith("DateUnknown").contains("xxxx.ww");
        assertThat(world.ready()).endsWith("have no known age, see status.kept: app-2026.04.26");
    }

    /** All three are created in May. */
    @Test
    void aMonthIsNotTakenForAWeek() {
        world.add("app-2026.05", 1);
        world.add("app-2025.05", 1);
        world.add("app-2026.06", 1);

        world.runFor(Duration.ofHours(1));

        assertThat(world.cluster.indices).containsOnlyKeys("app-2026.05");
        assertThat(world.kept("app-2026.05")).startsWith("DateUnknown");
    }

    @Test
    void theFirstWeekIsAWeekIfItsIndexIsCreatedInIt() {
        world.clock.advance(Duration.ofDays(249)); // 5 January 2027
        world.add("app-2027.01", 1);

        world.runFor(Duration.ofHours(1));

        assertThat(world.next()).contains("Delete app-2027.01 2027-02-20T00:00:00Z");
    }
}
