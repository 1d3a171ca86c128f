package dev.shardwright.cluster.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.resources.pod.PodFiles.PodScript;
import dev.shardwright.fakes.ExecutableFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs the real script with its absolute paths in a temporary folder, and a fake elasticsearch-plugin tool. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the scripts of the pods need the tools of Linux")
class InstallPluginsScriptTest {
    @TempDir
    private Path root;

    private Path plugins;
    private Path config;

    @BeforeEach
    void create() throws IOException {
        plugins = Files.createDirectories(root.resolve("usr/share/elasticsearch/plugins"));
        config = Files.createDirectories(root.resolve("mnt/shardwright/config"));
        Files.createDirectories(root.resolve("dev"));
        Files.createDirectories(plugins.resolve("of-the-image"));
        Files.writeString(config.resolve(".plugins-of-the-image"), "of-the-image\n");
        tool("mkdir \"$home/plugins/$3\" \"$ES_PATH_CONF/$3\"; echo x >\"$ES_PATH_CONF/$3/a.yml\"");
    }

    @Test
    void installsEachPluginWithItsConfiguration() throws Exception {
        assertThat(run("analysis-icu", "of-the-image", "ingest-x")).isZero();
        assertThat(plugins.toFile().list()).containsExactlyInAnyOrder("analysis-icu", "of-the-image", "ingest-x");
        assertThat(config.resolve("analysis-icu/a.yml")).hasContent("x");
    }

    /** The kubelet starts it again in the same pod. */
    @Test
    void runThatStoppedHalfwayIsRepeated() throws Exception {
        Files.createDirectories(plugins.resolve(".installing-123/x"));
        Files.createDirectories(plugins.resolve("analysis-icu"));
        assertThat(run("analysis-icu")).isZero();
        assertThat(plugins.toFile().list()).containsExactlyInAnyOrder("analysis-icu", "of-the-image");
    }

    @Test
    void failureNamesThePluginAndTheCause() throws Exception {
        tool("""
                echo '-> Installing analysis-icuu'
                echo '-> Rolled back analysis-icuu'
                echo 'Non-option arguments:'
                echo 'ERROR: Unknown plugin analysis-icuu, did you mean [analysis-icu]?, with exit code 64'
                exit 64""");
        assertThat(run("analysis-icuu")).isEqualTo(1);
        assertThat(message())
                .startsWith("plugin analysis-icuu could not be installed: ERROR: Unknown plugin analysis-icuu, did you"
                        + " mean [analysis-icu]?");
    }

    @Test
    void failureWithoutInternetAccessNamesASolution() throws Exception {
        tool("""
                echo '-> Installing analysis-icu'
                echo 'java.net.UnknownHostException: artifacts.elastic.co'
                printf '\\tat java.base/sun.nio.ch.NioSocketImpl.connect(NioSocketImpl.java:569)\\n'
                exit 74""");
        assertThat(run("analysis-icu")).isEqualTo(1);
        assertThat(message())
                .contains("analysis-icu could not be installed: java.net.UnknownHostException: artifacts.elastic.co.")
                .contains("use the URL of a ZIP file")
                .doesNotContain("NioSocketImpl");
    }

    @Test
    void passwordInAUrlIsNotInTheMessage() throws Exception {
        tool("echo \"ERROR: no $3\"; exit 1");
        assertThat(run("https://jane:open-sesame@repo.example/x.zip")).isEqualTo(1);
        assertThat(message()).contains("https://repo.example/x.zip").doesNotContain("open-sesame");
    }

    private void tool(String body) throws IOException {
        Path tool = root.resolve("usr/share/elasticsearch/bin/elasticsearch-plugin");
        ExecutableFile.write(
                tool, "#!/usr/bin/env bash\nset -e\nhome=" + root + "/usr/share/elasticsearch\n" + body + "\n");
    }

    private String message() throws IOException {
        return Files.readString(root.resolve("dev/termination-log"));
    }

    private int run(String... arguments) throws Exception {
        String text = PodScript.read("install-plugins.sh");
        for (String path : List.of("/usr/share/elasticsearch", "/mnt/shardwright", "/dev/termination-log")) {
            text = text.replace(path, root + path);
        }
        List<String> command = new ArrayList<>(
                List.of("bash", Files.writeString(root.resolve("script"), text).toString()));
        command.addAll(List.of(arguments));
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(root.resolve("output").toFile())
                .start()
                .waitFor();
    }
}
