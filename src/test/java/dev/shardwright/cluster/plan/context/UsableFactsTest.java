package dev.shardwright.cluster.plan.context;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.cluster.WriteBlocks;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Details;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ShardTable;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsableFactsTest {
    @ParameterizedTest(name = "read in {0} s: {1} s")
    @CsvSource({"0,20", "1,23", "10,50", "23,89", "24,90", "300,90"})
    void mayBeOlderWhereReadingTakesLonger(int took, int limit) {
        assertThat(UsableFacts.fresh(facts(took, limit, limit), Fixtures.NOW)).isPresent();
        assertThat(UsableFacts.fresh(facts(took, limit + 1, limit), Fixtures.NOW))
                .isEmpty();
        assertThat(UsableFacts.fresh(facts(took, limit, limit + 1), Fixtures.NOW))
                .isEmpty();
    }

    /** A node that has joined again must recover its shards. Older facts do not show this. */
    @ParameterizedTest(name = "{0} s old, the pod is ready since {1}")
    @CsvSource({"40,11:59:19,true", "40,11:59:20,false", "40,11:59:58,false", "20,11:59:58,true"})
    void olderFactsAreNotUsedAfterAPodHasBecomeReady(int age, String ready, boolean usable) {
        Scene scene = Scene.running("master 3 master", "data 3 data")
                .changed()
                .answers(a -> a.shards("logs/0: es-data-0 es-data-2")
                        .age(Duration.ofSeconds(age))
                        .detailsAge(Duration.ofSeconds(age))
                        .took(Duration.ofSeconds(15)))
                .pod("es-data-0", pod -> pod.readySince("2026-05-01T" + ready + "Z"));
        assertThat(scene.replaced()).isEqualTo(usable ? List.of("es-data-2") : List.of());
    }

    private static ElasticsearchFacts facts(int took, int age, int detailsAge) {
        Known known = Fixtures.known(Fixtures.UUID, List.of("a"), ClusterHealth.Status.GREEN);
        return Fixtures.facts(new Known(
                Fixtures.NOW.minusSeconds(age),
                known.clusterName(),
                known.clusterUuid(),
                true,
                known.masterNode(),
                known.nodes(),
                known.votes(),
                known.health(),
                Optional.of(new Details(
                        Fixtures.NOW.minusSeconds(detailsAge),
                        ShardTable.EMPTY,
                        Map.of(),
                        new ClusterSettings(Map.of(), List.of(), List.of(), RecoveryRate.DEFAULT, PartialResults.NONE),
                        Map.of(),
                        new Shutdowns.Unsupported(),
                        true,
                        Duration.ofSeconds(took))),
                WriteBlocks.NONE,
                Optional.empty(),
                List.of()));
    }
}
