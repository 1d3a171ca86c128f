package dev.shardwright.cluster.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.NodeSetup;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Node;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.problems.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the node es-all-0 reports, against its spec. */
class SpecComparisonTest {
    private static final long MIB = 1024L * 1024;
    private static final String ENV = "podTemplate: {spec: {containers: [{name: elasticsearch, %s}]}}\n";

    private List<String> roles = List.of("data", "master");
    private List<Long> heaps = List.of(1024 * MIB);
    private Map<String, String> settings = Map.of();
    private Map<String, String> overridden = Map.of();

    private Optional<Problem> compare(String poolFields, String specFields) {
        ElasticCluster cluster = Fixtures.formed(Fixtures.cluster("""
                version: 8.19.21
                nodePools:
                - name: all
                  replicas: 1
                  roles: [master, data]
                  storage: {size: 1Gi}
                """ + poolFields.indent(2) + specFields));
        NodeSetup setup = new NodeSetup("id", heaps, Set.of("analysis-icu"), settings);
        Node node = new Node("es-all-0", "id", Optional.of("8.19.21"), roles, Map.of(), Optional.of(setup), overridden);
        Known green = Fixtures.known(Fixtures.UUID, List.of(node.name()), ClusterHealth.Status.GREEN);
        Known known = new Known(
                green.at(),
                "es",
                green.clusterUuid(),
                true,
                green.masterNode(),
                List.of(node),
                green.votes(),
                green.health(),
                Optional.empty(),
                WriteBlocks.NONE,
                Optional.empty(),
                List.of());
        Plan plan = Planner.plan(
                cluster, World.settled(cluster).facts(Fixtures.facts(known)).observe(), Fixtures.NOW);
        assertThat(plan.mayAct()).as("a difference blocks no change").isTrue();
        return SpecComparison.of(cluster, plan);
    }

    private String message(String poolFields, String specFields) {
        return compare(poolFields, specFields).orElseThrow().message();
    }

    @ParameterizedTest
    @ValueSource(strings = {"8.19.20", "8.19.22"})
    void otherVersionNamesTheImage(String running) {
        Scene scene = Scene.running("all 1 master,data")
                .with("image: r/es:1.4.2")
                .answers(answer -> answer.version("es-all-0", running));
        ElasticCluster cluster = Fixtures.formedOf(scene.wanted(), running);
        Plan plan = Planner.plan(cluster, scene.observe(), Fixtures.NOW);
        assertThat(plan.mayAct()).isTrue();
        Problem problem = SpecComparison.of(cluster, plan).orElseThrow();
        assertThat(problem.reason()).isEqualTo(ConditionReason.VersionDiffers);
        assertThat(problem.message())
                .startsWith("spec.version is 8.19.21, but Elasticsearch " + running + " runs on es-all-0")
                .contains("spec.image r/es:1.4.2");
    }

    @Test
    void nodesThatWaitForTheirRestartAreNotCompared() {
        Scene scene = Scene.running("all 1 master,data").version("8.19.21", "8.19.22");
        assertThat(SpecComparison.of(scene.wanted(), scene.plan())).isEmpty();
    }

    @Test
    void heapThatAnotherOptionOverrides() {
        heaps = List.of(512 * MIB, 480 * MIB);
        assertThat(message("heap: 512Mi", ""))
                .startsWith("spec.nodePools[all].heap is 512Mi, but the heap is 480Mi on es-all-0");
    }

    @Test
    void heapOfAMountedFileThatHasNoEffect() {
        heaps = List.of(700 * MIB, 1024 * MIB);
        assertThat(compare("", "")).as("a default of the image").isEmpty();
        String mount = "volumeMounts: [{name: o, mountPath: /usr/share/elasticsearch/config/jvm.options.d/a.options}]";
        assertThat(message(ENV.formatted(mount), ""))
                .startsWith("a file in jvm.options.d asks for a heap of 700Mi, but the heap is 1024Mi");
    }

