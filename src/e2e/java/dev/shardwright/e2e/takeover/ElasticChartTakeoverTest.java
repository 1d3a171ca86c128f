package dev.shardwright.e2e.takeover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.Elastic;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Figures;
import dev.shardwright.e2e.harness.RollingRestart;
import dev.shardwright.e2e.harness.Source;
import dev.shardwright.e2e.harness.SourceCluster;
import dev.shardwright.e2e.harness.TakeoverProcess;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@EndToEnd
@Tag("full")
@DisplayName("a rolling takeover from Elastic's chart")
class ElasticChartTakeoverTest {
    private static final String PASSWORD = "password-of-kibana";

    @Test
    @DisplayName(
            "all nodes move while an application works, built-in users keep their passwords, and the nodes restart afterwards")
    void movesWhileAvailable(TestNamespaces namespaces, Figures figures) {
        TestNamespace namespace = namespaces.open("from-chart");
        try (SourceCluster old = SourceCluster.start(namespace, Source.ELASTIC_CHART)) {
            try (Elastic api = old.elastic()) {
                api.send("POST", "/_security/user/kibana_system/_password", "{\"password\": \"" + PASSWORD + "\"}");
            }
            ClusterInService before = ClusterInService.of(old);
            Surroundings surroundings = Surroundings.of(before);
            String authority = namespace.secret("elasticsearch-master-certs", "ca.crt");

            TakeoverProcess.Result moved =
                    new TakeoverProcess(namespace, "--without-snapshot", "--accept-changes").succeed();

            Cluster cluster = before.awaitMoved();
            try (Elastic api = old.elastic()) {
                before.assertUnchanged(api);
                before.assertNoShardCopied(api);
            }
            before.assertLogsIn("kibana_system", PASSWORD);
            surroundings.assertCameAlong(cluster);
            before.application().assertAlwaysServed();
            assertThat(namespace.secret("elasticsearch-master-certs", "ca.crt")).isEqualTo(authority);

            figures.record("takeover-seconds", moved.seconds());
            figures.record("restart-after-takeover-seconds", RollingRestart.seconds(cluster));
            try (Elastic api = old.elastic()) {
                before.assertUnchanged(api);
            }
            before.application().assertAlwaysServed();
        }
    }
}
