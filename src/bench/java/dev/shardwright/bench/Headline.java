package dev.shardwright.bench;

import java.util.List;
import java.util.Optional;

/**
 * A figure that a page for users shows.
 *
 * @param line the id of its line in the section
 * @param what a description that needs no other row. It says whether the figure is a ratio, and what was simulated
 */
public record Headline(String section, String line, String what) {
    public static final String ECK = "eck";
    public static final String RESTARTS = "restarts";

    /** A row of the README. The description of each figure has a %s for its value. */
    record Summary(String what, List<Headline> figures) {}

    static final List<Summary> SUMMARIES = List.of(
            new Summary(
                    "recovery of three nodes with 2 GB, from `apply` to the first answer",
                    List.of(
                            new Headline("recovery", "seconds", "%s,"),
                            new Headline("recovery", "ratio", "or %s times an empty start and a restore by hand"))),
            new Summary(
                    "wrong or failed searches, exports and bulk requests",
                    List.of(
                            new Headline(RESTARTS, "restarts", "in %s rolling restarts:"),
                            new Headline(RESTARTS, "Advised-faults", "%s of"),
                            new Headline(RESTARTS, "Advised-all", "%s with [our advice](docs/applications.md),"),
                            new Headline(RESTARTS, "Plain-faults", "%s of"),
                            new Headline(RESTARTS, "Plain-all", "%s without it"))),
            new Summary(
                    "the same with ECK",
                    List.of(
                            new Headline(RESTARTS, "restarts-eck", "in %s rolling restarts:"),
                            new Headline(RESTARTS, "Advised-faults-eck", "%s of"),
                            new Headline(RESTARTS, "Advised-all-eck", "%s with the advice,"),
                            new Headline(RESTARTS, "Plain-faults-eck", "%s of"),
                            new Headline(RESTARTS, "Plain-all-eck", "%s without it"))),
            new Summary(
                    "memory of the idle operator with one cluster",
                    List.of(new Headline(ECK, "memory", "%s,"), new Headline(ECK, "memory-eck", "against ECK's %s"))),
            new Summary(
                    "its memory with many clusters",
                    List.of(
                            new Headline("fleet-100", "memory", "%s with 100 simulated clusters,"),
                            new Headline("fleet-1000", "memory", "and %s with 1,000"))));

    /** The figures that the README must have. The restarts can be measured without ECK, and its row is then left out. */
    static final List<Headline> OF_README = SUMMARIES.stream()
            .flatMap(row -> row.figures().stream())
            .filter(figure ->
                    !(figure.section().equals(RESTARTS) && figure.line().endsWith("-eck")))
            .toList();

    /** Each of these has a second line for ECK, and most have a third one for the ratio. */
    static final List<Headline> BESIDE_ECK = List.of(
            new Headline(ECK, "green", "`kubectl apply` to green"),
            new Headline(ECK, "writes", "writes to the API server for a new cluster"),
            new Headline(
                    ECK,
                    "defaults",
                    "rolling restart for a changed pod template, with the default stop delays of 15 s and 50 s"),
            new Headline(ECK, "defaults-failed", "failed requests of a client without retries in all these restarts"),
            new Headline(ECK, "no-delay", "requested rolling restart, both without a stop delay"),
            new Headline(ECK, "no-delay-failed", "failed requests in all restarts without a stop delay"),
            new Headline(ECK, "idle-cpu", "CPU time of the operator in two idle minutes"),
            new Headline(ECK, "memory", "memory of the idle operator"));

    Optional<Line> in(Report report) {
        return report.part(section).flatMap(part -> part.line(line));
    }
}
