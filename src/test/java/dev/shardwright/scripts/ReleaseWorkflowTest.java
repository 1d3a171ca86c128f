package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.shardwright.scripts.ScriptRunner.Result;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The order of the release workflow, and those of its steps that can run without GitHub. */
class ReleaseWorkflowTest {
    @TempDir
    Path work;

    private JsonNode workflow;
    private ScriptRunner runner;

    @BeforeEach
    void read() throws IOException {
        workflow = new YAMLMapper().readTree(Files.readString(Path.of(".github/workflows/release.yml")));
        runner = new ScriptRunner(work)
                .set("GITHUB_OUTPUT", work.resolve("output").toString());
    }

    @Test
    void nothingIsPublishedBeforeTheVersionsAreCheckedAndTheTestsHavePassed() {
        List<JsonNode> publishing = workflow.path("jobs")
                .valueStream()
                .filter(job -> job.path("permissions").toString().contains("write"))
                .toList();

        assertThat(publishing).isNotEmpty().allSatisfy(job -> assertThat(
                        jobsBefore(job).toList().toString())
                .contains(
                        "dev/release --check",
                        "./.github/workflows/test.yml",
                        "./.github/workflows/nightly.yml",
                        "./.github/workflows/verify.yml"));
    }

    @Test
    void eachImageIsStartedBeforeItIsPushed() {
        assertThat(workflow.at("/jobs/image/steps").toString())
                .containsSubsequence("docker build", "dev/images/operator/check", "docker push")
                .doesNotContain("\"push\":true", "--push");
    }

    @Test
    void imageOfAnOwnerWithCapitalLettersHasAValidName() throws IOException, InterruptedException {
        runner.set("GITHUB_REPOSITORY", "SomeOne/Shardwright");

        assertThat(runStep("name").code()).isZero();
        assertThat(work.resolve("output")).content().endsWith("/someone/shardwright\n");
    }

    @Test
    void failedPushOfTheChartFailsItsStep() throws IOException, InterruptedException {
        runner.program("helm", "echo 'Digest: sha256:abc'; echo 'Error: denied' >&2; exit 1");

        assertThat(runStep("charts").code()).isNotZero();
    }

    @Test
    void chartStepReportsTheDigestOrFails() throws IOException, InterruptedException {
        runner.program("helm", "echo Pushed >&2");
        assertThat(runStep("charts").code()).isNotZero();

        runner.program("helm", "echo 'Digest: sha256:abc' >&2");
        assertThat(runStep("charts").code()).isZero();
        assertThat(work.resolve("output")).hasContent("shardwright=sha256:abc\nshardwright-cluster=sha256:abc");
    }

    private Stream<JsonNode> jobsBefore(JsonNode job) {
        JsonNode needs = job.path("needs");
        return (needs.isTextual() ? Stream.of(needs) : needs.valueStream())
                .map(name -> workflow.path("jobs").path(name.asText()))
                .flatMap(earlier -> Stream.concat(Stream.of(earlier), jobsBefore(earlier)));
    }

    /** GitHub sets pipefail only if the workflow names the shell. */
    private Result runStep(String id) throws IOException, InterruptedException {
        String script = workflow.path("jobs")
                .valueStream()
                .flatMap(job -> job.path("steps").valueStream())
                .filter(step -> step.path("id").asText().equals(id))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no step has the id " + id))
                .path("run")
                .asText();
        String options = workflow.at("/defaults/run/shell").asText().equals("bash") ? "-eo pipefail" : "-e";
        return runner.run("/bin/bash", "-c", "set " + options + "\ncd '" + work + "'\n" + script);
    }
}
