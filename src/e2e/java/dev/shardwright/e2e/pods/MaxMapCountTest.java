package dev.shardwright.e2e.pods;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Hosts;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.run.Disturbance;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** An init container raises vm.max_map_count. Without it, a condition explains the failure. */
@EndToEnd
@Tag("full")
@Disturbs(Disturbance.HOSTS)
@Order(EndToEnd.SHORT + 4)
@Isolated("changes a setting of the hosts")
@DisplayName("vm.max_map_count")
class MaxMapCountTest {
    private static final String FILE = "/proc/sys/vm/max_map_count";
    private static final String TOO_LOW = "65530";
    private static final String ENOUGH = "262144";
    private static final String RAISED = "1048576";

    private final Map<String, String> before = new TreeMap<>();

    @BeforeEach
    void lower(Hosts hosts) {
        LocalKubernetes.requireBecauseIt("lowers vm.max_map_count, which can stop every Elasticsearch on the hosts");
        for (String node : hosts.names()) {
            before.put(node, hosts.run(node, "cat " + FILE).trim());
            hosts.run(node, "echo " + TOO_LOW + " >" + FILE);
        }
    }

    @AfterEach
    void restore(Hosts hosts) {
        before.forEach((node, value) -> hosts.run(node, "echo " + value + " >" + FILE));
    }

    @Test
    @DisplayName("vm.max_map_count of the node is raised from 65530 by the init container")
    void raised(TestNamespaces namespaces, Hosts hosts) {
        Cluster cluster = namespaces
                .open("map-count")
                .apply(ClusterManifest.load("single"))
                .awaitGreen();

        assertThat(cluster.file("single-node-0", FILE).trim()).isEqualTo(RAISED);
        String node = cluster.pods().getFirst().getSpec().getNodeName();
        assertThat(hosts.run(node, "cat " + FILE).trim()).isEqualTo(RAISED);
        cluster.namespace().delete();
    }

    @Test
    @DisplayName("vm.max_map_count too low in a restricted namespace: the node runs, and the status names its host")
    void withoutMemoryMapping(TestNamespaces namespaces, Hosts hosts) {
        Cluster cluster = namespaces
                .open("map-count")
                .enforce("restricted")
                .apply(ClusterManifest.load("single"))
                .awaitGreen();

        String node = cluster.pods().getFirst().getSpec().getNodeName();
        assertThat(hosts.run(node, "cat " + FILE).trim()).isEqualTo(TOO_LOW);
        assertThat(cluster.await("Stalled", "False", Duration.ofMinutes(1)).getMessage())
                .contains("without memory mapping", node);
        cluster.namespace().delete();
    }

    @Test
    @DisplayName("vm.max_map_count too low without the init container: a condition explains it")
    void explained(TestNamespaces namespaces) {
        ClusterManifest manifest =
                ClusterManifest.load("single").put("/kernel", "maxMapCount: {mode: AssumeConfigured}");
        Cluster cluster = namespaces.open("map-count").apply(manifest);

        Condition stalled = cluster.await("Stalled", "True", Duration.ofMinutes(3));

        Console.print("  " + stalled.getReason() + ": " + stalled.getMessage());
        assertThat(stalled.getMessage()).contains("vm.max_map_count", TOO_LOW, ENOUGH, "InitContainer");
        assertThat(cluster.pods()).allSatisfy(pod -> assertThat(pod.getSpec().getInitContainers())
                .allSatisfy(
                        c -> assertThat(c.getSecurityContext().getPrivileged()).isNotEqualTo(true)));
        cluster.namespace().delete();
    }
}
