package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyOrder.IndexCopy;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.DocumentSync.Scope;
import dev.shardwright.migration.documents.worker.TargetShard.Compared;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** The steps of a pod for one index of the source and its copy, and their stored progress. */
final class IndexPair {
    /**
     * How far a pod is with a shard of the source, in its sequence numbers.
     *
     * @param complete whether it was once checked that the target has all that was copied
     */
    record Followed(long copiedUpTo, long deletedUpTo, boolean complete) {
        static final Followed NOTHING = new Followed(-1, -1, false);
    }

    /** What a comparison has left open. */
    enum Open {
        NOTHING,
        DOUBTS,
        DOCUMENTS
    }

    private final CopyContext context;
    private final IndexCopy index;
    private final IndexSide source;
    private final IndexSide target;
    private final LayoutGate gate;
    private final DocumentSync sync;
    private final String prefix;
    private final int pod;

    IndexPair(IndexCopy index, CopyContext context) {
        this.context = context;
        this.index = index;
        source = new IndexSide(
                context.source(),
                index.source(),
                index.sourceUuid(),
                index.histories().source(),
                index.shards(),
                context.pauses());
        target = new IndexSide(
                context.target(),
                index.target(),
                index.targetUuid(),
                index.histories().target(),
                0,
                context.pauses());
        gate = new LayoutGate(context, source, index);
        sync = new DocumentSync(
                source,
                target,
                new TargetWriter(target, context, new WriteSize()),
                gate,
                new PageSize(context.workers(), context.rate()),
                context.tally());
        prefix = prefixOf(index);
        pod = context.share().pod();
    }

    /** The beginning of the IDs of its progress. */
    static String prefixOf(IndexCopy index) {
        return index.sourceUuid() + "-" + index.targetUuid();
    }

    String name() {
        return index.source();
    }

    boolean tracksChanges() {
        return index.tracksChanges();
    }

    void requireSameIndices() {
        source.requireSameIndex();
        target.requireSameIndex();
    }

    /**
     * For each shard of the source, the last operation that a round copies. It is the same for all pods. Otherwise one
     * could write a document that another one has already replaced by a later one with a lower version.
     */
    record Limit(List<Long> operations) {}

    /** @param findsMissing whether the order ends with a check for missing documents, as long as there was none */
    void copyChanges(String round, boolean findsMissing) {
        List<Long> last = source.lastOperations();
        List<Followed> before = followed(pod);
        if (shards().stream().allMatch(shard -> before.get(shard).copiedUpTo() == last.get(shard))) {
            return;
        }
        source.settle(last);
        List<Long> limit = context.control()
                .agreeOn(prefix + "-limit-" + round, new Limit(last), Limit.class)
                .operations();
        gate.pass();
        for (int shard : shards()) {
            Followed old = before.get(shard);
            if (last.get(shard) < old.copiedUpTo()) {
                source.requireSameIndex();
                throw new CopyProblem(
                        State.Differs,
                        "Shard " + shard + " of index " + name() + " of the source has lost writes that were"
                                + " already copied, for example by a restore.");
            }
            if (limit.get(shard) > old.copiedUpTo()) {
                boolean looksFirst = !findsMissing || old.complete();
                CopyProblem.within(followedId(shard, pod), () -> copy(shard, old, limit.get(shard), looksFirst));
            }
        }
    }

    private boolean copy(int shard, Followed old, long last, boolean looksFirst) {
        sourceShard(shard).copy(old.copiedUpTo(), last, looksFirst, upTo -> {
            // A shard can take days, and all of that is lost if it was restored meanwhile.
            source.requireSameHistory();
            store(shard, new Followed(upTo, old.deletedUpTo(), old.complete()));
        });
        return true;
    }

    void copyDeletions() {
        List<Followed> own = followed(pod);
        if (own.stream().allMatch(shard -> shard.deletedUpTo() == shard.copiedUpTo())) {
            return;
        }
        List<List<Followed>> all = IntStream.range(0, context.share().pods())
                .mapToObj(this::followed)
                .toList();
        // Searches must now see at least what any pod saw while it copied.
        source.settle(source.lastOperations());
        for (int shard : shards()) {
            Followed old = own.get(shard);
            long ofAll = all.stream()
                    .mapToLong(one -> one.get(shard).copiedUpTo())
                    .min()
                    .orElseThrow();
            if (old.deletedUpTo() < old.copiedUpTo()
                    && CopyProblem.within(
                            followedId(shard, pod), () -> sourceShard(shard).delete(old.copiedUpTo(), ofAll))) {
                store(shard, new Followed(old.copiedUpTo(), old.copiedUpTo(), old.complete()));
            }
        }
    }

    /**
     * Checks once for each shard that the target has all that was copied, and copies what it lacks. A comparison that
     * begins at the target cannot see a missing document, and counts differ while writers run.
     */
    void copyMissingOnce() {
        List<Followed> own = followed(pod);
        for (int shard : shards()) {
            Followed old = own.get(shard);
            if (!old.complete()) {
                sourceShard(shard).copyMissing(old.copiedUpTo());
                store(shard, new Followed(old.copiedUpTo(), old.deletedUpTo(), true));
            }
        }
    }

