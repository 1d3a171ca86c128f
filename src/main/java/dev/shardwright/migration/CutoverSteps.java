package dev.shardwright.migration;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * How the application gets to the copies: {@link ServiceCutover in another cluster}, or {@link AliasCutover by aliases}
 * in the same one.
 */
sealed interface CutoverSteps permits ServiceCutover, AliasCutover {

    /** Adds its obstacles and remarks to the checks before the start. */
    default void check(MigrationPreflight preflight, MigrationPreflight.Both both) {}

    /** Deals with what an earlier Migration of this name has left. True if the status now continues that one. */
    boolean continuesEarlierAttempt();

    /** Is asked before each step. True if the status has skipped to the time after a switch that the cluster shows. */
    default boolean continuesAfterSwitch() {
        return false;
    }

    /**
     * Is asked before copies are overwritten, because a status from a backup of etcd can be older than the switch. True
     * if the target shows that this Migration has succeeded; the status then says so too.
     */
    default boolean hasSwitchedBefore() {
        return false;
    }

    /** The pause before the next attempt, if this cutover has its own for a wait. */
    default Optional<Duration> pause(Reason reason) {
        return Optional.empty();
    }

    /** The selected indices of the source. */
    SourceIndices source();

    /** Creates what the target lacks. Returns what the user must correct; empty if there is nothing. */
    default Optional<Message> prepareTarget(SourceIndices source) {
        return Optional.empty();
    }

    /** Prepares the target before the rounds that lead to the block. */
    default void beforeRounds(SourceIndices source) {}

    /** Prepares the target for an order to the Job. */
    void beforeOrder(SourceIndices source, Task task);

    /**
     * What the user must correct in the names and aliases of the target; empty if there is nothing.
     *
     * @param own the indices of the target that this Migration has created
     */
    Optional<Message> conflict(SourceIndices source, Set<String> own);

    /** An index of the source whose copy has other aliases, so that another round is needed; empty if there is none. */
    default Optional<String> changedAliases(SourceIndices source) {
        return Optional.empty();
    }

    /** The snapshot for which the switch must wait; empty if there is none. */
    default Optional<String> runningSnapshot() {
        return Optional.empty();
    }

    /** The status with which the switch begins, after the last order to the Job. */
    MigrationStatus switching(long documents, SourceIndices source);

    /** Records in the source that its write block is that of this Migration. It comes before the block. */
    void markBlocked();

    /** Records in the source that it accepts writes again. */
    void markOpen();

    /** The step of the phase Switching. */
    void switchApplication();

    /** The step of the phase StartingPolicies. */
    void finish();

    /** What records the success in the clusters after it is in the status; empty if the indices show it. */
    default Optional<Runnable> successMark() {
        return Optional.empty();
    }

    /** Removes from the target what a switch has added, in a roll-back. */
    default void undoSwitch() {}

    /** What the application uses, when the Migration is deleted. */
    MigrationDeletion.Usage usage();

    /** The warnings about indices that stay blocked after the deletion of the Migration. */
    List<String> leftBlocked();
}
