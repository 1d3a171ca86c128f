package dev.shardwright.e2e.recovery;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.e2e.harness.Api;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.server.backup.RequestedRuns;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** One node with repositories in a shared folder, and the manifests that bring it back. Tests use it in turn. */
final class SavedCluster {
    private final TestNamespace namespace;
    private final Api api;
    private final Statuses statuses;
    private final Resources resources;
    private final ClusterManifest withoutRestoreFrom;
    private final Map<Key, String> git = new LinkedHashMap<>();
    private ClusterManifest manifest;

    private record Key(String kind, String name) {}

    /** A schedule that writes to this repository. */
    record Schedule(String name, String repository, List<String> indices) {}

    SavedCluster(TestNamespace namespace) {
        this.namespace = namespace;
        api = new Api(namespace.client(), namespace.name());
        statuses = new Statuses(api);
        resources = new Resources(namespace);
        withoutRestoreFrom = SharedFolder.in(namespace)
                .mountedBy(ClusterManifest.load("single")
                        .named(Manifests.CLUSTER)
                        .withoutTrial()
                        .withoutOwnIndices());
        manifest = withoutRestoreFrom;
    }

    /** Leaves a running cluster without data and without other resources. A new node would take much longer. */
    void clear() {
        git.clear();
        if (api.cluster().isMissingNode() || cluster().is("Ready")) {
            new Disasters(api).loseResources();
        } else {
            new Disasters(api).loseCluster();
        }
        removeRestoreFrom();
        cluster().await("Ready", "True", Cluster.FORMATION);
        elastic()
                .get("/_data_stream")
                .path("data_streams")
                .forEach(stream -> delete("_data_stream/" + stream.path("name").asText()));
        elastic().get("/*/_settings").fieldNames().forEachRemaining(this::delete);
    }

    Cluster cluster() {
        return namespace.cluster(Manifests.CLUSTER);
    }

    Elastic elastic() {
        return cluster().elastic();
    }

    void delete(String path) {
        elastic().send("DELETE", "/" + path, "");
    }

    void apply(String kind, String name, String spec) {
        git.put(new Key(kind, name), spec);
        resources.apply(kind, name, spec);
    }

    /** Its folder has its name. */
    void applyRepository(String name, String more) {
        apply("SnapshotRepository", name, """
                clusterRef: {name: shop}
                fs: {location: %s/%s}
                %s""".formatted(SharedFolder.PATH, name, more));
        statuses.await("snapshotrepositories", name, "Ready");
    }

    Schedule applySchedule(String name, String repository, String... indices) {
        apply("SnapshotSchedule", name, """
                schedule: "%s"
                template: {spec: %s}
                """.formatted(
                        RequestedRuns.LEAP_DAY, RequestedRuns.spec(repository, List.of(indices))));
        return new Schedule(name, repository, List.of(indices));
    }

    /** Returns the name of the run in its repository. */
    String run(Schedule schedule) {
        return stored(new RequestedRuns(new Resources(namespace), schedule.name())
                .run(schedule.repository(), schedule.indices()));
    }

    /** Returns the name of the snapshot in the repository. */
    String takeSnapshot(String name, String repository) {
        resources.apply("Snapshot", name, "repositoryRef: {name: " + repository + "}");
        return stored(name);
    }

    private String stored(String resource) {
        return statuses.await("snapshots", resource, "Succeeded")
                .at("/status/snapshot")
                .asText();
    }

    void restore(String name, String spec) {
        resources.apply("Restore", name, spec);
        statuses.await("restores", name, "Succeeded");
    }

    void restoreFrom(String repository) {
        edit(new Edit(Edit.REPOSITORY, repository));
    }

    void edit(Edit edit) {
        manifest = edit.applyTo(manifest);
        namespace.apply(manifest);
    }

    void removeRestoreFrom() {
        manifest = withoutRestoreFrom;
        namespace.apply(manifest);
    }

    void awaitStatus(String plural, String name, Predicate<JsonNode> wanted) {
        Supplier<JsonNode> status = () -> api.get(plural, name).path("status");
        Waiting.until(
                plural + "/" + name, Cluster.FORMATION, () -> status.get().toString(), () -> wanted.test(status.get()));
    }

    Announcement await(String what, Predicate<Announcement> wanted) {
        Announcement point = statuses.awaitAnnouncement(what, wanted);
        Console.print("  " + point.point());
        return point;
    }

    /** The recovery point that has seen this snapshot. */
    Announcement pointAfter(String newest) {
        return await("the newest snapshot " + newest, point -> point.newest().equals(newest));
    }

    /** Loses all but the repositories, and applies the same manifests again. */
    void loseAndApplyAgain() {
        new Disasters(api).loseCluster();
        git.forEach((key, spec) -> resources.apply(key.kind(), key.name(), spec));
        namespace.apply(manifest);
    }

    /** The message of the recovery, when the cluster is ready or needs a person. */
    String awaitRecovery() {
        statuses.awaitReadyOrBlocked();
        Console.print("  " + statuses.recoveryMessage());
        return statuses.recoveryMessage();
    }
}