    /** For each shard of the target, the last operation that an order must compare. */
    record Due(List<Long> operations) {}

    /**
     * What the target had at the first comparison of an order. Each round can write as many changed documents as it
     * compares, so an order for a busy source would otherwise never end.
     */
    private List<Long> due(int order, List<Long> last) {
        String id = prefix + "-due-" + order + "-" + pod;
        Optional<Due> stored = context.control().read(id, Due.class);
        if (stored.isEmpty()) {
            context.control().write(id, new Due(last));
        }
        return stored.map(Due::operations).orElse(last);
    }

    Open compare(String round, CopyOrder order) {
        List<Long> last = target.lastOperations();
        List<Long> due = order.task() == CopyOrder.Task.Finish ? last : due(order.number(), last);
        List<Compared> before = compared(last.size());
        Open open = Open.NOTHING;
        boolean settled = false;
        long operations =
                source.lastOperations().stream().mapToLong(Long::longValue).sum();
        for (int shard = 0; shard < last.size(); shard++) {
            if (isComplete(before.get(shard), last.get(shard))) {
                continue;
            }
            if (!settled) {
                target.settle(last);
                settled = true;
            }
            String id = comparedId(shard);
            TargetShard comparison = new TargetShard(
                    new ShardReader(target, shard, context.share(), sync),
                    round,
                    operations,
                    before.get(shard),
                    progress -> store(id, progress));
            long upTo = last.get(shard);
            Compared now = CopyProblem.within(id, () -> comparison.compare(upTo));
            if (now.upTo() < due.get(shard)) {
                open = Open.DOCUMENTS;
            } else if (!isComplete(now, last.get(shard)) && open == Open.NOTHING) {
                open = Open.DOUBTS;
            }
        }
        return open;
    }

    private static boolean isComplete(Compared compared, long last) {
        return compared.upTo() == last && compared.doubts().isEmpty();
    }

    /** Whether this pod has compared each write to the target so far, and found no difference. */
    boolean isCompared() {
        List<Long> last = target.lastOperations();
        List<Compared> compared = compared(last.size());
        return IntStream.range(0, last.size()).allMatch(shard -> isComplete(compared.get(shard), last.get(shard)));
    }

    /** Whether all pods have followed the source up to its last operation. */
    boolean isFollowed() {
        List<Long> last = source.lastOperations();
        return IntStream.range(0, context.share().pods())
                .mapToObj(this::followed)
                .allMatch(one ->
                        shards().stream().allMatch(shard -> one.get(shard).deletedUpTo() == last.get(shard)));
    }

    void scanSource(String round) {
        new IndexScan(context, sync, source, prefix + "-source-" + round + "-" + pod).run(Scope.copies(Long.MAX_VALUE));
    }

    void scanTarget(String round) {
        new IndexScan(context, sync, target, prefix + "-target-" + round + "-" + pod).run(Scope.EVERYTHING);
    }

    record DocumentCounts(long source, long target) {
        boolean agree() {
            return source == target;
        }
    }

    DocumentCounts counts() {
        return new DocumentCounts(source.count(), target.count());
    }

    /**
     * Records that both indices are equal. Call it after the counts, if they agree, and both {@link #isFollowed} and
     * {@link #isCompared} hold.
     */
    void noteEqual() {
        EqualIndices.note(
                context,
                index,
                followed(pod).stream().map(Followed::deletedUpTo).toList(),
                compared(target.lastOperations().size()).stream()
                        .map(Compared::upTo)
                        .toList());
    }

    private List<Integer> shards() {
        return IntStream.range(0, index.shards()).boxed().toList();
    }

    private SourceShard sourceShard(int shard) {
        return new SourceShard(
                new ShardReader(source, shard, context.share(), sync),
                new Ledger(context.control(), prefix + "-" + shard, pod),
                sync);
    }

    private List<Followed> followed(int ofPod) {
        List<String> ids =
                shards().stream().map(shard -> followedId(shard, ofPod)).toList();
        return context.control().read(ids, Followed.class).stream()
                .map(stored -> stored.orElse(Followed.NOTHING))
                .toList();
    }

    private List<Compared> compared(int shards) {
        List<String> ids = IntStream.range(0, shards).mapToObj(this::comparedId).toList();
        return context.control().read(ids, Compared.class).stream()
                .map(stored -> stored.orElse(Compared.NOTHING))
                .toList();
    }

    private void store(int shard, Followed progress) {
        context.control().write(followedId(shard, pod), progress);
        context.tally().advanced(followedId(shard, pod));
    }

    private void store(String id, Compared progress) {
        context.control().write(id, progress);
        if (progress.doubts().values().stream().noneMatch(TargetShard.Doubt::real)) {
            context.tally().advanced(id);
        }
    }

    private String followedId(int shard, int ofPod) {
        return prefix + "-" + shard + "-followed-" + ofPod;
    }

    private String comparedId(int shard) {
        return prefix + "-" + shard + "-compared-with-versions-" + pod;
    }
}
