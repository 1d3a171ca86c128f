package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import dev.shardwright.times.SuiteShare;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** make verify, in a repository with two checks and two classes. */
@Tag(SuiteShare.FULL)
class VerifyTest {
    private static final Path PROGRAM = Path.of("dev/verify/verify.py").toAbsolutePath();
    private static final String COMMAND = "src/main/java/dev/shardwright/cli/Print.java";
    private static final String PRODUCT = "src/main/java/Product.java";
    private static final List<String> ALL = List.of("one", "two", "ATest", "BTest");

    private ScriptRunner scripts;

    @TempDir
    private Path work;

    @BeforeEach
    void createRepository() throws Exception {
        scripts = new ScriptRunner(work).set("WORK", work.toString()).program("make", """
                [ -z "$KUBECONFIG$WITHOUT" ] || exit 1
                echo "$1 $ROTATION" >>"$WORK/rotations"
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
    void aPassCountsUntilTheProductChanges() throws Exception {
        assertThat(verify("").code()).isZero();
        assertThat(ran()).isEqualTo(ALL);
        assertThat(page()).contains("is verified", "| ATest | passed | 1.5 | 3 |");

        assertThat(verify("").code()).isZero();
        assertThat(ran()).isEmpty();

        change(PRODUCT);
        verify("");
        assertThat(ran()).isEqualTo(ALL);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            src/e2e/java/BTest.java     | /** Like BTest. */         | one BTest
            src/e2e/java/BTest.java     | BTest.create()             | one ATest BTest
            src/test/java/FuzzTest.java | nothing()                  | one fuzz
            docs/a-page.md              | Path.of("docs/other.md")   | one
            docs/a-page.md              | Path.of("docs/a-page.md")  | one ATest
            docs/a-page.md              | list(Path.of("docs"))      | one ATest
            docs/a-page.md              | read(name + ".md")         | one ATest
            src/e2e/java/Unnamed.java   | nothing()                  | one fuzz ATest BTest
            samples/README.md           | nothing()                  | one fuzz ATest BTest
            """)
    void aChangeRepeatsWhatCanReadTheFile(String file, String helper, String repeated) throws Exception {
        scripts.script("project/dev/verify/checks.txt", "one make one\nfuzz make fuzz\n");
        scripts.script("project/Makefile", "fuzz:\n\tmvn -Dtest=FuzzTest\nother:\n\tmvn -Dtest=BTest\n");
        scripts.script("project/src/e2e/java/ATest.java", "Helper.call()");
        scripts.script("project/src/e2e/java/Helper.java", helper);
        commit();
        runs("");

        change(file);

        assertThat(String.join(" ", runs(""))).isEqualTo(repeated);
        assertThat(page()).contains("is verified");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            nothing()                             | one fuzz
            import dev.shardwright.client.Print;  | one fuzz
            Fixture.ofTheHarness()                | one fuzz
            import dev.shardwright.cli.Print;     | one fuzz ATest
            import static unit.Fixture.print;     | one fuzz ATest
            import unit.*;                        | one fuzz ATest
            run(Main.class)                       | one fuzz ATest
            run("java", "-jar", jar)              | one fuzz ATest
            set("SHARDWRIGHT_JAR", jar)           | one fuzz ATest
            """)
    void aChangeOfACommandRepeatsTheChecksAndTheClassesThatUseOne(String helper, String repeated) throws Exception {
        scripts.script("project/dev/verify/checks.txt", "one make one\nfuzz make fuzz\n");
        scripts.script("project/Makefile", "fuzz:\n\tmvn -Dtest=FuzzTest\n");
        scripts.script("project/src/e2e/java/ATest.java", "Helper.call()");
        scripts.script("project/src/e2e/java/Helper.java", helper);
        scripts.script("project/src/test/java/unit/Fixture.java", "import dev.shardwright.cli.Print;");
        commit();
        runs("");

        change(COMMAND);

        assertThat(String.join(" ", runs(""))).isEqualTo(repeated);
    }

    @Test
    void aChangeBesideTheCommandsRepeatsEverything() throws Exception {
        runs("");

        change(COMMAND);
        change("src/main/java/dev/shardwright/client/Print.java");
        assertThat(runs("")).isEqualTo(ALL);
    }

    @Test
    void aCommandThatAListenerOfAllTestsUsesRepeatsEverything() throws Exception {
        scripts.script("project/src/test/resources/META-INF/services/listeners", "unit.Listener");
        scripts.script("project/src/test/java/unit/Listener.java", "import dev.shardwright.cli.Print;");
        commit();
        runs("");

        change(COMMAND);

        assertThat(runs("")).isEqualTo(ALL);
    }

    /** One import of a command in the shared harness would repeat all classes again. */
    @Test
    void inThisProjectOnlySomeClassesUseACommand() throws Exception {
        Result users = scripts.set("PYTHONPATH", PROGRAM.getParent().toString())
                .run("python3", "-Bc", "from inputs import *; print(*Inputs(Path.cwd()).users_of_commands)");

        assertThat(users.output().strip().split(" ", -1))
                .contains("EckTakeoverTest", "PlannedClusterTest", "PreviewComesTrueTest")
                .doesNotContain("ScalingTest", "ScheduleTest");
    }

    @Test
    void aLevelRunsItsListAndTheClassesOfCiAndContinuesAfterAStop() throws Exception {
        addLevel();
        scripts.set("STOPS", "BTest");
        assertThat(verify("--level=guarantees").code()).isNotZero();
        assertThat(ran()).containsExactly("one", "ATest");
        assertThat(pageOfLevel()).containsPattern("# The level guarantees of commit \\w+ is not verified");

        scripts.set("STOPS", "");
        assertThat(verify("--level=guarantees").code()).isZero();
        assertThat(ran()).containsExactly("BTest");
        assertThat(pageOfLevel())
                .containsPattern("# The level guarantees of commit \\w+ is verified")
                .contains("leaves out 2 checks and classes: 0 failed, 0 skipped, 0 passed, 2 not run");
        assertThat(page()).contains("is not verified");

        assertThat(runs("")).containsExactly("two", "CTest");
    }

    @Test
    void aLevelWithASkippedClassIsOnlyPartlyVerified() throws Exception {
        addLevel();
        runs("");
        inProject("echo '{\"skipped\":[\"no image\"]}' >$(echo ../cache/verify/*/BTest.json)");

        verify("--level=guarantees");

        assertThat(pageOfLevel()).contains("is partly verified: it has skipped BTest");
    }

    @Test
    void aRepetitionOutsideTheLevelStaysDue() throws Exception {
        addLevel();
        runs("");
        change(PRODUCT);

        verify("--level=guarantees --keep=HEAD~ --repeat=CTest");

        assertThat(ran()).isEmpty();
        assertThat(runs("")).containsExactly("CTest");
    }

    @Test
    void shardsAndTheEstimateFollowTheTimesAndNewTimesRepeatNoClass() throws Exception {
        scripts.script("project/dev/verify/times.txt", "mean 3600 10 x\none 7200 1 x\nATest 7200 4 x\n");
        commit();

        assertThat(verify("--shard=2/2").output())
                .contains("Estimate: 0.6 hours", "1 of 2 classes have no recorded time", "are not counted: two.");
        assertThat(ran()).containsExactly("two", "ATest", "BTest");
        assertThat(runs("--shard=1/2")).containsExactly("one");

        assertThat(inProject("python3 -B '" + PROGRAM.resolveSibling("record.py") + "'")
                        .code())
                .isZero();
        assertThat(inProject("cat dev/verify/times.txt").output()).containsPattern("BTest +90 ");
        commit();
        assertThat(runs("")).containsExactly("one", "two");
    }

    @Test
    void aJudgementLastsAlongCorrectionsAndStaysOnThePage() throws Exception {
        String first = change(PRODUCT);
        runs("");
        String second = change(PRODUCT);
        assertThat(runs("--keep=HEAD~ --repeat='A*'")).containsExactly("ATest");
        assertThat(runs("--keep=HEAD~ --repeat='A*'")).isEmpty();
        change(PRODUCT);
        assertThat(runs("--keep=HEAD~ --repeat=one")).containsExactly("one");
        change(PRODUCT);
        assertThat(runs("--keep=" + first)).isEmpty();

        change("README.md");

        assertThat(runs("")).containsExactly("one", "two");
        assertThat(page())
                .contains("is partly verified: KEEP accepts 2 of 4")
                .containsPattern("ATest . passed .*" + second + " .KEEP")
                .containsPattern("BTest . passed .*" + first + " .KEEP");
    }

    @Test
    void aJudgementDoesNotCoverTheChangesBeforeItsCommit() throws Exception {
        runs("");
        change(PRODUCT);
        runs("--only=one");
        change(PRODUCT);

        assertThat(runs("--keep=HEAD~")).containsExactly("two", "ATest", "BTest");
    }

    @ParameterizedTest
    @ValueSource(strings = {"git checkout HEAD~ -- .", "git reset --soft HEAD~"})
    void noPassHidesALaterFailureAfterARevertOrAnAmendment(String command) throws Exception {
        String passed = change(PRODUCT);
        runs("");
        String failed = change(PRODUCT);
        scripts.set("FAILS", "ATest");
        runs("--keep=HEAD~ --only=ATest --repeat=ATest");
        inProject(command);
        change("README.md");
        scripts.set("FAILS", "");

        assertThat(runs("--keep=" + passed)).containsExactly("ATest");
        assertThat(page()).contains("earlier failures: 1, on " + failed);
    }

    @Test
    void aKeptPassEndsWhenItFailsOnItsOwnCommit() throws Exception {
        String first = change(PRODUCT);
        runs("");
        commit();
        assertThat(runs("")).isEmpty();
        assertThat(page()).contains("4 of 4 results from other commits");

        inProject("rm ../cache/verify/" + first + "/ATest.json");
        scripts.set("FAILS", "ATest");
        runs("--commit=" + first);

        assertThat(runs("")).containsExactly("ATest");
    }

    @Test
    void aRepetitionThatHasNotRunStaysDue() throws Exception {
        runs("");
        change(PRODUCT);
        runs("--keep=HEAD~ --repeat=ATest --only=one");
        assertThat(page()).contains("is not verified");
        change(PRODUCT);

        assertThat(runs("--keep=HEAD~2")).containsExactly("ATest");
    }

    @Test
    void thePageAddsTheTimesOfAllRunsAndListsTheSlowestClasses() throws Exception {
        scripts.set("STOPS", "BTest");
        runs("");
        scripts.set("STOPS", "");
        runs("");
        inProject("for file in ../cache/verify/*/*.seconds; do echo 60 >$file; done");
        commit();
        runs("");

        assertThat(page()).containsSubsequence("| total | 2.0 | 2.0 | 4.0 |", "slowest", "| ATest | 1.5 | 3 |");
    }

    @ParameterizedTest
    @CsvSource({
        "README.md, classes/a lint/classes/a test-classes/a",
        "src/test/resources/file, classes/a lint/classes/a",
        "src/main/resources/file, ''",
        "deploy/crds/file, ''",
        "pom.xml, ''"
    })
    void theCloneKeepsOnlyTheClassesOfUnchangedSources(String file, String kept) throws Exception {
        scripts.script("project/.gitignore", "/target/");
        commit();
        runs("--only=one");
        for (String folder : List.of("classes", "lint/classes", "test-classes", "e2e")) {
            scripts.script("cache/verify/checkout/target/" + folder + "/a", "");
        }

        change(file);
        runs("--only=one");

        Result found = inProject("find ../cache/verify/checkout -name a | sed 's:.*/target/::' | sort");
        assertThat(String.join(" ", found.messages())).isEqualTo(kept);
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
    void largeMatricesRotateWithTheCommitAndNotWithARepetition() throws Exception {
        scripts.set("ROTATION", "7").set("FAILS", "ATest");
        verify("");
        verify("");
        change(PRODUCT);
        verify("");

        assertThat(Files.readAllLines(work.resolve("rotations")))
                .containsExactly("one 1", "two 1", "e2e-full 1", "e2e-full 1", "one 2", "two 2", "e2e-full 2");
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
                "--level=nothing",
                "--shard=0/2",
                "--shard=3/2",
                "--shard=2",
                "--shard=5/5",
                "--results=/dev/null",
                "--only=CTest",
                "--repeat=CTest",
                "--keep=nothing",
                "--keep=HEAD",
                "--commit=nothing"
            })
    void aWrongChoiceIsNamedAndRunsNothing(String option) throws Exception {
        Result result = verify(option);

        assertThat(result.code()).isNotZero();
        assertThat(result.messages()).singleElement().asString().contains(option.replaceFirst(".*=", ""));
        assertThat(ran()).isEmpty();
    }

    /** ATest runs in CI, BTest is listed, and CTest is neither. */
    private void addLevel() throws Exception {
        scripts.script("project/dev/verify/guarantees.txt", "one\nBTest\n");
        scripts.script("project/src/e2e/java/BTest.java", "@Tag(\"full\")\n");
        scripts.script("project/src/e2e/java/CTest.java", "@Tag(\"full\")\n");
        commit();
    }

    private String pageOfLevel() throws Exception {
        return inProject("cat ../cache/verify/$(git rev-parse --short=8 HEAD)/results-guarantees.md")
                .output();
    }

    private Result verify(String options) throws Exception {
        return verify("env", options);
    }

    private Result verify(String launcher, String options) throws Exception {
        return inProject("echo $$ >../pid; exec " + launcher + " python3 -B '" + PROGRAM + "' " + options);
    }

    private List<String> runs(String options) throws Exception {
        assertThat(verify(options).output()).contains("The whole commit");
        return ran();
    }

    /** Returns the new commit. */
    private String change(String file) throws Exception {
        inProject("mkdir -p $(dirname %1$s); echo changed >>%1$s".formatted(file));
        commit();
        return inProject("git rev-parse --short=8 HEAD").output().strip();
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
