package dev.shardwright.apiserver.kinds;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.FakeSearch;
import dev.shardwright.apiserver.Velero;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.apply.ServerSideApply;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.UpgradeFixtures;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.kibana.plan.rules.KeysRule;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.PodStatusBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The lifecycle of a Kibana, with a real API server and an external cluster. The test simulates the Deployment
 * controller.
 */
@Controllers({SnapshotRepository.class, Snapshot.class, Kibana.class, ElasticCluster.class})
class KibanaApiServerTest extends OperatorTest {
    private static final String REPOSITORY =
            "external: {url: '%s', credentialsSecretName: login}\nfs: {location: /snap}";

    private FakeSearch search;

    @BeforeEach
    void cluster() throws IOException {
        search = new FakeSearch();
        secret("login", Map.of("username", "kb", "password", "secret", "url", search.url()));
    }

    @AfterEach
    void closeSearch() {
        stop();
        search.close();
    }

    @Test
    void startsWhenTheClusterAnswersAndThenWritesNothingMore() {
        search.locked.set(true);
        apply("");
        becomes("Ready", "False WaitingForCluster");
        assertThat(deployment()).isNull();

        search.locked.set(false);
        patiently().until(() -> deployment() != null);
        assertThat(deployment()
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .getImage())
                .isEqualTo("docker.elastic.co/kibana/kibana:8.19.21");
        assertThat(deployment().getSpec().getStrategy().getType()).isEqualTo("RollingUpdate");
        becomes("Ready", "False Starting");

        startPod("1");
        becomes("Ready", "True Available");
        becomes("Reconciling", "False Done");
        becomes("Stalled", "False NoActionNeeded");
        Kibana ready = live();
        assertThat(ready.getStatus().version()).isEqualTo("8.19.21");
        assertThat(ready.getStatus().readyReplicas()).isEqualTo(1);
        assertThat(condition("Ready").getMessage()).contains("https://kb-kibana-http." + namespace + ".svc:5601");
        settle();

        long mark = server.auditLog().mark();
        touch(ready, 1);
        touch(deployment(), 1);
        settle();
        assertThat(writes(mark)).isEmpty();
        stop();
        startOperator();
        settle();
        assertThat(writes(mark)).isEmpty();
    }

