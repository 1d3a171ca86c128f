package dev.shardwright.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RootCommandTest {
    @ParameterizedTest
    @ValueSource(strings = {"plna", "Plan", "pla", "--daily", "", "plna plan --help", "plna --help"})
    void misspelledCommandIsRefused(String line) {
        String[] words = line.split(" ", -1);

        CommandRun run = CommandRun.of(words);

        assertThat(run.errors())
                .contains("unknown command '" + words[0] + "'", "--help")
                .hasLineCount(1);
        assertThat(run.output()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(2);
    }

    @Test
    void versionNamesTheReleaseAndTheCommit() {
        CommandRun run = CommandRun.of("--version");

        assertThat(run.output()).matches("Shardwright \\d+\\.\\d+\\.\\d+\\S*, commit [\\w-]+\\R");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void helpListsTheCommands() {
        CommandRun run = CommandRun.of("--help");

        assertThat(run.output()).contains("  plan ", "  convert ");
        assertThat(run.exitCode()).isZero();
    }

    @Test
    void wordWithAnAtSignIsNotReadAsAFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("options"), "--help");

        assertThat(CommandRun.of("plan", "@" + file).errors()).startsWith("plan: unknown option @");
    }
}
