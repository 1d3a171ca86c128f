package dev.shardwright.cluster.resources.pod;

import static dev.shardwright.cluster.resources.RenderedPod.container;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.cluster.resources.RenderedPod;
import dev.shardwright.cluster.resources.ScriptInFolder;
import dev.shardwright.fakes.ExecutableFile;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node of version 7 does not start with keys for a repository plugin that it does not have. */
class KeystoreCheckTest {
    private static Optional<Container> check(String version, String poolFields, String clusterFields) {
        return RenderedPod.of(version, poolFields, clusterFields, OptionalInt.of(1))
                .initContainer("check-keystore");
    }

    @ParameterizedTest
    @CsvSource({"7.17.0, true", "7.17.29, true", "8.0.0, false", "8.19.21, false", "9.5.3, false"})
    void onlyVersion7NeedsTheCheck(String version, boolean needed) {
        assertThat(check(version, "", "").isPresent()).isEqualTo(needed);
    }

    @Test
    void podWithoutSecureSettingsHasNoCheck() {
        assertThat(RenderedPod.of("7.17.29", "").initContainer("check-keystore"))
                .isEmpty();
    }

    @Test
    void checkSeesThePluginsThatElasticsearchWillSee() {
        assertThat(check("7.17.29", "", "plugins: [analysis-icu]").orElseThrow().getVolumeMounts())
                .extracting(VolumeMount::getMountPath)
                .contains("/usr/share/elasticsearch/plugins");
        String own = container("image: 'mine:7.17.29',"
                + " volumeMounts: [{name: s3, mountPath: /usr/share/elasticsearch/plugins/repository-s3}]");
        Container check = check("7.17.29", own, "").orElseThrow();
        assertThat(check.getImage()).isEqualTo("mine:7.17.29");
        assertThat(check.getVolumeMounts()).extracting(VolumeMount::getName).contains("s3");
    }

    /** No init container can see these plugins, and the node would lose the keys that it has today. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "command: [sh, -c, 'elasticsearch-plugin install -b repository-s3; exec elasticsearch']",
                "volumeMounts: [{name: p, mountPath: /usr/share/elasticsearch/config/elasticsearch-plugins.yml}]"
            })
    void containerThatInstallsPluginsItselfKeepsAllKeys(String fields) {
        assertThat(check("7.17.29", container(fields), "")).isEmpty();
    }

    @Nested
    @EnabledOnOs(value = OS.LINUX, disabledReason = "the scripts of the pods need the tools of Linux")
    class Script {
        private static final List<String> ENTRIES = List.of(
                "azure.client.r.key", "gcs.client.r.credentials_file", "keystore.seed", "s3.client.r.access_key");

        @TempDir
        private Path root;

        private ScriptInFolder script;
        private Path keystore;

        /** The keystore of the fake tool has one name in each line. */
        @BeforeEach
        void layOut() throws IOException {
            script = new ScriptInFolder(root, "check-keystore.sh");
            keystore = script.write("mnt/shardwright/config/elasticsearch.keystore", String.join("\n", ENTRIES) + "\n");
            ExecutableFile.write(root.resolve("usr/share/elasticsearch/bin/elasticsearch-keystore"), """
                    #!/usr/bin/env bash
                    set -e
                    file=$ES_PATH_CONF/elasticsearch.keystore
                    if [ "$1" = list ]; then exec cat "$file"; fi
                    [ "$1" = remove ]
                    shift
                    for name in "$@"; do grep -qxF "$name" "$file"; sed -i "/^$name\\$/d" "$file"; done
                    """);
        }

        @ParameterizedTest
        @ValueSource(strings = {"s3", "gcs", "azure"})
        void onlyKeysOfInstalledPluginsStay(String type) throws Exception {
            script.write(
                    "usr/share/elasticsearch/plugins/any-name/plugin-descriptor.properties",
                    "# name=repository-s3\nname=repository-" + type + "\n");
            assertThat(script.run()).isZero();
            assertThat(script.run()).as("a second run in the same pod").isZero();
            assertThat(Files.readAllLines(keystore))
                    .hasSize(2)
                    .contains("keystore.seed")
                    .anyMatch(entry -> entry.startsWith(type + ".client."));
        }

        @Test
        void logNamesTheEntryAndThePlugin() throws Exception {
            assertThat(script.run()).isZero();
            assertThat(keystore).hasContent("keystore.seed");
            assertThat(script.output()).contains("s3.client.r.access_key", "repository-s3", "spec.plugins");
        }

        @Test
        void podWithoutAKeystoreGetsNone() throws Exception {
            Files.delete(keystore);
            assertThat(script.run()).isZero();
            assertThat(keystore).doesNotExist();
        }
    }
}
