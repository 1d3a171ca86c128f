package dev.shardwright.bench.sections;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.bench.BenchSetting;
import dev.shardwright.bench.FastWaiting;
import dev.shardwright.bench.Goal;
import dev.shardwright.bench.Installation;
import dev.shardwright.bench.Line;
import dev.shardwright.bench.LiveCluster;
import dev.shardwright.bench.Section;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.NodeClient;
import dev.shardwright.e2e.harness.external.SharedFolder;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Compares the promotion of a standby with a recovery, after a backup in which 1 % of the documents have changed. */
public final class StandbySection implements Section {
    private static final int INDICES = 10;
    private static final int RANDOM_BYTES = 7_680;
    private static final Duration TIMEOUT = Duration.ofMinutes(10);
    private static final String FIRST = "first";

    private final Random random = new Random(1);
    private TestNamespace namespace;
    private Resources resources;
    private SharedFolder folder;
    private String location;

    /** @param read the bytes that a refresh has copied, divided by those that its snapshot has added */
    private record Run(double recovery, double behind, double refreshed, double read) {}

    @Override
    public String name() {
        return "standby";
    }

    @Override
    public String title() {
        return "Promotion of a standby with one node: 10 indices from a shared folder";
    }

    @Override
    public List<Line> measure() {
        try (Installation installation = Installation.fresh();
                TestNamespace own = installation.namespace(name())) {
            namespace = own;
            resources = new Resources(own);
            folder = SharedFolder.in(own);
            Run small = run(BenchSetting.STANDBY_DOCUMENTS.number() / 10);
            Run large = run(BenchSetting.STANDBY_DOCUMENTS.number());
            return List.of(
                    Line.of("recovery", "a recovery: `apply` to the first answer", large.recovery(), "s"),
                    ratio(
                            "behind",
                            "promotion before the last refresh, against that",
                            large.behind() / large.recovery(),
                            1.0 / 3),
                    ratio(
                            "refreshed",
                            "promotion after the last refresh, against that",
                            large.refreshed() / large.recovery(),
                            0.1),
                    ratio(
                            "growth",
                            "the first of these, against one with a tenth of the data",
                            large.behind() / small.behind(),
                            1.5),
                    ratio(
                            "read",
                            "bytes that a refresh reads, against those that its snapshot has added",
                            large.read(),
                            1.2));
        }
    }

    private static Line ratio(String key, String text, double value, double most) {
        return Line.of(key, text + ", ratio", value, "", Goal.atMost(most));
    }

    /** One cluster at a time runs beside the first site. */
    private Run run(int documents) {
        location = SharedFolder.PATH + "/standby-" + documents;
        repository(FIRST, false);
        Cluster first = namespace.apply(manifest(FIRST)).awaitGreen();
        write(first, documents);
        String all = backUp("all-" + documents);

        Cluster standby = follow("refreshed", all);
        write(first, documents / 100);
        String changed = backUp("changed-" + documents);
        awaitData(standby, changed);
        double read = (double) copiedBytes(standby)
                / first.elastic()
                        .get("/_snapshot/first/" + changed + "/_status?filter_path=snapshots.stats")
                        .requiredAt("/snapshots/0/stats/incremental/size_in_bytes")
                        .asLong();
        double refreshed = secondsToServe(standby.name(), documents);

        // It stays at the first backup until the edit, which removes both fields.
        follow("behind", all, "snapshot: " + all);
        double behind = secondsToServe("behind", documents);

        repository("cold", true);
        double recovery = secondsToServe("cold", documents);
        List.of("all-", "changed-").forEach(name -> resources.delete(Snapshot.class, name + documents, TIMEOUT));
        remove(first);
        return new Run(recovery, behind, refreshed, read);
    }

    private Cluster follow(String name, String snapshot, String... fields) {
        repository(name, true);
        Cluster standby = namespace.apply(restoring(name, "follow: true, " + String.join(", ", fields)));
        awaitData(standby, snapshot);
        return standby;
    }

    private static void awaitData(Cluster standby, String snapshot) {
        Waiting.until("the data of " + snapshot, TIMEOUT, standby::progress, () -> standby.status()
                .map(ElasticClusterStatus::recovery)
                .map(RecoveryStatus::standby)
                .map(StandbyStatus::snapshot)
                .equals(Optional.of(snapshot)));
    }

    /** The Services of a standby have no endpoints. */
    private static long copiedBytes(Cluster standby) {
        try (NodeClient node = new NodeClient(standby, standby.name() + "-node-0")) {
            return node
                    .require("GET /data-*/_recovery?filter_path=*.shards.index.size.recovered_in_bytes")
                    .findValues("recovered_in_bytes")
                    .stream()
                    .mapToLong(JsonNode::asLong)
                    .sum();
        }
    }

    /** Applies the cluster without follow, and removes it after its first answer. */
    private double secondsToServe(String name, int documents) {
        Instant applied = Instant.now();
        Cluster cluster = namespace.apply(restoring(name, ""));
        double seconds = FastWaiting.seconds(applied, RecoverySection.firstAnswer(cluster, documents));
        remove(cluster);
        return seconds;
    }

    private void remove(Cluster cluster) {
        resources.delete(SnapshotRepository.class, cluster.name(), TIMEOUT);
        LiveCluster.remove(cluster);
    }

    private void repository(String cluster, boolean readOnly) {
        resources.apply("SnapshotRepository", cluster, """
                clusterRef: {name: %s}
                readOnly: %s
                fs: {location: %s}
                settings: {max_snapshot_bytes_per_sec: 1gb}
                """.formatted(cluster, readOnly, location));
    }

    private ClusterManifest restoring(String name, String fields) {
        return manifest(name)
                .put("/restoreFrom", "{repositoryRef: {name: " + name + "}, includeSecurity: true, " + fields + "}");
    }

    private ClusterManifest manifest(String name) {
        return folder.mountedBy(ClusterManifest.load("single").named(name).putInPool("node", "storage", "{size: 8Gi}"));
    }

    /** Writes the first documents of each index, or replaces them. */
    private void write(Cluster cluster, int documents) {
        cluster.elastic().send("PUT", "/_index_template/data", """
                {"index_patterns": ["data-*"], "template": {"settings": {"number_of_replicas": 0}, "mappings": {"dynamic": false}}}""");
        byte[] bytes = new byte[RANDOM_BYTES];
        for (int index = 0; index < INDICES; index++) {
            cluster.elastic().index("data-" + index, documents, id -> {
                random.nextBytes(bytes);
                return "{\"text\":\"" + Base64.getEncoder().encodeToString(bytes) + "\"}";
            });
        }
    }

    private String backUp(String name) {
        resources.apply("Snapshot", name, "{repositoryRef: {name: first}, deletionPolicy: Retain}");
        resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", TIMEOUT);
        return resources.get(Snapshot.class, name).getStatus().snapshot();
    }
}
