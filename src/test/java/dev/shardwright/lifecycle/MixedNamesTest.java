package dev.shardwright.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
        world.add("app-2025.44", 1);

        world.runFor(Duration.ofHours(1));

        assertThat(world.cluster.indices).containsOnlyKeys("app-2026.04.26");
        assertThat(world.next()).isEmpty();
        assertThat(world.kept("app-2026.04.26"))
                .startsWith("DateUnknown")
                .contains("xxxx.ww", "spec.age.pattern")
                .doesNotContain("rolled over");
        assertThat(world.ready()).endsWith("have no known age, see status.kept: app-2026.04.26");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # Months: created on time, by a writer in UTC+1, in advance, and by a later reindex.
            app-2027.01 | 2027-01-01T00:00:00Z | 2027-02-01
            app-2027.05 | 2027-05-01T00:00:00Z | 2027-06-01
            app-2027.01 | 2026-12-31T23:00:00Z | 2027-02-01
            app-2026.12 | 2026-11-30T23:00:00Z | 2027-01-01
            app-2027.12 | 2027-01-01T00:00:00Z | 2028-01-01
            app-2026.11 | 2026-12-01T08:00:00Z | 2026-12-01
            # Weeks: created on Monday, by a writer in UTC+13, on Sunday, and by a later reindex.
            app-2027.02 | 2027-01-11T00:00:00Z | 2027-01-18
            app-2027.12 | 2027-03-21T11:00:00Z | 2027-03-29
            app-2027.12 | 2027-03-28T23:59:59Z | 2027-03-29
            app-2027.13 | 2027-04-20T00:00:00Z | 2027-04-05
            # The first week is in its month, so its creation proves nothing.
            app-2027.01 | 2027-01-05T00:00:00Z | 2027-02-01
            """)
    void aNameThatCanBeAMonthCountsFromTheEndOfThatMonth(String name, Instant created, LocalDate end) {
        world.clock.advance(Duration.between(world.clock.instant(), created));
        world.add(name, 1);

        world.runFor(Duration.ofHours(1));

        assertThat(world.next()).contains("Delete " + name + " " + end.plusDays(40) + "T00:00:00Z");
    }

    @Test
    void oldWeeksAreDeletedAlsoIfTheirIndicesWereCreatedLater() {
        world.add("app-2025.05", 1);
        world.add("app-2025.12", 1);
        world.add("app-2026.02", 1);

        world.runFor(Duration.ofHours(1));

        assertThat(world.cluster.indices).isEmpty();
    }
}
