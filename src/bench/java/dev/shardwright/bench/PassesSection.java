package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.TestNamespace;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Measures reconciles of clusters with a simulated Elasticsearch: their rate, their duration, and whether a cluster
 * that hangs delays the others.
 */
final class PassesSection implements Section {
    private static final int HANGING_AMONG = 10;
    private static final int CHANGES_PER_SECOND = 2;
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
        try (Installation installation = Installation.withoutElasticsearch();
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
        List<Double> atRegularLoad;
        int threads;
        try (PodChanges changes = PodChanges.regular(clusters, CHANGES_PER_SECOND)) {
            atRegularLoad = window(reconciles, cluster -> true);
            Console.print("  pod changes: " + changes.made());
            threads = installation.process().threads();
        }
        lines.add(Line.of("p50" + id, of + "a reconcile, median", Percentile.of(atRegularLoad, 0.5), "ms"));
        lines.add(Line.of("p99" + id, of + "a reconcile, 99th percentile", Percentile.of(atRegularLoad, 0.99), "ms")
                .detail(atRegularLoad.size() + " reconciles"));
        lines.add(Line.of("threads" + id, of + "threads of the operator", threads, ""));
        try (PodChanges changes = PodChanges.asFastAsPossible(clusters)) {
            List<Double> atFullLoad = window(reconciles, cluster -> true);
            Console.print("  pod changes: " + changes.made());
            double perSecond = (double) atFullLoad.size() / BenchSetting.ROUND.number();
            lines.add(
                    Line.of("rate" + id, of + "reconciles a second, on two cores with the API server", perSecond, ""));
        }
    }

    /** Waits for one round, and returns the durations of its reconciles in milliseconds. */
    static List<Double> window(ReconcileRecording reconciles, Predicate<String> wanted) {
        Instant from = Instant.now();
        Pause.of("reconciles", BenchSetting.ROUND.seconds());
        List<Double> found = reconciles.between(from, Instant.now(), wanted);
        Console.print("  %d reconciles, median %.2f ms, p99 %.2f ms"
                .formatted(found.size(), Figures.median(found), Percentile.of(found, 0.99)));
        return found;
    }

    static Goal goal() {
        return Goal.atMost(RATIO);
    }
}
