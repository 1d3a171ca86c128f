package dev.shardwright.snapshot.schedule;

import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What the command preview asks about a schedule. */
public final class RetentionPreview {
    private static final int COMPARED_RUNS = 200;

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

    /** Whether the same number of runs reaches back at least as far. */
    public static boolean isNotMoreOften(String before, String after) {
        return span(before)
                .flatMap(old -> span(after).filter(next -> next.compareTo(old) >= 0))
                .isPresent();
    }

    private static Optional<Duration> span(String expression) {
        return Cron.read("", expression, "Etc/UTC").cron().flatMap(cron -> {
            List<Instant> runs = Stream.iterate(cron.next(Instant.EPOCH), run -> run.flatMap(cron::next))
                    .limit(COMPARED_RUNS)
                    .flatMap(Optional::stream)
                    .toList();
            return runs.stream().findFirst().map(first -> Duration.between(first, runs.getLast())
                    .dividedBy(runs.size()));
        });
    }
}
