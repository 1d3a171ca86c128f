package dev.shardwright.e2e.validation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Overrides of operator-owned settings that need running pods to test. BadInputTest covers those that validation rejects. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.SHORT + 10)
@DisplayName("Settings that the operator needs cannot be overridden by accident")
class OverriddenSettingsTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");
    private static final String VARIABLES = """
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: variables}
            data: {TIER: hot%s}
            """;

    @Test
    @DisplayName("envFrom with cluster.name: the node does not start and Stalled explains why; it starts when the"
            + " variable is removed")
    void envFrom(TestNamespaces namespaces) {
        TestNamespace namespace = namespaces.open("owned");
        namespace.apply(VARIABLES.formatted(", cluster.name: docker-cluster"));
        Cluster cluster = namespace.apply(SINGLE.putInPool(
                "node",
                "podTemplate",
                "spec: {containers: [{name: elasticsearch, envFrom: [{configMapRef: {name: variables}}]}]}"));

        assertThat(cluster.await("Stalled", "True", Duration.ofMinutes(3)).getMessage())
                .contains("envFrom", "cluster.name")
                .doesNotContain("TIER");

        namespace.apply(VARIABLES.formatted(""));
        cluster.awaitGreen();
    }

    @Test
    @DisplayName("TLS of the HTTP port is switched off while the cluster hibernates")
    void tls(TestNamespaces namespaces) {
        TestNamespace namespace = namespaces.open("owned");
        Cluster cluster = namespace.apply(SINGLE).awaitGreen();
        String uuid = cluster.uuid();

        namespace.apply(SINGLE.put("/hibernate", "true"));
        Waiting.until("no node runs", Duration.ofMinutes(4), cluster::progress, () -> cluster.condition("Ready")
                .filter(c -> c.getReason().equals("Hibernated"))
                .isPresent());
        ClusterManifest plain = SINGLE.put("/http", "tls: {disabled: true}");
        namespace.apply(plain.put("/hibernate", "true"));
        namespace.apply(plain);

        cluster.awaitGreen();
        assertThat(cluster.uuid()).isEqualTo(uuid);
    }
}
