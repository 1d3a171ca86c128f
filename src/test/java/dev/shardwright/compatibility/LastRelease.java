package dev.shardwright.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What the last release offers. The first line of the file names that release. */
public record LastRelease(Path file) {
    public static final LastRelease RECORDED =
            new LastRelease(Path.of("src/test/resources/compatibility/baseline.txt"));

    private static final String TITLE = "# Generated, see dev/releasing.md. The names of the release ";

    public String release() throws IOException {
        return Files.readAllLines(file).getFirst().substring(TITLE.length());
    }

    Offer offer() throws IOException {
        return Offer.of(Files.readAllLines(file));
    }

    void replace(String release, Offer offer) throws IOException {
        List<String> lines = Stream.concat(Stream.of(TITLE + release), offer.lines().stream())
                .toList();
        Files.write(file, lines);
    }
}
