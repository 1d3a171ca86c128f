package dev.shardwright.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The kubectl plugin. It is a single file, so it contains the generated parts: the advice and the console files. */
final class PluginScript {
    static final Path PATH = Path.of("deploy/plugin/kubectl-shardwright");

    private static final Path CONSOLE = Path.of("deploy/console");

    private PluginScript() {}

    /** The script with the current advice and console files. */
    static String text() {
        String script = read(PATH);
        script = replaced(script, "<<'REASONS'\n", "REASONS\n", PluginAdvice.table());
        return replaced(
                script,
                "    # Generated from deploy/console: do not edit, run make crds.\n",
                "    # End of the generated files.\n",
                console());
    }

    private static String replaced(String script, String begin, String end, String generated) {
        int from = script.indexOf(begin) + begin.length();
        int to = script.indexOf(end, from);
        if (!script.contains(begin) || to < 0) {
            throw new IllegalStateException(PATH + " has no place for a generated part: " + begin);
        }
        return script.substring(0, from) + generated + script.substring(to);
    }

    private static String console() {
        try (Stream<Path> files = Files.list(CONSOLE)) {
            return files.sorted()
                    .map(file -> "    cat >\"$1/%s\" <<'END_OF_FILE'\n%sEND_OF_FILE\n"
                            .formatted(file.getFileName(), read(file)))
                    .collect(Collectors.joining());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
