package dev.shardwright.bench;

import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.SharedFolder;
import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntConsumer;

/**
 * Measures what the operator costs a real cluster with large mappings. The period without the operator lies between the two
 * periods with it, so that a machine that becomes faster or slower cannot improve both ratios.
 */
final class WatchingSection implements Section {
    private static final double TIMES_CPU = 1.1;
    private static final double TIMES_SLOWEST = 2;
    private static final String MEMORY = "{requests: {cpu: 100m, memory: 1Gi}, limits: {memory: %dMi}}";

    private final WideIndices indices =
            new WideIndices(BenchSetting.WIDE_INDICES.number(), BenchSetting.FIELDS.number());

    @Override
    public String name() {
        return "watching";
    }

    @Override
    public String title() {
        return String.format(
                Locale.ROOT,
                "Cost for Elasticsearch: 3 nodes, %,d indices with %,d fields each",
                indices.count(),
                indices.fields());
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh()) {
            return measure(installation, installation.operator()::scale);
        }
    }

    /** @param scaleOperator sets the number of its replicas, and waits for them */
    List<Line> measure(Installation installation, IntConsumer scaleOperator) {
        try (TestNamespace namespace = installation.namespace("watching")) {
            ClusterManifest manifest = SharedFolder.in(namespace)
                    .mountedBy(ClusterManifest.load("mixed")
                            .putInPool("node", "resources", MEMORY.formatted(BenchSetting.NODE_MEMORY.number())));
            // With the resources first, the nodes start with the roles and users that these need.
            OtherKinds others = new OtherKinds(namespace, manifest.name());
            others.apply();
            try (LiveCluster live = new LiveCluster(namespace, manifest)) {
                indices.create(live);
                others.addLifecycleAndSettle();
                List<Line> lines = new ArrayList<>(idle(installation, scaleOperator, live, others));
                lines.addAll(restart(live));
                return lines;
            }
        }
    }

    private static List<Line> idle(
            Installation installation, IntConsumer scaleOperator, LiveCluster live, OtherKinds others) {
        try (IdleNodes nodes = new IdleNodes(live)) {
            OperatorEndpoint operator = installation.endpoint();
            IdleNodes.Period withAll = nodes.measure(
                    "with all kinds",
                    () -> operator.scrape(live.cluster().namespace().name()));
            IdleNodes.Period without;
            scaleOperator.accept(0);
            try {
                without = nodes.measure("without the operator", () -> {});
            } finally {
                scaleOperator.accept(1);
            }
            others.delete();
            live.settle();
            IdleNodes.Period withCluster = nodes.measure("with the cluster alone", () -> {});

            String during = Figure.text(BenchSetting.GREEN_IDLE.number() / 60.0) + " idle minutes";
            List<Line> lines = new ArrayList<>();
            lines.add(Line.of("stopped-cpu", "operator stopped, " + during + ": CPU of the nodes", without.cpu(), "s")
                    .detail(without.toString()));
            lines.add(Line.of("stopped-slowest", "operator stopped: slowest search", without.slowest(), "ms"));
            lines.addAll(ratios("cluster", "with the operator", withCluster, without));
            lines.addAll(ratios(
                    "all", "also a schedule, a lifecycle, a ClusterContent, users and metrics", withAll, without));
            return lines;
        }
    }

    private static List<Line> ratios(String id, String what, IdleNodes.Period with, IdleNodes.Period without) {
        return List.of(
                Line.of(id + "-cpu", what + ": CPU, ratio", with.cpu() / without.cpu(), "", Goal.atMost(TIMES_CPU))
                        .detail(with.toString()),
                Line.of(
                        id + "-slowest",
                        "the same: slowest search, ratio",
                        with.slowest() / without.slowest(),
                        "",
                        Goal.atMost(TIMES_SLOWEST)));
    }

    private static List<Line> restart(LiveCluster live) {
        List<Pod> before = live.pods();
        try (RequestTimes times = RequestTimes.start(live.cluster())) {
            double seconds = FastWaiting.seconds(() -> {
                live.apply(spec -> spec.put("/update/restartTrigger", "restart"));
                live.awaitReplaced(before);
            });
            List<RequestTimes.Timed> requests = times.longestFirst();
            double median = requests.get(requests.size() / 2).milliseconds();
            return List.of(
                    Line.of("restart", "rolling restart", seconds, "s"),
                    Line.of("restart-requests", "requests of the operator during it", requests.size(), ""),
                    Line.of("restart-median", "their duration, median", median, "ms"),
                    Line.of(
                                    "restart-longest",
                                    "the longest",
                                    (double) requests.getFirst().milliseconds(),
                                    "ms")
                            .detail(requests.stream().limit(5).toList().toString()));
        }
    }
}
