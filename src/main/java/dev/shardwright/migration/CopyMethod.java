package dev.shardwright.migration;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.migration.access.SourceIndices;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** How the documents get to the target: by {@link SnapshotSteps snapshots}, or {@link DocumentSteps one by one}. */
sealed interface CopyMethod permits SnapshotSteps, DocumentSteps {

    /** Adds the obstacles and remarks of this method to the checks before the start. */
    void check(MigrationPreflight preflight, MigrationPreflight.Both both);

    /** The status with which the first copy begins. */
    MigrationStatus started();

    /** The phase with which a round begins while the source accepts writes. */
    Phase catchUpPhase();

    /** The phase with which a round begins while writes are blocked. */
    Phase lastPhase();

    /** Makes the step of a phase in which it copies, or waits for the cutover. */
    void step(Phase phase);

    /** The pause before the next attempt, if this method has its own for a wait. */
    default Optional<Duration> pause(Reason reason) {
        return Optional.empty();
    }

    /** Waits unless a later round can copy the changes of all these indices. */
    default void requireRounds(SourceIndices source) {}

    /** Waits unless the way from the source to the target is open. */
    default void requireTransport() {}

    /** The indices that have no block that waits for the writes in progress. */
    default Predicate<String> blockedBySetting() {
        return index -> false;
    }

    /** An index of the source that has changed since the last copy began; empty if that has all documents. */
    Optional<String> changedIndex();

    /** The indices that this Migration has filled on the target, with their names there. */
    Set<String> created();

    /** Gives the copies what would have been in the way of a round. */
    default void beforeSwitch() {}

    /** Whether {@link #afterSwitch} has something to do beside the policies. */
    default boolean hasLastSteps() {
        return false;
    }

    /** Starts the lifecycle policies, with all else that the copies get after the switch. Returns the end of the result. */
    Message afterSwitch();
}
