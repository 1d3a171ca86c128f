package dev.shardwright.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Each guarantee in docs/guarantees.md links to the tests that show it. */
class GuaranteeLinksTest {
    private static final Path PAGE = Path.of("docs", "guarantees.md");
    private static final String HEADER = "| guarantee | rules and reasons | tests on real pods | tests without pods |";
    private static final Pattern LINK = Pattern.compile("\\[\\w+]\\(([^)]+)\\)");
    private static final Pattern TEST_METHOD = Pattern.compile("@(Test|ParameterizedTest)\\b");

    @Test
    void eachGuaranteeLinksToItsTests() throws IOException {
        List<String> rows = Files.readAllLines(PAGE).stream()
                .filter(line -> line.startsWith("| ") && !line.equals(HEADER))
                .toList();
        List<String> problems = new ArrayList<>();
        for (String row : rows) {
            problems(row).forEach(problem -> problems.add(problem + " in " + row));
        }

        assertThat(rows).as("rows below %s", HEADER).isNotEmpty();
        assertThat(problems).isEmpty();
    }

    @Test
    void guaranteeWithoutATestIsFound() throws IOException {
        assertThat(problems("| Nothing is lost. | [rules](changing-a-cluster.md) | | |"))
                .containsExactly("no test");
        assertThat(problems("| Nothing is lost. | | simulation |")).containsExactly("not four columns");
        assertThat(problems("| Nothing is lost. | | | simulation |")).containsExactly("not a link: simulation");
    }

    @Test
    void linkToAnythingButATestOfItsColumnIsFound() throws IOException {
        String missing = "../src/test/java/MissingTest.java";
        String helper = "../src/e2e/java/dev/shardwright/e2e/harness/EndToEnd.java";
        String withoutPods = "../src/test/java/dev/shardwright/architecture/GuaranteeLinksTest.java";

        assertThat(problems("| Nothing is lost. | | [A](%s), [B](%s) | [C](%s), [D](%s) |"
                        .formatted(helper, withoutPods, missing, withoutPods)))
                .containsExactly(
                        "not a test in src/e2e/java: " + helper,
                        "not a test in src/e2e/java: " + withoutPods,
                        "not a test in src/test/java: " + missing);
    }

    private static List<String> problems(String row) throws IOException {
        List<String> cells = Pattern.compile("\\|")
                .splitAsStream(row)
                .skip(1)
                .map(String::strip)
                .toList();
        if (cells.size() != 4) {
            return List.of("not four columns");
        }
        if (cells.get(2).isEmpty() && cells.get(3).isEmpty()) {
            return List.of("no test");
        }
        List<String> problems = new ArrayList<>(problems(cells.get(2), "src/e2e/java"));
        problems.addAll(problems(cells.get(3), "src/test/java"));
        return problems;
    }

    private static List<String> problems(String cell, String folder) throws IOException {
        List<String> problems = new ArrayList<>();
        String rest = LINK.matcher(cell).replaceAll("").replace(",", "").strip();
        if (!rest.isEmpty()) {
            problems.add("not a link: " + rest);
        }
        for (String link : LINK.matcher(cell).results().map(m -> m.group(1)).toList()) {
            Path file = PAGE.resolveSibling(link).normalize();
            if (!file.startsWith(folder) || !hasTests(file)) {
                problems.add("not a test in " + folder + ": " + link);
            }
        }
        return problems;
    }

    private static boolean hasTests(Path file) throws IOException {
        return Files.isRegularFile(file)
                && TEST_METHOD.matcher(Files.readString(file)).find();
    }
}
