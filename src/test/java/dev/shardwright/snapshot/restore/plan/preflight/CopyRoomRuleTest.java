package dev.shardwright.snapshot.restore.plan.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An index of the hot tier with 600 bytes. 100 bytes of each disk must stay free. */
class CopyRoomRuleTest {
    private static Optional<Obstacle> obstacle(Map<String, Long> sizes, int shards, long first, long second) {
        ClusterCapacity.Watermark low = new ClusterCapacity.Watermark.Free(100);
        ClusterCapacity capacity = new ClusterCapacity(
                List.of(new NodeDisk("a", 9000, first), new NodeDisk("b", 9000, second), new NodeDisk("c", 9000, 9000)),
                low,
                low,
                1000,
                0,
                "all");
        ClusterFeatures features = new ClusterFeatures(
                List.of(node("a", "data_hot"), node("b", "data_hot"), node("c", "data_warm")),
                Set.of(),
                Optional.empty(),
                Optional.empty());
        IndexCount count = IndexCount.uncounted(shards, "")
                .from(new IndexOrigin(0, null, Map.of(), Map.of("include._tier_preference", "data_hot"), false));
        return CopyRoomRule.obstacle(
                Set.of("logs"),
                sizes,
                new RestoreFacts(
                        Optional.empty(),
                        StoredSize.UNKNOWN,
                        null,
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(),
                        Optional.of(capacity),
                        Optional.of(features),
                        Set.of(),
                        Set.of()),
                Optional.of(new Counts("s", List.of(), Map.of("logs", count))));
    }

    private static ClusterFeatures.DataNode node(String name, String role) {
        return new ClusterFeatures.DataNode(List.of(role), Map.of("_name", name));
    }

    @ParameterizedTest
    @CsvSource({
        "1, 700, 700, true",
        "1, 699, 9000, false",
        "6, 500, 500, true",
        "6, 499, 9000, false",
        "6, 50, 700, true",
        "6, 50, 699, false",
        "1, 50, 50, false"
    })
    void eachDiskOfTheTierNeedsRoom(int shards, long first, long second, boolean starts) {
        assertThat(obstacle(Map.of("logs", 600L), shards, first, second).isEmpty())
                .isEqualTo(starts);
    }

    @Test
    void unknownSizeIsAnObstacleButNoLackOfRoom() {
        assertThat(obstacle(Map.of(), 1, 9000, 9000).orElseThrow().reason().name())
                .isEqualTo("SizeUnknown");
    }
}
