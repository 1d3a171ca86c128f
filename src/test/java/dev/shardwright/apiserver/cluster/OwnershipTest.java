package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePool;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.cluster.resources.revision.PodInputs;
import dev.shardwright.cluster.resources.revision.Revision;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.ServiceAccountBuilder;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.ControllerRevisionBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudgetBuilder;
import io.fabric8.kubernetes.api.model.rbac.RoleBindingBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The operator's labels or names on an object do not prove that the operator owns it. */
@DisplayName("labels and names do not prove ownership")
@Controllers(ElasticCluster.class)
class OwnershipTest extends OperatorTest {
    private static final String EDITOR = "editor";
    private static final String OPERATOR = "shardwright-operator";

    /** The operator has only the rights of its manifests: the API server checks them when an owner changes. */
    @Override
    @BeforeEach
    public void start() {
        namespace = server.newNamespace();
        grant("deploy/namespaced", "list", ElasticCluster.class);
        startOperator();
    }

    @Override
    public KubernetesClient operatorClient() {
        return server.clientAs(namespace, OPERATOR, AGENT + "/" + namespace);
    }

    private void grant(String manifests, String verb, Class<? extends HasMetadata> kind) {
        Kubectl result = server.kubectl("apply", "-n", namespace, "-k", manifests);
        assertThat(result.exitCode()).as(result.output()).isZero();
        server.awaitRight(ApiServer.user(namespace, OPERATOR), verb, kind, namespace);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a user who can write ConfigMaps cannot inject pod templates or scripts")
    void configMapSuppliesNoPods() {
        ElasticCluster cluster = resource("es", SMALL);
        PodTemplateSpec bad = new PodTemplateSpecBuilder()
                .withNewMetadata()
                .addToAnnotations("planted", "yes")
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build();
        try (KubernetesClient editor = editor()) {
            for (String pool : List.of("master", "data")) {
                NodePool spec = cluster.getSpec().pool(pool).orElseThrow();
                String name = Revision.nameOf(
                        cluster,
                        pool,
                        PodInputs.of(cluster, spec, OptionalInt.empty()).revision());
                editor.resource(files(name, pool, bad.toString())).create();
                ControllerRevision record = new ControllerRevisionBuilder()
                        .withMetadata(labelled(name, Map.of(Labels.REVISION_OF, pool)))
                        .withRevision(1L)
                        .withData(bad)
                        .build();
                assertThat(catchThrowableOfType(KubernetesClientException.class, () -> editor.resource(record)
                                        .create())
                                .getCode())
                        .isEqualTo(403);
            }
        }
        Map<String, String> planted = versions(configMaps());
        create("es", SMALL);
        settle();
        for (String set : List.of("es-master", "es-data")) {
            PodTemplateSpec template = statefulSet(set).getSpec().getTemplate();
            assertThat(template.getMetadata().getAnnotations())
                    .doesNotContainKey("planted")
                    .hasEntrySatisfying(Labels.FILE + "prepare.sh", script -> assertThat(script)
                            .startsWith("#!/usr/bin/env bash\n"));
            assertThat(template.getSpec().getVolumes())
                    .filteredOn(v -> v.getConfigMap() != null)
                    .extracting(v -> v.getConfigMap().getName())
                    .isSubsetOf("es-bootstrap");
        }
        assertThat(versions(configMaps())).containsAllEntriesOf(planted);
    }

    @Test
    @DisplayName("Secrets that another user created in advance are neither used nor changed")
    void preparedSecretsAreNotUsed() {
        try (KubernetesClient editor = editor()) {
            for (String name : List.of("es-ca", "es-elastic-user")) {
                editor.resource(new SecretBuilder()
                                .withMetadata(labelled(name, Map.of()))
                                .addToStringData("password", "known-to-me")
                                .build())
                        .create();
            }
        }
        Map<String, String> planted = versions(secrets());
        create("es", SMALL);
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo("NameTaken");
            assertThat(condition("es", "Stalled").getMessage())
                    .contains("Secret es-ca, es-elastic-user", "annotation shardwright.dev/adopt-orphans: \"true\"");
        });
        settle();
        assertThat(versions(secrets())).isEqualTo(planted);
        assertThat(statefulSet("es-data")).isNull();

