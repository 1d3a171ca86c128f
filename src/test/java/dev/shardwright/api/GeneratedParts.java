package dev.shardwright.api;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A file that people edit, and in which some parts are generated. */
record GeneratedParts(Path file, String text) {
    GeneratedParts(Path file) {
        this(file, read(file));
    }

    /** The file, with this part between the start and the next end. */
    GeneratedParts with(String start, String part, String end) {
        int found = text.indexOf(start);
        int from = found + start.length();
        int to = text.indexOf(end, from);
        if (found < 0 || to < 0) {
            throw new IllegalStateException(file + " has no place for the part after " + start.strip());
        }
        return new GeneratedParts(file, text.substring(0, from) + part + text.substring(to));
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
