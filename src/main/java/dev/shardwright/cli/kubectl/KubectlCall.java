package dev.shardwright.cli.kubectl;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.cli.terminal.AtExit;
import dev.shardwright.cli.terminal.CommandFailure;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** A run of kubectl that has begun. Several can run at the same time. */
public final class KubectlCall {
    private final Process process;
    private final CompletableFuture<byte[]> errors;
    private final Consumer<String> warnings;

    KubectlCall(Process process, Consumer<String> warnings) {
        this.process = process;
        this.warnings = warnings;
        errors = CompletableFuture.supplyAsync(() -> all(process.getErrorStream()), KubectlCall::inBackground);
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
            return new Ending(process.waitFor() == 0, output, new String(errors.join(), UTF_8));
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
        if (!ending.errors().isBlank()) {
            warnings.accept(ending.errors().strip());
        }
        return ending.text();
    }

    public JsonNode json() {
        return KubectlJson.tree(text());
    }

    public List<JsonNode> items() {
        return json().path("items").valueStream().toList();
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
