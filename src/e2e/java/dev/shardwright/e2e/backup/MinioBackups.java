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
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.S3Server;
import io.fabric8.kubernetes.client.CustomResource;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/**
 * One node with a repository in MinIO, and an old index with 100 documents.
 *
 * @param repository the name of the repository, which is also its path
 */
record MinioBackups(TestNamespace namespace, S3Server minio, Resources resources, String repository) {
    static final Duration SOON = Duration.ofMinutes(4);
    static final String OLD = "app-2024.01.01";
    private static final String BUCKET = "backups";

    /** Starts with the repository "backups". */
    static MinioBackups in(TestNamespace namespace) {
        S3Server minio = S3Server.minio(namespace).bucket(BUCKET);
        MinioBackups backups = new MinioBackups(namespace, minio, new Resources(namespace), "backups");
        namespace.apply(minio.keys().credentials("keys"));
        backups.applyRepository("");
        namespace.apply(manifest()).awaitGreen();
        backups.awaitVerified();
        backups.index(OLD, 100);
        return backups;
    }

    /** Gives the next test a new repository and a new old index. Of what earlier tests made, only repositories stay. */
    MinioBackups startOver(String name, String settings) {
        deleteAll(IndexLifecycle.class);
        deleteAll(SnapshotSchedule.class);
        deleteAll(Restore.class);
        deleteAll(Snapshot.class);
        indices().forEach(index -> elastic().send("DELETE", "/" + index, null));
        index(OLD, 100);
        cluster().awaitGreen();
        return withRepository(name, settings);
    }

    MinioBackups withRepository(String name, String settings) {
        MinioBackups backups = new MinioBackups(namespace, minio, resources, name);
        backups.applyRepository(settings);
        backups.awaitVerified();
        return backups;
    }

    void deleteAll(Class<? extends CustomResource<?, ?>> kind) {
        for (CustomResource<?, ?> resource : resources.all(kind)) {
            resources.delete(kind, resource.getMetadata().getName(), SOON);
        }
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

    /** The indices of users, and the hidden copies that the operator makes of them. */
    List<String> indices() {
        return Stream.of("*,-.*?format=json", ".shardwright.*?expand_wildcards=all&format=json")
                .flatMap(query -> elastic().get("/_cat/indices/" + query).findValuesAsText("index").stream())
                .toList();
    }

    /** All have one client, so a further one restarts no node. */
    void applyRepository(String settings) {
        resources.apply(
                "SnapshotRepository", repository, """
                clusterRef: {name: single}
                s3: {bucket: %s, basePath: %s, endpoint: "%s", region: us-east-1, pathStyleAccess: true, client: backups,
                  credentials: {type: Static, secretName: keys}}
                settings: {%s}
                """.formatted(BUCKET, repository, minio.endpoint(), settings));
    }

    void awaitVerified() {
        resources.await(SnapshotRepository.class, repository, "Ready", "True", "Verified", SOON);
    }

    /** Its drills and its retention work by themselves, but each run needs {@link #run}. */
    void schedule(String more) {
        resources.apply(
                "SnapshotSchedule",
                "often",
                "{schedule: '%s', suspend: true, template: {spec: {repositoryRef: {name: %s}}}, %s}"
                        .formatted(RequestedRuns.LEAP_DAY, repository, more));
    }

    SnapshotScheduleStatus schedule() {
        return resources.get(SnapshotSchedule.class, "often").getStatus();
    }

    /** Returns the name of the Snapshot. */
    String run() {
        return new RequestedRuns(namespace, "often").run(repository);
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
        resources.apply("Snapshot", name, "{repositoryRef: {name: %s}, %s}".formatted(repository, more));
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
        return minio.objects(BUCKET, repository + "/").stream()
                .filter(key -> key.matches(repository + "/" + pattern))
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
