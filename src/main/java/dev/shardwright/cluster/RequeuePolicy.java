package dev.shardwright.cluster;

import dev.shardwright.api.AutoscalingStatus;
import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.base.kubernetes.errors.ApplyFailure;
import dev.shardwright.base.util.Backoff;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition;
import dev.shardwright.cluster.plan.HttpSelection;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import dev.shardwright.cluster.plan.checks.MinReadyWait;
import dev.shardwright.cluster.plan.problems.VolumeResize;
import dev.shardwright.cluster.status.ReconcileResult;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides when the next reconcile happens without an event: soon after a temporary failure, and then less and less
 * often; otherwise when the current state leads to another plan because of its duration. There is no such reconcile if
 * the cluster only waits for a user.
 */
final class RequeuePolicy {
    static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration SLOWEST = Duration.ofSeconds(60);
    /** While a change is in progress, the cluster is reconciled again after this time, even without an event. */
    private static final Duration CHANGING = Duration.ofSeconds(10);

    /** The operator's own write causes no event, for example that of the result of a trial that has ended at once. */
    private static final Duration AFTER_OWN_WRITE = Duration.ofMillis(100);

    private static final Duration WHILE_RECOVERING = Duration.ofSeconds(30);

    private static final Backoff AFTER_FAILURES = new Backoff(Duration.ofSeconds(2), SLOWEST);

    private int failuresInARow;

    /**
     * The time until the next reconcile: the shortest pause that any part of this one needs; empty if only an event can
     * change the result.
     *
     * @param status the time after which there is more to report
     * @param disks the time until the disks are read. A reading that is due causes a reconcile by its result
     * @param background the time after which work in the background needs a reconcile
     */
    Optional<Duration> next(
            ReconcileResult report,
            boolean isStatusRefused,
            Optional<Duration> status,
            Optional<Duration> disks,
            Optional<Duration> background) {
        // The Services open in the reconcile after the one that has recorded the end of the recovery.
        Duration whileRecovering = opensServices(report) && status.isEmpty() ? AFTER_OWN_WRITE : WHILE_RECOVERING;
        Optional<Duration> recovery = report.awaitsData() ? Optional.of(whileRecovering) : Optional.empty();
        return Stream.of(
                        after(report, isStatusRefused),
                        recovery,
                        disks.filter(Duration::isPositive),
                        background,
                        status)
                .flatMap(Optional::stream)
                .min(Duration::compareTo);
    }

    /** Whether a recovery has just ended, so that a following reconcile gives the Services their endpoints. */
    static boolean opensServices(ReconcileResult report) {
        return report.awaitsData()
                && report.additions().recovery().stream()
                        .anyMatch(next -> !next.state().isOpen());
    }

    /**
     * The pause that the plan and its failures need; empty if they need none.
     *
     * @param isStatusRefused whether the API server refuses the status. A step that must be recorded first cannot
     *     begin then, so a short pause would only repeat the refusal
     */
    Optional<Duration> after(ReconcileResult report, boolean isStatusRefused) {
        if (report.failures().isEmpty()) {
            failuresInARow = 0;
            return reasons(report).stream()
                    .min(Duration::compareTo)
                    .map(pause -> isStatusRefused && pause.compareTo(CHANGING) < 0 ? CHANGING : pause);
        }
        if (report.failures().stream().allMatch(f -> f.kind() == ApplyFailure.Kind.StaleCache)) {
            return Optional.of(SOON);
        }
        boolean refused = report.failures().stream().anyMatch(f -> f.reason().isPresent());
        failuresInARow++;
        return Optional.of(refused ? SLOWEST : AFTER_FAILURES.after(failuresInARow));
    }

    private static List<Duration> reasons(ReconcileResult report) {
        List<Duration> pauses = new ArrayList<>();
        if (decidesSizes(report)) {
            pauses.add(SOON);
        }
        if (!report.plan().trials().starting().isEmpty()) {
            pauses.add(AFTER_OWN_WRITE);
        }
        if (report.isShortOutage()) {
            pauses.add(ElasticsearchFacts.SHORT_OUTAGE);
        }
        if (isChanging(report)) {
            pauses.add(CHANGING);
        }
        // A certificate that is not valid yet becomes valid.
        if (!report.plan().problems().isEmpty()
                || report.credentials().warnings().stream()
                        .anyMatch(warning -> warning.reason() == ConditionReason.TransportCertificateUnusable)) {
            pauses.add(SLOWEST);
        }
        // No event says when ILM or Watcher can be started again after a recovery.
        if (report.answers()
                && AwaitedData.recorded(report.cluster())
                        .filter(recovery -> !recovery.paused().isEmpty())
                        .isPresent()) {
            pauses.add(SLOWEST);
        }
        VolumeResize.recheckAfter(report.seen(), report.now()).ifPresent(pauses::add);
        // A moment later, because the limit must be exceeded, and so that pods that were created together are handled
        // together.
        Stream.concat(report.deadlines(), MinReadyWait.end(report.plan().nodes()).stream())
                .filter(at -> !at.isBefore(report.now()))
                .map(at -> Duration.between(report.now(), at.plus(SOON)))
                .forEach(pauses::add);
        return pauses;
    }

    /** Whether a pool gets another size than the recorded one. The next reconcile applies it after it was recorded. */
    private static boolean decidesSizes(ReconcileResult report) {
        ElasticClusterStatus status = report.cluster().getStatus();
        List<AutoscalingStatus> recorded = status == null ? List.of() : status.autoscaling();
        return report.sizes().stream()
                .anyMatch(e -> recorded.stream().anyMatch(r -> r.pool().equals(e.pool()) && !r.hasSizesOf(e)));
    }

    private static boolean isChanging(ReconcileResult report) {
        return report.plan().changesNodes()
                || (!report.plan().trials().havePassed()
                        && !report.cluster().getSpec().hibernate())
                || !report.seen().volumeHosts().isEmpty()
                || report.credentials().rotating()
                || report.plan().problems().stream().anyMatch(p -> p.reason() == ConditionReason.KibanaRestarting)
                || report.plan().bootstrap().isBeingRecorded()
                || !report.plan().podsToReload(report.seen()).isEmpty()
                || isJoining(report)
                || labelsPods(report);
    }

    /** Other pods can leave the HTTP Service after these have their label. The operator's own write causes no event. */
    private static boolean labelsPods(ReconcileResult report) {
        return !HttpSelection.of(report.cluster(), report.seen().pods(), Optional.empty())
                .label()
                .isEmpty();
    }

    /**
     * Whether a node is joining. This ends when there are newer facts, even if they are equal. No event reports that.
     */
    private static boolean isJoining(ReconcileResult report) {
        return report.plan().nodes().stream().anyMatch(n -> n.state() == NodeCondition.State.Joining);
    }
}
