package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.api.snapshot.NewIndex;
import dev.shardwright.base.elasticsearch.definition.Definition;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.elasticsearch.layout.CopyMarkers;
import dev.shardwright.base.elasticsearch.selection.CopyName;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.fakes.FakeContent;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.times.SuiteShare;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A Migration that fills the index goods-2 from goods-1 in the same cluster, and moves the aliases. */
class IndexReplacementTest {
    private static final String DEFINITION = "{mappings: {properties: {price: {type: long}}}, aliases: {goods: {}}}";

    private DocumentWorld world;
    private FakeIndex old;
    private final Set<String> confirmed = new TreeSet<>(Set.of("1", "2", "3"));

    private DocumentWorld declare(long seed, String definition) {
        world = DocumentWorld.withinOneCluster(
                seed,
                "goods-1",
                new NewIndex("shop", "goods-2", FakeContent.json(definition).toString()));
        old = world.add("goods-1");
        old.aliases.putAll(Map.of("goods", true, "search", false));
        world.sourceLayouts.mappingsOf(old).setAll(FakeContent.json("properties: {price: {type: keyword}}"));
        startShards();
        return world;
    }

    private void startShards() {
        world.source.copyShards();
        world.clock.after(Duration.ofMillis(500), this::startShards);
    }

    private FakeIndex index(String name) {
        return world.source.indices.get(name);
    }

    private List<FakeIndex> behind(String name) {
        return world.source.indices.values().stream()
                .filter(index -> index.aliases.containsKey(name) || index.name.equals(name))
                .toList();
    }

    /** At each moment, the name leads to one index with all confirmed writes, and no pattern finds an unfinished copy. */
    private void keepUsing(String name) {
        world.clock.after(Duration.ofMillis(300), () -> {
            keepUsing(name);
            world.restartPod();
            assertThat(behind(name)).hasSize(1);
            FakeIndex index = behind(name).getFirst();
            assertThat(index.documents.keySet()).isEqualTo(confirmed);
            assertThat(index == index("goods-2") || index("goods-2") == null || index("goods-2").hidden)
                    .isTrue();
            if (index.isWritable()) {
                String id = "at-" + world.clock.now();
                index.write(id, "x");
                confirmed.add(id);
            }
        });
    }

    private void assertSwitched() {
        assertThat(world.result()).startsWith("True Switched");
        assertThat(index("goods-2").hidden).isFalse();
        assertThat(index("goods-2").isWritable()).isTrue();
        assertThat(index("goods-2").settings).doesNotContainKeys(CopyMarkers.COPY_FROM, "index.refresh_interval");
        assertThat(index("goods-2").documents.keySet()).isEqualTo(confirmed);
        assertThat(world.source.transientSettings).isEmpty();
        world.assertNothingIsLeft();
    }

    private void assertAsBefore() {
        assertThat(behind("goods")).containsExactly(old);
        assertThat(old.isWritable()).isTrue();
        assertThat(old.hidden).isFalse();
        assertThat(old.settings).doesNotContainKey(CopyMarkers.COPY_TO);
    }

    /** How many requests a whole copy sends to Elasticsearch and to Kubernetes. */
    private int requestsOf(String definition) {
        AtomicInteger requests = new AtomicInteger();
        declare(1, definition).operator.outcomes = receiver -> {
            if (!MigrationWorkflow.isOver(world.resource) || DocumentCleanup.isDue(world.resource)) {
                requests.incrementAndGet();
            }
            return SimulatedOperator.RequestOutcome.Answered;
        };
        world.run(60);
        return requests.get();
    }

    private void delete() {
        Migration deleted = world.copy();
        deleted.getMetadata().setDeletionTimestamp(world.instant().toString());
        world.change(deleted);
    }

