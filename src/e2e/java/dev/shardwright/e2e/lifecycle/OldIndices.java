package dev.shardwright.e2e.lifecycle;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.e2e.backup.RequestedRuns;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A cluster with indices of several days, and an IndexLifecycle for them.
 *
 * @param cluster the cluster in the spec of resources: clusterRef or external
 */
record OldIndices(Resources resources, Elastic api, String cluster) {
    static final Duration SOON = Duration.ofMinutes(4);
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("uuuu.MM.dd");

    /** Starts one node with the repository "backups" in a folder. */
    static OldIndices withRepository(TestNamespace namespace) {
        String cluster = "clusterRef: {name: single}";
        ClusterManifest manifest = SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single"));
        Resources resources = new Resources(namespace)
                .apply("SnapshotRepository", "backups", cluster + "\nfs: {location: " + SharedFolder.PATH + "}");
        return new OldIndices(resources, namespace.apply(manifest).awaitGreen().elastic(), cluster);
    }

    /** The name of the index for that day. */
    static String name(int daysAgo) {
        return "app-" + LocalDate.now(ZoneOffset.UTC).minusDays(daysAgo).format(DATE);
    }

    /** Creates the index for that day, with this number of segments. */
    String create(int daysAgo, int segments, int documentsEach) {
        String index = name(daysAgo);
        api.send(
                "PUT",
                "/" + index,
                "{\"settings\":{\"number_of_shards\":1,\"number_of_replicas\":0,\"merge.policy.segments_per_tier\":100}}");
        for (int segment = 0; segment < segments; segment++) {
            int first = segment * documentsEach;
            StringBuilder bulk = new StringBuilder();
            for (int i = first; i < first + documentsEach; i++) {
                bulk.append("{\"index\":{\"_id\":\"%d\"}}\n{\"n\":%d}\n".formatted(i, i));
            }
            api.send("POST", "/" + index + "/_bulk?refresh=true", bulk.toString());
        }
        return index;
    }

    /** Creates the repository "backups" at this location. */
    void addRepository(String location) {
        resources.apply("SnapshotRepository", "backups", cluster + "\n" + location);
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
    }

    /** Creates a suspended schedule for the repository "backups", and gives it one run. */
    void takeOneSnapshot(TestNamespace namespace) {
        resources.apply("SnapshotSchedule", "often", """
                schedule: "%s"
                suspend: true
                retention: {maxCount: 3}
                template: {spec: {repositoryRef: {name: backups}}}
                """.formatted(RequestedRuns.LEAP_DAY));
        new RequestedRuns(namespace, "often").run("backups");
        resources.await(SnapshotSchedule.class, "often", "Protected", "True", "LastRunSucceeded", SOON);
    }

    void manage() {
        // Nothing is merged near the low watermark, and the nodes share their disk with other programs.
        api.send("PUT", "/_cluster/settings", Elastic.diskWatermarks("97%", "98%", "99%"));
        resources.apply("IndexLifecycle", "old", cluster + """

                indices: ["app-*"]
                rules: {optimizeAfter: 1d, closeAfter: 30d, deleteAfter: 1y}
                requireSnapshot: {scheduleName: often}
                """);
    }

    IndexLifecycleStatus status() {
        return resources.get(IndexLifecycle.class, "old").getStatus();
    }

    void await(String what, Duration atMost, Predicate<IndexLifecycleStatus> wanted) {
        Waiting.until(
                what,
                atMost,
                () -> resources.state(IndexLifecycle.class, "old", "") + " " + status().kept(),
                () -> Optional.ofNullable(status()).filter(wanted).isPresent());
    }

    /** The state of the index: open or close. Empty if it does not exist. */
    String state(String index) {
        return api.get("/_cluster/state/metadata?filter_path=metadata.indices.*.state")
                .path("metadata")
                .path("indices")
                .path(index)
                .path("state")
                .asText("");
    }

    long segments(String index) {
        return api.get("/" + index + "/_stats/segments")
                .at("/_all/total/segments/count")
                .asLong(-1);
    }
}
