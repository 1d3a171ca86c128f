package dev.shardwright.cluster.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.OverridableRule;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The earlier names in {@code update.ignoreRules} disable the rules that they have become. */
class EarlierRuleNamesTest {
    @ParameterizedTest
    @CsvSource({
        "HealthAllows, ClusterNotHealthy",
        "OtherCopiesStarted, OnlyCopyOfShard",
        "DrainCanEnd, NoRoomForShards",
        "ReplacementsJoined, ReplacementsNotJoined"
    })
    void bothNamesAreOneRule(String earlier, OverridableRule rule) {
        for (String names : new String[] {earlier, earlier + ", " + rule}) {
            assertThat(Fixtures.clusterWith("update: {ignoreRules: [" + names + "]}")
                            .getSpec()
                            .update()
                            .ignoreRules())
                    .containsExactly(rule);
        }
    }

    @Test
    void earlierNamesAllowTheRestartOfANodeWithTheOnlyCopyInARedCluster() {
        assertThat(red("HealthAllows").replaced()).isEmpty();
        assertThat(red("OtherCopiesStarted").replaced()).isEmpty();
        assertThat(red("HealthAllows, OtherCopiesStarted").replaced()).hasSize(1);
    }

    private static Scene red(String ignored) {
        return Scene.running("master 3 master", "data 2 data")
                .changed()
                .answers(a -> a.shards("broken/0: -", "one/0: es-data-0", "other/0: es-data-1"))
                .wantsWith("update: {ignoreRules: [" + ignored + "]}");
    }
}
