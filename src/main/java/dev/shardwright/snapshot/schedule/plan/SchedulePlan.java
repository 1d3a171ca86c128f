package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.snapshot.SnapshotScheduleSpec;
import dev.shardwright.api.snapshot.SnapshotScheduleStatus;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.client.PermissionCheck;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.snapshot.Cron;
import dev.shardwright.snapshot.schedule.plan.ScheduleView.Failure;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The plan for a schedule: all rules in their order. It has no side effects. There is a change only if the written status
 * already records everything that it depends on, so the operator can stop at any point.
 *
 * @param change the next change
 * @param again when there is something to do without an event; empty if only an event can change the result
 */
public record SchedulePlan(Optional<ScheduleChange> change, SnapshotScheduleStatus status, Optional<Instant> again) {

    public static SchedulePlan of(ScheduleView view, Instant now) {
        SnapshotScheduleSpec spec = view.schedule().getSpec();
        ParsedSchedule parsed = ParsedSchedule.of(spec);
        RecordedTimes runs = RecordedTimes.ofRuns(view.schedule().getStatus());
        RecordedTimes drills = RecordedTimes.ofDrills(view.schedule().getStatus());
        // No run is lost if the operator sees a new schedule late. After a change, only later times count.
        String since = runs.followed().isPresent()
                ? Timestamps.text(now)
                : Timestamps.created(view.schedule()).toString();

        RecordedTimes runTimes = runs.following(spec.schedule(), spec.timeZone(), since);
        RecordedTimes drillTimes = spec.drill() == null
                ? drills.followingNothing()
                : drills.following(spec.drill().schedule(), spec.timeZone(), since);
        boolean holdsRuns = view.repositoryState().holdsRuns();
        if (!holdsRuns && view.heldRuns()) {
            runTimes = runTimes.resumed(parsed.runs(), now);
            drillTimes = drillTimes.resumed(parsed.drills(), now);
        }
        Optional<Cron> runCron = holdsRuns ? Optional.empty() : parsed.runs();
        Optional<Cron> drillCron = holdsRuns ? Optional.empty() : parsed.drills();
        RunRule run = RunRule.of(view, runTimes, runCron, now);
        DrillRule drill = DrillRule.of(view, drillTimes, drillCron, now);
        Optional<RetentionRule> retention = RetentionRule.of(view, parsed, now);
        Optional<ScheduleChange> deletion = RetentionRule.begun(view).or(() -> retention.flatMap(RetentionRule::next));
        boolean mayDelete = view.repositoryState().isReady();

        List<ScheduleChange> changes = Stream.of(
                        run.change(),
                        drill.change(),
                        InheritanceRule.exclusion(view),
                        InheritanceRule.change(view),
                        mayDelete ? deletion : Optional.<ScheduleChange>empty())
                .flatMap(Optional::stream)
                .toList();
        List<Failure> failures = view.failures().stream()
                .filter(failure -> changes.stream().anyMatch(c -> c.name().equals(failure.change())))
                .toList();
        List<Failure> delayed =
                failures.stream().filter(f -> f.until().isAfter(now)).toList();
        boolean isRecorded = run.times().hasTimesOf(runs) && drill.times().hasTimesOf(drills);

        List<String> notes = new ArrayList<>();
        Optional<Instant> asksAgain = Optional.empty();
        if (!view.mayDrill()) {
            asksAgain = Optional.of(now.plus(PermissionCheck.ASK_AGAIN));
            notes.add("drills are skipped: " + TemporaryCluster.NOT_ALLOWED);
        }
        if (retention.isPresent() && view.doubt().isPresent()) {
            notes.add("retention deletes nothing while the snapshots are in doubt");
        }
        Optional<Instant> retry = runCron.flatMap(c -> RetryRule.of(view, run.times(), c, now))
                .map(RetryRule::at)
                .filter(now::isBefore);
        retry.ifPresent(at -> notes.add("the failed run is repeated at " + at));
        Optional<Instant> drillRetry = drillCron
                .flatMap(c -> DrillRetryRule.next(view, drill.times(), c, now))
                .filter(now::isBefore);
        drillRetry.ifPresent(at -> notes.add("a drill repeats the failed read at " + at));
        if (deletion.isPresent() && !mayDelete) {
            notes.add("retention waits for the repository and deletes nothing until then");
        }
        Optional<Instant> nextRun = spec.suspend()
                ? Optional.empty()
                : runCron.flatMap(c -> run.times().next(c, now));
        Optional<Instant> nextDrill = drillCron.flatMap(c -> drill.times().next(c, now));
        Optional<Instant> drillEnds = TemporaryCluster.unprepared(view)
                .map(TemporaryCluster.Unprepared::until)
                .filter(now::isBefore);
        ScheduleStatusFactory report = new ScheduleStatusFactory(view, parsed, run.times(), drill.times(), now);
        SnapshotScheduleStatus status = report.status(nextRun, nextDrill, notes, failures);
        Optional<Instant> stalls = StalledRule.deadline(status.conditions()).filter(now::isBefore);
        Optional<Instant> again = Stream.concat(
                        Stream.of(
                                        nextRun,
                                        nextDrill,
                                        retry,
                                        drillRetry,
                                        drillEnds,
                                        stalls,
                                        report.protectsUntil().filter(now::isBefore),
                                        asksAgain,
                                        retention.flatMap(RetentionRule::nextExpiry))
                                .flatMap(Optional::stream),
                        delayed.stream().map(Failure::until))
                .min(Comparator.naturalOrder());
        if (!isRecorded) {
            return new SchedulePlan(Optional.empty(), status, Optional.of(now));
        }
        return new SchedulePlan(
                changes.stream()
                        .filter(c -> delayed.stream().noneMatch(f -> f.change().equals(c.name())))
                        .findFirst(),
                status,
                again);
    }
}
