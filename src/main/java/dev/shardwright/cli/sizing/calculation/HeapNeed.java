package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import java.util.Collections;
import java.util.List;

/**
 * The load of a data node that decides its heap. The largest of the three needs counts.
 *
 * @param shards its shards
 * @param stored its data at the peak
 * @param written what it writes in a day, as primaries and as replicas
 */
public record HeapNeed(long shards, ByteSize stored, ByteSize written) {
    /** How many shards one GB of heap is enough for. */
    public static final int SHARDS_PER_GB = 20;

    /** With as much for the file system cache, this is 160 GB for each GB of memory: 10 TB on the largest node. */
    public static final ByteSize STORED_PER_GB = ByteSize.GB.times(320);

    /** The largest node then writes about 11 MB a second. */
    public static final ByteSize WRITTEN_PER_GB = ByteSize.GB.times(30);

    /** What a node with the largest heap writes in a day. */
    public static final ByteSize MOST_WRITTEN = WRITTEN_PER_GB.times(NodeMemory.LARGEST_HEAP.partsOf(ByteSize.GB));

    /** In whole GB. It can be more than a node should have. */
    public ByteSize heap() {
        return ByteSize.GB.times(Collections.max(List.of(
                Math.ceilDiv(shards, SHARDS_PER_GB), stored.partsOf(STORED_PER_GB), written.partsOf(WRITTEN_PER_GB))));
    }

    public boolean fits(ByteSize heap) {
        return heap().compareTo(heap) <= 0;
    }

    public boolean shardsFit(ByteSize heap) {
        return shards <= heap.times(SHARDS_PER_GB).bytes() / ByteSize.GB.bytes();
    }
}
