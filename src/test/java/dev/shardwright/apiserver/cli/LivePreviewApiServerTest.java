package dev.shardwright.apiserver.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.AuditLog;
import dev.shardwright.apiserver.Controllers;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.apiserver.operator.OperatorTest;
import dev.shardwright.cli.convert.text.Documents;
import dev.shardwright.cli.kubeconfig.KubernetesAccess;
import dev.shardwright.cli.preview.Manifest;
import dev.shardwright.cli.preview.ManifestSecret;
import dev.shardwright.cli.preview.PoolChange;
import dev.shardwright.cli.preview.ResourceReport;
import dev.shardwright.cli.preview.ResourceReport.Change;
import dev.shardwright.cli.preview.check.Previewer;
import dev.shardwright.cli.preview.live.LiveCluster;
import dev.shardwright.cli.preview.schema.Kinds;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.ResourceQuotaBuilder;
import io.fabric8.kubernetes.api.model.ResourceQuotaStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The preview with a cluster. The operator runs, and the test creates the pods, in which nothing starts. */
@Controllers(ElasticCluster.class)
class LivePreviewApiServerTest extends OperatorTest {
    private static final String CLUSTER = """
            apiVersion: shardwright.dev/v1alpha1
            kind: ElasticCluster
            metadata: {name: es}
            spec:
              version: 8.19.21
              nodePools:
                - name: all
                  replicas: 1
                  roles: [master, data]
                  resources: {limits: {memory: 2Gi}}
                  storage: {size: 1Gi}
            """;
    private static final String SETTING = "  config: {thread_pool.write.queue_size: 500}\n";
    private static final String SECURE = "  secureSettings: [{secretName: keys}]\n";
    private static final String PASSWORD = "correct-horse-battery";
    private static final String KEYS = """
            ---
            apiVersion: v1
            kind: Secret
            metadata: {name: keys}
            stringData: {xpack.notification.email.account.a.smtp.secure_password: %s}
            """;
    private static final String REPOSITORY = """
            ---
            apiVersion: shardwright.dev/v1alpha1
            kind: SnapshotRepository
            metadata: {name: backups}
            spec:
              clusterRef: {name: es}
              s3: {bucket: backups, region: eu-west-1, credentials: {type: Static, secretName: s3}}
            """;

    @TempDir
    Path folder;

    @Test
    void namesTheNodesOfANewClusterAndCreatesNothing() {
        long mark = server.auditLog().mark();

        ResourceReport report = only(preview(CLUSTER.replace("replicas: 1", "replicas: 3")));

        assertThat(report.change()).isEqualTo(Change.NEW);
        assertThat(nodes(report)).containsExactly("ADD es-all-0", "ADD es-all-1", "ADD es-all-2");
        assertThat(report.problems()).isEmpty();
        assertThat(report.unchecked()).isEmpty();
        assertThat(server.auditLog().writesSince(mark, agent())).hasSize(2).allMatch(w -> w.contains("dryRun=All"));
        assertThat(live("es")).isNull();
    }

