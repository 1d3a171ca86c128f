package dev.shardwright.e2e.upgrade;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.UpgradeSnapshotStatus;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The cluster has neither restoreFrom nor spec.update, and its schedule saves a part of it. */
@EndToEnd
@Tag("full")
@DisplayName("The snapshot of a schedule before an upgrade")
class SnapshotOfScheduleTest {
    private static final Duration SOON = Duration.ofMinutes(5);
    private static final String SCHEDULE =
            "{schedule: '@yearly', template: {spec: {repositoryRef: {name: backups}, indices: %s}}}";

    @Test
    @DisplayName("the upgrade waits while the snapshot fails, and the snapshot lacks what the schedule excludes")
    void waitsAndSavesTheSame(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("upgrade-part");
        Resources resources = new Resources(namespace);
        ClusterManifest manifest = SharedFolder.in(namespace)
                .mountedBy(ClusterManifest.load("single").withoutTrial().withVersion(AVAILABLE.major(8)));
        resources.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: single}\nfs: {location: " + SharedFolder.PATH + "/part}");
        Cluster cluster = namespace.apply(manifest).awaitGreen();
        for (String index : new String[] {"orders", "cache-1"}) {
            cluster.elastic().send("PUT", "/" + index, "{\"settings\": {\"number_of_replicas\": 0}}");
            cluster.elastic().index(index, 5);
        }
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        resources.apply("SnapshotSchedule", "nightly", SCHEDULE.formatted("[orders, missing]"));

        namespace.apply(manifest.withVersion(AVAILABLE.major(9)));
        assertThat(resources
                        .await(ElasticCluster.class, "single", "Stalled", "True", "UpgradeBlocked", SOON)
                        .getMessage())
                .contains("missing", "snapshotBeforeUpgrade: false");
        assertThat(cluster.elastic().get("/").at("/version/number").asText()).isEqualTo(AVAILABLE.major(8));

        resources.apply("SnapshotSchedule", "nightly", SCHEDULE.formatted("['*', '-cache-*']"));
        Waiting.until("the upgrade", SOON, cluster::progress, () -> AVAILABLE
                .major(9)
                .equals(cluster.status().orElseThrow().version()));
        UpgradeSnapshotStatus taken =
                cluster.awaitGreen().status().orElseThrow().upgradeSnapshot();
        assertThat(taken.state()).isEqualTo(UpgradeSnapshotStatus.State.Taken);
        assertThat(taken.schedule()).isEqualTo("nightly");
        assertThat(cluster.elastic()
                        .get("/_snapshot/backups/" + taken.snapshot())
                        .at("/snapshots/0/indices"))
                .extracting(JsonNode::asText)
                .contains("orders")
                .doesNotContain("cache-1");
    }
}
