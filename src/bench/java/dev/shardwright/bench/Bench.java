package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Console;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Measures the operator on the local Kubernetes. dev/bench starts it. The arguments are section names. The exit code
 * shows whether everything was measured, not whether the goals were met.
 */
final class Bench {
    /** With this exit code, nothing was started, and dev/bench leaves a running Kubernetes alone. */
    private static final int WRONG_USE = 2;

    private final Path file = Path.of(System.getProperty("bench.file", PublishedFiles.FIGURES.toString()));
    private final List<String> skipped = new ArrayList<>();
    private final List<String> failed = new ArrayList<>();
    private Report thisRun = new Report(List.of());

    private Bench() {}

    /** Runs the sections in order. Stores the results of each section before the next one starts. */
    public static void main(String[] names) {
        // The script builds classes and images before this process starts, and that time counts too.
        Instant began =
                Instant.ofEpochSecond(Long.getLong("bench.began", Instant.now().getEpochSecond()));
        List<Section> sections;
        try {
            sections = Sections.select(List.of(names));
            sections.forEach(Section::checkSettings);
        } catch (IllegalArgumentException e) {
            Console.print(e.getMessage());
            System.exit(WRONG_USE);
            return;
        }
        Bench bench = new Bench();
        sections.forEach(bench::run);
        bench.finish(Duration.between(began, Instant.now()), names.length == 0);
        System.exit(bench.failed.isEmpty() ? 0 : 1);
    }

    private void run(Section section) {
        Console.print("\n== %s: %s".formatted(section.name(), section.title()));
        Optional<String> obstacle = section.whySkipped();
        if (obstacle.isPresent()) {
            Console.print("section %s is skipped, and keeps its figures: %s".formatted(section.name(), obstacle.get()));
            skipped.add(section.name());
            return;
        }
        Instant began = Instant.now();
        try {
            measure(section, began);
        } catch (RuntimeException | AssertionError e) {
            Console.print("section %s has failed: %s".formatted(section.name(), e));
            e.printStackTrace();
            failed.add(section.name());
            Installation.discard();
        }
    }

    private void measure(Section section, Instant began) {
        try {
            record(section, section.measure(), began);
        } catch (Section.IncompleteException e) {
            record(section, e.lines(), began);
            throw e;
        }
    }

    private void record(Section section, List<Line> lines, Instant began) {
        Report.Part own = new Report.Part(
                section.name(),
                section.title(),
                today(),
                Machine.inWords() + ", " + section.programs(),
                Duration.between(began, Instant.now()).toSeconds(),
                lines);
        Report.Part part = own.with(section.ratios(own, thisRun));
        thisRun = thisRun.with(part, Sections.names());
        Console.print("\n" + Table.all(new Report(List.of(part))));
        store(Report.read(file).with(part, Sections.names()));
    }

    private void finish(Duration time, boolean ofAllSections) {
        Console.print("\nThe run took %s.%s%s"
                .formatted(Table.minutes(time.toSeconds()), listed("Skipped", skipped), listed("Failed", failed)));
        if (ofAllSections && skipped.isEmpty() && failed.isEmpty()) {
            store(Report.read(file).with(new Report.FullRun(today(), time.toSeconds())));
        }
    }

    private static String listed(String what, List<String> sections) {
        return sections.isEmpty() ? "" : " %s: %s.".formatted(what, String.join(", ", sections));
    }

    private void store(Report report) {
        report.write(file);
        if (file.equals(PublishedFiles.FIGURES)) {
            PublishedFiles.write(report);
        }
    }

    private static String today() {
        return LocalDate.now(Clock.systemUTC()).toString();
    }
}
