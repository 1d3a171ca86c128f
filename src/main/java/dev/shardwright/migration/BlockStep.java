package dev.shardwright.migration;

import dev.shardwright.api.snapshot.MigrationReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.migration.access.SourceIndices;
import dev.shardwright.migration.plan.CatchUp;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The step of a Migration that blocks writes to the source before the last copy, for both methods of copying. */
final class BlockStep {
    /** If the source still changes after this number of rounds, its writes are not really blocked. */
    static final int MOST_ROUNDS = 5;

    /** After so many indices, the status is written again. This fails if the user has requested a roll-back. */
    private static final int BATCH = 100;

    private final MigrationContext context;

    BlockStep(MigrationContext context) {
        this.context = context;
    }

    /** Records the indices, blocks writes to them, and checks the result. */
    void blockWrites() {
        SourceIndices source = context.source();
        context.method().requireRounds(source);
        if (context.reopens(MigrationReason.IndexClosed, source.closedMessage().map(Message::of))
                || context.reopens(
                        MigrationReason.WarmIndices, source.warmMessage(true).map(Message::of))) {
            return;
        }
        if (!source.writable().isEmpty()) {
            if (context.status().blockedAt() == null && CatchUp.isOutdated(context.catchUp(), context.now())) {
                new CatchUpSteps(context).beginRound(CatchUp.restarted(context.catchUp()));
                return;
            }
            if (context.cutover().hasSwitchedBefore()
                    || (context.status().blockedAt() == null
                            && context.reopens(
                                    MigrationReason.TargetNotPrepared,
                                    context.cutover().prepareTarget(source)))) {
                return;
            }
            Consumer<List<String>> block = block();
            context.references().keepSecrets(context.migration());
            for (int from = 0; from < source.writable().size(); from += BATCH) {
                int to = Math.min(from + BATCH, source.writable().size());
                List<String> batch = source.writable().subList(from, to);
                context.next(context.report().aboutToBlock(batch));
                context.cutover().markBlocked();
                block.accept(batch);
            }
            List<String> stillWritable = context.source().writable();
            if (!stillWritable.isEmpty()) {
                throw new WaitingException(
                        MigrationReason.StillWritable,
                        "another client has allowed writes to the source, or created an index: "
                                + ShortList.of(stillWritable) + ". Writes to them are blocked, too");
            }
        }
        int round = CatchUp.currentRound(context.migration()) + 1;
        if (round - CatchUp.lastRound(context.migration()) > MOST_ROUNDS) {
            throw new FailedException(
                    MigrationReason.SourceChanges, "the source still changes although writes are blocked");
        }
        context.next(context.report().lastRound(context.method().lastPhase(), round));
    }

    private Consumer<List<String>> block() {
        Predicate<String> bySetting = context.method().blockedBySetting();
        return indices -> {
            context.clusters()
                    .blockWritesBySetting(indices.stream().filter(bySetting).toList());
            context.clusters()
                    .blockWrites(indices.stream().filter(bySetting.negate()).toList());
        };
    }
}
