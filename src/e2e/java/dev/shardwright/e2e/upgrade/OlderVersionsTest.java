package dev.shardwright.e2e.upgrade;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.restarted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.e2e.harness.observe.ShutdownRecords;
import dev.shardwright.e2e.harness.run.ClusterInUse;
import dev.shardwright.e2e.harness.versions.DevVersions;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One release for each way in which the versions differ. */
@EndToEnd
@Tag("full")
@DisplayName("Older versions")
@Order(EndToEnd.LONGEST)
class OlderVersionsTest {
    private static final Duration SOON = Duration.ofMinutes(3);

    /** This wait is longer than the probe needs to make a pod unready. */
    private static final Duration FAILED_PROBES = Duration.ofSeconds(20);

    static List<String> versions() {
        return SuiteShare.rotating(
                List.of(DevVersions.get("ELASTICSEARCH_OLDER").split(" ", -1)), 2);
    }

    @Execution(ExecutionMode.CONCURRENT)
    @ParameterizedTest(name = "{0} forms a cluster, restarts, and stays ready after a restore of the global state")
    @MethodSource("versions")
    @DisplayName("Older versions:")
    void formsRestartsAndRestores(String version, TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        LocalKubernetes.provideElasticsearch(version);
        TestNamespace namespace = namespaces.open("v" + version.replace('.', '-'));
        ClusterManifest manifest = SharedFolder.in(namespace)
                .mountedBy(ClusterManifest.load("single").withVersion(version));
        Cluster cluster = namespace.apply(manifest).awaitGreen();
        assertThat(cluster.status().orElseThrow().version()).isEqualTo(version);
        ClusterInUse inUse = ClusterInUse.fill(cluster);
        Elastic api = cluster.elastic();
        api.send("PUT", "/orders", "{\"settings\": {\"number_of_replicas\": 0}}");
        api.index("orders", 100);

        Map<String, String> before = cluster.incarnations();
        applyAndWait(cluster, restarted(manifest), A_FEW_NODES);
        assertThat(cluster.incarnations()).isNotEqualTo(before);
        assertThat(ShutdownRecords.of(cluster).reasons()).isEmpty();

        api.send("PUT", "/_index_template/orders", "{\"index_patterns\": [\"orders-*\"]}");
        Resources resources = new Resources(namespace);
        resources.apply(
                "SnapshotRepository",
                "backups",
                "clusterRef: {name: single}\nfs: {location: " + SharedFolder.PATH + "}");
        resources.apply("Snapshot", "all", "repositoryRef: {name: backups}");
        resources.await(Snapshot.class, "all", "Succeeded", "True", "Completed", SOON);
        api.send("DELETE", "/orders", null);
        api.send("DELETE", "/_index_template/orders", null);
        resources.apply("Restore", "all", "snapshotRef: {name: all}\nindices: [orders]\nincludeGlobalState: true");
        resources.await(Restore.class, "all", "Succeeded", "True", "Verified", SOON);

        cluster.awaitGreen();
        Waiting.during("the cluster is ready", FAILED_PROBES, cluster::progress, cluster::isGreen);
        assertThat(api.count("orders")).isEqualTo(100);
        assertThat(api.get("/_index_template/orders").findValuesAsText("name")).containsExactly("orders");
        inUse.verify();
        namespace.delete();
    }
}
