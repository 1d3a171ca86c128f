package dev.shardwright.e2e.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.server.backup.Backups;
import java.time.Duration;
import java.util.List;

/**
 * One node with a repository in MinIO, and an old index with 100 documents.
 *
 * @param repository the name of the repository, which is also its path
 */
record MinioBackups(TestNamespace namespace, S3Server minio, Resources resources, String repository)
        implements Backups {
    static final Duration SOON = Duration.ofMinutes(4);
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

    static ClusterManifest manifest() {
        return ClusterManifest.load("single").withoutTrial();
    }

    Cluster cluster() {
        return namespace.cluster(clusterName());
    }

    @Override
    public String clusterName() {
        return "single";
    }

    @Override
    public Elastic elastic() {
        return cluster().elastic();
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

    @Override
    public List<String> files(String pattern) {
        return minio.objects(BUCKET, repository + "/").stream()
                .filter(key -> key.matches(repository + "/" + pattern))
                .toList();
    }

    @Override
    public void lose(List<String> files) {
        assertThat(files).isNotEmpty();
        files.forEach(key -> minio.delete(BUCKET, key));
    }
}
