package dev.shardwright.snapshot.recovery.point;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.RecoveryPoint;
import dev.shardwright.api.RecoveryPointBuilder;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.Renewal;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotSchedule;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.base.kubernetes.status.StalledRule;
import dev.shardwright.base.util.Digest;
import dev.shardwright.snapshot.Cron;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A recovery point is overdue when two runs that should have renewed it have not.
 *
 * @param from spec.restoreFrom, which names this repository
 * @param home identifies the ElasticCluster
 * @param schedules all that the cluster has
 * @param renewing those whose next run would renew the point
 * @param snapshots the Snapshots of the repository
 */
public record OverdueRule(
        SnapshotRepository repository,
        RestoreFrom from,
        String clusterUuid,
        Optional<String> home,
        List<SnapshotSchedule> schedules,
        List<SnapshotSchedule> renewing,
        List<Snapshot> snapshots,
        PastRuns past) {
    /** A run that is due needs a moment until its Snapshot exists. */
    private static final Duration TO_START = Duration.ofMinutes(1);

    /**
     * The time allowed for two runs if neither the spec of the schedule nor its earlier snapshots show how often it
     * runs.
     */
    private static final Duration TWO_NIGHTS = Duration.ofDays(2);

    /**
     * Since when the present schedules have been expected to renew the point. The time starts again when one is
     * created, resumed or edited, because it has missed no run yet.
     */
    public Renewal renewal(Instant now) {
        String digest = Digest.shortOf(List.of(
                RecoveryState.request(clusterUuid, from),
                renewing.stream()
                        .map(schedule -> Digest.shortOf(List.of(
                                schedule.getMetadata().getName(),
                                schedule.getSpec().schedule(),
                                schedule.getSpec().timeZone(),
                                schedule.getSpec().template().spec())))
                        .sorted()
                        .toList()));
        Renewal known = repository.getStatus().renewal();
        return known != null
                        && digest.equals(known.digest())
                        && Timestamps.parse(known.since()).isPresent()
                ? known
                : new Renewal(digest, Timestamps.text(now));
    }

    /** The point with overdueAt, and with an action from that time on. */
    public RecoveryPoint applyTo(RecoveryPoint point, Instant now) {
        if (from.snapshot() == null
                && Timestamps.parse(from.since()).filter(now::isBefore).isPresent()) {
            return RecoveryPointBuilder.builder(point)
                    .untilNextRun(null)
                    .message("no snapshot counts before " + from.since())
                    .action(
                            "set spec.restoreFrom.since to an earlier time: it is in the future, so a recovery would take"
                                    + " no snapshot. A time with Z is in UTC")
                    .build();
        }
        Instant start = start(Timestamps.parse(renewal(now).since()).orElseThrow());
        Optional<Instant> overdueAt = isWatched(point) ? afterTwoRuns(start) : Optional.empty();
        if (overdueAt.isEmpty()) {
            return point;
        }
        RecoveryPointBuilder dated = RecoveryPointBuilder.builder(point).overdueAt(Timestamps.text(overdueAt.get()));
        if (now.isBefore(overdueAt.get())) {
            return dated.build();
        }
        if (isBeingRenewed(start)) {
            return point;
        }
        Message action = action(point);
        return dated.untilNextRun(null)
                .message(point.message() + ". The point is overdue: two runs have not renewed it")
                .action(action.text())
                .remedies(Stream.concat(point.remedies().stream(), action.remedies().stream())
                        .toList())
                .build();
    }

    /**
     * Since when the backup that a standby follows is overdue; empty if it is not. A standby cannot see a snapshot in
     * progress, so a run gets twice the time of the slowest recent one. Without an active schedule, the earlier runs in
     * the bucket show the period, unless their schedule is suspended here.
     *
     * @param slowest see {@link PastRuns#slowest}
     */
    public Optional<Instant> ofStandby(Duration slowest, Instant now) {
        if (from.snapshot() != null || from.before() != null) {
            return Optional.empty();
        }
        Instant start = start(Timestamps.parse(renewal(now).since()).orElseThrow());
        return (renewing.isEmpty() ? afterTwoRunsOfBucket(start) : afterTwoRuns(start))
                .map(due -> due.plus(slowest.multipliedBy(2)))
                .filter(now::isAfter);
    }

    private Optional<Instant> afterTwoRunsOfBucket(Instant start) {
        boolean isSuspended =
                stopped().stream().anyMatch(schedule -> schedule.getSpec().suspend());
        return past.series()
                .filter(series -> series.isPolicy() || !isSuspended)
                .flatMap(PastRuns.Series::longestTwoRuns)
                .map(start::plus);
    }

    /**
     * Whether the point can become overdue. It cannot if spec.restoreFrom has a fixed snapshot or time: no run renews
     * such a point, and the user is already told to remove the field.
     */
    private boolean isWatched(RecoveryPoint point) {
        return point.outcome() != RecoveryPoint.Outcome.Unknown
                && from.snapshot() == null
                && from.before() == null
                && (past.end().isPresent() || !renewing.isEmpty())
                && (!repository.getSpec().readOnly() || hasMovedItsBackups());
    }

    /**
     * Whether the cluster itself has written to this read-only repository, and now has schedules for another one. Then
     * the repository is an outdated backup, and not the source of a copy of another cluster.
     */
    private boolean hasMovedItsBackups() {
        return !schedules.isEmpty() && (isOfThisCluster() || (home.isPresent() && home.equals(past.home())));
    }

    private boolean isOfThisCluster() {
        return past.cluster().equals(Optional.of(clusterUuid));
    }

    /**
     * The time from which the two runs are counted: the end of the last backup, or the last change of the schedules if
     * that is later. If the cluster took that backup and no schedule renews it, a change gives no more time.
     */
    private Instant start(Instant since) {
        Instant end = past.end().orElse(since);
        return end.isAfter(since) || (renewing.isEmpty() && isOfThisCluster()) ? end : since;
    }

    /** When the point becomes overdue; empty if the backups are only taken by hand. */
    private Optional<Instant> afterTwoRuns(Instant start) {
        if (!renewing.isEmpty()) {
            return secondRun(renewing, start).map(due -> due.plus(TO_START));
        }
        if (past.series().isEmpty()) {
            return stopped().isEmpty()
                    ? Optional.empty()
                    : secondRun(stopped(), start).or(() -> Optional.of(start.plus(TWO_NIGHTS)));
        }
        PastRuns.Series series = past.series().get();
        return series.isPolicy()
                ? series.twoRuns().map(start::plus)
                : secondRun(stopped(), start)
                        .or(() -> Optional.of(start.plus(series.twoRuns().orElse(TWO_NIGHTS))));
    }

    /** The schedule that has renewed the point so far. If none has, each that the cluster has. */
    private List<SnapshotSchedule> stopped() {
        return schedules.stream()
                .filter(schedule -> past.series().isEmpty()
                        || past.series()
                                .get()
                                .name()
                                .equals(schedule.getMetadata().getName()))
                .toList();
    }

    /** When the second run after this time is due. Runs of several schedules at the same time count as one. */
    private static Optional<Instant> secondRun(List<SnapshotSchedule> schedules, Instant after) {
        return nextRun(schedules, after).flatMap(first -> nextRun(schedules, first));
    }

    private static Optional<Instant> nextRun(List<SnapshotSchedule> schedules, Instant after) {
        return schedules.stream()
                .flatMap(schedule -> Cron.ofRuns(schedule.getSpec()).cron().flatMap(cron -> cron.next(after)).stream())
                .min(Comparator.naturalOrder());
    }

    /**
     * Whether a run is in progress, so that a slow snapshot causes no alert. After two failed runs, this no longer
     * counts: otherwise the alert would end with each new attempt.
     */
    private boolean isBeingRenewed(Instant start) {
        List<Snapshot> runs = snapshots.stream()
                .filter(snapshot -> renewing.stream().anyMatch(schedule -> Labels.label(snapshot, Labels.SCHEDULE)
                        .equals(Optional.of(schedule.getMetadata().getName()))))
                .toList();
        long failed = runs.stream()
                .filter(Snapshot::hasFinished)
                .filter(run -> Labels.annotation(run, Labels.SCHEDULED_AT)
                        .flatMap(Timestamps::parse)
                        .filter(start::isBefore)
                        .isPresent())
                .count();
        return (failed < 2 && runs.stream().anyMatch(OverdueRule::isRunning))
                || past.series().filter(PastRuns.Series::isRunning).isPresent();
    }

    private static boolean isRunning(Snapshot run) {
        return !run.hasFinished()
                && !run.isMarkedForDeletion()
                && !Conditions.isTrue(run, ConditionType.Stalled.name());
    }

    private Message action(RecoveryPoint point) {
        Message overdue = new RenewalAdvice(repository, from, schedules, renewing, past.series())
                .message()
                .withCause("the recovery point is overdue. "::concat);
        // If there is no snapshot, the action of the point asks for one by hand. It is left out, because that would
        // help only once.
        return point.action() == null || point.outcome() == RecoveryPoint.Outcome.StartsEmpty
                ? overdue
                : StalledRule.together(List.of(overdue, Message.stored(point.action(), point.remedies())));
    }
}
