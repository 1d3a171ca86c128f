package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.simulation.elasticsearch.Index;
import dev.shardwright.simulation.operator.ReconciliationFactory;
import dev.shardwright.simulation.story.User;
import dev.shardwright.times.SuiteShare;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Changes of clusters with data tiers, and with the indices that Elasticsearch creates by itself. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class DataTiersTest {
    private static final int SEEDS = 10;
    private static final Map<String, String> MOUNTED =
            Map.of(Index.TIERS, "data_frozen", Index.IGNORES_WATERMARKS, "true");

    private static final String HOT = "master: 1, data_hot+data_content: 2";
    private static final String WITH_WARM = HOT + ", data_warm: 2";

    /** The specs of all ElasticClusters in the samples, without the Secrets and the autoscaling that are not simulated. */
    static List<Named<ObjectNode>> samples() throws IOException {
        List<Named<ObjectNode>> specs = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("samples"))) {
            for (Path file :
                    files.filter(f -> f.toString().endsWith(".yaml")).sorted().toList()) {
                for (Object document :
                        new Load(LoadSettings.builder().build()).loadAllFromString(Files.readString(file))) {
                    JsonNode object = new ObjectMapper().valueToTree(document);
                    if (object.path("kind").asText().equals("ElasticCluster")
                            && object.path("spec").has("nodePools")) {
                        ObjectNode spec = object.withObject("/spec")
                                .remove(List.of("auth", "secureSettings", "http", "restoreFrom"));
                        spec.path("nodePools").forEach(pool -> ((ObjectNode) pool).remove("autoscaling"));
                        specs.add(Named.of(file.toString(), spec));
                    }
                }
            }
        }
        return SuiteShare.oneIn(8, specs);
    }

    @ParameterizedTest
    @MethodSource("samples")
    void sampleCompletesARestart(ObjectNode spec) {
        ObjectNode restarted = spec.deepCopy();
        restarted.withObject("/update").put("restartTrigger", "now");
        ScriptRunner.succeeds(spec.toString(), 1, d -> d.apply(restarted.toString()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"master+data_content: 1", "master+data_content: 3", "master+data_content: 1, data_warm: 1"})
    void clusterThatIsRedWithoutAHotTierIsCorrectedByAddingTheRole(String pools) {
        ScriptRunner.succeeds(withHotTier(ScriptedStory.spec(pools)), SEEDS, d -> {
            d.apply(ScriptedStory.spec(pools));
            d.settle();
            d.index(".ds-deprecations-000001", 1, Map.of(Index.TIERS, "data_hot"));
            assertThat(d.awaitStalled("HotTierMissing")).contains("no node has the role data_hot");
            d.apply(withHotTier(ScriptedStory.spec(pools, "update: {restartTrigger: now}")));
        });
    }

    private static String withHotTier(String spec) {
        return spec.replace("data_content]", "data_content,data_hot]");
    }

    @Test
    void nodeWithASystemIndexOfUnknownSizeIsDrained() {
        succeeds("master: 1, data: 2", d -> d.apply(ScriptedStory.spec("master: 1, data: 1")));
    }

    @Test
    void frozenNodeIsDrainedAlthoughTheCacheFillsAllDisks() {
        succeeds("master+data_hot+data_content: 1, data_frozen: 2", d -> {
            d.index("partial", 4, MOUNTED);
            d.settle();
            d.apply(ScriptedStory.spec("master+data_hot+data_content: 1, data_frozen: 1"));
        });
    }

    @Test
    void frozenNodesAreUpgradedFirstAndNeedNoReplicas() {
        String pools = "master: 1, data_hot+data_content: 2, data_frozen: 2";
        succeeds(pools, d -> {
            d.index("partial", 4, MOUNTED);
            d.settle();
            d.apply(ScriptedStory.spec(pools).replace("8.19.10", "8.19.21"));
            d.settle();
            assertThat(d.world().elasticsearch().routing().indices().getLast().replicas(2))
                    .isZero();
        });
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                WITH_WARM + "|" + HOT + "| 1",
                WITH_WARM + "| master: 1, data_hot+data_content: 4 | 1",
                WITH_WARM + "|" + HOT + ", data_cold: 2 | 2",
                "master: 1, data: 3 | master: 1, data_hot+data_content: 3 | 1",
                "master+data: 3 | master+data_hot+data_content: 3 | 2"
            })
    void lastNodesOfATierAreRemovedWhileAnIndexPrefersIt(String before, String after, int surge) {
        succeeds(before, d -> {
            warmIndex(d, "data_warm,data_cold,data_hot");
            d.apply(ScriptedStory.spec(after, "update: {maxSurge: " + surge + "}"));
        });
    }

    @Tag(SuiteShare.FULL)
    @Test
    void tierIsRemovedWhileTheOtherNodesAreRestarted() {
        succeeds(WITH_WARM, d -> {
            warmIndex(d, "data_warm,data_hot");
            d.apply(ScriptedStory.spec(HOT, "update: {restartTrigger: now}"));
        });
    }

    @Tag(SuiteShare.FULL)
    @ParameterizedTest
    @ValueSource(strings = {WITH_WARM, HOT})
    void operatorWithoutMemoryAndStatusEndsOrRevertsTheRemovalOfATier(String pools) {
        succeeds(WITH_WARM, d -> {
            warmIndex(d, "data_warm,data_hot");
            d.apply(ScriptedStory.spec(HOT));
            d.await(
                    "a registration",
                    world -> !world.elasticsearch().routing().shutdowns().isEmpty());
            d.stopOperator();
            d.advance(60_000);
            d.apply(ScriptedStory.spec(pools));
            d.world().resource().replace(d.world().resource().live().getSpec());
            d.startOperator();
        });
    }

    @Test
    void tierWithoutFallbackKeepsItsNodes() {
        succeeds(WITH_WARM, d -> {
            warmIndex(d, "data_warm");
            d.apply(ScriptedStory.spec(HOT));
            assertThat(d.awaitStalled("NoRoomForShards")).contains("_tier_preference is data_warm");
            assertThat(d.world().elasticsearch().routing().shutdowns()).isEmpty();
            d.apply(ScriptedStory.spec(WITH_WARM));
        });
    }

    private static void warmIndex(ScriptRunner d, String tiers) {
        d.world().disturb(User.MAX_SHARD_FACTS_AGE);
        d.world()
                .elasticsearch()
                .routing()
                .create(new Index("warm", 3, 1, false, 8_190_499, 1_000, Map.of(Index.TIERS, tiers)));
        d.settle();
    }

    @Test
    void tierWaitsForTheUpgradeOfAColderOne() {
        assertThat(ScriptRunner.run(ScriptedStory.COLDER_TIER_BLOCKED, 1, ReconciliationFactory.REAL, false)
                        .failure())
                .isEmpty();
    }

    private static void succeeds(String pools, Consumer<ScriptRunner> script) {
        ScriptRunner.succeeds(ScriptedStory.spec(pools), SEEDS, script);
    }
}
