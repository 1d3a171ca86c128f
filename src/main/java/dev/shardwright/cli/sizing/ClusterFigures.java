package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.cli.sizing.calculation.CapacityRules;
import dev.shardwright.cli.sizing.calculation.ClusterSize;
import dev.shardwright.cli.sizing.calculation.HeapNeed;
import dev.shardwright.cli.sizing.calculation.IndexLayout;
import dev.shardwright.cli.sizing.calculation.NodeCount;
import dev.shardwright.cli.sizing.calculation.NodeMemory;
import java.util.ArrayList;
import java.util.List;

/** The figures that every plan has, in the order in which they follow from each other. */
final class ClusterFigures {
    private final ClusterSize size;
    private final IndexLayout indices;
    private final int requestedReplicas;

    ClusterFigures(ClusterSize size, int requestedReplicas) {
        this.size = size;
        this.indices = size.indices();
        this.requestedReplicas = requestedReplicas;
    }

    List<Figure> requiredSpace() {
        ByteSize required = indices.size().times(indices.count()).times(1L + requestedReplicas);
        ByteSize space = NodeCount.diskSpace(required);
        return List.of(
                Figure.size(
                        "requiredData",
                        required,
                        content(1 + requestedReplicas),
                        "The primaries and the requested replicas."),
                Figure.size(
                        "requiredDiskSpace",
                        space,
                        required + " / " + CapacityRules.DISK_PERCENT + " %",
                        "Disks need free space for merges. Above " + CapacityRules.WATERMARK_PERCENT
                                + " %, Elasticsearch allocates no shards to a node."));
    }

    /**
     * The figures for the number of data nodes and of master nodes, and for the memory of the master nodes.
     *
     * @param space what the disks must have together
     */
    List<Figure> nodes(ByteSize space) {
        List<Figure> figures = new ArrayList<>(
                List.of(
                        dataNodes(space),
                        Figure.count(
                                "dedicatedMasterNodes",
                                size.dedicatedMasters(),
                                size.dedicatedMasters() == 0
                                        ? "the data nodes are the master nodes"
                                        : "2 are a majority, + 1 that can be lost",
                                "From " + CapacityRules.NODES_WITH_DEDICATED_MASTERS
                                        + " data nodes on, master nodes hold no data, so that searches cannot slow them down.")));
        if (size.dedicatedMasters() > 0) {
            figures.add(
                    Figure.size(
                            "memoryPerMasterNode",
                            size.masterMemory(),
                            "2 GB for each " + ClusterSize.DATA_NODES_PER_MASTER_GB + " of " + size.dataNodes()
                                    + " data nodes",
                            "From 4 to 62 GB, and half of it is heap. A small cluster with smaller data nodes gets their size."));
        }
        return figures;
    }

    private Figure dataNodes(ByteSize space) {
        String formula;
        String reason;
        switch (size.nodeCount().rule()) {
            case DiskSpace -> {
                formula = space + " / " + size.nodeDisk() + ", rounded up, + 1";
                reason = "When one node is lost, the others have room for its data.";
            }
            case Writes -> {
                formula = "the data of a day, with replicas / " + HeapNeed.MOST_WRITTEN + ", rounded up";
                reason = "A node with the largest heap writes this much in a day.";
            }
            case OneNodePerPrimary -> {
                formula = "one for each primary";
                reason = "A search waits for the slowest shard. Each has its own node, as in your measurement.";
            }
            case MasterElection -> {
                formula = "at least " + CapacityRules.MASTER_NODES;
                reason = "When one of three master nodes is lost, the others can still elect a master.";
            }
            case OneNodePerCopy -> {
                formula = "1 primary + " + requestedReplicas + " replicas";
                reason = "Elasticsearch puts each copy of a shard on another node.";
            }
            default -> throw new IllegalStateException(size.nodeCount().toString());
        }
        return Figure.count("dataNodes", size.dataNodes(), formula, reason);
    }

