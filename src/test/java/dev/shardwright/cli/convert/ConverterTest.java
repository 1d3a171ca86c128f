package dev.shardwright.cli.convert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.cli.convert.source.InvalidManifestException;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.World;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.times.SuiteShare;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConverterTest {
    private static final String ALL = "dev.shardwright.cli.convert.Manifests#names";
    private static final ObjectMapper JSON = new ObjectMapper();

    @ParameterizedTest
    @CsvSource({
        "'', ''",
        "'volumeClaimDeletePolicy: null,', ''",
        "'volumeClaimDeletePolicy: DeleteOnScaledownOnly,', Retain",
        "'volumeClaimDeletePolicy: DeleteOnScaledownAndClusterDeletion,', Delete"
    })
    void volumesAreDeletedOnlyIfTheSourceSaysSo(String policy, String expected) {
        Conversion conversion =
                Converter.convert(Documents.parse("""
                {apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: a},
                 spec: {version: 8.19.0, %s nodeSets: [{name: all, count: 3}]}}
                """.formatted(policy)).list());

        assertThat(conversion.resources().getFirst().at("/spec/volumeRetention").asText())
                .isEqualTo(expected);
        assertThat(conversion.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                                             | /nodePools/0/roles        | ["master","data","ingest","ml","remote_cluster_client","transform"]
            ''                                             | /nodePools/0/storage/size | "1Gi"
            ''                                             | /kernel/maxMapCount/mode  | "AssumeConfigured"
            ''                                             | /update/maxSurge          | 3
            config: {node: {store.allow_mmap: false}}      | /kernel/maxMapCount/mode  | "DisableMmap"
            config: {node.ingest: false, node.ml: "false"} | /nodePools/0/roles        | ["master","data","remote_cluster_client","transform"]
            podTemplate: {metadata: {annotations: {example.com/inject-db-password: kv/db}}} | /nodePools/0/podTemplate/metadata/annotations | {"example.com/inject-db-password":"kv/db"}
            config: {cluster.name: old}                    | /clusterName              | "old"
            config: {xpack.security.http.ssl.client_authentication: optional} | /http/tls/clientAuthentication | "Optional"
            podTemplate: {spec: {containers: [{name: elasticsearch, env: [{name: ES_JAVA_OPTS, value: -Xmx1g -Xmx786432k}]}]}} | /nodePools/0/heap | "768Mi"
            podTemplate: {spec: {initContainers: [{name: a, command: [sh, -c, echo 300000 > /proc/sys/vm/max_map_count]}]}} | /kernel/maxMapCount/value | 300000
            podTemplate: {spec: {initContainers: [{name: a, command: [bin/elasticsearch-plugin, install, -b, x, z]}]}} | /plugins | ["x","z"]
            """)
    void nodeSetIsConvertedWithoutLoss(String fields, String pointer, String expected) {
        Conversion conversion = eck(fields);

        assertThat(conversion.resources().getFirst().at("/spec" + pointer)).hasToString(expected);
        assertThat(conversion.warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "config: {xpack.security.http.ssl.supported_protocols: [TLSv1.3]}",
                "config: {xpack.security.transport.ssl: {supported_protocols: [TLSv1.3]}}",
                "podTemplate: {spec: {containers: [{name: elasticsearch, env: [{name: xpack.security.http.ssl.supported_protocols, value: TLSv1.3}]}]}}"
            })
    void tlsVersionsAreKept(String fields) {
        Conversion conversion = eck(fields);

        assertThat(conversion.resources().getFirst().at("/spec/nodePools/0/config"))
                .asString()
                .contains("ssl.supported_protocols", "TLSv1.3");
        assertThat(conversion.warnings()).isEmpty();
    }

    @Test
    void ciphersThatTheOperatorWouldHoldAreKeptAndNamed() {
        String rsa = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
        Conversion conversion = eck("config: {xpack.security.transport.ssl.cipher_suites: [" + rsa + "]}");

        assertThat(conversion.resources().toString()).contains(rsa);
        assertThat(conversion.warnings().toString()).contains("Add TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384");
    }

    @Test
    void tlsVersionsFromAConfigMapAreNamed() {
        Conversion conversion = eck(
                "podTemplate: {spec: {containers: [{name: elasticsearch, env: [{name:"
                        + " xpack.security.http.ssl.supported_protocols, valueFrom: {configMapKeyRef: {name: a, key: b}}}]}]}}");

        assertThat(conversion.resources().toString()).doesNotContain("supported_protocols");
        assertThat(conversion.warnings().toString()).contains("Write it into config");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "spec: {containers: [{name: exporter, image: e, args: ['--es.uri=https://elastic:%s@localhost:9200']}]}",
                "spec: {containers: [{name: agent, image: a, args: ['--password=%s']}]}",
                "spec: {initContainers: [{name: a, command: [sh, -c, 'echo -n \"%s\" | bin/elasticsearch-keystore add -x a.b']}]}",
                "spec: {containers: [{name: elasticsearch, lifecycle: {postStart: {exec: {command: [curl, -u, 'elastic:%s']}}}}]}",
                "metadata: {annotations: {example.com/checks: '[{\"password\": \"%s\"}]'}}",
                "metadata: {annotations: {co.elastic.metrics/password: '%s'}}"
            })
    void passwordInACommandOrAnAnnotationIsNotPrinted(String template) {
        Conversion literal = eck("podTemplate: {" + template.formatted("never-printed") + "}");
        Conversion reference = eck("podTemplate: {" + template.formatted("${FROM_SECRET}") + "}");

        assertThat(literal.resources() + " " + literal.warnings()).doesNotContain("never-printed");
        assertThat(literal.warnings().toString()).contains("it has a password");
        assertThat(reference.resources().toString()).contains("${FROM_SECRET}");
    }

    @Test
    void zoneFromAnAnnotationBecomesTheZoneKey() {
        Conversion conversion = eck("""
                config: {node.attr.zone: "${ZONE}", cluster.routing.allocation.awareness.attributes: "k8s_node_name,zone"},
                podTemplate: {spec: {containers: [{name: elasticsearch, env: [
                  {name: ZONE, valueFrom: {fieldRef: {fieldPath: "metadata.annotations['topology.kubernetes.io/region']"}}}]}]}}
                """);

        JsonNode spec = conversion.resources().getFirst().get("spec");
        assertThat(spec.at("/placement/zoneKey").asText()).isEqualTo("topology.kubernetes.io/region");
        assertThat(spec.at("/nodePools/0").toString()).doesNotContain("config", "podTemplate");
        assertThat(conversion.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            config: {node.roles: [data]}           | without the role master
            config: {node.roles: [master]}         | without the role data
            config: {node.roles: [master, dta]}    | spec.nodeSets[all].config.node.roles must list roles
            resources: {limits: {memory: 2GB}}     | spec.nodeSets[all].resources.limits.memory must be a quantity
            podTemplate: {spec: {containers: {}}}  | spec.nodeSets[all].podTemplate.spec.containers must be a list
            """)
    void noResourceIsGuessed(String fields, String message) {
        assertThatThrownBy(() -> eck(fields))
                .isInstanceOf(InvalidManifestException.class)
                .hasMessageContaining(message);
    }

    @Test
    void eachPoolNamesItsStatefulSet() {
        assertThat(Converter.convert(Manifests.documents("elastic-chart")).pools())
                .containsExactly(
                        new PoolSource("", "logs", "data-nodes", "logs-data"),
                        new PoolSource("", "logs", "master-nodes", "logs-master"));
        assertThat(eck("").pools()).containsExactly(new PoolSource("", "a", "all", "a-es-all"));
    }

    @Test
    void inputIsNotChanged() {
        List<JsonNode> documents = Manifests.documents("eck");

        Converter.convert(documents);

        assertThat(documents).isEqualTo(Manifests.documents("eck"));
    }

    @ParameterizedTest
    @MethodSource(ALL)
    void operatorAcceptsTheOutput(String name) {
        assertAccepted(Converter.convert(Manifests.documents(name)));
    }

    @ParameterizedTest
    @CsvSource({
        "eck, 0, /metadata /spec /spec/auth /spec/auth/roles/0 /spec/secureSettings/1/entries/0 /spec/transport/tls"
                + " /spec/http/tls/client /spec/http/service/spec /spec/http/service/spec/ports/0"
                + " /spec/updateStrategy/changeBudget /spec/nodeSets/1"
                + " /spec/nodeSets/1/zoneAwareness /spec/nodeSets/1/resources /spec/nodeSets/1/podTemplate/spec/containers/1"
                + " /spec/nodeSets/1/podTemplate/spec/initContainers/0 /spec/nodeSets/1/volumeClaimTemplates/0/spec",
        "eck, 1, /spec /spec/elasticsearchRef /spec/http/tls /spec/podTemplate",
        "elastic-chart, 0, /spec /spec/template/spec /spec/template/spec/containers/0/volumeMounts/0",
        "bitnami, 2, /spec"
    })
    void unknownFieldIsAWarningWhereverItIs(String name, int document, String pointers) {
        for (String pointer : pointers.split(" ", -1)) {
            List<JsonNode> documents = Manifests.documents(name);
            documents.get(document).withObject(pointer).put("surprise", 1);

            assertThat(Converter.convert(documents).warnings()).as(pointer).anyMatch(warning -> warning.field()
                    .endsWith(".surprise"));
        }
    }

    /** Each field in turn gets other types. */
    @ParameterizedTest
    @MethodSource(ALL)
    void wrongTypeIsRefusedOrGivesAValidResource(String name) {
        List<JsonNode> documents = Manifests.documents(name);
        List<JsonNode> others = Documents.parse("[null, 7, [x]]")
                .list()
                .getFirst()
                .valueStream()
                .toList();
        for (ObjectNode object : SuiteShare.oneIn(
                8, documents.stream().flatMap(ConverterTest::objects).toList())) {
            for (String key :
                    object.propertyStream().map(field -> field.getKey()).toList()) {
                JsonNode original = object.get(key);
                for (JsonNode other : others) {
                    object.set(key, other);
                    try {
                        assertAccepted(Converter.convert(documents));
                    } catch (InvalidManifestException refused) {
                        assertThat(refused.getMessage()).hasLineCount(1).doesNotContain("never-printed");
                    } catch (RuntimeException | AssertionError e) {
                        throw new AssertionError("with " + key + ": " + other + " in " + object, e);
                    }
                }
                object.set(key, original);
            }
        }
    }

    private static Stream<ObjectNode> objects(JsonNode node) {
        return Stream.concat(
                node instanceof ObjectNode object ? Stream.of(object) : Stream.empty(),
                node.valueStream().flatMap(ConverterTest::objects));
    }

    private static void assertAccepted(Conversion conversion) {
        for (ObjectNode resource : conversion.resources()) {
            if (resource.get("kind").asText().equals("ElasticCluster")) {
                ElasticCluster cluster = Fixtures.cluster();
                cluster.setSpec(
                        JSON.convertValue(resource, ElasticCluster.class).getSpec());
                assertThat(Planner.plan(cluster, new World(cluster).observe(), Fixtures.NOW)
                                .problems())
                        .filteredOn(problem -> problem.reason() != ConditionReason.SecretMissing)
                        .isEmpty();
            }
        }
    }

    private static Conversion eck(String nodeSetFields) {
        return Converter.convert(Documents.parse("""
                {apiVersion: elasticsearch.k8s.elastic.co/v1, kind: Elasticsearch, metadata: {name: a},
                 spec: {version: 8.19.0, nodeSets: [{name: all, count: 3, %s}]}}
                """.formatted(nodeSetFields)).list());
    }
}
