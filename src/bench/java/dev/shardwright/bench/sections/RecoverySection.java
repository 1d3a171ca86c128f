package dev.shardwright.bench.sections;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.base.elasticsearch.http.ClusterClient;
import dev.shardwright.base.elasticsearch.http.Request;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.bench.BenchSetting;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Goal;
import dev.shardwright.bench.Installation;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.LiveCluster;
import dev.shardwright.bench.Pairs;
import dev.shardwright.bench.RecoveryTimeline;
import dev.shardwright.bench.Section;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.external.SharedFolder;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.function.ToDoubleFunction;

/** Compares a recovery with an empty start and a restore by hand. Both get new nodes, whose code is not compiled yet. */
public final class RecoverySection implements Section {
    private static final int INDICES = 100;
    private static final int DOCUMENTS_PER_INDEX = 2_000;

    /** In Base64, these are 10 KiB that the default codec cannot compress. */
    private static final int RANDOM_BYTES = 7_680;

    private static final double TIMES_BY_HAND = 1.25;
    private static final Duration TIMEOUT = Duration.ofMinutes(5);
    private static final String LOST = "lost";
    private static final String LOCATION = SharedFolder.PATH + "/recovery";
    private static final String REPOSITORY = """
            clusterRef: {name: %s}
            fs: {location: %s}
            settings: {max_snapshot_bytes_per_sec: 1gb}
            """.formatted(LOST, LOCATION);

    private TestNamespace namespace;
    private SharedFolder folder;

    private record ByHand(double start, double preparation, double restore) {
        double seconds() {
            return start + restore;
        }
    }

    private record Recovered(double seconds, List<Line> phases) {}

    @Override
    public String name() {
        return "recovery";
    }

