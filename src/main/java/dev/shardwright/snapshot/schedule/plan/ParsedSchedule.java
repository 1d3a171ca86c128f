package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.snapshot.Retention;
import dev.shardwright.api.snapshot.SnapshotScheduleSpec;
import dev.shardwright.snapshot.Cron;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The parsed spec. The parts are independent: an invalid drill does not stop the backups.
 *
 * @param runs the times of runs; empty if they are not valid
 * @param drills the times of drills; empty if there are none or they are not valid
 * @param maxAge the highest age of successful snapshots; empty if there is no limit
 * @param isRetentionClear whether the retention is valid; otherwise nothing is deleted
 * @param problems the messages about invalid fields
 */
public record ParsedSchedule(
        Optional<Cron> runs,
        Optional<Cron> drills,
        Optional<Duration> maxAge,
        boolean isRetentionClear,
        List<String> problems) {
    private static final Pattern AGE = Pattern.compile("([1-9][0-9]{0,5})([hdw])");

    public static ParsedSchedule of(SnapshotScheduleSpec spec) {
        Cron.Reading runs = Cron.ofRuns(spec);
        Optional<Cron.Reading> drills = Optional.ofNullable(spec.drill())
                .map(drill -> Cron.read("spec.drill.schedule", drill.schedule(), spec.timeZone()));
        Optional<String> age = Optional.ofNullable(spec.retention()).map(Retention::maxAge);
        Optional<Duration> maxAge = age.flatMap(ParsedSchedule::age);
        Optional<String> unclear = maxAge.isPresent()
                ? Optional.empty()
                : age.map(a -> "spec.retention.maxAge: " + a + " is not valid: use a number with h, d or w, for example"
                        + " 30d");
        return new ParsedSchedule(
                runs.cron(),
                drills.flatMap(Cron.Reading::cron),
                maxAge,
                unclear.isEmpty(),
                Stream.of(runs.problem(), drills.flatMap(Cron.Reading::problem), unclear)
                        .flatMap(Optional::stream)
                        .distinct()
                        .toList());
    }

    private static Optional<Duration> age(String text) {
        Matcher m = AGE.matcher(text);
        return m.matches() ? Optional.of(unit(m.group(2)).multipliedBy(Long.parseLong(m.group(1)))) : Optional.empty();
    }

    private static Duration unit(String letter) {
        return switch (letter) {
            case "h" -> Duration.ofHours(1);
            case "d" -> Duration.ofDays(1);
            default -> Duration.ofDays(7);
        };
    }
}
