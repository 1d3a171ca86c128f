package dev.shardwright.apiserver.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.certificates.CertificateAuthority;
import dev.shardwright.base.certificates.CertificateAuthority.IssuedCertificate;
import dev.shardwright.base.certificates.LeafRequest;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.kubernetes.apply.ClientKubernetesApi;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.actions.SecureSettingsLoader;
import dev.shardwright.cluster.resources.revision.SecureSettingsChange;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests what the operator writes when a cluster changes. The test simulates the Kubernetes controllers. */
@Controllers(ElasticCluster.class)
class ChangesApiServerTest extends OperatorTest {
    private static final String EXTRA = "- {name: extra, replicas: 2, roles: [data], storage: {size: 1Gi}}\n";
    private static final String STORAGE_CLASS = "changes-that-grows";

    @Tag(SuiteShare.FULL)
    @Test
    void poolThatIsDroppedBeforeItEverRanIsScaledToZeroAndDeleted() {
        create("es", SMALL + EXTRA);
        patiently().untilAsserted(() -> assertThat(statefulSet("es-extra")).isNotNull());
        settle();
        String others = uid("es-master") + uid("es-data");
        update("es", SMALL);
        patiently().untilAsserted(() -> assertThat(replicas("es-extra")).isZero());
        settle();
        assertThat(statefulSet("es-extra"))
                .as("its status does not report yet that the pods are deleted")
                .isNotNull();

        allPodsGone("es-extra");
        patiently().untilAsserted(() -> assertThat(statefulSet("es-extra")).isNull());
        patiently().untilAsserted(() -> assertThat(revisions("extra")).isEmpty());
        assertThat(uid("es-master") + uid("es-data")).isEqualTo(others);
        settle();
        assertThat(statefulSet("es-extra")).isNull();
        patiently().untilAsserted(() -> assertThat(live("es").getStatus().plan())
                .hasSize(5)
                .noneMatch(n -> n.node().startsWith("es-extra")));
    }

    /** Unknown means not safe: a volume that was mounted may hold shards, and Elasticsearch has not responded. */
    @Test
    void droppedPoolWhoseVolumesWereMountedStaysUntilElasticsearchResponds() {
        create("es", SMALL + EXTRA);
        patiently().untilAsserted(() -> assertThat(statefulSet("es-extra")).isNotNull());
        boundClaim("extra", 0);
        boundClaim("extra", 1);
        settle();
        update("es", SMALL);
        patiently().untilAsserted(() -> assertThat(live("es").getStatus().plan())
                .filteredOn(n -> n.node().startsWith("es-extra"))
                .hasSize(2)
                .allSatisfy(n -> {
                    assertThat(n.intent()).isEqualTo(NodePlanStatus.Intent.Remove);
                    assertThat(n.blockedBy()).isEqualTo("ClusterNotFormed");
                }));
        settle();
        assertThat(replicas("es-extra")).isEqualTo(2);
    }

    /** Also with user Secrets and an expanded volume, a reconcile that has nothing to do writes nothing. */
    @Tag(SuiteShare.FULL)
    @Test
    void furtherReconcilesWriteNothingWithUserSecretsAndExpandedVolumes() {
        secret("keys", Map.of("s3.client.default.access_key", "a"));
        secret("mine", certificate());
        create("es", SMALL + "secureSettings: [{secretName: keys}]\nhttp: {tls: {secretName: mine}}\n");
        patiently().untilAsserted(() -> assertThat(statefulSet("es-data")).isNotNull());
        boundClaim("data", 0);
        update(
                "es",
                SMALL.replace("roles: [data], storage: {size: 1Gi}", "roles: [data], storage: {size: 2Gi}")
                        + "secureSettings: [{secretName: keys}]\nhttp: {tls: {secretName: mine}}\n");
        patiently().untilAsserted(() -> assertThat(requested("data", 0)).isEqualTo(new Quantity("2Gi")));
        settle();

        long mark = server.auditLog().mark();
        int reconciles = operator.finishedReconciles();
        for (int round = 0; round < 5; round++) {
            touch(statefulSet("es-data"), round);
            touch(claim("data", 0), round);
            for (String name : List.of("keys", "mine", "es-secure-settings", "es-http-certs")) {
                touch(secret(name), round);
            }
            catchUp();
        }
        settle();
        assertThat(operator.finishedReconciles()).isGreaterThanOrEqualTo(reconciles + 5);
        assertThat(writes(mark)).isEmpty();
        assertThat(reads(mark)).isEmpty();
    }

