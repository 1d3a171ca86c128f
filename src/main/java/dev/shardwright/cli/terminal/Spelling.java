package dev.shardwright.cli.terminal;

import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** Finds the word that a misspelled one stands for. */
public final class Spelling {
    private static final int SHORT_WORD = 4;

    private Spelling() {}

    /** The most similar of the words; empty if none is similar. */
    public static Optional<String> closest(String written, Collection<String> words) {
        int allowed = written.length() <= SHORT_WORD ? 1 : 2;
        return words.stream()
                .filter(word -> Math.abs(word.length() - written.length()) <= allowed)
                .filter(word -> distance(written, word) <= allowed)
                .min(Comparator.comparingInt(word -> distance(written, word)));
    }

    /** A question with the word that the user may have meant, after a space; or nothing. */
    public static String suggestion(String written, Collection<String> words) {
        return closest(written, words)
                .or(() -> words.stream()
                        .filter(word -> written.length() > 2 && word.startsWith(written))
                        .findFirst())
                .map(word -> " Did you mean " + word + "?")
                .orElse("");
    }

    /** The number of characters that must be added, removed or replaced. Their case does not count. */
    private static int distance(String one, String other) {
        String from = one.toLowerCase(Locale.ROOT);
        String to = other.toLowerCase(Locale.ROOT);
        int[] previous = IntStream.rangeClosed(0, to.length()).toArray();
        for (int i = 0; i < from.length(); i++) {
            int[] row = new int[previous.length];
            row[0] = i + 1;
            for (int j = 0; j < to.length(); j++) {
                int replaced = previous[j] + (from.charAt(i) == to.charAt(j) ? 0 : 1);
                row[j + 1] = Math.min(replaced, Math.min(row[j], previous[j + 1]) + 1);
            }
            previous = row;
        }
        return previous[to.length()];
    }
}
