package dev.shardwright.cli.sizing;

import java.util.List;
import java.util.function.Function;

/** A plan for people. It has only ASCII characters, because not every terminal shows others. */
final class TextOutput {
    private TextOutput() {}

    static String of(PlanReport report) {
        int labels = width(report.figures(), Figure::label);
        int values = width(report.figures(), Figure::text);
        StringBuilder text = new StringBuilder("For " + report.purpose() + ":\n" + report.summary() + "\n\n");
        for (Figure figure : report.figures()) {
            text.append("  ")
                    .append(figure.label())
                    .append(" ".repeat(labels - figure.label().length() + 2))
                    .append(" ".repeat(values - figure.text().length()))
                    .append(figure.text())
                    .append("  = ")
                    .append(figure.formula())
                    .append('\n')
                    .append("      ")
                    .append(figure.reason())
                    .append('\n');
        }
        text.append('\n');
        report.notes().forEach(note -> text.append("Note: ").append(note).append('\n'));
        text.append("Settings of each index: ").append(report.indexSettings()).append('\n');
        report.advice().forEach(line -> text.append(line).append('\n'));
        return text.toString();
    }

    private static int width(List<Figure> figures, Function<Figure, String> column) {
        return figures.stream().map(column).mapToInt(String::length).max().orElse(0);
    }
}
