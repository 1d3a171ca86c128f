package dev.shardwright.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;

/** The files that commands read from the jar. */
public final class BundledFile {
    private BundledFile() {}

    public static Optional<byte[]> find(String name) {
        try (InputStream file = BundledFile.class.getResourceAsStream("/dev/shardwright/command-line/" + name)) {
            return file == null ? Optional.empty() : Optional.of(file.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static String text(String name) {
        return new String(find(name).orElseThrow(), UTF_8);
    }
}
