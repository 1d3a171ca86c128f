package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.InvalidInputException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** How long data is kept, for example 30 days. */
public record DataRetention(long count, Period unit) {
    /** The lifecycle of a plan closes indices at this age. */
    public static final int DAYS_UNTIL_CLOSED = 365;

    private static final Pattern TEXT = Pattern.compile("(-?[0-9]{1,6})\\s*([a-zA-Z]+)");

    /** The retention in a text such as 30d, 12 weeks, 36mo or 3y. */
    public static DataRetention parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        if (parts.matches() && "m".equalsIgnoreCase(parts.group(2))) {
            throw new InvalidInputException(
                    "'" + text + "' can mean minutes or months: write " + parts.group(1) + "mo for months");
        }
        Period unit = parts.matches() ? Period.find(parts.group(2)).orElse(null) : null;
        if (unit == null) {
            throw new InvalidInputException(
                    "'" + text + "' is not a time: write a whole number with d, w, mo or y, for example 30d or 36mo");
        }
        long count = Long.parseLong(parts.group(1));
        if (count < 1) {
            throw new InvalidInputException("'" + text + "' must be more than 0");
        }
        return new DataRetention(count, unit);
    }

    /** How many indices hold the data, if each period has its own. */
    public long indices(Period period) {
        // 36 months are 3 years, although 36 times 30 days are a little less.
        boolean inMonths = unit.months() > 0 && period.months() > 0;
        long kept = count * (inMonths ? unit.months() : unit.days());
        long each = inMonths ? period.months() : period.days();
        if (kept < each) {
            throw new InvalidInputException(
                    "a retention of " + this + " is shorter than the index period, one " + period);
        }
        return Math.ceilDiv(kept, each);
    }

    public boolean closesIndices() {
        return indices(Period.Day) > DAYS_UNTIL_CLOSED;
    }

    /** The retention in short form, for example 36mo. */
    public String abbreviated() {
        return count + unit.abbreviation();
    }

    @Override
    public String toString() {
        return count + " " + unit + (count == 1 ? "" : "s");
    }
}