        client.secrets().inNamespace(namespace).delete();
        create("other", SMALL);
        patiently().untilAsserted(() -> assertThat(statefulSet("other-data")).isNotNull());
        assertThat(secret("other-elastic-user")).isNotNull();
    }

    @Test
    @DisplayName("objects of every kind with our names and labels are left alone, and named in the status")
    void objectsOfOthersAreLeftAlone() {
        List<HasMetadata> foreign = List.of(
                new ServiceAccountBuilder()
                        .withMetadata(labelled("es-nodes", Map.of()))
                        .build(),
                new ServiceBuilder()
                        .withMetadata(labelled("es-http", Map.of()))
                        .withNewSpec()
                        .withType("ExternalName")
                        .withExternalName("example.dev")
                        .endSpec()
                        .build(),
                new NetworkPolicyBuilder()
                        .withMetadata(labelled("es-nodes", Map.of()))
                        .withNewSpec()
                        .withNewPodSelector()
                        .addToMatchLabels("app", "shop")
                        .endPodSelector()
                        .endSpec()
                        .build(),
                new PodDisruptionBudgetBuilder()
                        .withMetadata(labelled("es-data", Map.of()))
                        .withNewSpec()
                        .withNewMaxUnavailable(1)
                        .endSpec()
                        .build());
        Map<String, String> planted =
                versions(foreign.stream().map(o -> client.resource(o).create()).toList());
        ConfigMap offer = client.resource(new ConfigMapBuilder()
                        .withMetadata(labelled("other-bootstrap", Map.of(Labels.CLUSTER, "other")))
                        .addToData("initialMasterNodes", "\"mine-0\"")
                        .build())
                .create();
        create("es", SMALL);
        create("other", SMALL);
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getMessage())
                .contains(
                        "ServiceAccount es-nodes",
                        "Service es-http",
                        "NetworkPolicy es-nodes",
                        "PodDisruptionBudget es-data"));
        patiently().untilAsserted(() -> assertThat(condition("other", "Stalled").getMessage())
                .contains("ConfigMap other-bootstrap"));
        update("es", SMALL + "networkPolicy: {disabled: true}\n");
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getMessage())
                .doesNotContain("NetworkPolicy"));
        settle();
        assertThat(versions(foreign.stream().map(o -> client.resource(o).get()).toList()))
                .isEqualTo(planted);
        assertThat(client.resource(offer).get()).isEqualTo(offer);
        assertThat(statefulSet("es-data")).isNull();
        assertThat(statefulSet("other-data")).isNull();
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a copy of one of our StatefulSets is neither scaled nor deleted")
    void copiedStatefulSetIsLeftAlone() {
        create("es", SMALL);
        settle();
        StatefulSet copy = client.resource(new StatefulSetBuilder(statefulSet("es-data"))
                        .withMetadata(labelled("copy", Map.of(Labels.POOL, "data")))
                        .editSpec()
                        .withReplicas(7)
                        .endSpec()
                        .withStatus(null)
                        .build())
                .create();
        StatefulSet other = client.resource(new StatefulSetBuilder(copy)
                        .withMetadata(labelled("es-extra", Map.of(Labels.POOL, "extra")))
                        .withStatus(null)
                        .build())
                .create();
        update("es", SMALL + "- {name: extra, replicas: 2, roles: [data], storage: {size: 1Gi}}\n");
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getMessage())
                .contains("StatefulSet es-extra")
                .doesNotContain(Labels.ADOPT_ORPHANS));
        settle();
        assertThat(client.resource(copy).get()).isEqualTo(copy);
        assertThat(client.resource(other).get()).isEqualTo(other);
        assertThat(replicas("es-data")).isEqualTo(2);
    }

    /**
     * Happens after kubectl delete --cascade=orphan and a new apply, or when a backup tool restores objects without
     * owner references.
     */
    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("orphaned objects are adopted when the user allows it, and keep their passwords and keys")
    void orphansAreAdoptedWhenTheUserAllowsIt() {
        create("es", SMALL);
        settle();
        client.resource(live("es")).delete();
        patiently().until(() -> live("es") == null);
        catchUp();
        children("es").forEach(child -> change(child, m -> m.setOwnerReferences(List.of())));
        List<HasMetadata> left = children("es");
        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getMessage())
                .contains("es-ca", "es-elastic-user", Labels.ADOPT_ORPHANS));
        settle();
        assertThat(versions(children("es"))).isEqualTo(versions(left));

        Map<String, Map<String, String>> contents = contents();
        Map<String, Long> generations = generations();
        change(live("es"), m -> m.setAnnotations(Map.of(Labels.ADOPT_ORPHANS, "true")));
        touch(secret("es-ca"), 1); // otherwise the next reconcile starts only after a minute
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getReason())
                .isEqualTo("Rejected"));
        assertThat(condition("es", "Stalled").getMessage()).contains("kubectl apply -k deploy/adopt-orphans");
        assertThat(contents()).isEqualTo(contents);

        grant("deploy/namespaced/adopt-orphans", "delete", Secret.class);
        touch(secret("es-ca"), 2);
        String uid = live("es").getMetadata().getUid();
        patiently().untilAsserted(() -> assertThat(children("es"))
                .hasSize(left.size())
                .allMatch(c -> c.getMetadata().getOwnerReferences().stream()
                        .anyMatch(o -> o.getUid().equals(uid))));
        assertThat(contents()).isEqualTo(contents);
        assertThat(generations()).as("no pod template has changed").isEqualTo(generations);
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getStatus())
                .isEqualTo("False"));
    }

    /** The operator finds objects by their labels, so it plans as if the object did not exist. */
    @Tag(SuiteShare.FULL)
    @ParameterizedTest(name = "{0}={1}")
    @CsvSource({Labels.MANAGED_BY + ",", Labels.CLUSTER + ",", Labels.CLUSTER + ",other"})
    @DisplayName("label of a Secret or a StatefulSet removed or changed: it is restored, and nothing else changes")
    void onlyTheLabelIsRestored(String label, String value) {
        create("es", SMALL);
        settle();
        stop();
        Map<String, Map<String, String>> contents = contents();
        for (int i = 0; i < 5; i++) {
            boundClaim("data-es-data-" + i); // a bound volume may hold shards, so these nodes must not be removed
        }
        change(statefulSet("es-data"), m -> m.getLabels().compute(label, (name, before) -> value));
        change(secret("es-elastic-user"), m -> m.getLabels().compute(label, (name, before) -> value));
        client.apps().statefulSets().inNamespace(namespace).withName("es-data").edit(s -> new StatefulSetBuilder(s)
                .editSpec()
                .withReplicas(5)
                .endSpec()
                .build());
        startOperator();
        patiently().untilAsserted(() -> {
            assertThat(statefulSet("es-data").getMetadata().getLabels()).containsAllEntriesOf(Labels.of("es"));
            assertThat(secret("es-elastic-user").getMetadata().getLabels()).containsAllEntriesOf(Labels.of("es"));
        });
        assertThat(contents()).isEqualTo(contents);
        settle();
        assertThat(replicas("es-data")).isEqualTo(5);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("label of a StatefulSet changed while the operator runs: it is restored at once")
    void changedLabelCausesAReconcile() {
        create("es", SMALL);
        settle();
        change(statefulSet("es-data"), m -> m.getLabels().put(Labels.CLUSTER, "other"));
        patiently().untilAsserted(() -> assertThat(
                        statefulSet("es-data").getMetadata().getLabels())
                .containsAllEntriesOf(Labels.of("es")));
    }

    /** Its pods mount their files from ConfigMaps, and there is no ControllerRevision. */
    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("cluster of an earlier operator: pod templates do not change, and ConfigMaps stay while in use")
    void clusterOfAnEarlierOperatorIsTakenOver() {
        create("es", SMALL);
        settle();
        stop();
        Stream.of("master", "data").forEach(this::convertToEarlierVersion);
        Map<String, StatefulSet> before = Map.of("master", statefulSet("es-master"), "data", statefulSet("es-data"));
        Map<String, String> files = versions(configMaps());
        startOperator();
        patiently().untilAsserted(() -> assertThat(revisions()).hasSize(2));
        settle();
        before.forEach((pool, set) -> {
            assertThat(statefulSet("es-" + pool).getSpec()).isEqualTo(set.getSpec());
            assertThat(statefulSet("es-" + pool).getMetadata().getGeneration())
                    .isEqualTo(set.getMetadata().getGeneration());
            assertThat(revisions())
                    .filteredOn(r -> pool.equals(r.getMetadata().getLabels().get(Labels.REVISION_OF)))
                    .singleElement()
                    .satisfies(r -> assertThat(Revision.template(r))
                            .contains(set.getSpec().getTemplate()));
        });
        assertThat(versions(configMaps())).isEqualTo(files);
        stop();
        long mark = server.auditLog().mark();
        startOperator();
        settle();
        assertThat(writes(mark)).isEmpty();

        String mounted = names(configMaps()).stream()
                .filter(name -> name.startsWith("es-data-"))
                .findFirst()
                .orElseThrow();
        client.configMaps().inNamespace(namespace).withName(mounted).delete();
        patiently().untilAsserted(() -> assertThat(client.configMaps()
                        .inNamespace(namespace)
                        .withName(mounted)
                        .get())
                .as("without it no new pod could start")
                .isNotNull()
                .satisfies(m -> assertThat(m.getData()).containsKeys("elasticsearch.yml", "prepare.sh")));

        update("es", SMALL + "update: {restartTrigger: now}\n");
        settle();
        touch(statefulSet("es-data"), 1); // as the StatefulSet controller does
        patiently().untilAsserted(() -> assertThat(names(configMaps())).containsExactly("es-bootstrap"));
        assertThat(statefulSet("es-data").getSpec().getTemplate().getSpec().getVolumes())
                .noneMatch(v -> v.getConfigMap() != null);
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("a deleted ControllerRevision is recreated from the StatefulSet, whose template does not change")
    void deletedControllerRevisionIsRecreated() {
        create("es", SMALL);
        settle();
        Map<String, Long> generations = generations();
        List<String> names = names(revisions());
        client.apps().controllerRevisions().inNamespace(namespace).delete();
        patiently().untilAsserted(() -> assertThat(names(revisions())).isEqualTo(names));
        settle();
        assertThat(generations()).isEqualTo(generations);
    }

    @Test
    @DisplayName("annotations of a Secret reveal nothing about its password")
    void passwordIsNotInAnyDigest() {
        create("es", SMALL);
        settle();
        Map<String, String> before = secret("es-elastic-user").getMetadata().getAnnotations();
        edit(secret("es-elastic-user"), s -> new SecretBuilder(s)
                .addToStringData("password", "summer-2026")
                .build());
        settle();
        assertThat(secret("es-elastic-user").getMetadata().getAnnotations()).isEqualTo(before);
        assertThat(secret("es-elastic-user").getData()).containsEntry("password", "c3VtbWVyLTIwMjY=");
    }

    @Tag(SuiteShare.FULL)
    @Test
    @DisplayName("config near the size limit is accepted, and a longer one is refused with the reason")
    void configHasALimit() {
        create("es", SMALL + "config: {a.b: " + "x".repeat(220 * 1024) + "}\n");
        patiently().untilAsserted(() -> assertThat(statefulSet("es-data")).isNotNull());
        create("long", SMALL + "config: {a.b: " + "x".repeat(230 * 1024) + "}\n");
        patiently().untilAsserted(() -> {
            assertThat(condition("long", "Stalled").getReason()).isEqualTo("InvalidSpec");
            assertThat(condition("long", "Stalled").getMessage())
                    .contains("spec.nodePools[data].config", "at most 224 KiB");
        });
    }

    private void boundClaim(String name) {
        PersistentVolumeClaim made = client.resource(new PersistentVolumeClaimBuilder(statefulSet("es-data")
                                .getSpec()
                                .getVolumeClaimTemplates()
                                .getFirst())
                        .editMetadata()
                        .withNamespace(namespace)
                        .withName(name)
                        .endMetadata()
                        .withStatus(null)
                        .build())
                .create();
        editStatus(made, c -> new PersistentVolumeClaimBuilder(c)
                .withNewStatus()
                .withPhase("Bound")
                .endStatus()
                .build());
    }

    /** Replaces the StatefulSet of a pool with one as release e168811 created it. */
    private void convertToEarlierVersion(String pool) {
        StatefulSet now = statefulSet("es-" + pool);
        String revision =
                Names.revision("es", pool, now.getMetadata().getAnnotations().get(Labels.REVISION));
        ConfigMap files = files(revision, pool, "");
        files.getMetadata().setOwnerReferences(now.getMetadata().getOwnerReferences());
        client.resource(files).create();
        StatefulSet earlier = new StatefulSetBuilder(now).withStatus(null).build();
        earlier.getMetadata().setUid(null);
        earlier.getMetadata().setResourceVersion(null);
        earlier.getMetadata().setManagedFields(List.of());
        earlier.getMetadata().getAnnotations().put(Labels.APPLIED_HASH, "earlier");
        PodTemplateSpec template = earlier.getSpec().getTemplate();
        template.getMetadata().getAnnotations().keySet().removeIf(name -> name.startsWith(Labels.FILE));
        template.getSpec()
                .setVolumes(template.getSpec().getVolumes().stream()
                        .map(v -> v.getName().equals("revision") ? configMap(revision) : v)
                        .toList());
        client.resource(now).delete();
        patiently().until(() -> statefulSet("es-" + pool) == null);
        client.resource(earlier).fieldManager(Names.OPERATOR).serverSideApply();
        client.apps()
                .controllerRevisions()
                .inNamespace(namespace)
                .withName(revision)
                .delete();
    }

    private static Volume configMap(String name) {
        return new VolumeBuilder()
                .withName("revision")
                .withNewConfigMap()
                .withName(name)
                .withDefaultMode(0440)
                .endConfigMap()
                .build();
    }

    /** The ConfigMap in which release e168811 stored a revision. */
    private ConfigMap files(String name, String pool, String template) {
        return new ConfigMapBuilder()
                .withMetadata(labelled(name, Map.of(Labels.POOL, pool)))
                .withImmutable(true)
                .addToData("pod-template.json", template)
                .addToData("elasticsearch.yml", "\"node.roles\": [\"" + pool + "\"]\n")
                .build();
    }

    private ObjectMeta labelled(String name, Map<String, String> more) {
        return new ObjectMetaBuilder()
                .withNamespace(namespace)
                .withName(name)
                .withLabels(Labels.of("es"))
                .addToLabels(more)
                .build();
    }

    /** A client that has only the rights of the role edit, in this namespace. */
    private KubernetesClient editor() {
        client.resource(new RoleBindingBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName(EDITOR)
                        .endMetadata()
                        .withNewRoleRef("rbac.authorization.k8s.io", "ClusterRole", "system:aggregate-to-edit")
                        .addNewSubject("", "ServiceAccount", EDITOR, namespace)
                        .build())
                .create();
        server.awaitRight(ApiServer.user(namespace, EDITOR), "create", Secret.class, namespace);
        return server.clientAs(namespace, EDITOR);
    }

    private void change(HasMetadata object, Consumer<ObjectMeta> change) {
        edit(object, o -> {
            change.accept(o.getMetadata());
            return o;
        });
    }

    private List<ConfigMap> configMaps() {
        return client.configMaps().inNamespace(namespace).list().getItems();
    }

    private List<Secret> secrets() {
        return client.secrets().inNamespace(namespace).list().getItems();
    }

    private List<ControllerRevision> revisions() {
        return client.apps().controllerRevisions().inNamespace(namespace).list().getItems();
    }

    private Map<String, Map<String, String>> contents() {
        return secrets().stream().collect(Collectors.toMap(s -> s.getMetadata().getName(), Secret::getData));
    }

    private Map<String, Long> generations() {
        Map<String, Long> generations = new HashMap<>();
        for (String set : List.of("es-master", "es-data")) {
            generations.put(set, statefulSet(set).getMetadata().getGeneration());
        }
        return generations;
    }

    private static List<String> names(List<? extends HasMetadata> objects) {
        return objects.stream().map(o -> o.getMetadata().getName()).sorted().toList();
    }

    private static Map<String, String> versions(List<? extends HasMetadata> objects) {
        return objects.stream()
                .collect(Collectors.toMap(
                        o -> o.getKind() + " " + o.getMetadata().getName(),
                        o -> o.getMetadata().getResourceVersion()));
    }
}
