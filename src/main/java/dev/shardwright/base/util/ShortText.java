package dev.shardwright.base.util;

import java.util.regex.Pattern;

/**
 * Shortens the texts of other programs for messages. Such texts begin with what has failed, and often end with the
 * cause, so {@link #of} leaves out their middle.
 */
public final class ShortText {
    private static final String GAP = " … ";

    private static final Pattern BREAKS = Pattern.compile("[\\p{C}\\u2028\\u2029\\s]+");

    private ShortText() {}

    public static String withFullStop(String text) {
        return text.endsWith(".") ? text : text + ".";
    }

    /** Removes the full stop, so that a sentence can become part of another. */
    public static String clause(String text) {
        return text.replaceFirst("[.]$", "");
    }

    /** For a text that begins with what matters most: the text in one line. If it is too long, its end is left out. */
    public static String beginning(String text, int longest) {
        String line = of(text, Integer.MAX_VALUE);
        return line.length() <= longest
                ? line
                : line.substring(0, longest - 2).replaceAll("\\p{Cs}", "").strip() + GAP.stripTrailing();
    }

    /** The text in one line, without control characters. If it is too long, its middle is left out. */
    public static String of(String text, int longest) {
        String line = BREAKS.matcher(text).replaceAll(" ").strip();
        if (line.length() <= longest) {
            return line;
        }
        int half = (longest - GAP.length()) / 2;
        int end = line.length() - (longest - GAP.length() - half);
        // Half of a surrogate pair is not valid in JSON.
        return (line.substring(0, half) + GAP + line.substring(end)).replaceAll("\\p{Cs}", "");
    }
}
