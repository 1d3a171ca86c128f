package dev.shardwright.apiserver.plugin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.apiserver.Kubectl;
import dev.shardwright.cli.command.RootCommand;
import dev.shardwright.cli.terminal.Computer;
import dev.shardwright.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;

/** Runs {@code kubectl shardwright} in this JVM, with the arguments, variables, folder and input that its process would have. */
public final class PluginRun {
    private PluginRun() {}

    public static Kubectl of(ProcessBuilder command) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        return new Kubectl(exitCode(command, output), output.toString(UTF_8));
    }

    /** @param output gets standard output and standard error */
    public static int exitCode(ProcessBuilder command, OutputStream output) {
        PrintStream both = new PrintStream(output, true, UTF_8);
        return exitCode(command, both, both);
    }

    static int exitCode(ProcessBuilder command, PrintStream out, PrintStream err) {
        List<String> line = command.command();
        assertThat(line.get(1)).isEqualTo("shardwright");
        File input = command.redirectInput().file();
        try (InputStream in = input == null ? InputStream.nullInputStream() : Files.newInputStream(input.toPath())) {
            return RootCommand.runPlugin(
                    line.subList(2, line.size()),
                    new Computer(
                            new Terminal(in, out, err),
                            command.environment(),
                            command.directory().toPath(),
                            false,
                            false,
                            time -> sleep(command, time)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** A script with the name sleep in the folder runs in place of each wait. */
    private static void sleep(ProcessBuilder command, Duration time) {
        Path script = command.directory().toPath().resolve("sleep");
        if (Files.exists(script)) {
            ProcessBuilder standIn = new ProcessBuilder(script.toString()).directory(command.directory());
            standIn.environment().putAll(command.environment());
            Kubectl.run(standIn);
        } else {
            Computer.sleepFor(time);
        }
    }
}
