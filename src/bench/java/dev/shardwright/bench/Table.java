package dev.shardwright.bench;

import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The figures as Markdown tables, which are placed between two markers in a page. */
final class Table {
    private static final String BEGIN = "<!-- bench -->\n";
    private static final String END = "<!-- /bench -->";
    private static final String TWO_COLUMNS = "| what | figure |\n|---|---|\n";
    private static final String WITH_GOALS = "| what | figure | goal |\n|---|---|---|\n";

    /** The sections that the manual shows. The page of the benchmark has all others. */
    private static final Set<String> FOR_USERS =
            Set.of(Headline.ECK, Headline.RESTARTS, "fleet-100", "fleet-1000", "recovery", "standby", "switch");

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

    /** The sections for users, followed by the machines of the measurements. */
    static String forUsers(Report report) {
        Report shown = report.only(FOR_USERS::contains);
        String restarts =
                report.part(Headline.RESTARTS).map(RestartFigures::table).orElse("");
        String others = shown.only(section -> !section.equals(Headline.RESTARTS)).parts().stream()
                .map(part -> rows(part, line -> !isBesideEck(part, line)))
                .collect(Collectors.joining());
        return againstEck(report) + restarts + WITH_GOALS + others + "\n"
                + machines(shown, Report.Part::machine, Table::name);
    }

    /** The sections that the manual does not show. */
    static String forDevelopers(Report report) {
        return all(report.only(section -> !FOR_USERS.contains(section)));
    }

    /** All figures and their goals, followed by the dates, machines and durations of the measurements. */
    static String all(Report report) {
        String fullRun = report.fullRun() == null
                ? ""
                : "\nThe last run of all default sections took %s, on %s.\n"
                        .formatted(
                                minutes(report.fullRun().seconds()),
                                report.fullRun().date());
        return WITH_GOALS
                + report.parts().stream().map(part -> rows(part, line -> true)).collect(Collectors.joining())
                + "\n"
                + machines(report, part -> part.date() + ", " + part.machine(), Table::nameAndDuration)
                + fullRun;
    }

    static String minutes(long seconds) {
        return Figure.twoDigits(Figure.rounded(seconds / 60.0)) + " min";
    }

    private static boolean isBesideEck(Report.Part part, Line line) {
        String id = line.id().replaceFirst("-(eck|ratio)$", "");
        return Headline.BESIDE_ECK.stream()
                .anyMatch(row ->
                        row.section().equals(part.section()) && row.line().equals(id));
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
        return part.line(id).map(Table::judged).orElse("");
    }

    private static String judged(Line line) {
        return line.shown() + (Boolean.FALSE.equals(line.met()) ? " **not met**" : "");
    }

    private static String rows(Report.Part part, Predicate<Line> isShown) {
        return "| **" + part.title() + "** | | |\n"
                + part.lines().stream().filter(isShown).map(Table::row).collect(Collectors.joining());
    }

    private static String row(Line line) {
        return "| %s | %s | %s |\n".formatted(line.what(), judged(line), line.goal() == null ? "" : line.goal());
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
