package dev.shardwright.migration.documents.worker;

import dev.shardwright.base.elasticsearch.index.DocumentKey;
import dev.shardwright.migration.documents.worker.DocumentSync.Scope;
import dev.shardwright.migration.documents.worker.Ledger.Line;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.SeqRange;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;

/** Brings a pod's share of one shard of the source to the target: new and changed documents, and deletions. */
record SourceShard(ShardReader reader, Ledger ledger, DocumentSync sync) {
    /**
     * Copies the documents whose sequence numbers are above {@code after}, up to {@code upTo}.
     *
     * @param looksFirst see {@link DocumentSync#offer}
     * @param reached gets each sequence number up to which all is copied
     */
    void copy(long after, long upTo, boolean looksFirst, LongConsumer reached) {
        for (long from = after + 1; from <= upTo; ) {
            SeqRange region = Batch.firstRegion(from, upTo);
            SortedMap<Long, Integer> blocks = reader.blocks(region);
            if (!blocks.isEmpty()) {
                SortedMap<Long, Integer> counts = ledger.counts(from);
                blocks.keySet().forEach(block -> counts.put(block, Ledger.UNKNOWN));
                ledger.writeCounts(from, counts);
                Workers.inOrder(
                        Batch.of(blocks, Batch.FOR_CONTENT),
                        batch -> copy(batch, region, upTo, looksFirst),
                        (batch, lines) -> {
                            counts.putAll(lines);
                            ledger.writeCounts(region.from(), counts);
                            reached.accept(Math.min(batch.end(), region.to()));
                        });
            }
            from = region.to() + 1;
        }
        reached.accept(upTo);
    }

    private Map<Long, Integer> copy(Batch batch, SeqRange range, long upTo, boolean looksFirst) {
        Map<Long, Set<Line>> blocks = ledger.read(batch);
        List<DocumentKey> existing = new ArrayList<>();
        reader.read(batch.within(range), (page, mostBytes) -> {
            Map<Long, Set<Line>> changed = new HashMap<>();
            for (StoredDocument document : page) {
                changed.computeIfAbsent(Batch.blockOf(document.seqNo()), blocks::get)
                        .add(Line.of(document));
            }
            // The ledger comes first, so that it knows each document of the target, whenever the pod is killed.
            ledger.write(changed);
            existing.addAll(sync.offer(page, looksFirst, mostBytes));
        });
        sync.sync(existing, sync.gate().followsSource() ? Scope.changes(upTo) : Scope.copies(upTo));
        return sizes(blocks);
    }

    /**
     * Deletes on the target what the ledger has, and the source no longer.
     *
     * @param upTo how far this pod has copied
     * @param recordedUpTo how far all pods have
     * @return whether nothing is left to look at again
     */
    boolean delete(long upTo, long recordedUpTo) {
        boolean settled = true;
        for (long from = 0; from <= upTo; from += Batch.REGION) {
            SortedMap<Long, Integer> counts = ledger.counts(from);
            if (counts.isEmpty()) {
                continue;
            }
            SeqRange region = Batch.firstRegion(from, upTo);
            SortedMap<Long, Integer> live = reader.blocks(region);
            SortedMap<Long, Integer> changed = new TreeMap<>(counts);
            changed.entrySet().removeIf(block -> block.getValue().equals(live.get(block.getKey())));
            changed.replaceAll((block, count) -> count == Ledger.UNKNOWN ? Batch.BLOCK : count);
            if (!changed.isEmpty()) {
                List<Boolean> results = new ArrayList<>();
                Workers.inOrder(
                        Batch.of(changed, Batch.FOR_KEYS),
                        batch -> delete(batch, region, recordedUpTo),
                        (batch, result) -> {
                            counts.putAll(result.counts());
                            results.add(result.settled());
                        });
                ledger.writeCounts(from, counts);
                settled &= !results.contains(false);
            }
        }
        return settled;
    }

    private record Checked(Map<Long, Integer> counts, boolean settled) {}

    private Checked delete(Batch batch, SeqRange range, long recordedUpTo) {
        Map<Long, Set<Line>> blocks = ledger.read(batch);
        Map<Long, Integer> live = reader.sequenceNumbers(batch.within(range));
        List<Line> doubtful =
                blocks.values().stream()
                        .flatMap(Set::stream)
                        .collect(Collectors.groupingBy(Line::seqNo))
                        .entrySet()
                        .stream()
                        .filter(number -> number.getValue().size() > live.getOrDefault(number.getKey(), 0))
                        .flatMap(number -> number.getValue().stream())
                        .toList();
        if (doubtful.isEmpty()) {
            return new Checked(sizes(blocks), true);
        }
        Set<DocumentKey> unseen = doubtful.stream().map(Line::key).collect(Collectors.toCollection(HashSet::new));
        Map<DocumentKey, Long> found = reader.index()
                .ask(api -> api.locate(reader.index().name(), OptionalInt.of(reader.shard()), ids(unseen)));
        unseen.removeAll(found.keySet());
        Set<DocumentKey> gone = sync.sync(unseen, Scope.DELETIONS);
        Map<Long, Set<Line>> changed = new HashMap<>();
        boolean settled = true;
        for (Line line : doubtful) {
            long now = found.getOrDefault(line.key(), Long.MAX_VALUE);
            // The old line of an updated document stays until it has a new one. It could be deleted in between.
            if (gone.contains(line.key()) || (now > line.seqNo() && now <= recordedUpTo)) {
                changed.computeIfAbsent(Batch.blockOf(line.seqNo()), blocks::get)
                        .remove(line);
            } else if (now != line.seqNo()) {
                settled = false;
            }
        }
        ledger.write(changed);
        return new Checked(sizes(blocks), settled);
    }

    /** Checks that the target has each document of the ledger, and copies those that it lacks. */
    void copyMissing(long upTo) {
        for (long from = 0; from <= upTo; from += Batch.REGION) {
            Workers.inOrder(
                    Batch.of(ledger.counts(from), Batch.FOR_KEYS),
                    batch -> sync.sync(missing(batch), Scope.copies(upTo)),
                    (batch, absent) -> {});
        }
    }

    private Set<DocumentKey> missing(Batch batch) {
        Set<DocumentKey> keys = ledger.read(batch).values().stream()
                .flatMap(Set::stream)
                .map(Line::key)
                .collect(Collectors.toCollection(HashSet::new));
        IndexSide target = sync.target();
        Set<String> ids = ids(keys);
        // With routing, another document with the same ID could be counted in place of a missing one.
        boolean hasRouting = keys.stream().anyMatch(key -> key.routing().isPresent());
        if (keys.isEmpty() || (!hasRouting && target.ask(api -> api.count(target.name(), ids)) == keys.size())) {
            return Set.of();
        }
        keys.removeAll(target.ask(api -> api.locate(target.name(), OptionalInt.empty(), ids))
                .keySet());
        return keys;
    }

    private static Set<String> ids(Collection<DocumentKey> keys) {
        return keys.stream().map(DocumentKey::id).collect(Collectors.toSet());
    }

    private static Map<Long, Integer> sizes(Map<Long, Set<Line>> blocks) {
        return blocks.entrySet().stream().collect(Collectors.toMap(Map.Entry::getKey, block -> block.getValue()
                .size()));
    }
}
