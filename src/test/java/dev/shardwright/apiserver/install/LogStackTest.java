package dev.shardwright.apiserver.install;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.apiserver.ApiServer;
import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The manifests of samples/log-stack, with and without the optional parts. The end-to-end tests check that no log lines
 * are lost.
 */
class LogStackTest {
    private static final Path SAMPLE = Path.of("samples/log-stack");
    private static final YAMLMapper YAML = new YAMLMapper();

    @TempDir
    private Path folder;

    private final ApiServer server = ApiServer.shared();
    private String namespace;

    @BeforeEach
    void copy() throws IOException {
        try (Stream<Path> files = Files.walk(SAMPLE)) {
            files.forEach(this::copy);
        }
        namespace = server.newNamespace();
        edit("kustomization.yaml", "namespace: logs", "namespace: " + namespace);
        edit("container-logs.yaml", "name: log-stack-container-logs", "name: " + namespace);
    }

    private void copy(Path file) {
        try {
            Path copy = folder.resolve(SAMPLE.relativize(file));
            if (Files.isDirectory(file)) {
                Files.createDirectories(copy);
            } else {
                Files.copy(file, copy);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void edit(String file, String text, String instead) throws IOException {
        Path path = folder.resolve(file);
        assertThat(Files.readString(path)).contains(text);
        Files.writeString(path, Files.readString(path).replace(text, instead));
    }

    private void add(String component) throws IOException {
        edit("kustomization.yaml", "  # - " + component, "  - " + component);
    }

    private List<String> apply() {
        Kubectl apply = server.kubectl(
                "apply", "--server-side", "--warnings-as-errors", "--validate=strict", "-k", folder.toString());
        assertThat(apply.output()).doesNotContain("Warning");
        assertThat(apply.exitCode()).as(apply.output()).isZero();
        return apply.output().lines().toList();
    }

    @Test
    void isAcceptedWithoutWarning() {
        assertThat(apply())
                .contains(
                        "elasticcluster.shardwright.dev/logs serverside-applied",
                        "clustercontent.shardwright.dev/logs serverside-applied",
                        "elasticuser.shardwright.dev/logs-indexer serverside-applied",
                        "statefulset.apps/kafka serverside-applied");
    }

    /** Filebeat reads the password only when it starts, and drops lines that a node refuses for a missing role. */
    @Tag(SuiteShare.FULL)
    @Test
    void theIndexersHaveALoginThatStaysAndARoleFromAFile() throws IOException {
        apply();
        JsonNode user = YAML.readTree(get("elasticuser/logs-indexer", "{.spec}"));
        assertThat(user.has("rotateEvery")).isFalse();
        JsonNode roles = YAML.readTree(SAMPLE.resolve("config/roles.yml").toFile());
        assertThat(user.path("roles")).isNotEmpty().allMatch(role -> roles.has(role.asText()));
        assertThat(get("elasticcluster/logs", "{.spec.auth}"))
                .isEqualTo("{\"roles\":[{\"secretName\":\"logs-roles\"}]}");
        assertThat(get("deployment/indexer", "{..secretKeyRef.name}").split(" "))
                .hasSize(4)
                .containsOnly("logs-indexer");
    }

    @Test
    void onlyTheReadersOfLogFilesCanListPods() {
        apply();
        assertThat(get("clusterrolebinding/" + namespace, "{.subjects[*].namespace}/{.subjects[*].name}"))
                .isEqualTo(namespace + "/" + get("daemonset/container-logs", "{..serviceAccountName}"));
        assertThat(get("clusterrole/log-stack-pods", "{.rules}"))
                .isEqualTo("[{\"apiGroups\":[\"\"],\"resources\":[\"pods\"],\"verbs\":[\"list\",\"watch\"]}]");
        assertThat(get("deployments", "{..automountServiceAccountToken}")).isEqualTo("false false");
    }

    private String get(String object, String path) {
        return server.kubectl("get", object, "-n", namespace, "-o", "jsonpath=" + path)
                .output();
    }

    /** kubectl reports some objects as configured, because it cannot compare them. */
    @Tag(SuiteShare.FULL)
    @Test
    void aSecondApplyChangesNothing() {
        String versions = applied();
        assertThat(versions.lines()).hasSizeGreaterThan(20).allMatch(line -> line.matches("\\S+ \\S+ \\d+"));
        assertThat(applied()).isEqualTo(versions);
    }

    /** The resource versions of all objects after an apply. */
    private String applied() {
        server.kubectl("apply", "-k", folder.toString());
        return server.kubectl(
                        "get",
                        "-k",
                        folder.toString(),
                        "-o",
                        "jsonpath={range .items[*]}{.kind} {.metadata.name} {.metadata.resourceVersion}{\"\\n\"}{end}")
                .output();
    }

    @Tag(SuiteShare.FULL)
    @Test
    void anExistingKafkaReplacesTheBrokers() throws IOException {
        add("existing-kafka");
        assertThat(apply())
                .contains("deployment.apps/indexer serverside-applied")
                .noneMatch(line -> line.matches("(statefulset|service|poddisruptionbudget).*/kafka .*"));
    }

    @Tag(SuiteShare.FULL)
    @Test
    void withBackupsOnlySavedIndicesAreDeleted() throws IOException {
        add("backups");
        assertThat(apply()).contains("snapshotschedule.shardwright.dev/nightly serverside-applied");
        assertThat(get("indexlifecycle/logs", "{.spec}"))
                .contains("\"requireSnapshot\":{\"scheduleName\":\"nightly\"}")
                .doesNotContain("allowDeletionWithoutSnapshot");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void backupsGiveTheClusterRestoreFrom() throws IOException {
        add("backups");
        assertThat(apply()).contains("snapshotrepository.shardwright.dev/backups serverside-applied");
        assertThat(get("elasticcluster/logs", "{.spec.restoreFrom.repositoryRef.name}"))
                .isEqualTo("backups");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void monitoringCanBeAdded() throws IOException {
        add("monitoring");
        Kubectl rendered = server.kubectl("kustomize", folder.toString());
        assertThat(rendered.exitCode()).as(rendered.output()).isZero();
        assertThat(rendered.output()).contains("kind: PodMonitor", "kind: PrometheusRule");
    }

    @Tag(SuiteShare.FULL)
    @Test
    void eachAlertFiresOnItsFaultAndNoOther() throws IOException {
        JsonNode spec =
                YAML.readTree(SAMPLE.resolve("monitoring/alerts.yaml").toFile()).path("spec");
        Files.writeString(folder.resolve("alerts.yaml"), YAML.writeValueAsString(spec));
        Files.copy(Path.of("src/test/resources/log-stack-alerts.yaml"), folder.resolve("tests.yaml"));
        Kubectl promtool = Kubectl.run(new ProcessBuilder(
                KubeBinaries.folder().resolve("promtool").toString(),
                "test",
                "rules",
                folder.resolve("tests.yaml").toString()));
        assertThat(promtool.exitCode()).as(promtool.output()).isZero();

        Set<String> names = spec.findValuesAsText("alert").stream().collect(Collectors.toSet());
        assertThat(Files.readString(folder.resolve("tests.yaml"))).contains(names);
        assertThat(Files.readString(Path.of("docs/log-pipeline.md")))
                .contains(names.stream().map("| %s |"::formatted).toList());
    }
}
