package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;

/** The limits that a plan keeps. */
public final class CapacityRules {
    /** Disks are filled to this share at most, also when one data node is lost. */
    public static final int DISK_PERCENT = 80;

    /** Elasticsearch allocates no shards to a node whose disk is fuller than this (its low disk watermark). */
    public static final int WATERMARK_PERCENT = 85;

    /** Smaller shards waste memory. */
    public static final ByteSize SMALLEST_SHARD = ByteSize.GB.times(20);

    /** Larger shards take long to search, and to copy to another node. */
    public static final ByteSize LARGEST_SHARD = ByteSize.GB.times(40);

    /** An index gets a primary for each node only if its shards then have this size. */
    public static final ByteSize SPREAD_SHARD = ByteSize.GB.times(5);

    /** The largest share of a disk for one shard. A node that has one more than the others then stays below the watermark. */
    public static final int SHARD_PERCENT = 4;

    /** Elasticsearch creates no index that would need more (cluster.max_shards_per_node). */
    public static final int SHARDS_PER_NODE = 1000;

    /** Elasticsearch creates no index with more. */
    public static final int PRIMARIES_PER_INDEX = 1024;

    /** The largest pool of an ElasticCluster. */
    public static final int DATA_NODES = 500;

    /** With fewer data nodes, they are the master nodes too. */
    public static final int NODES_WITH_DEDICATED_MASTERS = 4;

    /** With this number of master nodes, one can be lost, and the others still elect a master. */
    public static final int MASTER_NODES = 3;

    private CapacityRules() {}
}
