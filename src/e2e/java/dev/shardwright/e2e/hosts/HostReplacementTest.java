package dev.shardwright.e2e.hosts;

import static dev.shardwright.e2e.harness.Changes.A_FEW_NODES;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.plugin.BuiltPlugin;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Command;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.Disturbs;
import dev.shardwright.e2e.harness.Drain;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Hosts;
import dev.shardwright.e2e.harness.LocalKubernetes;
import dev.shardwright.e2e.harness.Pods;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.clients.WrittenIndex;
import dev.shardwright.e2e.harness.observe.ChangeMonitor;
import dev.shardwright.e2e.harness.observe.Sampler;
import dev.shardwright.e2e.harness.run.Disturbance;
import dev.shardwright.e2e.harness.run.Figures;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The upgrade of a node pool with local volumes. There are only three hosts, so an emptied one is the next new one. */
@EndToEnd
@Disturbs(Disturbance.HOSTS)
@Tag("full")
@Isolated("cordons each Kubernetes node")
@DisplayName("Replaced hosts")
class HostReplacementTest {
    @Test
    @DisplayName("three hosts are emptied in turn under a writer, and no shard ever has fewer copies")
    void noShardHasFewerCopies(TestNamespaces namespaces, LocalKubernetes local, Hosts hosts, Figures figures) {
        local.require();
        Cluster cluster = namespaces
                .open("new-hosts")
                .apply(ClusterManifest.load("mixed"))
                .awaitGreen();
        Map<String, String> claims = cluster.claimUids();

        try (ChangeMonitor monitor = ChangeMonitor.of(
                        cluster, WrittenIndex.replicated("copied"), WrittenIndex.singleCopy("single"));
                Elastic elastic = cluster.keptOpen()) {
            Map<String, Long> before = copies(cluster.elastic().awaitGreen(3, A_FEW_NODES));
            try (Sampler<List<String>> reduced =
                    Sampler.every(Duration.ofMillis(500), () -> Optional.of(fewer(before, copies(elastic))))) {
                hosts.names().forEach(host -> empty(host, cluster));

                assertThat(reduced.seen()).as("shards with fewer copies").containsExactly(List.of());
            }
            cluster.awaitSettled(A_FEW_NODES);
            monitor.finishAndVerify(figures, "hosts-replaced").neverRed();
        }
        assertThat(cluster.claimUids().values()).hasSize(3).doesNotContainAnyElementsOf(claims.values());
    }

    private static void empty(String host, Cluster cluster) {
        Drain cordon = Drain.of(cluster.namespace().client(), host);
        try (cordon) {
            Console.print(Command.run(
                    BuiltPlugin.program().toString(),
                    "--namespace=" + cluster.namespace().name(),
                    "replace-volume",
                    "--host=" + host));

            assertThat(cluster.pods()).map(Pods::host).hasSize(3).doesNotContain(host);
        }
    }

    /** The number of copies that serve each shard. */
    private static Map<String, Long> copies(Elastic elastic) {
        return elastic.get("/_cat/shards?format=json&h=index,shard,state")
                .valueStream()
                .filter(copy -> copy.path("state").asText().matches("STARTED|RELOCATING"))
                .collect(groupingBy(
                        copy -> copy.path("index").asText() + "/"
                                + copy.path("shard").asText(),
                        counting()));
    }

    private static List<String> fewer(Map<String, Long> before, Map<String, Long> now) {
        return before.keySet().stream()
                .filter(shard -> now.getOrDefault(shard, 0L) < before.get(shard))
                .sorted()
                .toList();
    }
}
