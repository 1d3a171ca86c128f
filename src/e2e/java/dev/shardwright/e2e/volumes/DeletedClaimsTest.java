package dev.shardwright.e2e.volumes;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.cluster.observation.VolumeClaims;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.observe.ShardCopy;
import dev.shardwright.e2e.harness.run.Figures;
import dev.shardwright.e2e.harness.run.Leftovers;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Claims of running nodes are deleted: all by mistake, and one as planned, with the kubectl plugin. */
@EndToEnd
@Tag("full")
@Order(EndToEnd.LONG)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@DisplayName("Deleted volume claims")
class DeletedClaimsTest {
    private static final int DOCUMENTS = 1000;

    private static Cluster cluster;

    @BeforeAll
    static void threeNodes(TestNamespaces namespaces) {
        cluster = namespaces.open("claims").apply(ClusterManifest.load("mixed")).awaitGreen();
    }

    /** It runs first, because the other test leaves an index without replicas. */
    @Test
    @Order(1)
    @DisplayName("all volume claims deleted: the only copies are kept, then each node gets a new volume, nothing lost")
    void allClaims() {
        Elastic elastic = cluster.elastic();
        elastic.send("PUT", "/single", "{\"settings\": {\"number_of_shards\": 3, \"number_of_replicas\": 0}}");
        elastic.index("single", DOCUMENTS);
        elastic.index("copied", DOCUMENTS);
        String uuid = cluster.uuid();
        cluster.namespace()
                .client()
                .persistentVolumeClaims()
                .inNamespace(cluster.namespace().name())
                .delete();

        Condition stalled = cluster.await("Stalled", "True", Duration.ofMinutes(2));
        assertThat(stalled.getReason()).isEqualTo("DataWouldBeLost");
        assertThat(stalled.getMessage()).contains("single[");

        elastic.send("PUT", "/single/_settings", "{\"index.number_of_replicas\": 1}");
        Waiting.until("three new volumes", Duration.ofMinutes(10), cluster::progress, () -> cluster.claims().stream()
                .noneMatch(VolumeClaims::isDeleted));
        cluster.awaitGreen();
        assertThat(cluster.uuid()).isEqualTo(uuid);
        assertThat(elastic.count("single")).isEqualTo(DOCUMENTS);
        assertThat(elastic.count("copied")).isEqualTo(DOCUMENTS);
    }

    @Test
    @DisplayName("replace-volume drains a node and gives it a new volume; shards without a replica survive")
    void drainsAndReplaces(Figures figures) {
        cluster.awaitSettled(A_FEW_NODES);
        Map<String, String> claims = cluster.claimUids();
        Leftovers before = Leftovers.before(cluster);

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.singleCopy("drained"))) {
            String node = ShardCopy.awaitStarted(cluster.elastic(), "drained")
                    .getFirst()
                    .node();
            String claim = "data-" + node;

            Console.print(Command.run(
                    BuiltPlugin.program().toString(),
                    "--namespace=" + cluster.namespace().name(),
                    "replace-volume",
                    cluster.name(),
                    node));

            cluster.awaitNewClaim(claim, claims.get(claim), A_FEW_NODES);
            cluster.elastic().awaitGreen(3, A_FEW_NODES);
            cluster.awaitSettled(A_FEW_NODES);

            assertThat(Leftovers.of(cluster).settings()).isEqualTo(before.settings());
            monitor.finishAndVerify(figures, "volume-replaced").neverRed().neverRestarted(pod -> !pod.equals(node));
        }
    }
}
