package dev.shardwright.server;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The Elasticsearch of this run, which dev/elasticsearch chooses and builds. */
public final class Distribution {
    static final String SCRIPT =
            Path.of("dev", "elasticsearch").toAbsolutePath().toString();

    private static Path home;

    private Distribution() {}

    /** Whether it has this module or plugin. No server is started for the answer. */
    public static boolean hasModule(String name) {
        return Stream.of("modules", "plugins")
                .anyMatch(folder -> Files.isDirectory(home().resolve(folder).resolve(name)));
    }

    static synchronized Path home() {
        if (home == null) {
            home = find();
        }
        return home;
    }

    private static Path find() {
        try {
            Process script =
                    new ProcessBuilder(SCRIPT, "home").redirectErrorStream(true).start();
            List<String> lines = script.inputReader().lines().toList();
            if (script.onExit().join().exitValue() != 0) {
                throw new IllegalStateException("dev/elasticsearch home has failed:\n" + String.join("\n", lines));
            }
            return Path.of(lines.getLast());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
