package dev.shardwright.e2e.observability;

import static dev.shardwright.e2e.harness.versions.ElasticsearchVersions.AVAILABLE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.HttpElasticsearch;
import dev.shardwright.base.elasticsearch.cluster.IndexInfo;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.StateApi.ClusterState;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.observation.RunningNode;
import dev.shardwright.cluster.security.realm.RealmNames;
import dev.shardwright.e2e.harness.Cluster;
import dev.shardwright.e2e.harness.ClusterManifest;
import dev.shardwright.e2e.harness.EndToEnd;
import dev.shardwright.e2e.harness.Operator;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.e2e.harness.TestNamespaces;
import dev.shardwright.e2e.harness.run.ClusterInUse;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The real server judges the requests with which polls avoid mappings. */
@EndToEnd
@Tag("full")
@DisplayName("Polled indices")
class PolledIndicesTest {
    static List<String> versions() {
        return AVAILABLE.majors().stream().map(AVAILABLE::major).toList();
    }

    @ParameterizedTest(name = "Polled indices: on {0}, only system and blocked indices need the cluster state")
    @MethodSource("versions")
    void settingsAreThoseOfTheClusterState(String version, Operator operator, TestNamespaces namespaces) {
        operator.awaitReady();
        Cluster cluster = namespaces
                .open("polled-" + version.replace('.', '-'))
                .apply(ClusterManifest.load("single").withVersion(version))
                .awaitGreen();
        ClusterInUse.fill(cluster);
        Pod pod = cluster.pods().getFirst();

        try (HttpElasticsearch api = new HttpElasticsearch(asOperator(cluster, pod))) {
            assertThat(withoutSettings(api)).contains(ClusterInUse.LOCKED).allMatch(PolledIndicesTest::isSpecial);

            cluster.elastic()
                    .send("PUT", "/" + ClusterInUse.LOCKED + "/_settings", "{\"index.blocks.metadata\": false}");
            assertThat(withoutSettings(api))
                    .contains(".security-7")
                    .matches(names -> names.contains(".geoip_databases") == ClusterInUse.HAS_GEOIP)
                    .doesNotContain(ClusterInUse.LOCKED)
                    .allMatch(PolledIndicesTest::isSpecial);

            ClusterView view = api.currentView().asOptional().orElseThrow();
            assertThat(view.clusterUuid()).contains(cluster.uuid());
            assertThat(view.votingConfigNodeIds()).hasSize(1);
        }
        assertThat(cluster.namespace()
                        .client()
                        .pods()
                        .resource(pod)
                        .inContainer("elasticsearch")
                        .getLog())
                .doesNotContain("accesses system indices");
    }

    /** The indices that the cheap request leaves out. The others must have the settings of the cluster state. */
    private static List<String> withoutSettings(HttpElasticsearch api) {
        ClusterState state = api.state().asOptional().orElseThrow();
        List<String> all =
                state.shards().stream().map(ShardCopy::index).distinct().toList();
        List<IndexInfo> cheap = api.indices(all).asOptional().orElseThrow();
        List<IndexInfo> complete = api.indicesWithMappings(all).asOptional().orElseThrow();

        assertThat(complete).extracting(IndexInfo::name).containsAll(all).contains(ClusterInUse.CLOSED);
        assertThat(cheap).isSubsetOf(complete);
        List<String> read = cheap.stream().map(IndexInfo::name).toList();
        return all.stream().filter(name -> !read.contains(name)).toList();
    }

    private static boolean isSpecial(String index) {
        return index.equals(ClusterInUse.LOCKED)
                || index.replaceFirst("^\\.ds-", "").startsWith(".");
    }

    static Target asOperator(Cluster cluster, Pod pod) {
        TestNamespace namespace = cluster.namespace();
        return new Target(
                List.of(RunningNode.endpointOf(cluster.name(), pod).orElseThrow()),
                true,
                RealmNames.OPERATOR_USER,
                namespace.secret(Names.operatorUser(cluster.name()), "password"),
                List.of(namespace.secret(Names.httpCertificates(cluster.name()), "ca.crt")),
                Optional.empty());
    }
}
