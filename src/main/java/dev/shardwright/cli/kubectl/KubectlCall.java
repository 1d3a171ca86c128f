package dev.shardwright.cli.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import dev.shardwright.cli.terminal.Computer;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A run of kubectl that has begun. Several can run at the same time. */
public final class KubectlCall {
    private final Process process;
    private final Computer computer;
    private final LoginPrompts prompts;
    private final CompletableFuture<String> errors;

    KubectlCall(Process process, Computer computer) {
        this.process = process;
        this.computer = computer;
        prompts = new LoginPrompts(computer);
        StringBuilder text = new StringBuilder();
        errors = passOn(process.getErrorStream(), part -> {
                    text.append(part);
                    prompts.add(part);
                })
                .thenApply(none -> {
                    prompts.end();
                    return text.toString();
                });
    }

    /** Passes text on as it comes, and not in lines, because a question has no line end. */
    static CompletableFuture<Void> passOn(InputStream stream, Consumer<String> parts) {
        return CompletableFuture.runAsync(
                () -> {
                    char[] part = new char[8192];
                    try (Reader reader = new InputStreamReader(stream, UTF_8)) {
                        for (int length = reader.read(part); length >= 0; length = reader.read(part)) {
                            parts.accept(new String(part, 0, length));
                        }
                    } catch (IOException e) {
                        // The stream is closed when kubectl is ended.
                    }
                },
                KubectlCall::inBackground);
    }

    /** Runs work on a thread that does not keep the process alive. */
    public static void inBackground(Runnable work) {
        Thread.ofPlatform().daemon().start(work);
    }

    /** What kubectl has printed. With an error, it can still have printed a part of the result. */
    @SuppressWarnings("ArrayRecordComponent") // It is passed on, and never compared.
    public record Ending(boolean succeeded, byte[] output, String errors) {
        public String text() {
            return new String(output, UTF_8);
        }
    }

    public Ending ending() {
        byte[] output = all(process.getInputStream());
        try {
            return new Ending(process.waitFor() == 0, output, errors.join());
        } catch (InterruptedException e) {
            process.destroy();
            throw CommandFailure.interrupted();
        }
    }

    /** The output. Throws a {@link KubectlFailure} after an error, and passes warnings on. */
    public String text() {
        Ending ending = ending();
        if (!ending.succeeded()) {
            throw new KubectlFailure(ending.errors());
        }
        String warnings = prompts.end().strip();
        if (!warnings.isEmpty()) {
            computer.warn(warnings);
        }
        return ending.text();
    }

    public JsonNode json() {
        return KubectlJson.tree(text());
    }

    public List<JsonNode> items() {
        return json().path("items").valueStream().toList();
    }

    /** The items, which are resources of this kind. */
    public List<StoredResource> resources(OwnKind kind) {
        return items().stream().map(item -> StoredResource.of(kind, item)).toList();
    }

    /** The output; empty after an error, for what a command can do without. */
    public Optional<String> optionalText() {
        Ending ending = ending();
        return ending.succeeded() ? Optional.of(ending.text()) : Optional.empty();
    }

    public Optional<List<JsonNode>> optionalItems() {
        return optionalText()
                .map(text -> KubectlJson.tree(text).path("items").valueStream().toList());
    }

    /** Passes each line on as it comes, until the reader returns false or kubectl ends. */
    public void follow(Predicate<String> reader) {
        AtExit.during(
                () -> {
                    try {
                        BufferedReader lines =
                                new BufferedReader(new InputStreamReader(process.getInputStream(), UTF_8));
                        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                            if (!reader.test(line)) {
                                process.destroy();
                                return;
                            }
                        }
                        text();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                process::destroy);
    }

    private static byte[] all(InputStream stream) {
        try {
            return stream.readAllBytes();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
