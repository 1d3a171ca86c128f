package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.order.CopyReport.State;
import dev.shardwright.migration.documents.worker.client.DocumentsApi.SeqRange;
import dev.shardwright.migration.documents.worker.client.StoredDocument;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.ObjIntConsumer;

/** Reads a pod's share of a shard by sequence numbers. It needs no scroll, so nothing expires, and a copy may fail over. */
record ShardReader(IndexSide index, int shard, Share share, DocumentSync sync) {
    /** How many documents the blocks of this pod have in a range. Empty blocks are left out. */
    SortedMap<Long, Integer> blocks(SeqRange range) {
        SortedMap<Long, Integer> blocks =
                index.ask(api -> api.histogram(index.name(), shard, List.of(range), Batch.BLOCK));
        blocks.keySet().removeIf(block -> !share.has(index.uuid(), shard + block / Batch.BLOCK));
        return blocks;
    }

    /** How many documents have each sequence number in these ranges. */
    Map<Long, Integer> sequenceNumbers(List<SeqRange> ranges) {
        return index.ask(api -> api.histogram(index.name(), shard, ranges, 1));
    }

    /**
     * Reads the documents in these ranges, page by page.
     *
     * @param handler gets each page, and the most bytes that it may read for it
     */
    void read(List<SeqRange> ranges, ObjIntConsumer<List<StoredDocument>> handler) {
        Optional<Rest> rest = Optional.of(new Rest(ranges, Set.of()));
        while (rest.isPresent()) {
            rest = readPage(rest.get(), handler);
        }
    }

    /**
     * What is still to be read. It begins with the last number of the page before, which further documents can share.
     *
     * @param known the IDs with that number that were read
     */
    private record Rest(List<SeqRange> ranges, Set<String> known) {
        long first() {
            return ranges.getFirst().from();
        }

        Rest after(List<StoredDocument> page) {
            long last = page.getLast().seqNo();
            Set<String> read = new HashSet<>(last == first() ? known : Set.of());
            page.stream()
                    .filter(document -> document.seqNo() == last)
                    .forEach(document -> read.add(document.key().id()));
            return new Rest(from(last, ranges), read);
        }
    }

    private Optional<Rest> readPage(Rest rest, ObjIntConsumer<List<StoredDocument>> handler) {
        PageSize.Page<Optional<Rest>> request = (size, mostBytes) -> {
            List<StoredDocument> page =
                    index.ask(api -> api.read(index.name(), shard, rest.ranges(), rest.known(), size, mostBytes));
            sync.pages().saw(page);
            if (!page.isEmpty()) {
                handler.accept(page, mostBytes);
            }
            return page.size() < size ? Optional.empty() : Optional.of(rest.after(page));
        };
        return sync.pages().next(Integer.MAX_VALUE, request, why -> sync.tooLarge(first(rest), why));
    }

    private String first(Rest rest) {
        return index.ask(api -> api.firstKey(index.name(), shard, rest.ranges(), rest.known()))
                .map(CopyProblem::name)
                .orElseThrow(() ->
                        new CopyProblem(State.Waiting, index.cluster().about(index.name(), "a page is read again.")));
    }

    private static List<SeqRange> from(long first, List<SeqRange> ranges) {
        return ranges.stream()
                .filter(range -> range.to() >= first)
                .map(range -> new SeqRange(Math.max(first, range.from()), range.to()))
                .toList();
    }
}
