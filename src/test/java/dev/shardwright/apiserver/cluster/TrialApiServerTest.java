package dev.shardwright.apiserver.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.TrialStatus;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.fabric8.kubernetes.api.model.rbac.Role;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Trials with the operator's real role, and the real admission. The test plays the kubelet. */
@Controllers(ElasticCluster.class)
class TrialApiServerTest extends OperatorTest {
    private static final String SERVICE_ACCOUNT = "shardwright-operator";
    private static final String RUNS = """
            conditions: [{type: Ready, status: "True"}]
            containerStatuses: [{name: elasticsearch, ready: true, state: {running: {startedAt: "2026-01-01T00:00:00Z"}}}]
            """;
    private static final String CRASHED = """
            phase: Failed
            containerStatuses: [{name: elasticsearch, state: {terminated: {exitCode: 1, message: "%s"}}}]
            """;

    private static final String NO_JAVA =
            "Could not open options file '%s'\\nError: Could not create the Java Virtual Machine.";
    private static final String WITH_SECRET =
            "podTemplate: {spec: {containers: [{name: elasticsearch, envFrom: [{secretRef: {name: options}}]}]}}";
    private static final String WITH_SIDECAR = """
            podTemplate: {spec: {volumes: [{name: agent, emptyDir: {}}], containers: [\
            {name: elasticsearch, envFrom: [{secretRef: {name: options}}], volumeMounts: [{name: agent, mountPath: /agent}]},\
            {name: agent, image: agent, volumeMounts: [{name: agent, mountPath: /out}]}]}}""";
    private static final String WITH_PROBE_OF_ECK = "podTemplate: {spec: {containers: [{name: elasticsearch,"
            + " readinessProbe: {exec: {command: [bash, -c, /mnt/elastic-internal/scripts/probe.sh]}}}]}}";
    private static final String CANNOT_JUDGE = "the trial cannot judge the change";

    private String running;

    @Override
    @BeforeEach
    public void start() {
        namespace = server.newNamespace();
        assertThat(server.kubectl("apply", "-n", namespace, "-k", "deploy/namespaced")
                        .output())
                .contains("created");
        server.awaitRight(ApiServer.user(namespace, SERVICE_ACCOUNT), "list", ElasticCluster.class, namespace);
        startOperator();
        Map<String, String> labels = new HashMap<>(Labels.ofClaim("es"));
        labels.putAll(Map.of(Labels.POOL, "all", Labels.CLUSTER_UUID, Fixtures.UUID, Labels.MASTER_ELIGIBLE, "true"));
        keepClaim("data-es-all-0", labels);
        create("es", spec("4Gi", ""));
        patiently().until(() -> statefulSet("es-all") != null);
        report(podOf(statefulSet("es-all")), RUNS);
        running = revision();
        settle();
    }

    @Override
    public KubernetesClient operatorClient() {
        return server.clientAs(namespace, SERVICE_ACCOUNT);
    }

