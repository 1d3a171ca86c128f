package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.TestNamespace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Reconciles of clusters whose Elasticsearch is simulated: how many, how long, and whether one that hangs is felt by others. */
final class PassesSection implements Section {
    private static final int HANGING_AMONG = 10;
    private static final int TOUCHES_A_SECOND = 2;
    private static final double RATIO = 1.10;

    private final List<Line> lines = new ArrayList<>();

    @Override
    public String name() {
        return "passes";
    }

    @Override
    public String title() {
        return "Reconciles of clusters that answer (Elasticsearch simulated)";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace namespace = installation.namespace("reconciles");
                SimulatedClusters clusters = new SimulatedClusters(namespace);
                ReconcileRecording reconciles = ReconcileRecording.of(installation)) {
            for (int size : List.of(1, HANGING_AMONG, BenchSetting.SIMULATED.number())) {
                clusters.grow(size);
                NoMoreWrites.await(installation);
                measure(installation, clusters, reconciles);
                if (size == HANGING_AMONG) {
                    lines.addAll(new HangingRounds(clusters, reconciles).measure());
                }
            }
            return List.copyOf(lines);
        }
    }

    private void measure(Installation installation, SimulatedClusters clusters, ReconcileRecording reconciles) {
        String of = clusters.size() + (clusters.size() == 1 ? " cluster: " : " clusters: ");
        String id = "-" + clusters.size();
        List<Double> calm;
        int threads;
        try (PodChanges changes = PodChanges.regular(clusters, TOUCHES_A_SECOND)) {
            calm = window(reconciles, cluster -> true);
            Console.say("  touches: " + changes.made());
            threads = installation.process().threads();
        }
        lines.add(Line.of("p50" + id, of + "a reconcile, median", Percentile.of(calm, 0.5), "ms"));
        lines.add(Line.of("p99" + id, of + "a reconcile, 99th percentile", Percentile.of(calm, 0.99), "ms")
                .detail(calm.size() + " reconciles"));
        lines.add(Line.of("threads" + id, of + "threads of the operator", threads, ""));
        try (PodChanges changes = PodChanges.asFastAsPossible(clusters)) {
            List<Double> flood = window(reconciles, cluster -> true);
            Console.say("  touches: " + changes.made());
            double aSecond = (double) flood.size() / BenchSetting.ROUND.number();
            lines.add(Line.of("rate" + id, of + "reconciles a second, on two cores with the API server", aSecond, ""));
        }
    }

    /** The reconciles of the time that begins now, in milliseconds. */
    static List<Double> window(ReconcileRecording reconciles, Predicate<String> wanted) {
        Instant from = Instant.now();
        Pause.of("reconciles", BenchSetting.ROUND.seconds());
        List<Double> found = reconciles.between(from, Instant.now(), wanted);
        Console.say("  %d reconciles, median %.2f ms, p99 %.2f ms"
                .formatted(found.size(), Figures.median(found), Percentile.of(found, 0.99)));
        return found;
    }

    static Goal goal() {
        return Goal.atMost(RATIO);
    }
}