    List<Figure> disks() {
        boolean extra = indices.replicas() > requestedReplicas;
        ByteSize stored = indices.stored();
        return List.of(
                Figure.count(
                        "replicas",
                        indices.replicas(),
                        extra ? requestedReplicas + " requested + 1" : "as requested",
                        extra
                                ? "The disks have room for another copy: searches are faster, and one more node can be lost."
                                : indices.replicas() == 0
                                        ? "The data of a lost node is lost until you restore a snapshot."
                                        : "When a node is lost, others have copies of its shards."),
                Figure.size("storedData", stored, content(indices.copies()), "The primaries and all replicas."),
                Figure.percent(
                        "diskUsage",
                        size.diskUsage(),
                        stored + " / (" + size.dataNodes() + " x " + size.nodeDisk() + ")",
                        "The rule is at most " + CapacityRules.DISK_PERCENT + " %."),
                Figure.percent(
                        "diskUsageWithOneNodeLost",
                        size.diskUsageWithOneNodeLost(),
                        stored + " / (" + (size.dataNodes() - 1) + " x " + size.nodeDisk() + ")",
                        size.diskUsageWithOneNodeLost() > CapacityRules.DISK_PERCENT
                                ? "Above the rule of " + CapacityRules.DISK_PERCENT + " %, and below the "
                                        + CapacityRules.WATERMARK_PERCENT
                                        + " % at which Elasticsearch stops allocating shards."
                                : "The same rule: the other nodes take over the data of the lost one."));
    }

    List<Figure> shards(String reasonOfShardSize) {
        long nodes = size.dataNodes();
        boolean isEven = indices.primaries() % nodes == 0;
        return List.of(
                Figure.count(
                        "primariesPerIndex",
                        indices.primaries(),
                        isEven
                                ? indices.primaries() / nodes + " x " + nodes + " data nodes"
                                : "as few as the largest shard allows",
                        (isEven
                                        ? "With a multiple of the data nodes, each node does the same work."
                                        : "A multiple of the data nodes would give small or too many shards.")
                                + " It is fixed when an index is created."),
                Figure.size(
                        "shardSize",
                        indices.shardSize(),
                        indices.size() + " / " + indices.primaries() + " primaries",
                        reasonOfShardSize),
                Figure.count(
                        "shards",
                        indices.shards(),
                        indices.count() + " x " + indices.primaries() + " primaries x " + indices.copies() + " copies",
                        "Each needs some memory, also when nobody searches it."),
                Figure.count(
                        "shardsPerNodeAndIndex",
                        Math.ceilDiv(indices.shardsPerIndex(), nodes),
                        indices.primaries() + " primaries x " + indices.copies() + " copies / " + nodes + " data nodes",
                        isEven
                                ? "Every node has the same number of shards of each index."
                                : "Rounded up: some nodes have fewer."),
                Figure.count(
                        "shardsPerNode",
                        size.shardsPerNode(),
                        indices.shards() + " / " + nodes + " data nodes",
                        "Elasticsearch allows " + CapacityRules.SHARDS_PER_NODE + " (cluster.max_shards_per_node)."));
    }

    /** The memory that the user has named. */
    List<Figure> givenMemory() {
        NodeMemory memory = size.nodeMemory();
        boolean half = memory.equals(NodeMemory.of(memory.total()));
        return List.of(
                Figure.size("memoryPerNode", memory.total(), "as given", "The memory of the pod."),
                Figure.size(
                        "heapPerNode",
                        memory.heap(),
                        half ? "half of " + memory.total() + ", at most " + NodeMemory.LARGEST_HEAP : "as given",
                        "The file system cache uses the other part of the memory."),
                cpu());
    }

    /** The memory that the shards and the data need. */
    List<Figure> necessaryMemory(HeapNeed need) {
        NodeMemory memory = size.nodeMemory();
        return List.of(
                Figure.size(
                        "heapPerNode",
                        memory.heap(),
                        "the most of " + need.shards() + " shards / " + HeapNeed.SHARDS_PER_GB + ", " + need.stored()
                                + " stored / " + HeapNeed.STORED_PER_GB + ", " + need.written() + " written a day / "
                                + HeapNeed.WRITTEN_PER_GB,
                        "In GB, from 2 to 31. Searches can need more: measure with your data."),
                Figure.size(
                        "memoryPerNode",
                        memory.total(),
                        "2 x " + memory.heap(),
                        "The other half is for the file system cache."),
                cpu());
    }

    private Figure cpu() {
        ByteSize memory = size.nodeMemory().total();
        double cpus = NodeMemory.cpus(memory);
        return new Figure(
                "cpuPerNode",
                cpus,
                Figure.number(cpus),
                memory + " / " + NodeMemory.GB_PER_CPU + " GB",
                "The request of the pod. It has no limit, so it can use idle CPUs of its host.");
    }

    private String content(int copies) {
        return (indices.count() == 1 ? "" : indices.count() + " x ") + indices.size() + " x " + copies
                + (copies == 1 ? " copy" : " copies");
    }
}
