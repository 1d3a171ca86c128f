package dev.shardwright.cli.sizing.calculation;

import dev.shardwright.base.capacity.ByteSize;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Finds the input that is closest to one whose cluster would exceed a limit, and that can be planned. */
public final class WorkingInput {
    /** An index is deleted as a whole. With fewer indices, much data would be kept too long. */
    public static final int FEWEST_INDICES = 10;

    private static final List<ByteSize> USUAL_DISKS = LongStream.of(10, 20, 50, 100, 200, 500, 1000, 2000, 5000, 10_000)
            .mapToObj(ByteSize.GB::times)
            .toList();

    private static final int MOST_CLUSTERS = 1024;

    private WorkingInput() {}

    /**
     * Input that can be planned.
     *
     * @param data that of one cluster
     * @param clusters among how many clusters the data is divided
     */
    public record Found(TimeBasedData data, long clusters) {}

    /** The retention and the replicas stay, because they are requirements. Empty if nothing else helps. */
    public static Optional<Found> near(TimeBasedData asked) {
        for (long clusters = 1; clusters <= MOST_CLUSTERS; clusters *= 2) {
            // The share is rounded as it is printed.
            ByteSize daily = clusters == 1
                    ? asked.daily()
                    : asked.daily().dividedBy(clusters).asPrinted();
            Optional<TimeBasedData> best = variants(asked, daily)
                    .filter(other -> other.possibleCluster().isPresent())
                    .min(closestTo(asked));
            if (best.isPresent()) {
                return Optional.of(new Found(best.get(), clusters));
            }
        }
        return Optional.empty();
    }

    /** The smallest shards and disks with which the index needs no more nodes than are possible. */
    public static SearchData near(SearchData asked) {
        ByteSize shard = asked.size().dividedBy(CapacityRules.DATA_NODES);
        ByteSize disk =
                NodeCount.diskSpace(asked.size().times(1L + asked.replicas())).dividedBy(CapacityRules.DATA_NODES - 1);
        return new SearchData(
                asked.size(),
                atLeast(asked.shardSize(), shard),
                asked.replicas(),
                asked.nodeMemory(),
                asked.nodeDisk().map(given -> atLeast(given, disk)));
    }

    private static ByteSize atLeast(ByteSize given, ByteSize needed) {
        return given.compareTo(needed) >= 0 ? given : ByteSize.GB.times(needed.partsOf(ByteSize.GB));
    }

    private static Stream<TimeBasedData> variants(TimeBasedData asked, ByteSize daily) {
        return Stream.concat(Stream.of(asked.nodeDisk()), USUAL_DISKS.stream())
                .map(disk -> asked.with(daily, disk))
                .flatMap(data -> Stream.of(Period.values())
                        .flatMap(period -> Stream.of(
                                data.with(period, asked.primariesPerNode()), data.with(period, Optional.empty()))));
    }

    /** Other indices cost nothing, so they come before other disks. */
    private static Comparator<TimeBasedData> closestTo(TimeBasedData asked) {
        return Comparator.comparingDouble((TimeBasedData other) -> Math.abs(Math.log(
                        (double) other.nodeDisk().bytes() / asked.nodeDisk().bytes())))
                .thenComparing(other -> other.period() != asked.period())
                .thenComparing(other -> !other.primariesPerNode().equals(asked.primariesPerNode()))
                .thenComparingLong(other ->
                        Math.max(0, FEWEST_INDICES - other.cluster().indices().count()))
                .thenComparingLong(other -> other.cluster().dataNodes())
                .thenComparingLong(other -> other.cluster().indices().shards());
    }
}
