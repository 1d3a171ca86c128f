package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.snapshot.Cron;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Plans the drills of a schedule. The previous drill is completed first, including the deletion of what it has created.
 * Then the next one starts.
 *
 * @param times the new record of the drills
 * @param change the next change
 */
public record DrillRule(RecordedTimes times, Optional<ScheduleChange> change) {
    /** The number of Restores that are kept, so that users can look at them. */
    public static final int KEPT = 3;

    static DrillRule of(ScheduleView view, RecordedTimes before, Optional<Cron> cron, Instant now) {
        RecordedTimes handled = view.drills().stream()
                .map(DrillRun::due)
                .filter(due -> !due.isAfter(now))
                .findFirst()
                .map(before::handled)
                .orElse(before);
        Optional<TemporaryCluster.Unprepared> late =
                TemporaryCluster.unprepared(view).filter(waiting -> !now.isBefore(waiting.until()));
        RecordedTimes times = late.map(
                        l -> handled.skipped(l.drill().name(), l.drill().due(), l.why()))
                .or(() -> view.drills().stream()
                        .filter(drill -> drill.lackedRoom() && handled.last().equals(Optional.of(drill.due())))
                        .findFirst()
                        .map(drill -> handled.skipped(drill.name(), drill.due(), drill.message())))
                .orElse(handled);
        TemporaryCluster cluster = TemporaryCluster.of(view);
        boolean isOpen = cluster.isOpen() || view.drills().stream().anyMatch(DrillRun::isInProgress);
        Optional<Instant> retry =
                isOpen ? Optional.empty() : cron.flatMap(c -> DrillRetryRule.next(view, times, c, now));
        DrillRule next = cron.flatMap(c -> times.due(c, now))
                .map(RecordedTimes.Due::at)
                .or(() -> retry.filter(at -> !at.isAfter(now)))
                .map(due -> decide(view, times, due, isOpen))
                .orElse(new DrillRule(times, Optional.empty()));
        return new DrillRule(
                next.times(),
                late.<ScheduleChange>map(
                                l -> new ScheduleChange.Delete(l.drill().restore(), l.why()))
                        .or(() -> RecoveryDrillRule.of(view).flatMap(recovery -> recovery.report(now)))
                        .or(cluster::change)
                        .or(next::change)
                        .or(() -> deleteLeftOver(view))
                        .or(() -> isOpen ? Optional.empty() : deleteOldDrill(view)));
    }

    private static DrillRule decide(ScheduleView view, RecordedTimes times, Instant due, boolean isOpen) {
        String name = RunName.restore(view.name(), due);
        Optional<String> blocker = blocker(view, name, isOpen);
        return blocker.isPresent()
                ? new DrillRule(times.skipped(name, due, blocker.get()), Optional.empty())
                : new DrillRule(
                        times,
                        view.runForDrill().map(run -> new ScheduleChange.Create(DrillRun.create(view, run, due))));
    }

    private static Optional<String> blocker(ScheduleView view, String name, boolean isOpen) {
        if (isOpen) {
            return Optional.of("the previous drill has not ended, or what it created is not deleted yet");
        }
        if (view.newestGood().isEmpty()) {
            return Optional.of("there is no successful snapshot");
        }
        if (view.isTaken(name)) {
            return Optional.of("a Restore of this name exists that this schedule did not create");
        }
        return view.schedule().getSpec().drill().throwAwayCluster() == null
                ? Optional.empty()
                : TemporaryCluster.obstacle(view);
    }

    /**
     * Deletes an object from a drill of an earlier schedule with this name. Its temporary cluster would run for ever,
     * and has the name that the next drill needs.
     */
    private static Optional<ScheduleChange> deleteLeftOver(ScheduleView view) {
        List<HasMetadata> objects = new ArrayList<>(view.all().restores());
        if (view.mayDrill()) {
            objects.addAll(view.all().repositories());
            objects.addAll(view.all().clusters());
        }
        return objects.stream()
                .filter(object -> DrillRun.isLeftOver(view.schedule(), object) && !object.isMarkedForDeletion())
                .findFirst()
                .map(object -> new ScheduleChange.Delete(
                        object, "it is left from a drill of an earlier schedule of this name"));
    }

    private static Optional<ScheduleChange> deleteOldDrill(ScheduleView view) {
        return view.drills().stream()
                .filter(drill -> drill.endedAt().isPresent() && !drill.restore().isMarkedForDeletion())
                .skip(KEPT)
                .reduce((newer, older) -> older)
                .map(drill -> new ScheduleChange.Delete(drill.restore(), "the newest " + KEPT + " drills are kept"));
    }
}
