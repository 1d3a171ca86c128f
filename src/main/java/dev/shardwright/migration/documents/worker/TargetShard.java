package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.DocumentSync.Scope;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.SeqRange;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;

/**
 * Compares a pod's share of one shard of the target with the source. It follows the target's sequence numbers, so it sees
 * each write once, whoever has made it. It changes no content, but corrects a version: that loses nothing.
 *
 * <p>A difference is at first only a doubt, because the source may just have changed. If neither side has changed after the
 * next copy, it is real.
 */
final class TargetShard {
    /** After so many new doubts, a copy comes first. They are held in memory. */
    private static final int MOST_DOUBTS = 10_000;

    /**
     * Searches go on while each finds at least one in this many documents. A search costs a little for each ID that it
     * does not find, so below a quarter, gets are cheaper.
     */
    private static final int LEAST_SHARE = 4;

    /**
     * How far a pod has compared a shard.
     *
     * @param upTo all documents up to this sequence number were equal, except for the doubts
     * @param doubts by the sequence number on the target
     */
    record Compared(long upTo, SortedMap<Long, Doubt> doubts) {
        static final Compared NOTHING = new Compared(-1, new TreeMap<>());
    }

    /**
     * A document of the target that has differed from the source.
     *
     * @param original the state of the document on the source
     * @param round when that was seen
     * @param real whether it was confirmed. That can need a quiet source, and still holds when its writers are back
     */
    record Doubt(String original, String round, boolean real) {}

    private final ShardReader reader;
    private final DocumentSync sync;
    private final String round;
    private final String absent;
    private final Consumer<Compared> store;
    private final SortedMap<Long, Doubt> doubts;
    private long upTo;
    private int newDoubts;

    /**
     * Continues the comparison of a shard from its stored progress.
     *
     * @param round a name that differs after each copy
     * @param operations how many the source's index has had. A document that is absent twice can have existed in
     *     between, unless this is the same
     */
    TargetShard(ShardReader reader, String round, long operations, Compared before, Consumer<Compared> store) {
        this.reader = reader;
        this.sync = reader.sync();
        this.round = round;
        this.absent = "absent/" + operations;
        this.store = store;
        this.doubts = new TreeMap<>(before.doubts());
        this.upTo = before.upTo();
    }

    Compared compare(long last) {
        checkDoubts();
        while (upTo < last && newDoubts < MOST_DOUBTS) {
            SeqRange region = Batch.firstRegion(upTo + 1, last);
            List<Batch> all = Batch.of(reader.blocks(region), Batch.FOR_CONTENT);
            Iterable<Batch> batches = () ->
                    all.stream().takeWhile(batch -> newDoubts < MOST_DOUBTS).iterator();
            Workers.inOrder(batches, batch -> compare(batch, region), (batch, found) -> {
                doubts.putAll(found);
                newDoubts += found.size();
                upTo = Math.min(batch.end(), region.to());
                store.accept(new Compared(upTo, doubts));
            });
            if (newDoubts < MOST_DOUBTS) {
                upTo = region.to();
            }
        }
        Compared compared = new Compared(upTo, doubts);
        store.accept(compared);
        return compared;
    }

    private Map<Long, Doubt> compare(Batch batch, SeqRange range) {
        Map<Long, Doubt> found = new HashMap<>();
        List<DocumentKey> withOtherVersion = new ArrayList<>();
        reader.read(
                batch.within(range),
                (page, mostBytes) ->
                        found.putAll(differences(unconfirmed(page, mostBytes), mostBytes, withOtherVersion)));
        sync.sync(withOtherVersion, Scope.EVERYTHING);
        return found;
    }

    /**
     * The documents that searches of the source do not show as equal. The copy writes one shard of the source
     * after the other, so few searches, each in one shard, find nearly all. A search that is behind does no harm: the change
     * that it lacks is copied and compared later.
     */
    private List<StoredDocument> unconfirmed(List<StoredDocument> page, int mostBytes) {
        Map<DocumentKey, StoredDocument> open = new LinkedHashMap<>();
        page.forEach(copy -> open.put(copy.key(), copy));
        List<StoredDocument> others = new ArrayList<>();
        IndexSide source = sync.source();
        DocumentComparison comparison = new DocumentComparison(sync.target());
        for (boolean paysOff = true; paysOff && !open.isEmpty(); ) {
            int before = open.size();
            DocumentKey first = open.keySet().iterator().next();
            List<String> ids = open.keySet().stream().map(DocumentKey::id).toList();
            for (StoredDocument original : source.ask(api -> api.find(source.name(), first, ids, mostBytes))) {
                StoredDocument copy = open.remove(original.key());
                if (copy != null && !comparison.areEqual(copy, Optional.of(original))) {
                    others.add(copy);
                }
            }
            Optional.ofNullable(open.remove(first)).ifPresent(others::add);
            paysOff = (before - open.size()) * LEAST_SHARE >= before;
        }
        others.addAll(open.values());
        sync.tally().compared(page.size() - others.size());
        return others;
    }

