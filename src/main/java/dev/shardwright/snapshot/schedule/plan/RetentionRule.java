package dev.shardwright.snapshot.schedule.plan;

import dev.shardwright.api.snapshot.Retention;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Selects the next snapshot to delete, the oldest first. It never selects the newest successful snapshot, one with an
 * unknown result, or one that a Restore reads. It also never selects one with a time in the future, because one of the
 * clocks was wrong and its age is not known. {@link FullerRuns} keeps a few more, in case data was deleted by mistake.
 */
public final class RetentionRule {
    /** The number of failed Snapshots that are kept, so that users can look at them. */
    public static final int FAILED = 3;

    private final ScheduleView view;
    private final Retention retention;
    private final Optional<Duration> maxAge;
    private final Instant now;
    private final List<Run> past;
    private final FullerRuns fuller;

    private RetentionRule(ScheduleView view, Retention retention, Optional<Duration> maxAge, Instant now) {
        this.view = view;
        this.retention = retention;
        this.maxAge = maxAge;
        this.now = now;
        this.past = view.runs().stream().filter(run -> !run.due().isAfter(now)).toList();
        this.fuller = new FullerRuns(view, now);
    }

    /** The rule of a schedule; empty if it keeps all snapshots, or if its retention is not valid. */
    public static Optional<RetentionRule> of(ScheduleView view, ParsedSchedule understood, Instant now) {
        if (!understood.isRetentionClear()) {
            return Optional.empty();
        }
        return Optional.ofNullable(view.schedule().getSpec().retention())
                .map(r -> new RetentionRule(view, r, understood.maxAge(), now));
    }

    /**
     * The deletion that has started. It continues even if the retention has changed, because the snapshot may already
     * be deleted from the repository. It waits if there is no other successful snapshot, because another client may
     * have deleted them.
     */
    static Optional<ScheduleChange> begun(ScheduleView view) {
        return view.runs().stream()
                .filter(run -> run.expiring().isPresent() && !isKept(view, run))
                .filter(run ->
                        run.outcome() != Run.Result.GOOD || view.newestGood().isPresent())
                .findFirst()
                .map(run -> deletion(view, run, run.expiring().orElseThrow()));
    }

    Optional<ScheduleChange> next() {
        return all().stream().findFirst();
    }

    public List<ScheduleChange> all() {
        List<ScheduleChange> deletions = new ArrayList<>(good());
        deletions.addAll(bad());
        return deletions;
    }

    /** When the next snapshot reaches the highest age. */
    Optional<Instant> nextExpiry() {
        return goodRuns().stream()
                .skip(Math.max(1, retention.minCount()))
                .flatMap(run -> maxAge.map(run.due()::plus).stream())
                .filter(end -> end.isAfter(now))
                .min(Instant::compareTo);
    }

    private List<Run> goodRuns() {
        return past.stream().filter(Run::isGood).toList();
    }

    /** A snapshot that is lost or in doubt counts for nothing. It may be usable, so it is kept as long as a good one. */
    private List<ScheduleChange> good() {
        int most = Math.max(retention.maxCount() == null ? Integer.MAX_VALUE : retention.maxCount(), least());
        List<ScheduleChange> deletions = new ArrayList<>();
        int newer = 0;
        for (Run run : past.stream().filter(one -> one.isGood() || one.isLost()).toList()) {
            if (newer >= most) {
                add(deletions, run, newer + " newer successful snapshots are kept (spec.retention.maxCount)");
            } else if (newer >= least()
                    && maxAge.filter(age -> !now.isBefore(run.due().plus(age))).isPresent()) {
                add(deletions, run, "older than spec.retention.maxAge");
            }
            if (run.isGood() && !view.trust(run).isInDoubt()) {
                newer++;
            }
        }
        Collections.reverse(deletions);
        return deletions;
    }

    /** The number of successful snapshots that are always kept. */
    private int least() {
        return Math.max(1, retention.minCount());
    }

    private List<ScheduleChange> bad() {
        Optional<Instant> newestGood = view.newestGood().map(Run::due);
        Optional<Run> lastResort = past.stream()
                .filter(run -> run.isBad() && run.outcome() == Run.Result.PARTIAL)
                .findFirst()
                .filter(run -> newestGood.filter(run.due()::isBefore).isEmpty());
        List<ScheduleChange> deletions = new ArrayList<>();
        past.stream()
                .filter(Run::isBad)
                .skip(FAILED)
                .filter(run -> !Optional.of(run).equals(lastResort))
                .forEach(run -> add(deletions, run, "only the newest " + FAILED + " failed snapshots are kept"));
        Collections.reverse(deletions);
        return deletions;
    }

    private void add(List<ScheduleChange> deletions, Run run, String why) {
        if (!isKept(view, run) && !fuller.keeps(run)) {
            deletions.add(deletion(view, run, why));
        }
    }

    private static ScheduleChange deletion(ScheduleView view, Run run, String why) {
        Optional<String> newest = view.newestGood()
                .filter(good -> good.repository().equals(run.repository()))
                .flatMap(Run::nameInRepository);
        return new ScheduleChange.DeleteSnapshot(run, view.repository(), newest, why);
    }

    /**
     * Whether a snapshot is kept because a Restore reads it, because it is in another repository than the current one,
     * because its data did not come back after a loss, because a recovery would need it, or because the newer ones are in
     * doubt or could not be read: an old snapshot can have the last whole copy of an index.
     */
    private static boolean isKept(ScheduleView view, Run run) {
        return (run.isStored() && !run.repository().equals(view.repositoryName()))
                || (run.outcome() != Run.Result.FAILED
                        && (view.doubt().isPresent() || view.failedRead().isPresent()))
                || view.isNotRestored(run)
                || view.isNeededForRecovery(run)
                || view.inUse().contains(run.name())
                || run.nameInRepository().filter(view.inUse()::contains).isPresent();
    }
}