    @Test
    void namesTheFieldThatRestartsANodeAndOnlySendsDryRuns() {
        run(CLUSTER);
        String version = live("es").getMetadata().getGeneration().toString();
        long mark = server.auditLog().mark();

        ResourceReport same = only(preview(CLUSTER));
        ResourceReport changed = only(preview(CLUSTER + SETTING));

        assertThat(same.change()).isEqualTo(Change.UNCHANGED);
        assertThat(same.pools()).isEmpty();
        assertThat(same.unchecked()).isEmpty();
        assertThat(same.notes()).isEmpty();
        assertThat(nodes(changed)).containsExactly("RESTART es-all-0");
        assertThat(causes(changed)).singleElement().asString().contains("thread_pool.write.queue_size");
        assertThat(server.auditLog().writesSince(mark, agent())).hasSize(3).allMatch(w -> w.contains("dryRun=All"));
        assertThat(live("es").getMetadata().getGeneration()).hasToString(version);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void judgesAChangeTogetherWithResourcesThatAreNotInTheFiles() {
        String content = "---\n{apiVersion: shardwright.dev/v1alpha1, kind: ClusterContent, metadata: {name: %s},"
                + " spec: {clusterRef: {name: es}, indexTemplates: {%s}}}\n";
        String audit = content.formatted("audit", "audit: {index_patterns: [events-audit-*], priority: 300}");
        String events =
                "events: {index_patterns: [events-*], priority: 200, template: {lifecycle: {data_retention: 7d}}}";
        kubectl("apply", audit + content.formatted("events", events));

        assertThat(only(preview(audit.replace("300", "30"))).losses()).hasSize(1);
        assertThat(only(preview(audit.replace("300", "250"))).harmless()).hasSize(1);
        assertThat(only(preview(audit.replace("300", "300, data_stream: {}"))).notJudged())
                .hasSize(1);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"Kibana, ''", "ElasticUser, 'roles: [viewer],'", "SnapshotRepository, 'fs: {location: /backups},'"})
    void aNewResourceWithoutItsClusterIsNotJudged(String kind, String fields) {
        String file =
                "---\n{apiVersion: shardwright.dev/v1alpha1, kind: %s, metadata: {name: a}, spec: {%s clusterRef: {name: es}}}"
                        .formatted(kind, fields);
        try (LiveCluster cluster = new LiveCluster(KubernetesAccess.of(server.client(agent()), namespace), namespace)) {
            ResourceReport report = only(Previewer.reports(manifests(file), cluster, false));

            assertThat(report.notJudged()).singleElement().asString().contains("without ElasticCluster es");
            assertThat(report.warnings()).singleElement().asString().contains("ClusterMissing");
            assertThat(Previewer.reports(manifests(CLUSTER + file), cluster, false))
                    .flatMap(ResourceReport::notJudged)
                    .isEmpty();
        }
    }