    @Test
    void recreatedKibanaHasTheSameKeys() {
        apply("");
        patiently().until(() -> deployment() != null);
        Map<String, String> keys = secret("kb-encryption-keys").getData();
        assertThat(keys).hasSize(3);
        assertThat(secret("kb-encryption-keys").getMetadata().getOwnerReferences())
                .isEmpty();

        search.change(c ->
                c.add(new FakeIndex(".kibana_8.19.21_001", "saved-objects", 1, Map.of()))); // Kibana has saved objects
        client.resource(live()).delete();
        deleteChildren();
        apply("");
        patiently().until(() -> deployment() != null);
        assertThat(secret("kb-encryption-keys").getData()).isEqualTo(keys);

        client.resource(secret("kb-encryption-keys")).delete();
        patiently().untilAsserted(() -> assertThat(secret("kb-encryption-keys").getData())
                .as("the running pods have them")
                .isEqualTo(keys));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void secretOfAnotherOperatorsKibanaWithTheSameNameIsTaken() {
        client.resource(new SecretBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("kb-kibana-user")
                        .addNewOwnerReference()
                        .withApiVersion("kibana.k8s.elastic.co/v1")
                        .withKind("Kibana")
                        .withName("kb")
                        .withUid("11111111-1111-1111-1111-111111111111")
                        .endOwnerReference()
                        .endMetadata()
                        .build())
                .create();
        client.resource(kibana("clusterRef: {name: search}")).create();

        becomes("Stalled", "True NameTaken");
        assertThat(condition("Stalled").getMessage())
                .contains("belongs to Kibana kb of kibana.k8s.elastic.co", "userSecretSuffix", "encryption keys")
                .doesNotContain("delete or rename");

        client.resource(live()).patch(ServerSideApply.MERGE, "{\"spec\": {\"userSecretSuffix\": \"own\"}}");
        becomes("Stalled", "False NoActionNeeded");
        assertThat(secret("kb-kibana-user-own").getData()).containsKeys("username", "password");
        assertThat(secret("kb-kibana-user").getData()).isEmpty();
    }

    @Test
    void neverCreatesKeysForExistingSavedObjects() {
        search.change(c -> c.add(new FakeIndex(".kibana_8.19.21_001", "saved-objects", 1, Map.of())));
        apply("");
        becomes("Stalled", "True KeysLost");
        assertThat(condition("Stalled").getMessage()).contains("kubectl create secret generic kb-encryption-keys");
        assertThat(deployment()).isNull();
        assertThat(secret("kb-encryption-keys")).isNull();
    }

    @Test
    void upgradeStopsTheOldVersionFirstAndSavesItsObjectsBefore() {
        repository();
        apply("");
        patiently().until(() -> deployment() != null);
        startPod("1");
        becomes("Ready", "True Available");

        search.finishes(false);
        upgradeCluster("9.5.0");
        becomes("Reconciling", "True TakingSnapshot");
        assertThat(image()).endsWith(":8.19.21");
        assertThat(snapshots()).singleElement().satisfies(snapshot -> {
            assertThat(snapshot.getSpec().featureStates()).containsExactly("kibana");
            assertThat(snapshot.getSpec().indices()).containsExactly("-*");
            assertThat(snapshot.getMetadata().getOwnerReferences()).isEmpty();
        });

        search.finishes(true);
        patiently().until(() -> image().endsWith(":9.5.0"));
        assertThat(deployment().getSpec().getStrategy().getType()).isEqualTo("Recreate");
        deletePods();
        startPod("2");
        patiently().until(() -> live().getStatus().version().equals("9.5.0"));
        patiently().until(() -> deployment().getSpec().getStrategy().getType().equals("RollingUpdate"));
        assertThat(snapshots()).hasSize(1);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aKibanaThatStayedBehindGoesThroughTheLastMinorVersion() {
        repository();
        runs("8.15.0", "version: 8.15.0");
        upgradeCluster("9.5.0");
        becomes("Stalled", "True IncompatibleVersion");

        apply("");
        patiently().until(() -> !image().endsWith(":8.15.0"));
        assertThat(image()).endsWith(":8.19.19");
        assertThat(deployment().getSpec().getStrategy().getType()).isEqualTo("Recreate");
        deletePods();
        becomes("Reconciling", "True IntermediateVersion");

        migratedBy("8.19.19"); // a migration adds its alias before it has finished
        startPod("2", "running: {}");
        becomes("Reconciling", "True Starting");
        assertThat(image()).endsWith(":8.19.19");

        deletePods();
        startPod("3");
        patiently().until(() -> image().endsWith(":9.5.0"));
        assertThat(snapshots()).hasSize(2);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aVersionThatNeverRanIsTakenBackAndTheNextUpgradeHasANewSnapshot() {
        repository();
        runs("8.19.21", "");
        upgradeCluster("9.5.0");
        patiently().until(() -> image().endsWith(":9.5.0"));
        deletePods();
        startPod("2", "waiting: {reason: ImagePullBackOff}");

        apply("version: 8.19.21");
        patiently().until(() -> image().endsWith(":8.19.21"));
        assertThat(deployment().getSpec().getStrategy().getType()).isEqualTo("Recreate");
        deletePods();
        startPod("3");
        becomes("Reconciling", "False Done");
        becomes("Stalled", "False NoActionNeeded");
        assertThat(snapshots()).hasSize(1);

        apply("");
        patiently().until(() -> image().endsWith(":9.5.0"));
        assertThat(snapshots())
                .as("users have saved objects since the first one")
                .hasSize(2);
    }

    /** With the corrected configuration, the new version would start and migrate the saved objects. */
    @Test
    void aVersionThatIsBeingTakenBackKeepsTheConfigurationWithWhichItFails() {
        runs("8.19.21", "version: 8.19.21");
        upgradeCluster("9.5.0");
        apply("version: 9.5.0\nconfig: {server.nme: typo}");
        patiently().until(() -> image().endsWith(":9.5.0"));
        deletePods();
        startPod("2", "running: {}");
        PodTemplateSpec failing = deployment().getSpec().getTemplate();
        patiently().until(() -> live().getStatus().version().equals("9.5.0"));

        apply("version: 8.19.21");
        patiently().until(() -> condition("Reconciling").getMessage().contains("may not have finished migrating"));
        assertThat(deployment().getSpec().getTemplate()).isEqualTo(failing);

        deletePods();
        patiently().until(() -> image().endsWith(":8.19.21"));
    }

    /** The steps are those of docs/kibana.md: stop Kibana, restore its feature, and set the earlier version. */
    @Tag(SuiteShare.FULL)
    @Test
    void goesBackAfterTheSavedObjectsWereRestored() {
        runs("9.5.0", "");
        apply("replicas: 0\nversion: 8.19.21");
        deletePods();
        becomes("Stalled", "True IncompatibleVersion");
        assertThat(image()).endsWith(":9.5.0");

        migratedBy("8.19.21");
        apply("version: 8.19.21");
        patiently().until(() -> image().endsWith(":8.19.21"));
    }

    /** An earlier operator has written this Deployment. */
    @Tag(SuiteShare.FULL)
    @Test
    void aVersionThatRefusesTheSavedObjectsIsReplacedByOneThatMigratesThem() {
        runs("9.5.0", "");
        deletePods();
        migratedBy("8.15.0");
        startPod("2", "terminated: {exitCode: 1, message: 'FATAL  Error: Kibana 8.15.0 deployment detected.'}");

        patiently().until(() -> image().endsWith(":8.19.19"));
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "7.17.29 | 8.19.21 | config: {xpack.security.enabled: true} | `xpack.security.enabled`",
                "8.19.21 | 9.5.0 | config: {xpack.actions.customHostSettings: [{ssl: {rejectUnauthorized: false}}]}"
                        + " | ssl.verificationMode",
                "7.17.29 | 8.19.21 | podTemplate: {spec: {containers: [{name: kibana, env: [{name:"
                        + " XPACK_SPACES_ENABLED, value: 'false'}]}]}} | XPACK_SPACES_ENABLED"
            })
    void aRemovedSettingIsRefusedBeforeThePodsStop(String from, String to, String field, String message) {
        runs(from, field);
        PodTemplateSpec template = deployment().getSpec().getTemplate();
        upgradeCluster(to);
        patiently()
                .until(() -> !image().endsWith(from)
                        || condition("Stalled").getStatus().equals("True"));

        assertThat(deployment().getSpec().getTemplate()).isEqualTo(template);
        becomes("Stalled", "True ConfigRefused");
        assertThat(condition("Stalled").getMessage()).contains(message);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theImageOfTheNextVersionWaitsWithItsVersion() {
        runs("8.19.21", "version: 8.19.21\nimage: mine:8.19.21");
        apply("version: 9.5.0\nimage: mine:9.5.0");
        becomes("Stalled", "True NewerThanCluster");
        assertThat(image()).isEqualTo("mine:8.19.21");

        upgradeCluster("9.5.0");
        patiently().until(() -> image().equals("mine:9.5.0"));
        assertThat(deployment().getSpec().getStrategy().getType()).isEqualTo("Recreate");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"8.19.21, mine:8.19.20", "8.19.20, mine:8.19.21-2", "8.19.20, mine:9.5.0"})
    void imageOfAnotherVersionIsRefusedAndThePodsStay(String version, String image) {
        runs("8.19.20", "version: 8.19.20\nimage: mine:8.19.20");
        upgradeCluster("8.19.21");
        apply("version: " + version + "\nimage: " + image);
        becomes("Stalled", "True InvalidSpec");
        assertThat(condition("Stalled").getMessage()).contains(image, "spec.version is " + version);
        assertThat(image()).isEqualTo("mine:8.19.20");
        assertThat(live().getStatus().version()).isEqualTo("8.19.20");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutAVersionKibanaHasThatOfItsImageAndNotThatOfTheCluster() {
        runs("8.19.20", "image: mine:8.19.20");
        upgradeCluster("8.19.21");
        apply("image: mine:9.5.0");
        becomes("Stalled", "True NewerThanCluster");
        apply("image: mine:8.19.20");
        becomes("Stalled", "False NoActionNeeded");
        assertThat(deployment().getSpec().getTemplate().getMetadata().getAnnotations())
                .containsEntry("shardwright.dev/version", "8.19.20");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void scaledDeploymentIsSetBackWithAnEventButARestartIsLeftAlone() {
        runs("8.19.21", "");
        edit(deployment(), live -> {
            live.getSpec().getTemplate().getMetadata().getAnnotations().put("kubectl.kubernetes.io/restartedAt", "now");
            return live;
        });
        catchUp();
        edit(deployment(), live -> {
            live.getSpec().setReplicas(3);
            return live;
        });
        patiently().untilAsserted(() -> assertThat(
                        client.v1().events().inNamespace(namespace).list().getItems())
                .filteredOn(event -> event.getReason().equals("WorkloadEdited"))
                .singleElement()
                .satisfies(event -> assertThat(event.getMessage()).contains("scaled to 3", "spec.replicas")));
        assertThat(deployment().getSpec().getReplicas()).isEqualTo(1);
        assertThat(deployment().getSpec().getTemplate().getMetadata().getAnnotations())
                .containsKey("kubectl.kubernetes.io/restartedAt");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void savedObjectsShowThatAnImageWithAnOwnTagHasAnEarlierVersion() {
        runs("8.19.20", "version: 8.19.20\nimage: mine:1.4.2");
        upgradeCluster("8.19.21");
        apply("version: 8.19.21\nimage: mine:1.4.2");
        patiently().until(() -> deployment()
                .getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .containsValue("8.19.21"));
        deletePods();
        startPod("2");
        becomes("Stalled", "True InvalidSpec");
        assertThat(condition("Stalled").getMessage()).contains("the image of the pods has Kibana 8.19.20");

        apply("version: 8.19.21\nimage: mine:1.4.3");
        patiently().until(() -> image().equals("mine:1.4.3"));
        migratedBy("8.19.21");
        deletePods();
        startPod("3");
        becomes("Stalled", "False NoActionNeeded");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void ownTagsAreNoVersions() {
        runs("8.19.21", "image: mine:1.4.2");
        apply("image: mine:8.0.0");
        patiently().until(() -> image().equals("mine:8.0.0"));
    }

    /** The status explains the problem, and running pods do not change. */
    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "version: 9.5.0 | NewerThanCluster | newer than the cluster, which runs 8.19.21",
                "version: 7.17.29 | IncompatibleVersion | does not work with Elasticsearch 8.19.21",
                "config: {server: {port: 80}} | ConfigRefused | `server.port` is set by the operator",
                "config: {logging.dest: stdout} | ConfigRefused | `logging.dest` any more",
                "secureSettings: [{secretName: none}] | SecretMissing | Secret none does not exist",
                "encryptionKeysSecretName: none | SecretMissing | there is no Secret none",
                "http: {tls: {secretName: none}} | SecretMissing | spec.http.tls.secretName: there is no Secret none",
                "podTemplate: {spec: text} | InvalidPodTemplate | spec.podTemplate"
            })
    void badInputIsRefusedWithAnExplanation(String field, String reason, String message) {
        apply(field);
        becomes("Stalled", "True " + reason);
        assertThat(condition("Stalled").getMessage()).contains(message);
        assertThat(condition("Ready").getReason()).isEqualTo(reason);
        assertThat(deployment()).isNull();

        apply("");
        patiently().until(() -> deployment() != null);
        startPod("1");
        becomes("Ready", "True Available");
        String running = image();
        apply(field);
        becomes("Stalled", "True " + reason);
        assertThat(condition("Ready").getStatus()).isEqualTo("True");
        settle();
        assertThat(image()).isEqualTo(running);
        long mark = server.auditLog().mark();
        touch(live(), 1);
        settle();
        assertThat(writes(mark)).isEmpty();
    }

    /** Correcting a setting can take weeks. An earlier Snapshot would miss the objects saved in that time. */
    @Tag(SuiteShare.FULL)
    @Test
    void takesTheSnapshotOnlyWhenNothingElsePreventsTheUpgrade() {
        repository();
        search.version.set("7.17.29");
        apply("config: {logging.dest: stdout}");
        patiently().until(() -> deployment() != null);
        startPod("1");
        becomes("Ready", "True Available");

        upgradeCluster("8.19.21");
        becomes("Stalled", "True ConfigRefused");
        settle();
        assertThat(snapshots()).isEmpty();
        assertThat(image()).endsWith(":7.17.29");

        apply("");
        patiently().until(() -> image().endsWith(":8.19.21"));
        assertThat(snapshots()).hasSize(1);
    }

    /** Users who may write Secrets are not always allowed to create pods. */
    @Tag(SuiteShare.FULL)
    @Test
    void configurationThatSomebodyChangedIsReplaced() {
        apply("");
        patiently().until(() -> deployment() != null);
        startPod("1");
        becomes("Ready", "True Available");
        Secret config = secret("kb-kibana-config");
        String template = text(config, "pod-template.json");
        Map<String, String> changed = new HashMap<>();
        config.getData().keySet().forEach(key -> changed.put(key, "server.port: 80"));
        changed.put("pod-template.json", template.replace("kibana/kibana", "mine"));
        changed.put("trusted-authorities", text(config, "trusted-authorities"));
        edit(config, secret -> {
            secret.setStringData(changed);
            return secret;
        });
        patiently().untilAsserted(() -> assertThat(secret("kb-kibana-config").getData())
                .isEqualTo(config.getData()));
        settle();
        assertThat(image()).isEqualTo("docker.elastic.co/kibana/kibana:8.19.21");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void downgradeIsRefusedEvenWithoutTheConfigSecret() {
        apply("");
        patiently().until(() -> deployment() != null);
        startPod("1");
        becomes("Ready", "True Available");
        apply("paused: true");
        becomes("Reconciling", "False Paused");
        client.resource(secret("kb-kibana-config")).delete();
        catchUp();
        apply("version: 8.18.0");
        becomes("Stalled", "True IncompatibleVersion");
        settle();
        assertThat(image()).endsWith(":8.19.21");
        assertThat(secret("kb-kibana-config")).isNotNull();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void missingClusterIsReportedAndLaterFound() {
        client.resource(kibana("clusterRef: {name: es}")).create();
        becomes("Ready", "False WaitingForCluster");
        assertThat(condition("Ready").getMessage()).contains("ElasticCluster es does not exist");

        create("es", SMALL);
        patiently().untilAsserted(() -> assertThat(text(secret("es-file-realm"), "users_roles"))
                .contains("kibana_system:shardwright-kibana-kb-1"));
        patiently()
                .untilAsserted(() -> assertThat(condition("Ready").getMessage()).contains("has not formed yet"));
        settle();
        String master =
                client.resource(statefulSet("es-master")).get().getMetadata().getUid();
        client.resource(live()).delete();
        deleteChildren();
        patiently().untilAsserted(() -> assertThat(text(secret("es-file-realm"), "users_roles"))
                .doesNotContain("kibana"));
        assertThat(statefulSet("es-master").getMetadata().getUid()).isEqualTo(master);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void isPutBackWithItsObjectsAndAdoptsThemWithConsent() {
        apply("");
        patiently().until(() -> deployment() != null);
        startPod("1");
        becomes("Ready", "True Available");
        PodTemplateSpec template = deployment().getSpec().getTemplate();
        Map<String, String> keys = secret("kb-encryption-keys").getData();
        List<HasMetadata> backup = owned();
        client.resource(live()).delete();
        deleteChildren();
        client.resource(secret("kb-encryption-keys")).delete(); // the configuration of the pods has the keys too
        savedObjects(".kibana_8.19.21_001", ".kibana");
        backup.forEach(object -> Velero.putBack(client, object));
        catchUp();
        apply("version: 8.18.0");
        becomes("Stalled", "True NameTaken");
        assertThat(condition("Stalled").getMessage()).contains("Deployment kb-kibana", "shardwright.dev/adopt-orphans");
        assertThat(owned()).isEmpty();

        edit(live(), kibana -> {
            kibana.getMetadata().setAnnotations(Map.of("shardwright.dev/adopt-orphans", "true"));
            return kibana;
        });
        touch(deployment(), 1);
        becomes("Stalled", "True IncompatibleVersion");
        apply("");
        startPod("2");
        becomes("Reconciling", "False Done");
        becomes("Ready", "True Available");
        settle();
        assertThat(owned()).hasSameSizeAs(backup);
        assertThat(deployment().getSpec().getTemplate()).as("no pod restarts").isEqualTo(template);
        assertThat(secret("kb-encryption-keys").getData()).isEqualTo(keys);

        upgradeCluster("9.5.0");
        patiently().until(() -> image().endsWith(":9.5.0"));
        assertThat(deployment().getSpec().getStrategy().getType()).isEqualTo("Recreate");
    }

    /**
     * Only the resource comes back, as with GitOps. Only the cluster knows which version has migrated the saved
     * objects.
     */
    @Tag(SuiteShare.FULL)
    @Test
    void isPutBackAloneAndNeitherDowngradesNorUpgradesWithoutASnapshot() {
        repository();
        secret("kb-encryption-keys", KeysRule.NAMES.stream().collect(Collectors.toMap(key -> key, key -> "k"
                .repeat(32))));
        savedObjects(".kibana_8.7.0_001", ".kibana", ".kibana_8.18.0");
        savedObjects(".kibana_9.5.0_001"); // of a migration that failed
        apply("version: 8.17.0");
        becomes("Stalled", "True IncompatibleVersion");
        assertThat(condition("Stalled").getMessage()).contains("use 8.18.0 or later");
        assertThat(deployment()).isNull();

        search.finishes(false);
        apply("");
        becomes("Reconciling", "True TakingSnapshot");
        assertThat(deployment()).isNull();
        search.finishes(true);
        patiently().until(() -> deployment() != null);
        assertThat(image()).endsWith(":8.19.21");
        assertThat(snapshots()).hasSize(1);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aPodOfAnEarlierOperatorGetsTheAnnotationForTheAutoscalerWhileItRuns() {
        String key = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";
        apply("");
        patiently().until(() -> deployment() != null);
        startPod("1");
        var pod = client.pods().inNamespace(namespace).withName("kb-kibana-1");
        Pod without = pod.patch(
                PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\": {\"annotations\": {\"" + key + "\": null}}}");
        assertThat(without.getMetadata().getAnnotations()).doesNotContainKey(key);
        patiently().untilAsserted(() -> assertThat(pod.get().getMetadata().getAnnotations())
                .containsEntry(key, "data,logs,tmp"));
        assertThat(deployment().getMetadata().getGeneration()).isEqualTo(1);
    }

    /** A cluster of this version, and a Kibana that is ready and has saved objects. */
    private void runs(String version, String fields) {
        search.version.set(version);
        apply(fields);
        patiently().until(() -> deployment() != null);
        migratedBy(version);
        startPod("1");
        becomes("Ready", "True Available");
    }

    private void migratedBy(String version) {
        search.change(c -> c.indices.keySet().removeIf(name -> name.startsWith(".kibana")));
        savedObjects(".kibana_7.17.0_001", ".kibana", ".kibana_" + version);
    }

    private void savedObjects(String name, String... aliases) {
        FakeIndex index = new FakeIndex(name, name, 1, Map.of());
        List.of(aliases).forEach(alias -> index.aliases.put(alias, false));
        search.change(c -> c.add(index));
    }

    private Kibana kibana(String spec) {
        return io.fabric8.kubernetes.client.utils.Serialization.unmarshal(
                "apiVersion: shardwright.dev/v1alpha1\nkind: Kibana\nmetadata: {name: kb, namespace: " + namespace
                        + "}\nspec:\n" + spec.indent(2),
                Kibana.class);
    }

    private void apply(String field) {
        String spec = "external: {url: '" + search.url() + "', credentialsSecretName: login}\n" + field;
        Kibana wanted = kibana(spec);
        patiently().until(() -> {
            Kibana live = live();
            if (live == null) {
                client.resource(wanted).create();
            } else {
                live.setSpec(wanted.getSpec());
                client.resource(live).update();
            }
            return true;
        });
    }

    /** Creates a repository for the cluster, with a schedule, and waits until it is ready. */
    private void repository() {
        client.resource("apiVersion: shardwright.dev/v1alpha1\nkind: SnapshotRepository\nmetadata: {name: backups,"
                        + " namespace: " + namespace + "}\nspec:\n"
                        + REPOSITORY.formatted(search.url()).indent(2))
                .create();
        client.resource(UpgradeFixtures.schedule("backups", ""))
                .inNamespace(namespace)
                .create();
        patiently().until(() -> Conditions.find(
                        client.resources(SnapshotRepository.class)
                                .inNamespace(namespace)
                                .withName("backups")
                                .get()
                                .getStatus()
                                .conditions(),
                        "Ready")
                .filter(c -> c.getStatus().equals("True"))
                .isPresent());
    }

    /** The operator asks external clusters for their version once a minute. */
    private void upgradeCluster(String version) {
        search.version.set(version);
        clock.set(clock.instant().plusSeconds(120));
        touch(deployment(), 1); // causes a reconcile
    }

    private void becomes(String type, String expected) {
        patiently().untilAsserted(() -> {
            Condition condition = condition(type);
            assertThat(condition.getStatus() + " " + condition.getReason())
                    .as(condition.getMessage())
                    .isEqualTo(expected);
            assertThat(condition.getObservedGeneration())
                    .isEqualTo(live().getMetadata().getGeneration());
        });
    }

    private Condition condition(String type) {
        return Conditions.find(live().getStatus().conditions(), type).orElseThrow();
    }

    private Kibana live() {
        return client.resources(Kibana.class)
                .inNamespace(namespace)
                .withName("kb")
                .get();
    }

    private Deployment deployment() {
        return client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName("kb-kibana")
                .get();
    }

    private String image() {
        return deployment()
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getImage();
    }

    private List<Snapshot> snapshots() {
        return client.resources(Snapshot.class).inNamespace(namespace).list().getItems();
    }

    private void startPod(String suffix) {
        startPod(
                suffix,
                new PodStatusBuilder()
                        .addNewCondition()
                        .withType("Ready")
                        .withStatus("True")
                        .endCondition()
                        .build());
    }

    /** A pod that is not ready, with this state of its container. */
    private void startPod(String suffix, String state) {
        startPod(
                suffix,
                io.fabric8.kubernetes.client.utils.Serialization.unmarshal(
                        "containerStatuses: [{name: kibana, ready: false, restartCount: 0, state: {" + state + "}}]",
                        PodStatus.class));
    }

    private void startPod(String suffix, PodStatus status) {
        var template = deployment().getSpec().getTemplate();
        Pod pod = client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("kb-kibana-" + suffix)
                        .withLabels(template.getMetadata().getLabels())
                        .withAnnotations(template.getMetadata().getAnnotations())
                        .endMetadata()
                        .withSpec(template.getSpec())
                        .build())
                .create();
        pod.setStatus(status);
        client.resource(pod).updateStatus();
    }

    private void deletePods() {
        client.pods()
                .inNamespace(namespace)
                .withLabel("shardwright.dev/kibana")
                .withGracePeriod(0)
                .delete();
    }

    /** Deletes the pods and the owned objects of the Kibana, as the garbage collector does. */
    private void deleteChildren() {
        catchUp(); // An operator that has not seen the deletion of the Kibana creates them again.
        deletePods();
        owned().forEach(o -> client.resource(o).delete());
    }

    private List<HasMetadata> owned() {
        List<HasMetadata> owned = new java.util.ArrayList<>();
        owned.add(deployment());
        owned.addAll(client.secrets()
                .inNamespace(namespace)
                .withLabel("shardwright.dev/kibana")
                .list()
                .getItems());
        owned.addAll(client.services()
                .inNamespace(namespace)
                .withLabel("shardwright.dev/kibana")
                .list()
                .getItems());
        return owned.stream()
                .filter(o -> o != null && !o.getMetadata().getOwnerReferences().isEmpty())
                .toList();
    }

    private static String text(Secret secret, String key) {
        return new String(
                java.util.Base64.getDecoder().decode(secret.getData().get(key)),
                java.nio.charset.StandardCharsets.UTF_8);
    }
}
