package dev.shardwright.lifecycle;

import java.time.DateTimeException;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.time.temporal.IsoFields;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the date in the name of an index.
 *
 * @param pattern finds dates, with one group for each field
 * @param fields the letters of the fields, in the order of the groups
 */
record NameDate(Pattern pattern, List<String> fields) {
    static final String USUAL = "yyyy.MM.dd";

    /** The fields of a date, from the longest to the shortest. The shortest one that a name has is its period. */
    private static final List<String> DAYS = List.of("yyyy", "MM", "dd", "HH");

    private static final List<String> WEEKS = List.of("xxxx", "ww");
    private static final List<ChronoUnit> UNITS =
            List.of(ChronoUnit.YEARS, ChronoUnit.MONTHS, ChronoUnit.DAYS, ChronoUnit.HOURS);
    private static final Pattern PARTS = Pattern.compile("'([^']*)'|([A-Za-z])\\2*|.", Pattern.DOTALL);

    /**
     * Reads a pattern such as yyyy.MM.dd.
     *
     * @throws IllegalArgumentException if it is not valid
     */
    static NameDate of(String text) {
        // A date must not begin or end within a longer number.
        StringBuilder regex = new StringBuilder("(?<![0-9])");
        List<String> fields = new ArrayList<>();
        Matcher part = PARTS.matcher(text);
        while (part.find()) {
            if (part.group(2) == null) {
                regex.append(Pattern.quote(part.group(1) == null ? part.group() : part.group(1)));
            } else {
                regex.append("([0-9]{").append(part.group().length()).append("})");
                fields.add(part.group());
            }
        }
        if (fields.isEmpty() || !(isSame(fields, first(fields.size())) || isSame(fields, WEEKS))) {
            throw new IllegalArgumentException("'" + text
                    + "' is not a date: use yyyy, yyyy.MM, yyyy.MM.dd, yyyy.MM.dd.HH or xxxx.ww, with any characters"
                    + " between them. Other letters must be in single quotes");
        }
        return new NameDate(Pattern.compile(regex.append("(?![0-9])").toString()), List.copyOf(fields));
    }

    private static List<String> first(int count) {
        return DAYS.subList(0, Math.min(DAYS.size(), count));
    }

    /** Whether both lists have the same fields, in any order. */
    private static boolean isSame(List<String> fields, List<String> allowed) {
        return fields.stream()
                .sorted()
                .toList()
                .equals(allowed.stream().sorted().toList());
    }

    /** The end of the period in a name; empty if it has no date. If it has several, the latest one counts. */
    Optional<Instant> end(String name) {
        List<Instant> ends = new ArrayList<>();
        Matcher found = pattern.matcher(name);
        for (boolean more = found.find(); more; more = found.find(found.start() + 1)) {
            try {
                ends.add(end(found).toInstant(ZoneOffset.UTC));
            } catch (DateTimeException e) {
                // These digits are no date. For example, they name a 13th month.
            }
        }
        return ends.stream().max(Comparator.naturalOrder());
    }

    private LocalDateTime end(Matcher found) {
        if (fields.contains("xxxx")) {
            return LocalDate.of(number("xxxx", found), 1, 4) // always in the first week
                    .with(IsoFields.WEEK_OF_WEEK_BASED_YEAR, number("ww", found))
                    .with(DayOfWeek.MONDAY)
                    .plusWeeks(1)
                    .atStartOfDay();
        }
        return LocalDateTime.of(number("yyyy", found), number("MM", found), number("dd", found), hour(found), 0)
                .plus(1, UNITS.get(fields.size() - 1));
    }

    private int hour(Matcher found) {
        return fields.contains("HH") ? number("HH", found) : 0;
    }

    /** A missing month or day is the first one. */
    private int number(String field, Matcher found) {
        int group = fields.indexOf(field);
        return group < 0 ? 1 : Integer.parseInt(found.group(group + 1));
    }
}
