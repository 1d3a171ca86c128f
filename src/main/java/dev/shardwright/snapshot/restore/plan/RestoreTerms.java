package dev.shardwright.snapshot.restore.plan;

import dev.shardwright.snapshot.restore.plan.preflight.Obstacle;

/**
 * What the shared steps of a restore may assume. It is decided once, together with the workflow.
 *
 * @param isOfUser whether a person has written the spec. The result then has commands, and lifecycles are resumed
 * @param hasNothingToLose whether no client has written to the indices that it overwrites, as in a round of a
 *     Migration. The operator has written such a spec, so no advice is about it
 * @param isIsolated whether no client can change the restored indices
 * @param isMarked whether it gets a {@link RestoreMark}. Drills, Migrations and standbys create many Restores, and each
 *     only once, so theirs do not
 * @param mayLoseSnapshot whether the retention of another site can delete the snapshot during the restore
 * @param whyThisSnapshot for the log, such as "the spec names it"
 */
public record RestoreTerms(
        boolean isOfUser,
        boolean hasNothingToLose,
        boolean isIsolated,
        boolean isMarked,
        boolean mayLoseSnapshot,
        String whyThisSnapshot) {
    /** The obstacle with the advice that the reader of the status can follow. */
    public Obstacle advising(Obstacle obstacle) {
        return hasNothingToLose ? obstacle.withoutSpecAdvice() : obstacle;
    }

    /** This advice about the Restore itself; nothing if the operator writes and replaces it. */
    public String advising(String advice) {
        return hasNothingToLose ? "" : advice;
    }
}
