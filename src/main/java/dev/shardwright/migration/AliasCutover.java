package dev.shardwright.migration;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Reason;
import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.MigrationDeletion.Usage;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.documents.DocumentCopy;
import dev.shardwright.migration.documents.IndexSwitch;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Puts a new index in the place of an old one in the same cluster, for copyFrom. Markers on both indices show the state.
 * The new index is declared, so it needs nothing else of the old one, and gets the aliases only with the switch.
 */
final class AliasCutover implements CutoverSteps {
    private static final Duration POLL = Duration.ofMillis(100);

    /**
     * How long the switch waits for the clone that keeps the old documents. A clone shares the files of its original,
     * so its primary shards start at once or have no node.
     */
    private static final Duration CLONE_STARTS = Duration.ofSeconds(30);

    /** The pause while the nodes load the operator's roles for the two indices, which takes some seconds. */
    private static final Duration PAUSE_FOR_ROLES = Duration.ofSeconds(2);

    private final MigrationContext context;

    AliasCutover(MigrationContext context) {
        this.context = context;
    }

    @Override
    public boolean continuesEarlierAttempt() {
        context.documents().takeBackEarlierAttempt();
        return false;
    }

    @Override
    public boolean continuesAfterSwitch() {
        if (context.phase() == Phase.StartingPolicies
                || context.spec().onlyChecks()
                || !indices().isSwitched()) {
            return false;
        }
        context.write(context.report().at(Phase.StartingPolicies));
        return true;
    }

    @Override
    public Optional<Duration> pause(Reason reason) {
        return ConnectionReason.Unauthorized.equals(reason) ? Optional.of(PAUSE_FOR_ROLES) : Optional.empty();
    }

    @Override
    public SourceIndices source() {
        List<String> old = context.spec().indices();
        SourceIndices source = context.clusters().sourceIndices(old);
        if (!source.indices().equals(old)) {
            throw new WaitingException(MigrationReason.CannotCopy, IndexSwitch.notOpen(old.getFirst()));
        }
        return source;
    }

    @Override
    public void beforeOrder(SourceIndices source, Task task) {
        DocumentCopy.refuse(indices().conflict().stream().toList());
        if (task != Task.Finish) {
            context.documents().takeBackEarlierAttempt();
        }
    }

    @Override
    public Optional<Message> conflict(SourceIndices source, Set<String> own) {
        return indices().obstacle().map(Message::of);
    }

    @Override
    public Optional<String> runningSnapshot() {
        return indices().runningSnapshot();
    }

    @Override
    public void markBlocked() {
        indices().markBlock();
    }

    @Override
    public void markOpen() {
        indices().unmarkBlock();
    }

    @Override
    public MigrationStatus switching(long documents, SourceIndices source) {
        return context.report().at(Phase.Switching).toBuilder()
                .documents(documents)
                .build();
    }

    /**
     * The time limit of the block ends this step only until the status has switchedAt. From then on, the request that
     * moves the aliases may be on its way, and the old index must stay blocked.
     */
    @Override
    public void switchApplication() {
        IndexSwitch indices = indices();
        if (reopens(MigrationReason.AliasConflict, indices.conflict()) || reopensAfterChange()) {
            return;
        }
        context.method().beforeSwitch();
        if (indices.takesOldName()) {
            // A snapshot keeps the old index from being deleted.
            if (reopens(MigrationReason.ClusterChanging, indices.runningSnapshot())) {
                return;
            }
            indices.searches().begin();
            keepOldDocuments(indices);
        }
        if (reopensAfterChange()
                || reopens(MigrationReason.CannotCopy, context.documents().lackingEntries())) {
            return;
        }
        if (!indices.takesOldName()) {
            indices.hideBehindPatternAlias();
        }
        // This write is refused if the Migration was deleted in the meantime.
        context.next(context.report().checked());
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
                context.method()
                        .changedIndex()
                        .or(context.documents()::outdatedIndex)
                        .map(index -> "index " + index + " has changed since it was counted"));
    }

    private boolean reopens(Reason reason, Optional<String> obstacle) {
        obstacle.ifPresent(why -> context.write(context.report().reopening(reason, why).toBuilder()
                .switchedAt(null)
                .build()));
        return obstacle.isPresent();
    }

    @Override
    public void finish() {
        indices().finish();
        context.write(context.report().switched(Message.NONE));
    }

    /** A switch that has begun is finished first. */
    @Override
    public Usage usage() {
        try {
            if (context.phase() == Phase.Switching
                    && context.status().switchedAt() != null
                    && !continuesAfterSwitch()) {
                switchApplication();
            }
        } catch (FailedException e) {
            return Usage.Source;
        }
        if (context.phase() == Phase.StartingPolicies) {
            finish();
        }
        return context.phase() == Phase.Switched ? Usage.Target : Usage.Source;
    }

    /** After a switch, the ClusterContent names the old index. */
    @Override
    public List<String> leftBlocked() {
        return context.phase() == Phase.Switched ? List.of() : MigrationDeletion.leftBlocked(context.migration());
    }

    private IndexSwitch indices() {
        return context.documents().indexSwitch();
    }
}
