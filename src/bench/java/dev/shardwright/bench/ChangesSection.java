package dev.shardwright.bench;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.ShardCopy;
import dev.shardwright.e2e.harness.TestNamespace;
import io.fabric8.kubernetes.api.model.Pod;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/** Compares a rolling restart and the removal of a data node with what a user would do by hand, on the same pods. */
final class ChangesSection implements Section {
    private static final ClusterManifest SAMPLE =
            ClusterManifest.read(Path.of("samples", "quickstart.yaml")).withStopDelay(Duration.ZERO);
    private static final String INDEX = "orders";
    private static final int SHARDS = 6;
    private static final int DOCUMENTS = 30_000;
    private static final String DATA_POOL = SAMPLE.name() + "-data";
    private static final String THIRD = DATA_POOL + "-2";
    private static final String FILTER = "cluster.routing.allocation.exclude._name";
    private static final String SPEED = "indices.recovery.max_bytes_per_sec";
    private static final double TIMES_SCRIPT = 1.0;
    private static final double TIMES_FILTER = 1.05;

    private LiveCluster live;
    private int restarts;

    @Override
    public String name() {
        return "changes";
    }

    @Override
    public String title() {
        return "Changes of a cluster of five nodes";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace namespace = installation.namespace("changes");
                LiveCluster cluster = new LiveCluster(namespace, SAMPLE)) {
            live = cluster;
            fill();
            List<Line> lines =
                    new ArrayList<>(Pairs.measure(BenchSetting.RESTARTS.number(), this::restart, this::restartByScript)
                            .lines(
                                    "restart-",
                                    "rolling restart",
                                    "by a script that waits for a ready pod and green",
                                    TIMES_SCRIPT));
            lines.addAll(Pairs.measure(BenchSetting.REMOVALS.number(), this::remove, this::removeByHand)
                    .lines(
                            "removal-",
                            "removal of a third data node",
                            "with an allocation filter by hand",
                            TIMES_FILTER));
            assertThat(live.elastic().count(INDEX)).isEqualTo(DOCUMENTS);
            return lines;
        }
    }

    /** Random bytes, so that the shards have their size also after compression. */
    private void fill() {
        live.elastic().send("PUT", "/" + INDEX, """
                {"settings": {"number_of_shards": %d}, "mappings": {"dynamic": false}}""".formatted(SHARDS));
        Random random = new Random(1);
        byte[] text = new byte[400];
        live.elastic().index(INDEX, DOCUMENTS, id -> {
            random.nextBytes(text);
            return "{\"text\":\"" + HexFormat.of().formatHex(text) + "\"}";
        });
        live.elastic().send("POST", "/" + INDEX + "/_flush", null);
    }

    private double restart() {
        live.settle();
        List<Pod> before = live.pods();
        restarts++;
        return FastWaiting.seconds(() -> {
            live.apply(spec -> spec.put("/update/restartTrigger", "restart-" + restarts));
            live.awaitReplaced(before);
        });
    }

    /** Data nodes first, and in each pool from the highest number down, as a StatefulSet does. */
    private double restartByScript() {
        live.settle();
        List<Pod> before = live.pods().stream()
                .sorted(Comparator.comparing((Pod pod) -> !Pods.name(pod).startsWith(DATA_POOL))
                        .thenComparing(Pods::name, Comparator.reverseOrder()))
                .toList();
        return live.paused(() -> FastWaiting.seconds(() -> before.forEach(pod -> {
            live.cluster().namespace().client().resource(pod).delete();
            live.awaitReplaced(List.of(pod));
        })));
    }

    private double remove() {
        addThirdNode();
        return FastWaiting.seconds(() -> {
            live.apply(spec -> spec.putInPool("data", "replicas", "2"));
            awaitThirdNodeGone();
        });
    }

    private double removeByHand() {
        addThirdNode();
        TestNamespace namespace = live.cluster().namespace();
        return live.paused(() -> {
            double seconds = FastWaiting.seconds(() -> {
                set(FILTER, "\"" + THIRD + "\"");
                FastWaiting.until("the drain", () -> copiesOnThirdNode() == 0);
                namespace
                        .client()
                        .apps()
                        .statefulSets()
                        .inNamespace(namespace.name())
                        .withName(DATA_POOL)
                        .scale(2);
                awaitThirdNodeGone();
            });
            set(FILTER, "null");
            return seconds;
        });
    }

    /** The shards of the benchmark are small. At the limited speed, they need a quarter of a minute to leave the node. */
    private void addThirdNode() {
        live.settle();
        set(SPEED, "null");
        live.apply(spec -> spec.putInPool("data", "replicas", "3"));
        live.settle();
        FastWaiting.until(
                "balanced shards",
                () -> copiesOnThirdNode() == 2 * SHARDS / 3
                        && ShardCopy.of(live.elastic(), INDEX).stream()
                                .allMatch(copy -> copy.state().equals("STARTED")));
        set(SPEED, "\"500kb\"");
    }

    private long copiesOnThirdNode() {
        return ShardCopy.of(live.elastic(), INDEX).stream()
                .filter(copy -> copy.node().startsWith(THIRD))
                .count();
    }

    private void awaitThirdNodeGone() {
        FastWaiting.until(
                "the end of the pod", () -> live.pods().stream().map(Pods::name).noneMatch(THIRD::equals));
    }

    private void set(String setting, String json) {
        live.elastic().send("PUT", "/_cluster/settings", "{\"persistent\":{\"%s\":%s}}".formatted(setting, json));
    }
}
