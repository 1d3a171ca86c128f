package dev.shardwright.bench;

import dev.shardwright.e2e.harness.AuditLog;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.TestNamespace;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * This operator and that of another checkout do the same work at the same time, each in its own namespace. The speed of a
 * shared machine can change by a factor of two within minutes, so figures of two runs cannot be compared.
 */
final class CompareSection implements Section {
    private static final int CREATED = 50;
    private static final int SIMULATED = 10;
    private static final Goal GOAL = Goal.atMost(1.05);

    private final List<Line> lines = new ArrayList<>();

    /** One of the two operators. */
    private record Version(int number, Path checkout, TestNamespace namespace) {
        HostOperator start(String... moreOptions) {
            List<String> options = new ArrayList<>(List.of("@" + checkout.resolve("src/main/docker/jvm.options")));
            options.add("-XX:MaxRAM=512m"); // the limit of its container
            options.addAll(List.of(moreOptions));
            return HostOperator.start(
                    checkout,
                    number,
                    options,
                    Map.of("POD_NAMESPACE", namespace.name(), "QUARKUS_OPERATOR_SDK_NAMESPACES", namespace.name()));
        }
    }

    private record Result(String what, double value) {}

    @Override
    public String name() {
        return "compare";
    }

    @Override
    public String title() {
        return "This operator / that of " + other();
    }

    private static Path other() {
        String other = System.getProperty("bench.other");
        if (other == null) {
            throw new IllegalArgumentException("set BENCH_OPTS=-Dbench.other=DIRECTORY, and run make jar there");
        }
        return Path.of(other);
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.withoutElasticsearch()) {
            installation.operator().scale(0);
            compare(installation, "start", CompareSection::starts);
            compare(installation, "reconciles", CompareSection::reconciles);
            compare(installation, "mass", version -> creations(version, installation.audit()));
            return List.copyOf(lines);
        }
    }

    /** Runs a measurement for both versions at the same time, and adds a line for each of its results. */
    private void compare(Installation installation, String name, Function<Version, List<Result>> measurement) {
        Version ours = new Version(0, Path.of(""), installation.namespace(name));
        Version other = new Version(1, other(), installation.namespace(name));
        try (var thread = Executors.newSingleThreadExecutor()) {
            var running = CompletableFuture.supplyAsync(() -> measurement.apply(other), thread);
            List<Result> results = measurement.apply(ours);
            Map<String, Double> others = running.join().stream().collect(Collectors.toMap(Result::what, Result::value));
            for (Result result : results) {
                double before = others.get(result.what());
                String what = "%s: %s / %s".formatted(result.what(), Figure.text(result.value()), Figure.text(before));
                lines.add(Line.of("ratio-" + lines.size(), what, result.value() / before, "", GOAL));
            }
        }
    }

    private static List<Result> starts(Version version) {
        List<Double> cpu = new ArrayList<>();
        while (true) {
            try (HostOperator operator = version.start().awaitReady()) {
                cpu.add(operator.process().cpu());
                if (cpu.size() == BenchSetting.STARTS.number()) {
                    Pause.of("without clusters", BenchSetting.REST.seconds());
                    return List.of(
                            new Result("start: CPU until ready, s", Figures.median(cpu)),
                            new Result(
                                    "start: resident memory, MB",
                                    operator.process().memory()));
                }
            }
        }
    }

    private static List<Result> reconciles(Version version) {
        Path recording = Path.of("target", "reconciles-" + version.namespace().name());
        try (HostOperator operator =
                        version.start(ReconcileRecording.options(recording)).awaitReady();
                SimulatedClusters clusters = new SimulatedClusters(version.namespace(), version.number() * SIMULATED);
                ReconcileRecording reconciles = ReconcileRecording.in(recording)) {
            clusters.grow(SIMULATED);
            try (PodChanges changes = PodChanges.oneAtATime(clusters)) {
                Pause.of("warm-up of the JIT compiler", BenchSetting.ROUND.seconds());
                int changesBefore = changes.made();
                double cpuBefore = operator.process().cpu();
                double reconcileCpuBefore = operator.process().cpu(reconciles.threads());
                Instant from = Instant.now();
                Pause.of("reconciles", BenchSetting.ROUND.seconds().multipliedBy(2));
                double cpu = (operator.process().cpu() - cpuBefore) * 1000 / (changes.made() - changesBefore);
                double reconcileCpu = operator.process().cpu(reconciles.threads()) - reconcileCpuBefore;
                List<Double> times = reconciles.between(from, Instant.now(), cluster -> true);
                return List.of(
                        new Result("10 clusters: a reconcile, median, ms", Percentile.of(times, 0.5)),
                        new Result("10 clusters: a reconcile, 99th percentile, ms", Percentile.of(times, 0.99)),
                        new Result("10 clusters: CPU of a reconcile, ms", reconcileCpu * 1000 / times.size()),
                        new Result("10 clusters: CPU for a change of a pod, ms", cpu));
            }
        }
    }

    private static List<Result> creations(Version version, AuditLog audit) {
        try (HostOperator operator = version.start().awaitReady()) {
            OperatorProcess process = operator.process();
            Fleet fleet = Fleet.unschedulable(version.namespace(), CREATED);
            double before = process.cpu();
            Instant began = fleet.apply().began();
            double forStatefulSets = process.cpu() - before;
            fleet.awaitReported();
            Pause.of("idle", BenchSetting.REST.seconds());
            // The benchmark has the same user, and writes each resource once.
            double writes = audit.of("admin", began, Instant.now())
                            .in(version.namespace().name())
                            .writes()
                            .size()
                    - CREATED;
            return List.of(
                    new Result("50 new clusters: CPU until all StatefulSets exist, s", forStatefulSets),
                    new Result("50 new clusters: CPU until nothing is left to do, s", process.cpu() - before),
                    new Result("50 new clusters: writes a cluster", writes / CREATED),
                    new Result("50 new clusters: resident memory, MB", process.memory()));
        }
    }
}
