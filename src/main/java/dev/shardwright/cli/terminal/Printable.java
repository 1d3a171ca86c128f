package dev.shardwright.cli.terminal;

import java.util.HexFormat;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/** Makes a text from a cluster safe to print: it controls no terminal, and no part of it passes for a line of ours. */
public final class Printable {
    private Printable() {}

    /** A message, whose further lines are indented. Empty for null. */
    public static String message(String text) {
        StringBuilder shown = new StringBuilder();
        Objects.requireNonNullElse(text, "").codePoints().forEach(c -> {
            if (c == '\n') {
                shown.append("\n    ");
            } else if (c == '\t') {
                shown.append("\\t");
            } else if (!isInvisible(c)) {
                shown.appendCodePoint(c);
            } else {
                shown.append(c < 0x80 ? "\\x" + HexFormat.of().toHexDigits((byte) c) : escape(c));
            }
        });
        return shown.toString();
    }

    /** A name as one word. Between double quotes, YAML reads it as the name. */
    public static String name(String text) {
        return escaped(text, c -> isInvisible(c) || " |\"\\".indexOf(c) >= 0);
    }

    /** A sentence in one line. */
    public static String line(String text) {
        return escaped(text, Printable::isInvisible);
    }

    /** An error in one line. A name from the input can contain line breaks, and characters that control the terminal. */
    public static String oneLine(String message) {
        return message.replaceAll("\\R|\\p{Cc}", " ");
    }

    /** The same as {@link #name}, with only characters that mean nothing to YAML or a shell. */
    public static String asciiName(String text) {
        return escaped(text, c -> c > 127 || !(Character.isLetterOrDigit(c) || "._+=@:-".indexOf(c) >= 0));
    }

    public static boolean isInvisible(int c) {
        return switch (Character.getType(c)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SURROGATE,
                    Character.UNASSIGNED -> true;
            case Character.SPACE_SEPARATOR -> c != ' ';
            default -> false;
        };
    }

    private static String escaped(String text, IntPredicate needsEscape) {
        return Objects.requireNonNullElse(text, "")
                .codePoints()
                .mapToObj(c -> needsEscape.test(c) ? escape(c) : Character.toString(c))
                .collect(Collectors.joining());
    }

    private static String escape(int c) {
        return Character.isBmpCodePoint(c)
                ? "\\u" + HexFormat.of().toHexDigits((char) c)
                : "\\U" + HexFormat.of().toHexDigits(c);
    }
}
