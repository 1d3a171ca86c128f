package dev.shardwright.compatibility;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;

/** The list of what each release offers. A release has only its differences from the one before, so the file only grows. */
public record Releases(Path file) {
    public static final Releases RECORDED = new Releases(Path.of("src/test/resources/compatibility/releases.txt"));

    /** Oldest first. */
    public List<String> names() throws IOException {
        return List.copyOf(read().keySet());
    }

    Offer offer(String release) throws IOException {
        return Offer.of(read().get(release).values());
    }

    void add(String release, Offer offer) throws IOException {
        SequencedMap<String, Map<String, String>> releases = read();
        if (releases.containsKey(release)) {
            throw new IllegalArgumentException(file + " already has " + release + ", and a release never changes");
        }
        Map<String, String> before = linesOfLast(releases);
        StringBuilder section = new StringBuilder("\n[" + release + "]\n");
        for (String line : offer.lines()) {
            if (!line.equals(before.remove(name(line)))) {
                section.append(line).append('\n');
            }
        }
        before.keySet().forEach(gone -> section.append('-').append(gone).append('\n'));
        Files.writeString(file, section, StandardOpenOption.APPEND);
    }

    /** Returns all lines of each release, by their names. */
    private SequencedMap<String, Map<String, String>> read() throws IOException {
        SequencedMap<String, Map<String, String>> releases = new LinkedHashMap<>();
        for (String line : Files.readAllLines(file)) {
            if (line.startsWith("[")) {
                releases.put(line.substring(1, line.indexOf(']')), linesOfLast(releases));
            } else if (line.startsWith("-")) {
                releases.lastEntry().getValue().remove(line.substring(1));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                releases.lastEntry().getValue().put(name(line), line);
            }
        }
        return releases;
    }

    private static Map<String, String> linesOfLast(SequencedMap<String, Map<String, String>> releases) {
        return new TreeMap<>(
                releases.isEmpty() ? Map.of() : releases.lastEntry().getValue());
    }

    private static String name(String line) {
        return line.split(":", 2)[0];
    }
}
