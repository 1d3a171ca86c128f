package dev.shardwright.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** An operator that works in its own namespace alone. */
@EndToEnd
@Isolated("stops the operator")
@DisplayName("E11 rights")
@Tag("full")
class E11NamespacedTest {
    @Test
    @DisplayName("E11 rights: an operator of one namespace, without any ClusterRole, runs a green cluster")
    void oneNamespace(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        String manifests = Command.run("kubectl", "kustomize", "deploy/namespaced")
                .replaceAll("image: ghcr.io/shardwright/.*", "image: " + operator.image());
        assertThat(manifests).doesNotContain("ClusterRole");
        TestNamespace namespace = namespaces.open("e11");
        operator.scale(0); // it watches all namespaces: no two operators for one cluster
        try {
            namespace.apply(manifests);
            Cluster cluster = namespace.apply(ClusterManifest.load("single")).awaitGreen();
            assertThat(cluster.elastic().nodes()).hasSize(1);
        } finally {
            namespace
                    .client()
                    .apps()
                    .deployments()
                    .inNamespace(namespace.name())
                    .delete();
            operator.scale(1);
        }
        namespace.close();
    }
}
