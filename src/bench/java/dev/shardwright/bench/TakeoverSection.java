package dev.shardwright.bench;

import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.RollingRestart;
import dev.shardwright.e2e.harness.Source;
import dev.shardwright.e2e.harness.SourceApplication;
import dev.shardwright.e2e.harness.SourceCluster;
import dev.shardwright.e2e.harness.TakeoverProcess;
import dev.shardwright.e2e.harness.TestNamespace;
import java.util.List;

/** Compares a rolling takeover with a rolling restart of the same cluster, both while an application works. */
final class TakeoverSection implements Section {
    private static final Source SOURCE = Source.ELASTIC_CHART;
    private static final String INDEX = "orders";
    private static final double TIMES_RESTART = 1.5;

    @Override
    public String name() {
        return "takeover";
    }

    @Override
    public String title() {
        return "Takeover of 3 nodes from Elastic's chart";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace namespace = installation.namespace("takeover");
                SourceCluster old = SourceCluster.start(namespace, SOURCE)) {
            old.fill(INDEX);
            SourceApplication application = SourceApplication.start(old, INDEX);
            double takeover = new TakeoverProcess(namespace, "--without-snapshot", "--accept-changes")
                    .succeed()
                    .seconds();
            double restart = RollingRestart.seconds(namespace.cluster(SOURCE.clusterName()));
            try (Elastic api = old.elastic()) {
                application.assertNothingLost(api);
            }
            return List.of(
                    Line.of("seconds", "rolling takeover, from the start of the command to its end", takeover, "s"),
                    Line.of("restart-seconds", "rolling restart of the same cluster", restart, "s"),
                    Line.of("ratio", "ratio", takeover / restart, "", Goal.atMost(TIMES_RESTART)));
        }
    }
}
