package dev.shardwright.bench.sections;

import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Goal;
import dev.shardwright.bench.Installation;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.Section;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.restore.SitePair;
import java.time.Instant;
import java.util.List;

/** Measures how long an application cannot write during a planned switch to a standby that has the backup before the last. */
public final class SwitchSection implements Section {
    private static final int FEW = 30;
    private static final int MANY = 300;

    /** @param whole from the start of hand-over to the first confirmed write on the new site */
    private record Run(double handover, double whole) {}

    @Override
    public String name() {
        return "switch";
    }

    @Override
    public String title() {
        return "A planned switch between two sites of one node";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace namespace = installation.namespace(name())) {
            SitePair sites = new SitePair(namespace, 1);
            sites.serving().elastic().send("PUT", "/_index_template/data", """
                    {"index_patterns": ["data-*"], "template": {"settings": {"number_of_replicas": 0}}}""");
            Run few = run(sites, FEW);
            sites.finishSwitch();
            Run many = run(sites, MANY);
            return List.of(
                    Line.of("few", "time without writes, 30 indices", few.whole(), "s"),
                    Line.of("few-handover", "of that, `hand-over`", few.handover(), "s"),
                    Line.of("many", "time without writes, 300 indices", many.whole(), "s"),
                    Line.of("many-handover", "of that, `hand-over`", many.handover(), "s"),
                    Line.of(
                            "growth",
                            "300 indices against 30, ratio",
                            many.whole() / few.whole(),
                            "",
                            Goal.atMost(MANY / FEW)));
        }
    }

    private static Run run(SitePair sites, int indices) {
        write(sites.serving(), indices, 10);
        sites.refreshStandby();
        write(sites.serving(), indices / 10, 20);

        Instant start = Instant.now();
        String snapshot = sites.handOver();
        double handover = FastWaiting.seconds(start, Instant.now());
        sites.promote(snapshot).elastic().send("POST", "/data-0/_doc", "{}");
        return new Run(handover, FastWaiting.seconds(start, Instant.now()));
    }

    private static void write(Cluster cluster, int indices, int documents) {
        try (Elastic elastic = cluster.elastic()) {
            for (int index = 0; index < indices; index++) {
                elastic.index("data-" + index, documents);
            }
        }
    }
}
