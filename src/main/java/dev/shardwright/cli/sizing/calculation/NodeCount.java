package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;
import java.util.Comparator;
import java.util.stream.Stream;

/**
 * How many data nodes are necessary.
 *
 * @param rule why there cannot be fewer
 */
public record NodeCount(long nodes, Rule rule) {
    /** The rules that each require a number of data nodes. */
    public enum Rule {
        /** The data fits on the disks, also when one node is lost. */
        DiskSpace,
        /** No node writes more than its heap is enough for. */
        Writes,
        /** Each shard is searched by its own node. */
        OneNodePerPrimary,
        /** A master can be elected when one node is lost. */
        MasterElection,
        /** Each copy of a shard is on another node. */
        OneNodePerCopy
    }

    /** The disk space for this data, with replicas, if disks are filled as far as the rule allows. */
    public static ByteSize diskSpace(ByteSize stored) {
        return stored.times(100).dividedBy(CapacityRules.DISK_PERCENT);
    }

    static NodeCount forDisks(ByteSize stored, ByteSize nodeDisk) {
        return new NodeCount(diskSpace(stored).partsOf(nodeDisk) + 1, Rule.DiskSpace);
    }

    /** The largest of these numbers, and of those that any cluster needs. */
    static NodeCount largest(int replicas, Stream<NodeCount> others) {
        NodeCount result = Stream.concat(
                        others,
                        Stream.of(
                                new NodeCount(CapacityRules.MASTER_NODES, Rule.MasterElection),
                                new NodeCount(1L + replicas, Rule.OneNodePerCopy)))
                .max(Comparator.comparingLong(NodeCount::nodes))
                .orElseThrow();
        if (result.nodes > CapacityRules.DATA_NODES) {
            throw new InvalidInputException(
                    "this needs " + result.nodes + " data nodes, and " + CapacityRules.DATA_NODES + " are possible");
        }
        return result;
    }
}
