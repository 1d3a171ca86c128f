package dev.shardwright.base.capacity;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A number of bytes. GB means 10^9 bytes, as on the label of a disk, and GiB means 2^30. */
public record ByteSize(long bytes) implements Comparable<ByteSize> {
    public static final ByteSize GB = new ByteSize(1_000_000_000);

    private static final String PREFIXES = "KMGTP";
    private static final Pattern TEXT =
            Pattern.compile("(-?[0-9]+(?:\\.[0-9]+)?)\\s*([" + PREFIXES + "])(i?)B?", Pattern.CASE_INSENSITIVE);
    private static final BigDecimal LARGEST = BigDecimal.valueOf(10_000_000L * GB.bytes);

    /** The size in a text such as 100GB, 100 GB, 100g, 0.1TB or 500GiB. */
    public static ByteSize parse(String text) {
        Matcher parts = TEXT.matcher(text.strip());
        if (!parts.matches()) {
            throw new InvalidInputException(
                    "'" + text + "' is not a size: write a number with MB, GB or TB, for example 100GB or 0.5TB");
        }
        int power = PREFIXES.indexOf(parts.group(2).toUpperCase(Locale.ROOT)) + 1;
        BigDecimal unit =
                BigDecimal.valueOf(parts.group(3).isEmpty() ? 1000 : 1024).pow(power);
        BigDecimal bytes = new BigDecimal(parts.group(1)).multiply(unit);
        if (bytes.compareTo(BigDecimal.ONE) < 0) {
            throw new InvalidInputException("'" + text + "' must be more than 0");
        }
        if (bytes.compareTo(LARGEST) > 0) {
            throw new InvalidInputException("'" + text + "' is too large: at most 10 PB fit into a cluster");
        }
        return new ByteSize(bytes.longValue());
    }

    public ByteSize times(long factor) {
        if (Math.multiplyHigh(bytes, factor) != 0 || bytes * factor < 0) {
            throw new InvalidInputException("this is more data than one cluster can hold");
        }
        return new ByteSize(bytes * factor);
    }

    /** One of so many equal parts, rounded up. */
    public ByteSize dividedBy(long parts) {
        return new ByteSize(Math.ceilDiv(bytes, parts));
    }

    /** How many parts of this size are necessary. */
    public long partsOf(ByteSize part) {
        return Math.ceilDiv(bytes, part.bytes);
    }

    /** This size as a Kubernetes quantity, for example 2T or 500Gi. */
    public String quantity() {
        String decimal = quantity(1000, "");
        String binary = quantity(1024, "i");
        return binary.length() < decimal.length() ? binary : decimal;
    }

    /** This size as an option of a command, exactly, for example 2.5TB. */
    public String asOption() {
        if (asPrinted().equals(this)) {
            return toString().replace(" ", "");
        }
        return quantity().endsWith("i")
                ? quantity() + "B"
                : BigDecimal.valueOf(bytes)
                                .movePointLeft(6)
                                .stripTrailingZeros()
                                .toPlainString() + "MB";
    }

    /** This size with the digits that {@link #toString} shows, and at least 1 kB. */
    public ByteSize asPrinted() {
        return parse(new ByteSize(Math.clamp(bytes, 1000, LARGEST.longValue())).toString());
    }

    private String quantity(int factor, String suffix) {
        long rest = bytes;
        int power = 0;
        while (rest % factor == 0 && power < PREFIXES.length()) {
            rest /= factor;
            power++;
        }
        if (power == 0) {
            return Long.toString(bytes);
        }
        String unit = PREFIXES.charAt(power - 1) + suffix;
        // Kubernetes writes a thousand as a small letter.
        return rest + ("K".equals(unit) ? "k" : unit);
    }

    @Override
    public int compareTo(ByteSize other) {
        return Long.compare(bytes, other.bytes);
    }

    /** The size as people read it, for example 2.16 TB. */
    @Override
    public String toString() {
        BigDecimal value = BigDecimal.valueOf(bytes);
        int power = 0;
        while (power < PREFIXES.length() && value.compareTo(BigDecimal.valueOf(1000)) >= 0) {
            value = value.movePointLeft(3);
            power++;
        }
        String number =
                value.setScale(2, RoundingMode.HALF_UP).stripTrailingZeros().toPlainString();
        return number + (power == 0 ? " B" : " " + (power == 1 ? "k" : PREFIXES.charAt(power - 1)) + "B");
    }
}
