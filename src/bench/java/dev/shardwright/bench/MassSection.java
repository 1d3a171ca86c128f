package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Requests;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Measures the cost of many clusters with unschedulable pods: when they are created, and when they are idle. */
final class MassSection implements Section {
    private static final String PREFIX = "mass-";
    private static final Duration TIMEOUT = Duration.ofMinutes(30);

    private final int clusters;
    private final Targets targets;
    private final List<Line> lines = new ArrayList<>();

    MassSection(int clusters) {
        this.clusters = clusters;
        this.targets = Targets.of(clusters);
    }

    /** The number of clusters of a section called mass-N; empty for any other. */
    static Optional<Integer> clusters(String section) {
        return section.matches(PREFIX + "[1-9][0-9]{0,4}")
                ? Optional.of(Integer.parseInt(section.substring(PREFIX.length())))
                : Optional.empty();
    }

    @Override
    public String name() {
        return PREFIX + clusters;
    }

    @Override
    public String title() {
        return clusters + " clusters, 3 masters + 2 data each, unschedulable";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.withoutElasticsearch()) {
            Fleet fleet = Fleet.unschedulable(installation.namespace("mass"), clusters);
            formation(installation, fleet);
            idle(installation);
            if (clusters >= BenchSetting.LARGE.number()) {
                lines.addAll(Restart.measure(installation, clusters));
                lines.addAll(RandomEdits.measure(installation, fleet));
            }
            return List.copyOf(lines);
        }
    }

    private void formation(Installation installation, Fleet fleet) {
        OperatorProcess process = installation.process();
        double before = process.cpu();
        Fleet.ApplyTimes made = fleet.apply();
        double cpuSets = process.cpu() - before;
        Console.print("  all StatefulSets after %.1f s, %.1f CPU s".formatted(made.seconds(), cpuSets));
        fleet.awaitPods();
        Instant settled = settled(installation, fleet);
        double cpuSettled = process.cpu() - before;
        Requests untilSets = installation.requests(made.began(), made.sets());
        Requests untilSettled = installation.requests(made.began(), Instant.now());
        double writes = (double) untilSets.writes().size() / clusters;
        lines.add(targets.secondsLine(made.seconds()));
        lines.add(
                targets.writesLine(writes).detail("requests a cluster: " + RequestSummary.byVerb(untilSets, clusters)));
        lines.add(targets.cpuLine(cpuSets));
        lines.add(Line.of(
                        "writes-settled",
                        "writes a cluster until nothing is left to do",
                        (double) untilSettled.writes().size() / clusters,
                        "")
                .detail("requests a cluster: " + RequestSummary.byVerb(untilSettled, clusters)));
        lines.add(Line.of(
                "reads-settled",
                "reads a cluster until then",
                (double) untilSettled.reads().size() / clusters,
                ""));
        lines.add(Line.of(
                "seconds-settled",
                "until then",
                Duration.between(made.began(), settled).toMillis() / 1000.0,
                "s"));
        lines.add(Line.of("cpu-settled", "CPU until then", cpuSettled, "s"));
        lines.add(Line.of("reconciled", "clusters reconciled", (double) fleet.reported(), "", Goal.exactly(clusters)));
        lines.add(targets.memoryLine("memory-settled", "resident memory then", process.memory()));
        lines.add(Line.of("memory-peak", "resident memory, peak", process.memoryPeak(), "MB"));
    }

    /** Waits until each cluster reports its unschedulable pods and the operator stops writing. Returns the time of the last write. */
    private Instant settled(Installation installation, Fleet fleet) {
        AtomicReference<Instant> last = new AtomicReference<>();
        Waiting.until("all clusters settled", TIMEOUT, () -> fleet.reported() + " of " + clusters, () -> {
            last.set(NoMoreWrites.await(installation));
            return fleet.reported() >= clusters;
        });
        return last.get();
    }

    private void idle(Installation installation) {
        OperatorProcess process = installation.process();
        double before = process.cpu();
        Instant from = Instant.now();
        Pause.of("idle", BenchSetting.IDLE.seconds());
        Instant to = Instant.now();
        double minutes = Duration.between(from, to).toMillis() / 60_000.0;
        lines.add(targets.idleLine((process.cpu() - before) / minutes));
        Requests made = installation.requests(from, to);
        lines.add(Line.of(
                        "idle-requests",
                        "requests in an idle minute",
                        (made.reads().size() + made.writes().size()) / minutes,
                        "")
                .detail(made.toString()));
        lines.add(targets.memoryLine("memory-idle", "resident memory after it", process.memory()));
    }

    @Override
    public List<Line> ratios(Report.Part own, Report earlier) {
        return earlier
                .part(PREFIX + clusters / TenTimes.FACTOR)
                .filter(tenth -> clusters % TenTimes.FACTOR == 0)
                .stream()
                .map(tenth -> TenTimes.line(
                        "CPU until nothing is left to do, against a tenth of the clusters", cpu(own), cpu(tenth)))
                .toList();
    }

    private static double cpu(Report.Part part) {
        return part.line("cpu-settled").orElseThrow().figure().doubleValue();
    }
}
