package dev.shardwright.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.CommonMetadata;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpec;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which parts of an input the command warns about, and which it does not. */
class ConvertWarningsTest {
    private static final String ECK = """
            apiVersion: elasticsearch.k8s.elastic.co/v1
            kind: Elasticsearch
            metadata: {name: shop, labels: {env: prod}, %s}
            spec: {version: %s, nodeSets: [%s]}
            """;
    private static final String SHOP = ECK.formatted("", "8.19.0", "{name: all, count: 3}");
    private static final String OLD_PODS = "{matchLabels: {elasticsearch.k8s.elastic.co/cluster-name: shop}}";
    private static final String BITNAMI = """
            kind: StatefulSet
            metadata: {name: wiki-elasticsearch-master}
            spec:
              replicas: 3
              volumeClaimTemplates: [{metadata: {name: data}, spec: {resources: {requests: {storage: 1Gi}}}}]
              template:
                spec:
                  volumes: [{name: config, configMap: {name: wiki}}]
                  containers:
                    - name: elasticsearch
                      image: bitnami/elasticsearch:8.18.0
                      env:
                        - {name: ELASTICSEARCH_CLUSTER_NAME, value: elastic}
                        - {name: ELASTICSEARCH_IS_DEDICATED_NODE, value: "yes"}
                        - {name: ELASTICSEARCH_NODE_ROLES, value: "master,data"}
                        - {name: ELASTICSEARCH_ENABLE_SECURITY, value: "true"}
                        - {name: ELASTICSEARCH_ENABLE_REST_TLS, value: "false"}
                      volumeMounts:
                        - {name: data, mountPath: /bitnami/elasticsearch/data}
                        - {name: config, mountPath: /opt/bitnami/elasticsearch/config/%1$s, subPath: %1$s}
            ---
            kind: ConfigMap
            metadata: {name: wiki}
            data: {%1$s: "%2$s"}
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NetworkPolicy       | {podSelector: {}, policyTypes: [Ingress]}                   | limits who reaches
            NetworkPolicy       | {podSelector: OLD, ingress: [{ports: [{port: 9300}]}]}      | limits who reaches
            NetworkPolicy       | {podSelector: OLD, policyTypes: [Egress]}                   | spec.podSelector: it does not select
            NetworkPolicy       | {podSelector: {matchLabels: {a: b}}, policyTypes: [Egress], egress: [{to: [{podSelector: OLD}]}]} | to[0].podSelector: it does not select
            CiliumNetworkPolicy | {endpointSelector: OLD}                                     | does not select the new pods
            AuthorizationPolicy | {selector: OLD}                                             | does not select the new pods
            PodDisruptionBudget | {selector: OLD, maxUnavailable: 0}                          | allows no eviction
            PodDisruptionBudget | {selector: OLD, minAvailable: 3}                            | allows no eviction
            StackConfigPolicy   | {resourceSelector: {matchLabels: {env: prod}}, elasticsearch: {snapshotLifecyclePolicies: {a: {}}}} | only ECK applies it
            Ingress             | {defaultBackend: {service: {name: shop-es-http}}}           | names the old Service shop-es-http
            CronJob             | {jobTemplate: {args: ['https://shop-es-http:9200/_snapshot']}} | names the old Service shop-es-http
            """)
    void documentThatProtectsTheOldPodsIsAWarning(String kind, String spec, String message) {
        CommandRun run = convert(SHOP + document(kind, spec), "--strict");

        assertThat(run.errors()).contains("error: " + kind + " rule: ", message);
        assertThat(run.exitCode()).isEqualTo(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            NetworkPolicy       | {podSelector: {}, policyTypes: [Ingress, Egress], egress: [{}], ingress: [{ports: [{port: 9200}, {port: 9300}]}]}
            NetworkPolicy       | {podSelector: {matchLabels: {a: b}}, policyTypes: [Ingress]}
            NetworkPolicy       | {podSelector: {}, policyTypes: [Egress]}
            AuthorizationPolicy | {action: DENY}
            PodDisruptionBudget | {selector: OLD, maxUnavailable: 1}
            StackConfigPolicy   | {resourceSelector: {matchLabels: {env: test}}, elasticsearch: {config: {a: b}}}
            Ingress             | {defaultBackend: {service: {name: other-shop-es-http}}}
            """)
    void documentWithoutEffectIsNoWarning(String kind, String spec) {
        assertThat(convert(SHOP + document(kind, spec), "--strict").exitCode()).isZero();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            annotations: {eck.k8s.elastic.co/license: basic}                    | ''
            annotations: {eck.k8s.elastic.co/es-client-timeout: 5m}             | ''
            annotations: {eck.k8s.elastic.co/managed: "true"}                   | ''
            annotations: {elasticsearch.alpha.elastic.co/autoscaling-status: x} | ''
            annotations: {elasticsearch.alpha.elastic.co/autoscaling-spec: x}   | autoscaling ends
            annotations: {common.k8s.elastic.co/pause: "true"}                  | paused: true
            finalizers: [example.org/backup]                                    | metadata.finalizers
            """)
    void metadataIsAWarningOnlyIfItsEffectEnds(String metadata, String message) {
        CommandRun run = convert(ECK.formatted(metadata, "8.19.0", "{name: all, count: 3}"));

        assertThat(run.errors()).contains(message).hasLineCount(message.isEmpty() ? 0 : 1);
        assertThat(run.output()).contains("kind: ElasticCluster").doesNotContain("elastic.co/");
    }

    @Test
    void labelsOfClaimsAndOfTheServiceStayThere() {
        CommandRun run = convert("""
                apiVersion: elasticsearch.k8s.elastic.co/v1
                kind: Elasticsearch
                metadata: {name: shop}
                spec:
                  version: 8.19.0
                  http: {service: {metadata: {labels: {scrape: "yes"}}}}
                  nodeSets:
                  - name: all
                    count: 3
                    volumeClaimTemplates:
                    - metadata:
                        name: elasticsearch-data
                        labels: {velero.io/exclude-from-backup: "true", app.kubernetes.io/name: shop}
                        annotations: {example.com/iops: "3000", volume.beta.kubernetes.io/storage-class: fast}
                      spec: {resources: {requests: {storage: 1Gi}}}
                """);

        ElasticClusterSpec spec =
                Serialization.unmarshal(run.output(), ElasticCluster.class).getSpec();
        assertThat(spec.nodePools().getFirst().storage().metadata())
                .isEqualTo(new CommonMetadata(
                        Map.of("velero.io/exclude-from-backup", "true"), Map.of("example.com/iops", "3000")));
        assertThat(spec.http().service().labels()).isEqualTo(Map.of("scrape", "yes"));
        assertThat(spec.metadata().labels()).isEmpty();
        assertThat(run.errors()).contains("the operator sets it", "storage.storageClassName");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            [{from: [APP]}]                                   | []                                  | 1
            [{from: [APP], ports: [{port: 9200}]}]            | [{from: [APP, {ipBlock: {cidr: 10.0.0.0/8}}]}] | 2
            [{from: [APP], ports: [{port: 9300}]}]            | []                                  |
            [{from: [APP]}]                                   | [{ports: [{port: 9200}]}]           |
            """)
    void clientsOfAllPoliciesOfTheOldPodsBecomeHttpFrom(String one, String other, Integer clients) {
        String policies = document("NetworkPolicy", "{podSelector: OLD, ingress: " + one + "}")
                + document("NetworkPolicy", "{podSelector: {}, ingress: " + other + "}");

        CommandRun run = convert(SHOP + policies.replace("APP", "{podSelector: {matchLabels: {app: shop}}}"));

        List<?> from = Serialization.unmarshal(run.output(), ElasticCluster.class)
                .getSpec()
                .networkPolicy()
                .httpFrom();
        assertThat(from == null ? null : Integer.valueOf(from.size())).isEqualTo(clients);
    }

    @Test
    void helmStillKeepsTheResource() {
        String keep = "helm.sh/resource-policy: keep";

        assertThat(convert(ECK.formatted("annotations: {" + keep + "}", "8.19.0", "{name: all, count: 3}"))
                        .output())
                .contains(keep);
    }

    @ParameterizedTest
    @CsvSource({
        "9.6.0-SNAPSHOT, the suffix -SNAPSHOT, upgrade",
        "v8.19.0, three numbers, upgrade",
        "'\"8.19\"', three numbers, upgrade",
        "10.0.0, does not run it yet, upgrade first",
        "6.8.0-rc1, upgrade first, suffix"
    })
    void refusedVersionHasItsCause(String version, String cause, String wrongAdvice) {
        assertThat(convert(ECK.formatted("", version, "{name: all, count: 3}")).errors())
                .contains(cause)
                .doesNotContain(wrongAdvice);
    }

    @Test
    void equalWarningsAreOneLineWithAllPlaces() {
        String set = "{name: %s, count: 1, config: {path.data: /a}}";
        String sets = set.formatted("hot") + "," + set.formatted("cold");

        assertThat(convert(ECK.formatted("", "8.19.0", sets)).errors())
                .hasLineCount(1)
                .contains("Elasticsearch shop: spec.nodeSets[hot, cold].config.path.data: ");
    }

    @Test
    void bitnamisImageIgnoresItsVariablesIfTheMainFileIsMounted() {
        CommandRun run =
                convert(BITNAMI.formatted("elasticsearch.yml", "{cluster.name: prod, xpack.security.enabled: false}"));

        assertThat(run.output()).contains("clusterName: prod", "roles: [master, data, ingest, ml");
        assertThat(run.errors()).contains("security is off");
    }

    @Test
    void bitnamisAdditionalFileOverridesItsVariables() {
        CommandRun run = convert(
                BITNAMI.formatted("my_elasticsearch.yml", "{cluster.name: prod, node.roles: [master, data, ml]}"));

        assertThat(run.output()).contains("clusterName: prod", "roles: [master, data, ml]");
    }

    private static String document(String kind, String spec) {
        return "---\n{kind: " + kind + ", metadata: {name: rule}, spec: " + spec.replace("OLD", OLD_PODS) + "}\n";
    }

    private static CommandRun convert(String input, String... options) {
        return ConvertCommandTest.piped(input, options);
    }
}
