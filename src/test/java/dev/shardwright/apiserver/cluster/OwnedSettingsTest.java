package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.ElasticClusterStatusBuilder;
import dev.shardwright.api.NodePlanStatusBuilder;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests each way in which a user can override a setting that the operator owns, or a pod field that it relies on. */
@DisplayName("What the operator relies on cannot be overridden by accident")
@Controllers(ElasticCluster.class)
class OwnedSettingsTest extends OperatorTest {
    private static final String UUID = "q1w2e3r4t5y6u7i8o9p0a_";
    private static final String INITIAL_MASTERS = "cluster.initial_master_nodes";

    /** Each case has a field of the data pool that overrides something, and the words that the message must contain. */
    private static List<Case> cases() {
        List<Case> cases = new ArrayList<>();
        Map.of(
                        "cluster.name",
                        "metadata.name",
                        INITIAL_MASTERS,
                        "only while the cluster forms",
                        "discovery.type",
                        "clusters of any size",
                        "node.roles",
                        "nodePools[].roles",
                        "xpack.security.http.ssl.enabled",
                        "http.tls")
                .forEach((key, instead) -> {
                    String upper = "ES_SETTING_"
                            + key.replace("_", "__").replace('.', '_').toUpperCase(Locale.ROOT);
                    String nested = key.replace(".", ": {") + ": x" + "}".repeat(key.split("[.]").length - 1);
                    cases.add(new Case("config: {" + key + ": x}", "config", key, instead));
                    cases.add(new Case("config: {" + nested + "}", "config", key, instead));
                    cases.add(new Case("config: {" + key + ".0: x}", "config", key + ".0", instead));
                    cases.add(new Case("config: {" + key + ": {'0': x}}", "config", key + ".0", instead));
                    cases.add(new Case("config: {force." + key + ": x}", "config", "force." + key, instead));
                    cases.add(elasticsearch("env: [{name: " + key + ", value: x}]", "`" + key + "`", instead));
                    cases.add(elasticsearch("env: [{name: " + upper + ", value: x}]", "`" + upper + "`", instead));
                    cases.add(elasticsearch("args: [-E" + key + "=x]", "`" + key + "`", instead));
                    cases.add(elasticsearch("args: [-E, " + key + "=x]", "`" + key + "`", instead));
                    cases.add(elasticsearch(
                            "command: [sh, -c, 'exec elasticsearch -E" + key + "=x']", "`" + key + "`", instead));
                });
        String config = "/usr/share/elasticsearch/config";
        cases.add(elasticsearch("env: [{name: ELASTIC_PASSWORD, value: x}]", "ELASTIC_PASSWORD", "-elastic-user"));
        cases.add(elasticsearch("env: [{name: ES_PATH_CONF, value: /x}]", "ES_PATH_CONF", config));
        cases.add(elasticsearch("env: [{name: ES_JAVA_OPTS, value: -Xmx1g}]", "ES_JAVA_OPTS", "nodePools[].heap"));
        cases.add(mount(config + "/elasticsearch.yml", "use config"));
        cases.add(mount(config + "/jvm.options.d/heap.options", "nodePools[].heap"));
        cases.add(mount(config + "/users", "spec.auth.users"));
        cases.add(mount(config + "/", config));
        cases.add(mount("/usr/share/elasticsearch/data", "/usr/share/elasticsearch/data"));
        cases.add(new Case(
                "podTemplate: {metadata: {annotations: {shardwright.dev/revision: '0123456789'}}}",
                "annotation `shardwright.dev/revision`",
                "copied from a StatefulSet"));
        cases.add(new Case(
                "podTemplate: {metadata: {labels: {shardwright.dev/pool: x}}}",
                "label `shardwright.dev/pool`",
                "Remove"));
        cases.add(new Case(
                "podTemplate: {spec: {volumes: [{name: revision, configMap: {name: x}}]}}",
                "volume `revision`",
                "Remove"));
        cases.add(new Case(
                "podTemplate: {spec: {terminationGracePeriodSeconds: 0}}", "terminationGracePeriod", "Remove"));
        return cases;
    }

    private record Case(String pool, List<String> words) {
        Case(String pool, String... words) {
            this(pool, List.of(words));
        }

        String spec() {
            return SMALL.replace("roles: [data],", "roles: [data], " + pool + ",");
        }
    }

    private static Case elasticsearch(String field, String... words) {
        return new Case("podTemplate: {spec: {containers: [{name: elasticsearch, " + field + "}]}}", words);
    }

