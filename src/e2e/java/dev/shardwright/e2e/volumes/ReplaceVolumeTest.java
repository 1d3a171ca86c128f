package dev.shardwright.e2e.volumes;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.BuiltPlugin;
import dev.shardwright.e2e.harness.ChangeMonitor;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.Leftovers;
import dev.shardwright.e2e.harness.ShardCopy;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.WrittenIndex;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A planned change of a node's volume, with the kubectl plugin. */
@EndToEnd
@Tag("full")
@DisplayName("Replace volume")
class ReplaceVolumeTest {
    @Test
    @DisplayName(
            "Replace volume: the command drains a node and gives it a new volume; shards without a replica survive")
    void drainsAndReplaces(TestNamespaces namespaces, Figures figures) {
        Cluster cluster = namespaces
                .open("replace-volume")
                .apply(ClusterManifest.load("mixed"))
                .awaitGreen();
        Map<String, String> claims = cluster.claimUids();
        Leftovers before = Leftovers.of(cluster);

        try (ChangeMonitor monitor = ChangeMonitor.of(cluster, WrittenIndex.singleCopy("single"))) {
            String node = ShardCopy.awaitStarted(cluster.elastic(), "single")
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
