package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import java.time.Duration;
import java.util.Optional;

/**
 * For {@code conflict: Replace}. The usual steps restore and count the indices under temporary names, where no client
 * reaches them. {@link IndexSwap} then puts them in place. If no index exists, it is an ordinary restore.
 */
record ReplacePolicy() implements RestorePolicy {
    private static final KeepPolicy ORDINARY = new KeepPolicy(false, false);

    @Override
    public RestoreRun.Checked prepare(RestoreRun at) {
        return ORDINARY.prepare(at);
    }

    @Override
    public NewRestore request(Restore restore, RestoreRecord record) {
        NewRestore ordinary = ORDINARY.request(restore, record);
        return record.replacement()
                .map(to -> ordinary.asSuccessor(
                        to.renaming(),
                        to.id(),
                        record.aliases().map(AliasPlan::requested).orElse(false)))
                .orElse(ordinary);
    }

    @Override
    public Optional<Message> failure(
            Commands commands, RestoreProgress progress, RestoreRecord record, Duration interrupted) {
        return record.replacement().isEmpty()
                ? ORDINARY.failure(commands, progress, record, interrupted)
                : progress.failure().map(Message::of);
    }

    /**
     * The swap in the record, if this Restore has planned it. A record from a mark could name the work of another
     * Restore.
     */
    @Override
    public Optional<IndexSwap> swap(RestoreRun at, RestoreRecord record) {
        return record.replacement()
                .filter(to -> to.id().equals(ExistingIndices.replacementId(at.restore())))
                .map(to -> new IndexSwap(at, record, to));
    }

    @Override
    public void finish(RestoreRun at, RestoreRecord record, boolean hasSucceeded) {
        Optional<IndexSwap> swap = swap(at, record);
        if (swap.isEmpty()) {
            ORDINARY.finish(at, record, hasSucceeded);
            return;
        }
        RestoreRecord inPlace = swap.get().settle();
        if (hasSucceeded
                && !at.report().hasFailed()
                && inPlace.made().size() < swap.get().replacement().indices().size()) {
            at.run()
                    .write(at.report()
                            .failing(
                                    RestoreReason.RestoreFailed,
                                    Message.of("another client has deleted a restored index")));
        }
        ORDINARY.finish(at, inPlace, hasSucceeded && !at.report().hasFailed());
    }

    @Override
    public Optional<String> unfinished(RestoreRecord record) {
        return record.replacement().isEmpty()
                ? ORDINARY.unfinished(record)
                : record.replacement()
                        .map(to -> "these indices may be blocked for writes, or missing: " + ShortList.of(to.names())
                                + ". Their documents may be in "
                                + ShortList.of(to.indices().values().stream()
                                        .map(to::keptName)
                                        .toList())
                                + ", and their aliases on the restored indices " + ShortList.of(record.targetNames())
                                + ". The index template " + to.label() + " may have to be deleted. Also, "
                                + record.changed());
    }

    @Override
    public boolean isIsolated() {
        return false;
    }
}
