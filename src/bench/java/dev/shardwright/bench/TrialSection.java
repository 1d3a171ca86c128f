package dev.shardwright.bench;

import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** What the trial adds to a change: the time until the first node stops. After that, the change is the same as without it. */
final class TrialSection implements Section {
    private final List<Double> starts = new ArrayList<>();
    private LiveCluster live;
    private int changes;

    @Override
    public String name() {
        return "trial";
    }

    @Override
    public String title() {
        return "The trial before a restart";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh()) {
            List<Line> lines = new ArrayList<>(measure(installation, "single", "one node"));
            lines.addAll(measure(installation, "small", "three nodes in two pools"));
            return lines;
        }
    }

    private List<Line> measure(Installation installation, String manifest, String what) {
        try (TestNamespace namespace = installation.namespace("trial-" + manifest);
                LiveCluster cluster = new LiveCluster(namespace, ClusterManifest.load(manifest))) {
            live = cluster;
            starts.clear();
            Pairs stops = Pairs.measure(BenchSetting.TRIALS.number(), () -> change("Auto"), () -> change("Never"));
            double added = Figures.median(stops.ours()) - Figures.median(stops.baseline());
            double start = Figures.median(starts);
            return List.of(
                    Line.of(manifest + "-added", what + ": the first node stops later by", added, "s")
                            .detail("with the trial: " + stops.ours() + ", without: " + stops.baseline()),
                    Line.of(manifest + "-start", "the start of this node, until it is ready", start, "s")
                            .detail("runs: " + starts),
                    Line.of(manifest + "-ratio", "ratio", added / start, "", Goal.atMost(1)));
        }
    }

    /** Changes a setting of all pools, and returns the seconds until the first node stops. */
    private double change(String trial) {
        live.settle();
        Set<String> old = running().stream().map(Pods::uid).collect(Collectors.toSet());
        changes++;
        double stop = FastWaiting.seconds(() -> {
            live.apply(spec ->
                    spec.put("/update/trial", trial).put("/config/search.max_buckets", String.valueOf(changes)));
            FastWaiting.until(
                    "a node to stop",
                    () -> running().stream()
                                    .filter(pod -> old.contains(Pods.uid(pod)))
                                    .count()
                            < old.size());
        });
        FastWaiting.until("a new pod", () -> successor(old).isPresent());
        starts.add(FastWaiting.seconds(() -> FastWaiting.until(
                "a ready node",
                () -> successor(old).filter(Readiness::isPodReady).isPresent())));
        return stop;
    }

    private Optional<Pod> successor(Set<String> old) {
        return running().stream().filter(pod -> !old.contains(Pods.uid(pod))).findFirst();
    }

    /** The nodes that are not being deleted. */
    private List<Pod> running() {
        return live.pods().stream()
                .filter(pod -> Labels.label(pod, Labels.CLUSTER).isPresent())
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .toList();
    }
}
