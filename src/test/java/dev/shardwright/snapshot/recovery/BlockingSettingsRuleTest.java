package dev.shardwright.snapshot.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The allocation settings of an index that a standby has restored over its own files. */
class BlockingSettingsRuleTest {
    private static final String PREFIX = "index.routing.allocation.";
    private static final BlockingSettingsRule RULE = new BlockingSettingsRule(
            new ClusterFeatures(List.of(node("es-0"), node("es-1")), Set.of(), Optional.empty(), Optional.empty()));

    @ParameterizedTest
    @CsvSource({
        "require._id, of-the-first-site",
        "require._ip, 10.1.0.7",
        "include.zone, east",
        "exclude.zone, west",
        "enable, none",
        "total_shards_per_node, 1"
    })
    void findsWhatANewClusterWouldRefuse(String key, String value) {
        assertThat(RULE.ofOverwritten(threeShards(key, value))).isEqualTo(Map.of(PREFIX + key, value));
    }

    @ParameterizedTest
    @CsvSource({
        "require._name, es-1",
        "include.zone, west",
        "exclude._name, gone",
        "include._tier_preference, data_content",
        "enable, primaries",
        "total_shards_per_node, 2",
        "total_shards_per_node, -1"
    })
    void leavesWhatANewClusterWouldKeep(String key, String value) {
        assertThat(RULE.ofOverwritten(threeShards(key, value))).isEmpty();
    }

    private static ClusterFeatures.DataNode node(String name) {
        return new ClusterFeatures.DataNode(
                List.of("data"), Map.of("_name", name, "_id", "id-" + name, "_ip", "10.2.0.1", "zone", "west"));
    }

    private static IndexDetails threeShards(String key, String value) {
        return new IndexDetails(
                "orders", "uuid", true, false, Optional.of(false), 9, 3, 1, List.of(), Map.of(PREFIX + key, value));
    }
}
