package dev.shardwright.e2e.kibana;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.kubernetes.KibanaNames;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.KibanaResource;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Secret;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Kibana starts when Elasticsearch is ready, keeps its encryption keys, and reports invalid specs. */
@EndToEnd
@Order(EndToEnd.SHORT + 14)
@DisplayName("Kibana")
class KibanaTest {
    private static final ClusterManifest SINGLE = ClusterManifest.load("single");

    private static Cluster cluster;
    private static KibanaResource kibana;
    private static Condition first;
    private static Condition clusterReady;

    @BeforeAll
    static void appliedInOneFile(TestNamespaces namespaces, Operator operator) {
        operator.awaitReady();
        KibanaResource.provideImages(SINGLE.spec().path("version").asText());
        TestNamespace namespace = namespaces.open("kibana");
        cluster = namespace.cluster(SINGLE.name());
        kibana = new KibanaResource(cluster, "logs");
        namespace.apply(SINGLE.yaml() + "\n---\n" + kibana.manifest());
        first = kibana.await("Ready", "False", "WaitingForCluster");
        Console.print("  " + first.getMessage());
        clusterReady = cluster.await("Ready", "True", Cluster.FORMATION);
        cluster.awaitGreen();
        kibana.awaitReady();
    }

    @Test
    @DisplayName("applied in one file with its cluster: starts when Elasticsearch is ready")
    void startsWhenElasticsearchAnswers() {
        assertThat(first.getMessage()).contains(cluster.name());
        assertThat(kibana.condition("Ready").getLastTransitionTime())
                .isGreaterThanOrEqualTo(clusterReady.getLastTransitionTime());
        assertThat(kibana.version()).contains(SINGLE.spec().path("version").asText());
        assertThat(kibana.send("GET", "/api/status", "")
                        .at("/status/overall/level")
                        .asText())
                .isEqualTo("available");
    }

    @Test
    @DisplayName("deleted and applied again: the same keys, and a saved object is decrypted")
    void keepsKeys() {
        Map<String, String> keys = keys();
        String connector = kibana.createConnector();
        assertThat(kibana.runsConnector(connector)).isTrue();

        kibana.delete();
        assertThat(keys()).isEqualTo(keys);
        kibana.apply().awaitReady();

        assertThat(keys()).isEqualTo(keys);
        assertThat(kibana.runsConnector(connector)).isTrue();
    }

    @ParameterizedTest(name = "invalid Kibana, {0}: {1}")
    @DisplayName("explained, the running pod stays, and the corrected spec is accepted:")
    @CsvSource(
            delimiter = '|',
            value = {
                "config: {servr.name: logs}     | ConfigRefused    | servr.name",
                "config: {server: {port: 5602}} | ConfigRefused    | server.port",
                "version: 9.99.0                | NewerThanCluster | 9.99.0",
            })
    void explains(String mistake, String reason, String words) {
        Map<String, Integer> before = kibana.awaitReady().incarnations();

        Condition stalled = kibana.apply(mistake).await("Stalled", "True", reason);

        Console.print("  " + stalled.getMessage());
        assertThat(stalled.getMessage()).contains(words);
        assertThat(kibana.is("Ready", "True")).isTrue();
        kibana.apply().awaitReady();
        assertThat(kibana.incarnations()).isEqualTo(before);
    }

    @Test
    @DisplayName("a cluster that does not exist: the condition names it, and no pod starts")
    void clusterMissing() {
        KibanaResource lost = new KibanaResource(cluster.namespace().cluster("no-such-cluster"), "lost").apply();

        assertThat(lost.await("Ready", "False", "WaitingForCluster").getMessage())
                .contains("no-such-cluster");
        assertThat(lost.pods()).isEmpty();
    }

    private static Map<String, String> keys() {
        Secret secret = cluster.namespace()
                .client()
                .secrets()
                .inNamespace(cluster.namespace().name())
                .withName(KibanaNames.encryptionKeys("logs"))
                .require();
        return secret.getData();
    }
}
