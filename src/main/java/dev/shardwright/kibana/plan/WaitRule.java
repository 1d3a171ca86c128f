package dev.shardwright.kibana.plan;

import dev.shardwright.api.ConditionType;
import dev.shardwright.api.kibana.Kibana;
import dev.shardwright.api.kibana.KibanaReason;
import dev.shardwright.kubernetes.Timestamps;
import dev.shardwright.kubernetes.status.Conditions;
import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;

/** Decides since when a Kibana waits without progress. */
final class WaitRule {
    static final Duration LONGEST = Duration.ofMinutes(15);

    private WaitRule() {}

    /**
     * Progress is a new spec, another reason to wait, or a pod that has become ready. Empty if nothing is in progress.
     *
     * @param reconciling the new condition
     */
    static Optional<Instant> since(Kibana kibana, Condition reconciling, Rollout rollout, Instant now) {
        if (!reconciling.getStatus().equals("True")) {
            return Optional.empty();
        }
        Instant stored = Conditions.find(kibana, ConditionType.Reconciling.name())
                .filter(before -> isSameWait(before, reconciling))
                .flatMap(before -> Timestamps.parse(kibana.getStatus().waitingSince()))
                .orElse(now);
        return rollout.lastStart().filter(stored::isBefore).or(() -> Optional.of(stored));
    }

    /** The messages about the upgrade of the cluster and about a Snapshot contain their progress. */
    private static boolean isSameWait(Condition before, Condition after) {
        boolean showsProgress = KibanaReason.WaitingForVersion.isOf(after) || KibanaReason.TakingSnapshot.isOf(after);
        return before.getReason().equals(after.getReason())
                && Objects.equals(before.getObservedGeneration(), after.getObservedGeneration())
                && (!showsProgress || before.getMessage().equals(after.getMessage()));
    }
}
