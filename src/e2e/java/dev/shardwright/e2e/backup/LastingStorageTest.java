package dev.shardwright.e2e.backup;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.versions.EachMajorVersion;
import dev.shardwright.server.backup.RequestedRuns;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;

/** Backups are green only on storage that lasts, and only while their files exist. */
@EndToEnd
@Tag("full")
@DisplayName("Storage of snapshots")
class LastingStorageTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final String SCHEDULE =
            "schedule: '%s'\nsuspend: true\ntemplate: {spec: {repositoryRef: {name: %s}}}\n";

    private Resources resources;

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "version {0}")
    @EachMajorVersion
    @DisplayName("an emptyDir and the data volume protect nothing, and a restart shows which snapshots are gone")
    void restartOfTheOnlyNode(int major, TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("lasting-" + major);
        ClusterManifest manifest = SharedFolder.in(namespace)
                .mountedBy(ClusterManifest.load("single").withVersion(AVAILABLE.major(major)))
                .withoutTrial()
                .put("/config", "{path.repo: [/tmp/backup, /usr/share/elasticsearch/data/backup, /snapshots]}");
        resources = new Resources(namespace);
        repository("scratch", "relative");
        repository("beside", "/usr/share/elasticsearch/data/backup");
        repository("shared", SharedFolder.PATH);
        Cluster cluster = namespace.apply(manifest).awaitGreen();
        cluster.elastic().send("PUT", "/orders", "{\"settings\": {\"number_of_replicas\": 0}}");
        cluster.elastic().index("orders", 10);

        assertThat(awaitNotDurable("scratch")).startsWith("/tmp/backup/relative is on the emptyDir");
        assertThat(awaitNotDurable("beside")).contains("the data volume");
        resources.await(SnapshotRepository.class, "shared", "Ready", "True", "Verified", SOON);
        String onEmptyDir = scheduleWithOneRun(namespace, "scratch");
        String deleted = scheduleWithOneRun(namespace, "shared");
        resources.apply("Snapshot", "kept", "repositoryRef: {name: beside}");
        resources.await(SnapshotSchedule.class, "scratch", "Protected", "False", "StorageNotDurable", SOON);
        resources.await(SnapshotSchedule.class, "shared", "Protected", "True", "LastRunSucceeded", SOON);
        resources.await(Snapshot.class, "kept", "Succeeded", "True", "Completed", SOON);
        String inRepository = resources.get(Snapshot.class, deleted).getStatus().snapshot();

        cluster.elastic().send("DELETE", "/_snapshot/shared/" + inRepository, "");
        namespace.apply(manifest.put("/update/restartTrigger", "now"));

        resources.await(Snapshot.class, onEmptyDir, "Succeeded", "False", "SnapshotLost", SOON);
        resources.await(Snapshot.class, deleted, "Succeeded", "False", "SnapshotLost", SOON);
        resources.await(SnapshotSchedule.class, "shared", "Protected", "False", "SnapshotLost", SOON);
        assertThat(resources.state(SnapshotRepository.class, "scratch", "Ready"))
                .contains("False", "RepositoryDisabled", "is on the emptyDir");
        Waiting.until(
                "no kept snapshot",
                SOON,
                () -> resources.state(SnapshotSchedule.class, "scratch", ""),
                () -> resources
                                .get(SnapshotSchedule.class, "scratch")
                                .getStatus()
                                .kept()
                        == 0);

        cluster.elastic().send("DELETE", "/orders", "");
        resources.apply("Restore", "orders", "snapshotRef: {name: kept}\nindices: [orders]");
        Waiting.until(
                "the restore from the data volume",
                SOON,
                () -> resources.state(Restore.class, "orders", ""),
                () -> resources.get(Restore.class, "orders").hasFinished());
        assertThat(cluster.elastic().count("orders")).isEqualTo(10);
    }

    private void repository(String name, String location) {
        resources.apply("SnapshotRepository", name, "clusterRef: {name: single}\nfs: {location: " + location + "}");
    }

    private String awaitNotDurable(String repository) {
        return resources
                .await(SnapshotRepository.class, repository, "Ready", "False", "StorageNotDurable", SOON)
                .getMessage();
    }

    /** The schedule has the name of its repository. Returns the name of the Snapshot. */
    private String scheduleWithOneRun(TestNamespace namespace, String name) {
        resources.apply("SnapshotSchedule", name, SCHEDULE.formatted(RequestedRuns.LEAP_DAY, name));
        return new RequestedRuns(new Resources(namespace), name).run(name);
    }
}
