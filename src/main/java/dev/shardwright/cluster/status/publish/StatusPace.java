package dev.shardwright.cluster.status.publish;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.api.ConditionType;
import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterStatus;
import dev.shardwright.api.NodePlanStatus;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.Verdict;
import dev.shardwright.base.kubernetes.status.StatusGate;
import dev.shardwright.base.util.Backoff;
import dev.shardwright.cluster.handover.plan.HandoverProgress;
import dev.shardwright.cluster.status.PlannedChange;
import io.fabric8.kubernetes.api.model.Condition;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Decides when the status of one cluster is written, and when a failed write is repeated. */
public final class StatusPace {
    /** The time until a status that could not be written is tried again; then less and less often. */
    static final Duration FIRST_RETRY_DELAY = Duration.ofSeconds(5);

    private static final Duration MAX_RETRY_DELAY = Duration.ofSeconds(60);

    private static final Set<ConditionReason> SHORT_WAITS = Set.of(
            ConditionReason.NoActionNeeded,
            ConditionReason.PodsPending,
            ConditionReason.PlannedDowntime,
            ConditionReason.Recovering,
            ConditionReason.Disrupted);

    private final StatusGate<ElasticClusterStatus> gate = new StatusGate<>(StatusPace::significant);
    private int refusalsInARow;

    /** Whether this status replaces that of the cluster now. */
    public StatusGate.Decision decide(ElasticCluster cluster, ElasticClusterStatus next, Instant now) {
        StatusGate.Decision decision =
                gate.decide(ResourceID.fromResource(cluster), Optional.ofNullable(cluster.getStatus()), next, now);
        if (decision instanceof StatusGate.Decision.Same) {
            clearRefusals();
        }
        return decision;
    }

    /** Whether the last write has failed, and the stored status is still outdated. */
    public boolean isRefused() {
        return refusalsInARow > 0;
    }

    void clearRefusals() {
        refusalsInARow = 0;
    }

    /** Records a failed write. Returns the time until the next one. */
    Duration refused() {
        refusalsInARow++;
        return pause(refusalsInARow);
    }

    /** The part of a status whose changes are written at once, and cause events. */
    static List<?> significant(ElasticClusterStatus status) {
        return Arrays.asList(
                status.observedGeneration(),
                status.health(),
                status.verdict() == null ? null : alarm(status.verdict().state()),
                PlannedChange.registering(status),
                status.clusterUUID(),
                status.bootstrap(),
                status.lastRestart(),
                status.redIndices(),
                Optional.ofNullable(status.handover()).map(HandoverProgress::position),
                status.upgradeSnapshot() == null
                        ? null
                        : Arrays.<Object>asList(
                                status.upgradeSnapshot().state(),
                                status.upgradeSnapshot().since()),
                PlannedChange.isIn(status),
                status.recovery() == null ? null : status.recovery().state(),
                Optional.ofNullable(status.recovery())
                        .map(RecoveryStatus::standby)
                        .map(standby -> standby.withUnusable(List.of())),
                status.recoveryPoint() == null
                        ? null
                        : Arrays.<Object>asList(
                                status.recoveryPoint().outcome(),
                                status.recoveryPoint().snapshot()),
                status.trials(),
                status.plan().stream()
                        .map(NodePlanStatus::silence)
                        .filter(Objects::nonNull)
                        .toList(),
                // A later reconcile has no reading of the disks, and could not repeat the entry.
                status.autoscaling(),
                status.conditions().stream().map(StatusPace::significantOf).toList());
    }

    /**
     * The state of the verdict with Working counted as Healthy, so that work is a small change. Resources that are
     * applied one after the other would otherwise cause two writes each.
     */
    private static Verdict.State alarm(Verdict.State state) {
        return state == Verdict.State.Working ? Verdict.State.Healthy : state;
    }

    /**
     * The parts of a condition whose changes are written at once. The short waits in Stalled are small changes: every
     * new pod is pending for a moment, and Ready shows the other waits at once.
     */
    private static List<String> significantOf(Condition condition) {
        boolean isStalled = ConditionType.Stalled.name().equals(condition.getType());
        if (isStalled && SHORT_WAITS.stream().anyMatch(reason -> reason.isOf(condition))) {
            return Arrays.asList(condition.getType(), condition.getStatus());
        }

        // While masters start, one node says that it has no master, and the next refuses the connection.
        String reason =
                ConditionReason.NoMaster.isOf(condition) ? ConditionReason.Unreachable.name() : condition.getReason();
        return Arrays.asList(
                condition.getType(), condition.getStatus(), reason, isStalled ? condition.getMessage() : null);
    }

    /** The pause after this number of failures in a row. */
    static Duration pause(int refusals) {
        return new Backoff(FIRST_RETRY_DELAY, MAX_RETRY_DELAY).after(refusals);
    }
}
