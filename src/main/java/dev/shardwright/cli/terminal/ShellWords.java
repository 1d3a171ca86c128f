package dev.shardwright.cli.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.shardwright.base.kubernetes.Remedies;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;

/** Writes words so that a shell reads them as they are. */
public final class ShellWords {

    private ShellWords() {}

    public static String of(List<String> words) {
        return words.stream().map(ShellWords::quoted).collect(Collectors.joining(" "));
    }

    /** A character that a terminal does not show is written as its code. */
    public static String quoted(String word) {

        if (word.codePoints().noneMatch(Printable::isInvisible)) {
            return Remedies.quoted(word);
        }
        return "$'" + HexFormat.of().withPrefix("\\x").formatHex(word.getBytes(UTF_8)) + "'";
    }
}
