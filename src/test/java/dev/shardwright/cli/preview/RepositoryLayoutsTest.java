package dev.shardwright.cli.preview;

import static dev.shardwright.cli.preview.PreviewFiles.CLUSTER;
import static dev.shardwright.cli.preview.PreviewFiles.cluster;
import static dev.shardwright.cli.preview.PreviewFiles.secret;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.shardwright.apiserver.KubeBinaries;
import dev.shardwright.cli.command.CommandRun;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Folders as teams have them for Flux and Argo CD. The real kubectl builds the kustomizations. */
@Tag(KubeBinaries.TAG)
class RepositoryLayoutsTest {
    private static final String HEAP = CLUSTER.replace("heap: 4Gi", "heap: 8Gi");
    private static final String OVERLAY = "resources: [../base]\n";

    @TempDir
    Path folder;

    private String kubectl = KubeBinaries.folder().resolve("kubectl").toString();

    static List<Path> samples() throws IOException {
        try (Stream<Path> files = Files.list(Path.of("samples"))) {
            List<Path> samples = new ArrayList<>();
            for (Path file : files.sorted().toList()) {
                if (Files.isDirectory(file) || Files.readString(file).contains("\napiVersion: shardwright.dev/")) {
                    samples.add(file);
                }
            }
            return SuiteShare.oneIn(4, samples);
        }
    }

