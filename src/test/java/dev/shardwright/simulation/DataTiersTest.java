package dev.shardwright.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.simulation.elasticsearch.Index;
import dev.shardwright.simulation.operator.ReconciliationFactory;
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
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** Changes of clusters with data tiers, and with the indices that Elasticsearch creates by itself. */
@ExtendWith(NoOperatorLog.class)
@Tag("simulation")
class DataTiersTest {
    private static final int SEEDS = Stories.outOf(10);
    private static final Map<String, String> MOUNTED =
            Map.of(Index.TIERS, "data_frozen", Index.IGNORES_WATERMARKS, "true");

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
                        ObjectNode spec = object.withObject("/spec").remove(List.of("auth", "secureSettings", "http"));
                        spec.path("nodePools").forEach(pool -> ((ObjectNode) pool).remove("autoscaling"));
                        specs.add(Named.of(file.toString(), spec));
                    }
                }
            }
        }
        return specs;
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
