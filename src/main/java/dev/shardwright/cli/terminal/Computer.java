package dev.shardwright.cli.terminal;

import java.io.File;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The surroundings of a command. Tests pass their own, and so run a command without a new process.
 *
 * @param folder the current folder
 * @param hasKeyboard whether standard input is a terminal
 * @param hasScreen whether standard output is a terminal
 * @param sleep waits between two polls
 */
public record Computer(
        Terminal terminal,
        Map<String, String> environment,
        Path folder,
        boolean hasKeyboard,
        boolean hasScreen,
        Consumer<Duration> sleep) {

    /**
     * Returns the surroundings of this process. Java cannot ask whether one stream is a terminal, so the launcher says
     * it in the property shardwright.terminals.
     */
    @SuppressWarnings("SystemConsoleNull") // It is null without a terminal in Java 21, and again since 25.
    public static Computer ofProcess(Terminal terminal) {
        String terminals = System.getProperty("shardwright.terminals");
        boolean hasBoth = terminals == null && System.console() != null;
        return new Computer(
                terminal,
                System.getenv(),
                Path.of("").toAbsolutePath(),
                terminals == null ? hasBoth : terminals.contains("in"),
                terminals == null ? hasBoth : terminals.contains("out"),
                Computer::sleepFor);
    }

    public static void sleepFor(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            throw CommandFailure.interrupted();
        }
    }

    /** Prepares a program of the PATH. */
    public ProcessBuilder program(String name, List<String> arguments) {
        List<String> line = new ArrayList<>(List.of(
                find(name).orElseThrow(() -> new CommandFailure("there is no program " + name + " in your PATH"))));
        line.addAll(arguments);
        ProcessBuilder process = new ProcessBuilder(line).directory(folder.toFile());
        process.environment().clear();
        process.environment().putAll(environment);
        return process;
    }

    /**
     * Returns the path of a program in the PATH. It never looks in the current folder, which can be the checkout of a
     * pull request.
     */
    public Optional<String> find(String name) {
        for (String place : environment.getOrDefault("PATH", "").split(File.pathSeparator, -1)) {
            File file = new File(place, name);
            if (!place.isEmpty() && file.isAbsolute() && file.isFile() && file.canExecute()) {
                return Optional.of(file.getPath());
            }
        }
        return Optional.empty();
    }

    /** Prints a line of the result. */
    public void print(String line) {
        terminal.out().print(line + "\n");
    }

    /** Prints a line that is no part of the result. */
    public void warn(String line) {
        terminal.err().print(line + "\n");
    }
}
