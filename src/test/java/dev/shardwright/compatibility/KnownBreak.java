package dev.shardwright.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Something that a release offered and that cannot be given back. A line of exceptions.txt: {@code lost -> replacement}.
 *
 * @param lost as {@link Offer#lostIn} reports it
 * @param replacement another word of the same name, the path of another field, or "nothing"
 */
record KnownBreak(String lost, String replacement) {
    private static final String NOTHING = "nothing";

    static List<KnownBreak> of(Path release) throws IOException {
        Path file = release.resolve("exceptions.txt");
        return !Files.exists(file)
                ? List.of()
                : Files.readAllLines(file).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .map(line -> line.split(" -> ", 2))
                        .map(parts -> new KnownBreak(parts[0], parts[1]))
                        .toList();
    }

    boolean isReplacedIn(Offer offer) {
        return replacement.equals(NOTHING)
                || offer.schemas().has(replacement)
                || offer.names().words(lost.replaceFirst(":.*", "")).contains(replacement);
    }

    /** The two cells that the documentation must have. */
    String cells() {
        return "| " + cell(lost) + " | " + (replacement.equals(NOTHING) ? NOTHING : cell(replacement)) + " |";
    }

    private static String cell(String text) {
        return "`" + text.replaceFirst("^.*: |^\\w+/\\w+\\.", "") + "`";
    }
}
