package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.S3Server;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;

/** One node with the repository "backups" in MinIO, and an old index with 100 documents. */
record MinioBackups(TestNamespace namespace, S3Server minio, Resources resources) {
    static final Duration SOON = Duration.ofMinutes(4);
    static final String OLD = "app-2024.01.01";
    private static final String BUCKET = "backups";

    static MinioBackups in(TestNamespace namespace, String settings) {
        MinioBackups backups =
                new MinioBackups(namespace, S3Server.minio(namespace).bucket(BUCKET), new Resources(namespace));
        namespace.apply(backups.minio.keys().credentials("keys"));
        backups.repository("backups", settings);
        namespace.apply(manifest()).awaitGreen();
        backups.resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        backups.index(OLD, 100);
        return backups;
    }

    static ClusterManifest manifest() {
        return ClusterManifest.load("single").withoutTrial();
    }

    Cluster cluster() {
        return namespace.cluster("single");
    }

    Elastic elastic() {
        return cluster().elastic();
    }

    void index(String name, int documents) {
        elastic().send("PUT", "/" + name, "{\"settings\": {\"number_of_replicas\": 0}}");
        elastic().index(name, documents);
    }

    /** An index of about 250 kB. */
    void slowIndex(String name) {
        elastic().send("PUT", "/" + name, "{\"settings\": {\"number_of_replicas\": 0}}");
        elastic().index(name, 1_500, number -> "{\"id\": \"" + UUID.randomUUID() + "\"}");
    }

    List<String> indices() {
        return elastic().get("/_cat/indices/*,-.*?format=json").findValuesAsText("index");
    }

    /** Its name is its path. All have one client, so a further one restarts no node. */
    void repository(String name, String settings) {
        resources.apply("SnapshotRepository", name, """
                clusterRef: {name: single}
                s3: {bucket: %s, basePath: %s, endpoint: "%s", region: us-east-1, pathStyleAccess: true, client: backups,
                  credentials: {type: Static, secretName: keys}}
                settings: {%s}
                """.formatted(BUCKET, name, minio.endpoint(), settings));
    }

    /** A run every minute. */
    void schedule(String repository, String more) {
        resources.apply(
                "SnapshotSchedule",
                "often",
                "{schedule: '* * * * *', template: {spec: {repositoryRef: {name: %s}}}, %s}"
                        .formatted(repository, more));
    }

    SnapshotScheduleStatus schedule() {
        return resources.get(SnapshotSchedule.class, "often").getStatus();
    }

    String awaitProtected(String status, String reason) {
        return resources
                .await(SnapshotSchedule.class, "often", "Protected", status, reason, SOON)
                .getMessage();
    }

    void deleteOldIndices(String more) {
        resources.apply(
                "IndexLifecycle",
                "old",
                "{clusterRef: {name: single}, indices: ['app-*'], rules: {deleteAfter: 30d}, requireSnapshot: {scheduleName: often, %s}}"
                        .formatted(more));
    }

    /** Waits until the IndexLifecycle refuses the deletion, or has made it. */
    void assertKeptBecause(String text) {
        await(
                "the decision about " + OLD,
                () -> !indices().contains(OLD)
                        || resources
                                .state(IndexLifecycle.class, "old", "Stalled")
                                .contains(text));
        assertThat(indices()).contains(OLD);
    }

    /** Returns the name in the repository. */
    String snapshot(String name, String more) {
        resources.apply("Snapshot", name, "{repositoryRef: {name: backups}, %s}".formatted(more));
        resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", SOON);
        return resources.get(Snapshot.class, name).getStatus().snapshot();
    }

    /** Returns the reason and the message of the result. */
    String restore(String name, String spec) {
        resources.apply("Restore", name, "{" + spec + "}");
        resources.awaitByWatch(Restore.class, name, Restore::hasFinished, SOON);
        return resources.state(Restore.class, name, "Succeeded");
    }

    List<String> files(String pattern) {
        return minio.objects(BUCKET, "backups/").stream()
                .filter(key -> key.matches("backups/" + pattern))
                .toList();
    }

    void loseDataFiles() {
        lose(files("indices/.*/__.*"));
    }

    void lose(List<String> files) {
        assertThat(files).isNotEmpty();
        files.forEach(key -> minio.delete(BUCKET, key));
    }

    void await(String what, Callable<Boolean> done) {
        Waiting.until(
                what,
                SOON,
                () -> resources.state(SnapshotSchedule.class, "often", "")
                        + resources.state(IndexLifecycle.class, "old", ""),
                done);
    }
}
