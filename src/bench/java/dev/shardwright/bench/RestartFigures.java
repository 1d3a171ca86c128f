package dev.shardwright.bench;

import dev.shardwright.bench.sections.RestartsSection;
import dev.shardwright.e2e.application.Style;
import dev.shardwright.e2e.application.Tally;
import dev.shardwright.e2e.application.Tally.Count;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The figures of {@link RestartsSection}, and their table for users. */
public final class RestartFigures {
    private static final String RESTARTS = "restarts";
    private static final String OF_ECK = "-eck";

    private static final List<Row> ROWS = List.of(
            new Row(Count.Searches, "searches", false),
            new Row(Count.WrongSearches, "wrong results with status 200", true),
            new Row(Count.FailedSearches, "failed searches", true),
            new Row(Count.Exports, "exports", false),
            new Row(Count.BrokenExports, "incomplete or failed exports", true),
            new Row(Count.Bulks, "bulk requests", false),
            new Row(Count.FailedBulks, "bulk requests with an error", true),
            new Row(Count.Documents, "documents", false),
            new Row(Count.LostDocuments, "documents that were confirmed and lost", true),
            new Row(Count.DoubledDocuments, "documents that were stored twice", true),
            new Row(Count.UnconfirmedDocuments, "documents that were stored despite an error", true),
            new Row(Count.Retries, "requests that the application repeated", false));

    private static final List<Count> WORK = List.of(Count.Searches, Count.Exports, Count.Bulks);
    private static final List<Count> FAULTS =
            List.of(Count.WrongSearches, Count.FailedSearches, Count.BrokenExports, Count.FailedBulks);

    private RestartFigures() {}

    /** What the application has seen in all restarts of one operator. */
    public record Run(int restarts, List<Tally> tallies) {}

    private record Row(Count count, String what, boolean isFault) {
        /** No search may be wrong, however the application is written. */
        boolean mustBeZero(Style style) {
            return isFault && (style == Style.Advised || count == Count.WrongSearches);
        }

        String id(Style style, String operator) {
            return style + "-" + count + operator;
        }
    }

    public static List<Line> ours(Run run, int planned) {
        Line restarts = Line.of(RESTARTS, "rolling restarts", run.restarts(), "", Goal.exactly(planned));
        return lines(restarts, run, "", Optional.of(Goal.exactly(0)));
    }

    public static List<Line> ofEck(Run run) {
        Line restarts = Line.of(RESTARTS + OF_ECK, "rolling restarts of ECK", run.restarts(), "");
        return lines(restarts, run, OF_ECK, Optional.empty());
    }

    private static List<Line> lines(Line restarts, Run run, String operator, Optional<Goal> ofFaults) {
        List<Line> lines = new ArrayList<>(List.of(restarts));
        for (Tally tally : run.tallies()) {
            for (Row row : ROWS) {
                lines.add(Line.of(
                        row.id(tally.style(), operator),
                        column(tally.style(), operator) + ": " + row.what(),
                        tally.of(row.count()),
                        "",
                        row.mustBeZero(tally.style()) ? ofFaults : Optional.empty()));
            }
            lines.add(sum(tally, operator, "all", "searches, exports and bulk requests", WORK));
            lines.add(sum(tally, operator, "faults", "wrong or failed ones among them", FAULTS));
        }
        return lines;
    }

    private static Line sum(Tally tally, String operator, String id, String what, List<Count> counts) {
        return Line.of(
                tally.style() + "-" + id + operator,
                column(tally.style(), operator) + ": " + what,
                counts.stream().mapToInt(tally::of).sum(),
                "");
    }

    private static String column(Style style, String operator) {
        return (operator.equals(OF_ECK) ? "ECK, " : "") + (style == Style.Advised ? "with" : "without") + " the advice";
    }

    /** One column for each style and each operator that was measured. */
    static String table(Report.Part part) {
        List<String> operators = part.line(RESTARTS + OF_ECK).isPresent() ? List.of("", OF_ECK) : List.of("");
        StringBuilder table = new StringBuilder()
                .append(row("[an application](applications.md) during restarts", operators, RestartFigures::column))
                .append(row("---", operators, (style, operator) -> "---"))
                .append(row(
                        "rolling restarts", operators, (style, operator) -> Table.shown(part, RESTARTS + operator)));
        for (Row row : ROWS) {
            table.append(row(row.what(), operators, (style, operator) -> Table.shown(part, row.id(style, operator))));
        }
        return table + "\n";
    }

    private static String row(String first, List<String> operators, BiFunction<Style, String, String> cell) {
        return operators.stream()
                .flatMap(operator -> Stream.of(Style.values()).map(style -> cell.apply(style, operator)))
                .collect(Collectors.joining(" | ", "| " + first + " | ", " |\n"));
    }
}
