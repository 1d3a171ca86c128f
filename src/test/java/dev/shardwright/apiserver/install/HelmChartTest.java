package dev.shardwright.apiserver.install;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The chart in {@code deploy/chart} with the real Helm 3 and 4. */
@ResourceLock(ManifestsTest.RIGHTS)
class HelmChartTest {
    private static final Path SOURCE = Path.of("deploy", "chart");
    private static final YAMLMapper YAML = new YAMLMapper();

    /** Gives each value of the chart a distinct text, which must appear in the rendered objects. */
    private static final String ALL_VALUES = """
            image: {repository: example.org/operator, tag: tag-1, digest: "", pullPolicy: Always}
            imagePullSecrets: [{name: pull-secret}]
            replicaCount: 2
            watchAllNamespaces: false
            watchNamespaces: []
            crds: {create: false}
            serviceAccount: {create: true, name: account-1, annotations: {account: annotation-1}}
            rbac: {create: true}
            teamRoles: {aggregateEditor: false}
            permissions: {zones: true, drillClusters: true, lostVolumes: true, adoptOrphans: true, secureSettingsReload: true}
            admissionPolicy: {enabled: true}
            extraEnv: [{name: CONTAINER_REGISTRY, value: registry-1}, {name: JSON_LOGS, value: logs-1}]
            resources: {limits: {memory: 777Mi}}
            podSecurityContext: {runAsUser: 7771}
            securityContext: {runAsGroup: 7772}
            podLabels: {pod: label-1}
            podAnnotations: {pod: annotation-2}
            nodeSelector: {node: selector-1}
            tolerations: [{key: taint-1, operator: Exists}]
            affinity: {nodeAffinity: {preferredDuringSchedulingIgnoredDuringExecution: [
              {weight: 77, preference: {matchExpressions: [{key: affinity-1, operator: Exists}]}}]}}
            topologySpreadConstraints: [{topologyKey: spread-1, maxSkew: 1, whenUnsatisfiable: ScheduleAnyway}]
            priorityClassName: priority-1
            podDisruptionBudget: {enabled: true}
            metrics: {}
            commonLabels: {common: label-2}
            commonAnnotations: {common: annotation-3}
            """;

    private static ApiServer server;
    private static KubernetesClient client;

    @TempDir
    private static Path folder;

    /** The packaged chart, as in a release: without the link to the manifests. */
    private static String chart;