    @Test
    void rolesAndPlugins() {
        roles = List.of("data", "ingest", "master");
        assertThat(message("", "plugins: [analysis-icu, analysis-nori, 'https://a.example/b.zip']"))
                .contains("roles is [data, master], but the roles are [data, ingest, master]")
                .contains("spec.plugins has analysis-nori, but it is not loaded")
                .doesNotContain("icu", "b.zip");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "env: [{name: node.attr.rack, value: b}] | it is b on es-all-0. It is also set by the variable node.attr.rack",
                "env: [{name: ES_SETTING_NODE_ATTR_RACK, value: b}] | it is b on es-all-0. It is also set by the variable ES_",
                "args: [-Enode.attr.rack=b] | it is b on es-all-0. It is also set by the command line",
                "env: [{name: node.attr.rack, valueFrom: {secretKeyRef: {name: s, key: k}}}] | it has another value",
                "envFrom: [{secretRef: {name: s}}] | it has another value",
                "workingDir: /tmp | it is b on es-all-0. The image"
            })
    void settingThatIsOverriddenInThePod(String container, String text) {
        settings = Map.of("node.attr.rack", "b");
        assertThat(message(ENV.formatted(container), "config: {node.attr.rack: a}"))
                .startsWith("spec.config sets node.attr.rack to a, but " + text);
    }

    @Test
    void settingThatIsWrittenFlatAndNested() {
        settings = Map.of("node.attr.rack", "b");
        assertThat(message("", "config: {node.attr.rack: a, node: {attr.rack: b}}"))
                .contains("to a, but it is b", "also set by spec.config");
    }

    @Test
    void variableThatDoesNotReachElasticsearch() {
        assertThat(message(ENV.formatted("env: [{name: node.attr.Rack, value: b}]"), ""))
                .contains("sets node.attr.Rack to b, but it is not set", "Move it to config");
    }

    @Test
    void nodesThatWillHibernateAreNotCompared() {
        assertThat(compare("config: {search.max_buckets: 100}", "hibernate: true"))
                .isEmpty();
    }

    @Test
    void sameValueInTheClusterIsNoDifference() {
        settings = Map.of("indices.recovery.max_bytes_per_sec", "50mb");
        overridden = Map.of("indices.recovery.max_bytes_per_sec", "50MB");
        assertThat(compare("config: {indices.recovery.max_bytes_per_sec: 50mb}", ""))
                .isEmpty();
    }

    @Test
    void settingThatTheClusterOverrides() {
        settings = Map.of("search.max_buckets", "100");
        overridden = Map.of("search.max_buckets", "200");
        assertThat(message("config: {search.max_buckets: 100}", ""))
                .startsWith("spec.nodePools[all].config sets search.max_buckets to 100, but it is 200")
                .contains("es es PUT /_cluster/settings '{\"persistent\": {\"search.max_buckets\": null}");
    }

    /** The values are those that a real node reports for such a config. */
    @Test
    void otherNotationsAndHiddenSettingsAreNoDifference() {
        settings = Map.of(
                "path.repo", "/tmp/backup,/usr/share/elasticsearch/more",
                "action.auto_create_index", "+a*, -b*",
                "cluster.routing.allocation.balance.shard", "0.5",
                "node.attr.big", "1.00000000005E10",
                "node.attr.host", "node-3",
                "node.attr.rack", "b",
                "node.attr.list", "1,true",
                "http.cors.enabled", "true");
        assertThat(compare("config: {node.attr.rack: b}", """
                        config:
                          path.repo: [/tmp/x/../backup/, more]
                          action.auto_create_index: "+a*, -b*"
                          cluster.routing.allocation.balance.shard: 0.50
                          node.attr: {big: 10000000000.5, host: "${HOST}", rack: a, list: [1, true], none: {}}
                          http.cors.enabled: true
                          xpack.security.authc.realms.ldap.a.bind_dn: hidden
                        """)).isEmpty();
    }
}
