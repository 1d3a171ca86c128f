package dev.shardwright.bench;

import dev.shardwright.e2e.harness.AuditLog;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Space;
import dev.shardwright.e2e.harness.Waiting;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;

/**
 * This operator and that of another checkout do the same work at the same time, each in its own namespace. The speed of a
 * shared machine can change by a factor of two within minutes, so figures of two runs cannot be compared.
 */
final class CompareSection implements Section {
    private static final int CREATED = 50;
    private static final int SIMULATED = 10;
    private static final int TOUCHES_A_SECOND = 2;
    private static final Goal GOAL = Goal.atMost(1.05);

    private final List<Line> lines = new ArrayList<>();

    /** One of the two operators. */
    private record Side(int number, Path checkout, Space space) {
        HostOperator start(String... moreOptions) {
            List<String> options = new ArrayList<>(List.of("@" + checkout.resolve("src/main/docker/jvm.options")));
            options.add("-XX:MaxRAM=512m"); // the limit of its container
            options.addAll(List.of(moreOptions));
            return HostOperator.start(
                    checkout,
                    number,
                    options,
                    Map.of("POD_NAMESPACE", space.name(), "QUARKUS_OPERATOR_SDK_NAMESPACES", space.name()));
        }
    }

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
        try (Installation installation = Installation.fresh()) {
            installation.operator().scale(0);
            add(
                    both(installation, "start", CompareSection::starts),
                    "start: CPU until ready, s",
                    "start: resident memory, MB");
            add(
                    both(installation, "reconciles", CompareSection::reconciles),
                    "10 clusters: a reconcile, median, ms",
                    "10 clusters: a reconcile, 99th percentile, ms",
                    "10 clusters: CPU for a change of a pod, ms");
            add(
                    both(installation, "mass", side -> creations(side, installation.audit())),
                    "50 new clusters: CPU until all StatefulSets exist, s",
                    "50 new clusters: CPU until nothing is left to do, s",
                    "50 new clusters: writes a cluster",
                    "50 new clusters: resident memory, MB");
            return List.copyOf(lines);
        }
    }

    private static List<List<Double>> both(Installation installation, String name, Function<Side, List<Double>> work) {
        List<Side> sides = List.of(
                new Side(0, Path.of(""), installation.space(name)), new Side(1, other(), installation.space(name)));
        try (var threads = Executors.newFixedThreadPool(sides.size())) {
            var running = sides.stream()
                    .map(side -> CompletableFuture.supplyAsync(() -> work.apply(side), threads))
                    .toList();
            return running.stream().map(CompletableFuture::join).toList();
        }
    }

    private void add(List<List<Double>> figures, String... names) {
        IntStream.range(0, names.length).forEach(i -> {
            double ours = figures.getFirst().get(i);
            double other = figures.getLast().get(i);
            String what = "%s: %s / %s".formatted(names[i], Figure.text(ours), Figure.text(other));
            lines.add(Line.of("ratio-" + lines.size(), what, ours / other, "", GOAL));
        });
    }

    private static List<Double> starts(Side side) {
        List<Double> cpu = new ArrayList<>();
        while (true) {
            try (HostOperator operator = side.start().awaitReady()) {
                cpu.add(operator.process().cpu());
                if (cpu.size() == Size.STARTS.number()) {
                    Pause.of("without clusters", Size.REST.seconds());
                    return List.of(Figures.median(cpu), operator.process().memory());
                }
            }
        }
    }

    private static List<Double> reconciles(Side side) {
        Path recording = Path.of("target", "reconciles-" + side.space().name());
        try (HostOperator operator =
                        side.start(ReconcileRecording.options(recording)).awaitReady();
                SimulatedClusters clusters = new SimulatedClusters(side.space(), side.number() * SIMULATED);
                ReconcileRecording reconciles = ReconcileRecording.in(recording)) {
            clusters.grow(SIMULATED);
            try (Touches touches = Touches.regular(clusters, TOUCHES_A_SECOND)) {
                Pause.of("until the code is compiled", Size.ROUND.seconds());
                int touchesBefore = touches.made();
                double cpuBefore = operator.process().cpu();
                Instant from = Instant.now();
                Pause.of("reconciles", Size.ROUND.seconds().multipliedBy(2));
                double cpu = (operator.process().cpu() - cpuBefore) * 1000 / (touches.made() - touchesBefore);
                List<Double> times = reconciles.between(from, Instant.now(), cluster -> true);
                return List.of(Percentile.of(times, 0.5), Percentile.of(times, 0.99), cpu);
            }
        }
    }

    private static List<Double> creations(Side side, AuditLog audit) {
        try (HostOperator operator = side.start().awaitReady()) {
            OperatorProcess process = operator.process();
            Fleet fleet = Fleet.unschedulable(side.space(), CREATED);
            double before = process.cpu();
            Instant began = fleet.apply().began();
            double forStatefulSets = process.cpu() - before;
            Waiting.until(
                    "all clusters settled",
                    Duration.ofMinutes(30),
                    () -> fleet.stalled() + " of " + CREATED,
                    () -> fleet.stalled() == CREATED);
            Pause.of("idle", Size.REST.seconds());
            // The benchmark has the same user, and writes each resource once.
            double writes = audit.of("admin", began, Instant.now())
                            .in(side.space().name())
                            .writes()
                            .size()
                    - CREATED;
            return List.of(forStatefulSets, process.cpu() - before, writes / CREATED, process.memory());
        }
    }
}
