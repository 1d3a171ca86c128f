package dev.shardwright.apiserver.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.cli.command.PluginMain;
import dev.shardwright.fakes.ExecutableFile;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The launcher for sh, among the files of its archive. Java is a script that prints its arguments. */
@Tag(SuiteShare.FULL)
class LauncherTest {
    private static final String CACHE = "cache/shardwright/plugin/1-2.aot";

    @TempDir
    Path folder;

    private Path home;

    @BeforeEach
    void unpack() throws IOException {
        home = Files.createDirectories(folder.resolve("my plugins/shardwright")).toRealPath();
        ExecutableFile.copy(Path.of("deploy/plugin/kubectl-shardwright"), home.resolve("kubectl-shardwright"));
        Files.setLastModifiedTime(
                Files.createFile(home.resolve("shardwright.jar")),
                FileTime.from(Instant.now().minusSeconds(60)));
        Files.writeString(Files.createDirectory(home.resolve("training")).resolve("build-id"), "1-2\n");
        ExecutableFile.write(home.resolve("runtime/bin/java"), """
                #!/bin/sh
                for word; do
                    case $word in -XX:AOTCacheOutput=*) echo >>trainings && : >"${word#*=}" && exit ;; esac
                done
                printf '%s:' "$SHARDWRIGHT_COMMAND"
                printf '[%s]' "$@"
                exit 3
                """);
        Files.createSymbolicLink(folder.resolve("relative"), Path.of("my plugins/shardwright/kubectl-shardwright"));
        Files.createSymbolicLink(
                folder.resolve("kubectl-shardwright"), folder.toRealPath().resolve("relative"));
    }

    @Test
    void throughLinksItFindsItsFilesAndPassesTheArgumentsAndTheExitCodeOn() {
        Kubectl run = plugin("-n", "plan", "preview", "my file.yaml", "", "*");

        assertThat(run.output())
                .startsWith("kubectl shardwright:")
                .endsWith("[-cp][" + home + "/shardwright.jar][" + PluginMain.class.getName()
                        + "][-n][plan][preview][my file.yaml][][*]");
        assertThat(run.exitCode()).isEqualTo(3);
        awaitCache();
    }

    @Test
    void theFirstRunCreatesTheCacheAndTheNextOnesUseIt() {
        assertThat(plugin("status").output()).doesNotContain("AOTCache");
        awaitCache();

        assertThat(plugin("status").output()).contains("[-XX:AOTCache=" + folder.resolve(CACHE) + "]");
        assertThat(folder.resolve("trainings")).content().hasLineCount(1);
    }

    @Test
    void withoutAPlaceForTheCacheItOnlyRuns() throws IOException {
        Files.createFile(folder.resolve("cache"));

        assertThat(plugin("status").output())
                .startsWith("kubectl shardwright:[")
                .endsWith("[status]")
                .doesNotContain("AOTCache");
    }

    @Test
    void aCopyWithoutItsFilesUsesNoneOfTheCurrentFolder() throws IOException {
        Files.move(home.resolve("shardwright.jar"), folder.resolve("shardwright.jar"));

        Kubectl run = plugin("preview");

        assertThat(run.output()).contains("needs the other files of its archive", "Link to it");
        assertThat(run.exitCode()).isOne();
    }

    private void awaitCache() {
        await().dontCatchUncaughtExceptions().until(() -> Files.exists(folder.resolve(CACHE)));
    }

    private Kubectl plugin(String... arguments) {
        List<String> command =
                new ArrayList<>(List.of(folder.resolve("kubectl-shardwright").toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder process = new ProcessBuilder(command).directory(folder.toFile());
        process.environment().put("XDG_CACHE_HOME", folder.resolve("cache").toString());
        return Kubectl.run(process);
    }
}
