package dev.shardwright.fakes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Writes the scripts that a test runs as programs. A child process does the writing: Linux does not run a file that is
 * open for writing ("Text file busy"), and each process that another test starts holds the open files of this JVM for a
 * moment.
 */
public final class ExecutableFile {
    private ExecutableFile() {}

    /** Creates or replaces the file, and creates its folder. */
    public static Path write(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Process writer = new ProcessBuilder("/bin/sh", "-c", "cat >\"$0\" && chmod 755 \"$0\"", file.toString())
                .redirectErrorStream(true)
                .start();
        try (OutputStream input = writer.getOutputStream()) {
            input.write(text.getBytes(UTF_8));
        }
        String errors = new String(writer.getInputStream().readAllBytes(), UTF_8);
        assertThat(writer.onExit().join().exitValue()).as(errors).isZero();
        return file;
    }

    public static Path copy(Path script, Path file) throws IOException {
        return write(file, Files.readString(script));
    }
}
