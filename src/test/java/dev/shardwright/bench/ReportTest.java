package dev.shardwright.bench;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.bench.sections.WatchingSection;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** How the benchmark stores and shows its figures. */
@DisplayName("Benchmark report")
class ReportTest {
    private static final List<String> ORDER = List.of("one", "fleet-100");
    private static final String MACHINE = "2 cores, 8 GB, JDK 25, Kubernetes 1.34";

    private static Report.Part part(String section, String date, Line... lines) {
        return new Report.Part(section, "title of " + section, date, MACHINE, null, List.of(lines));
    }

    @Test
    @DisplayName("a part replaces the earlier part with the same name, and the others are kept")
    void partsAreReplacedOneByOne() {
        Report.Part one = part("one", "2026-01-01", Line.of("a", "a", 1, ""));
        Report.Part fleet = part("fleet-100", "2026-01-01", Line.of("b", "b", 2, ""));
        Report.Part newer = part("one", "2026-02-02", Line.of("a", "a", 3, ""));

        Report report =
                new Report(List.of()).with(fleet, ORDER).with(one, ORDER).with(newer, ORDER);

        assertThat(report.parts()).containsExactly(newer, fleet);
    }

    @Test
    @DisplayName("a report is the same after it is written and read")
    void writtenReportIsReadUnchanged(@TempDir Path folder) throws IOException {
        Report report = new Report(List.of(part(
                "one",
                "2026-01-01",
                Line.of("a", "a", 1.25, "s", Goal.atMost(2)).detail("runs: 1"),
                Line.of("b", "b", 0, ""))));
        Path file = folder.resolve("bench.json");

        report.write(file);

        assertThat(Report.read(file)).isEqualTo(report);
        assertThat(Report.read(folder.resolve("none.json")).parts()).isEmpty();
    }

    @Test
    @DisplayName("the table is placed between its markers, and shows missed goals")
    void tableIsPlacedBetweenItsMarkers() {
        Report report = new Report(List.of(part(
                "one",
                "2026-01-01",
                Line.of("a", "fast", 1, "s", Goal.atMost(2)),
                Line.of("b", "slow", 2.5, "s", Goal.atMost(2)))));

        String page = Table.into("before\n<!-- bench -->\nold\n<!-- /bench -->\nafter\n", Table.all(report));

        assertThat(page)
                .startsWith("before\n<!-- bench -->\n| what")
                .endsWith("<!-- /bench -->\nafter\n")
                .contains("| fast | 1 s | at most 2 |\n")
                .contains("| slow | 2.5 s **not met** | at most 2 |\n")
                .contains("2026-01-01, " + MACHINE + " (`one`).")
                .doesNotContain("old");
        assertThat(Table.into(page, Table.all(report))).isEqualTo(page);
        assertThatThrownBy(() -> Table.into("no marks", Table.all(report))).hasMessageContaining("<!-- bench -->");
    }

    @Test
    @DisplayName("the duration of a full run stays when a section is measured again")
    void durationsAreKept(@TempDir Path folder) {
        Report.Part part = new Report.Part("one", "title", "2026-02-02", MACHINE, 90L, List.of());
        Path file = folder.resolve("bench.json");
        new Report(List.of()).with(new Report.FullRun("2026-01-01", 4200)).write(file);

        assertThat(Table.all(Report.read(file).with(part, ORDER)))
                .contains("(`one` in 1.5 min)", "took 70 min, on 2026-01-01");
    }

    @Test
    @DisplayName("an unknown section is refused with the names that exist")
    void unknownSectionIsRefused() {
        assertThatThrownBy(() -> Sections.select(List.of("start", "mass-50")))
                .hasMessageContainingAll("no section mass-50", "eck, start", "watching");
    }

    @Test
    @DisplayName("long sections run only when they are named, and all run in a fixed order")
    void sectionsAreSelected() {
        assertThat(Sections.select(List.of()))
                .extracting(Section::name)
                .contains("eck")
                .doesNotContain("watching");
        assertThat(Sections.select(List.of("watching", "eck")))
                .extracting(Section::name)
                .containsExactly("eck", "watching");
    }

    @ParameterizedTest(name = "{0} is shown as {1}")
    @CsvSource({
        "0, 0",
        "0.7349, 0.735",
        "1.0, 1",
        "12.345, 12.3",
        "130, 130",
        "999.6, 1000",
        "1424.4, 1424",
        "0.00012345, 0.000123"
    })
    @DisplayName("stored figures have three significant digits")
    void figuresHaveThreeDigits(double figure, String shown) {
        assertThat(Figure.text(figure)).isEqualTo(shown);
    }

    @ParameterizedTest(name = "{0} {1} is shown as {2}")
    @CsvSource({"0.822, '', 0.82", "1.95, '', 2.0", "442, MB, 440 MB", "24.5, s, 25 s", "1779, '', 1779"})
    @DisplayName("pages show two digits, and exact counts")
    void pagesShowTwoDigits(double figure, String unit, String shown) {
        assertThat(Line.of("a", "a", figure, unit).shown()).isEqualTo(shown);
    }

    @Test
    @DisplayName("nodes that become faster are no gain of the operator, and the slowest search counts too")
    void watchingShowsDriftAndBothRatios() {
        List<Line> lines = WatchingSection.lines(
                new IdleNodes.Period(12, List.of(20.0)),
                new IdleNodes.Period(20, List.of(90.0)),
                new IdleNodes.Period(8, List.of(30.0)));
        Report report = new Report(List.of(part("watching", "2026-01-01").with(lines)));

        assertThat(Table.all(report)).contains("against the other, ratio | 1.5 **not met**");
        assertThat(Table.all(report)).contains("CPU, ratio | 1 |", "slowest search, ratio | 3 **not met**");
    }

    @Test
    @DisplayName("a figure is on one page, and the manual shows missed goals too")
    void eachFigureIsOnOnePage() {
        Report report = new Report(List.of(
                part("eck", "2026-01-01", Line.of("green-ratio", "ratio", 7, "", Goal.atMost(1))),
                part("recovery", "2026-01-01", Line.of("a", "for users", 1, "s")),
                part("one", "2026-01-01", Line.of("a", "for developers", 1, "s"))));

        assertThat(Table.forUsers(report))
                .containsOnlyOnce("| 7 **not met** |")
                .contains("for users")
                .doesNotContain("for developers");
        assertThat(Table.forDevelopers(report)).contains("for developers").doesNotContain("for users", "not met");
    }

    @Test
    @DisplayName("a goal is checked against the exact figure")
    void goalsUseTheExactFigure() {
        assertThat(Line.of("a", "a", 20.04, "", Goal.atMost(20)).met()).isFalse();
        assertThat(Line.of("a", "a", 20, "", Goal.atMost(20)).met()).isTrue();
        assertThat(Line.of("a", "a", 1, "", Goal.exactly(0)).met()).isFalse();
    }
}