    /** The real apply that follows is the judge. */
    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({
        "apply, apply, true",
        "apply --server-side, apply --server-side, true",
        "apply --server-side --field-manager=flux, apply --server-side --field-manager=flux, true",
        "create, apply, false"
    })
    void removesAFieldExactlyIfTheApplyDoes(String first, String second, boolean removes) {
        kubectl(first, CLUSTER + SETTING);
        server.kubectl("patch", "esc", "es", "-n", namespace, "--type=merge", "-p", """
                {"spec": {"update": {"restartTrigger": "by-hand"}}}""");
        Pod pod = startPod();

        ResourceReport report = only(preview(CLUSTER));
        kubectl(second, CLUSTER);
        catchUp();

        assertThat(live("es").getSpec().config().isEmpty()).isEqualTo(removes);
        assertThat(Observation.revisionOf(statefulSet("es-all")).equals(Observation.revisionOf(pod)))
                .isEqualTo(!removes);
        assertThat(nodes(report)).hasSize(removes ? 1 : 0);
        assertThat(causes(report)).noneMatch(cause -> cause.contains("restartTrigger"));
        assertThat(report.notes()).anyMatch(note -> note.contains("spec.update.restartTrigger"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void removesTheFieldsThatHelmHasSet() {
        kubectl("create --field-manager=helm", CLUSTER + SETTING);
        startPod();

        assertThat(nodes(only(preview(CLUSTER)))).containsExactly("RESTART es-all-0");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void namesWhatAPausedClusterHasLeftUndone() {
        run(CLUSTER);
        kubectl("apply", CLUSTER + SETTING + "  paused: true\n");
        catchUp();

        ResourceReport paused = only(preview(CLUSTER + SETTING + "  paused: true\n"));
        ResourceReport resumed = only(preview(CLUSTER + SETTING));

        assertThat(paused.pools()).isEmpty();
        assertThat(paused.blocked()).singleElement().asString().contains("spec.paused", "restart 1");
        assertThat(nodes(resumed)).containsExactly("RESTART es-all-0");
        assertThat(causes(resumed)).singleElement().asString().startsWith("pending before this change: ");
    }

    @Test
    void reportsWhatTheApiServerRefusesAboutAChange() {
        run(CLUSTER.replace("1Gi}", "1Gi, storageClassName: fast}"));

        ResourceReport report = only(preview(CLUSTER.replace("1Gi}", "1Gi, storageClassName: slow}")));

        assertThat(messages(report)).singleElement().asString().startsWith("Rejected: spec.nodePools");
        assertThat(report.pools()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void sendsADryRunForEachKindInTheSamples() throws IOException {
        List<Manifest> manifests = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("samples"))) {
            for (Path file : files.filter(f -> f.toString().endsWith(".yaml")).toList()) {
                manifests.addAll(manifests(Files.readString(file)));
            }
        }
        manifests.addAll(manifests("""
                apiVersion: shardwright.dev/v1alpha1
                kind: Snapshot
                metadata: {name: once}
                spec: {repositoryRef: {name: backups}}
                """));
        manifests.replaceAll(manifest -> {
            manifest.json().withObjectProperty("metadata").remove("namespace");
            return Manifest.of(manifest.json(), namespace);
        });
        long mark = server.auditLog().mark();

        List<ResourceReport> reports = compare(server.client(agent()), manifests);

        assertThat(reports).extracting(report -> report.id().kind()).containsAll(Kinds.names());
        assertThat(reports).flatMap(LivePreviewApiServerTest::messages).allMatch(m -> m.startsWith("SecretMissing"));
        assertThat(server.auditLog().writesSince(mark, agent())).allMatch(write -> write.contains("dryRun=All"));
        assertThat(server.auditLog().since(mark, agent()))
                .filteredOn(call -> call.isWrite() && call.code() == 201)
                .extracting(AuditLog.Call::resource)
                .containsAll(Kinds.names().stream()
                        .map(kind -> HasMetadata.getPlural(Kinds.type(kind).orElseThrow()))
                        .toList());
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aMissingNamespaceIsAProblemUnlessTheFilesHaveIt() {
        String elsewhere = CLUSTER.replace("{name: es}", "{name: es, namespace: not-created}");
        String itsNamespace = "---\napiVersion: v1\nkind: Namespace\nmetadata: {name: not-created}\n";

        ResourceReport without = only(preview(elsewhere));
        ResourceReport with = only(preview(elsewhere + itsNamespace));

        assertThat(messages(without)).singleElement().asString().startsWith("NamespaceMissing");
        assertThat(with.problems()).isEmpty();
        assertThat(with.unchecked()).singleElement().asString().contains("does not exist yet");
        assertThat(nodes(with)).containsExactly("ADD es-all-0");
    }

    /** All tests share the CRDs, so the manifest has the newer field. */
    @Tag(SuiteShare.FULL)
    @Test
    void saysThatACrdIsOlderThanTheCommand() {
        ResourceReport report = only(preview(CLUSTER + "  fieldOfTomorrow: true\n"));

        assertThat(messages(report)).singleElement().asString().contains("fieldOfTomorrow", "CRD is older");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aMissingSecretIsAProblemUnlessTheFilesProvideIt() {
        String sealed = "---\napiVersion: bitnami.com/v1alpha1\nkind: SealedSecret\nmetadata: {name: keys}\n";

        assertThat(messages(only(preview(CLUSTER + SECURE))))
                .singleElement()
                .asString()
                .contains("SecretMissing", "no Secret keys");
        assertThat(only(preview(CLUSTER + SECURE + KEYS.formatted(PASSWORD))).problems())
                .isEmpty();
        assertThat(only(preview(CLUSTER + SECURE + sealed)))
                .satisfies(report -> assertThat(report.problems()).isEmpty())
                .satisfies(report -> assertThat(report.unchecked()).anyMatch(text -> text.contains("SealedSecret")));
        assertThat(messages(only(preview(REPOSITORY))))
                .singleElement()
                .asString()
                .contains("spec.s3.credentials.secretName: there is no Secret s3");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(
            strings = {
                "volumes: [{name: w, configMap: {name: %s}}]",
                "volumes: [{name: w, projected: {sources: [{configMap: {name: %s}}]}}]",
                "containers: [{name: elasticsearch, envFrom: [{configMapRef: {name: %s}}]}]",
                "containers: [{name: elasticsearch, env: [{name: A, valueFrom: {configMapKeyRef: {key: a, name: %s}}}]}]"
            })
    void aMissingConfigMapOfAPodIsAProblemUnlessItIsOptional(String pod) {
        String cluster = CLUSTER.replace("replicas: 1", "replicas: 1\n      podTemplate: {spec: {" + pod + "}}");
        String words = "---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: %s}\ndata: {a: b}\n";

        assertThat(messages(only(preview(cluster.formatted("words") + words.formatted("words-5h7k")))))
                .singleElement()
                .asString()
                .contains("ConfigMapMissing: spec.nodePools[all].podTemplate.spec.", "no ConfigMap words in");
        assertThat(only(preview(cluster.formatted("words") + words.formatted("words")))
                        .problems())
                .isEmpty();
        assertThat(only(preview(cluster.formatted("words, optional: true"))).problems())
                .isEmpty();
        server.client()
                .resource(words.formatted("words"))
                .inNamespace(namespace)
                .create();
        assertThat(only(preview(cluster.formatted("words"))).problems()).isEmpty();
    }

    @Test
    void aChangedSecretRestartsAClusterThatIsNotInTheFilesAndIsNotPrinted() {
        run(CLUSTER + SECURE + KEYS.formatted("the-first-password"));

        assertThat(preview(KEYS.formatted("the-first-password"))).isEmpty();
        ResourceReport report = only(preview(KEYS.formatted(PASSWORD)));

        assertThat(nodes(report)).containsExactly("RESTART es-all-0");
        assertThat(causes(report)).singleElement().asString().contains("secureSettings");
        assertThat(report.toString()).doesNotContain(PASSWORD, "the-first-password", ManifestSecret.encoded(PASSWORD));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aNewRepositoryRestartsItsClusterForItsKeys() {
        secret("s3", Map.of("access_key", "AKIAEXAMPLE", "secret_key", PASSWORD));
        run(CLUSTER);

        List<ResourceReport> reports = preview(REPOSITORY);

        assertThat(reports).flatMap(LivePreviewApiServerTest::messages).isEmpty();
        assertThat(reports).flatMap(LivePreviewApiServerTest::nodes).containsExactly("RESTART es-all-0");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aNewVersionOfAClusterRestartsTheKibanaThatFollowsIt() {
        run(CLUSTER + """
                ---
                apiVersion: shardwright.dev/v1alpha1
                kind: Kibana
                metadata: {name: ui}
                spec: {clusterRef: {name: es}}
                """);

        assertThat(preview(CLUSTER + SETTING)).hasSize(1);
        assertThat(preview(CLUSTER.replace("8.19.21", "8.19.22")))
                .filteredOn(report -> report.id().kind().equals("Kibana"))
                .flatMap(ResourceReport::pools)
                .extracting(PoolChange::action)
                .containsExactly(PoolChange.Action.RESTART);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aQuotaCountsOnlyWhatARestartNeedsInAddition() {
        run(CLUSTER);
        Map<String, Quantity> hard = Map.of("limits.memory", new Quantity("3Gi"));
        ResourceQuota quota = client.resource(new ResourceQuotaBuilder()
                        .withNewMetadata()
                        .withNamespace(namespace)
                        .withName("team")
                        .endMetadata()
                        .withNewSpec()
                        .withHard(hard)
                        .endSpec()
                        .build())
                .create();
        // The controller that writes the status does not run here.
        quota.setStatus(new ResourceQuotaStatus(hard, Map.of("limits.memory", new Quantity("2Gi"))));
        client.resource(quota).updateStatus();
        awaitQuotaRefuses("""
                apiVersion: v1
                kind: Pod
                metadata: {name: more}
                spec: {containers: [{name: c, image: i, resources: {limits: {memory: 2Gi}}}]}
                """);

        assertThat(only(preview(CLUSTER.replace("2Gi", "3Gi"))).problems()).isEmpty();
        assertThat(messages(only(preview(CLUSTER.replace("2Gi", "4Gi")))))
                .singleElement()
                .asString()
                .contains("needs 2Gi more of limits.memory", "ResourceQuota team has 1Gi of 3Gi left");
        assertThat(messages(only(preview(CLUSTER.replace("replicas: 1", "replicas: 3")))))
                .singleElement()
                .asString()
                .contains("needs 4Gi more");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void reportsPodsThatAdmissionRefuses() {
        kubectl("apply", """
                apiVersion: v1
                kind: LimitRange
                metadata: {name: small}
                spec: {limits: [{type: Container, max: {memory: 1Gi}}]}
                """);

        patiently().untilAsserted(() -> assertThat(messages(only(preview(CLUSTER))))
                .singleElement()
                .asString()
                .contains("spec.nodePools[all]: Kubernetes refuses its pods", "maximum memory usage"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void reportsAVolumeClaimOfSomethingElse() {
        keepClaim("data-es-all-0", Map.of());

        assertThat(messages(only(preview(CLUSTER)))).singleElement().asString().startsWith("NameTaken");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withTheRoleViewItComparesTheFileWithThePodsAndSaysSo() {
        run(CLUSTER + SECURE + KEYS.formatted(PASSWORD));
        grant("view");

        ResourceReport same = only(previewAsUser(CLUSTER + SECURE));
        ResourceReport changed = only(previewAsUser(CLUSTER + SECURE + SETTING));

        assertThat(same.change()).isEqualTo(Change.UNKNOWN);
        assertThat(same.pools()).isEmpty();
        assertThat(same.problems()).isEmpty();
        assertThat(String.join("\n", same.unchecked()))
                .contains("may not get elasticclusters", "the Secret keys: you may not get secrets");
        assertThat(nodes(changed)).containsExactly("RESTART es-all-0");
        assertThat(causes(changed)).singleElement().asString().contains("thread_pool.write.queue_size");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutTheRightToSecretsOtherSecureSettingsCountAsARestart() {
        run(CLUSTER + SECURE + KEYS.formatted(PASSWORD));
        grant("view", "get", "list");

        ResourceReport same = only(previewAsUser(CLUSTER + SECURE));
        ResourceReport without = only(previewAsUser(CLUSTER));
        ResourceReport newContent = only(previewAsUser(CLUSTER + SECURE + KEYS.formatted("another-password")));

        assertThat(same.change()).isEqualTo(Change.UNCHANGED);
        assertThat(same.pools()).isEmpty();
        assertThat(same.unchecked()).anyMatch(text -> text.contains("may not patch elasticclusters"));
        assertThat(nodes(without)).containsExactly("RESTART es-all-0");
        assertThat(newContent.change()).isEqualTo(Change.UNKNOWN);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withTheRoleEditAndOurResourcesEverythingIsChecked() {
        run(CLUSTER + SECURE + KEYS.formatted(PASSWORD));
        grant("edit", "get", "list", "create", "patch");

        ResourceReport report = only(previewAsUser(CLUSTER + SECURE + SETTING));

        assertThat(nodes(report)).containsExactly("RESTART es-all-0");
        assertThat(report.unchecked()).isEmpty();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withoutTheRightToPodsItComparesTheSpecs() {
        run(CLUSTER);
        grant("", "get", "list");

        ResourceReport report = only(previewAsUser(CLUSTER + SETTING));

        assertThat(report.change()).isEqualTo(Change.UNKNOWN);
        assertThat(nodes(report)).containsExactly("RESTART es-all-0");
        assertThat(report.unchecked()).anyMatch(text -> text.startsWith("the nodes as they run"));
    }

    @Test
    void withoutAnyRightNothingIsKnown() {
        run(CLUSTER + SECURE + KEYS.formatted(PASSWORD));

        assertThat(previewAsUser(CLUSTER + SETTING + REPOSITORY + KEYS.formatted("another-password")))
                .hasSize(3)
                .allMatch(report -> report.change() == Change.UNKNOWN)
                .allMatch(report ->
                        !report.unchecked().isEmpty() && report.problems().isEmpty());
    }

    /** Applies the manifests, and creates the pod of the cluster. */
    private void run(String yaml) {
        kubectl("apply", yaml);
        startPod();
    }

    private Pod startPod() {
        patiently().until(() -> statefulSet("es-all") != null);
        catchUp();
        Pod pod = podOf(statefulSet("es-all"));
        // Otherwise the operator would replace it at once, and no controller creates another one.
        edit(pod, current -> {
            current.addFinalizer("example.com/keep");
            return current;
        });
        catchUp();
        return pod;
    }

    private void kubectl(String command, String yaml) {
        Path file = folder.resolve("manifests.yaml");
        try {
            Files.writeString(file, yaml);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        Kubectl result = server.kubectl(
                Stream.concat(Stream.of(command.split(" ", -1)), Stream.of("-n", namespace, "-f", file.toString()))
                        .toArray(String[]::new));
        assertThat(result.exitCode()).as(result.output()).isZero();
    }

    /**
     * Gives the user a role of Kubernetes, and verbs for our resources, which those roles do not have. No controller
     * aggregates roles here, so their parts are bound.
     */
    private void grant(String role, String... verbs) {
        String user = ApiServer.user(namespace, "reviewer");
        List<String> parts = Map.of("", List.<String>of(), "view", List.of("view"), "edit", List.of("view", "edit"))
                .get(role);
        for (String part : parts) {
            String clusterRole = "--clusterrole=system:aggregate-to-" + part;
            server.kubectl("create", "rolebinding", part, "-n", namespace, clusterRole, "--user=" + user);
            server.awaitRight(user, part.equals("view") ? "list" : "create", Pod.class, namespace);
        }
        if (verbs.length > 0) {
            kubectl("apply", """
                    apiVersion: rbac.authorization.k8s.io/v1
                    kind: Role
                    metadata: {name: ours}
                    rules: [{apiGroups: [shardwright.dev], resources: ["*"], verbs: %s}]
                    """.formatted(List.of(verbs)));
            server.kubectl("create", "rolebinding", "ours", "-n", namespace, "--role=ours", "--user=" + user);
            server.awaitRight(user, "get", ElasticCluster.class, namespace);
        }
    }

    private List<ResourceReport> preview(String yaml) {
        return compare(server.client(agent()), manifests(yaml));
    }

    private List<ResourceReport> previewAsUser(String yaml) {
        return compare(server.clientAs(namespace, "reviewer"), manifests(yaml));
    }

    private List<ResourceReport> compare(KubernetesClient user, List<Manifest> manifests) {
        try (LiveCluster cluster = new LiveCluster(KubernetesAccess.of(user, namespace), namespace)) {
            return cluster.compare(manifests);
        }
    }

    private List<Manifest> manifests(String yaml) {
        return Manifest.allIn(Documents.parse(yaml).list(), namespace);
    }

    private String agent() {
        return "preview/" + namespace;
    }

    private static ResourceReport only(List<ResourceReport> reports) {
        assertThat(reports).hasSize(1);
        return reports.getFirst();
    }

    private static List<String> nodes(ResourceReport report) {
        return report.pools().stream()
                .flatMap(pool -> pool.nodes().stream().map(node -> pool.action() + " " + node))
                .toList();
    }

    private static List<String> causes(ResourceReport report) {
        return report.pools().stream().flatMap(pool -> pool.causes().stream()).toList();
    }

    private static List<String> messages(ResourceReport report) {
        return report.problems().stream()
                .map(problem -> problem.reason() + ": " + problem.message())
                .toList();
    }
}
