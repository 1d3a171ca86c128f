package dev.shardwright.cli.sizing.calculation;

import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/** A unit of time for retentions and for time-based indices. A month counts as 30 days, and a year as 365. */
public enum Period {
    Day(1, 0, "d", "day", "days", "daily"),
    Week(7, 0, "w", "week", "weeks", "weekly"),
    Month(30, 1, "mo", "month", "months", "monthly"),
    Year(365, 12, "y", "year", "years", "yearly");

    /** The lengths of months repeat after four years. */
    private static final int MONTHS_OF_CYCLE = 48;

    private static final LocalDate CYCLE = LocalDate.of(2000, 1, 1);

    private final int days;
    private final int months;
    private final List<String> names;

    Period(int days, int months, String... names) {
        this.days = days;
        this.months = months;
        this.names = List.of(names);
    }

    /** The period with this name or abbreviation; empty if there is none. */
    public static Optional<Period> find(String name) {
        return Arrays.stream(values())
                .filter(p -> p.names.contains(name.toLowerCase(Locale.ROOT)))
                .findFirst();
    }

    public int days() {
        return days;
    }

    /** The most days that so many of these periods in a row have in the calendar. */
    long mostDays(long count) {
        if (months == 0) {
            return count * days;
        }
        return IntStream.range(0, MONTHS_OF_CYCLE)
                .mapToObj(CYCLE::plusMonths)
                .mapToLong(first -> ChronoUnit.DAYS.between(first, first.plusMonths(count * months)))
                .max()
                .orElseThrow();
    }

    /** The number of whole calendar months; 0 for days and weeks. */
    int months() {
        return months;
    }

    /** The short form, for example mo. */
    String abbreviation() {
        return names.getFirst();
    }

    @Override
    public String toString() {
        return names.get(1);
    }
}
