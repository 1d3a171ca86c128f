package dev.shardwright.cli.terminal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A temporary folder that only the user can read. It is deleted when it is closed, and after Ctrl-C. */
public final class PrivateFolder implements AutoCloseable {
    private final Path path;
    private final AtExit exit;

    public PrivateFolder(Computer computer) {
        String parent = computer.environment().getOrDefault("TMPDIR", "");
        try {
            // The JDK gives it the mode 700.
            path = Files.createTempDirectory(
                    computer.folder().resolve(parent.isEmpty() ? System.getProperty("java.io.tmpdir") : parent),
                    "shardwright.");
        } catch (IOException e) {
            throw new CommandFailure("a temporary folder cannot be created: " + e + ". Set TMPDIR to another place", e);
        }
        exit = new AtExit(this::delete);
    }

    public Path file(String name) {
        return path.resolve(name);
    }

    public Path write(String name, String text) {
        try {
            return Files.writeString(file(name), text);
        } catch (IOException e) {
            throw new CommandFailure(file(name) + " cannot be written: " + e.getMessage(), e);
        }
    }

    private synchronized void delete() {
        if (!Files.exists(path)) {
            return;
        }
        try (Stream<Path> files = Files.list(path)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
            Files.delete(path);
        } catch (IOException e) {
            throw new CommandFailure(path + " cannot be deleted: " + e.getMessage(), e);
        }
    }

    @Override
    public void close() {
        delete();
        exit.close();
    }
}
