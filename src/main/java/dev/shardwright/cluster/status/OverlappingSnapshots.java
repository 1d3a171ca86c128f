package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.base.kubernetes.Timestamps;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.SnapshotRules;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Snapshots that never leave a gap hold changes and evictions until a user acts. Only the start of a snapshot counts, so
 * one that takes days is never a finding.
 */
final class OverlappingSnapshots {
    private static final Duration LIMIT = Duration.ofHours(12);

    private static final String CAUSE =
            "for more than " + LIMIT.toHours() + " hours, each snapshot has begun before the last one ended, so ";
    private static final String WAY_OUT =
            ". Leave a gap between the runs of your SnapshotSchedules and SLM policies. Or"
                    + " set spec.update.ignoreRules: [SnapshotRunning], and let the running snapshots fail";

    private OverlappingSnapshots() {}

    static Stream<Finding> ofChange(ReconcileResult report) {
        return holdChange(report)
                ? Stream.of(
                        Finding.now(ConditionReason.NoProgress, Finding.CLUSTER, CAUSE + "no node can stop" + WAY_OUT))
                : Stream.empty();
    }

    /** It is only advice, because the operator cannot see whether an eviction waits. */
    static Stream<Finding> ofEvictions(ReconcileResult report) {
        return overlapSince(report, Instant.EPOCH) && !holdChange(report)
                ? Finding.advice(CAUSE + "no pod can be evicted" + WAY_OUT)
                : Stream.empty();
    }

    private static boolean holdChange(ReconcileResult report) {
        boolean isReadAgain = ChangeProgress.isBlocked(report, Set.of(NodeRule.ClusterStateUnknown))
                && report.stored()
                        .found(StatusCheck.SnapshotsWithoutGap, ConditionReason.NoProgress)
                        .isPresent();
        boolean isHeld = isReadAgain
                || ChangeProgress.isBlocked(report, Set.of(NodeRule.SnapshotRunning))
                || report.plan().snapshots().hibernation().isPresent();
        return isHeld
                && waitsSince(report)
                        .filter(since -> overlapSince(report, since))
                        .isPresent();
    }

    /** A long rolling restart waits anew after each pod. */
    private static Optional<Instant> waitsSince(ReconcileResult report) {
        return Conditions.find(report.cluster(), ConditionType.Reconciling.name())
                .filter(condition -> condition.getStatus().equals("True"))
                .flatMap(condition -> Timestamps.parse(condition.getLastTransitionTime()))
                .flatMap(since -> Stream.concat(
                                Stream.of(since), report.seen().pods().stream().map(Timestamps::created))
                        .max(Comparator.naturalOrder()));
    }

    /** Whether there was no gap from this time on, and each snapshot that holds now began after the limit. */
    private static boolean overlapSince(ReconcileResult report, Instant from) {
        SnapshotRules.Hold hold = report.plan().snapshots();
        return hold.since()
                .map(since -> (since.isAfter(from) ? since : from).plus(LIMIT))
                .flatMap(limit -> hold.oldestStart().filter(limit::isBefore))
                .isPresent();
    }
}
