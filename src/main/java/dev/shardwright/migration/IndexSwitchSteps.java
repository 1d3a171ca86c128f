package dev.shardwright.migration;

import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.migration.documents.IndexSwitch;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The last steps of a Migration within one cluster. The time limit of the block does not end them, because the request
 * that moves the aliases may be on its way.
 */
final class IndexSwitchSteps {
    private static final Duration POLL = Duration.ofMillis(100);

    /**
     * How long the switch waits for the clone that keeps the old documents. A clone shares the files of its original,
     * so its primary shards start at once or have no node.
     */
    private static final Duration CLONE_STARTS = Duration.ofSeconds(30);

    private final MigrationContext context;

    IndexSwitchSteps(MigrationContext context) {
        this.context = context;
    }

    /** Goes to the last step if the cluster shows that the aliases were moved, whatever the status says. */
    boolean continuesAfterSwitch() {
        if (context.phase() == Phase.StartingPolicies
                || context.spec().onlyChecks()
                || !context.indexSwitch().isSwitched()) {
            return false;
        }
        context.write(context.report().at(Phase.StartingPolicies));
        return true;
    }

    void moveAliases() {
        IndexSwitch indices = context.indexSwitch();
        if (reopens(MigrationReason.AliasConflict, indices.conflict()) || reopensAfterChange()) {
            return;
        }
        context.documents().handOver().beforeSwitch(context.now());
        if (indices.takesOldName()) {
            // A snapshot keeps the old index from being deleted.
            if (reopens(MigrationReason.ClusterChanging, indices.runningSnapshot())) {
                return;
            }
            indices.searches().begin();
            keepOldDocuments(indices);
        }
        if (reopensAfterChange()) {
            return;
        }
        // This write is refused if the Migration was deleted in the meantime.
        context.write(context.report().checked());
        indices.moveAliases();
        context.write(context.report().at(Phase.StartingPolicies));
    }

    private void keepOldDocuments(IndexSwitch indices) {
        Instant end = context.now().plus(CLONE_STARTS);
        while (!indices.keepOldDocuments()) {
            if (context.now().isAfter(end)) {
                throw new FailedException(
                        MigrationReason.CannotCopy,
                        "no node takes the clone that keeps the old documents. Check the disks and the allocation settings");
            }
            context.run().sleep(POLL);
        }
    }

    /**
     * Begins to end the write block if an index has changed since it was counted, and returns whether it has. Either
     * index may have been written to, deleted or restored while the operator did not run.
     */
    private boolean reopensAfterChange() {
        return reopens(
                MigrationReason.Blocking,
                context.changedIndex()
                        .or(context.documents()::outdatedIndex)
                        .map(index -> "index " + index + " has changed since it was counted"));
    }

    private boolean reopens(Reason reason, Optional<String> obstacle) {
        obstacle.ifPresent(why -> context.write(context.report().reopening(reason, why).toBuilder()
                .switchedAt(null)
                .build()));
        return obstacle.isPresent();
    }

    void finish() {
        context.indexSwitch().finish();
        context.write(context.report().switched(Message.NONE));
    }

    /** Before a deletion: a switch that has begun is finished. Returns whether the aliases are on the new index. */
    boolean finishIfBegun() {
        try {
            if (context.phase() == Phase.Switching && !continuesAfterSwitch()) {
                moveAliases();
            }
        } catch (FailedException e) {
            return false;
        }
        if (context.phase() == Phase.StartingPolicies) {
            finish();
        }
        return context.phase() == Phase.Switched;
    }
}
