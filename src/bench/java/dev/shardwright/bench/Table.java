package dev.shardwright.bench;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The figures as Markdown tables, which are placed between two markers in a page. */
final class Table {
    private static final String BEGIN = "<!-- bench -->\n";
    private static final String END = "<!-- /bench -->";
    private static final String TWO_COLUMNS = "| what | figure |\n|---|---|\n";

    private Table() {}

    /** Returns the page with this text in place of the earlier figures. */
    static String into(String page, String figures) {
        int from = page.indexOf(BEGIN);
        int to = page.indexOf(END);
        if (from < 0 || to < from) {
            throw new IllegalArgumentException("the page has no place for figures: " + BEGIN.strip() + " and " + END);
        }
        return page.substring(0, from + BEGIN.length()) + figures + page.substring(to);
    }

    /** The most important figures. */
    static String most(Report report) {
        StringBuilder table = new StringBuilder(TWO_COLUMNS);
        for (Headline.Summary row : Headline.SUMMARIES) {
            String figures = row.figures().stream()
                    .flatMap(figure ->
                            figure.in(report).map(line -> figure.what().formatted(line.shown())).stream())
                    .collect(Collectors.joining(" "));
            if (!figures.isEmpty()) {
                table.append("| %s | %s |\n".formatted(row.what(), figures));
            }
        }
        return table.toString();
    }

    /** The figures for users, followed by the machines of the measurements. */
    static String forUsers(Report report) {
        String restarts =
                report.part(Headline.RESTARTS).map(RestartFigures::table).orElse("");
        return againstEck(report) + restarts + headlines(report) + "\n"
                + machines(report, Report.Part::machine, Table::name);
    }

    /** All figures and their goals, followed by the dates, machines and durations of the measurements. */
    static String all(Report report) {
        String fullRun = report.fullRun() == null
                ? ""
                : "\nThe last run of all default sections took %s, on %s.\n"
                        .formatted(
                                minutes(report.fullRun().seconds()),
                                report.fullRun().date());
        return "| what | figure | goal |\n|---|---|---|\n"
                + report.parts().stream().map(Table::rows).collect(Collectors.joining())
                + "\n"
                + machines(report, part -> part.date() + ", " + part.machine(), Table::nameAndDuration)
                + fullRun;
    }

    static String minutes(long seconds) {
        return Figure.twoDigits(Figure.rounded(seconds / 60.0)) + " min";
    }

    private static String headlines(Report report) {
        StringBuilder table = new StringBuilder(TWO_COLUMNS);
        for (Headline headline : Headline.OF_MANUAL) {
            headline.in(report)
                    .ifPresent(line -> table.append("| %s | %s |\n".formatted(headline.what(), line.shown())));
        }
        return table.toString();
    }

    private static String againstEck(Report report) {
        Optional<Report.Part> part = report.part(Headline.ECK);
        if (part.isEmpty()) {
            return "";
        }
        StringBuilder table = new StringBuilder("| three nodes | Shardwright | ECK | ratio |\n|---|---|---|---|\n");
        for (Headline row : Headline.BESIDE_ECK) {
            table.append("| %s | %s | %s | %s |\n"
                    .formatted(
                            row.what(),
                            shown(part.get(), row.line()),
                            shown(part.get(), row.line() + "-eck"),
                            shown(part.get(), row.line() + "-ratio")));
        }
        return table + "\n";
    }

    static String shown(Report.Part part, String id) {
        return part.line(id).map(Line::shown).orElse("");
    }

    private static String rows(Report.Part part) {
        return "| **" + part.title() + "** | | |\n"
                + part.lines().stream().map(Table::row).collect(Collectors.joining());
    }

    private static String row(Line line) {
        String missed = Boolean.FALSE.equals(line.met()) ? " **not met**" : "";
        return "| %s | %s%s | %s |\n"
                .formatted(line.what(), line.shown(), missed, line.goal() == null ? "" : line.goal());
    }

    private static String name(Report.Part part) {
        return "`" + part.section() + "`";
    }

    private static String nameAndDuration(Report.Part part) {
        return name(part) + (part.seconds() == null ? "" : " in " + minutes(part.seconds()));
    }

    private static String machines(
            Report report, Function<Report.Part, String> machineOf, Function<Report.Part, String> section) {
        return report.parts().stream()
                .collect(Collectors.groupingBy(
                        machineOf, LinkedHashMap::new, Collectors.mapping(section, Collectors.joining(", "))))
                .entrySet()
                .stream()
                .map(machine -> "%s (%s).\n".formatted(machine.getKey(), machine.getValue()))
                .collect(Collectors.joining("\n"));
    }
}
