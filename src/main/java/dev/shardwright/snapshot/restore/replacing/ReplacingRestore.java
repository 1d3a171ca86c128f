package dev.shardwright.snapshot.restore.replacing;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.Digest;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.snapshot.restore.ExistingIndices;
import dev.shardwright.snapshot.restore.PlainRestore;
import dev.shardwright.snapshot.restore.RestoreRun;
import dev.shardwright.snapshot.restore.RestoreStarter;
import dev.shardwright.snapshot.restore.RestoreVerifier;
import dev.shardwright.snapshot.restore.RestoreWorkflow;
import dev.shardwright.snapshot.restore.RestoredShards;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory.ResultText;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.record.AliasPlan;
import dev.shardwright.snapshot.restore.plan.record.ManagedBy;
import dev.shardwright.snapshot.restore.plan.record.Replacement;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.ReplaceCheck;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Restores and counts indices under temporary names, where no client reaches them. {@link IndexSwap} then puts them in
 * the place of the existing ones. If none exists, it is a plain restore.
 */
public final class ReplacingRestore extends RestoreWorkflow {
    private final PlainRestore plain;

    public ReplacingRestore(RestoreRun at) {
        super(at);
        this.plain = new PlainRestore(at);
    }

    @Override
    public void run() {
        if (check(() -> plain.withTuning(new ExistingIndices(at).judge(at.checkWithAllNodes(), this::plan)))) {
            at.record().replacement().ifPresentOrElse(this::replace, plain::run);
        }
    }

    private void replace(Replacement replacement) {
        RestoredShards shards = new RestoredShards(
                at, record -> Set.of(), (record, progress) -> progress.failure().map(Message::of));
        until(Step.Preparing, record -> start(record, new ParkedAliases(at.cluster(), replacement)));
        until(Step.Restoring, shards::copy);
        until(Step.Verifying, record -> verify(new RestoreVerifier(at, record, shards)));
        if (!at.report().hasFailed()) {
            until(Step.PuttingBack, record -> swap(record).ifPresent(IndexSwap::replace));
        }
        RestoreRecord record = setBack();
        end(at.report().ended(record, at.counts(), new ResultText(replacement.names(), "", "", earlierDocuments())));
    }

    private Optional<PreflightCheck.Result> plan(ReplaceCheck check, PreflightCheck.Result rest) {
        if (!check.passes()) {
            return Optional.empty();
        }
        Replacement replacement = check.replacement(id());
        RestoreRecord record = rest.record();
        for (Message warning : check.warnings()) {
            record = record.withWarning(warning);
        }
        RestoreRecord planned = record.withIndices(record.names(), replacement.targets(), record.missing())
                .with(coverage -> coverage.replacement(replacement)
                        .aliases(new AliasPlan(check.aliases().requested(), Map.of(), Map.of()))
                        .policies(ManagedBy.of(check.existing().values())));
        return Optional.of(new PreflightCheck.Result(check.facts(), rest.preflight(), rest.obstacles(), planned)
                .with(rest.obstacles(), check.notes()));
    }

    /** The ID of the replacement. It stays the same if the Restore comes back without its status. */
    private String id() {
        return Digest.shortOf(RestoreMark.name(at.restore()));
    }

    @Override
    public NewRestore request(RestoreRecord record) {
        boolean withAliases = record.aliases().map(AliasPlan::requested).orElse(false);
        return record.replacement()
                .map(to -> plain.request(record).asSuccessor(to.renaming(), to.id(), withAliases))
                .orElseGet(() -> plain.request(record));
    }

    private void start(RestoreRecord record, ParkedAliases aliases) {
        new RestoreStarter(at, record, this::request) {
            @Override
            protected RestoreRecord leaveOutAliases(RestoreRecord started) {
                return aliases.park(started);
            }

            @Override
            protected Optional<RestoreRecord> afterRefusal(RestoreRecord refused, ErrorResponse why) {
                return request(refused).aliases() && why.reason().contains("alias")
                        ? Optional.of(ParkedAliases.givenUp(refused, why))
                        : super.afterRefusal(refused, why);
            }
        }.start();
    }

    private static void verify(RestoreVerifier verifier) {
        verifier.verify(verifier::countPatiently, "putting the restored indices in place");
    }

    /** The swap in the record, if this Restore has planned it. A record from a mark could name the work of another. */
    private Optional<IndexSwap> swap(RestoreRecord record) {
        return record.replacement().filter(to -> to.id().equals(id())).map(to -> new IndexSwap(at, record, to));
    }

    /** Completes the swap or takes it back. The indices that have the names then end as those of a plain restore. */
    @Override
    public void setBack(RestoreRecord record, boolean hasSucceeded) {
        Optional<IndexSwap> swap = swap(record);
        RestoreRecord inPlace = swap.map(IndexSwap::settle).orElse(record);
        if (hasSucceeded
                && swap.isPresent()
                && inPlace.made().size() < swap.get().replacement().indices().size()) {
            Message why = Message.of("another client has deleted a restored index");
            at.run().write(at.report().failing(RestoreReason.RestoreFailed, why));
        }
        plain.setBack(inPlace, hasSucceeded && !at.report().hasFailed());
    }

    /** Where the documents of the existing indices are now. */
    private Message earlierDocuments() {
        if (!at.status().replaced().isEmpty()) {
            return at.commands().describe(at.status().replaced());
        }
        return at.report().hasFailed() ? Message.of("Nothing was replaced") : Message.NONE;
    }

    @Override
    public Optional<String> unfinished(RestoreRecord record) {
        return record.replacement()
                .map(to -> "these indices may be blocked for writes, or missing: " + ShortList.of(to.names())
                        + ". Their documents may be in "
                        + ShortList.of(
                                to.indices().values().stream().map(to::keptName).toList())
                        + ", and their aliases on the restored indices " + ShortList.of(record.targetNames())
                        + ". The index template " + to.label() + " may have to be deleted. Also, "
                        + record.changed())
                .or(() -> plain.unfinished(record));
    }
}
