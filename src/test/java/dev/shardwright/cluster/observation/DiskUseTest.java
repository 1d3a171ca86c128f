package dev.shardwright.cluster.observation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.NodeDisk;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.cluster.observation.DiskUse.Mark;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DiskUseTest {
    private static final long GB = 1L << 30;

    @ParameterizedTest
    @CsvSource({
        "100,   50,  data,        true,  50, NONE,        NONE",
        "1000,  105, data,        true,  90, LOW,         HIGH",
        "100,   9,   data_hot,    true,  91, HIGH,        HIGH",
        "100,   1,   data,        true,  99, FLOOD_STAGE, FLOOD_STAGE",
        "20000, 900, data,        true,  96, NONE,        NONE",
        "100,   9,   data_frozen, true,  91, NONE,        NONE",
        "100,   9,   data,        false, 91, NONE,        NONE"
    })
    void theWatermarksOfElasticsearchApply(
            long total, long free, String role, String enabled, int percent, Mark passed, Mark near) {
        ClusterSettings settings = new ClusterSettings(
                Map.of(
                        "disk.threshold_enabled", enabled,
                        "disk.watermark.low", "85%",
                        "disk.watermark.low.max_headroom", "200gb",
                        "disk.watermark.high", "90%",
                        "disk.watermark.high.max_headroom", "150gb",
                        "disk.watermark.flood_stage", "95%",
                        "disk.watermark.flood_stage.max_headroom", "100gb"),
                List.of(),
                List.of(),
                RecoveryRate.DEFAULT,
                PartialResults.NONE);

        assertThat(DiskUse.of(new NodeDisk("a", total * GB, free * GB), List.of(role), settings))
                .isEqualTo(new DiskUse(percent, passed, near));
    }
}
