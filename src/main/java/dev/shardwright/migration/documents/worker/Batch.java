package dev.shardwright.migration.documents.worker;

import dev.shardwright.migration.documents.worker.client.DocumentsApi.SeqRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;

/**
 * Blocks of one shard that are handled together. A block is a fixed range of sequence numbers, and belongs to one pod.
 *
 * @param blocks the first sequence number of each block, rising
 */
record Batch(List<Long> blocks) {
    static final int BLOCK = 1024;

    /** One search counts the documents of all blocks of a region. */
    static final long REGION = 1024L * BLOCK;

    /** About one page of documents. A killed pod repeats a few of these. */
    static final int FOR_CONTENT = 2 * BLOCK;

    /** Elasticsearch 7.0 allows 10,000 buckets in an answer. */
    static final int FOR_KEYS = 8 * BLOCK;

    /** Each block can be a clause of a query. */
    static final int MOST_RANGES = 128;

    /** @param documents how many documents each block has */
    static List<Batch> of(SortedMap<Long, Integer> documents, int most) {
        List<Batch> batches = new ArrayList<>();
        List<Long> blocks = new ArrayList<>();
        int size = 0;
        for (Map.Entry<Long, Integer> block : documents.entrySet()) {
            if ((size > 0 && size + block.getValue() > most) || blocks.size() == MOST_RANGES) {
                batches.add(new Batch(List.copyOf(blocks)));
                blocks.clear();
                size = 0;
            }
            blocks.add(block.getKey());
            size += block.getValue();
        }
        if (!blocks.isEmpty()) {
            batches.add(new Batch(List.copyOf(blocks)));
        }
        return batches;
    }

    static long blockOf(long seqNo) {
        return seqNo - seqNo % BLOCK;
    }

    /** The part of a range that is in the region of its beginning. */
    static SeqRange firstRegion(long from, long to) {
        return new SeqRange(from, Math.min(to, from - from % REGION + REGION - 1));
    }

    long end() {
        return blocks.getLast() + BLOCK - 1;
    }

    /** The parts of its blocks that are in a range. */
    List<SeqRange> within(SeqRange range) {
        List<SeqRange> ranges = new ArrayList<>();
        for (long block : blocks) {
            long first = Math.max(range.from(), block);
            long last = Math.min(range.to(), block + BLOCK - 1);
            if (first <= last) {
                boolean continues = !ranges.isEmpty() && ranges.getLast().to() + 1 == first;
                ranges.add(new SeqRange(continues ? ranges.removeLast().from() : first, last));
            }
        }
        return ranges;
    }
}
