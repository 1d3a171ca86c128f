package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the reconciler with a real API server. No controllers run, so StatefulSets create no pods and no cluster
 * completes its formation. That is enough to check what the operator writes and does not write.
 */
@Controllers(ElasticCluster.class)
class ReconcilerApiServerTest extends OperatorTest {
    private static final String UUID = "q1w2e3r4t5y6u7i8o9p0a_";

    @Tag(SuiteShare.FULL)
    @Test
    void replicaThatWaitsForTheLeaseHasNoMetrics() {
        assertThat(operator.metrics()).contains("shardwright_leader{} 1");

        operator.standBy();

        assertThat(operator.metrics()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void metricsFollowTheStatus() {
        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(operator.metrics())
                .contains("shardwright_leader{} 1")
                .contains("namespace=\"" + namespace + "\",cluster=\"es\",name=\"es-data-1\",intent=\"Create\"")
                .contains("name=\"es\",type=\"Ready\",status=\"False\",reason=\"NotFormed\"} 1"));
        client.resource(live("es")).delete();
        patiently().untilAsserted(() -> assertThat(operator.metrics()).doesNotContain("name=\"es\""));
    }

    @Test
    void quickstartCreatesEveryChildWithOwnerAndLabels() throws IOException {
        long mark = server.auditLog().mark();
        ElasticCluster cluster =
                Serialization.unmarshal(Files.readString(Path.of("samples", "quickstart.yaml")), ElasticCluster.class);
        cluster.getMetadata().setNamespace(namespace);
        client.resource(cluster).create();
        patiently().untilAsserted(() -> assertThat(names(children("quickstart")))
                .contains("NetworkPolicy quickstart-nodes"));
        List<HasMetadata> children = children("quickstart");
        assertThat(names(children).stream().map(n -> n.replaceFirst("-[0-9a-f]{10}$", "-HASH")))
                .containsExactlyInAnyOrder(
                        "ServiceAccount quickstart-nodes",
                        "Secret quickstart-ca",
                        "Secret quickstart-transport-certs",
                        "Secret quickstart-http-certs",
                        "Secret quickstart-elastic-user",
                        "Secret quickstart-operator-user",
                        "Secret quickstart-file-realm",
                        "ConfigMap quickstart-bootstrap",
                        "ControllerRevision quickstart-master-HASH",
                        "ControllerRevision quickstart-data-HASH",
                        "Service quickstart-nodes",
                        "Service quickstart-http",
                        "StatefulSet quickstart-master",
                        "StatefulSet quickstart-data",
                        "PodDisruptionBudget quickstart-master",
                        "PodDisruptionBudget quickstart-data",
                        "NetworkPolicy quickstart-nodes");
        String uid = live("quickstart").getMetadata().getUid();
        assertThat(children).allSatisfy(c -> {
            assertThat(c.getMetadata().getOwnerReferences()).singleElement().satisfies(o -> assertThat(o.getUid())
                    .isEqualTo(uid));
            assertThat(c.getMetadata().getLabels()).containsAllEntriesOf(Labels.of("quickstart"));
        });
        patiently().untilAsserted(() -> {
            ElasticClusterStatus status = live("quickstart").getStatus();
            assertThat(status.bootstrap().state()).isEqualTo(BootstrapStatus.State.Forming);
            assertThat(status.bootstrap().initialMasterNodes())
                    .containsExactly("quickstart-master-0", "quickstart-master-1", "quickstart-master-2");
            assertThat(status.nodes()).isEqualTo("0/5");
        });
        assertThat(writes(mark))
                .as("one write for each object, and a few for status and events")
                .hasSizeLessThan(25);
    }

    /** ECK #8812, #5718, #8975; keycloak #38846: endless writes. */
    @Test
    void furtherReconcilesWriteNothingAndReadNothing() {
        create("es", SMALL);
        settle();
        long mark = server.auditLog().mark();
        int reconciles = operator.finishedReconciles();
        service("es-http", s -> s.getMetadata().getLabels().put("team", "search"));
        for (int i = 0; i < 5; i++) {
            for (HasMetadata child : children("es")) {
                touch(child, i);
            }
            catchUp();
        }
        settle();
        assertThat(operator.finishedReconciles()).isGreaterThanOrEqualTo(reconciles + 5);
        assertThat(writes(mark)).isEmpty();
        assertThat(reads(mark)).isEmpty();
        assertThat(liveService("es-http").getMetadata().getLabels()).containsEntry("team", "search");
    }

    /** A load balancer controller and others write fields that are not ours. */
    @Test
    void fieldsOfOtherWritersAreLeftAlone() {
        create("es", SMALL + "http: {service: {type: LoadBalancer}}\n");
        settle();
        long mark = server.auditLog().mark();
        service("es-http", s -> {
            s.getSpec().setExternalTrafficPolicy("Local");
            s.getMetadata().setFinalizers(List.of("someone.dev/lb"));
            s.getMetadata().getAnnotations().put("someone.dev/id", "7");
        });
        settle();
        assertThat(writes(mark)).isEmpty();
        assertThat(liveService("es-http").getSpec().getExternalTrafficPolicy()).isEqualTo("Local");
        service("es-http", s -> s.getMetadata().setFinalizers(List.of()));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void fieldsOfTheOperatorAreRestored() {
        create("es", SMALL);
        settle();
        service("es-http", s -> {
            s.getSpec().getPorts().getFirst().setTargetPort(new IntOrString(9999));
            s.getSpec().setSelector(Map.of("app", "mine"));
            s.getMetadata().getLabels().put("team", "search");
        });
        patiently().untilAsserted(() -> {
            assertThat(liveService("es-http").getSpec().getPorts())
                    .singleElement()
                    .satisfies(p -> assertThat(p.getTargetPort()).isEqualTo(new IntOrString(9200)));
            assertThat(liveService("es-http").getSpec().getSelector()).containsAllEntriesOf(Labels.selector("es"));
            assertThat(liveService("es-http").getMetadata().getLabels()).containsEntry("team", "search");
        });
    }

    /** Server-side apply cannot remove what another writer added. The status reports it, and a user must remove it. */
    @Tag(SuiteShare.FULL)
    @Test
    void changedServicePortIsReported() {
        create("es", SMALL);
        settle();
        service("es-http", s -> s.getSpec().getPorts().getFirst().setPort(9999));
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo("Rejected");
            assertThat(condition("es", "Stalled").getMessage()).contains("Service es-http", "Duplicate value");
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void labelThatFiltersTheCachesIsRestored() {
        create("es", SMALL);
        settle();
        service("es-http", s -> s.getMetadata().getLabels().remove(Labels.MANAGED_BY));
        edit(liveService("es-nodes"), s -> new ServiceBuilder(s)
                .editMetadata()
                .addToAnnotations("touched", "x")
                .endMetadata()
                .build());
        patiently().untilAsserted(() -> assertThat(
                        liveService("es-http").getMetadata().getLabels())
                .containsAllEntriesOf(Labels.of("es")));
        patiently()
                .untilAsserted(() ->
                        assertThat(condition("es", "Reconciling").getMessage()).doesNotContain("operator's cache"));
    }

    @Test
    void restartOfTheOperatorWritesNothing() {
        create("es", SMALL);
        settle();
        stop();
        long mark = server.auditLog().mark();
        startOperator();
        settle();
        assertThat(operator.finishedReconciles()).isPositive();
        assertThat(writes(mark)).isEmpty();
    }

    @Test
    void deletedChildrenAreRecreatedWithTheSameBootstrapData() {
        create("es", SMALL);
        settle();
        Map<String, String> bootstrapData =
                configMap("es-bootstrap").orElseThrow().getData();
        update("es", c -> c.replace("replicas: 3", "replicas: 5"));
        client.configMaps().inNamespace(namespace).withName("es-bootstrap").delete();
        client.services().inNamespace(namespace).withName("es-http").delete();
        client.secrets().inNamespace(namespace).withName("es-elastic-user").delete();
        patiently().untilAsserted(() -> {
            assertThat(configMap("es-bootstrap").map(ConfigMap::getData)).contains(bootstrapData);
            assertThat(liveService("es-http")).isNotNull();
            assertThat(secret("es-elastic-user")).isNotNull();
        });
    }

    /** The operator does not change an object that has one of its names but that it does not own. */
    @Tag(SuiteShare.FULL)
    @Test
    void foreignObjectIsLeftAloneAndReported() {
        Service foreign = client.services()
                .inNamespace(namespace)
                .resource(new ServiceBuilder()
                        .withNewMetadata()
                        .withName("es-nodes")
                        .endMetadata()
                        .withNewSpec()
                        .addNewPort()
                        .withPort(80)
                        .endPort()
                        .endSpec()
                        .build())
                .create();
        create("es", SMALL);
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo("NameTaken");
            assertThat(condition("es", "Stalled").getMessage()).contains("Service es-nodes");
        });
        assertThat(liveService("es-nodes").getMetadata().getResourceVersion())
                .isEqualTo(foreign.getMetadata().getResourceVersion());
        assertThat(names(children("es"))).noneMatch(n -> n.startsWith("StatefulSet"));
        client.resource(foreign).delete();
    }

    /** Two clusters whose children would have one name (a with pool b-c, a-b with pool c) never share it. */
    @Tag(SuiteShare.FULL)
    @Test
    void childOfAnotherClusterIsLeftAlone() {
        create("a", SMALL.replace("name: data", "name: b-data"));
        patiently().untilAsserted(() -> assertThat(names(children("a"))).contains("StatefulSet a-b-data"));
        String version = statefulSetVersion("a-b-data");
        create("a-b", SMALL);
        patiently().untilAsserted(() -> assertThat(condition("a-b", "Stalled").getMessage())
                .contains("a-b-data"));
        assertThat(statefulSetVersion("a-b-data")).isEqualTo(version);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void pausedClusterIsNotTouched() {
        long mark = server.auditLog().mark();
        create("es", SMALL + "paused: true\n");
        patiently()
                .untilAsserted(() ->
                        assertThat(condition("es", "Reconciling").getReason()).isEqualTo("Paused"));
        settle();
        assertThat(writes(mark))
                .allMatch(c -> c.subresource().equals("status") || c.resource().equals("events"));
        assertThat(children("es")).isEmpty();
    }

    @Test
    void invalidSpecChangesNothingAndIsReported() {
        create("es", SMALL);
        settle();
        Map<String, String> before = versions();
        update("es", s -> s + "config: {cluster.name: other}\n");
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo("InvalidSpec");
            assertThat(condition("es", "Stalled").getMessage())
                    .contains("spec.config: cluster.name is set by the operator", "metadata.name");
        });
        settle();
        assertThat(versions()).isEqualTo(before);
        long mark = server.auditLog().mark();
        int reconciles = operator.finishedReconciles();
        settle();
        assertThat(operator.finishedReconciles() - reconciles).as("no hot loop").isLessThan(5);
        assertThat(requests(mark)).isEmpty();
        update("es", s -> s);
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getStatus())
                .isEqualTo("False"));
        assertThat(versions()).isEqualTo(before);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void podTemplateOfTheWrongShapeChangesNothing() {
        podTemplateIsRefused("{spec: {containers: text}}", "InvalidPodTemplate", "spec.containers");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void podTemplateThatKubernetesRefusesChangesNothing() {
        podTemplateIsRefused(
                "{spec: {containers: [{name: elasticsearch, resources: {requests: {cpu: 9}, limits: {cpu: 1}}}]}}",
                "InvalidPodTemplate",
                "must be less than or equal to cpu limit");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void podTemplateWithUnknownFieldsChangesNothing() {
        long mark = server.auditLog().mark();
        podTemplateIsRefused("{spec: {tolerationz: []}}", "InvalidPodTemplate", "tolerationz");
        // The API server returns 500. By default the client retries that ten times, which blocks the reconcile.
        assertThat(requests(mark).stream().filter(call -> call.code() == 500))
                .as("requests with status 500")
                .hasSizeBetween(1, 4);
    }

    private void podTemplateIsRefused(String podTemplate, String reason, String message) {
        create("es", SMALL);
        settle();
        Map<String, String> before = versions();
        update("es", s -> s.replace("roles: [data],", "roles: [data], podTemplate: " + podTemplate + ","));
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo(reason);
            assertThat(condition("es", "Stalled").getMessage()).contains("podTemplate", message);
        });
        settle();
        assertThat(versions()).isEqualTo(before);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void nodeThatNeverRanIsRemovedAtOnce() {
        create("es", SMALL);
        settle();
        update("es", s -> s.replace("replicas: 2", "replicas: 1"));
        patiently().untilAsserted(() -> assertThat(replicas("es-data")).isEqualTo(1));
    }

    /** A bound volume may hold shards, and Elasticsearch has not responded yet. */
    @Tag(SuiteShare.FULL)
    @Test
    void scaleDownIsBlockedAndReported() {
        create("es", SMALL);
        settle();
        claim("es", "data", 1, null, false);
        editStatus(
                client.persistentVolumeClaims()
                        .inNamespace(namespace)
                        .withName("data-es-data-1")
                        .get(),
                c -> new PersistentVolumeClaimBuilder(c)
                        .withNewStatus()
                        .withPhase("Bound")
                        .endStatus()
                        .build());
        settle();
        update("es", s -> s.replace("replicas: 2", "replicas: 1"));
        patiently().untilAsserted(() -> assertThat(live("es").getStatus().plan())
                .filteredOn(n -> n.node().equals("es-data-1"))
                .singleElement()
                .satisfies(n -> {
                    assertThat(n.intent()).isEqualTo(NodePlanStatus.Intent.Remove);
                    assertThat(n.blockedBy()).isEqualTo("ClusterNotFormed");
                }));
        settle();
        assertThat(replicas("es-data")).isEqualTo(2);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void scaleUpIsDone() {
        create("es", SMALL);
        settle();
        update("es", s -> s.replace("replicas: 2", "replicas: 4"));
        patiently().untilAsserted(() -> assertThat(replicas("es-data")).isEqualTo(4));
    }

    /** #1573, #965: a resource over kept volumes adopts their cluster. */
    @Test
    void keptVolumesAreAdoptedWithoutABootstrapConfigMap() {
        claim("es", "master", 0, UUID, true);
        claim("es", "master", 1, UUID, true);
        claim("es", "data", 0, UUID, false);
        long mark = server.auditLog().mark();
        create("es", SMALL);
        patiently().untilAsserted(() -> {
            assertThat(live("es").getStatus().clusterUUID()).isEqualTo(UUID);
            assertThat(condition("es", "Bootstrapped").getReason()).isEqualTo("Adopted");
        });
        settle();
        assertThat(requests(mark))
                .noneMatch(c -> c.resource().equals("configmaps") && c.name().equals("es-bootstrap"));
        assertThat(names(children("es"))).contains("StatefulSet es-master", "StatefulSet es-data");
    }

    @Test
    void volumesOfTwoClustersStopEverything() {
        claim("es", "master", 0, UUID, true);
        claim("es", "data", 0, "another-uuid-of-22-cha", false);
        create("es", SMALL);
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo("ClaimsOfDifferentClusters");
            assertThat(condition("es", "Stalled").getMessage()).contains("data-es-master-0", "data-es-data-0");
        });
        assertThat(names(children("es"))).noneMatch(n -> !n.startsWith("PersistentVolumeClaim"));
    }

    @Test
    void keptVolumesOfUnknownContentAreInspectedBeforeBootstrap() {
        claim("es", "master", 0, null, true);
        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(names(children("es"))).contains("StatefulSet es-master"));
        settle();
        assertThat(condition("es", "Bootstrapped").getReason()).isEqualTo("InspectingVolumes");
        assertThat(configMap("es-bootstrap")).isEmpty();
    }

    /**
     * #400 and similar issues: the status names a missing Secret, and the cluster starts when the Secret is created.
     */
    @Test
    void missingSecretIsReportedAndItsCreationIsDetected() {
        create("es", SMALL + "secureSettings: [{secretName: keys}]\n");
        patiently().untilAsserted(() -> {
            assertThat(condition("es", "Stalled").getReason()).isEqualTo("SecretMissing");
            assertThat(condition("es", "Stalled").getMessage()).contains("spec.secureSettings", "keys");
        });
        assertThat(children("es")).isEmpty();
        client.secrets()
                .inNamespace(namespace)
                .resource(new io.fabric8.kubernetes.api.model.SecretBuilder()
                        .withNewMetadata()
                        .withName("keys")
                        .endMetadata()
                        .addToStringData("a.b", "c")
                        .build())
                .create();
        patiently().untilAsserted(() -> assertThat(names(children("es"))).contains("StatefulSet es-data"));
    }

    /** Updates the cluster with a changed copy of {@code SMALL}. */
    private void update(String name, UnaryOperator<String> change) {
        update(name, change.apply(SMALL));
    }

    private void claim(String cluster, String pool, int ordinal, String uuid, boolean master) {
        Map<String, String> labels = new HashMap<>(Labels.ofClaim(cluster));
        labels.put(Labels.POOL, pool);
        if (uuid != null) {
            labels.put(Labels.CLUSTER_UUID, Labels.uuidAsLabel(uuid));
        }
        if (master) {
            labels.put(Labels.MASTER_ELIGIBLE, "true");
        }
        keepClaim("data-" + cluster + "-" + pool + "-" + ordinal, labels);
    }

    private static List<String> names(List<HasMetadata> objects) {
        return objects.stream()
                .map(o -> o.getKind() + " " + o.getMetadata().getName())
                .toList();
    }

    /** The resource version of each object of the cluster es. */
    private Map<String, String> versions() {
        Map<String, String> versions = new HashMap<>();
        children("es")
                .forEach(c -> versions.put(
                        c.getKind() + " " + c.getMetadata().getName(),
                        c.getMetadata().getResourceVersion()));
        return versions;
    }

    private void service(String name, Consumer<Service> change) {
        edit(liveService(name), s -> {
            change.accept(s);
            return s;
        });
    }

    private Service liveService(String name) {
        return client.services().inNamespace(namespace).withName(name).get();
    }

    private Optional<ConfigMap> configMap(String name) {
        return Optional.ofNullable(
                client.configMaps().inNamespace(namespace).withName(name).get());
    }

    private String statefulSetVersion(String name) {
        return statefulSet(name).getMetadata().getResourceVersion();
    }
}
