package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One index that must answer searches fast.
 *
 * @param size the data of the index, without replicas
 * @param shardSize the largest shard that answered fast enough when its user measured it on one node
 * @param replicas how many copies each primary has
 * @param nodeDisk the disk of a data node; empty for what the data needs
 */
public record SearchData(
        ByteSize size, ByteSize shardSize, int replicas, NodeMemory nodeMemory, Optional<ByteSize> nodeDisk) {
    private static final ByteSize DISK_STEP = ByteSize.GB.times(10);

    /** The disk for a node that holds this data. */
    public static ByteSize diskFor(ByteSize stored) {
        return DISK_STEP.times(NodeCount.diskSpace(stored).partsOf(DISK_STEP));
    }

    public ClusterSize cluster() {
        ByteSize stored = size.times(1L + replicas);
        NodeCount nodes = NodeCount.largest(
                replicas,
                Stream.concat(
                        Stream.of(new NodeCount(size.partsOf(shardSize), NodeCount.Rule.OneNodePerPrimary)),
                        nodeDisk.stream().map(disk -> NodeCount.forDisks(stored, disk))));
        ByteSize disk = nodeDisk.orElseGet(() -> diskFor(stored.dividedBy(nodes.nodes() - 1)));
        return new ClusterSize(nodes, disk, nodeMemory, new IndexLayout(1, size, nodes.nodes(), replicas));
    }
}
