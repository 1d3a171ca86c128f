package dev.shardwright.simulation.year;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.simulation.NoOperatorLog;
import dev.shardwright.times.SuiteShare;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A year of each of the {@link Usages}. {@code -Dyear.usage=SLM} runs those whose name has this text. */
@Tag("simulation")
@Execution(ExecutionMode.CONCURRENT)
@ExtendWith(NoOperatorLog.class)
class YearSimulationTest {
    /** Both are Tuesdays, so that a cluster which hibernates at weekends runs for the next three nights. */
    private static final Instant AFTER_A_YEAR = Year.time(368, "15:00");

    private static final Instant AFTER_SOME_WEEKS = Year.time(53, "15:00");

    static Stream<Usage> usages() {
        String wanted = System.getProperty("year.usage");
        return wanted == null
                ? SuiteShare.oneIn(21, Usages.all()).stream()
                : Usages.all().stream().filter(usage -> usage.name().contains(wanted));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("usages")
    void anOrdinaryYearIsCalmAndAnAccidentIsReported(Usage usage) {
        List<String> findings = new ArrayList<>(endWith(usage.accident(), yearUntil(AFTER_A_YEAR, usage)));
        if (SuiteShare.ALL) {
            for (Accident accident : Accident.values()) {
                Year year = yearUntil(AFTER_SOME_WEEKS, usage);
                if (!year.schedules.isEmpty() || accident == Accident.NEWEST_UNREADABLE) {
                    findings.addAll(endWith(accident, year));
                }
            }
        }
        assertThat(findings)
                .withFailMessage(() -> usage + ":\n- " + String.join("\n- ", findings))
                .isEmpty();
    }

    private static Year yearUntil(Instant end, Usage usage) {
        Year year = new Year(usage);
        year.liveUntil(end);
        return year;
    }

    private static List<String> endWith(Accident accident, Year year) {
        new AccidentDays(year).live(accident);
        return year.findings.lines();
    }
}
