package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Console;
import java.nio.file.Path;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Measures the operator on the local Kubernetes. dev/bench starts it. The arguments are section names; without
 * arguments, all sections run. The exit code shows whether everything was measured, not whether the goals were met.
 */
final class Bench {
    private static final List<String> ORDER = List.of(
            "one",
            "changes",
            "trial",
            "zones",
            "shards",
            "content",
            "watching",
            "takeover",
            "preview",
            "mass-50",
            "mass-100",
            "mass-200",
            "mass-1000",
            "passes",
            "start");

    private Bench() {}

    /** Runs the sections in order. Stores the results of each section before the next one starts. */
    public static void main(String[] names) {
        List<Section> sections = (names.length == 0 ? ORDER.stream() : Stream.of(names))
                .map(Bench::section)
                .toList();
        Path file = Path.of(System.getProperty("bench.file", PublishedFiles.FIGURES.toString()));
        List<String> failed = new ArrayList<>();
        Report run = new Report(List.of());
        for (Section section : sections) {
            Console.print("\n== %s: %s".formatted(section.name(), section.title()));
            try {
                Report.Part part = measured(section, run);
                run = run.with(part, ORDER);
                if (!(section instanceof CompareSection)) {
                    store(part, file);
                }
                Console.print("\n" + Table.all(new Report(List.of(part))));
            } catch (RuntimeException | AssertionError e) {
                Console.print("section %s could not be measured: %s".formatted(section.name(), e));
                e.printStackTrace();
                failed.add(section.name());
            }
        }
        System.exit(failed.isEmpty() ? 0 : 1);
    }

    private static void store(Report.Part part, Path file) {
        Report report = Report.read(file).with(part, ORDER);
        report.write(file);
        if (file.equals(PublishedFiles.FIGURES)) {
            PublishedFiles.write(report);
        }
    }

    private static Report.Part measured(Section section, Report run) {
        List<Line> lines = section.measure();
        String day = LocalDate.now(Clock.systemUTC()).toString();
        Report.Part part = new Report.Part(section.name(), section.title(), day, Machine.inWords(), lines);
        return part.with(section.ratios(part, run));
    }

    private static Section section(String name) {
        return switch (name) {
            case "changes" -> new ChangesSection();
            case "trial" -> new TrialSection();
            case "zones" -> new ZonesSection();
            case "compare" -> new CompareSection();
            case "content" -> new ContentSection();
            case "one" -> new OneSection();
            case "passes" -> new PassesSection();
            case "preview" -> new PreviewSection();
            case "shards" -> new ShardsSection();
            case "start" -> new StartSection();
            case "watching" -> new WatchingSection();
            case "takeover" -> new TakeoverSection();
            default ->
                MassSection.clusters(name)
                        .<Section>map(MassSection::new)
                        .orElseThrow(() -> new IllegalArgumentException("no section " + name + ": there are "
                                + String.join(", ", ORDER) + ", compare, and mass-N for any N"));
        };
    }
}
