package dev.shardwright.preview.loss;

import dev.shardwright.preview.schema.SpecField;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares ages such as 30d and 1mo. */
final class Ages {
    private static final Pattern AGE = Pattern.compile("([0-9]{1,6})(h|d|w|mo|y)");
    private static final Map<String, Integer> FEWEST_HOURS =
            Map.of("h", 1, "d", 24, "w", 7 * 24, "mo", 28 * 24, "y", 365 * 24);
    private static final Map<String, Integer> MOST_HOURS =
            Map.of("h", 1, "d", 24, "w", 7 * 24, "mo", 31 * 24, "y", 366 * 24);

    private Ages() {}

    /** Whether the new age is at least the old one on every date. No age means for ever. */
    static boolean isNotShorter(SpecField field) {
        Matcher old = AGE.matcher(field.before().asText());
        Matcher next = AGE.matcher(field.after().asText());
        return field.after().isMissingNode()
                || (old.matches()
                        && next.matches()
                        && hours(next, FEWEST_HOURS)
                                >= hours(old, old.group(2).equals(next.group(2)) ? FEWEST_HOURS : MOST_HOURS));
    }

    private static long hours(Matcher age, Map<String, Integer> units) {
        return Long.parseLong(age.group(1)) * units.get(age.group(2));
    }
}