    @ParameterizedTest
    @MethodSource("samples")
    void aSampleIsValidAndRestartsNothingWhenItIsAppliedAgain(Path sample) {
        CommandRun run =
                CommandRun.of("preview", sample.toString(), "--against", sample.toString(), "--kubectl", kubectl);

        assertThat(run.output()).as(run.errors()).contains("Nothing restarts");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void productionSampleGetsNoWarning() {
        CommandRun run = CommandRun.of("preview", "--offline", "samples/production.yaml");

        assertThat(run.output() + run.errors()).doesNotContainIgnoringCase("warning");
        assertThat(run.exitCode()).isZero();
        assertThat(CommandRun.of("preview", "--offline", "samples/quickstart.yaml")
                        .output())
                .containsIgnoringCase("warning");
    }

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

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Kustomization  | path: ./clusters/eu                            | us/search.yaml   | 3
            Kustomization  | path: ./eu/                                    | search.yaml      | 3
            Kustomization  | path: ./eu                                     | eu/es/other.yaml | 0
            Kustomization  | path: ./                                       | us/search.yaml   | 0
            Application    | source: {path: eu}                             | eu/es/other.yaml | 3
            Application    | source: {path: eu, directory: {recurse: true}} | eu/es/other.yaml | 0
            ApplicationSet | generators: [{git: {directories: [{path: a/*}]}}] | us/search.yaml | 3
            """)
    void aClusterMoves(String kind, String spec, String to, int exitCode) throws IOException {
        both("deploy.yaml", "{kind: " + kind + ", metadata: {name: eu}, spec: {" + spec + "}}");
        write("old/eu/search.yaml", CLUSTER);
        write("new/" + to, CLUSTER);
        preview(exitCode);
    }

    @Test
    void aClusterMovesToTheFolderOfAnother() throws IOException {
        both("us/logs.yaml", CLUSTER.replace("search", "logs"));
        write("old/eu/search.yaml", CLUSTER);
        write("new/us/search.yaml", CLUSTER);
        assertThat(preview(3)).contains("ElasticCluster search leaves ./eu");
    }

    @Test
    void aClusterMovesToAnotherNamedFolder() throws IOException {
        both("eu/README.md", "");
        both("us/README.md", "");
        write("old/eu/search.yaml", CLUSTER);
        write("new/us/search.yaml", CLUSTER);
        CommandRun run = CommandRun.of(
                "preview",
                folder + "/new/eu",
                folder + "/new/us",
                "--against",
                folder + "/old/eu",
                "--against",
                folder + "/old/us");
        assertThat(run.output()).contains("ElasticCluster search leaves ./eu");
    }

    @Test
    void aSecretMovesAwayFromItsCluster() throws IOException {
        both("flux.yaml", "{kind: Kustomization, metadata: {name: eu}, spec: {path: eu}}");
        both("eu/search.yaml", cluster("secureSettings: [{secretName: s}]"));
        write("old/eu/s.yaml", secret("s", "a.b: c"));
        write("new/us/s.yaml", secret("s", "a.b: c"));
        assertThat(preview(3)).contains("Secret s leaves ./eu");
    }

    @Test
    void aFolderIsSwitchedOffOrOn() throws IOException {
        both("es/search.yaml", CLUSTER);
        both("es/kustomization.yaml", "resources: [search.yaml]");
        both("s.yaml", secret("s", "a: b"));
        write("old/kustomization.yaml", "resources: [s.yaml, es]");
        write("new/kustomization.yaml", "resources: [s.yaml]");
        assertThat(preview(3)).contains("ElasticCluster search leaves");

        write("old/kustomization.yaml", "resources: [s.yaml]");
        write("new/kustomization.yaml", "resources: [s.yaml, es]");
        assertThat(preview(3)).contains("new there");
    }

    @ParameterizedTest
    @ValueSource(strings = {"prod/c.yaml", "a/b/c.yaml", "prod.yaml", ".prod/c.yaml"})
    void oneOfTwoEqualManifestsLeaves(String twin) throws IOException {
        both("c.yaml", CLUSTER);
        write("old/" + twin, CLUSTER);
        preview(3);
    }

    @ParameterizedTest
    @CsvSource({"prod, namespace: prod, 3, 3", "prod, '', 3, 3", "prod, '', 7, 0", "base, '', 3, 0"})
    void anOverlayHidesTheChangeOfItsBase(String base, String field, int replicas, int exitCode) throws IOException {
        both(base + "/kustomization.yaml", "resources: [search.yaml]\n" + field);
        both(
                "staging/kustomization.yaml",
                "resources: [../" + base + "]\n"
                        + "patches: [{target: {kind: ElasticCluster}, patch: '- {op: replace, path: /spec/nodePools/1/replicas, value: 2}'}]");
        write("old/" + base + "/search.yaml", CLUSTER);
        write("new/" + base + "/search.yaml", CLUSTER.replace("replicas: 5", "replicas: " + replicas));
        assertThat(preview(exitCode)).contains(exitCode == 0 ? "unchanged" : "./prod is a base");
    }

    @Test
    void anOverlayThatBecomesABaseIsNotDeleted() throws IOException {
        both("prod/search.yaml", CLUSTER);
        both("prod/kustomization.yaml", "resources: [search.yaml]");
        write("new/staging/kustomization.yaml", "resources: [../prod]\nnamespace: staging");
        preview(0);
    }

    @Test
    void linksAreNamed() throws IOException {
        both("logs.yaml", CLUSTER.replace("search", "logs"));
        for (String side : List.of("old", "new")) {
            write(side + "-shared/search.yaml", CLUSTER);
            Files.createSymbolicLink(folder.resolve(side + "/linked"), Path.of("../" + side + "-shared"));
            Files.createSymbolicLink(folder.resolve(side + "/loop"), Path.of(".."));
        }
        assertThat(preview(0)).contains("linked", "loop");
        write("new-shared/search.yaml", CLUSTER.replace("replicas: 5", "replicas: 1"));
        Files.createSymbolicLink(folder.resolve("new/broken"), Path.of("nothing"));
        assertThat(preview(3)).contains("new/linked", "new/broken");
    }

    @ParameterizedTest
    @CsvSource({
        ".prod/c.yaml, kind: ElasticCluster, 3",
        "c.yaml.tmpl, kind: ElasticCluster, 3",
        "sizes.libsonnet, 5, 3",
        ".sourceignore, search.yaml, 3",
        "chart/templates/_names.tpl, a, 3",
        "app/claim.yaml, kind: PersistentVolumeClaim, 3",
        "README.md, kind: ElasticCluster, 0",
        "chart/README.md, a, 0",
        ".github/preview.yml, image: shardwright, 0"
    })
    void aPathThatIsNotReadChanges(String path, String text, int exitCode) throws IOException {
        both("search.yaml", CLUSTER);
        both("chart/Chart.yaml", "name: shop");
        both("app/kustomization.yaml", "configMapGenerator: [{name: a}]");
        both(path, text);
        String name = Path.of(path).getName(0).toString();
        assertThat(preview(0)).contains(name);
        write("new/" + path, text + "\nmore: 1");
        assertThat(preview(exitCode)).contains(name);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @CsvSource({"ConfigMap, 3, true", "ConfigMap, 1, false", "Secret, 3, false", "Dashboard, 3, false"})
    void otherProductsDoNotUseUpTheLimit(String kind, int folders, boolean isBuilt) throws IOException {
        StringBuilder large = new StringBuilder();
        for (int i = 0; i < 111 / folders; i++) {
            large.append("---\napiVersion: v1\nkind: %s\nmetadata: {name: m%d}\ndata:\n  a: |\n".formatted(kind, i))
                    .append(("    " + "x".repeat(95) + "\n").repeat(1000));
        }
        for (int i = 0; i < folders; i++) {
            write("old/" + i + "/all.yaml", CLUSTER);
            write("new/" + i + "/all.yaml", large + "---\n" + CLUSTER);
            if (isBuilt) {
                both(i + "/kustomization.yaml", "resources: [all.yaml]");
            }
        }
        preview(0);
    }

    @Test
    void ourResourcesHaveALimitAndKeepTheirLines() throws IOException {
        both("search.yaml", secret("s", "a: b") + "---\n" + cluster("typo: 1"));
        assertThat(preview(2)).contains("search.yaml:24");
        write("new/search.yaml", CLUSTER + "# comment\n".repeat(1_000_000));
        assertThat(preview(2)).contains("larger than 10 MB");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resources: ['URL']",
                "Resources: ['URL']",
                "resources: [../nested]",
                "resources: [link]",
                "components: ['URL/team/repo.git']",
                "crds: ['URL']",
                "openapi: {path: 'URL'}",
                "patches: [{path: 'URL'}]",
                "replacements: [{path: 'URL'}]",
                "configMapGenerator: [{name: a, files: ['key=URL']}]",
                "secretGenerator: [{name: a, envs: ['URL']}]",
                "transformers: [plugin.yaml]",
                "transformers: [../plugins]",
                "transformers: [\"PLUGIN\"]"
            })
    void remoteReferencesCanBeRefused(String field) throws IOException {
        AtomicInteger requests = new AtomicInteger();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            requests.incrementAndGet();
            exchange.sendResponseHeaders(404, -1);
            exchange.close();
        });
        server.start();
        try {
            String url = "http://127.0.0.1:" + server.getAddress().getPort() + "/a";
            String plugin = "{apiVersion: builtin, kind: PatchTransformer, metadata: {name: p}, path: '" + url + "'}";
            both("search.yaml", CLUSTER);
            write("new/app/kustomization.yaml", "resources: [../../outside]");
            write("outside/kustomization.yaml", field.replace("URL", url).replace("PLUGIN", plugin));
            write("outside/plugin.yaml", plugin);
            write("plugins/plugin.yaml", plugin);
            write("plugins/kustomization.yaml", "resources: [plugin.yaml]");
            write("nested/kustomization.yaml", "resources: ['" + url + "']");
            Files.createSymbolicLink(folder.resolve("outside/link"), Path.of("../nested"));

            assertThat(preview(3, "--no-remote")).contains("--no-remote").doesNotContain(url);
            assertThat(requests).hasValue(0);
            preview(3);
            assertThat(requests).hasPositiveValue();
        } finally {
            server.stop(0);
        }
    }

    @Test
    void anUnchangedRemoteBaseOfAnotherProductIsOnlyNamed() throws IOException {
        kubectl = folder.resolve("none").toString();
        both("search.yaml", CLUSTER);
        both("infra/s.yaml", secret("s", "a: b"));
        both("infra/kustomization.yaml", "resources: [s.yaml, 'file://" + folder + "/repository']");
        assertThat(preview(0, "--no-remote")).contains("infra");
    }

    @Test
    void anAddressInAValueIsNoRemoteReference() throws IOException {
        both("search.yaml", CLUSTER);
        both("kustomization.yaml", """
                resources: [search.yaml]
                commonAnnotations: {path: 'https://example.invalid/a'}
                configMapGenerator: [{name: a, literals: ['url=https://example.invalid/a']}]
                """);
        preview(0, "--no-remote");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Kustomization | path: ./clusters/eu/es | 3
            Kustomization | path: ./eu             | 3
            Kustomization | sourceRef: {name: git} | 3
            Application   | sources: [{path: eu/}] | 3
            Kustomization | path: ./us             | 0
            Application   | source: {path: shop}   | 0
            """)
    void aFolderGetsADeployer(String kind, String spec, int exitCode) throws IOException {
        both("eu/es/search.yaml", CLUSTER);
        both("shop/s.yaml", secret("s", "a: b"));
        both("first.yaml", "{kind: Kustomization, metadata: {name: apps}, spec: {path: other}}");
        write("new/us/logs.yaml", CLUSTER.replace("search", "logs"));
        write("new/second.yaml", "{kind: " + kind + ", metadata: {name: apps}, spec: {" + spec + "}}");
        preview(exitCode);
    }

    @ParameterizedTest
    @CsvSource({"eu/apps, us/apps", "eu, eu/next", "eu/next, eu"})
    void aClusterMovesBetweenSimilarPaths(String from, String to) throws IOException {
        String flux = "- {kind: Kustomization, metadata: {name: %s}, spec: {path: ./clusters/%s}}\n";
        both("flux.yaml", flux.formatted("a", from) + flux.formatted("b", to));
        write("old/" + from + "/search.yaml", CLUSTER);
        write("new/" + to + "/search.yaml", CLUSTER);
        assertThat(preview(3)).contains("ElasticCluster search leaves");
    }

    @ParameterizedTest
    @CsvSource({"c.yaml, /a/search.yaml", "c, /a/search.yaml", "apps/.linked, ''"})
    void aLinkGetsAnotherTarget(String link, String target) throws IOException {
        both("apps/logs.yaml", CLUSTER.replace("search", "logs"));
        write("large/a/search.yaml", CLUSTER);
        write("small/a/search.yaml", CLUSTER.replace("replicas: 5", "replicas: 1"));
        Files.createSymbolicLink(folder.resolve("old/" + link), folder.resolve("large" + target));
        Files.createSymbolicLink(folder.resolve("new/" + link), folder.resolve("small" + target));
        preview(3);
    }

    @Test
    void unreadPathsThatAreNotListedAreCounted() throws IOException {
        both("search.yaml", CLUSTER);
        for (int i = 0; i < 45; i++) {
            both(i + ".md", "");
        }
        assertThat(preview(0, "--output", "json")).contains("and 5 more");
    }

    private String preview(int exitCode, String... options) {
        Stream<String> usual = Stream.of(
                "preview", folder + "/new", "--against", folder + "/old", "--no-checklist", "--kubectl", kubectl);
        CommandRun run = CommandRun.of(Stream.concat(usual, Stream.of(options)).toArray(String[]::new));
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
