package dev.shardwright.times;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ClassTimesTest {
    private final ClassTimes times = new ClassTimes();

    @Test
    void classesShareOnlyWhatIsUsedWhileTheyRun() {
        times.started("A", ofSeconds(0));
        times.started("B", ofSeconds(2));
        times.addOwn("B", ofSeconds(10));
        times.finished("A", ofSeconds(8));
        times.finished("B", ofSeconds(9));

        assertThat(times.table().stream().skip(1))
                .containsExactly("    14.0    10.0     4.0  B", "     5.0     0.0     5.0  A");
    }

    @Test
    void aReadingThatIsTooLowCountsNothingTwice() {
        times.started("A", ofSeconds(0));
        times.finished("A", ofSeconds(5));
        times.started("B", ofSeconds(3));
        times.finished("B", ofSeconds(6));

        assertThat(times.table().stream().skip(1))
                .containsExactly("     5.0     0.0     5.0  A", "     1.0     0.0     1.0  B");
    }
}
