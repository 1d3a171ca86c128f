package dev.shardwright.simulation.year;

import dev.shardwright.times.SuiteShare;
import java.time.Duration;

/** When a schedule runs. */
enum Times {
    /** A year of hourly runs would take a minute. */
    FREQUENT(SuiteShare.ALL ? "20 3-23/4 * * *" : "20 7,19 * * *", SuiteShare.ALL ? 4 : 12),
    NIGHTLY("0 2 * * *", 24),
    EVENINGS("0 18 * * *", 24),
    WEEKDAYS("0 2 * * 1-5", 3 * 24),
    WEEKLY("0 4 * * 0", 7 * 24),
    MONTHLY("0 2 3 * *", 31 * 24);

    final String cron;
    /** The longest time between two runs. */
    final Duration period;

    Times(String cron, int hours) {
        this.cron = cron;
        this.period = Duration.ofHours(hours);
    }
}
