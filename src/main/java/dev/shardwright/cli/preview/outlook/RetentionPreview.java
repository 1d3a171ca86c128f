package dev.shardwright.cli.preview.outlook;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.snapshot.Cron;
import dev.shardwright.snapshot.schedule.plan.ParsedSchedule;
import dev.shardwright.snapshot.schedule.plan.RetentionRule;
import dev.shardwright.snapshot.schedule.plan.ScheduleView;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** What the command preview asks about a schedule. */
public final class RetentionPreview {
    private static final int COMPARED_RUNS = 240;

    private RetentionPreview() {}

    /** The Snapshots that are due for deletion, also those that a Restore or a doubt still holds. */
    public static List<String> expired(SnapshotSchedule schedule, List<Snapshot> snapshots, Instant now) {
        ScheduleView view = ScheduleView.of(
                schedule, new ScheduleView.Objects(snapshots, List.of(), List.of(), List.of()), false, List.of());
        return RetentionRule.of(view, ParsedSchedule.of(schedule.getSpec()), now).stream()
                .flatMap(rule -> rule.all().stream())
                .map(change -> change.object().getMetadata().getName())
                .toList();
    }

    /** The average time between two runs; 0 for an expression that is not valid. */
    public static long minutesPerRun(String expression) {
        return (long) waits(expression, RetentionPreview::runs).average().orElse(0);
    }

    /** Whether the newest snapshot can be older with the second expression. */
    public static boolean hasLongerGaps(String before, String after) {
        return longestGap(after) > longestGap(before);
    }

    /** The first runs of a frequent schedule do not reach the days or months that it leaves out. */
    private static long longestGap(String expression) {
        Stream<Instant> days = Stream.iterate(Instant.EPOCH, day -> day.plus(Duration.ofDays(1)))
                .limit(366);
        return waits(expression, cron -> Stream.concat(runs(cron), days)).max().orElse(Long.MAX_VALUE);
    }

    /** The minutes from each of these times to the next run. */
    private static LongStream waits(String expression, Function<Cron, Stream<Instant>> times) {
        return Cron.read("", expression, "Etc/UTC").cron().stream()
                .flatMap(cron -> times.apply(cron)
                        .flatMap(time -> cron.next(time).map(run -> Duration.between(time, run)).stream()))
                .mapToLong(Duration::toMinutes);
    }

    private static Stream<Instant> runs(Cron cron) {
        return Stream.iterate(cron.next(Instant.EPOCH), run -> run.flatMap(cron::next))
                .limit(COMPARED_RUNS)
                .flatMap(Optional::stream);
    }
}
