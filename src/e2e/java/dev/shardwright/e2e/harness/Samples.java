package dev.shardwright.e2e.harness;

import static dev.shardwright.e2e.harness.ElasticsearchVersions.AVAILABLE;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** The files in samples/, with the newest available version of Elasticsearch and the memory that its image needs. */
public final class Samples {
    private static final Path FOLDER = Path.of("samples");

    private Samples() {}

    public static String read(String file) {
        try {
            return NodeMemory.fit(AVAILABLE.withNewest(Files.readString(FOLDER.resolve(file))));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Copies a folder of samples/, and replaces files of the same names in the target. */
    public static void copy(String folder, Path target) {
        Path source = FOLDER.resolve(folder);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = target.resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.writeString(copy, read(FOLDER.relativize(file).toString()));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
