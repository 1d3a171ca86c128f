package dev.shardwright.preview;

import static dev.shardwright.preview.PreviewFiles.CLUSTER;
import static dev.shardwright.preview.PreviewFiles.cluster;
import static dev.shardwright.preview.PreviewFiles.secret;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.command.CommandRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Folders as teams have them for Flux and Argo CD. The real kubectl builds the kustomizations. */
class RepositoryLayoutsTest {
    private static final String HEAP = CLUSTER.replace("heap: 4Gi", "heap: 8Gi");
    private static final String OVERLAY = "resources: [../base]\n";

    @TempDir
    Path folder;

    private String kubectl = KubeBinaries.folder().resolve("kubectl").toString();

    @Test
    void overlaysAreBuilt() throws IOException {
        both("base/search.yaml", CLUSTER);
        both("base/other.yaml", secret("s", "a: b"));
        both("base/kustomization.yaml", "resources: [search.yaml, other.yaml]");
        both("staging/kustomization.yaml", OVERLAY);
        both("prod/kustomization.yaml", OVERLAY);
        assertThat(preview(0)).contains("2 resources are unchanged");

        write(
                "new/prod/kustomization.yaml",
                OVERLAY
                        + "patches: [{target: {kind: ElasticCluster}, patch: '- {op: replace, path: /spec/nodePools/1/replicas, value: 2}'}]");
        assertThat(preview(3))
                .contains("search in prod: 3 of 8 nodes are removed")
                .doesNotContain("staging");

        write("new/base/kustomization.yaml", "resources: [other.yaml]");
        assertThat(preview(3)).contains("search in staging: deleted");
    }

    @Test
    void anOverlayThatAnotherIncludesIsComparedToo() throws IOException {
        String replicas =
                "patches: [{target: {kind: ElasticCluster}, patch: '- {op: replace, path: /spec/nodePools/1/replicas, value: 2}'}]";
        both("base/search.yaml", CLUSTER);
        both("base/kustomization.yaml", "resources: [search.yaml]");
        both("staging/kustomization.yaml", OVERLAY);
        both("prod/kustomization.yaml", "resources: [../staging]\n" + replicas);
        write("new/staging/kustomization.yaml", OVERLAY + replicas);
        assertThat(preview(3)).contains("search in staging: 3 of 8 nodes are removed");
    }

    @Test
    void aKustomizationThatIsNotBuiltNamesTheCommand() throws IOException {
        kubectl = folder.resolve("none").toString();
        both("app/kustomization.yaml", "resources: [missing.yaml]");
        assertThat(preview(2)).contains("run kustomize build");
        both("search.yaml", CLUSTER);
        preview(0);
        write("new/app/missing.yaml", "a: [");
        assertThat(preview(3)).contains("run kustomize build");
        write("new/app/missing.yaml", CLUSTER + "  a: [");
        assertThat(preview(2)).contains("run kustomize build").doesNotContain("deleted");
    }

    @Test
    void environmentsHaveTheirOwnSecrets() throws IOException {
        for (String environment : List.of("prod", "staging")) {
            both("apps/" + environment + "/search.yaml", cluster("secureSettings: [{secretName: s}]"));
            both("secrets/" + environment + "/s.yaml", secret("s", "a.b: one"));
        }
        preview(0);
        write("new/secrets/prod/s.yaml", secret("s", "a.b: two"));
        assertThat(preview(3)).contains("search in prod: 8 of 8 nodes restart").doesNotContain("staging");
        write("new/apps/staging/search.yaml", "");
        assertThat(preview(3)).contains("search in staging: deleted");
    }

    @Test
    void filesOfOtherProductsDoNotEndIt() throws IOException {
        both("search.yaml", CLUSTER);
        both("chart/Chart.yaml", "name: shop");
        both("chart/templates/a.yaml", "{{- if .Values.a }}\nkind: Service\n{{- end }}");
        both("map.yaml", "kind: ConfigMap\nmetadata: {labels: {a: b, a: c}}");
        preview(0);
        write("new/chart/templates/search.yaml", CLUSTER);
        write("new/search.yaml", HEAP);
        assertThat(preview(3)).contains("is a Helm chart", "5 of 8 nodes restart");
    }

    @Test
    void theRepairOfAFileIsNotInvalid() throws IOException {
        write("old/search.yaml", CLUSTER + "  a: [");
        write("new/search.yaml", CLUSTER);
        assertThat(preview(3)).contains("old/search.yaml");
    }

    @Test
    void placeholdersAreNamed() throws IOException {
        both("search.yaml", CLUSTER.replace("replicas: 5", "replicas: ${NODES}"));
        assertThat(preview(3)).contains("${NODES}", "flux envsubst");

        both("search.yaml", cluster("config: {node.attr.rack: '${RACK}'}"));
        both("values.yaml", secret("values", "RACK: a"));
        preview(0);
        write("new/values.yaml", secret("values", "RACK: b"));
        assertThat(preview(3)).contains("Secret values has changed");
    }

    @Test
    void anotherPathForFluxIsUnknown() throws IOException {
        String flux =
                "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: apps}, spec: {path: ./a}}";
        both("a/search.yaml", CLUSTER);
        both("flux.yaml", flux);
        preview(0);
        write("new/flux.yaml", flux.replace("./a", "./b"));
        assertThat(preview(3)).contains("Kustomization apps can change or remove");
    }

    @ParameterizedTest
    @CsvSource({"10m, 5m, 0", "tag: v1, tag: v2, 3", "4Gi, 8Gi, 3"})
    void sourcesAndVariablesOfFluxCount(String old, String next, int exitCode) throws IOException {
        String flux = """
                - {apiVersion: v1, kind: ConfigMap, metadata: {name: vars}, data: {HEAP: 4Gi}}
                - {kind: GitRepository, metadata: {name: git}, spec: {ref: {tag: v1}}}
                - kind: Kustomization
                  metadata: {name: apps}
                  spec:
                    interval: 10m
                    sourceRef: {kind: GitRepository, name: git}
                    patches: [{patch: '- {op: add, path: /spec/nodePools/1/heap, value: ${HEAP}}'}]
                """;
        both("search.yaml", CLUSTER);
        write("old/flux.yaml", flux);
        write("new/flux.yaml", flux.replace(old, next));
        assertThat(preview(exitCode)).contains(exitCode == 0 ? "Nothing restarts" : "can change or remove");
    }

    private String preview(int exitCode) {
        CommandRun run = CommandRun.of(
                "preview", folder + "/new", "--against", folder + "/old", "--no-checklist", "--kubectl", kubectl);
        assertThat(run.exitCode()).as("%s", run).isEqualTo(exitCode);
        return run.output() + run.errors();
    }

    private void both(String file, String text) throws IOException {
        write("old/" + file, text);
        write("new/" + file, text);
    }

    private void write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        Files.writeString(folder.resolve(file), text);
    }
}