    /**
     * The documents with other content than on the source.
     *
     * @param withOtherVersion gets the keys of those that differ only in their version
     */
    private Map<Long, Doubt> differences(List<StoredDocument> page, int mostBytes, List<DocumentKey> withOtherVersion) {
        if (page.isEmpty()) {
            return Map.of();
        }
        List<DocumentKey> keys = DocumentSync.keysOf(page);
        List<Optional<StoredDocument>> originals = sync.source().get(keys, mostBytes);
        Map<Long, Doubt> found = new HashMap<>();
        DocumentComparison comparison = new DocumentComparison(sync.target());
        for (int i = 0; i < page.size(); i++) {
            if (!comparison.haveSameContent(page.get(i), originals.get(i))) {
                found.put(page.get(i).seqNo(), new Doubt(state(keys.get(i), originals.get(i)), round, false));
            } else if (page.get(i).version() != originals.get(i).orElseThrow().version()) {
                withOtherVersion.add(keys.get(i));
            } else {
                sync.tally().compared(1);
            }
        }
        return found;
    }

    private String state(DocumentKey key, Optional<StoredDocument> original) {
        return GoneDocumentRule.is(key, original)
                ? original.get().version() + "/" + original.get().seqNo()
                : absent;
    }

    /**
     * Compares the documents of earlier doubts again, and throws if a difference is real. A document that was written
     * again or deleted no longer has its sequence number, which ends its doubt.
     */
    private void checkDoubts() {
        List<Long> open = new ArrayList<>(doubts.keySet());
        List<String> altered = new ArrayList<>();
        for (int from = 0; from < open.size() && altered.isEmpty(); from += Batch.MOST_RANGES) {
            List<Long> some = open.subList(from, Math.min(open.size(), from + Batch.MOST_RANGES));
            Map<Long, Doubt> remaining = new HashMap<>();
            List<DocumentKey> withOtherVersion = new ArrayList<>();
            reader.read(some.stream().map(seqNo -> new SeqRange(seqNo, seqNo)).toList(), (page, mostBytes) -> {
                remaining.putAll(differences(page, mostBytes, withOtherVersion));
                for (StoredDocument copy : page) {
                    Doubt now = remaining.get(copy.seqNo());
                    if (now != null && isConfirmed(doubts.get(copy.seqNo()), now)) {
                        remaining.put(copy.seqNo(), new Doubt(now.original(), round, true));
                        altered.add(describe(copy, now));
                    }
                }
            });
            sync.sync(withOtherVersion, Scope.EVERYTHING);
            some.forEach(seqNo -> doubts.remove(seqNo));
            doubts.putAll(remaining);
        }
        if (!altered.isEmpty()) {
            sync.source().requireSameIndex();
            store.accept(new Compared(upTo, doubts));
            throw new CopyProblem(
                    State.Altered,
                    "Index " + sync.target().name() + " of the target has " + altered.getFirst()
                            + (altered.size() == 1
                                    ? ""
                                    : ", and at least " + (altered.size() - 1) + " more that differ")
                            + ". Another client or a late write of a stopped pod can be the cause. Stop other writers of"
                            + " this index, if there are any, and delete the document on the target. If it differs again,"
                            + " the target changes what it stores: get it from both indices, and correct the mappings or"
                            + " settings of the target.");
        }
    }

    private boolean isConfirmed(Doubt before, Doubt now) {
        return before.real()
                || (!before.round().equals(round) && before.original().equals(now.original()));
    }

    private String describe(StoredDocument copy, Doubt doubt) {
        return CopyProblem.name(copy.key())
                + (doubt.original().equals(absent)
                        ? ", which the source does not have"
                        : " with other content than the source");
    }
}
