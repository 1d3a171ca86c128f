package dev.shardwright.cli.terminal;

import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Characters that look like a space or like nothing. They come with text that is copied from a document. */
public final class InvisibleCharacter {
    private static final Pattern ANY = Pattern.compile("[\\p{Zs}\\p{Cf}&&[^ ]]");

    private InvisibleCharacter() {}

    /** The first one in a line, its place, and what to do; empty if there is none. */
    public static Optional<String> in(String line) {
        Matcher found = ANY.matcher(line);
        if (!found.find()) {
            return Optional.empty();
        }
        int character = line.codePointAt(found.start());
        String before = line.substring(0, found.start()).strip();
        return Optional.of(String.format(
                Locale.ROOT,
                "a %s (U+%04X) %s: remove it, or type a normal space",
                Character.getName(character).toLowerCase(Locale.ROOT),
                character,
                before.isEmpty() ? "at the start" : "after '" + before + "'"));
    }

    /** The text with a normal space for each kind of space. */
    public static String withNormalSpaces(String text) {
        return text.replaceAll("\\p{Zs}", " ");
    }
}
