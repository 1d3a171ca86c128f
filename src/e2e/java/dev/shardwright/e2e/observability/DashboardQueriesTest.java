package dev.shardwright.e2e.observability;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.Resources;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.external.Prometheus;
import dev.shardwright.e2e.harness.external.SharedFolder;
import dev.shardwright.operator.metrics.Monitoring;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the dashboards with a real Prometheus and a real Elasticsearch. AlertsTest tests the alerts. */
@EndToEnd
@DisplayName("Monitoring")
@Tag("full")
class DashboardQueriesTest {
    private static final Duration SOON = Duration.ofMinutes(4);

    /**
     * Metrics that exist only with a blocked standby, a license that expires, or a list of namespaces.
     * MetricsEndpointTest and NamespaceListTest check their samples.
     */
    private static final List<String> METRICS_OF_OTHER_SETUPS = List.of(
            "shardwright_blocked_standby_resource",
            "shardwright_license_expiration_timestamp_seconds",
            "shardwright_namespace_reconciled");

    @TempDir
    private Path folder;

    @Test
    @DisplayName("Prometheus has data for every query of the dashboards, and for the alerts' metrics that apply")
    void everyQueryHasData(TestNamespaces namespaces, Operator operator) throws Exception {
        operator.awaitReady();
        TestNamespace namespace = namespaces.open("monitoring");
        ClusterManifest manifest = SharedFolder.in(namespace).mountedBy(ClusterManifest.load("single"));
        Resources resources =
                new Resources(namespace).apply("SnapshotRepository", "backups", """
                clusterRef: {name: single}
                fs: {location: %s/monitoring}
                """.formatted(SharedFolder.PATH));
        Elastic elasticsearch = namespace.apply(manifest).awaitGreen().elastic();
        elasticsearch.send("PUT", "/logs", "{\"settings\":{\"number_of_replicas\":0}}");
        elasticsearch.index("logs", 100);
        resources.await(SnapshotRepository.class, "backups", "Ready", "True", "Verified", SOON);
        resources.apply("SnapshotSchedule", "often", """
                schedule: "* * * * *"
                retention: {maxCount: 2}
                template: {spec: {repositoryRef: {name: backups}}}
                drill: {schedule: "* * * * *", scratchIndices: {prefix: rehearsal-}}
                """);

        resources.apply("ClusterContent", "settings", """
                clusterRef: {name: single}
                clusterSettings: {search.max_buckets: 20000}
                """);
        resources.apply("ElasticUser", "reader", """
                clusterRef: {name: single}
                roles: [viewer]
                secretName: reader
                """);

        List<String> missing = new ArrayList<>(Monitoring.queries().stream()
                .map(query -> query.replace("$namespace", namespace.name())
                        .replace("$cluster", "single")
                        .replace("$__rate_interval", "1m"))
                .toList());
        missing.addAll(Monitoring.metricsOfAlerts());
        missing.removeAll(METRICS_OF_OTHER_SETUPS);
        assertThat(missing).hasSizeGreaterThan(50);
        try (Prometheus prometheus = new Prometheus(namespace, operator, folder)) {
            Waiting.until("data for every query", SOON, () -> "no data for " + missing, () -> {
                missing.removeIf(prometheus::hasData);
                return missing.isEmpty();
            });
        }
    }
}
