package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.base.util.Json;
import dev.shardwright.fakes.ExecutableFile;
import dev.shardwright.scripts.ScriptRunner.Result;
import dev.shardwright.times.SuiteShare;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** dev/release, in a copy of the files that it reads, with stand-ins for the programs that it calls. */
@Tag(SuiteShare.FULL)
class ReleaseTest {
    private static final String POM = "pom.xml";
    private static final String BASE = "deploy/base/kustomization.yaml";
    private static final String CHART = "deploy/chart/Chart.yaml";
    private static final String CLUSTER_CHART = "deploy/cluster-chart/Chart.yaml";
    private static final String ARGO = "samples/argocd/applications.yaml";

    @TempDir
    Path work;

    private ScriptRunner runner;

    @BeforeEach
    void copyAndSetTheVersion() throws IOException {
        List<String> files = new ArrayList<>(List.of(
                "dev/release",
                "dev/require-linux",
                "dev/lib/editor_schemas.py",
                "LICENSE",
                "dev/versions",
                POM,
                BASE,
                CHART,
                CLUSTER_CHART,
                ARGO));
        try (Stream<Path> plugin = Files.walk(Path.of("deploy/plugin"))) {
            plugin.filter(Files::isRegularFile).forEach(file -> files.add(file.toString()));
        }
        for (String file : files) {
            if (Files.isExecutable(Path.of(file))) {
                ExecutableFile.copy(Path.of(file), work.resolve(file));
            } else {
                Files.createDirectories(work.resolve(file).getParent());
                Files.copy(Path.of(file), work.resolve(file), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        edit(POM, "<version>.*</version>", "<version>7.8.9</version>");
        edit(BASE, "newTag: .*", "newTag: 7.8.9");
        edit(CHART, "(?m)^version: .*", "version: 7.8.9");
        edit(CHART, "appVersion: .*", "appVersion: 7.8.9");
        edit(CLUSTER_CHART, "(?m)^version: .*", "version: 7.8.9");
        edit(ARGO, "targetRevision: v.*", "targetRevision: v7.8.9");

        runner = new ScriptRunner(work);
        runner.script("dev/jdk", "echo \"$PWD/jdk\"");
        runner.script(
                "jdk/bin/jlink",
                "for last; do :; done; mkdir \"$last\"; echo 25 >\"$last/release\"; ln -s release \"$last/link\"");
        runner.program("uname", "if [ \"${1:-}\" = -m ]; then echo x86_64; else echo Linux; fi");
        Files.writeString(
                Files.createDirectories(work.resolve("target/archives"))
                        .resolve("kubectl-shardwright-darwin-arm64.tar.gz"),
                "archive");
        runner.script(
                "dev/maven",
                "echo libraries >target/release/shardwright.cdx.json; echo jar >target/shardwright-7.8.9-runner.jar");
        runner.script("dev/site/build", "mkdir -p target/site/html; echo \"$SITE_REF\" >target/site/html/index.html");
        Files.writeString(
                work.resolve("crd.json"),
                new YAMLMapper()
                        .readTree(new File("deploy/crds/elasticclusters.shardwright.dev.yaml"))
                        .toString());
        runner.script("bin/kubectl", "if [ \"$1\" = patch ]; then cat crd.json; else echo manifests; fi");
        runner.script("helm", "echo chart >\"$4/$(sed -n 's/^name: //p' \"$2/Chart.yaml\")-7.8.9.tgz\"");
        runner.script("dev/cluster", "if [ \"$1\" = bin ]; then echo \"$PWD/bin\"; else ln -s ../helm \"bin/$3\"; fi");
    }

    @Test
    void createsTheFilesWithTheirChecksums() throws IOException, InterruptedException {
        assertThat(release("v7.8.9").code()).isZero();

        assertThat(Files.readAllLines(work.resolve("target/release/checksums.txt")))
                .map(line -> line.replaceFirst("^[0-9a-f]{64}  ", ""))
                .containsExactlyInAnyOrder(
                        "install.yaml",
                        "kubectl-shardwright-darwin-arm64.tar.gz",
                        "kubectl-shardwright-linux-amd64.tar.gz",
                        "shardwright-7.8.9.tgz",
                        "shardwright-cluster-7.8.9.tgz",
                        "shardwright-krew.yaml",
                        "shardwright-schemas.tar.gz",
                        "shardwright-site.tar.gz",
                        "shardwright.cdx.json",
                        "shardwright.jar");
    }

    @Test
    void packsNoPluginForWindows() throws IOException, InterruptedException {
        runner.program("uname", "echo MINGW64_NT-10.0");
        Path jar = Files.writeString(work.resolve("any.jar"), "jar");

        ScriptRunner.Result result = runner.run("/bin/bash", work + "/deploy/plugin/build", jar.toString());

        assertThat(result.code()).isEqualTo(2);
        assertThat(result.output()).contains("WSL");
    }

    @Test
    void manifestForKrewNamesTheArchiveOfThisRelease() throws IOException, InterruptedException {
        assertThat(release("v7.8.9").code()).isZero();

        JsonNode spec = new YAMLMapper()
                .readTree(work.resolve("target/release/shardwright-krew.yaml").toFile())
                .path("spec");
        assertThat(spec.path("version").asText()).isEqualTo("v7.8.9");
        assertThat(spec.findValuesAsText("os")).containsExactly("darwin", "linux");
        for (JsonNode platform : spec.path("platforms")) {
            String archive = "kubectl-shardwright-%s-%s.tar.gz"
                    .formatted(
                            platform.findValue("os").asText(),
                            platform.findValue("arch").asText());
            assertThat(platform.path("uri").asText()).endsWith("/releases/download/v7.8.9/" + archive);
            assertThat(Files.readAllLines(work.resolve("target/release/checksums.txt")))
                    .contains(platform.path("sha256").asText() + "  " + archive);
        }
    }

    @Test
    void schemaForEditorsRefusesUnknownFieldsExceptInSettings() throws IOException, InterruptedException {
        assertThat(release("v7.8.9").code()).isZero();

        JsonNode schema = Json.parse(Files.readString(work.resolve("target/schemas/elasticcluster_v1alpha1.json")))
                .orElseThrow();
        assertThat(schema.at("/properties/kind/const").asText()).isEqualTo("ElasticCluster");
        assertThat(schema.at("/properties/spec/properties/nodePools/items/additionalProperties"))
                .hasToString("false");
        assertThat(schema.at("/properties/spec/properties/config")
                        .path("additionalProperties")
                        .asBoolean(true))
                .isTrue();
        assertThat(schema.findValue("x-kubernetes-validations")).isNull();
    }

    @Test
    void siteLinksToTheFilesOfTheTag() throws IOException, InterruptedException {
        assertThat(release("v7.8.9").code()).isZero();
        String archive = work.resolve("target/release/shardwright-site.tar.gz").toString();

        assertThat(runner.run("tar", "-xzOf", archive, "shardwright-site/index.html")
                        .output()
                        .lines())
                .containsExactly("v7.8.9");
    }

    @Test
    void withoutAVersionItBuildsTheSourcesAsTheyAre() throws IOException, InterruptedException {
        edit(BASE, "newTag: .*", "newTag: 7.8.8");

        assertThat(release().code()).isZero();
        assertThat(work.resolve("target/release/shardwright.jar")).hasContent("jar");
    }

    @Test
    void thePluginHasItsLauncherTheJarAndARuntimeWithoutLinks() throws IOException, InterruptedException {
        assertThat(release("v7.8.9").code()).isZero();
        String archive = work.resolve("target/release/kubectl-shardwright-linux-amd64.tar.gz")
                .toString();

        assertThat(runner.run("tar", "-tzf", archive).output().lines())
                .map(file -> file.replaceFirst("^kubectl-shardwright/", ""))
                .contains(
                        "kubectl-shardwright",
                        "kubectl_complete-shardwright",
                        "shardwright.jar",
                        "runtime/release",
                        "training/build-id",
                        "LICENSE");
        assertThat(runner.run("tar", "-tvzf", archive).output().lines()).allMatch(line -> line.matches("[-d].*"));
    }

    @ParameterizedTest
    @CsvSource({
        POM + ", <version>7.8.9</version>, <version>7.8.9-SNAPSHOT</version>",
        BASE + ", newTag: 7.8.9, newTag: 7.8.90",
        BASE + ", newTag: 7.8.9, newTag: 7x8x9",
        CHART + ", version: 7.8.9, version: 7.8.8",
        CHART + ", appVersion: 7.8.9, appVersion: 7.8.8",
        CLUSTER_CHART + ", version: 7.8.9, version: 7.8.8",
        ARGO + ", targetRevision: v7.8.9, targetRevision: v7.8.8"
    })
    void anotherVersionInAFileStopsIt(String file, String right, String wrong)
            throws IOException, InterruptedException {
        edit(file, right, wrong);

        Result result = release("v7.8.9");

        assertThat(result.messages()).containsExactly(file + " must contain: " + right);
        assertThat(result.code()).isEqualTo(1);
        assertThat(work.resolve("target/release")).doesNotExist();
    }

    @Test
    void versionOfALibraryDoesNotCount() throws IOException, InterruptedException {
        edit(POM, "<version>7.8.9</version>", "<version>7.8.8</version>\n      <version>7.8.9</version>");

        assertThat(release("v7.8.9").messages()).containsExactly("pom.xml must contain: <version>7.8.9</version>");
    }

    @Test
    void checkNamesAllPlacesAndBuildsNothing() throws IOException, InterruptedException {
        assertThat(release("--check", "v7.8.9")).isEqualTo(new Result(0, ""));

        Result other = release("--check", "v8.0.0");

        assertThat(other.messages()).hasSize(6).allMatch(line -> line.contains("8.0.0"));
        assertThat(other.code()).isEqualTo(1);
        assertThat(work.resolve("target/release")).doesNotExist();
    }

    @ParameterizedTest
    @CsvSource({"--check", "v7.8", "v7.8.9+build", "--help"})
    void versionMustBeValidForImagesAndCharts(String version) throws IOException, InterruptedException {
        Result result = release(version);

        assertThat(result.output()).startsWith("usage: dev/release");
        assertThat(result.code()).isEqualTo(2);
    }

    private Result release(String... arguments) throws IOException, InterruptedException {
        return runner.run("/bin/bash", "-c", "bash '" + work + "/dev/release' " + String.join(" ", arguments));
    }

    private void edit(String file, String regex, String replacement) throws IOException {
        Files.writeString(
                work.resolve(file), Files.readString(work.resolve(file)).replaceFirst(regex, replacement));
    }
}
