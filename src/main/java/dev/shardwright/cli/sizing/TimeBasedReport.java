package dev.shardwright.cli.sizing;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.cli.sizing.calculation.CapacityRules;
import dev.shardwright.cli.sizing.calculation.ClusterSize;
import dev.shardwright.cli.sizing.calculation.DataRetention;
import dev.shardwright.cli.sizing.calculation.HeapNeed;
import dev.shardwright.cli.sizing.calculation.IndexLayout;
import dev.shardwright.cli.sizing.calculation.NodeCount;
import dev.shardwright.cli.sizing.calculation.NodeMemory;
import dev.shardwright.cli.sizing.calculation.Peak;
import dev.shardwright.cli.sizing.calculation.Period;
import dev.shardwright.cli.sizing.calculation.TimeBasedData;
import dev.shardwright.cli.sizing.calculation.WorkingInput;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains the plan for data that is written all the time and deleted when it is old. */
final class TimeBasedReport {
    private final TimeBasedData data;
    private final ClusterSize size;
    private final IndexLayout indices;
    private final Peak peak;

    private TimeBasedReport(TimeBasedData data) {
        this.data = data;
        this.size = data.cluster();
        this.indices = size.indices();
        this.peak = data.peak();
    }

    static PlanReport of(TimeBasedData data) {
        TimeBasedReport report = new TimeBasedReport(data);
        return new PlanReport(
                data.daily() + " a day, kept for " + data.retention(),
                report.size,
                report.figures(),
                report.notes(),
                report.advice(),
                Optional.of(report.indexRules()));
    }

    private PlanReport.IndexRules indexRules() {
        String date =
                switch (data.period()) {
                    case Day -> "yyyy.MM.dd";
                    // Without the letter, the first week could be January, and would be kept longer.
                    case Week -> "xxxx.'w'ww";
                    case Month -> "yyyy.MM";
                    case Year -> "yyyy";
                };
        Map<String, String> ages = new LinkedHashMap<>();
        if (isOptimized()) {
            ages.put("optimizeAfter", "1d");
        }
        if (data.retention().closesIndices()) {
            ages.put("closeAfter", DataRetention.DAYS_UNTIL_CLOSED + "d");
        }
        ages.put("deleteAfter", data.retention().abbreviated());
        return new PlanReport.IndexRules(date, ages);
    }

    /**
     * Whether the plan force-merges indices after one day. It does not with the shortest retention, because the index
     * is deleted at that age.
     */
    private boolean isOptimized() {
        return data.retention().indices(Period.Day) > 1;
    }

    private List<Figure> figures() {
        ClusterFigures common = new ClusterFigures(size, data.replicas());
        List<Figure> figures = new ArrayList<>();
        int days = data.period().days();
        figures.add(Figure.size(
                "indexSize",
                indices.size(),
                data.daily() + " a day x " + days + (days == 1 ? " day" : " days"),
                "Each " + data.period() + " has its own index, so that old data is deleted as whole indices."));
        figures.add(Figure.count(
                "indices",
                indices.count(),
                data.retention() + " / 1 " + data.period(),
                "Each is deleted when its data is old enough."));
        figures.addAll(common.requiredSpace());
        figures.add(Figure.count(
                "peakDays",
                peak.days(),
                data.retention() + " + 1 " + data.period() + (data.retention().closesIndices() ? " + 1 day" : ""),
                "An index is deleted when its newest data is old enough"
                        + (data.retention().closesIndices() ? ", and a closed one after the next snapshot." : ".")));
        ByteSize space = NodeCount.diskSpace(peak.data().times(1L + data.replicas()));
        figures.add(Figure.size(
                "peakDiskSpace",
                space,
                peakContent(1 + data.replicas()) + " / " + CapacityRules.DISK_PERCENT + " %",
                "The disks are planned for this, just before the oldest index is deleted."));
        figures.addAll(common.nodes(space));
        figures.addAll(common.disks());
        figures.addAll(peakOfDisks());
        figures.addAll(common.shards(reasonOfShardSize()));
        figures.add(Figure.count(
                "peakShardsPerNodeWithOneNodeLost",
                peak.shardsPerNodeWithOneNodeLost(size),
                peak.indices() + " indices x " + indices.shardsPerIndex() + " shards / " + (size.dataNodes() - 1)
                        + " data nodes",
                "The same limit: above it, Elasticsearch creates no more indices."));
        figures.addAll(
                data.nodeMemory().isPresent() ? common.givenMemory() : common.necessaryMemory(data.heapNeed(size)));
        return figures;
    }

    private List<Figure> peakOfDisks() {
        ByteSize stored = peak.stored(indices);
        long nodes = size.dataNodes();
        return List.of(
                Figure.size("peakStoredData", stored, peakContent(indices.copies()), "The primaries and all replicas."),
                Figure.percent(
                        "peakDiskUsage",
                        size.diskUsage(stored, nodes),
                        stored + " / (" + nodes + " x " + size.nodeDisk() + ")",
                        "The rule is at most " + CapacityRules.DISK_PERCENT + " %."),
                Figure.percent(
                        "peakDiskUsageWithOneNodeLost",
                        peakWithOneNodeLost(size),
                        stored + " / (" + (nodes - 1) + " x " + size.nodeDisk() + ")",
                        "The most that the disks must hold. It stays below " + CapacityRules.WATERMARK_PERCENT
                                + " %."));
    }

