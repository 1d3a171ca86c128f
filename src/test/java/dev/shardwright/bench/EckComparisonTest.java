package dev.shardwright.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.bench.Turns.Idle;
import dev.shardwright.bench.Turns.Period;
import dev.shardwright.bench.Turns.Restart;
import dev.shardwright.bench.Turns.Turn;
import dev.shardwright.bench.eck.EckFigures;
import dev.shardwright.bench.eck.EckFigures.Run;
import dev.shardwright.bench.eck.EckProgram;
import dev.shardwright.e2e.harness.clients.Requests;
import dev.shardwright.fakes.ExecutableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@DisplayName("The benchmark against ECK")
class EckComparisonTest {
    private static final Period CREATION = new Period(Instant.ofEpochSecond(0), Instant.ofEpochSecond(10));
    private static final Period IDLE = new Period(Instant.ofEpochSecond(100), Instant.ofEpochSecond(200));

    /** All times are these seconds. */
    private static Run run(double seconds, int failed, Integer... secondsOfWrites) {
        Restart restart = new Restart(seconds, 1, true, 100, failed);
        List<Requests.Request> writes = Stream.of(secondsOfWrites)
                .map(at -> new Requests.Request(Instant.ofEpochSecond(at), "create", "pods", "a", "a", 201, "", false))
                .toList();
        return new Run(new Turn(seconds, CREATION, restart, restart), new Idle(1, 100, IDLE), new Requests(writes));
    }

    private static Report.Part part(List<Run> ours, List<Run> eck, int pairs) {
        return new Report.Part("eck", "title", "2026-01-01", "machine", 1L, EckFigures.of(ours, eck, pairs));
    }

    @Test
    @DisplayName("a ratio is one of medians, and failed requests are added up")
    void figuresAreCompared() {
        Report.Part part =
                part(List.of(run(10, 0), run(90, 1), run(12, 0)), List.of(run(25, 2), run(24, 0), run(26, 3)), 3);

        assertThat(part.line("no-delay-ratio").orElseThrow())
                .returns("0.48", Line::shown)
                .returns(true, Line::met);
        assertThat(part.line("defaults-ratio"))
                .as("a ratio of different stop delays")
                .isEmpty();
        assertThat(part.line("defaults-failed").orElseThrow())
                .returns("1", Line::shown)
                .returns(null, Line::met);
        assertThat(part.line("defaults-failed-eck").orElseThrow())
                .returns("5", Line::shown)
                .returns(null, Line::met);
    }

    @Test
    @DisplayName("writes count only in their period")
    void writesAreCountedByPeriod() {
        Report.Part part = part(List.of(run(10, 0, 1, 2, 50, 150)), List.of(run(20, 0, 1, 2, 3, 4, 60)), 1);

        assertThat(Table.forUsers(new Report(List.of(part)))).contains("for a new cluster | 2 | 4 | 0.5 |");
        assertThat(part.line("idle-writes").orElseThrow())
                .returns("1", Line::shown)
                .returns(false, Line::met);
    }

    @Test
    @DisplayName("a run that ended early says so, and has every line that the pages show")
    void incompleteRunIsMarked() {
        Report.Part part = part(List.of(run(10, 0, 1)), List.of(run(20, 0, 1)), 5);
        Report report = new Report(List.of(part));

        assertThat(Table.all(report)).contains("| pairs of runs | 1 **not met** | 5 |");
        assertThat(Stream.of(Headline.OF_README, Headline.BESIDE_ECK).flatMap(List::stream))
                .filteredOn(headline -> headline.section().equals("eck"))
                .isNotEmpty()
                .allSatisfy(headline -> assertThat(headline.in(report)).isPresent());
    }

    @Test
    @DisplayName("without a program there is no ECK, and a wrong path is an error")
    void programIsChecked(@TempDir Path folder) throws IOException {
        Path program = folder.resolve("elastic-operator");
        Map<String, String> environment = Map.of("BENCH_ECK", program.toString());

        assertThat(EckProgram.namedIn(Map.of())).isEmpty();
        assertThat(EckProgram.namedIn(Map.of("BENCH_ECK", ""))).isEmpty();
        assertThatThrownBy(() -> EckProgram.namedIn(environment)).hasMessageContaining("is not an executable file");

        ExecutableFile.write(program, "#!/bin/sh\necho 'elastic-operator version 3.6.0+1a2b'\n");
        assertThatThrownBy(() -> EckProgram.namedIn(environment)).hasMessageStartingWith("BENCH_ECK_CRDS:");

        Files.createFile(folder.resolve("crds.yaml"));
        assertThat(EckProgram.namedIn(environment).orElseThrow().version()).isEqualTo("3.6.0");
    }
}
