package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.architecture.Guarantee;
import dev.shardwright.scripts.ScriptRunner.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** make verify LEVEL=guarantees has the checks of CI, and a class for each guarantee that has a test on pods. */
class GuaranteeLevelTest {
    private static final Pattern CLASS_ON_PODS = Pattern.compile("\\(\\.\\./(src/e2e/java/[\\w/]+\\.java)\\)");

    /** Such a class, or such cases of it, would be skipped on the local Kubernetes. */
    private static final Pattern CONDITION = Pattern.compile("(?m)^@(Enabled|Disabled)|@NeedsModules");

    private static List<String> level;

    @BeforeAll
    static void listTheLevel(@TempDir Path work) throws Exception {
        Result result = new ScriptRunner(work).run("make", "estimate", "LEVEL=guarantees");
        assertThat(result.code()).as(result.output()).isZero();
        level = groups(Pattern.compile("(?m)^ *[\\d.]+ min  (\\S+)"), result.output());
    }

    @Test
    void eachGuaranteeWithATestOnPodsHasAClass() throws IOException {
        assertThat(guaranteesWithoutClass(level))
                .as("add a class of each of these guarantees to dev/verify/guarantees.txt")
                .isEmpty();
    }

    @Test
    void guaranteeThatLosesItsClassIsFound() throws IOException {
        List<String> fewer = new ArrayList<>(level);
        fewer.remove("OperatorUpgradeTest");

        assertThat(guaranteesWithoutClass(fewer)).anyMatch(text -> text.contains("[OperatorUpgradeTest]"));
    }

    @Test
    void classThatWouldBeSkippedDoesNotCount() throws IOException {
        assertThat(guaranteesWithoutClass(List.of("ArgoCdRecoveryTest")))
                .anyMatch(text -> text.contains("[ArgoCdRecoveryTest]"));
    }

    @Test
    void eachCommandOfCiRuns() throws IOException {
        List<String> commands = new ArrayList<>(List.of("make e2e-short", "make kube browser", "dev/cluster down"));
        for (String line : Files.readAllLines(Path.of("dev/verify/checks.txt"))) {
            String[] check = line.split(" ", 2);
            if (level.contains(check[0])) {
                commands.addAll(List.of(check[1].split(" && ", -1)));
            }
        }

        assertThat(groups(
                        Pattern.compile("(?m)^(?:setsid )?((?:make |dev/).*?)(?: &)?$"),
                        Files.readString(Path.of(".ci/run"))))
                .isNotEmpty()
                .isSubsetOf(commands);
    }

    private static List<String> guaranteesWithoutClass(List<String> names) throws IOException {
        List<String> guarantees = new ArrayList<>();
        for (Guarantee guarantee : Guarantee.all()) {
            List<String> files = groups(CLASS_ON_PODS, guarantee.testsOnPods());
            if (!files.isEmpty() && !anyRuns(files, names)) {
                guarantees.add(guarantee.text());
            }
        }
        return guarantees;
    }

    private static boolean anyRuns(List<String> files, List<String> names) throws IOException {
        for (String file : files) {
            if (names.contains(file.replaceAll(".*/|\\.java", ""))
                    && !CONDITION.matcher(Files.readString(Path.of(file))).find()) {
                return true;
            }
        }
        return false;
    }

    private static List<String> groups(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(match -> match.group(1)).toList();
    }
}
