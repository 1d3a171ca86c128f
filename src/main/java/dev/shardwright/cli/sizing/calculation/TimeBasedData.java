package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Data that is written all the time and deleted when it is old, such as logs. Each period has its own index.
 *
 * @param daily the data of one day, without replicas
 * @param replicas how many copies each primary has at least
 * @param extraReplica whether there may be one more if the disks have room for it; the nodes can then need more memory
 * @param primariesPerNode how many primaries of an index each data node has at least; empty for what suits the size of the index
 * @param nodeMemory the memory of a data node; empty for what its shards and data need
 */
public record TimeBasedData(
        ByteSize daily,
        DataRetention retention,
        Period period,
        int replicas,
        boolean extraReplica,
        Optional<Integer> primariesPerNode,
        ByteSize nodeDisk,
        Optional<NodeMemory> nodeMemory) {

    /** With two, the shards can be spread evenly also when a node is lost, or when nodes are added. */
    private static final int PRIMARIES_PER_NODE = 2;

    /**
     * The cluster for the peak.
     *
     * @throws InvalidInputException if it would exceed a limit
     */
    public ClusterSize cluster() {
        long count = retention.indices(period);
        NodeCount nodes = NodeCount.largest(
                replicas,
                Stream.of(
                        NodeCount.forDisks(peak().data().times(1L + replicas), nodeDisk),
                        new NodeCount(
                                daily.times(1L + replicas).partsOf(HeapNeed.MOST_WRITTEN), NodeCount.Rule.Writes)));
        long primaries = primaries(nodes, count);
        ClusterSize requested = size(nodes, new IndexLayout(count, indexSize(), primaries, replicas));
        if (!keepsShardLimit(requested)) {
            throw new InvalidInputException("this needs up to " + peak().shards(requested.indices())
                    + " shards, and with one of " + nodes.nodes() + " data nodes lost, Elasticsearch allows "
                    + CapacityRules.SHARDS_PER_NODE * (nodes.nodes() - 1) + " (cluster.max_shards_per_node)");
        }
        ClusterSize more = size(nodes, new IndexLayout(count, indexSize(), primaries, replicas + 1));
        return extraReplica && usesOnlySpareRoom(more) ? more : requested;
    }

    /** The cluster; empty if it would exceed a limit. */
    public Optional<ClusterSize> possibleCluster() {
        try {
            return Optional.of(cluster());
        } catch (InvalidInputException e) {
            return Optional.empty();
        }
    }

    public Peak peak() {
        return Peak.of(daily, retention, period);
    }

    public HeapNeed heapNeed(ClusterSize size) {
        return heapNeed(size.dataNodes(), size.indices());
    }

    /** A shard cannot be divided among nodes, so on a small disk it must be small too. */
    public ByteSize largestShard() {
        return Collections.min(List.of(
                CapacityRules.LARGEST_SHARD,
                nodeDisk.times(CapacityRules.SHARD_PERCENT).dividedBy(100)));
    }

    public TimeBasedData withoutExtraReplica() {
        return new TimeBasedData(daily, retention, period, replicas, false, primariesPerNode, nodeDisk, nodeMemory);
    }

    public TimeBasedData with(Period otherPeriod, Optional<Integer> otherPrimariesPerNode) {
        return new TimeBasedData(
                daily, retention, otherPeriod, replicas, extraReplica, otherPrimariesPerNode, nodeDisk, nodeMemory);
    }

    TimeBasedData with(ByteSize otherDaily, ByteSize otherDisk) {
        return new TimeBasedData(
                otherDaily, retention, period, replicas, extraReplica, primariesPerNode, otherDisk, nodeMemory);
    }

    private ByteSize indexSize() {
        return daily.times(period.days());
    }

    /** A multiple of the nodes if the index is large enough for that and the nodes can have so many; else as few as possible. */
    private long primaries(NodeCount nodeCount, long count) {
        long nodes = nodeCount.nodes();
        long fewest = indexSize().partsOf(largestShard());
        long perNode = Math.ceilDiv(fewest, nodes);
        if (primariesPerNode.isPresent()) {
            return nodes * Math.max(primariesPerNode.get(), perNode);
        }
        long most = indexSize().bytes() / CapacityRules.SPREAD_SHARD.bytes();
        return LongStream.of(nodes * Math.max(PRIMARIES_PER_NODE, perNode), nodes * perNode)
                .filter(even -> even <= CapacityRules.PRIMARIES_PER_INDEX)
                .filter(even -> even <= most || (perNode > 1 && even == nodes * perNode))
                .filter(even -> hasRoomForShards(size(nodeCount, new IndexLayout(count, indexSize(), even, replicas))))
                .findFirst()
                .orElse(fewest);
    }

    private ClusterSize size(NodeCount nodes, IndexLayout indices) {
        NodeMemory memory = nodeMemory.orElseGet(
                () -> NodeMemory.forHeap(heapNeed(nodes.nodes(), indices).heap()));
        return new ClusterSize(nodes, nodeDisk, memory, indices);
    }

    private HeapNeed heapNeed(long nodes, IndexLayout indices) {
        return new HeapNeed(
                Math.ceilDiv(indices.shards(), nodes),
                peak().stored(indices).dividedBy(nodes),
                daily.times(indices.copies()).dividedBy(nodes));
    }

    private boolean keepsShardLimit(ClusterSize size) {
        return peak().shardsPerNodeWithOneNodeLost(size) <= CapacityRules.SHARDS_PER_NODE;
    }

    private boolean hasRoomForShards(ClusterSize size) {
        return keepsShardLimit(size)
                && heapNeed(size).shardsFit(size.nodeMemory().heap());
    }

    /** Whether the peak keeps all rules, and stays below the watermark when one node is lost and another has one shard more. */
    private boolean usesOnlySpareRoom(ClusterSize size) {
        ByteSize stored = peak().stored(size.indices());
        ByteSize shard =
                daily.times(period.mostDays(1)).dividedBy(size.indices().primaries());
        ByteSize fullest = new ByteSize(stored.dividedBy(size.dataNodes() - 1).bytes() + shard.bytes());
        return size.indices().copies() <= size.dataNodes()
                && size.diskUsage(stored, size.dataNodes()) <= CapacityRules.DISK_PERCENT
                && size.diskUsage(fullest, 1) < CapacityRules.WATERMARK_PERCENT
                && keepsShardLimit(size)
                && heapNeed(size).fits(size.nodeMemory().heap());
    }
}
