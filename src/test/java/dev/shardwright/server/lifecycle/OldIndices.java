package dev.shardwright.server.lifecycle;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.lifecycle.IndexLifecycleStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.server.ElasticRequests;
import dev.shardwright.server.Site;
import dev.shardwright.server.UserResources;
import dev.shardwright.server.backup.RequestedRuns;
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
public record OldIndices(UserResources resources, ElasticRequests api, String cluster) {
    private static final DateTimeFormatter DATE = DateTimeFormatter.ofPattern("uuuu.MM.dd");

    /** The server of the site, with the repository "backups" in a folder. */
    static OldIndices withRepository(Site site) {
        OldIndices old = new OldIndices(site, site.elastic(), "clusterRef: {name: es}");
        old.addRepository("fs: {location: " + site.folder("backups") + "}");
        return old;
    }

    /** The name of the index for that day. */
    static String name(int daysAgo) {
        return "app-" + LocalDate.now(ZoneOffset.UTC).minusDays(daysAgo).format(DATE);
    }

    /** Creates the index for that day, with this number of segments. */
    public String create(int daysAgo, int segments, int documentsEach) {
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
    public void addRepository(String location) {
        resources.apply("SnapshotRepository", "backups", cluster + "\n" + location);
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified");
    }

    /** Creates a suspended schedule for the repository "backups", and gives it one run. */
    public void takeOneSnapshot() {
        resources.apply("SnapshotSchedule", "often", """
                schedule: "%s"
                suspend: true
                retention: {maxCount: 3}
                template: {spec: {repositoryRef: {name: backups}}}
                """.formatted(RequestedRuns.LEAP_DAY));
        new RequestedRuns(resources, "often").run("backups");
        resources.await(SnapshotSchedule.class, "often", "Protected", "True", "LastRunSucceeded");
    }

    public void manage() {
        // Nothing is merged near the low watermark, and the nodes share their disk with other programs.
        api.send("PUT", "/_cluster/settings", ElasticRequests.diskWatermarks("97%", "98%", "99%"));
        resources.apply("IndexLifecycle", "old", cluster + """

                indices: ["app-*"]
                rules: {optimizeAfter: 1d, closeAfter: 30d, deleteAfter: 1y}
                requireSnapshot: {scheduleName: often}
                """);
    }

    public IndexLifecycleStatus status() {
        return resources.get(IndexLifecycle.class, "old").getStatus();
    }

    public void await(String what, Predicate<IndexLifecycleStatus> wanted) {
        resources.until(what, () -> Optional.ofNullable(status()).filter(wanted).isPresent());
    }

    /** The state of the index: open or close. Empty if it does not exist. */
    public String state(String index) {
        return api.get("/_cluster/state/metadata?filter_path=metadata.indices.*.state")
                .path("metadata")
                .path("indices")
                .path(index)
                .path("state")
                .asText("");
    }

    public long segments(String index) {
        return api.get("/" + index + "/_stats/segments")
                .at("/_all/total/segments/count")
                .asLong(-1);
    }
}
