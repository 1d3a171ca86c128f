package dev.shardwright.migration;

import dev.shardwright.api.snapshot.CatchUpStatus;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.plan.CatchUp;
import dev.shardwright.migration.plan.LeftBehindRule;
import java.util.Optional;

/** Decides when a Migration copies the changes of its source, and when it blocks writes, for both methods of copying. */
final class CatchUpSteps {
    private final MigrationContext context;

    CatchUpSteps(MigrationContext context) {
        this.context = context;
    }

    /** Starts the first round when the user wants the cutover, and every index can be copied. */
    void waitForCutover() {
        if (CatchUp.isStuck(context.migration())) {
            context.createService();
            throw new WaitingException(
                    MigrationReason.BlockTooLong, context.report().blockTooLong());
        }
        if (context.limit().nextAttempt(context.now()).isPresent()) {
            throw new WaitingException(
                    MigrationReason.CatchUpCopying, context.report().betweenAttempts());
        }
        boolean isEdited = !context.migration()
                .getMetadata()
                .getGeneration()
                .equals(context.status().observedGeneration());
        if (context.move() == Move.Wait && (isEdited || !context.target().isReady())) {
            // The target is prepared now, so that the user can test it.
            context.cutover().beforeRounds(context.source());
        }
        requireReadyForCutover();
        // The Restore of an interrupted cutover may still run.
        context.round().requireNoRestore();
        SourceIndices source = context.source();
        context.method().requireRounds(source);
        Optional<String> closed = source.closedMessage();
        if (closed.isPresent()) {
            throw new WaitingException(MigrationReason.IndexClosed, closed.get());
        }
        context.requireHotIndices(source);
        if (context.cutover().hasSwitchedBefore()) {
            return;
        }
        context.aliases().deleteReplaced(source, context.method()::created);
        Optional<Message> conflict =
                context.cutover().conflict(source, context.method().created());
        if (conflict.isPresent()) {
            throw new WaitingException(MigrationReason.AliasConflict, conflict.get());
        }
        context.cutover().beforeRounds(source);
        beginRound(CatchUp.restarted(context.catchUp()));
    }

    /** Begins a round while the source accepts writes. */
    void beginRound(CatchUpStatus earlier) {
        context.next(context.report().catchingUp(context.method().catchUpPhase(), earlier));
    }

    /** Blocks writes, unless another round would be shorter, or the block would take too long. */
    void decideAfter(CatchUpStatus round) {
        context.next(
                switch (context.limit()
                        .after(round.expectedBlockSeconds(), context.catchUp().expectedBlockSeconds())) {
                    case Repeat -> context.report().catchingUp(context.method().catchUpPhase(), round);
                    case Wait -> context.report().tooSlow(round);
                    case Block -> context.report().blocking(round);
                });
    }

    /**
     * Waits until writes may be blocked: not before the user wants it, and not while nodes of either cluster are
     * restarted or removed.
     */
    void requireReadyForCutover() {
        context.createService();
        context.requireSameUrl();
        if (context.move() == Move.Wait) {
            throw new WaitingException(
                    MigrationReason.Waiting,
                    "set spec.cutover.move to Proceed to continue. The first copy is complete; the source still accepts"
                            + " writes"
                            + LeftBehindRule.summary(context.status().leftBehind()));
        }
        TargetLookup.SYSTEM.require(context.migration());
        context.method().requireTransport();
        Optional<String> changing =
                context.references().changing(context.migration()).or(context.cutover()::runningSnapshot);
        if (changing.isPresent()) {
            throw new WaitingException(MigrationReason.ClusterChanging, changing.get());
        }
    }
}
