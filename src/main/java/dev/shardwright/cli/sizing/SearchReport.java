package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.cli.sizing.calculation.CapacityRules;
import dev.shardwright.cli.sizing.calculation.ClusterSize;
import dev.shardwright.cli.sizing.calculation.IndexLayout;
import dev.shardwright.cli.sizing.calculation.NodeCount;
import dev.shardwright.cli.sizing.calculation.NodeMemory;
import dev.shardwright.cli.sizing.calculation.SearchData;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Explains the plan for an index that must answer searches fast. */
final class SearchReport {
    private SearchReport() {}

    static PlanReport of(SearchData data) {
        ClusterSize size = data.cluster();
        ByteSize heap = size.nodeMemory().heap().times(size.dataNodes());
        boolean fits = heap.compareTo(data.size()) > 0;
        List<String> notes = Notes.of(size);
        if (!fits) {
            notes.add("The heap of all nodes, " + heap + ", is smaller than the index. Searches may be slower than in"
                    + " your measurement: use a smaller --shard-size, or measure with all data.");
        }
        ByteSize peak = peakOfOneNode(size);
        if (size.diskUsage(peak, 1) >= CapacityRules.WATERMARK_PERCENT) {
            notes.add(
                    "When one node is lost, no other has room for one more whole shard, so its replicas stay unassigned"
                            + " until it is back. To have room, use "
                            + PlanRefusal.option(PlanOption.NodeDisk, SearchData.diskFor(peak)) + ".");
        }
        return new PlanReport(
                "an index of " + data.size() + " for fast searches",
                size,
                figures(data, size, heap, fits),
                notes,
                List.of("Measure again with all data and your real searches before you rely on the response time."),
                Optional.empty());
    }

    private static ByteSize peakOfOneNode(ClusterSize size) {
        return size.indices().shardSize().times(peakShards(size));
    }

    /**
     * The most shards that a node holds after another one is lost: usually one more than before. But without a replica
     * there is nothing to copy, and a node holds at most one copy of each shard.
     */
    private static long peakShards(ClusterSize size) {
        IndexLayout indices = size.indices();
        return indices.replicas() == 0 ? 1 : Math.min(indices.copies() + 1L, indices.primaries());
    }

    private static List<Figure> figures(SearchData data, ClusterSize size, ByteSize heap, boolean fits) {
        ClusterFigures common = new ClusterFigures(size, data.replicas());
        NodeMemory memory = size.nodeMemory();
        long nodes = size.dataNodes();
        List<Figure> figures = new ArrayList<>();
        figures.add(Figure.count(
                "requiredPrimaries",
                data.size().partsOf(data.shardSize()),
                data.size() + " / " + data.shardSize() + ", rounded up",
                "A shard of " + data.shardSize() + " answered fast enough in your measurement."));
        figures.addAll(common.requiredSpace());
        figures.addAll(common.nodes(NodeCount.diskSpace(size.indices().stored())));
        figures.add(Figure.size(
                "diskPerNode",
                size.nodeDisk(),
                data.nodeDisk().isPresent()
                        ? "as given"
                        : NodeCount.diskSpace(size.indices().stored()) + " / " + (nodes - 1)
                                + " data nodes, rounded up to 10 GB",
                "When one node is lost, the others together have room for its data."));
        figures.addAll(common.disks());
        figures.addAll(common.shards("At most the size that you have measured."));
        figures.add(Figure.size(
                "peakDataOfOneNode",
                peakOfOneNode(size),
                peakShards(size) + " shards x " + size.indices().shardSize(),
                "When one node is lost, some of the others get one of its shards each."));
        figures.addAll(common.givenMemory());
        figures.add(Figure.size(
                "heapOfAllNodes",
                heap,
                nodes + " x " + memory.heap(),
                (fits ? "More" : "Less") + " than the " + data.size() + " of the index."));
        ByteSize cache = new ByteSize(memory.total().bytes() - memory.heap().bytes());
        figures.add(Figure.size(
                "fileSystemCacheOfAllNodes",
                cache.times(nodes),
                nodes + " x (" + memory.total() + " - " + memory.heap() + ")",
                "Searches are fast while the data that they read is in this cache."));
        return figures;
    }
}