    @BeforeAll
    static void pack() throws IOException {
        server = ApiServer.shared();
        client = server.client();
        succeed(4, "package", SOURCE.toString(), "--destination=" + folder);
        try (Stream<Path> files = Files.list(folder)) {
            chart = files.filter(file -> file.toString().endsWith(".tgz"))
                    .findAny()
                    .orElseThrow()
                    .toString();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @DisplayName("the Helm chart installs the same objects as kustomize")
    void theDefaultsInstallTheSameAsKustomize(int version) throws IOException {
        Map<String, JsonNode> expected =
                objects(server.kubectl("kustomize", "deploy/manifests").output());
        // Helm creates the namespace itself, with --create-namespace.
        expected.remove("Namespace/shardwright-system");
        assertThat(objects(template(version, "--namespace=shardwright-system"))).isEqualTo(expected);
    }

    @Tag(SuiteShare.FULL)
    @Test
    void oneNamespaceIsTheSameAsWithKustomize() throws IOException {
        Map<String, JsonNode> expected = objects(server.kubectl("kustomize", "deploy/namespaced/secure-settings-reload")
                .output());
        Map<String, JsonNode> actual = objects(template(
                4,
                "--set=watchAllNamespaces=false,crds.create=false,permissions.secureSettingsReload=true",
                "--namespace=team-a"));
        // kubectl and the API server set the namespace, and the label of the additional role is only in the chart.
        Stream.concat(expected.values().stream(), actual.values().stream()).forEach(object -> {
            ((ObjectNode) object.get("metadata")).remove(List.of("namespace", "labels"));
            object.path("subjects").forEach(subject -> ((ObjectNode) subject).remove("namespace"));
        });
        assertThat(actual).isEqualTo(expected);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"lostVolumes, deploy/lost-volumes", "adoptOrphans, deploy/adopt-orphans"})
    void anAdditionalPermissionIsTheSameAsWithKustomize(String value, String manifests) throws IOException {
        Map<String, JsonNode> actual =
                objects(template(4, "--set=permissions." + value + "=true", "--namespace=shardwright-system"));
        actual.keySet()
                .removeAll(
                        objects(server.kubectl("kustomize", "deploy/manifests").output())
                                .keySet());
        actual.values().forEach(object -> ((ObjectNode) object.get("metadata")).remove("labels"));
        assertThat(actual)
                .isNotEmpty()
                .isEqualTo(objects(server.kubectl("kustomize", manifests).output()));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void anOperatorOfOneNamespaceCanOnlyReadOutsideOfIt() throws IOException {
        Map<String, JsonNode> objects = objects(
                template(4, "--values=" + Files.writeString(folder.resolve("all.yaml"), ALL_VALUES), "-n", "team-a"));
        assertThat(objects)
                .containsKeys(
                        "Role/shardwright-lost-volumes",
                        "Role/shardwright-adopt-orphans",
                        "ClusterRoleBinding/shardwright-lost-volumes-hosts-team-a");
        assertThat(objects.values().stream()
                        .filter(object -> object.get("kind").asText().equals("ClusterRole"))
                        .flatMap(role -> role.findValues("verbs").stream())
                        .flatMap(HelmChartTest::texts))
                .containsOnly("get", "list", "watch");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void aListOfNamespacesIsTheSameAsWithKustomize(int version) throws IOException {
        List<JsonNode> expected = new ArrayList<>(
                documents(server.kubectl("kustomize", "deploy/namespace-list").output()));
        expected.removeIf(object -> object.get("kind").asText().equals("Namespace"));
        for (String folder : List.of("role", "drill-clusters", "adopt-orphans")) {
            String text = server.kubectl("kustomize", "deploy/namespace-list/" + folder)
                    .output();
            for (String namespace : List.of("team-a", "team-b")) {
                for (JsonNode object : documents(text)) {
                    ((ObjectNode) object.get("metadata")).put("namespace", namespace);
                    expected.add(object);
                }
            }
        }
        List<JsonNode> actual = documents(template(
                version,
                "--set=watchNamespaces={team-a,team-b}",
                "--set=permissions.drillClusters=true,permissions.adoptOrphans=true",
                "--namespace=shardwright-system"));
        // The labels of the additional roles are only in the chart.
        Stream.concat(expected.stream(), actual.stream())
                .filter(object -> object.get("kind").asText().startsWith("Role"))
                .forEach(object -> ((ObjectNode) object.get("metadata")).remove("labels"));
        assertThat(actual).containsExactlyInAnyOrderElementsOf(expected);
        assertThat(actual).extracting(object -> object.get("kind").asText()).doesNotContain("ClusterRoleBinding");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void aListOfNamespacesGetsEachPermissionInEachAndOnlyReadsOutsideOfThem() throws IOException {
        List<JsonNode> objects = documents(template(
                4,
                "--values=" + Files.writeString(folder.resolve("list.yaml"), ALL_VALUES),
                "--set-json=watchNamespaces=[\"own\", \"123\"]",
                "--namespace=own"));
        assertThat(objects)
                .filteredOn(object -> object.get("kind").asText().equals("RoleBinding"))
                .allMatch(
                        binding -> binding.at("/subjects/0/namespace").asText().equals("own"))
                .map(binding -> binding.at("/metadata/namespace").textValue() + " "
                        + binding.at("/roleRef/name").asText())
                .doesNotHaveDuplicates()
                .contains("123 shardwright-lost-volumes", "123 shardwright-secure-settings-reload")
                .contains("own shardwright-operator", "own shardwright-leader-election")
                .doesNotContain("123 shardwright-leader-election");
        assertThat(objects.stream()
                        .filter(object -> object.get("kind").asText().equals("ClusterRole"))
                        .flatMap(role -> role.findValues("verbs").stream())
                        .flatMap(HelmChartTest::texts))
                .containsOnly("get", "list", "watch");
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {"team-a", "{team-a,team-a}", "{team-*}", "{team-a team-b}"})
    void whatIsNoListOfNamespacesIsRefused(String value) {
        Kubectl refused = helm(4, "template", chart, "--set=watchNamespaces=" + value);
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("/watchNamespaces");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void theAggregatedEditorIsTheSameAsWithKustomize() throws IOException {
        assertThat(objects(template(4, "--set=teamRoles.aggregateEditor=true,crds.create=false")))
                .containsAllEntriesOf(objects(
                        server.kubectl("kustomize", "deploy/aggregate-editor").output()))
                .doesNotContainKeys("ClusterRole/shardwright-viewer", "ClusterRole/shardwright-editor");
    }

    /** An upgrade with --reuse-values has the values of the earlier chart. */
    @Tag(SuiteShare.FULL)
    @Test
    void theValuesForTeamsAndListsMayBeAbsent() throws IOException {
        assertThat(objects(template(4, "--set=teamRoles=null,watchNamespaces=null")))
                .isEqualTo(objects(template(4)));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void clusterAutoscalerMayEvictTheOperator() throws IOException {
        JsonNode pod = objects(template(4, "--set=podAnnotations.team=search"))
                .get("Deployment/shardwright-operator")
                .at("/spec/template");
        JsonNode annotations = pod.at("/metadata/annotations");
        assertThat(annotations.path("team").asText()).isEqualTo("search");
        assertThat(annotations
                        .path("cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes")
                        .asText())
                .isEqualTo(pod.at("/spec/volumes")
                        .valueStream()
                        .filter(volume -> volume.has("emptyDir"))
                        .map(volume -> volume.get("name").asText())
                        .collect(joining(",")));
    }

    /** Flux leaves symbolic links out of a GitRepository. */
    @Tag(SuiteShare.FULL)
    @Test
    void withoutTheLinkTheChartSaysWhatToUse() throws IOException {
        Path copy = folder.resolve("without-link");
        try (Stream<Path> files = Files.walk(SOURCE)) {
            for (Path file : files.filter(f -> !Files.isSymbolicLink(f)).toList()) {
                Files.copy(file, copy.resolve(SOURCE.relativize(file)));
            }
        }
        Kubectl refused = helm(4, "template", copy.toString());
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("symbolic link", "with Flux a Kustomization for deploy/manifests");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void monitoringIsTheSameAsWithKustomize() throws IOException {
        Map<String, JsonNode> expected =
                objects(server.kubectl("kustomize", "deploy/monitoring").output());
        String all = Stream.of("podMonitor", "prometheusRule", "dashboards")
                .map(part -> "metrics." + part + ".enabled=true")
                .collect(joining(","));
        assertThat(objects(template(4, "--set=" + all, "--namespace=shardwright-system")))
                .containsAllEntriesOf(expected);
    }

    @Test
    void everyValueHasAnEffectThatTheApiServerAccepts() throws IOException {
        JsonNode values = YAML.readTree(ALL_VALUES);
        assertThat(values.fieldNames()).toIterable().containsExactlyElementsOf(() -> read(SOURCE.resolve("values.yaml"))
                .fieldNames());
        Path file = Files.writeString(folder.resolve("values.yaml"), ALL_VALUES);
        String rendered = template(4, "--values=" + file, "--namespace=" + server.newNamespace());
        assertThat(rendered)
                .contains("image: example.org/operator:tag-1", "replicas: 2", "kind: PodDisruptionBudget")
                .contains("imagePullPolicy: Always", "name: shardwright-secret-readers", "SECURE_SETTINGS_RELOAD")
                .contains("name: shardwright-zones-test-", "name: shardwright-drill-clusters", "cpu: 50m", "pods/exec")
                .doesNotContain("CustomResourceDefinition", "name: shardwright-zones\n");
        assertThat(texts(values).filter(text -> text.matches(".*-\\d|777.*")))
                .hasSizeGreaterThan(15)
                .allMatch(rendered::contains);

        String supported = template(
                4,
                "--values=" + file,
                "--namespace=" + server.newNamespace(),
                "--set=admissionPolicy.enabled=" + (server.minorVersion() >= 30));
        Path objects = Files.writeString(folder.resolve("objects.yaml"), supported);
        // The admission policy has no namespace, and another test may have installed it on this server.
        Kubectl apply = server.kubectl(
                "apply",
                "--server-side",
                "--force-conflicts",
                "--dry-run=server",
                "--validate=strict",
                "-f",
                objects.toString());
        assertThat(apply.exitCode()).as(apply.output()).isZero();
        assertThat(template(4, "--set=image.digest=sha256:" + "0a".repeat(32)))
                .contains("image: ghcr.io/shardwright/shardwright@sha256:0a0a");
    }

    /** Leaving the policy out would hide that nothing is enforced. */
    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    void theAdmissionPolicyIsRefusedWhereKubernetesLacksIt(int version) {
        String enabled = "--set=admissionPolicy.enabled=true";
        Kubectl refused = helm(version, "template", chart, enabled, "--kube-version=v1.29.4-eks-036c24b");
        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.output()).contains("admissionPolicy.enabled needs Kubernetes 1.30 or newer", "v1.29.4");
        assertThat(template(version, enabled, "--kube-version=v1.30.0-eks-036c24b"))
                .contains("kind: ValidatingAdmissionPolicyBinding");
    }

    /** Without a schema, Helm ignores a value that no template reads. */
    @Test
    void aTypoIsAnErrorAtEveryLevel() throws IOException {
        List<String> levels = read(SOURCE.resolve("values.yaml")).properties().stream()
                .filter(value ->
                        value.getValue().isObject() && !value.getValue().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        Kubectl wrong = helm(
                4,
                "template",
                chart,
                "--set=replicacount=2,metrics.podMonitor.typo=1,"
                        + String.join(
                                ",",
                                levels.stream().map(level -> level + ".typo=1").toList()));
        assertThat(wrong.exitCode()).isNotZero();
        assertThat(wrong.output())
                .contains("additional properties 'replicacount' not allowed", "'/metrics/podMonitor'");
        assertThat(levels).hasSizeGreaterThan(6).allSatisfy(level -> assertThat(wrong.output())
                .contains("at '/" + level + "': additional properties 'typo' not allowed"));
    }

    /** The CRDs of the tests were not installed by Helm, as after a change from kustomize to Helm. */
    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(ints = {3, 4})
    @DisplayName("installed, upgraded and removed with Helm: clusters and CRDs stay")
    void clustersSurviveTheRemovalOfTheOperator(int version) {
        String namespace = server.newNamespace();
        succeed(version, "install", "shardwright", chart, "-n", namespace, "--take-ownership");
        assertThat(server.kubectl("apply", "-n", namespace, "-f", "samples/single-node.yaml")
                        .exitCode())
                .isZero();
        String uid = clusterUid(namespace);
        assertThat(replicas(namespace)).isEqualTo(1);

        succeed(version, "upgrade", "shardwright", chart, "-n", namespace, "--set=replicaCount=2");
        assertThat(replicas(namespace)).isEqualTo(2);

        String output = succeed(version, "uninstall", "shardwright", "-n", namespace);
        assertThat(output).contains("elasticclusters.shardwright.dev");
        assertThat(client.apps()
                        .deployments()
                        .inNamespace(namespace)
                        .withName("shardwright-operator")
                        .get())
                .isNull();
        assertThat(clusterUid(namespace)).isEqualTo(uid);

        // The CRDs that were kept belong to this release.
        succeed(version, "install", "shardwright", chart, "-n", namespace);
        succeed(version, "uninstall", "shardwright", "-n", namespace);
    }

    private static int replicas(String namespace) {
        return client.apps()
                .deployments()
                .inNamespace(namespace)
                .withName("shardwright-operator")
                .get()
                .getSpec()
                .getReplicas();
    }

    private static String clusterUid(String namespace) {
        return client.resources(ElasticCluster.class)
                .inNamespace(namespace)
                .list()
                .getItems()
                .getFirst()
                .getMetadata()
                .getUid();
    }

    private static String template(int version, String... options) {
        return succeed(
                version,
                Stream.concat(Stream.of("template", "shardwright", chart), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static String succeed(int version, String... arguments) {
        Kubectl result = helm(version, arguments);
        assertThat(result.exitCode()).as(result.output()).isZero();
        return result.output();
    }

    private static Kubectl helm(int version, String... arguments) {
        return server.helm(version, folder, arguments);
    }

    /** The objects in a multi-document YAML text, by kind and name. */
    private static Map<String, JsonNode> objects(String text) throws IOException {
        return documents(text).stream()
                .collect(toMap(
                        object -> object.get("kind").asText() + "/"
                                + object.at("/metadata/name").asText(),
                        object -> object));
    }

    private static List<JsonNode> documents(String text) throws IOException {
        try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(text)) {
            return documents.readAll().stream().filter(JsonNode::isObject).toList();
        }
    }

    private static JsonNode read(Path file) {
        try {
            return YAML.readTree(Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Stream<String> texts(JsonNode node) {
        return node.isContainerNode()
                ? StreamSupport.stream(node.spliterator(), false).flatMap(HelmChartTest::texts)
                : Stream.of(node.asText());
    }
}
