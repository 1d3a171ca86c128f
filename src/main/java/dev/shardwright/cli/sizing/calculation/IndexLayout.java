package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;

/**
 * The indices of a cluster, which are all alike.
 *
 * @param count how many there are
 * @param size the data of one, without replicas
 * @param primaries the primary shards of one
 * @param replicas how many copies each primary has
 */
public record IndexLayout(long count, ByteSize size, long primaries, int replicas) {
    public IndexLayout {
        if (primaries > CapacityRules.PRIMARIES_PER_INDEX) {
            throw new InvalidInputException("an index of " + size + " would need " + primaries
                    + " primaries, and Elasticsearch allows " + CapacityRules.PRIMARIES_PER_INDEX);
        }
    }

    /** The primary and its replicas. */
    public int copies() {
        return 1 + replicas;
    }

    /** The size of all data, including replicas. */
    public ByteSize stored() {
        return size.times(count).times(copies());
    }

    public ByteSize shardSize() {
        return size.dividedBy(primaries);
    }

    /** The shards of one index, with replicas. */
    public long shardsPerIndex() {
        return primaries * copies();
    }

    /** The number of all shards, including replicas. */
    public long shards() {
        return count * shardsPerIndex();
    }
}
