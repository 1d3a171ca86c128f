package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Where make test runs the tests: on the machine, or in the development container. */
class MakeTestTest {
    @TempDir
    private Path work;

    private Laptop laptop;

    @BeforeEach
    void create() throws Exception {
        laptop = new Laptop(work);
        for (String name : "cluster elasticsearch maven require-jdk require-browser test-kubernetes".split(" ", -1)) {
            laptop.scripts.script(laptop.checkout + "/dev/" + name, "echo \"" + name + " $*\" >>\"$CALLS\"");
        }
        Files.write(
                Files.createDirectories(laptop.checkout.resolve("target/times")).resolve("classes.txt"),
                IntStream.rangeClosed(0, 12).mapToObj(line -> "line " + line).toList());
    }

    @Test
    void printsTheTenSlowestClassesAndRecordsEachStep() throws Exception {
        installTools();

        assertThat(laptop.run("make test").output())
                .contains("line 0", "line 10")
                .doesNotContain("line 11");
        assertThat(Files.readAllLines(laptop.checkout.resolve("target/times/steps.txt")))
                .map(line -> line.replaceFirst(": \\d+ s on the clock, .*", ""))
                .containsExactly("compile", "tests", "oldest API server");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            make test                         | -DexcludedGroups=none,full -DargLine
            FULL=true make test               | -DexcludedGroups=none,full -DargLine
            make test WITHOUT=simulation      | -DexcludedGroups=simulation,full -DargLine
            make test-full                    | -DexcludedGroups=none -Dtests.all=true -DargLine
            make test-full WITHOUT=simulation | -DexcludedGroups=simulation -Dtests.all=true -DargLine
            """)
    void onlyTheFullRunHasAllCases(String command, String options) throws Exception {
        installTools();

        assertThat(laptop.run(command).code()).isZero();
        assertThat(laptop.calls()).contains("maven surefire:test " + options);
    }

    @Test
    void aStepThatFailsEndsTheCommandWithItsError() throws Exception {
        installTools();
        laptop.scripts.script(laptop.checkout + "/dev/maven", "echo its own error >&2; exit 1");

        Result result = laptop.run("make test");

        assertThat(result.code()).isNotZero();
        assertThat(result.output()).contains("its own error");
        assertThat(laptop.calls()).doesNotContain("test-kubernetes");
    }

    @Test
    void rootWithAptInstallsTheToolsAndAsksNoDocker() throws Exception {
        laptop.scripts.program("id", "echo 0").program("apt-get", "exit 1");

        assertThat(laptop.run("make test").code()).isZero();
        assertThat(laptop.calls().lines().map(call -> call.replaceFirst(" .*", "")))
                .containsExactly(
                        "require-jdk",
                        "cluster",
                        "require-browser",
                        "require-jdk",
                        "elasticsearch",
                        "maven",
                        "maven",
                        "test-kubernetes");
    }

    @Test
    void aMachineWithAllToolsNeedsNoDocker() throws Exception {
        installTools();

        assertThat(laptop.run("make test WITHOUT=simulation").code()).isZero();
        assertThat(laptop.calls())
                .contains("maven surefire:test -DexcludedGroups=simulation")
                .doesNotContain("docker");
    }

    @ParameterizedTest
    @ValueSource(strings = {"mvn", "curl", "python3", "chromium-browser"})
    void aMissingToolSelectsTheContainer(String tool) throws Exception {
        installTools();
        Files.delete(work.resolve("path/" + tool));

        assertThat(laptop.run("make test WITHOUT=simulation").code()).isZero();
        assertThat(laptop.calls())
                .containsSubsequence("docker build", "docker run", "test-here WITHOUT=simulation")
                .doesNotContain("maven");
    }

    @ParameterizedTest
    @CsvSource({
        "uname, echo Darwin, Darwin",
        "chromium-browser, echo requires the chromium snap >&2; exit 1, requires the chromium snap"
    })
    void saysWhyItUsesTheContainer(String tool, String behaviour, String reason) throws Exception {
        installTools();
        laptop.scripts.program(tool, behaviour);

        assertThat(laptop.run("make test").output()).contains(reason);
        assertThat(laptop.calls()).contains("docker run");
    }

    /** A rootless Docker shows the files of the user as those of root. */
    @ParameterizedTest
    @CsvSource({"501:20, /home/dev", "0:0, /root"})
    void theContainerWritesAsTheUserAndKeepsItsDownloads(String owner, String home) throws Exception {
        laptop.docker("run*' stat '*) echo %s ;;".formatted(owner)).run("make test");

        assertThat(laptop.calls())
                .contains("--user " + owner, "HOME=" + home)
                .containsPattern("--volume shardwright-home-\\d+:" + home);
    }

    @ParameterizedTest
    @ValueSource(strings = {"build*", "run*' stat '*", "run*test-here*"})
    void aFailureInDockerFailsTheCommand(String step) throws Exception {
        Result result =
                laptop.docker(step + ") echo its own error >&2; exit 1 ;;").run("make test");

        assertThat(result.code()).isNotZero();
        assertThat(result.output()).contains("its own error");
    }

    @Test
    void withoutDockerAllThatIsMissingIsNamedAtOnce() throws Exception {
        Result result =
                laptop.docker("*) echo permission denied >&2; exit 1 ;;").run("make test");

        assertThat(result.code()).isNotZero();
        assertThat(result.output()).contains("Maven", "curl", "Chromium", "permission denied", "usermod");
        assertThat(laptop.calls()).isEqualTo("docker version\n");
    }

    private void installTools() throws Exception {
        for (String tool : "mvn curl git python3 chromium-browser".split(" ", -1)) {
            laptop.scripts.program(tool, "true");
        }
    }
}