    @Test
    void allAliasesMoveAndTheOldIndexStaysHiddenAndBlocked() {
        declare(1, DEFINITION.replace("aliases:", "drop: [settings.index.lifecycle], aliases:"));
        old.settings.put(Application.POLICY, "month");
        world.run(60);

        assertSwitched();
        assertThat(index("goods-2").aliases).isEqualTo(Map.of("goods", true, "search", false));
        assertThat(world.sourceLayouts.mappingsOf(index("goods-2")))
                .isEqualTo(FakeContent.json(
                        "{properties: {price: {type: long}}, _meta: {shardwright_copied_from: [goods-1]}}"));
        assertThat(old.hidden && old.isBlocked()).isTrue();
        assertThat(old.aliases).isEmpty();
        assertThat(old.settings).doesNotContainKey(Application.POLICY);
        assertThat(world.source.marks).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1,goods",
        "2,goods",
        "3,goods",
        "4,goods",
        "5,goods",
        "6,goods-1",
        "7,goods-1",
        "8,goods-1",
        "9,goods-1"
    })
    void noWriteIsLostWhileTheOperatorAndThePodAreKilled(long seed, String name) {
        declare(seed, DEFINITION.replace("goods:", name + ":"));
        keepUsing(name);
        world.operator.maxLatencyMillis = 100;
        world.operator.disturb(0.02);
        world.run(300);
        world.operator.disturb(0);
        world.run(100);

        assertSwitched();
    }

    @ParameterizedTest
    @ValueSource(strings = {"goods", "goods-1"})
    void deletionAfterAnyRequestLeavesTheApplicationOnOneWritableIndex(String name) {
        String definition = DEFINITION.replace("goods:", name + ":");
        int requests = requestsOf(definition);
        Set<String> ends = new TreeSet<>();
        for (int number = 1; number < requests; number += 2 * SuiteShare.step(4)) {
            confirmed.retainAll(Set.of("1", "2", "3"));
            declare(1, definition);
            keepUsing("goods");
            AtomicInteger left = new AtomicInteger(number);
            world.operator.outcomes = receiver -> {
                if (left.decrementAndGet() != 0) {
                    return SimulatedOperator.RequestOutcome.Answered;
                }
                world.clock.after(Duration.ofMillis(1), this::delete);
                return SimulatedOperator.RequestOutcome.KilledAfter;
            };
            world.run(20);

            FakeIndex used = behind("goods").getFirst();
            assertThat(used.isWritable() && !used.hidden)
                    .as("after request %d: %s", number, world.status())
                    .isTrue();
            assertThat(used.settings).doesNotContainKeys(CopyMarkers.COPY_FROM, CopyMarkers.COPY_TO);
            assertThat(world.source.transientSettings).isEmpty();
            ends.add(used.name);
        }
        assertThat(ends).containsExactly("goods-1", "goods-2");
    }

    @Test
    void recoveryFromTheStateAfterAnyRequestEndsOnTheCompleteCopy() {
        int requests = requestsOf(DEFINITION);
        for (int number = 1; number < requests; number += 3 * SuiteShare.step(4)) {
            confirmed.retainAll(Set.of("1", "2", "3"));
            declare(1, DEFINITION);
            keepUsing("goods");
            AtomicInteger left = new AtomicInteger(number);
            world.operator.outcomes = receiver -> {
                // The ClusterContent creates no Migration for a finished copy.
                if (left.decrementAndGet() != 0 || (index("goods-2") != null && !index("goods-2").hidden)) {
                    return SimulatedOperator.RequestOutcome.Answered;
                }
                world.clock.after(Duration.ofMillis(1), world::loseKubernetesAndControlIndex);
                return SimulatedOperator.RequestOutcome.KilledAfter;
            };
            world.run(40);

            assertSwitched();
        }
    }

    @Test
    void nameOfTheOldIndexBecomesAnAliasAndACloneKeepsItsDocuments() {
        declare(1, DEFINITION.replace("goods:", "goods-1:")).run(60);

        assertSwitched();
        assertThat(index("goods-2").aliases).containsOnlyKeys("goods", "goods-1", "search");
        assertThat(world.source.indices.values())
                .filteredOn(index -> CopyName.KEPT.isOf(index.name))
                .singleElement()
                .satisfies(kept -> assertThat(kept.documents).isEqualTo(old.documents));
    }

    @ParameterizedTest
    @CsvSource({"goods-1, swap, false", "goods, moveAliases,"})
    void partialResultsAreOffOnlyIfTheSwitchDeletesTheOldIndex(String name, String request, String value) {
        List<JsonNode> values = new ArrayList<>();
        declare(1, DEFINITION.replace("goods:", name + ":"))
                .operator
                .before(request, () -> values.add(world.source.transientSettings.get(PartialResults.SEARCH)));
        world.run(60);

        assertSwitched();
        assertThat(values).containsExactly(TextNode.valueOf(value));
    }

    /** This world can copy only within an ElasticCluster, so the cluster becomes an external one at the deletion. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void forcedDeletionNamesTheHoldOfItsSwitchOnlyInAnExternalCluster(boolean isExternal) {
        declare(1, DEFINITION.replace("goods:", "goods-1:")).operator.before("swap", () -> {
            Migration forced = world.copy();
            if (isExternal) {
                var side = Migrations.migration().getSpec().target();
                forced.setSpec(MigrationSpecBuilder.builder(forced.getSpec())
                        .source(side)
                        .target(side)
                        .build());
            }
            forced.getMetadata().setAnnotations(Map.of(Labels.FORCE_DELETE, "true"));
            forced.getMetadata().setDeletionTimestamp(world.instant().toString());
            world.change(forced);
            world.source.isUnreachable = true;
        });
        List<String> events = new ArrayList<>();
        world.kubernetes.onEvent = (reason, message) -> events.add(message);
        world.run(60);

        assertThat(world.source.transientSettings).containsKeys(PartialResults.ESQL);
        assertThat(events.stream()
                        .anyMatch(event -> event.contains("PUT /_cluster/settings")
                                && event.contains("shardwright_external_swap_")))
                .isEqualTo(isExternal);
    }

    @Test
    void partialResultsStayOffForAnotherSwap() {
        Map<String, JsonNode> other = Map.of(
                PartialResults.SEARCH,
                TextNode.valueOf("false"),
                "cluster.metadata.shardwright.held." + PartialResults.SEARCH,
                TextNode.valueOf("false"),
                "cluster.metadata.shardwright_swap_Migration_orders-2",
                TextNode.valueOf(PartialResults.SEARCH));
        declare(1, DEFINITION).source.transientSettings.putAll(other);

        assertThat(world.run(60).result()).startsWith("True Switched");
        assertThat(world.source.transientSettings).isEqualTo(other);
    }

    @Test
    void aliasPipelineAndPolicyOfATemplateWaitForTheSwitch() {
        declare(1, DEFINITION).sourceLayouts.ofTemplates = FakeContent.json("""
                settings: {index: {default_pipeline: clean, lifecycle: {name: month}, codec: best_compression}}
                mappings: {properties: {price: {type: keyword, ignore_above: 9}, sku: {type: keyword}}}
                aliases: {all: {}}
                """);
        world.afterOrder = order -> assertThat(index("goods-2").aliases).isEmpty();
        assertThat(world.run(60).result()).contains("the ingest pipeline clean, which does not exist");
        world.source.pipelines.put("clean", FakeContent.json("processors: []"));
        world.run(60);

        assertSwitched();
        assertThat(index("goods-2").aliases).containsKey("all");
        assertThat(index("goods-2").settings)
                .containsAllEntriesOf(Map.of(
                        "index.default_pipeline",
                        "clean",
                        Application.POLICY,
                        "month",
                        "index.codec",
                        "best_compression"));
        assertThat(world.sourceLayouts.mappingsOf(index("goods-2")).get("properties"))
                .isEqualTo(FakeContent.json("{price: {type: long}, sku: {type: keyword}}"));
    }

    /** Its documents would be from before the switch, and its aliases from after it. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void switchWaitsForARunningSnapshot(boolean beginsDuringBlock) {
        declare(1, DEFINITION);
        world.afterOrder = order -> {
            if (world.source.snapshots.isEmpty() && old.isBlocked() == beginsDuringBlock) {
                FakeSnapshot snapshot = new FakeSnapshot(
                        "slow", Map.of(), world.instant(), world.instant().plusSeconds(100));
                snapshot.indices.put(old.name, old);
                world.source.snapshots.put(snapshot.name, snapshot);
            }
        };

        assertThat(world.run(60).result()).startsWith("Unknown ClusterChanging a snapshot of goods-1");
        assertAsBefore();
        world.run(120);
        assertSwitched();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {mappings: {properties: {v: {type: knn_vector}}, dynamic: true}} | refuses the definition of goods-2
            {mappings: {properties: {name: {type: text}}}}                   | lacks these entries of goods-1: mappings.properties.price.
            {mappings: {dynamic: false}}                                     | lacks these entries of goods-1: mappings.properties.price.
            {mappings: {dynamic: true}}                                      | lacks these entries of goods-1: mappings.properties.price.
            {mappings: {dynamic: true, _source: {enabled: false}}}           | could not be compared
            {settings: {mode: logsdb}, mappings: {dynamic: true}}            | with logsdb, set
            {settings: {max_result_window: knn_vector}}                      | refuses the definition of goods-2
            {aliases: {orders: {}}}                                          | has the name of an index
            {settings: {number_of_shards: 600}, mappings: {dynamic: true}}   | needs 1200 shards
            """)
    void definitionThatCannotWorkCreatesNothing(String definition, String obstacle) {
        assertThat(declare(1, definition).run(60).result())
                .startsWith("Unknown CannotCopy")
                .contains(obstacle);
        assertThat(index("goods-2")).isNull();
        assertAsBefore();
    }

    @Test
    void oldIndexThatCannotBeCopiedOrSwitchedIsNamedFirst() {
        declare(1, DEFINITION).sourceLayouts.bytes = 1L << 40;
        old.aliases.clear();
        world.sourceLayouts.mappingsOf(old).putObject("_source").put("enabled", false);

        assertThat(world.run(60).status().checks().obstacles())
                .satisfiesExactly(
                        source -> assertThat(source).contains("_source is disabled"),
                        alias -> assertThat(alias).contains("has no alias", "{goods-1: {}}"),
                        room -> assertThat(room).contains("below the low disk watermark"));
    }

    @ParameterizedTest
    @CsvSource({
        "index.default_pipeline, index.default_pipeline",
        "index.final_pipeline, index.final_pipeline",
        "index.analysis.analyzer.default.tokenizer, index.analysis.analyzer.default",
        "index.query.default_field, index.query.default_field"
    })
    void settingOfTheOldIndexStopsTheCopyUntilItIsDropped(String setting, String entry) {
        declare(1, DEFINITION);
        old.settings.put(setting, "x");
        assertThat(world.run(60).result())
                .startsWith("Unknown CannotCopy")
                .contains("goods-1: settings." + entry + ".");
        assertThat(index("goods-2")).isNull();

        declare(1, DEFINITION.replace("aliases:", "drop: [settings." + entry + "], aliases:"));
        old.settings.put(setting, "x");
        world.run(60);
        assertSwitched();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            false | {price: {type: keyword, fields: {words: {type: text}}}} | mappings.properties.price.fields.words
            true  | {price: {type: keyword, fields: {words: {type: text}}}} | mappings.properties.price.fields.words
            true  | {place: {type: geo_point}}                              | mappings.properties.place
            true  | {}                                                      | settings.index.final_pipeline
            """)
    void entryThatTheOldIndexGetsDuringTheCopyStopsTheSwitch(boolean duringBlock, String fields, String entry) {
        declare(1, DEFINITION).afterOrder = order -> {
            if (old.isBlocked() == duringBlock) {
                world.sourceLayouts.mappingsOf(old).withObject("/properties").setAll(FakeContent.json(fields));
                old.settings.put(fields.equals("{}") ? "index.final_pipeline" : "index.number_of_replicas", "0");
            }
        };

        assertThat(world.run(120).result()).startsWith("Unknown CannotCopy").contains(entry);
        assertAsBefore();
    }

    /** The first document of the copy could give such a field another type. */
    @Test
    void copyGetsTheDynamicFieldsOfTheOldIndexBeforeItsDocuments() {
        declare(1, DEFINITION);
        ObjectNode fields = world.sourceLayouts.mappingsOf(old).withObject("/properties");
        fields.putObject("weight").put("type", "float");
        Set<String> copies = new HashSet<>();
        world.afterOrder = order -> {
            copies.add(index("goods-2").uuid);
            assertThat(world.sourceLayouts.mappingsOf(index("goods-2")).at("/properties/weight"))
                    .isEqualTo(fields.get("weight"));
            fields.putObject("sold").put("type", "boolean");
        };
        world.run(60);

        assertSwitched();
        assertThat(copies).hasSize(1);
        assertThat(world.sourceLayouts.mappingsOf(index("goods-2")).get("properties"))
                .isEqualTo(FakeContent.json("{price: {type: long}, weight: {type: float}, sold: {type: boolean}}"));
    }

    @ParameterizedTest
    @CsvSource({"Compare, float", "Compare, date", "Finish, long"})
    void fieldThatAppearsDuringAnOrderIsAddedBeforeItsDocuments(CopyOrder.Task task, String type) {
        declare(1, DEFINITION);
        addFieldDuring(task, type);
        List<String> types = new ArrayList<>();
        world.afterOrder = order -> {
            if (order.task() == task) {
                types.add(world.sourceLayouts
                        .mappingsOf(index("goods-2"))
                        .at("/properties/discount/type")
                        .asText());
            }
        };
        world.run(60);

        assertSwitched();
        assertThat(types).containsExactly(type);
    }

    @Test
    void fieldThatSomebodyDeclaresDuringAnOrderStopsTheCopyBeforeItsDocuments() {
        declare(1, DEFINITION);
        addFieldDuring(CopyOrder.Task.Compare, "keyword");

        assertThat(world.run(60).result()).startsWith("Unknown CannotCopy").contains("mappings.properties.discount");
        assertThat(index("goods-2").documents).isEmpty();
        assertAsBefore();
    }

    private void addFieldDuring(CopyOrder.Task task, String type) {
        world.trouble = order -> {
            if (order.task() == task) {
                world.sourceLayouts
                        .mappingsOf(old)
                        .withObject("/properties/discount")
                        .put("type", type);
            }
            return Optional.empty();
        };
    }

    @Test
    void privateSettingsOfASimulatedTemplateAreNotSent() {
        declare(1, DEFINITION).sourceLayouts.ofTemplates = FakeContent.json("""
                settings:
                  index:
                    mode: logsdb
                    logsdb: {sort_on_host_name: 'true', add_host_name_field: 'true'}
                    mapping: {source.mode: STORED, pattern_text.disable_templating: 'true'}
                """);
        world.run(60);

        assertSwitched();
        assertThat(index("goods-2").settings.keySet())
                .contains("index.mode")
                .noneMatch(key -> key.contains("logsdb") || key.contains("pattern_text"));
    }

    @ParameterizedTest
    @CsvSource({"8521000, true", "8524000, false", "9039001, false"})
    void semanticTextIsRefusedOnlyInItsEarlyFormat(String created, boolean isRefused) {
        declare(1, DEFINITION.replace("long", "semantic_text"));
        old.settings.put("index.version.created", created);
        world.sourceLayouts.mappingsOf(old).withObject("/properties/price").put("type", "semantic_text");

        assertThat(world.run(60).result()).contains(isRefused ? "embeddings of price" : "Switched");
        assertThat(world.status().checks().remarks()).singleElement().asString().contains("runs inference again");
    }

    @Test
    void copyOfAnIndexThatHasRolledOverWaitsForNoRollover() {
        declare(1, DEFINITION);
        old.settings.put(PolicyState.ROLLED_OVER, "true");
        world.run(60);

        assertSwitched();
        assertThat(index("goods-2").settings).containsEntry(PolicyState.ROLLED_OVER, "true");
    }

    @Test
    void changedTemplateBeginsTheCopyAgain() {
        Set<String> copies = new HashSet<>();
        declare(1, DEFINITION).afterOrder = order -> {
            copies.add(index("goods-2").uuid);
            world.sourceLayouts.ofTemplates = FakeContent.json("mappings: {properties: {sku: {type: keyword}}}");
        };
        world.run(120);

        assertSwitched();
        assertThat(copies).hasSize(2);
    }

    @Test
    void nameForDataStreamsIsRefused() {
        declare(1, DEFINITION)
                .targetDefinitions
                .stored
                .put(
                        Definition.Kind.IndexTemplate.named("streams"),
                        FakeContent.json("{index_patterns: [goods-*], data_stream: {}}"));

        assertThat(world.run(60).result()).contains("template streams, which is for data streams");
    }

    @Test
    void indexOfAUserIsNeitherFilledNorDeleted() {
        declare(1, DEFINITION);
        FakeIndex theirs = world.source.add(new FakeIndex("goods-2", "theirs", 1, Map.of()));

        assertThat(world.run(60).result()).contains("the operator has not created it");
        assertThat(index("goods-2")).isSameAs(theirs);
        assertThat(theirs.documents).isEmpty();
    }

    @Test
    void copyThatHasGotAnAliasIsNeitherSwitchedNorDeleted() {
        declare(1, DEFINITION).afterOrder = order -> index("goods-2").aliases.put("trial", false);
        assertThat(world.run(60).result()).contains("has the alias trial");
        FakeIndex copy = index("goods-2");

        world.loseKubernetesAndControlIndex();

        assertThat(world.run(60).result()).contains("has the alias trial");
        assertThat(index("goods-2")).isSameAs(copy);
        assertAsBefore();
    }

    @Test
    void copyStaysIfTheOldIndexIsDeleted() {
        declare(1, DEFINITION).afterOrder = order -> world.source.indices.remove("goods-1");

        assertThat(world.run(60).result()).contains("goods-1 does not exist");
        assertThat(index("goods-2").documents).hasSize(3);
        assertThat(index("goods-2").aliases).isEmpty();
    }
}