    @Test
    void volumeClaimIsExpandedAndKeepsItsOtherFields() {
        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(statefulSet("es-data")).isNotNull());
        boundClaim("data", 0);
        boundClaim("master", 0);
        settle();
        String template = uid("es-data");
        update("es", SMALL.replace("roles: [data], storage: {size: 1Gi}", "roles: [data], storage: {size: 3Gi}"));
        patiently().untilAsserted(() -> assertThat(requested("data", 0)).isEqualTo(new Quantity("3Gi")));
        settle();
        assertThat(requested("master", 0)).isEqualTo(new Quantity("1Gi"));
        assertThat(claim("data", 0).getMetadata().getLabels())
                .containsAllEntriesOf(Labels.ofClaim("es"))
                .containsEntry(Labels.POOL, "data");
        assertThat(claim("data", 0).getSpec().getStorageClassName()).isEqualTo(STORAGE_CLASS);
        assertThat(uid("es-data")).as("the same StatefulSet").isEqualTo(template);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void failedResizeIsReportedAndTakenBack() {
        String sized = SMALL.replace("roles: [data], storage: {size: 1Gi}", "roles: [data], storage: {size: %s}");
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        boundClaim("data", 0);
        update("es", sized.formatted("100Ti"));
        patiently().untilAsserted(() -> assertThat(requested("data", 0)).isEqualTo(new Quantity("100Ti")));

        warn(claim("data", 0), "VolumeResizeFailed", "larger than the limit of 16 TiB");
        patiently().untilAsserted(() -> assertThat(stalled()).contains("data-es-data-0", "limit of 16 TiB"));

        update("es", sized.formatted("1Gi"));
        patiently().untilAsserted(() -> assertThat(stalled()).isEqualTo("no action needed"));
        assertThat(requested("data", 0)).isEqualTo(new Quantity("100Ti"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void markThatABackupToolHasRestoredIsRemoved() {
        String mark = "shardwright.dev/found-empty";
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        boundClaim("data", 0);
        edit(claim("data", 0), c -> new PersistentVolumeClaimBuilder(c)
                .editMetadata()
                .addToAnnotations(mark, "true")
                .endMetadata()
                .build());
        patiently().untilAsserted(() -> assertThat(Labels.annotation(claim("data", 0), mark))
                .isEmpty());
        settle();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void eventsOfAPodAreQuoted() {
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        Pod pod = podOf(statefulSet("es-data"));
        warn(pod, "BackOff", "is in the status of the pod");
        warn(pod, "FailedAttachVolume", "Multi-Attach error");
        patiently().untilAsserted(() -> assertThat(stalled())
                .contains("FailedAttachVolume: Multi-Attach error")
                .doesNotContain("BackOff"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void emptyStorageClassNameMeansNoClass() {
        create(
                "es",
                SMALL.replace("[data], storage: {size: 1Gi}", "[data], storage: {size: 1Gi, storageClassName: ''}"));
        patiently().until(() -> statefulSet("es-data") != null);
        settle();
        assertThat(Stream.of("es-data", "es-master").map(name -> statefulSet(name)
                        .getSpec()
                        .getVolumeClaimTemplates()
                        .getFirst()
                        .getSpec()
                        .getStorageClassName()))
                .containsExactly("", null);
    }

    /** Otherwise a new password, or the right to take snapshots, reaches the nodes after up to 90 s. */
    @Test
    void changedSecretsReachRunningPodsAtOnce() {
        create("es", SMALL);
        patiently().until(() -> statefulSet("es-data") != null);
        Pod pod = podOf(statefulSet("es-data"));
        settle();
        assertThat(client.resource(pod).get().getMetadata().getAnnotations()).doesNotContainKey(Labels.SECRETS_CHANGED);

        edit(secret(Names.elasticUser("es")), secret -> new SecretBuilder(secret)
                .addToStringData("password", "another-long-password")
                .build());

        patiently().untilAsserted(() -> assertThat(client.resource(pod)
                        .get()
                        .getMetadata()
                        .getAnnotations()
                        .get(Labels.SECRETS_CHANGED))
                .contains(secret(Names.fileRealm("es")).getMetadata().getResourceVersion()));
        settle();
    }

    /** A recreated pod loads the mounted settings itself. It must not get the annotation meant for the old pod. */
    @Tag(SuiteShare.FULL)
    @Test
    void loadedSecureSettingsAnnotationIsSetOnlyOnThePodWithTheSameUid() {
        Pod pod = client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("es-data-0")
                        .addToAnnotations("of", "another")
                        .endMetadata()
                        .withNewSpec()
                        .addNewContainer()
                        .withName("elasticsearch")
                        .withImage("example.dev/none")
                        .endContainer()
                        .endSpec()
                        .build())
                .create();
        Pod before = new PodBuilder(pod)
                .editMetadata()
                .withUid("earlier")
                .endMetadata()
                .build();
        SecureSettingsChange change = new SecureSettingsChange(2, Instant.EPOCH);
        Secret settings = new SecretBuilder()
                .withNewMetadata()
                .addToAnnotations(Labels.GENERATION, "2")
                .endMetadata()
                .build();
        List<String> reloaded = new ArrayList<>();
        for (Pod asked : List.of(before, pod)) {
            new SecureSettingsLoader(
                            (p, command, input) -> 0,
                            new ClientKubernetesApi(client),
                            Runnable::run,
                            InstantSource.system())
                    .load(change, settings, List.of(asked), node -> {
                        reloaded.add(node);
                        return new Reply.Answer<>(new Done());
                    });
            assertThat(client.resource(pod).get().getMetadata().getAnnotations().get(Labels.LOADED_CHANGE))
                    .isEqualTo(asked.equals(pod) ? change.mark() : null);
        }
        assertThat(reloaded).hasSize(2);
        assertThat(client.resource(pod).get().getMetadata().getAnnotations()).containsEntry("of", "another");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void changedUserSecretsAreCopiedToTheMountedSecrets() {
        secret("keys", Map.of("one.key", "a"));
        secret("mine", certificate());
        create("es", SMALL + "secureSettings: [{secretName: keys}]\nhttp: {tls: {secretName: mine}}\n");
        patiently().untilAsserted(() -> {
            assertThat(secret("es-secure-settings").getData()).containsOnlyKeys("one.key");
            assertThat(secret("es-http-certs").getData())
                    .containsEntry("tls.crt", secret("mine").getData().get("tls.crt"));
        });
        edit(
                secret("keys"),
                s -> new SecretBuilder(s).addToData("two.key", "Yg==").build());
        Map<String, String> another = certificate();
        edit(secret("mine"), s -> new SecretBuilder(s).addToStringData(another).build());
        patiently().untilAsserted(() -> {
            assertThat(secret("es-secure-settings").getData()).containsOnlyKeys("one.key", "two.key");
            assertThat(Base64.getDecoder()
                            .decode(secret("es-http-certs").getData().get("tls.crt")))
                    .isEqualTo(another.get("tls.crt").getBytes(UTF_8));
        });
        // The user's Secret is deleted. The mounted copy keeps its keys, so pods can still start.
        client.resource(secret("keys")).delete();
        settle();
        assertThat(secret("es-secure-settings").getData()).containsOnlyKeys("one.key", "two.key");
    }

    /**
     * A user scales the StatefulSet during planning. The API server rejects the write that was planned for the old
     * size.
     */
    @Test
    void statefulSetWriteDoesNotOverwriteAConcurrentChange() {
        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(statefulSet("es-data")).isNotNull());
        settle();
        // Deletes the cluster, so that the running operator does not change the StatefulSet.
        client.resource(live("es")).delete();
        patiently().until(() -> live("es") == null);
        catchUp();
        StatefulSet seen = statefulSet("es-data");
        edit(seen, s -> new StatefulSetBuilder(s)
                .editSpec()
                .withReplicas(4)
                .endSpec()
                .build());
        StatefulSet planned = new StatefulSetBuilder(seen)
                .editMetadata()
                .withManagedFields(List.of())
                .endMetadata()
                .editSpec()
                .withReplicas(1)
                .endSpec()
                .build();
        KubernetesClientException refusal = catchThrowableOfType(
                KubernetesClientException.class, () -> new ClientKubernetesApi(client).apply(planned));
        assertThat(refusal).isNotNull();
        assertThat(refusal.getCode()).isEqualTo(409);
        assertThat(replicas("es-data")).isEqualTo(4);
    }

    /** Server-side apply creates a missing object. A new, empty claim with that name would look like the old data. */
    @Test
    void applyDoesNotRecreateADeletedClaim() {
        boundClaim("data", 0);
        PersistentVolumeClaim seen = claim("data", 0);
        edit(seen, c -> new PersistentVolumeClaimBuilder(c)
                .editMetadata()
                .withFinalizers()
                .endMetadata()
                .build());
        client.resource(seen).delete();
        patiently().untilAsserted(() -> assertThat(claim("data", 0)).isNull());
        PersistentVolumeClaim shaped = new PersistentVolumeClaimBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("data-es-data-0")
                .withUid(seen.getMetadata().getUid())
                .endMetadata()
                .withNewSpec()
                .withNewResources()
                .addToRequests("storage", new Quantity("2Gi"))
                .endResources()
                .endSpec()
                .build();
        KubernetesClientException refusal = catchThrowableOfType(
                KubernetesClientException.class, () -> new ClientKubernetesApi(client).apply(shaped));
        assertThat(refusal).isNotNull();
        assertThat(refusal.getCode()).isEqualTo(409);
        assertThat(claim("data", 0)).isNull();
    }

    /** Writes the status that the StatefulSet controller writes after it has scaled to zero. */
    private void allPodsGone(String name) {
        editStatus(statefulSet(name), s -> new StatefulSetBuilder(s)
                .withNewStatus()
                .withReplicas(0)
                .withObservedGeneration(s.getMetadata().getGeneration())
                .endStatus()
                .build());
    }

    private String stalled() {
        return Conditions.find(live("es"), "Stalled").map(Condition::getMessage).orElse("");
    }

    private void warn(HasMetadata object, String reason, String message) {
        client.resource(new EventBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withGenerateName("event-")
                        .endMetadata()
                        .withNewInvolvedObject()
                        .withKind(object.getKind())
                        .withNamespace(namespace)
                        .withName(object.getMetadata().getName())
                        .withUid(object.getMetadata().getUid())
                        .endInvolvedObject()
                        .withType("Warning")
                        .withReason(reason)
                        .withMessage(message)
                        .build())
                .create();
    }

    /** Creates a bound volume claim, as the StatefulSet controller and a provisioner do. */
    private void boundClaim(String pool, int ordinal) {
        client.resource(new StorageClassBuilder()
                        .withNewMetadata()
                        .withName(STORAGE_CLASS)
                        .endMetadata()
                        .withProvisioner("example.dev/none")
                        .withAllowVolumeExpansion(true)
                        .build())
                .serverSideApply();
        Map<String, String> labels = new HashMap<>(Labels.ofClaim("es"));
        labels.put(Labels.POOL, pool);
        PersistentVolumeClaim made = client.resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("data-es-" + pool + "-" + ordinal)
                        .withLabels(labels)
                        .endMetadata()
                        .withNewSpec()
                        .withStorageClassName(STORAGE_CLASS)
                        .withVolumeName("volume-" + namespace + "-" + pool + "-" + ordinal)
                        .withAccessModes("ReadWriteOnce")
                        .withNewResources()
                        .addToRequests("storage", new Quantity("1Gi"))
                        .endResources()
                        .endSpec()
                        .build())
                .create();
        editStatus(made, c -> new PersistentVolumeClaimBuilder(c)
                .withNewStatus()
                .withPhase("Bound")
                .withAccessModes("ReadWriteOnce")
                .addToCapacity("storage", new Quantity("1Gi"))
                .endStatus()
                .build());
    }

    private static Map<String, String> certificate() {
        Instant now = Instant.now();
        CertificateAuthority authority = CertificateAuthority.create("users", now, Duration.ofDays(900));
        IssuedCertificate leaf = authority.issue(
                new LeafRequest("search", List.of("search.example"), List.of()), now, Duration.ofDays(300));
        return Map.of(
                "tls.crt", leaf.certificatePem(),
                "tls.key", leaf.privateKeyPem(),
                "ca.crt", authority.certificatePem());
    }

    private PersistentVolumeClaim claim(String pool, int ordinal) {
        return client.persistentVolumeClaims()
                .inNamespace(namespace)
                .withName("data-es-" + pool + "-" + ordinal)
                .get();
    }

    private Quantity requested(String pool, int ordinal) {
        return claim(pool, ordinal).getSpec().getResources().getRequests().get("storage");
    }

    private List<ControllerRevision> revisions(String pool) {
        return client.apps()
                .controllerRevisions()
                .inNamespace(namespace)
                .withLabel(Labels.REVISION_OF, pool)
                .list()
                .getItems();
    }

    private String uid(String statefulSet) {
        return statefulSet(statefulSet).getMetadata().getUid();
    }
}
