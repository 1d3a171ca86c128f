package dev.shardwright.bench;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import dev.shardwright.e2e.harness.Baseline;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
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

    private final List<Double> reads = new ArrayList<>();
    private final List<Double> writes = new ArrayList<>();
    private final List<Line> idle = new ArrayList<>();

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
            int pairs = BenchSetting.CLUSTER_PAIRS.number();
            Pairs times = Pairs.measure(
                    pairs, () -> ours(installation, reads.size() == pairs - 1), () -> byHand(installation));
            List<Line> lines = new ArrayList<>(
                    times.lines("", "`apply` to green", "the same pods with TLS applied by hand", TIMES_BY_HAND));
            lines.add(Line.of("reads", "reads until green, most", Percentile.of(reads, 1), "", Goal.atMost(READS))
                    .detail("runs: " + reads));
            lines.add(Line.of("writes", "writes until green, most", Percentile.of(writes, 1), "", Goal.atMost(WRITES))
                    .detail("runs: " + writes));
            lines.addAll(idle);
            return List.copyOf(lines);
        }
    }

    private double byHand(Installation installation) {
        try (TestNamespace namespace = installation.namespace("hand")) {
            Baseline baseline = Baseline.of(spec());
            Instant began = Instant.now();
            baseline.apply(namespace).awaitGreen(spec().totalReplicas(), Cluster.FORMATION);
            return since(began);
        }
    }

    /** The cluster of the last run is also measured while it is idle. */
    private double ours(Installation installation, boolean last) {
        try (TestNamespace namespace = installation.namespace("one")) {
            Instant began = Instant.now();
            Cluster cluster = namespace.apply(SAMPLE);
            cluster.elastic().awaitGreen(spec().totalReplicas(), Cluster.FORMATION);
            double seconds = since(began);
            cluster.awaitGreen();
            Requests made = installation.requests(began, Instant.now()).in(namespace.name());
            reads.add((double) made.reads().size());
            writes.add((double) made.writes().size());
            Console.print("  the operator made " + made);
            if (last) {
                measureIdle(installation);
            }
            return seconds;
        }
    }

    private void measureIdle(Installation installation) {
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
        idle.add(Line.of("idle-reads", during + "reads", made.reads().size(), "", Goal.exactly(0)));
        idle.add(Line.of("idle-writes", during + "writes", made.writes().size(), "", Goal.exactly(0)));
        idle.add(Line.of("idle-cpu", during + "CPU", cpu, "s", Goal.atMost(IDLE_CPU)));
        idle.add(Line.of("memory", "resident memory", process.memory(), "MB", Goal.atMost(MEMORY)));
    }

    private static double since(Instant began) {
        return Duration.between(began, Instant.now()).toMillis() / 1000.0;
    }

    private static ElasticClusterSpec spec() {
        return Serialization.unmarshal(SAMPLE.yaml(), ElasticCluster.class).getSpec();
    }
}
