package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;

/** What the workflows select and use. make lint checks their syntax. */
class GitHubWorkflowsTest {
    private static final Path FOLDER = Path.of(".github/workflows");
    private static final YAMLMapper YAML = new YAMLMapper();

    @Test
    void eachEndToEndClassIsSelectedByOneNightlyJob(@TempDir Path work) throws Exception {
        JsonNode nightly = read("nightly.yml");
        JsonNode job = nightly.at("/jobs/end-to-end");
        Path output = work.resolve("output");
        new ScriptRunner(work)
                .set("GITHUB_OUTPUT", output.toString())
                .run(
                        "/bin/bash",
                        "-ec",
                        nightly.at("/jobs/packages").findValue("run").asText());
        List<PathMatcher> jobs = YAML.readTree(Files.readString(output).replaceFirst("^names=", ""))
                .valueStream()
                .map(name -> job.at("/with/tests").asText().replace("${{ matrix.package }}", name.asText()))
                .map(pattern -> FileSystems.getDefault().getPathMatcher("glob:" + pattern))
                .toList();
        List<Path> classes = endToEndClasses();

        assertThat(nightly.path("on").has("schedule")).isTrue();
        assertThat(job.at("/strategy/matrix").toString())
                .isEqualTo("{\"package\":\"${{ fromJSON(needs.packages.outputs.names) }}\"}");
        assertThat(job.at("/with/target").asText())
                .as("a target that leaves out no tag")
                .isEqualTo("e2e-full");
        assertThat(nightly.at("/jobs/endurance").findValuesAsText("run"))
                .anyMatch(script -> script.contains("make endurance"));
        List<PathMatcher> withEndurance = new ArrayList<>(jobs);
        withEndurance.add(type -> type.endsWith("Endurance"));
        assertThat(classes).isNotEmpty().allSatisfy(type -> assertThat(withEndurance)
                .as("jobs that select %s", type)
                .filteredOn(selected -> selected.matches(type))
                .hasSize(1));
        assertThat(jobs).allSatisfy(selected -> assertThat(classes).anyMatch(selected::matches));
    }

    private static List<Path> endToEndClasses() {
        return ReflectionSupport.streamAllClassesInPackage(
                        "dev.shardwright.e2e",
                        type -> !AnnotationSupport.findAnnotatedMethods(
                                        type, Testable.class, HierarchyTraversalMode.TOP_DOWN)
                                .isEmpty(),
                        name -> true)
                .map(Class::getName)
                .map(name -> Path.of(name.replace('.', '/')))
                .toList();
    }

    @Test
    void theEndToEndJobDemandsTheOfficialImagesAlsoAsRoot() throws IOException {
        JsonNode job = read("end-to-end.yml").at("/jobs/run");
        String command = job.findValuesAsText("run").stream()
                .filter(script -> script.contains("make "))
                .findFirst()
                .orElseThrow();

        assertThat(job.at("/env/E2E_ELASTICSEARCH_IMAGE").asText()).isEqualTo("official");
        assertThat(command).containsPattern("--preserve-env=\\S*E2E_ELASTICSEARCH_IMAGE");
    }

    @Test
    void eachActionIsPinnedByItsCommit() throws IOException {
        List<String> actions = new ArrayList<>();
        try (Stream<Path> files = Files.list(FOLDER)) {
            for (Path file : files.toList()) {
                actions.addAll(read(file.getFileName().toString()).findValuesAsText("uses"));
            }
        }

        assertThat(actions).isNotEmpty().allMatch(action -> action.matches("\\./.*|.*@[0-9a-f]{40}"));
    }

    private static JsonNode read(String file) throws IOException {
        return YAML.readTree(Files.readString(FOLDER.resolve(file)));
    }
}
