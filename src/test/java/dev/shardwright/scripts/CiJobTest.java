package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.ExecutableFile;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** .ci/run, in which lint runs beside the tests. */
class CiJobTest {
    private ScriptRunner scripts;
    private String job;

    @TempDir
    private Path work;

    @BeforeEach
    void createProject() throws Exception {
        scripts = new ScriptRunner(work).set("WORK", work.toString());
        scripts.script("project/dev/cluster", "true");
        scripts.script("project/dev/lint-plugin", "true");
        Path copy = Files.createDirectories(work.resolve("project/.ci")).resolve("run");
        ExecutableFile.copy(Path.of(".ci/run"), copy);
        job = copy.toString();
    }

    /** A child of lint holds a lock, and the tests fail when it has begun. */
    @Test
    void failedTestsEndLintWithItsChildren() throws Exception {
        scripts.run("mkfifo", work.resolve("began").toString());
        scripts.program("make", """
                case $1 in
                lint) exec >/dev/null 2>&1; flock "$WORK/lock" sh -c 'echo >"$WORK/began"; sleep 60' ;;
                test) cat "$WORK/began"; exit 3 ;;
                esac
                """);

        assertThat(scripts.run(job).code()).isEqualTo(3);
        assertThat(scripts.run("flock", "--wait=20", work.resolve("lock").toString(), "true")
                        .code())
                .isZero();
    }

    @ParameterizedTest
    @CsvSource({"nothing, 0, true", "lint, 3, false", "test, 3, false", "e2e-short, 3, true"})
    void eachStepDecidesTheResult(String failing, int code, boolean reachesPods) throws Exception {
        scripts.program("make", "echo \"ran $1\"; [ \"$1\" != " + failing + " ] || exit 3");

        ScriptRunner.Result result = scripts.run(job);

        assertThat(result.code()).isEqualTo(code);
        assertThat(result.output().contains("ran e2e-short")).isEqualTo(reachesPods);
    }
}
