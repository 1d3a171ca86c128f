package dev.shardwright.e2e.harness.takeover;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.e2e.harness.Console;
import dev.shardwright.e2e.harness.TestNamespace;
import dev.shardwright.operator.Main;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the command takeover in a process of its own, as a user does. */
public record TakeoverProcess(TestNamespace namespace, List<String> usual) {
    /** The name of the program in printed commands. */
    private static final String PROGRAM = "shardwright";

    public TakeoverProcess(TestNamespace namespace, String... usual) {
        this(namespace, List.of(usual));
    }

    public record Result(int exitCode, String output, double seconds) {}

    public Result run(String... options) {
        return run(Optional.empty(), options);
    }

    public Result succeed(String... options) {
        return succeeded(run(options));
    }

    /** Runs the printed command that contains this text in a shell, as it is. It must succeed. */
    public Result paste(Result printed, String text) {
        List<String> commands = printed.output()
                .lines()
                .filter(line -> line.startsWith("  ") && line.contains(text))
                .toList();
        assertThat(commands)
                .as("commands with " + text + " in " + printed.output())
                .hasSize(1);
        String function =
                PROGRAM + "() { " + program().stream().map(Remedies::quoted).collect(joining(" ")) + " \"$@\"; }\n";
        return succeeded(execute(List.of("bash", "-ec", function + commands.getFirst()), Optional.empty()));
    }

    private static Result succeeded(Result result) {
        assertThat(result.exitCode()).as(result.output()).isZero();
        assertThat(result.output()).as("logs of libraries").doesNotContain("WARNING", "ERROR");
        return result;
    }

    /** Kills it as soon as it has printed this text. */
    public void killAt(String text) {
        assertThat(run(Optional.of(text)).output()).contains(text);
    }

    private static List<String> program() {
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx256m",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                System.getProperty("java.class.path"),
                Main.class.getName());
    }

    private Result run(Optional<String> fatal, String... options) {
        List<String> command = new ArrayList<>(program());
        command.addAll(List.of("takeover", "--namespace", namespace.name(), "--timeout", "6"));
        Optional.ofNullable(System.getProperty("kubeconfig"))
                .ifPresent(file -> command.addAll(List.of("--kubeconfig", file)));
        command.addAll(usual);
        command.addAll(List.of(options));
        return execute(command, fatal);
    }

    private Result execute(List<String> command, Optional<String> fatal) {
        Instant began = Instant.now();
        try {
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.environment().put("SHARDWRIGHT_COMMAND", PROGRAM);
            Process process = builder.start();
            StringBuilder output = new StringBuilder();
            try (BufferedReader lines = process.inputReader(UTF_8)) {
                for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                    Console.print("  takeover in " + namespace.name() + ": " + line);
                    output.append(line).append('\n');
                    if (fatal.filter(line::contains).isPresent()) {
                        process.destroyForcibly();
                        break;
                    }
                }
                int exitCode = process.waitFor();
                return new Result(
                        exitCode,
                        output.toString(),
                        Duration.between(began, Instant.now()).toMillis() / 1000.0);
            } finally {
                process.destroyForcibly();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }
}
