package dev.shardwright.cli.restore;

import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.cli.terminal.CommandFailure;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the option --before. */
final class BeforeTime {
    private static final Pattern AGO = Pattern.compile("(\\d{1,5})([mhd])");
    private static final Pattern MOMENT =
            Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)(?:[T ](\\d\\d:\\d\\d)(:\\d\\d)?(Z|[-+]\\d\\d:\\d\\d)?)?");

    private BeforeTime() {}

    /** The time as a Restore needs it. */
    static String of(String given) {
        Matcher ago = AGO.matcher(given);
        if (ago.matches()) {
            return Timestamps.text(
                    Instant.now().minus(Duration.parse((ago.group(2).equals("d") ? "P" : "PT") + given)));
        }
        Matcher moment = MOMENT.matcher(given);
        String time = moment.matches()
                ? moment.group(1) + "T" + Objects.toString(moment.group(2), "00:00")
                        + Objects.toString(moment.group(3), ":00") + Objects.toString(moment.group(4), "Z")
                : "";
        if (Timestamps.parse(time).isEmpty()) {
            throw new CommandFailure("--before cannot read '" + given
                    + "'. Write for example 90m, 24h, 7d, 2026-11-22, 2026-11-22T09:30 or 2026-11-22T09:30+01:00");
        }
        return time;
    }
}
