package dev.shardwright.scripts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** dev/elasticsearch, with a stand-in for the distribution. */
class ElasticsearchScriptTest {
    @TempDir
    Path work;

    private ScriptRunner scripts;
    private Path home;
    private Path folder;

    @BeforeEach
    void createDistribution() throws IOException {
        scripts = new ScriptRunner(work);
        home = work.resolve("home");
        folder = work.resolve("node");
        scripts.script(
                "home/bin/elasticsearch",
                "echo \"$$ $(id -u) $*\" >started.new; mv started.new started; exec sleep 600");
        scripts.script("home/config/jvm.options", "");
        for (Path open : List.of(work, home, home.resolve("bin"), home.resolve("bin/elasticsearch"))) {
            Files.setPosixFilePermissions(open, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theNodeEndsWithTheInputOrWithTheScript(boolean isKilled) throws Exception {
        Process script = new ProcessBuilder("dev/elasticsearch", "run", home.toString(), folder.toString()).start();
        await().atMost(Duration.ofMinutes(2)).until(() -> Files.exists(folder.resolve("started")));
        List<String> words =
                List.of(Files.readString(folder.resolve("started")).strip().split(" ", -1));
        ProcessHandle node = ProcessHandle.of(Long.parseLong(words.getFirst())).orElseThrow();
        assertThat(words.get(1)).as("its user").isNotEqualTo("0");
        assertThat(words).contains("-Enetwork.host=127.0.0.1", "-Expack.security.enabled=true");

        if (isKilled) {
            script.toHandle().destroyForcibly();
        } else {
            script.getOutputStream().close();
        }

        script.waitFor();
        script.getOutputStream().close();
        // A process that has ended has no command, also before its parent has noticed.
        await().atMost(Duration.ofMinutes(2)).until(() -> node.info().command().isEmpty());
        assertThat(Files.exists(folder)).isEqualTo(isKilled);
    }

    @Test
    void aFolderWithDataIsLeftAlone() throws Exception {
        Path data = Files.createDirectories(folder.resolve("data"));

        assertThat(scripts.run("dev/elasticsearch", "run", home.toString(), folder.toString())
                        .output())
                .contains("Name a new folder");
        assertThat(data).exists();
    }

    @Test
    void theVariableSelectsADistribution() throws Exception {
        assertThat(scripts.set("TEST_ELASTICSEARCH_HOME", home.toString())
                        .run("dev/elasticsearch", "home")
                        .messages())
                .containsExactly(home.toRealPath().toString());
        assertThat(scripts.set("TEST_ELASTICSEARCH_HOME", work.toString())
                        .run("dev/elasticsearch", "home")
                        .output())
                .contains("has no bin/elasticsearch");
    }
}
