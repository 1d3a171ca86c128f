package dev.shardwright.cli.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.util.List;

/** Runs a command of the jar in this process. */
public record CommandRun(int exitCode, String output, String errors) {
    public static CommandRun of(String... arguments) {
        return withInput(InputStream.nullInputStream(), arguments);
    }

    public static CommandRun withInput(InputStream in, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        int exitCode = RootCommand.run(
                List.of(arguments),
                new Terminal(in, new PrintStream(out, true, UTF_8), new PrintStream(err, true, UTF_8)));
        return new CommandRun(exitCode, out.toString(UTF_8), err.toString(UTF_8));
    }
}
