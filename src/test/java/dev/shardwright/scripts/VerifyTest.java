package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** make verify, in a repository with two checks and two classes. */
class VerifyTest {
    private static final Path PROGRAM = Path.of("dev/verify/verify.py").toAbsolutePath();
    private static final List<String> ALL = List.of("one", "two", "ATest", "BTest");

    private ScriptRunner scripts;

    @TempDir
    private Path work;

    @BeforeEach
    void createRepository() throws Exception {
        scripts = new ScriptRunner(work).set("WORK", work.toString()).program("make", """
                [ -z "$KUBECONFIG$WITHOUT" ] || exit 1
                [ "$1" = e2e-full ] || { echo "$1" >>"$WORK/ran"; [ "$1" != "$FAILS" ]; exit; }
                for class in $(echo "${2#TESTS=}" | tr , ' '); do
                  [ "$class" != "$STOPS" ] || { kill "$(cat "$WORK/pid")"; exec tail -f /dev/null; }
                  [ "$class" != "$KILLS" ] || exec flock "$WORK/check" sh -c 'kill -9 "$(cat "$WORK/pid")"; tail -f /dev/null'
                  [ "$class" != "$VANISHES" ] || continue
                  echo "$class" >>"$WORK/ran"
                  [ "$class" = "$FAILS" ] && failed='"a | b"' || failed=
                  printf '{"passed":1,"failed":[%s],"seconds":"90","nodeStarts":"3"}' "$failed" >"$E2E_CLASS_RESULTS/$class.json"
                done
                """);
        scripts.script("project/dev/cluster", "true");
        scripts.script("project/dev/verify/checks.txt", "one make one\ntwo make two\n");
        scripts.script("project/src/e2e/java/ATest.java", "");
        scripts.script("project/src/e2e/java/BTest.java", "");
        scripts.script("project/src/e2e/java/SpeedTest.java", "@Tag(EndToEnd.RATIOS)\n");
        inProject("git init --quiet");
        commit();
    }

    @Test
    void aPassCountsOnlyForItsCommit() throws Exception {
        assertThat(verify("").code()).isZero();
        assertThat(ran()).isEqualTo(ALL);
        assertThat(page()).contains("is verified", "| ATest | passed | 1.5 | 3 |");

        assertThat(verify("").code()).isZero();
        assertThat(ran()).isEmpty();

        commit();
        verify("");
        assertThat(ran()).isEqualTo(ALL);
    }

    @ParameterizedTest
    @ValueSource(strings = {"one", "ATest"})
    void aFailureStopsNothingElseAndStaysOnThePageAfterItsRepetition(String name) throws Exception {
        scripts.set("FAILS", name);
        assertThat(verify("").code()).isNotZero();
        assertThat(ran()).isEqualTo(ALL);
        assertThat(page()).contains("is not verified", "| " + name + " | failed |");

        scripts.set("FAILS", "");
        assertThat(verify("").code()).isZero();
        assertThat(ran()).containsExactly(name);
        assertThat(page()).contains("earlier failures: 1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"STOPS", "VANISHES"})
    void aClassWithoutAResultHasNotPassedAndRunsNextTime(String fault) throws Exception {
        scripts.set(fault, "BTest");
        assertThat(verify("").code()).isNotZero();
        assertThat(ran()).containsExactly("one", "two", "ATest");
        assertThat(page()).contains("is not verified", "| BTest | not run |");

        scripts.set(fault, "");
        assertThat(verify("").code()).isZero();
        assertThat(ran()).containsExactly("BTest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"env", "nohup"})
    void aCheckEndsWithAKilledRun(String launcher) throws Exception {
        scripts.set("KILLS", "ATest");

        assertThat(verify(launcher, "").code()).isNotZero();
        assertThat(inProject("test -e ../check; flock --wait 20 ../check true").code())
                .isZero();
    }

    @Test
    void shardsRunEverythingOnceAndTheirFoldersCanBeCopiedTogether() throws Exception {
        assertThat(verify("--shard=1/2").code()).isZero();
        assertThat(page()).contains("is not verified");
        assertThat(verify("--shard=2/2 --results=../other").code()).isZero();

        inProject("cp -R ../other/. ../cache/verify");

        assertThat(verify("").code()).isZero();
        assertThat(ran()).containsExactlyInAnyOrderElementsOf(ALL);
        assertThat(page()).contains("is verified");
    }

    @Test
    void editsAndVariablesOfTheCallerDoNotReachTheRun() throws Exception {
        scripts.set("KUBECONFIG", "production").set("WITHOUT", "simulation");
        scripts.script("project/dev/verify/checks.txt", "");

        assertThat(verify("").output()).contains("not committed");
        assertThat(ran()).isEqualTo(ALL);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--shard=0/2",
                "--shard=3/2",
                "--shard=2",
                "--shard=5/5",
                "--results=/dev/null",
                "--only=CTest",
                "--commit=nothing"
            })
    void aWrongChoiceIsNamedAndRunsNothing(String option) throws Exception {
        Result result = verify(option);

        assertThat(result.code()).isNotZero();
        assertThat(result.messages()).singleElement().asString().contains(option.replaceFirst(".*=", ""));
        assertThat(ran()).isEmpty();
    }

    private Result verify(String options) throws Exception {
        return verify("env", options);
    }

    private Result verify(String launcher, String options) throws Exception {
        return inProject("echo $$ >../pid; exec " + launcher + " python3 -B '" + PROGRAM + "' " + options);
    }

    private void commit() throws Exception {
        Result result = inProject(
                "git add . && git -c user.name=test -c user.email=test@example.org commit --quiet --no-gpg-sign --allow-empty -m next");
        assertThat(result.code()).isZero();
    }

    private String page() throws Exception {
        return inProject("cat ../cache/verify/$(git rev-parse --short=8 HEAD)/results.md")
                .output();
    }

    /** What has run since the last call. */
    private List<String> ran() throws Exception {
        return inProject("touch ../ran; cat ../ran; rm ../ran").messages();
    }

    private Result inProject(String command) throws Exception {
        return scripts.run("/bin/bash", "-ec", "cd \"$WORK/project\"; " + command);
    }
}
