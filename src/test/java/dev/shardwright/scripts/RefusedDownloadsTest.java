package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.shardwright.e2e.harness.versions.DevVersions;
import dev.shardwright.scripts.ScriptRunner.Result;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A download that fails ends in one line that names what is missing and what to do. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the local Kubernetes needs Linux")
class RefusedDownloadsTest {
    private HttpServer registry;
    private String address;
    private volatile int status = 404;
    private ScriptRunner scripts;

    @TempDir
    private Path work;

    @BeforeEach
    void startRegistry() throws IOException {
        registry = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        registry.createContext("/", request -> {
            try (request) {
                boolean probe = request.getRequestURI().getPath().matches("/online/.*kubectl.sha256");
                request.sendResponseHeaders(probe ? 200 : status, -1);
            }
        });
        registry.start();
        address = "http://127.0.0.1:" + registry.getAddress().getPort();
        scripts = new ScriptRunner(work).set("SHARDWRIGHT_SITES", address);
    }

    @AfterEach
    void stopRegistry() {
        registry.stop(0);
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(ints = {403, 404})
    void realMaven(int answer) throws Exception {
        status = answer;
        Path settings = Files.writeString(work.resolve("settings.xml"), """
                <settings><localRepository>%s/repository</localRepository><mirrors>
                  <mirror><id>test</id><mirrorOf>*</mirrorOf><url>%s</url></mirror>
                </mirrors></settings>""".formatted(work, address));

        Result result = scripts.run("dev/details", "building", "dev/maven", "-s", settings.toString(), "validate");

        // Which of the missing files comes first depends on the version of Maven.
        assertOneLine(result, "Cannot download io.", "settings.xml");
        assertThat(work.resolve("log")).content().contains("[ERROR]", address);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "Unable to find artifact. Could not find artifact a.b:c:zip:1.0 in central (URL) | a.b:c:zip:1.0",
                "Could not transfer artifact a.b:c:jar:1 from/to central (URL): status: 403 Forbidden | a.b:c:jar:1",
                "Unable to find artifact. a.b:c:zip:1.0 was not found in URL during a previous attempt. | a.b:c:zip:1.0",
                "could not be resolved: a.b:c:pom:1 failed to transfer from URL during a previous attempt. | a.b:c:pom:1",
                "Failure to find a.b:c:jar:1 in URL was cached in the local repository | a.b:c:jar:1",
                "in offline mode and the artifact a.b:c:jar:1 has not been downloaded from it before. | a.b:c:jar:1",
                "Failed to read artifact descriptor for a.b:c:jar:1 @ | a.b:c:jar:1",
                "No plugin found for prefix 'dependency' in the current project | the Maven plugin dependency",
            })
    void eachErrorOfMaven(String error, String missing) throws Exception {
        maven("[ERROR] Failed to execute goal x.y:plugin:2.8:copy (default-cli): " + error + "\n[ERROR] [Help 1]");

        assertOneLine(scripts.run("dev/maven", "test"), "download " + missing + ".", "dev/versions");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "[ERROR] Main.java:[1,1] cannot find symbol",
                "[WARNING] Could not find artifact a.b:c:jar:1 in central",
                "[ERROR] Tests run: 1, Failures: 1\n[ERROR] expected: Could not find artifact a.b:c:jar:1"
            })
    void otherErrorsOfMavenAreUnchanged(String error) throws Exception {
        maven(error);

        assertThat(scripts.run("dev/maven", "test")).isEqualTo(new Result(1, error + "\n"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ERROR: failed to solve: a:3: failed to resolve source metadata for r.example/a:3: 429 | the image r.example/a:3.",
                "#9 4.1 [ERROR] Could not find artifact a.b:c:jar:1 in central | a.b:c:jar:1",
            })
    void aDownloadInsideTheBuildOfDocker(String error, String missing) throws Exception {
        scripts.program("docker", "[ $1 != build ] || { echo '%s' >&2; exit 1; }".formatted(error));

        assertOneLine(scripts.run("dev/kind/cluster", "operator", "name"), missing);
    }

    @Test
    void theNodeImageOfKind() throws Exception {
        scripts.program("kubectl", "true").program("docker", "echo 8000000000").program("kind", """
                case $1 in
                  version) echo kind %s go1.26.0 ;;
                  create) echo 'ERROR: failed to create cluster: failed to pull image "kindest/node:v1": failed'; exit 1 ;;
                esac""".formatted(
                        DevVersions.get("KIND_VERSION")));

        assertOneLine(scripts.run("dev/kind/cluster", "up"), "the image kindest/node:v1.");
    }

    @Test
    void aDownloadInsideALayerOfAnImage() throws Exception {
        maven("[ERROR] Could not find artifact a.b:c:jar:1 in central");

        Result result = scripts.runWith(
                "lib/common images/lib", "stop_at_errors; image() { tar=$(layer a fetch a.b:c:1); }; out=$(image)");

        assertOneLine(result, "a.b:c:jar:1");
        assertThat(work.resolve("cache/layers")).isEmptyDirectory();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "main.go:7:2: a.io/b/v3@v3.6.4: reading URL: 403 Forbidden | the Go module a.io/b/v3@v3.6.4 | dev/go/etcd/go.mod",
                "go: a.io/b@v1.0.0: Get \"URL\": dial tcp: connection refused | the Go module a.io/b@v1.0.0 | GOPROXY",
                "main.go:7:2: a.io/b@v1.0.0: invalid version: unknown revision | the Go module a.io/b@v1.0.0 | GOPROXY",
                "main.go:7:2: module lookup disabled by GOPROXY=off | the Go modules of etcd | GOPROXY",
                "go: download go1.25.0 for linux/amd64: toolchain not available | Go 1.25.0 | Install",
                "go: go.mod requires go >= 1.25.0 (running go 1.22.2; GOTOOLCHAIN=local) | Go 1.25.0 | Install",
            })
    void eachErrorOfGo(String error, String missing, String wayOut) throws Exception {
        scripts.program("go", """
                [ "$1" != env ] || exec echo go1.22.2
                printf '%%s\\n' 'go: downloading a.io/other v1.0.0' '%s' >&2
                exit 1""".formatted(error));

        assertOneLine(
                scripts.runWith(
                        "lib/common lib/go", "dev/cluster build etcd-$(go_version etcd go.etcd.io/etcd/server/v3)"),
                missing,
                wayOut);
    }

    @Test
    void aPackageOfCondaForge() throws Exception {
        scripts.program("micromamba", "echo 'error libmamba Could not solve for environment specs'; exit 1");

        Result result = scripts.run("dev/cluster", "build", "helm-v3.0.1");

        assertOneLine(result, "kubernetes-helm=3.0.1 from conda-forge", "dev/versions");
    }

    @Test
    void aMachineWithoutMicromamba() throws Exception {
        scripts.onlyPrograms("date");

        Result result = scripts.runWith("lib/output lib/conda", "conda_programs redis-server=8.8.0");

        assertOneLine(result, "redis-server=8.8.0", "Install micromamba");
    }

    @Test
    void anOfficialProgram() throws Exception {
        scripts.set("SHARDWRIGHT_SITES", address + "/online");

        assertOneLine(scripts.run("dev/cluster", "build", "etcd"), "etcd-v3", "SHARDWRIGHT_SITES");
    }

    @Test
    void aPackageOfDebian() throws Exception {
        scripts.program("apt-get", "echo 'E: Unable to locate package prometheus'; exit 100");

        assertOneLine(scripts.run("dev/cluster", "build", "promtool"), "the package prometheus", "apt");
    }

    @Test
    void anOptionalElasticsearchIsLeftOutWithoutAMessage() throws Exception {
        maven("[ERROR] Could not find artifact org.elasticsearch.distribution.integ-test-zip:elasticsearch:zip:9.0.1");

        assertThat(scripts.run("dev/images/build", "elasticsearch", "9.0.1", "--optional"))
                .isEqualTo(new Result(0, ""));
    }

    @Test
    void anotherMissingDownloadIsNotTakenForAMissingElasticsearch() throws Exception {
        maven("[ERROR] No plugin found for prefix 'dependency' in the current project");

        assertOneLine(
                scripts.run("dev/images/build", "elasticsearch", "9.0.1", "--optional"), "the Maven plugin dependency");
    }

    private void maven(String output) throws IOException {
        scripts.program("mvn", "cat <<'END'\n" + output + "\nEND\nexit 1");
    }

    private static void assertOneLine(Result result, String... words) {
        assertThat(result.code()).isNotZero();
        assertThat(result.messages()).hasSize(1);
        assertThat(result.messages().getFirst()).contains("Cannot download ").contains(words);
    }
}
