package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.recovery.plan.RecoveryRule.Step;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import java.util.List;
import java.util.function.Supplier;

/** What a cluster that serves no client yet does next: by the {@link RecoveryRule}, or by the {@link StandbyRule}. */
public sealed interface RecoverySteps permits RecoveryRule, StandbyRule {
    Step next();

    /** The step, or a stop if a released volume can have newer data. */
    Step unlessVolumesAreNewer(Step step, Supplier<List<PersistentVolume>> volumes);

    /** The Restores to delete. */
    List<Restore> obsolete();

    /** A step that does nothing. */
    Step waiting(Message message, boolean isBlocked);

    default Step waiting(String message, boolean isBlocked) {
        return waiting(Message.of(message), isBlocked);
    }
}
