package dev.shardwright.simulation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Reads the seed files in the test resources: one entry per line, with comments after a #. */
final class SeedFiles {
    private SeedFiles() {}

    /** Returns the lines of a file, without comments and empty lines. */
    static List<String> lines(String file) {
        try (InputStream in = SeedFiles.class.getResourceAsStream(file)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceAll("#.*", "").strip())
                    .filter(line -> !line.isEmpty())
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
