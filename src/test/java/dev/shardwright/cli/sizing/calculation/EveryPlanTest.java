package dev.shardwright.cli.sizing.calculation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.capacity.ByteSize;
import dev.shardwright.base.capacity.InvalidInputException;
import java.math.BigInteger;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks properties of every plan, with random input. */
class EveryPlanTest {
    private static final int PLANS = 2000;
    private static final List<Period> PERIODS = List.of(Period.Day, Period.Week, Period.Month);

    static LongStream seeds() {
        return LongStream.range(0, 5);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void timeBasedPlanFollowsTheRules(long seed) {
        Random random = new Random(seed);
        int planned = 0;
        int extra = 0;
        for (int i = 0; i < PLANS; i++) {
            TimeBasedData data = timeBased(random, size(random, 1_000_000, 7));
            Optional<ClusterSize> plan = plan(data);
            if (plan.isEmpty()) {
                continue;
            }
            planned++;
            ClusterSize cluster = plan.get();
            boolean more = cluster.indices().replicas() > data.replicas();
            extra += more ? 1 : 0;
            // The low disk watermark for the extra replica, and the rule without it.
            assertThat(fits(cluster, cluster.indices().copies(), cluster.dataNodes() - 1, more ? 85 : 80))
                    .as("one node lost: %s", data)
                    .isTrue();
            assertThat(fits(cluster, 1 + data.replicas(), cluster.dataNodes() - 1, 80))
                    .as("one node lost, without the extra replica: %s", data)
                    .isTrue();
            assertThat(cluster.dataNodes())
                    .isGreaterThanOrEqualTo(Math.max(3, cluster.indices().copies()));
            assertThat(cluster.indices().shardSize()).isLessThanOrEqualTo(CapacityRules.LARGEST_SHARD);
            if (data.primariesPerNode().isEmpty() && cluster.indices().primaries() > 1) {
                assertThat(cluster.indices().shardSize().times(2))
                        .as("few shards for little data: %s", data)
                        .isGreaterThanOrEqualTo(Collections.min(List.of(data.largestShard(), ByteSize.GB.times(10))));
            }
        }
        assertThat(planned).isGreaterThan(PLANS / 3);
        assertThat(extra).isPositive();
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void moreTimeBasedDataNeverNeedsFewerNodes(long seed) {
        Random random = new Random(seed);
        int compared = 0;
        for (int i = 0; i < PLANS; i++) {
            ByteSize daily = size(random, 1_000_000, 7);
            TimeBasedData data = timeBased(random, daily);
            TimeBasedData more = new TimeBasedData(
                    new ByteSize(daily.bytes() + random.nextLong(daily.bytes())),
                    new DataRetention(
                            data.retention().count() + random.nextInt(3),
                            data.retention().unit()),
                    data.period(),
                    data.replicas(),
                    data.extraReplica(),
                    data.primariesPerNode(),
                    data.nodeDisk(),
                    data.nodeMemory());
            Optional<ClusterSize> larger = plan(more);
            if (larger.isPresent() && plan(data).isPresent()) {
                assertThat(data.cluster().dataNodes())
                        .as("%s and %s", data, more)
                        .isLessThanOrEqualTo(larger.get().dataNodes());
                compared++;
            }
        }
        assertThat(compared).isGreaterThan(PLANS / 3);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void searchPlanFollowsTheRules(long seed) {
        Random random = new Random(seed);
        int planned = 0;
        for (int i = 0; i < PLANS; i++) {
            ByteSize size = size(random, 1_000_000_000, 5);
            ByteSize shard = size(random, 1_000_000_000, 2);
            int replicas = random.nextInt(4);
            NodeMemory memory = NodeMemory.of(ByteSize.GB.times(1 + random.nextInt(64)));
            Optional<ByteSize> disk =
                    random.nextBoolean() ? Optional.of(size(random, 100_000_000_000L, 2)) : Optional.empty();
            ClusterSize cluster;
            try {
                cluster = new SearchData(size, shard, replicas, memory, disk).cluster();
            } catch (InvalidInputException e) {
                assertThat(WorkingInput.near(new SearchData(size, shard, replicas, memory, disk))
                                .cluster()
                                .dataNodes())
                        .isLessThanOrEqualTo(500);
                continue;
            }
            planned++;
            assertThat(fits(cluster, 1 + replicas, cluster.dataNodes() - 1, 80)).isTrue();
            assertEvenlySpread(cluster);
            assertThat(cluster.indices().shardSize()).isLessThanOrEqualTo(shard);
            ClusterSize smaller =
                    new SearchData(new ByteSize(size.bytes() / 2 + 1), shard, replicas, memory, disk).cluster();
            assertThat(smaller.dataNodes()).isLessThanOrEqualTo(cluster.dataNodes());
        }
        assertThat(planned).isGreaterThan(PLANS / 3);
    }

    private static TimeBasedData timeBased(Random random, ByteSize daily) {
        Period period = PERIODS.get(random.nextInt(PERIODS.size()));
        return new TimeBasedData(
                daily,
                new DataRetention(1 + random.nextInt(60), random.nextBoolean() ? period : Period.Year),
                period,
                random.nextInt(4),
                random.nextBoolean(),
                random.nextBoolean() ? Optional.empty() : Optional.of(1 + random.nextInt(3)),
                size(random, 100_000_000_000L, 2),
                Optional.empty());
    }

    /** Returns small sizes as often as large ones. */
    private static ByteSize size(Random random, long least, int powers) {
        long power = 1;
        for (int i = random.nextInt(powers); i > 0; i--) {
            power *= 10;
        }
        return new ByteSize(least * power + random.nextLong(least * power * 9));
    }

    /** The planned cluster; empty if the data is too much for one cluster or for one index. */
    private static Optional<ClusterSize> plan(TimeBasedData data) {
        try {
            return Optional.of(data.cluster());
        } catch (InvalidInputException e) {
            assertThat(e).hasMessageMatching(".*(are possible|Elasticsearch allows|one cluster can hold).*");
            return Optional.empty();
        }
    }

    private static boolean fits(ClusterSize cluster, int copies, long nodes, int percent) {
        IndexLayout indices = cluster.indices();
        BigInteger stored = BigInteger.valueOf(indices.size().bytes())
                .multiply(BigInteger.valueOf(indices.count()))
                .multiply(BigInteger.valueOf(copies));
        BigInteger disks = BigInteger.valueOf(cluster.nodeDisk().bytes()).multiply(BigInteger.valueOf(nodes));
        return stored.multiply(BigInteger.valueOf(100)).compareTo(disks.multiply(BigInteger.valueOf(percent))) <= 0;
    }

    private static void assertEvenlySpread(ClusterSize cluster) {
        assertThat(cluster.indices().primaries() % cluster.dataNodes()).isZero();
        assertThat(cluster.dataNodes())
                .isGreaterThanOrEqualTo(Math.max(3, cluster.indices().copies()));
    }
}
