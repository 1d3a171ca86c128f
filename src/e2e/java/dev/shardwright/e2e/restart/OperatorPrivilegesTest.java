package dev.shardwright.e2e.restart;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static dev.shardwright.e2e.harness.Changes.applyAndWait;
import static dev.shardwright.e2e.harness.Changes.restarted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespaces;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With operator privileges, only listed users may use the node shutdown API and voting exclusions. */
@EndToEnd
@Tag("full")
@DisplayName("Operator privileges")
class OperatorPrivilegesTest {
    @Test
    @DisplayName("Operator privileges: the user elastic is refused, and the operator restarts the node")
    void restart(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        ClusterManifest manifest = ClusterManifest.load("single").put("/config", """
                xpack.security.operator_privileges.enabled: true
                xpack.license.self_generated.type: trial
                """);
        Cluster cluster = namespaces.open("privileges").apply(manifest).awaitGreen();
        Elastic api = cluster.elastic();
        assertThat(api.refusal("GET", "/_nodes/shutdown", null)).contains("Operator privileges are required");
        Map<String, String> before = cluster.incarnations();

        applyAndWait(cluster, restarted(manifest), A_FEW_NODES);

        assertThat(cluster.incarnations()).isNotEqualTo(before);
    }
}