    @Test
    void trialPodIsSmallAndUnselectedAndItsSuccessReleasesTheTemplate() {
        apply(
                "{apiVersion: v1, kind: Service, metadata: {name: own}, spec: {selector: {app: search}, ports: [{port: 9200}]}}");
        apply("""
                {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: own},
                 spec: {maxUnavailable: 1, selector: {matchExpressions: [{key: tier, operator: Exists}]}}}""");

        update("es", spec("8Gi", "podTemplate: {metadata: {labels: {app: search, tier: hot, team: shop}}}"));

        Pod trial = awaitTrialPod();
        assertThat(trial.getMetadata().getLabels()).containsOnlyKeys("team", Labels.MANAGED_BY, Labels.TRIAL_OF);
        assertThat(trial.getSpec().getVolumes()).noneMatch(volume -> volume.getPersistentVolumeClaim() != null);
        assertThat(trial.getSpec().getContainers().getFirst().getResources().getRequests())
                .containsEntry("memory", new Quantity("1280Mi"));
        settle();
        assertThat(revision()).isEqualTo(running);

        report(trial, RUNS);

        patiently().untilAsserted(() -> assertThat(revision()).isNotEqualTo(running));
        patiently().until(() -> trialPod() == null);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void correctedSecretStartsANewTrial() {
        secret("options", Map.of("java", "-XX:+Wrong"));
        String variable = "env: [{name: ES_JAVA_OPTS, valueFrom: {secretKeyRef: {name: options, key: java}}}]";
        update("es", spec("4Gi", "podTemplate: {spec: {containers: [{name: elasticsearch, " + variable + "}]}}"));
        report(awaitTrialPod(), CRASHED.formatted("java.lang.IllegalArgumentException: unknown setting [a]"));
        report(awaitControlPod(), RUNS);
        awaitFailure("pool all: unknown setting [a]");
        awaitFailure("repeated at least every 15 minutes");
        patiently().until(() -> trialPod() == null);

        touch(secret("options"), 1);
        touch(statefulSet("es-all"), 1);

        awaitTrialPod();
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getReason())
                .isNotEqualTo("TrialFailed"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void missingFileOfASidecarHoldsOnlyAWrongPath() {
        runWith(WITH_SIDECAR);

        update("es", spec("5Gi", WITH_SIDECAR));
        report(awaitTrialPod(), withoutFile("/agent/optoins"));
        report(awaitControlPod(), withoutFile("/agent/options"));
        awaitFailure("/agent/optoins");
        patiently().until(() -> trialPod() == null && controlPod() == null);

        update("es", spec("6Gi", WITH_SIDECAR));
        report(awaitTrialPod(), withoutFile("/agent/options"));
        report(awaitControlPod(), withoutFile("/agent/options"));
        awaitSkipped(CANNOT_JUDGE);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void optionOfJavaThatFailsTheRunningTemplateTooHoldsNoChange() {
        String tooSmall = CRASHED.formatted("Error occurred during initialization of VM\\nToo small maximum heap");
        update("es", spec("5Gi", ""));

        report(awaitTrialPod(), tooSmall);
        report(awaitControlPod(), tooSmall);

        awaitSkipped(CANNOT_JUDGE + ", because the running template");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void changeThatAddsASidecarAndReadsItsFileGoesOn() {
        update("es", spec("4Gi", WITH_SIDECAR));

        report(awaitTrialPod(), withoutFile("/agent/options"));
        report(awaitControlPod(), RUNS);

        awaitSkipped(CANNOT_JUDGE + ", because the sidecar agent");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void secretThatMayHaveBeenBrokenSinceTheStartHoldsAChangeButAFileOfTheDataVolumeDoesNot() {
        runWith(WITH_SECRET);

        update("es", spec("5Gi", WITH_SECRET));
        report(awaitTrialPod(), withoutFile("/nowhere/options"));
        awaitFailure("/nowhere/options");
        patiently().until(() -> trialPod() == null);

        update("es", spec("6Gi", WITH_SECRET));
        report(awaitTrialPod(), withoutFile("data/options"));
        report(awaitControlPod(), withoutFile("data/options"));
        awaitSkipped(CANNOT_JUDGE);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void scriptOfEckIsHeldUnlessTheNodesAlreadyHaveIt() {
        update("es", spec("4Gi", WITH_PROBE_OF_ECK));
        awaitFailure("container elasticsearch: readinessProbe uses /mnt/elastic-internal/scripts/probe.sh");
        assertThat(trialPod()).isNull();

        runWith(WITH_PROBE_OF_ECK);
        update("es", spec("5Gi", WITH_PROBE_OF_ECK));

        awaitTrialPod();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void placeIsCheckedWithWhatAdmissionAdds() {
        List<HasMetadata> objects =
                client.resourceList("""
                ---
                {apiVersion: v1, kind: Node, metadata: {name: NAME}, spec: {taints: [{key: own, effect: NoSchedule}]},
                 status: {allocatable: {memory: 6Gi}}}
                ---
                {apiVersion: v1, kind: PersistentVolume, metadata: {name: NAME}, spec: {capacity: {storage: 1Gi},
                 accessModes: [ReadWriteOnce], local: {path: /data}, nodeAffinity: {required: {nodeSelectorTerms: [
                 {matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [NAME]}]}]}}}}
                ---
                {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: NAME}, handler: runc,
                 overhead: {podFixed: {memory: 1Gi}}, scheduling: {tolerations: [{key: own, operator: Exists}]}}
                ---
                {apiVersion: node.k8s.io/v1, kind: RuntimeClass, metadata: {name: NAME-far}, handler: runc,
                 scheduling: {nodeSelector: {group: far}}}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: NAME},
                 rules: [{apiGroups: [""], resources: [nodes, persistentvolumes, pods], verbs: [get, list]}]}
                ---
                {apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRoleBinding, metadata: {name: NAME},
                 roleRef: {kind: ClusterRole, name: NAME},
                 subjects: [{kind: ServiceAccount, namespace: NAME, name: shardwright-operator}]}
                """.replace("NAME", namespace)).create();
        try {
            String withClass = "podTemplate: {spec: {runtimeClassName: %s}}";
            server.awaitRight(ApiServer.user(namespace, SERVICE_ACCOUNT), "list", Pod.class, "default");
            server.kubectl(
                    "patch", "-n", namespace, "pvc/data-es-all-0", "-p", "spec: {volumeName: " + namespace + "}");
            runWith(withClass.formatted(namespace));
            apply("{apiVersion: v1, kind: Binding, metadata: {name: es-all-0}, target: {name: " + namespace + "}}");
            settle();

            update("es", spec("4Gi", ""));
            awaitFailure("has the taint own");
            update("es", spec("4Gi", withClass.formatted(namespace + "-far")));
            awaitFailure("lacks the label group=far");
            update("es", spec("6Gi", withClass.formatted(namespace)));
            awaitFailure("no room for the request memory: 7Gi");

            // A dry run returns no pod that does not fit into a quota beside the node.
            quota("9Gi", "5Gi");
            update("es", spec("5Gi", withClass.formatted(namespace)));
            awaitTrialPod();
        } finally {
            client.resourceList(objects).delete();
        }
    }

    @Tag(SuiteShare.FULL)
    @Test
    void limitRangeThatOnlyTheNodeExceedsFailsTheTrialUntilItIsRaised() {
        apply(
                "{apiVersion: v1, kind: LimitRange, metadata: {name: most}, spec: {limits: [{type: Container, max: {memory: 6Gi}}]}}");
        awaitRefusalOfPod("7Gi", "maximum memory usage");

        update("es", spec("8Gi", ""));

        awaitFailure("maximum memory usage per Container is 6Gi");
        assertThat(trialPod()).isNull();
        update("es", spec("6Gi", ""));
        awaitTrialPod();
    }

    @Test
    void refusalOfARevertedChangeIsCheckedBeforeItIsReportedAgain() {
        String withClaim =
                spec("4Gi", "podTemplate: {spec: {volumes: [{name: own, persistentVolumeClaim: {claimName: own}}]}}");
        // The second time, the cause is still there.
        for (int i = 0; i < 2; i++) {
            update("es", withClaim);
            awaitFailure("persistentvolumeclaim \"own\" not found");
            update("es", spec("4Gi", ""));
            patiently().until(() -> live("es").getStatus().trials().isEmpty());
        }
        keepClaim("own", Map.of());

        assertNoFailureIsReported(withClaim, () -> awaitSkipped("each pod needs"));
    }

    @Test
    void failureInThePodOfARevertedChangeIsCheckedBeforeItIsReportedAgain() {
        secret("options", Map.of("A", "wrong"));
        String changed = spec("4Gi", WITH_SECRET) + "config: {a: '${A}'}";
        update("es", changed);
        report(awaitTrialPod(), CRASHED.formatted("java.lang.IllegalArgumentException: unknown setting [a]"));
        awaitFailure("unknown setting [a]");
        update("es", spec("4Gi", ""));
        patiently().until(() -> live("es").getStatus().trials().isEmpty());
        touch(secret("options"), 1);

        assertNoFailureIsReported(changed, this::awaitTrialPod);
    }

    private void assertNoFailureIsReported(String spec, Runnable awaitEnd) {
        List<TrialStatus.State> reported = new CopyOnWriteArrayList<>();
        Watcher<ElasticCluster> recorder = new Watcher<>() {
            @Override
            public void eventReceived(Action action, ElasticCluster cluster) {
                cluster.getStatus().trials().forEach(trial -> reported.add(trial.state()));
            }

            @Override
            public void onClose(WatcherException cause) {}
        };
        Watch watch =
                client.resources(ElasticCluster.class).inNamespace(namespace).watch(recorder);

        try (watch) {
            update("es", spec);
            awaitEnd.run();
            patiently().until(() -> !reported.isEmpty());
        }

        assertThat(reported).doesNotContain(TrialStatus.State.Failed);
    }

    @Test
    void quotaCountsTheChangedPodsInPlaceOfTheExistingOnes() {
        quota("9Gi", "4Gi");

        update("es", spec("10Gi", ""));
        awaitFailure("exceeded quota: team allows limits.memory=9Gi, and the namespace would need 10Gi");

        // One more pod of this size fits beside the node, but not the two that the spec asks for.
        update("es", spec("5Gi", "").replace("replicas: 1", "replicas: 2"));
        awaitFailure("would need 10Gi");

        // This pod does not fit beside the node, but in its place.
        update("es", spec("9Gi", ""));
        awaitTrialPod();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void quotaCountsEachPodOfAHalfDoneChangeWithItsOwnSize() {
        String two = spec("4Gi", "").replace("replicas: 1", "replicas: 2");
        update("es", two);
        patiently().until(() -> replicas("es-all") == 2);
        Pod larger = client.pods().inNamespace(namespace).withName("es-all-0").get();
        larger.setMetadata(new ObjectMetaBuilder(larger.getMetadata())
                .withName("es-all-1")
                .withResourceVersion(null)
                .addToAnnotations(Labels.REVISION, "larger")
                .build());
        larger.getSpec()
                .getContainers()
                .getFirst()
                .setResources(pod("8Gi").getSpec().getContainers().getFirst().getResources());
        report(client.resource(larger).create(), RUNS);
        quota("18Gi", "12Gi");

        update("es", two.replace("4Gi", "8Gi"));

        awaitTrialPod();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void changeGoesOnIfTheQuotaHasNoRoomForTheTrialPod() {
        quota("5Gi", "4Gi");

        update("es", spec("5Gi", ""));

        awaitSkipped("Kubernetes refuses the trial pod: exceeded quota: team");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void changeGoesOnUnderTheRoleOfAnEarlierRelease() {
        Role role = client.rbac()
                .roles()
                .inNamespace(namespace)
                .withName(SERVICE_ACCOUNT)
                .get();
        role.getRules().stream()
                .filter(rule -> rule.getResources().contains("pods"))
                .forEach(rule -> rule.getVerbs().remove("create"));
        client.resource(role).update();
        patiently().untilAsserted(() -> assertThatThrownBy(
                        () -> operatorClient().resource(pod("1Gi")).dryRun().create())
                .hasMessageContaining("cannot create resource"));

        update("es", spec("8Gi", ""));

        awaitSkipped("the operator may not create pods");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void volumeForOnePodSkipsTheTrialAndAMissingOneFailsIt() {
        update(
                "es",
                spec("4Gi", "podTemplate: {spec: {volumes: [{name: own, persistentVolumeClaim: {claimName: own}}]}}"));
        awaitFailure("persistentvolumeclaim \"own\" not found");

        keepClaim("own", Map.of());
        touch(statefulSet("es-all"), 1);

        awaitSkipped("each pod needs the volume own");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void invalidPodTemplateKeepsItsOwnReason() {
        update("es", spec("4Gi", "podTemplate: {spec: {dnsPolicy: Sometimes}}"));

        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled").getReason())
                .isEqualTo("InvalidPodTemplate"));
        assertThat(trialPod()).isNull();
    }

    private static String spec(String memory, String moreOfPool) {
        return """
                version: 8.19.21
                nodePools:
                - name: all
                  replicas: 1
                  roles: [master, data]
                  storage: {size: 1Gi}
                  resources: {limits: {memory: %s}}
                  %s
                """.formatted(memory, moreOfPool);
    }

    /** Replaces the node by one with these fields of its pool. */
    private void runWith(String moreOfPool) {
        update("es", spec("4Gi", moreOfPool) + "update: {trial: Never}");
        running = patiently().until(this::revision, changed -> !changed.equals(running));
        client.pods().inNamespace(namespace).withName("es-all-0").delete();
        report(podOf(statefulSet("es-all")), RUNS);
        settle();
    }

    private static String withoutFile(String path) {
        return CRASHED.formatted(NO_JAVA.formatted(path));
    }

    private void apply(String manifest) {
        client.resource("---\n" + manifest).inNamespace(namespace).create();
    }

    /** No controller counts the nodes here. */
    private void quota(String limit, String used) {
        apply("{apiVersion: v1, kind: ResourceQuota, metadata: {name: team}, spec: {hard: {limits.memory: %s}}}"
                .formatted(limit));
        ResourceQuota quota =
                client.resourceQuotas().inNamespace(namespace).withName("team").get();
        quota.setStatus(
                new ResourceQuotaStatus(quota.getSpec().getHard(), Map.of("limits.memory", new Quantity(used))));
        client.resource(quota).updateStatus();
        awaitRefusalOfPod("20Gi", "exceeded quota");
    }

    /** The API server enforces a rule only when its own cache has it. */
    private void awaitRefusalOfPod(String memory, String refusal) {
        patiently().untilAsserted(() -> assertThatThrownBy(
                        () -> client.resource(pod(memory)).dryRun().create())
                .hasMessageContaining(refusal));
    }

    private Pod pod(String memory) {
        return new PodBuilder()
                .withNewMetadata()
                .withNamespace(namespace)
                .withName("other")
                .endMetadata()
                .withNewSpec()
                .withServiceAccountName("es-nodes")
                .addNewContainer()
                .withName("other")
                .withImage("example.dev/none")
                .withNewResources()
                .addToLimits("memory", new Quantity(memory))
                .endResources()
                .endContainer()
                .endSpec()
                .build();
    }

    private void report(Pod pod, String status) {
        editStatus(pod, live -> {
            PodStatus reported = Serialization.unmarshal(status, PodStatus.class);
            reported.setQosClass(live.getStatus().getQosClass());
            live.setStatus(reported);
            return live;
        });
    }

    private String revision() {
        return Labels.annotation(statefulSet("es-all"), Labels.REVISION).orElseThrow();
    }

    private Pod trialPod() {
        return client.pods().inNamespace(namespace).withName("es-all-trial").get();
    }

    private Pod controlPod() {
        return client.pods()
                .inNamespace(namespace)
                .withName("es-all-trial-control")
                .get();
    }

    private Pod awaitControlPod() {
        return patiently().until(this::controlPod, Objects::nonNull);
    }

    private Pod awaitTrialPod() {
        return patiently().until(this::trialPod, Objects::nonNull);
    }

    private void awaitFailure(String cause) {
        patiently().untilAsserted(() -> assertThat(condition("es", "Stalled")).satisfies(stalled -> {
            assertThat(stalled.getObservedGeneration())
                    .isEqualTo(live("es").getMetadata().getGeneration());
            assertThat(stalled.getReason()).isEqualTo("TrialFailed");
            assertThat(stalled.getMessage()).contains(cause);
        }));
        assertThat(revision()).isEqualTo(running);
    }

    private void awaitSkipped(String why) {
        patiently().untilAsserted(() -> assertThat(events("TrialSkipped"))
                .singleElement()
                .asString()
                .startsWith("the nodes of pool all restart without a trial: " + why));
        assertThat(live("es").getStatus().trials())
                .extracting(TrialStatus::state)
                .containsExactly(TrialStatus.State.Skipped);
        patiently().untilAsserted(() -> assertThat(revision()).isNotEqualTo(running));
    }

    private List<String> events(String reason) {
        return client.v1().events().inNamespace(namespace).withField("reason", reason).list().getItems().stream()
                .map(Event::getMessage)
                .toList();
    }
}
