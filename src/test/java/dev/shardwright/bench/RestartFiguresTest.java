package dev.shardwright.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.bench.RestartFigures.Run;
import dev.shardwright.e2e.application.Style;
import dev.shardwright.e2e.application.Tally;
import dev.shardwright.e2e.application.Tally.Count;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RestartFiguresTest {
    private static final List<Line> OURS = RestartFigures.ours(run(10, 7, 1), 10);
    private static final List<Line> BOTH = Stream.concat(OURS.stream(), RestartFigures.ofEck(run(6, 4, 2)).stream())
            .toList();

    private static Run run(int restarts, int wrongIfPlain, int wrongIfAdvised) {
        return new Run(
                restarts,
                List.of(
                        new Tally(Style.Plain, Map.of(Count.WrongSearches, wrongIfPlain)),
                        new Tally(Style.Advised, Map.of(Count.WrongSearches, wrongIfAdvised, Count.Retries, 3))));
    }

    @Test
    void onlyOurWrongSearchesAndOurFaultsWithTheAdviceMissAGoal() {
        assertThat(BOTH)
                .filteredOn(line -> Boolean.FALSE.equals(line.met()))
                .extracting(Line::what)
                .containsExactly(
                        "without the advice: wrong results with status 200",
                        "with the advice: wrong results with status 200");
    }

    @Test
    void eckHasColumnsOnlyIfItWasMeasured() {
        assertThat(table(OURS))
                .contains("status 200 | 7 **not met** | 1 **not met** |\n")
                .doesNotContain("ECK");
        assertThat(table(BOTH))
                .contains("status 200 | 7 **not met** | 1 **not met** | 4 | 2 |\n", "restarts | 10 | 10 | 6 | 6 |\n");
    }

    @Test
    void readmeAddsUpTheFaultsOfEachStyle() {
        Tally plain = new Tally(
                Style.Plain,
                Map.of(Count.Searches, 50, Count.Exports, 4, Count.WrongSearches, 2, Count.BrokenExports, 1));
        Tally advised = new Tally(Style.Advised, Map.of(Count.Searches, 40, Count.Bulks, 9, Count.Retries, 3));
        List<Line> lines = RestartFigures.ours(new Run(10, List.of(plain, advised)), 10);

        assertThat(Table.most(new Report(List.of(part(lines))))).contains("0 of 49 with", "3 of 54 without");
    }

    @Test
    void readmeHasTheFaultsOfEckOnlyIfItWasMeasured() {
        assertThat(Table.most(new Report(List.of(part(BOTH)))))
                .contains("| the same with ECK | in 6 rolling restarts: 2 of 0 with the advice, 4 of 0 without it |");
        assertThat(Table.most(new Report(List.of(part(OURS))))).doesNotContain("ECK");
    }

    private static Report.Part part(List<Line> lines) {
        return new Report.Part("restarts", "title", "2026-01-01", "machine", 1L, lines);
    }

    private static String table(List<Line> lines) {
        return RestartFigures.table(part(lines));
    }
}
