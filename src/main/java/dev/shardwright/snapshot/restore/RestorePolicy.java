package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.RestoreUse;
import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import java.time.Duration;
import java.util.Optional;

/** All that depends on what a Restore is for. The steps themselves are the same. */
sealed interface RestorePolicy permits KeepPolicy, ReplacePolicy, TestCopyPolicy, RecoveryPolicy {
    /** How long a node may be away before that counts. */
    Duration NODE_RETURNS = Duration.ofMinutes(2);

    static RestorePolicy of(Restore restore) {
        if (RestoreUse.deletesIndices(restore)) {
            return new TestCopyPolicy();
        }
        return switch (restore.purpose()) {
            case RECOVERY -> new RecoveryPolicy(Labels.isTrue(restore, Labels.ISOLATED));
            case MIGRATION -> new KeepPolicy(true, false);
            case DRILL -> new KeepPolicy(false, true);
            case USER ->
                restore.getSpec().conflict() == RestoreSpec.Conflict.Replace
                        ? new ReplacePolicy()
                        : new KeepPolicy(false, false);
            case PROOF -> new KeepPolicy(false, false);
        };
    }

    /** Checks whether the restore can start, and plans its record. It is repeated until that is in the status. */
    RestoreRun.Checked prepare(RestoreRun at);

    /** Runs when the workflow continues after a wait or a restart, until the documents are counted. */
    default void resume(RestoreRun at, RestoreRecord record) {}

    /** Fails if the cluster shows that the recorded steps could change data of clients. A status can be outdated. */
    default void requireOwnData(RestoreRun at) {}

    /** The request that starts the restore. */
    default NewRestore request(Restore restore, RestoreRecord record) {
        return NewRestore.of(restore.getSpec(), record.names());
    }

    /** Makes the new indices ready to be copied and counted. It is repeated as long as {@link #mayHelp} holds. */
    default RestoreRecord adjust(RestoreRun at, RestoreRecord record) {
        return record;
    }

    /** Whether {@link #adjust} has something to do for this progress. */
    default boolean mayHelp(RestoreProgress progress, RestoreRecord record) {
        return false;
    }

    /** Adds what all restored shards show to the record. It can be repeated. */
    default RestoreRecord copied(RestoreRun at, RestoreRecord record, RestoreProgress progress) {
        return record;
    }

    /**
     * Why the restore has failed; empty if it goes on.
     *
     * @param interrupted for how long only the return of a node could have completed it
     */
    Optional<Message> failure(Commands commands, RestoreProgress progress, RestoreRecord record, Duration interrupted);

    /** The swap of the restored indices for existing ones; empty if they already have their names. */
    default Optional<IndexSwap> swap(RestoreRun at, RestoreRecord record) {
        return Optional.empty();
    }

    /** Takes the temporary changes back, also after a failure or a deletion of the Restore. */
    void finish(RestoreRun at, RestoreRecord record, boolean hasSucceeded);

    /** What stays in the cluster without {@link #finish}; empty if nothing does. */
    default Optional<String> unfinished(RestoreRecord record) {
        return record.hasNothingToUndo() ? Optional.empty() : Optional.of(record.changed());
    }

    /** The obstacle with the advice that the user of this Restore can follow. */
    default Obstacle forUser(Obstacle obstacle) {
        return isAttempt() ? obstacle.withoutSpecAdvice() : obstacle;
    }

    /** Whether the indices that it overwrites have nothing that could be lost. */
    default boolean overwritesCopies() {
        return false;
    }

    /** Whether no client can have changed the restored indices. */
    boolean isIsolated();

    /** Whether the operator has written its spec, and replaces it after a failure, in a cluster that serves no client yet. */
    default boolean isAttempt() {
        return false;
    }
}
