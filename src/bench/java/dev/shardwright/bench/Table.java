package dev.shardwright.bench;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The figures as Markdown tables, which are placed between two markers in a page. */
final class Table {
    private static final String BEGIN = "<!-- bench -->\n";
    private static final String END = "<!-- /bench -->";

    private record Headline(String section, String line, String what) {}

    /** The figures that matter most to users. */
    private static final List<Headline> MOST_IMPORTANT = List.of(
            new Headline("one", "ratio", "five nodes from `kubectl apply` to green, against the same pods by hand"),
            new Headline(
                    "changes",
                    "restart-ratio",
                    "rolling restart of five nodes, against a script without safety checks"),
            new Headline("zones", "ratio", "restart of 12 data nodes zone by zone, against one node at a time"),
            new Headline("shards", "restart-cpu", "50,000 shard copies: CPU time of the operator to restart 23 nodes"),
            new Headline("one", "memory", "one cluster: memory of the operator"),
            new Headline("mass-1000", "memory-idle", "1,000 clusters: memory of the operator"),
            new Headline("start", "handover", "the operator's pod is deleted: until the next one leads"));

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
        return "| what | figure |\n|---|---|\n"
                + MOST_IMPORTANT.stream()
                        .flatMap(m -> report.part(m.section()).flatMap(part -> part.line(m.line())).stream()
                                .map(line -> "| %s | %s |\n".formatted(m.what(), line.shown())))
                        .collect(Collectors.joining());
    }

    /** One table for all sections, followed by the dates and machines of the measurements. */
    static String all(Report report) {
        return "| what | figure | goal |\n|---|---|---|\n"
                + report.parts().stream().map(Table::rows).collect(Collectors.joining())
                + "\n"
                + machines(report);
    }

    private static String rows(Report.Part part) {
        return "| **" + part.title() + "** | | |\n"
                + part.lines().stream().map(Table::row).collect(Collectors.joining());
    }

    private static String row(Line line) {
        String missed = Boolean.FALSE.equals(line.met()) ? " **not met**" : "";
        return "| %s | %s%s | %s |\n".formatted(line.what(), line.shown(), missed, or(line.goal()));
    }

    private static String or(String text) {
        return Optional.ofNullable(text).orElse("");
    }

    private static String machines(Report report) {
        List<String> descriptions = report.parts().stream()
                .map(part -> part.date() + ", " + part.machine())
                .distinct()
                .toList();
        return descriptions.stream()
                .map(machine -> "%s (%s).\n"
                        .formatted(
                                machine,
                                report.parts().stream()
                                        .filter(p -> machine.equals(p.date() + ", " + p.machine()))
                                        .map(p -> "`" + p.section() + "`")
                                        .collect(Collectors.joining(", "))))
                .collect(Collectors.joining("\n"));
    }
}
