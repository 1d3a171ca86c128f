package dev.shardwright.e2e.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Source;
import dev.shardwright.e2e.harness.SourceCluster;
import dev.shardwright.e2e.harness.TakeoverProcess;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.Waiting;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
@DisplayName("a rolling takeover from ECK")
class EckTakeoverTest {
    @Test
    @DisplayName("it is killed, goes back, and then moves all nodes while an application works")
    void movesWhileAvailable(TestNamespaces namespaces) {
        TestNamespace namespace = namespaces.openFor(Source.ECK, "from-eck");
        try (SourceCluster old = SourceCluster.start(namespace, Source.ECK)) {
            ClusterInService before = ClusterInService.of(old);
            Surroundings surroundings = Surroundings.of(before);
            TakeoverProcess.Result refused = new TakeoverProcess(namespace).run();
            assertThat(refused.exitCode()).isEqualTo(1);
            assertThat(refused.output()).contains("ECK manages", "--without-snapshot");

            var resource = namespace
                    .client()
                    .genericKubernetesResources("elasticsearch.k8s.elastic.co/v1", "Elasticsearch")
                    .inNamespace(namespace.name())
                    .withName("shop");
            resource.edit(eck -> {
                eck.getMetadata().getAnnotations().put("eck.k8s.elastic.co/managed", "false");
                return eck;
            });
            TakeoverProcess takeover = new TakeoverProcess(namespace, "--without-snapshot", "--accept-changes");
            takeover.killAt("Remove the registered restart of shop-default-0");
            Cluster moving = namespace.cluster("shop");
            Waiting.until(
                    "the status to count the nodes of both sides",
                    Duration.ofMinutes(2),
                    moving::progress,
                    () -> moving.condition("Ready")
                            .filter(ready -> ready.getMessage()
                                    .contains("1 node has moved, and the cluster has 2 of the old owner"))
                            .isPresent());
            takeover.succeed("--rollback");
            assertThat(old.pods()).hasSize(3);
            try (Elastic api = old.elastic()) {
                before.assertUnchanged(api);
            }

            takeover.killAt("for the claim data-shop-default-1");
            takeover.succeed();
            Cluster cluster = before.awaitMoved();
            Map<String, String> pods = cluster.incarnations();

            resource.delete();
            Waiting.until(
                    "ECK's objects to be deleted",
                    Duration.ofMinutes(3),
                    () -> "",
                    () -> namespace
                                    .client()
                                    .apps()
                                    .statefulSets()
                                    .inNamespace(namespace.name())
                                    .withName("shop-es-default")
                                    .get()
                            == null);
            try (Elastic api = old.elastic()) {
                before.assertUnchanged(api);
                before.assertNoShardCopied(api);
            }
            before.assertLogsIn("reporter", SourceCluster.REPORTER_PASSWORD);
            surroundings.assertCameAlong(cluster);
            before.application().assertAlwaysServed();
            assertThat(cluster.awaitSettled(Duration.ofMinutes(2)).incarnations())
                    .isEqualTo(pods);
        }
    }
}
