package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.scripts.ScriptRunner.Result;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The end-to-end tests with a ready-made image of Elasticsearch. The commands of dev/ only print their arguments. */
class ImageArchiveTest {
    @TempDir
    private Path work;

    @Test
    void onlyTheArchiveIsLoadedAndNoImageIsBuilt() throws Exception {
        Result result = start("docker.elastic.co/elasticsearch/elasticsearch:8.15.1");

        assertThat(result.code()).isZero();
        assertThat(result.messages())
                .containsExactly("up, with pause", "load " + work + "/own image.tar, with pause", "modules 8.15.1");
    }

    @Test
    void anImageWithAnotherNameIsRefusedBeforeKubernetesStarts() throws Exception {
        Result result = start("elasticsearch:8.15.1");

        assertThat(result.code()).isNotZero();
        assertThat(result.output())
                .contains("has no image docker.elastic.co/elasticsearch/elasticsearch:VERSION")
                .doesNotContain("up, with");
    }

    private Result start(String image) throws Exception {
        Files.writeString(work.resolve("manifest.json"), "[{\"RepoTags\": [\"" + image + "\"]}]");
        ScriptRunner runner = new ScriptRunner(work).set("CLUSTER", "local").set("WORK", work.toString());
        runner.script("dev/cluster", "echo \"$*, with $PRELOAD\"");
        runner.script("dev/images/build", "echo built >&2");
        return runner.runWith("target-cluster", """
                export E2E_ELASTICSEARCH_ARCHIVE="$WORK/own image.tar"
                tar -C "$WORK" -cf "$E2E_ELASTICSEARCH_ARCHIVE" manifest.json
                DEV=$WORK/dev
                cluster_for_tests
                echo "$E2E_ELASTICSEARCH_IMAGE $ELASTICSEARCH_VERSIONS"
                """);
    }
}
