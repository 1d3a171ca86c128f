package dev.shardwright.bench;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.e2e.harness.Baseline;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Requests;
import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures one real cluster: its time to green, compared with the same pods without the operator, and the cost of the
 * operator when the cluster is green.
 */
final class OneSection implements Section {
    private static final ClusterManifest SAMPLE = ClusterManifest.read(Path.of("samples", "quickstart.yaml"));
    private static final double TIMES_BY_HAND = 1.05;
    private static final int READS = 5;
    private static final int WRITES = 30;
    private static final double IDLE_CPU = 0.7;
    private static final int MEMORY = 190;

    private final List<Double> ours = new ArrayList<>();
    private final List<Double> byHand = new ArrayList<>();
    private final List<Double> reads = new ArrayList<>();
    private final List<Double> writes = new ArrayList<>();
    private final List<Line> lines = new ArrayList<>();

    @Override
    public String name() {
        return "one";
    }

    @Override
    public String title() {
        return "1 cluster, 3 masters + 2 data (samples/quickstart.yaml)";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh()) {
            int pairs = BenchSetting.PAIRS.number();
            for (int pair = 0; pair < pairs; pair++) {
                // The order alternates, because the second run has warmer caches. The last run uses the operator, and
                // its cluster is also used for the idle measurement.
                if ((pairs - pair) % 2 == 1) {
                    byHand(installation);
                    ours(installation, pair == pairs - 1);
                } else {
                    ours(installation, false);
                    byHand(installation);
                }
            }
            List<Line> idle = List.copyOf(lines);
            lines.clear();
            double ratio = Figures.median(ours) / Figures.median(byHand);
            lines.add(Line.of("seconds", "`apply` to green, median", Figures.median(ours), "s")
                    .detail("runs: " + ours));
            lines.add(Line.of("seconds-by-hand", "the same pods with TLS applied by hand", Figures.median(byHand), "s")
                    .detail("runs: " + byHand));
            lines.add(Line.of("ratio", "ratio", ratio, "", Goal.atMost(TIMES_BY_HAND)));
            lines.add(Line.of("reads", "reads until green, most", Percentile.of(reads, 1), "", Goal.atMost(READS))
                    .detail("runs: " + reads));
            lines.add(Line.of("writes", "writes until green, most", Percentile.of(writes, 1), "", Goal.atMost(WRITES))
                    .detail("runs: " + writes));
            lines.addAll(idle);
            return List.copyOf(lines);
        }
    }

    private void byHand(Installation installation) {
        try (TestNamespace namespace = installation.namespace("hand")) {
            Baseline baseline = Baseline.of(spec());
            Instant began = Instant.now();
            baseline.apply(namespace).awaitGreen(spec().totalReplicas(), Cluster.FORMATION);
            byHand.add(since(began));
            Console.print("  by hand: green after %.1f s".formatted(byHand.getLast()));
        }
    }

    private void ours(Installation installation, boolean last) {
        try (TestNamespace namespace = installation.namespace("one")) {
            Instant began = Instant.now();
            Cluster cluster = namespace.apply(SAMPLE);
            cluster.elastic().awaitGreen(spec().totalReplicas(), Cluster.FORMATION);
            ours.add(since(began));
            cluster.awaitGreen();
            Requests made = installation.requests(began, Instant.now()).in(namespace.name());
            reads.add((double) made.reads().size());
            writes.add((double) made.writes().size());
            Console.print("  by the operator: green after %.1f s, %s".formatted(ours.getLast(), made));
            if (last) {
                idle(installation);
            }
        }
    }

    private void idle(Installation installation) {
        NoMoreWrites.await(installation);
        OperatorProcess process = installation.process();
        Duration time = BenchSetting.GREEN_IDLE.seconds();
        double before = process.cpu();
        Instant from = Instant.now();
        Pause.of("green and idle", time);
        Instant to = Instant.now();
        double cpu = process.cpu() - before;
        Requests made = installation.requests(from, to);
        String during = "%s idle minutes: ".formatted(Figure.text(time.toSeconds() / 60.0));
        lines.add(Line.of("idle-reads", during + "reads", made.reads().size(), "", Goal.exactly(0)));
        lines.add(Line.of("idle-writes", during + "writes", made.writes().size(), "", Goal.exactly(0)));
        lines.add(Line.of("idle-cpu", during + "CPU", cpu, "s", Goal.atMost(IDLE_CPU)));
        lines.add(Line.of("memory", "resident memory", process.memory(), "MB", Goal.atMost(MEMORY)));
    }

    private static double since(Instant began) {
        return Duration.between(began, Instant.now()).toMillis() / 1000.0;
    }

    private static ElasticClusterSpec spec() {
        return Serialization.unmarshal(SAMPLE.yaml(), ElasticCluster.class).getSpec();
    }
}
