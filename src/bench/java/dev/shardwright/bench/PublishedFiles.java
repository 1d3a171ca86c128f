package dev.shardwright.bench;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** The files in the repository that show the figures. */
final class PublishedFiles {
    /** The source of all published figures. */
    static final Path FIGURES = Path.of("docs", "bench.json");

    static final Path README = Path.of("README.md");
    static final Path PAGE = Path.of("docs", "performance.md");
    static final Path FURTHER_FIGURES = Path.of("dev", "benchmark.md");

    private PublishedFiles() {}

    /** The expected content of each file that shows the figures. */
    static Map<Path, String> of(Report report) {
        try {
            return Map.of(
                    README, Table.into(Files.readString(README), Table.most(report)),
                    PAGE, Table.into(Files.readString(PAGE), Table.forUsers(report)),
                    FURTHER_FIGURES, Table.into(Files.readString(FURTHER_FIGURES), Table.forDevelopers(report)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static void write(Report report) {
        of(report).forEach((file, content) -> {
            try {
                Files.writeString(file, content);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
