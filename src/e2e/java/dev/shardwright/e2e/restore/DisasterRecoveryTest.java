package dev.shardwright.e2e.restore;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.NamespaceBackup;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Permissions;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.external.S3Server;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.run.Figures;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Follows docs/disaster-recovery.md after a namespace was deleted. The bucket is in another namespace. Each test deletes
 * the namespace, and brings back the same original in another way. Only the first one still has its volumes.
 */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONGEST)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@DisplayName("Disaster recovery")
class DisasterRecoveryTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");
    private static final Duration SOON = Duration.ofMinutes(3);
    private static final String ORDERS = "orders";
    private static final int IN_OLD_SNAPSHOT = 300;
    private static final int LATER = 500;
    private static final String KEYS = "s3-keys";
    private static final String OVERWRITE = "snapshotRef: {name: old}\nconflict: Overwrite\n";

    private static S3Server s3;
    private static TestNamespace namespace;
    private static Resources resources;
    private static Permissions permissions;
    private static Cluster cluster;
    private static String originalUuid;
    private static String oldSnapshot;
    private static NamespaceBackup forNewClaims;
    private static NamespaceBackup forEmptyVolumes;

    @BeforeAll
    static void original(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        namespace = namespaces.open("recovery");
        resources = new Resources(namespace);
        permissions = new Permissions(operator, namespace);
        cluster = namespace.cluster(SINGLE.name());
        s3 = S3Server.minio(namespaces.open("bucket")).bucket("backups");
        applyCluster();
        Elastic elastic = cluster.awaitGreen().elastic();
        originalUuid = cluster.uuid();
        elastic.send("PUT", "/" + ORDERS, "{\"settings\": {\"number_of_replicas\": 0}}");
        elastic.index(ORDERS, IN_OLD_SNAPSHOT);
        applySnapshot("old");
        oldSnapshot = awaitSnapshot("old");
        forNewClaims = NamespaceBackup.of(namespace);
        forEmptyVolumes = NamespaceBackup.of(namespace);
        elastic.index(ORDERS, LATER);
        applySnapshot("later");
        awaitSnapshot("later");
    }

    @Test
    @Order(1)
    @DisplayName("Disaster recovery with volumes: 0 documents lost, a finished Restore does not run again, a Snapshot"
            + " finds its snapshot, the schedule goes on")
    void withVolumes(Figures figures) {
        applySchedule();
        resources.apply("Restore", "rollback", OVERWRITE);
        resources.await(Restore.class, "rollback", "Succeeded", "True", "Verified", SOON);
        assertThat(cluster.elastic().get("/_component_template/shardwright-*").path("component_templates"))
                .as("marks")
                .hasSize(1);
        cluster.elastic().index(ORDERS, LATER);
        awaitScheduledSnapshotAfter(Instant.EPOCH);

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.singleCopy("written"))) {
            NamespaceBackup.of(namespace).putBackWithVolumes();
            Instant putBack = Instant.now();
            adoptAndAwaitGreen();

            resources.await(Restore.class, "rollback", "Succeeded", "True", "AlreadyRestored", SOON);
            assertOldSnapshotIsFound();
            resources.delete(Restore.class, "rollback", SOON);
            resources.apply("Restore", "rollback", OVERWRITE);
            resources.await(Restore.class, "rollback", "Succeeded", "True", "AlreadyRestored", SOON);
            awaitScheduledSnapshotAfter(putBack);

            assertThat(cluster.elastic().count(ORDERS)).isEqualTo(LATER);
            monitor.finishAndVerify(figures, "namespace-put-back");
        }
    }

    @Test
    @Order(2)
    @DisplayName("Disaster recovery without volumes: a new cluster forms, and an old Snapshot is restored and verified")
    void withoutVolumes() {
        forNewClaims.putBackWithout(List.of(PersistentVolumeClaim.class, StatefulSet.class, ControllerRevision.class));
        allowAdoption("\"true\"");
        startEmpty();
        adoptAndAwaitGreen();
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        assertOldSnapshotIsFound();
        resources.apply("Restore", "recovery", "snapshotRef: {name: old}\n");

        resources.await(Restore.class, "recovery", "Succeeded", "True", "Verified", SOON);
        assertThat(cluster.elastic().count(ORDERS)).isEqualTo(IN_OLD_SNAPSHOT);
    }

    @Test
    @Order(3)
    @DisplayName("Disaster recovery from Git and the bucket: the last snapshot is restored, a Snapshot finds its"
            + " snapshot, the schedule goes on")
    void fromGitAndBucket() {
        namespace.recreate();
        applyCluster();
        startEmpty();
        cluster.awaitGreen();
        patchRepository("{\"readOnly\": false}");
        resources.await(SnapshotRepository.class, "backups", "Ready", "False", "SecondWriter", SOON);
        cluster.awaitStalledMessage("a restore comes first", SOON);
        assertThat(resources
                        .await(ElasticCluster.class, cluster.name(), "Stalled", "False", "ActionRecommended", SOON)
                        .getMessage())
                .contains("snapshots of another cluster (" + originalUuid);
        resources.apply("Restore", "recovery", "repositoryRef: {name: backups}\nsnapshot: _latest\n");
        resources.await(Restore.class, "recovery", "Succeeded", "True", "Verified", SOON);
        assertThat(cluster.elastic().count(ORDERS)).isEqualTo(LATER);

        patchRepository("{\"readOnly\": true}");
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        applySnapshot("old");
        assertOldSnapshotIsFound();
        patchRepository("{\"readOnly\": false, \"succeeds\": \"" + originalUuid + "\"}");
        Instant succeeded = Instant.now();
        applySchedule();
        awaitScheduledSnapshotAfter(succeeded);
    }

    @Test
    @Order(4)
    @DisplayName("Disaster recovery with claims whose volumes are empty: no second cluster forms, and Stalled says why")
    void emptyVolumes() {
        forEmptyVolumes.putBackWithEmptyVolumes();
        allowAdoption("\"true\"");

        Condition stalled = resources.await(
                ElasticCluster.class, cluster.name(), "Stalled", "True", "CannotElectMaster", Duration.ofMinutes(10));
        assertThat(stalled.getMessage()).contains("data-single-node-0").containsIgnoringCase("empty");
        assertThat(cluster.is("Ready")).isFalse();
        assertThat(cluster.uuid()).isEqualTo(originalUuid);
    }

    private static void applyCluster() {
        namespace.apply(s3.keys().credentials(KEYS));
        resources.apply("SnapshotRepository", "backups", """
                clusterRef: {name: single}
                s3:
                  bucket: backups
                  endpoint: %s
                  region: us-east-1
                  pathStyleAccess: true
                  credentials: {type: Static, secretName: %s}
                """.formatted(s3.endpoint(), KEYS));
        namespace.apply(SINGLE);
    }

    /** The new cluster has no spec.restoreFrom, and so asks. */
    private static void startEmpty() {
        cluster.awaitStalledMessage("the Services stay closed", Cluster.FORMATION);
        assertThat(cluster.endpoints()).isEmpty();
        patchRepository("{\"readOnly\": true}");
    }

    private static void patchRepository(String spec) {
        namespace
                .client()
                .resources(SnapshotRepository.class)
                .inNamespace(namespace.name())
                .withName("backups")
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\": " + spec + "}");
    }

    private static void applySnapshot(String name) {
        resources.apply("Snapshot", name, "repositoryRef: {name: backups}\nindices: [orders]\n");
    }

    /** Returns its name in the repository. */
    private static String awaitSnapshot(String name) {
        resources.await(Snapshot.class, name, "Succeeded", "True", "Completed", SOON);
        return resources.get(Snapshot.class, name).getStatus().snapshot();
    }

    private static void assertOldSnapshotIsFound() {
        assertThat(awaitSnapshot("old")).isEqualTo(oldSnapshot);
        assertThat(cluster.elastic().get("/_snapshot/backups/old*").findValuesAsText("snapshot"))
                .containsExactly(oldSnapshot);
    }

    private static void applySchedule() {
        resources.apply("SnapshotSchedule", "often", """
                schedule: "* * * * *"
                template: {spec: {repositoryRef: {name: backups}, indices: [orders]}}
                """);
    }

    private static void awaitScheduledSnapshotAfter(Instant time) {
        Waiting.until(
                "a scheduled snapshot",
                SOON,
                () -> resources.state(SnapshotSchedule.class, "often", ""),
                () -> Optional.ofNullable(
                                resources.get(SnapshotSchedule.class, "often").getStatus())
                        .map(SnapshotScheduleStatus::lastSuccess)
                        .filter(run -> Instant.parse(run.at()).isAfter(time))
                        .isPresent());
    }

    private static void adoptAndAwaitGreen() {
        allowAdoption("\"true\"");
        cluster.awaitGreen();
        allowAdoption("null");
        cluster.awaitSettled(A_FEW_NODES);
    }

    private static void allowAdoption(String json) {
        permissions.grant("adopt-orphans");
        cluster.resource()
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        "{\"metadata\": {\"annotations\": {\"shardwright.dev/adopt-orphans\": " + json + "}}}");
    }
}