    private static Case mount(String path, String... words) {
        return new Case(
                "podTemplate: {spec: {volumes: [{name: mine, configMap: {name: mine}}], containers: [{name: elasticsearch,"
                        + " volumeMounts: [{name: mine, subPath: x, mountPath: " + path + "}]}]}}",
                words);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("new cluster: the condition names the field and the fix, and nothing is created")
    void newCluster() {
        List<Case> cases = cases();
        for (int i = 0; i < cases.size(); i++) {
            create("c" + i, cases.get(i).spec());
        }
        for (int i = 0; i < cases.size(); i++) {
            String name = "c" + i;
            Case wrong = cases.get(i);
            patiently().untilAsserted(() -> {
                assertThat(stalled(name).getReason()).as(wrong.pool()).isIn("InvalidSpec", "InvalidPodTemplate");
                assertThat(stalled(name).getMessage())
                        .as(wrong.pool())
                        .startsWith("spec.nodePools[data].")
                        .contains(wrong.words());
            });
        }
        assertThat(childrenWith(Labels.CLUSTER)).isEmpty();
    }

    @Test
    @DisplayName("running cluster: nothing changes, and the corrected spec is applied")
    void runningCluster() {
        adopted("es");
        Map<String, String> before = versions("es");

        update("es", SMALL.replace("roles: [data],", """
                roles: [data], config: {cluster.name.0: x}, podTemplate: {
                  metadata: {annotations: {shardwright.dev/revision: x}},
                  spec: {containers: [{name: elasticsearch, env: [{name: cluster.name, value: x}], args: [-Enode.name=x]}]}},
                """.replace("\n", " ")));
        patiently().untilAsserted(() -> assertThat(stalled("es").getMessage())
                .contains("cluster.name.0", "shardwright.dev/revision", "variable `cluster.name`", "`node.name`"));
        settle();
        assertThat(versions("es")).isEqualTo(before);

        update("es", SMALL.replace("roles: [data],", "roles: [data], config: {indices.fielddata.cache.size: 10%},"));
        patiently().untilAsserted(() -> {
            // No pod runs here, and that is all that is left to report.
            assertThat(stalled("es").getReason()).isIn("Disrupted", "PlannedDowntime", "NoProgress");
            assertThat(revision("es-data")).isNotEqualTo(before.get("revision"));
        });
    }

    /**
     * Release e168811 accepted the variable. The cluster keeps running, and a new pod on an empty volume must not use
     * the variable.
     */
    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("operator upgrade: new pods of a cluster with such a variable cannot form a second cluster")
    void earlierOperator() {
        adopted("es");
        stop();
        StatefulSet made = statefulSet("es-master");
        apply(made, c -> {
            List<EnvVar> env = new ArrayList<>(c.getEnv());
            env.add(new EnvVar(INITIAL_MASTERS, "es-master-0", null));
            c.setEnv(env);
            return c;
        });
        assertThat(variables("es-master")).containsEntry(INITIAL_MASTERS, "es-master-0");
        update(
                "es",
                SMALL.replace(
                        "roles: [master],",
                        "roles: [master], podTemplate: {spec: {containers: [" + "{name: elasticsearch, env: [{name: "
                                + INITIAL_MASTERS + ", value: es-master-0}]}]}},"));

        startOperator();

        patiently().untilAsserted(() -> {
            assertThat(stalled("es").getMessage()).contains("`" + INITIAL_MASTERS + "`");
            assertThat(variables("es-master"))
                    .containsEntry(INITIAL_MASTERS, "[]")
                    .containsKey("POD_NAME");
        });
        assertThat(replicas("es-master")).isEqualTo(3);
        assertThat(revision("es-master"))
                .isEqualTo(made.getSpec()
                        .getTemplate()
                        .getMetadata()
                        .getAnnotations()
                        .get(Labels.REVISION));
        settle();
        long mark = server.auditLog().mark();
        touch(statefulSet("es-data"), 1);
        settle();
        assertThat(writes(mark)).noneMatch(c -> c.resource().equals("statefulsets"));
    }

    @Test
    @DisplayName("formation recorded: new masters do not mount the bootstrap ConfigMap, whoever creates it")
    void bootstrapConfigMapIsNotMountedAfterFormation() {
        create("es", SMALL);
        settle();
        assertThat(bootstrapVolume("es-master").getConfigMap().getName()).isEqualTo("es-bootstrap");
        claims("es");
        patiently().untilAsserted(() -> {
            assertThat(bootstrapVolume("es-master").getEmptyDir()).isNotNull();
            assertThat(bootstrapVolume("es-master").getConfigMap()).isNull();
            assertThat(client.configMaps()
                            .inNamespace(namespace)
                            .withName("es-bootstrap")
                            .get())
                    .isNull();
        });
    }

    private Volume bootstrapVolume(String statefulSet) {
        return statefulSet(statefulSet).getSpec().getTemplate().getSpec().getVolumes().stream()
                .filter(v -> v.getName().equals("bootstrap"))
                .findFirst()
                .orElseThrow();
    }

    /**
     * The content of the ConfigMap is known only in the pod. The prepare container checks it before Elasticsearch
     * starts.
     */
    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("envFrom: accepted, checked in the pod, and cannot form a second cluster")
    void envFrom() {
        claims("es");
        create("es", elasticsearch("envFrom: [{configMapRef: {name: mine}}]").spec());
        patiently().untilAsserted(() -> assertThat(statefulSet("es-data")).isNotNull());
        assertThat(variables("es-data"))
                .containsEntry(INITIAL_MASTERS, "[]")
                .containsEntry("ES_SETTING_DISCOVERY_TYPE", "multi-node");
        Container prepare = statefulSet("es-data").getSpec().getTemplate().getSpec().getInitContainers().stream()
                .filter(c -> c.getName().equals(Names.PREPARE_CONTAINER))
                .findFirst()
                .orElseThrow();
        assertThat(prepare.getEnvFrom())
                .singleElement()
                .satisfies(e -> assertThat(e.getConfigMapRef().getName()).isEqualTo("mine"));
        assertThat(prepare.getEnv()).anyMatch(e -> e.getName().equals("OWNED_VARIABLES"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("http.tls.disabled changes only while no node runs, and hibernation is the way to do it")
    void tls() {
        String plain = SMALL + "http: {tls: {disabled: true}}\n";
        adopted("es");
        update("es", SMALL + "hibernate: true\n");
        patiently().untilAsserted(() -> assertThat(replicas("es-master")).isZero());
        update("es", plain + "hibernate: true\n");
        patiently().untilAsserted(() -> assertThat(volumes("es-master")).doesNotContain("http-certs"));
        update("es", plain);
        patiently().untilAsserted(() -> assertThat(replicas("es-master")).isEqualTo(3));
        patiently().untilAsserted(() -> assertThat(volumes("es-data")).doesNotContain("http-certs"));

        stop();
        reportRunningNode("es");
        assertThatThrownBy(() -> client.resource(resource("es", SMALL)).update())
                .hasMessageContaining("http.tls.disabled can change only while no node runs")
                .hasMessageContaining("hibernate: true");
    }

    private List<String> volumes(String statefulSet) {
        return statefulSet(statefulSet).getSpec().getTemplate().getSpec().getVolumes().stream()
                .map(Volume::getName)
                .toList();
    }

    /** Writes a running node into the status, as the operator would. */
    private void reportRunningNode(String cluster) {
        editStatus(live(cluster), c -> {
            ElasticClusterStatus s = c.getStatus();
            c.setStatus(ElasticClusterStatusBuilder.builder()
                    .observedGeneration(s.observedGeneration())
                    .health(s.health())
                    .version(s.version())
                    .clusterUUID(s.clusterUUID())
                    .nodes(s.nodes())
                    .waitingFor(s.waitingFor())
                    .bootstrap(s.bootstrap())
                    .plan(List.of(NodePlanStatusBuilder.builder()
                            .node(cluster + "-data-0")
                            .state("Member")
                            .build()))
                    .autoscaling(s.autoscaling())
                    .certificates(s.certificates())
                    .conditions(s.conditions())
                    .build());
            return c;
        });
    }

    /** Creates a cluster that adopts volume claims with a cluster UUID label. */
    private void adopted(String cluster) {
        claims(cluster);
        create(cluster, SMALL);
        patiently()
                .untilAsserted(() -> assertThat(statefulSet(cluster + "-data")).isNotNull());
        settle();
    }

    private void claims(String cluster) {
        for (String pool : List.of("master", "data")) {
            Map<String, String> labels = new HashMap<>(Labels.of(cluster));
            labels.put(Labels.POOL, pool);
            labels.put(Labels.CLUSTER_UUID, Labels.uuidAsLabel(UUID));
            if (pool.equals("master")) {
                labels.put(Labels.MASTER_ELIGIBLE, "true");
            }
            for (int i = 0; i < 2; i++) {
                keepClaim("data-" + cluster + "-" + pool + "-" + i, labels);
            }
        }
    }

    /** Applies the StatefulSet with another Elasticsearch container, as the operator does. */
    private void apply(StatefulSet set, UnaryOperator<Container> change) {
        StatefulSet changed = new StatefulSetBuilder(set).build();
        changed.setStatus(null);
        changed.getMetadata().setManagedFields(List.of());
        changed.getMetadata().setResourceVersion(null);
        changed.getSpec().getTemplate().getSpec().getContainers().replaceAll(change);
        client.resource(changed).fieldManager(Names.OPERATOR).forceConflicts().serverSideApply();
    }

    private Condition stalled(String cluster) {
        return live(cluster).getStatus().conditions().stream()
                .filter(c -> c.getType().equals("Stalled"))
                .findFirst()
                .orElseThrow();
    }

    private Map<String, String> variables(String statefulSet) {
        return statefulSet(statefulSet).getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                .collect(Collectors.toMap(EnvVar::getName, e -> e.getValue() == null ? "" : e.getValue()));
    }

    private String revision(String statefulSet) {
        return statefulSet(statefulSet)
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .get(Labels.REVISION);
    }

    private Map<String, String> versions(String cluster) {
        Map<String, String> versions = children(cluster).stream()
                .collect(Collectors.toMap(
                        OwnedSettingsTest::title, c -> c.getMetadata().getResourceVersion()));
        versions.put("revision", revision(cluster + "-data"));
        return versions;
    }

    private static String title(HasMetadata object) {
        return object.getKind() + " " + object.getMetadata().getName();
    }
}
