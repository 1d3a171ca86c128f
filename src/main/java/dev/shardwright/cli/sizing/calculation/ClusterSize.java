package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import java.math.BigDecimal;
import java.math.RoundingMode;

/**
 * The data nodes of a cluster and what they hold. All data nodes are alike.
 *
 * @param nodeDisk the disk of one data node
 * @param nodeMemory the memory of one data node
 */
public record ClusterSize(NodeCount nodeCount, ByteSize nodeDisk, NodeMemory nodeMemory, IndexLayout indices) {
    /** The disk of a master node without data. */
    public static final ByteSize MASTER_DISK = ByteSize.GB.times(10);

    /** For how many data nodes one GB of the heap of a master node is enough. */
    public static final int DATA_NODES_PER_MASTER_GB = 10;

    private static final ByteSize MASTER_MEMORY = ByteSize.GB.times(4);

    public long dataNodes() {
        return nodeCount.nodes();
    }

    public int dedicatedMasters() {
        return dataNodes() < CapacityRules.NODES_WITH_DEDICATED_MASTERS ? 0 : CapacityRules.MASTER_NODES;
    }

    /** The memory of a master node without data. In a small cluster, it is no more than that of a data node. */
    public ByteSize masterMemory() {
        ByteSize heap = ByteSize.GB.times(Math.ceilDiv(dataNodes(), DATA_NODES_PER_MASTER_GB));
        ByteSize needed = NodeMemory.forHeap(heap).total();
        if (needed.compareTo(MASTER_MEMORY) > 0) {
            return needed;
        }
        return nodeMemory.total().compareTo(MASTER_MEMORY) < 0 ? nodeMemory.total() : MASTER_MEMORY;
    }

    /** How full the disks are, in percent, rounded to one decimal place. */
    public double diskUsage() {
        return diskUsage(indices.stored(), dataNodes());
    }

    /** How full the disks are, in percent, when one data node is lost and the others have its data. */
    public double diskUsageWithOneNodeLost() {
        return diskUsage(indices.stored(), dataNodes() - 1);
    }

    /** The number of shards on each data node, rounded up. */
    public long shardsPerNode() {
        return Math.ceilDiv(indices.shards(), dataNodes());
    }

    public ByteSize disks() {
        ByteSize data = nodeDisk.times(dataNodes());
        return new ByteSize(data.bytes() + dedicatedMasters() * MASTER_DISK.bytes());
    }

    /** How full the disks of so many data nodes are with this data, in percent. */
    public double diskUsage(ByteSize stored, long nodes) {
        return BigDecimal.valueOf(stored.bytes())
                .movePointRight(2)
                .divide(
                        BigDecimal.valueOf(nodeDisk.bytes()).multiply(BigDecimal.valueOf(nodes)),
                        1,
                        RoundingMode.HALF_UP)
                .doubleValue();
    }
}
