package dev.shardwright.apiserver.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code version} reads the Lease of the operator. */
class VersionCommandTest {
    private static final String BUILD = "pod-1: Shardwright 7.8.9, commit abc";

    @TempDir
    private Path folder;

    private PluginUser user;

    @BeforeEach
    void newNamespace() {
        user = new PluginUser(folder);
        user.withOwnLeasesOnly();
    }

    @Test
    void itShowsBothVersions() {
        user.operatorSeenAt(Instant.now(), "pod-1", BUILD);

        Kubectl version = user.run("version");

        assertThat(version.output())
                .containsPattern("^Plugin: +Shardwright \\d+[.]\\d+\\S+, commit \\S+\n")
                .endsWith("Operator: Shardwright 7.8.9, commit abc, in namespace " + user.namespace() + "\n");
        assertThat(version.exitCode()).isZero();
    }

    @Test
    void aUserWhoMayNotLookIsNotToldThatThereIsNoOperator() {
        user.withoutLeases();

        Kubectl version = user.run("version");

        assertThat(version.output()).contains("Operator: not known, because").doesNotContain("no operator", "get pods");
        assertThat(version.exitCode()).isZero();
    }

    @Test
    void withoutARunningOperatorItFails() {
        assertThat(user.run("version").output()).contains("Plugin:", "no operator was found");
        assertThat(user.run("version", "--client").exitCode()).isZero();

        user.operatorSeenAt(Instant.now().minus(Duration.ofDays(4)), "pod-1", BUILD);
        Kubectl version = user.run("version");
        assertThat(version.output()).contains("has not run for 4 days", "kubectl get pods -A -l");
        assertThat(version.exitCode()).isOne();
    }
}
