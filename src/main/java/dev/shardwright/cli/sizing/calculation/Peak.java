package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;

/**
 * The most that a cluster holds. An index is deleted when its newest data is as old as the retention, so the oldest data is one
 * period older.
 *
 * @param days how many days of data that is, with the longest months and years
 * @param data their size, without replicas
 * @param indices how many indices exist at most, also in the moment between the creation of one and the deletion of another
 */
public record Peak(long days, ByteSize data, long indices) {

    static Peak of(ByteSize daily, DataRetention retention, Period period) {
        boolean inMonths = retention.unit().months() > 0 && period.months() > 0;
        long kept = inMonths
                ? Period.Month.mostDays(retention.count() * retention.unit().months() + period.months())
                : retention.unit().mostDays(retention.count()) + period.mostDays(1);
        // A closed index is opened, and deleted after the next nightly snapshot.
        long days = kept + (retention.closesIndices() ? 1 : 0);
        return new Peak(days, daily.times(days), Math.ceilDiv(days, period.days()) + 1);
    }

    /** The size of all data, including replicas. */
    public ByteSize stored(IndexLayout layout) {
        return data.times(layout.copies());
    }

    public long shards(IndexLayout layout) {
        return indices * layout.shardsPerIndex();
    }

    /** Elasticsearch also counts the shards of a lost node, but allows only what the other nodes may have. */
    public long shardsPerNodeWithOneNodeLost(ClusterSize size) {
        return Math.ceilDiv(shards(size.indices()), size.dataNodes() - 1);
    }
}
