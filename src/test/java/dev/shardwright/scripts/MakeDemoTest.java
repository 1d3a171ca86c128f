package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** make demo for a user without root, up to its first write to Kubernetes. */
class MakeDemoTest {
    /** Like Docker from snap, this one cannot write to the temporary folder of the host. */
    private static final String SAVE = """
            save*) while [ "$1" != --output ]; do shift; done
              case $2 in */target/*) echo '[]' >manifest.json; tar -cf "$2" manifest.json ;; esac ;;""";

    @TempDir
    private Path work;

    private Laptop laptop;

    @BeforeEach
    void create() throws Exception {
        laptop = new Laptop(work).docker(SAVE);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "''                      | ''                                         | cache/kind/kubeconfig",
                "IMAGE=mine:dev          | ''                                         | cache/kind/kubeconfig",
                "''                      | '# newName: r.example/mine'                | cache/kind/kubeconfig",
                "''                      | 'newName: ghcr.io/shardwright/shardwright' | cache/kind/kubeconfig",
                "CLUSTER=kind IMAGE=a:1  | ''                                         | cache/kind/kubeconfig",
                "CLUSTER=existing        | ''                                         | company",
                "IMAGE=r.example/mine:1  | ''                                         | company",
                "''                      | 'newName: r.example/mine'                  | company",
            })
    void usesTheClusterOfKubeconfigOnlyIfTheUserSaysSo(String arguments, String image, String used) throws Exception {
        Path base = laptop.checkout.resolve("deploy/base/kustomization.yaml");
        Files.writeString(base, "images:\n  - name: ghcr.io/shardwright/shardwright\n    " + image + "\n");
        laptop.scripts.set("KUBECONFIG", work.resolve("company").toString());

        laptop.withKind().run("make demo " + arguments);

        assertThat(laptop.calls().lines())
                .filteredOn(call -> call.startsWith("wrote"))
                .containsExactly("wrote to " + work.resolve(used));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "permission denied while trying to connect to the Docker daemon socket | usermod -aG docker",
                "Cannot connect to the Docker daemon. Is the docker daemon running?    | Start Docker",
                "Error response from daemon: client version 1.43 is too old            | docker version",
            })
    void showsTheErrorOfDocker(String error, String advice) throws Exception {
        Result result = laptop.docker("version* | info*) echo '%s' >&2; exit 1 ;;".formatted(error))
                .run("make demo");

        assertThat(result.code()).isNotZero();
        assertThat(result.output()).contains(error, advice, "curl").doesNotContain("does not run");
    }

    @Test
    void namesAllThatIsMissingBeforeTheFirstDownload() throws Exception {
        Result result = laptop.docker("info*) echo 2000000000 ;; buildx*) echo 'unknown command' >&2; exit 1 ;;")
                .run("make demo");

        assertThat(result.output()).contains("2000 MB", "docker-buildx", "unknown command", "curl");
        assertThat(laptop.calls()).doesNotContain("pull");
        assertThat(work.resolve("cache")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"toomanyrequests: pull rate limit", "error getting credentials", "no space left on device"})
    void showsWhyTheFirstPullFailed(String error) throws Exception {
        Result result = laptop.withKind()
                .docker("image*) exit 1 ;; pull*) echo '%s' >&2; exit 1 ;;".formatted(error))
                .run("make demo");

        assertThat(result.output()).contains(error, "Cannot download the image").doesNotContain("built on this");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Failed to pull image \"r.example/mine:2\": 403 Forbidden | #1-build-the-image",
                "Failed to pull image \"r.example/mine:1\": not found     | logs deployment/",
                "0/3 nodes are available: Insufficient cpu              | logs deployment/",
                "Back-off restarting failed container operator          | logs deployment/",
            })
    void showsWhyTheOperatorDoesNotStart(String event, String advice) throws Exception {
        laptop.recorded("kubectl", """
                case "$*" in
                  *'rollout status'*) echo 'timed out waiting for the condition' >&2; exit 1 ;;
                  *'get events'*) echo '%s' ;;
                  apply*) cat >/dev/null ;;
                esac""".formatted(event));

        Result result = laptop.run("make demo CLUSTER=existing IMAGE=r.example/mine:2");

        assertThat(result.code()).isNotZero();
        assertThat(result.output()).contains(event, advice);
    }

    @Test
    void showsWhyKindCannotBeDownloaded() throws Exception {
        laptop.recorded("curl", "echo 'curl: (60) SSL certificate problem' >&2; exit 60");

        assertThat(laptop.run("make demo").output()).contains("SSL certificate problem", "Cannot download kind");
    }

    @Test
    void theRemovalSaysIfItCannotLookForTheCluster() throws Exception {
        laptop.recorded("kind", "echo 'Cannot connect to the Docker daemon' >&2; exit 1");

        assertThat(laptop.run("dev/kind/cluster down").output())
                .contains("Cannot connect to the Docker daemon", "it remains", "make clean-local");
    }

    @Test
    void theRemovalDeletesOnlyItsOwnCluster() throws Exception {
        laptop.recorded("kind", "[ $1 != get ] || printf '%s\\n' other shardwright");

        assertThat(laptop.run("dev/kind/cluster down").output()).doesNotContain("it remains");
        assertThat(laptop.calls().lines())
                .filteredOn(call -> call.startsWith("kind delete"))
                .containsExactly("kind delete cluster --name shardwright");
    }

    @Test
    void showsWhyGoDoesNotRun() throws Exception {
        laptop.recorded("go", "echo 'cannot find GOROOT directory' >&2; exit 2");

        assertThat(laptop.scripts.runWith("lib/output lib/packages", "check_go").output())
                .contains("cannot find GOROOT directory");
    }

    @Test
    void printsTheCommandThatRaisesOnlyTheLowLimitsOfInotify() throws Exception {
        Files.delete(work.resolve("path/cat"));
        laptop.scripts.program(
                "cat", "case $1 in *_instances) echo 128 ;; *_watches) echo 1048576 ;; *) /bin/cat \"$@\" ;; esac");

        assertThat(laptop.withKind().run("make demo").output())
                .contains("sudo sysctl fs.inotify.max_user_instances=512\n");
        assertThat(laptop.calls()).contains("kind create");
    }

    @Test
    void loadsImagesWithDockerFromSnapAndLeavesNoArchive() throws Exception {
        laptop.withKind().run("make demo");

        assertThat(laptop.calls()).contains("kind load image-archive");
        assertThat(laptop.checkout.resolve("target")).isDirectoryNotContaining("glob:**/image-*");
    }
}