    @Override
    public String title() {
        return "Recovery of 3 nodes: 100 indices with a replica, 2 GB from a shared folder";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace own = installation.namespace(name())) {
            namespace = own;
            folder = SharedFolder.in(own);
            String snapshot = backUp();
            List<Recovered> recovered = new ArrayList<>();
            List<ByHand> byHand = new ArrayList<>();
            Pairs seconds = Pairs.measure(
                    BenchSetting.RECOVERY_PAIRS.number(),
                    () -> {
                        recovered.add(recover());
                        return recovered.getLast().seconds();
                    },
                    () -> {
                        byHand.add(byHand(snapshot));
                        return byHand.getLast().seconds();
                    });
            return lines(middle(recovered, Recovered::seconds), middle(byHand, ByHand::seconds), seconds);
        }
    }

    /** The run with the median time, so that its phases add up. */
    private static <R> R middle(List<R> runs, ToDoubleFunction<R> seconds) {
        return runs.stream()
                .sorted(Comparator.comparingDouble(seconds))
                .toList()
                .get(runs.size() / 2);
    }

    private static List<Line> lines(Recovered recovered, ByHand byHand, Pairs all) {
        List<Line> lines = new ArrayList<>();
        lines.add(Line.of("seconds", "`apply` to the first answer through the Service", recovered.seconds(), "s")
                .detail("runs: " + all.ours()));
        lines.addAll(recovered.phases());
        lines.add(Line.of("empty-start", "an empty cluster: `apply` to the first answer", byHand.start(), "s"));
        lines.add(Line.of("by-hand", "restore of the primaries by hand, without a limit", byHand.restore(), "s"));
        lines.add(Line.of(
                        "ratio",
                        "recovery against the sum of these two, ratio",
                        recovered.seconds() / byHand.seconds(),
                        "",
                        Goal.atMost(TIMES_BY_HAND))
                .detail("sums: " + all.baseline()));
        lines.add(Line.of(
                "preparation",
                "not in that sum: lifting the limit and registering the repository by hand",
                byHand.preparation(),
                "s"));
        return lines;
    }

    private ClusterManifest manifest(String file, String name) {
        return folder.mountedBy(ClusterManifest.load(file).named(name).putInPool("node", "storage", "{size: 8Gi}"));
    }

    /** Returns the name of the snapshot. It has only primaries, so one node is enough to take it. */
    private String backUp() {
        Resources resources = new Resources(namespace).apply("SnapshotRepository", "backups", REPOSITORY);
        Cluster cluster = namespace.apply(manifest("single", LOST)).awaitGreen();
        try (Elastic elastic = cluster.elastic()) {
            fill(elastic);
            resources.apply("Snapshot", "all", "{repositoryRef: {name: backups}, deletionPolicy: Retain}");
            resources.await(Snapshot.class, "all", "Succeeded", "True", "Completed", TIMEOUT);
            String snapshot = resources.get(Snapshot.class, "all").getStatus().snapshot();
            JsonNode status = elastic.get("/_snapshot/backups/" + snapshot + "/_status?filter_path=snapshots.stats");
            assertThat(status.at("/snapshots/0/stats/total/size_in_bytes").asLong())
                    .isGreaterThanOrEqualTo(2_000_000_000L);
            resources.delete(Snapshot.class, "all", TIMEOUT);
            resources.delete(SnapshotRepository.class, "backups", TIMEOUT);
            LiveCluster.remove(cluster);
            return snapshot;
        }
    }

    /** A clone costs almost nothing, and a snapshot stores the files of each index. */
    private static void fill(Elastic elastic) {
        Console.print("  creating %d indices".formatted(INDICES));
        elastic.send("PUT", "/data-0", """
                {"settings": {"number_of_replicas": 0, "refresh_interval": "-1"}, "mappings": {"dynamic": false}}""");
        Random random = new Random(1);
        byte[] bytes = new byte[RANDOM_BYTES];
        elastic.index("data-0", DOCUMENTS_PER_INDEX, id -> {
            random.nextBytes(bytes);
            return "{\"text\":\"" + Base64.getEncoder().encodeToString(bytes) + "\"}";
        });
        elastic.send("PUT", "/data-0/_block/write", null);
        for (int i = 1; i < INDICES; i++) {
            elastic.send("POST", "/data-0/_clone/data-" + i, null);
        }
        elastic.send("PUT", "/data-*/_settings", """
                {"index.blocks.write": null, "index.refresh_interval": null, "index.number_of_replicas": 1}""");
    }

    private ByHand byHand(String snapshot) {
        Instant applied = Instant.now();
        Cluster cluster = namespace.apply(manifest("mixed", "by-hand"));
        double start = FastWaiting.seconds(applied, firstAnswer(cluster, 0));
        try (Elastic elastic = cluster.elastic()) {
            elastic.get("/"); // It opens the port-forward, which is no part of a restore.
            double preparation = FastWaiting.seconds(() -> prepare(elastic));
            double restore = FastWaiting.seconds(() ->
                    elastic.send("POST", "/_snapshot/backups/" + snapshot + "/_restore?wait_for_completion=true", """
                            {"indices": "data-*", "index_settings": {"index.number_of_replicas": 0}}"""));
            Console.print("  by hand: empty start %.1f s, preparation %.1f s, restore %.1f s"
                    .formatted(start, preparation, restore));
            assertHasAll(cluster);
            LiveCluster.remove(cluster);
            return new ByHand(start, preparation, restore);
        }
    }

    private static void prepare(Elastic elastic) {
        elastic.send("PUT", "/_cluster/settings", "{\"persistent\": {\"indices.recovery.max_bytes_per_sec\": 0}}");
        elastic.send("PUT", "/_snapshot/backups", """
                {"type": "fs", "settings": {"location": "%s", "readonly": true}}""".formatted(LOCATION));
    }

    private Recovered recover() {
        try (RecoveryTimeline timeline = new RecoveryTimeline(namespace)) {
            Resources resources = new Resources(namespace).apply("SnapshotRepository", "backups", REPOSITORY);
            Cluster cluster = namespace.apply(
                    manifest("mixed", LOST).put("/restoreFrom", "{repositoryRef: {name: backups}, ifNone: Wait}"));
            Instant answered = firstAnswer(cluster, DOCUMENTS_PER_INDEX);
            assertHasAll(cluster);
            Recovered recovered = new Recovered(timeline.secondsUntil(answered), timeline.phases(answered));
            resources.delete(SnapshotRepository.class, "backups", TIMEOUT);
            LiveCluster.remove(cluster);
            FastWaiting.until("no Restore", () -> resources.all(Restore.class).isEmpty());
            return recovered;
        }
    }

    /** Waits until the address of the Service answers a count of one index, which must have these documents. */
    static Instant firstAnswer(Cluster cluster, int documents) {
        TestNamespace namespace = cluster.namespace();
        FastWaiting.until("an endpoint", () -> !cluster.endpoints().isEmpty());
        String address = namespace
                .client()
                .services()
                .inNamespace(namespace.name())
                .withName(Names.httpService(cluster.name()))
                .require()
                .getSpec()
                .getClusterIP();
        Request<Integer> count =
                Request.get("/data-0/_count?ignore_unavailable=true", JsonNode.class, answer -> answer.path("count")
                        .asInt(-1));
        ClusterClient service = LiveCluster.client(cluster, address);
        try {
            int found = FastWaiting.when("an answer", () -> service.ask(count).asOptional());
            assertThat(found).as("documents in the first answer").isEqualTo(documents);
            return Instant.now();
        } finally {
            service.close();
        }
    }

    private static void assertHasAll(Cluster cluster) {
        try (Elastic elastic = cluster.elastic()) {
            assertThat(elastic.count("data-*")).isEqualTo((long) INDICES * DOCUMENTS_PER_INDEX);
        }
    }
}
