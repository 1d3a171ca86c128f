package dev.shardwright.cli.kubectl;

import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A kubectl that serves until it is closed, such as port-forward or proxy. */
public final class KubectlServer implements AutoCloseable {
    /** How long to wait until kubectl serves. kubectl itself has no time limit for a kubelet that does not answer. */
    private static final int SECONDS_TO_START = 30;

    /** How long to wait for the rest of the output. A program that a login has started can keep it open for ever. */
    private static final int SECONDS_TO_END = 2;

    private final Process process;
    private final AtExit exit;
    private final CompletableFuture<Optional<String>> started = new CompletableFuture<>();
    private final CompletableFuture<Void> ended;
    private final StringBuilder line = new StringBuilder();

    /**
     * Begins to read the output of a started kubectl, and ends it when this process ends.
     *
     * @param ready the start of the line with which kubectl says that it serves
     * @param prompts gets its output until it serves
     * @param otherLines gets the other lines of its output
     * @param errors gets standard error in parts, unless that is joined with the output
     */
    KubectlServer(
            Process process, String ready, LoginPrompts prompts, Consumer<String> otherLines, Consumer<String> errors) {
        this.process = process;
        CompletableFuture<?> guarded = guard();
        exit = new AtExit(this::stop);
        Consumer<String> lines = text -> {
            // The question of a login can be at the start of the same line.
            int start = text.indexOf(ready);
            if (start >= 0) {
                prompts.end();
                started.complete(Optional.of(text.substring(start + ready.length())));
            } else {
                otherLines.accept(text);
            }
        };
        CompletableFuture<Void> output = KubectlCall.passOn(process.getInputStream(), part -> {
                    prompts.add(part);
                    split(part, lines);
                })
                .whenComplete((none, failure) -> {
                    split(line.isEmpty() ? "" : "\n", lines);
                    prompts.end();
                    started.complete(Optional.empty());
                });
        ended = CompletableFuture.allOf(output, KubectlCall.passOn(process.getErrorStream(), errors), guarded);
    }

    private void split(String part, Consumer<String> lines) {
        line.append(part);
        for (int end = line.indexOf("\n"); end >= 0; end = line.indexOf("\n")) {
            lines.accept(line.substring(0, end));
            line.delete(0, end + 1);
        }
    }

    /**
     * Starts a shell that ends kubectl if this process is killed, when no code of it can run. The shell then reads the
     * end of its input. The result is complete when both have ended.
     */
    private CompletableFuture<?> guard() {
        try {
            Process shell =
                    new ProcessBuilder("/bin/sh", "-c", "read -r _; kill \"$0\"", Long.toString(process.pid())).start();
            // Another process could get the number of a kubectl that has ended.
            return process.onExit().thenCompose(gone -> shell.destroyForcibly().onExit());
        } catch (IOException e) {
            stop();
            throw new CommandFailure("sh cannot be started: " + e.getMessage(), e);
        }
    }

    /** The rest of the line with which kubectl says that it serves; empty if it has failed. */
    public Optional<String> awaitStart() {
        return started.completeOnTimeout(Optional.empty(), SECONDS_TO_START, TimeUnit.SECONDS)
                .join();
    }

    public boolean runs() {
        return process.isAlive();
    }

    /** Returns whether kubectl has ended without an error. */
    public boolean awaitEnd() {
        try {
            boolean succeeded = process.waitFor() == 0;
            awaitOutput();
            return succeeded;
        } catch (InterruptedException e) {
            throw CommandFailure.interrupted();
        }
    }

    private void awaitOutput() {
        ended.completeOnTimeout(null, SECONDS_TO_END, TimeUnit.SECONDS).join();
    }

    /** Also ends a login that still waits, and a kubectl that a wrapper has started. */
    private void stop() {
        if (process.isAlive()) {
            process.descendants().forEach(ProcessHandle::destroy);
            // Process.destroy would also close the output, while it is read.
            process.toHandle().destroy();
        }
    }

    @Override
    public void close() {
        stop();
        awaitOutput();
        exit.close();
    }
}