    private String peakContent(int copies) {
        return peak.days() + " x " + data.daily() + " x " + copies + (copies == 1 ? " copy" : " copies");
    }

    private double peakWithOneNodeLost(ClusterSize cluster) {
        return cluster.diskUsage(peak.stored(cluster.indices()), cluster.dataNodes() - 1);
    }

    private String reasonOfShardSize() {
        if (data.largestShard().compareTo(CapacityRules.LARGEST_SHARD) < 0) {
            return "At most " + data.largestShard() + ", " + CapacityRules.SHARD_PERCENT
                    + " % of a disk, so that the disks fill evenly.";
        }
        return isSmall(size)
                ? "Below the " + bounds() + " that are best for analytics."
                : bounds() + " are best for analytics.";
    }

    private List<String> notes() {
        List<String> notes = Notes.of(size);
        ClusterSize without = data.withoutExtraReplica().cluster();
        if (peakWithOneNodeLost(size) > CapacityRules.DISK_PERCENT) {
            notes.addFirst("When one node is lost, the disks are "
                    + Figure.percent(size.diskUsageWithOneNodeLost()) + " full, and "
                    + Figure.percent(peakWithOneNodeLost(size)) + " at the peak. This is above the rule of "
                    + CapacityRules.DISK_PERCENT + " %, because the spare room is used for another replica. With"
                    + " --no-extra-replica, it is " + Figure.percent(without.diskUsageWithOneNodeLost()) + " and "
                    + Figure.percent(peakWithOneNodeLost(without)) + ".");
        }
        if (!without.nodeMemory().equals(size.nodeMemory())) {
            notes.add("Because of the extra replica, a node needs "
                    + size.nodeMemory().total() + " of memory. With --no-extra-replica, it needs "
                    + without.nodeMemory().total() + ".");
        }
        HeapNeed need = data.heapNeed(size);
        if (lacksHeap(data)) {
            notes.add("The shards and data of a node need " + need.heap() + " of heap, and it has "
                    + size.nodeMemory().heap() + ". "
                    + (need.fits(NodeMemory.LARGEST_HEAP)
                            ? "Leave out --node-memory and --heap to get enough."
                            : "Use a smaller --node-disk, to get more nodes."));
        }
        if (isSmall(size) && indices.primaries() > 1) {
            notes.add(
                    "Shards of " + indices.shardSize() + " are smaller than the " + bounds()
                            + " that are best for analytics. They work, but many small shards need more memory than a few large ones.");
        }
        better().ifPresent(notes::add);
        return notes;
    }

    /** Other indices for the same data and nodes that keep more of the rules, or need less memory. */
    private Optional<String> better() {
        return Stream.of(Period.values())
                .filter(period -> period.compareTo(data.period()) >= 0)
                .flatMap(p -> Stream.of(data.with(p, data.primariesPerNode()), data.with(p, Optional.of(1))))
                .filter(other -> isAlternative(other) && isBetter(other))
                .min(Comparator.comparingInt(TimeBasedReport::brokenRules)
                        .thenComparingLong(other -> other.cluster().shardsPerNode()))
                .map(this::suggestion);
    }

    private boolean isAlternative(TimeBasedData other) {
        return other.possibleCluster()
                .filter(cluster -> cluster.dataNodes() <= size.dataNodes()
                        && cluster.indices().replicas() >= indices.replicas())
                .filter(cluster ->
                        other.period() == data.period() || cluster.indices().count() >= WorkingInput.FEWEST_INDICES)
                .isPresent();
    }

    private boolean isBetter(TimeBasedData other) {
        boolean needsLess =
                other.cluster().nodeMemory().total().compareTo(size.nodeMemory().total()) < 0;
        return brokenRules(other) < brokenRules(data) || (brokenRules(other) == brokenRules(data) && needsLess);
    }

    private String suggestion(TimeBasedData other) {
        ClusterSize otherSize = other.cluster();
        return "With"
                + (other.period() == data.period() ? "" : " --index-period " + other.period())
                + (other.primariesPerNode().equals(data.primariesPerNode()) ? "" : " --primaries-per-node 1")
                + ", shards have " + otherSize.indices().shardSize() + ", and each node has "
                + otherSize.shardsPerNode() + " of them and "
                + otherSize.nodeMemory().total() + " of memory.";
    }

    /**
     * Scores the rules that a plan breaks; lower is better. Too little heap counts twice, because it is worse than
     * small shards.
     */
    private static int brokenRules(TimeBasedData data) {
        return (lacksHeap(data) ? 2 : 0) + (isSmall(data.cluster()) ? 1 : 0);
    }

    private static boolean lacksHeap(TimeBasedData data) {
        ClusterSize size = data.cluster();
        return !data.heapNeed(size).fits(size.nodeMemory().heap());
    }

    private static boolean isSmall(ClusterSize size) {
        return size.indices().shardSize().compareTo(CapacityRules.SMALLEST_SHARD) < 0;
    }

    private static String bounds() {
        return CapacityRules.SMALLEST_SHARD.bytes() / ByteSize.GB.bytes() + " to " + CapacityRules.LARGEST_SHARD;
    }

    private List<String> advice() {
        List<String> advice = new ArrayList<>();
        if (isOptimized()) {
            advice.add("When its " + data.period()
                    + " is over, force-merge an index and make it read-only: searches are" + " faster.");
        }
        if (data.retention().closesIndices()) {
            advice.add("Close indices that nobody has searched for a year: they then need no memory.");
        }
        return advice;
    }
}
