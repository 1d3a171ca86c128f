package dev.shardwright.cluster.actions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.fakes.ExecutableFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the real script with its absolute paths in a temporary folder, and a fake tool that records its input. */
@EnabledOnOs(value = OS.LINUX, disabledReason = "the scripts of the pods need the tools of Linux")
class KeystoreScriptTest {
    private static final String SECRET = "s3cret-value";

    @TempDir
    private Path root;

    private Path config;
    private Path keystore;
    private String script;

    @BeforeEach
    void layOut() throws IOException {
        config = Files.createDirectories(root.resolve("usr/share/elasticsearch/config"));
        keystore = Files.writeString(config.resolve("elasticsearch.keystore"), "before");
        Files.createDirectories(root.resolve("tmp"));
        tool("""
                file=$ES_PATH_CONF/elasticsearch.keystore
                : >"$file"
                if [ "$1" = create ]; then exit; fi
                [ "$1 $2" = "add-file --force" ] || exit 64
                shift 2
                while [ $# -gt 0 ]; do echo "$1=$(cat "$2")" >>"$file"; shift 2; done
                """);
        try (InputStream original =
                SecureSettingsLoader.class.getResourceAsStream("/dev/shardwright/pod/keystore.sh")) {
            script = new String(original.readAllBytes(), UTF_8)
                    .replace("/usr/share/elasticsearch", root + "/usr/share/elasticsearch");
        }
    }

    @Test
    void keystoreIsRecreatedWithExactlyTheGivenEntries() throws Exception {
        assertThat(run("uid", "100", entry("a.b", SECRET) + entry("c.d", "two\nlines") + "end\n"))
                .isZero();
        assertThat(keystore).hasContent("a.b=" + SECRET + "\nc.d=two\nlines\n");
        assertThat(output()).doesNotContain(SECRET);
        assertThat(leftovers()).isEmpty();
        assertThat(run("uid", "101", "end\n")).isZero();
        assertThat(keystore).as("the last entry was removed").isEmptyFile();
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a.b czNjcmV0LXZhbHVl\n", "a.b czNjcmV0LXZhbHVl\nen"})
    void incompleteInputIsNotUsed(String input) throws Exception {
        assertThat(run("uid", "100", input)).isNotZero();
        assertUnchanged();
    }

    /** The node would not start again. */
    @ParameterizedTest
    @ValueSource(strings = {"s3", "gcs", "azure"})
    void version7GetsKeysOfARepositoryOnlyWithItsPlugin(String type) throws Exception {
        String input = entry(type + ".client.r.key", "k") + entry("a.b", "c") + "end\n";
        String all = type + ".client.r.key=k\na.b=c\n";
        Path lib = Files.createDirectories(config.resolveSibling("lib"));
        Path server = Files.createFile(lib.resolve("elasticsearch-8.19.21.jar"));
        assertThat(run("uid", "100", input)).isZero();
        assertThat(keystore).hasContent(all);

        Files.move(server, lib.resolve("elasticsearch-7.17.29.jar"));
        assertThat(run("uid", "100", input)).isZero();
        assertThat(keystore).hasContent("a.b=c\n");

        Path plugin = Files.createDirectories(config.resolveSibling("plugins/any-name"));
        Files.writeString(plugin.resolve("plugin-descriptor.properties"), "name=repository-" + type + "\n");
        assertThat(run("uid", "100", input)).isZero();
        assertThat(keystore).hasContent(all);
    }

    @Test
    void invalidBase64IsNotUsed() throws Exception {
        assertThat(run("uid", "100", "a.b !!!\nend\n")).isNotZero();
        assertUnchanged();
    }

    @Test
    void anotherPodIsLeftAlone() throws Exception {
        assertThat(run("uid-of-the-pod-before", "100", "end\n")).isNotZero();
        assertUnchanged();
    }

    /** Two operators can run at the same time for a moment. The older change must not overwrite the newer one. */
    @Test
    void olderChangeDoesNotOverwriteANewerOne() throws Exception {
        assertThat(run("uid", "100", entry("a.b", "new") + "end\n")).isZero();
        assertThat(run("uid", "99", entry("a.b", "old") + "end\n")).isNotZero();
        assertThat(keystore).hasContent("a.b=new\n");
        assertThat(run("uid", "100", entry("a.b", "new") + "end\n"))
                .as("the same change can be repeated")
                .isZero();
    }

    @ParameterizedTest
    @ValueSource(strings = {"exit 1", "touch $ES_PATH_CONF/elasticsearch.keystore; exit 65"})
    void failingToolLeavesTheKeystoreUnchanged(String body) throws Exception {
        tool(body);
        assertThat(run("uid", "100", entry("a.b", SECRET) + "end\n")).isNotZero();
        assertUnchanged();
        assertThat(output()).doesNotContain(SECRET);
    }

    private void assertUnchanged() throws IOException {
        assertThat(keystore).hasContent("before");
        assertThat(leftovers()).isEmpty();
    }

    private String[] leftovers() {
        return root.resolve("tmp").toFile().list();
    }

    private static String entry(String name, String value) {
        return name + " " + Base64.getEncoder().encodeToString(value.getBytes(UTF_8)) + "\n";
    }

    private void tool(String body) throws IOException {
        Path tool = root.resolve("usr/share/elasticsearch/bin/elasticsearch-keystore");
        ExecutableFile.write(tool, "#!/usr/bin/env bash\n" + body + "\n");
    }

    private String output() throws IOException {
        return Files.readString(root.resolve("output"));
    }

    /** Runs the script as the operator does, except that the input stream is closed at its end. */
    private int run(String pod, String at, String input) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("bash", "-c", script, "keystore", pod, at);
        builder.environment().put("POD_UID", "uid");
        builder.environment().put("TMPDIR", root.resolve("tmp").toString());
        builder.redirectErrorStream(true)
                .redirectOutput(root.resolve("output").toFile())
                .redirectInput(Files.writeString(root.resolve("input"), input).toFile());
        return builder.start().waitFor();
    }
}
