package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.MigrationSpecBuilder;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.migration.documents.order.CopyReport;
import dev.shardwright.migration.documents.plan.LastSteps;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The state that the copies of indices and data streams have beside their documents. */
class CopiedStateTest {
    private static final String PROCEED = "cutover: {move: Proceed}";
    private static final String WAIT = "cutover: {move: Wait}";
    private static final String ONCE = "verification: Counts";
    private static final String REPLICAS = "index.number_of_replicas";
    private static final String REFRESH = "index.refresh_interval";
    private static final String PARSE = "index.lifecycle.parse_origination_date";
    private static final String DATED = "app-2026.01.07-000009";

    private static Map<String, String> onTarget(DocumentWorld world, String index) {
        return world.target.indices.get(index).settings;
    }

    private static ObjectNode json(String yaml) {
        return (ObjectNode) FakeDefinitions.json(yaml);
    }

    private static DocumentWorld withSeries(boolean isMarked, String... spec) {
        DocumentWorld world = new DocumentWorld(1, spec);
        FakeIndex index = world.add(DATED);
        index.settings.putAll(Map.of(PolicyState.ROLLOVER_ALIAS, "app", "index.provided_name", "<app-{now/d}-000009>"));
        index.aliases.put("app", isMarked);
        return world;
    }

    private static DocumentWorld withStream(String... spec) {
        DocumentWorld world = new DocumentWorld(1, spec);
        List.of(".ds-events-000001", ".ds-events-000002", ".ds-events-000003", ".fs-events-000004")
                .forEach(world::add);
        world.source.streams.add(new DataStreamInfo(
                "events",
                List.of(".ds-events-000001", ".ds-events-000002", ".ds-events-000003"),
                List.of(".fs-events-000004"),
                false,
                false));
        world.sourceDefinitions.put("IndexTemplate/events", "{index_patterns: ['events*'], data_stream: {}}");
        return world;
    }

    @ParameterizedTest
    @CsvSource({
        "'verification: Counts', 0, -1",
        "'indexSettings: {}', 2, 5s",
        "'indexSettings: {refresh_interval: 1m}', 2, 1m"
    })
    void theFirstCopyHasNoReplicasAndNoRefreshUnlessTheSpecSaysOtherwise(String spec, String replicas, String refresh) {
        DocumentWorld world = new DocumentWorld(1, WAIT, spec);
        world.source.indices.get("orders").settings.putAll(Map.of(REPLICAS, "2", REFRESH, "5s"));
        List<Map<String, String>> during = new ArrayList<>();
        world.afterOrder = order -> during.add(Map.copyOf(onTarget(world, "orders")));

        assertThat(world.run(60).result()).startsWith("Unknown Waiting");

        assertThat(during.getFirst()).containsEntry(REPLICAS, replicas).containsEntry(REFRESH, refresh);
        assertThat(onTarget(world, "orders")).containsEntry(REPLICAS, "2").containsEntry(REFRESH, "5s");
        assertThat(onTarget(world, "logs")).doesNotContainKeys(REPLICAS, REFRESH);
    }

    @Test
    void anIndexWhoseWritesWaitForAReplicaKeepsIt() {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        world.source
                .indices
                .get("orders")
                .settings
                .putAll(Map.of(REPLICAS, "1", "index.write.wait_for_active_shards", "2"));
        List<String> during = new ArrayList<>();
        world.afterOrder = order -> during.add(onTarget(world, "orders").get(REPLICAS));

        world.run(60);

        assertThat(during).containsOnly("1");
    }

    @Test
    void writesAreNotBlockedWhileShardsOfTheTargetAreCopied() {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        world.afterOrder = order -> world.target.indices.get("orders").shards.set(0, FakeIndex.Shard.COPYING);

        assertThat(world.run(1200).result()).startsWith("Unknown Copying").contains("replicas");
        assertThat(world.source.indices.values()).allMatch(FakeIndex::isWritable);

        world.afterOrder = order -> {};
        world.target.indices.get("orders").shards.set(0, FakeIndex.Shard.STARTED);
        assertThat(world.run(60).result()).startsWith("True Switched");
    }

    @Test
    void anIndexOfALaterRoundHasItsReplicasFromTheStart() {
        DocumentWorld world = new DocumentWorld(1, WAIT).run(60);
        world.add("later").settings.put(REPLICAS, "2");
        List<String> during = new ArrayList<>();
        world.afterOrder = order -> during.add(onTarget(world, "later").get(REPLICAS));

        assertThat(world.move(Move.Proceed).run(60).result()).startsWith("True Switched");

        assertThat(during).containsOnly("2");
    }

    @Test
    void theCopyOfADeletedIndexDoesNotStayWithoutReplicas() {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        world.afterOrder = order -> world.source.indices.remove("logs");

        assertThat(world.run(60).result()).startsWith("Unknown Waiting");

        assertThat(onTarget(world, "logs")).doesNotContainKeys(REPLICAS, REFRESH);
    }

    @ParameterizedTest
    @CsvSource({
        "'cutover: {move: Proceed}', index.blocks.read_only",
        "'cutover: {move: Proceed}', index.blocks.write",
        "'verification: Counts', index.blocks.read_only",
        "'verification: Counts', index.blocks.write"
    })
    void aBlockOfTheUserArrivesAndThatOfTheCutoverDoesNot(String spec, String block) {
        DocumentWorld world = new DocumentWorld(1, spec);
        world.source.indices.get("logs").settings.put(block, "true");

        assertThat(world.run(60).result()).startsWith("True");

        assertThat(onTarget(world, "logs")).containsEntry(block, "true").containsEntry(Application.POLICY, "month");
        assertThat(onTarget(world, "orders").keySet()).noneMatch(key -> key.startsWith("index.blocks."));
        assertThat(world.status().checks().remarks()).anyMatch(text -> text.contains("logs") && text.contains(block));
    }

    @ParameterizedTest
    @ValueSource(strings = {"index.blocks.write", "index.blocks.read_only"})
    void aBlockThatTheUserSetsForTheCutoverStaysBehind(String block) {
        DocumentWorld world = new DocumentWorld(1, WAIT).run(60);
        world.source.indices.get("logs").settings.put(block, "true");

        assertThat(world.move(Move.Proceed).run(60).result()).startsWith("True Switched");

        assertThat(onTarget(world, "logs")).doesNotContainKey(block);
    }

    @Test
    void aCopyThatAnEarlierOperatorHasBegunWithTheSettingsOfTheSourceGoesOn() {
        DocumentWorld world = new DocumentWorld(1, WAIT, "indexSettings: {}");
        world.source.indices.get("orders").settings.put(REPLICAS, "2");
        world.trouble = order -> Optional.of(CopyReport.State.Waiting);
        FakeIndex begun = world.run(20).target.indices.get("orders");
        world.targetLayouts.documents.keySet().removeIf(id -> id.endsWith(LastSteps.BlockedAtStart.ID));
        world.resource.setSpec(MigrationSpecBuilder.builder(world.resource.getSpec())
                .indexSettings(null)
                .build());
        world.trouble = order -> Optional.empty();

        assertThat(world.move(Move.Proceed).run(120).result()).startsWith("True Switched");

        assertThat(world.target.indices.get("orders")).isSameAs(begun).matches(FakeIndex::isWritable);
        assertThat(begun.settings).containsEntry(REPLICAS, "2").doesNotContainKey(REFRESH);
    }

    @Test
    void aBlockArrivesAlsoWithoutAnyPolicy() {
        DocumentWorld world = new DocumentWorld(1, PROCEED, "ignoreIndexSettings: [index.lifecycle.name]");
        world.source.indices.get("logs").block(true);

        assertThat(world.run(60).result()).startsWith("True Switched");

        assertThat(world.target.indices.get("logs").isBlocked()).isTrue();
    }

    @Test
    void aBlockThatIsIgnoredOrThatAFullDiskHasSetStaysBehind() {
        DocumentWorld world = new DocumentWorld(1, ONCE, "ignoreIndexSettings: [index.blocks.write]");
        world.source.indices.get("logs").block(true);
        world.source.indices.get("orders").settings.put("index.blocks.read_only_allow_delete", "true");

        assertThat(world.run(60).result()).startsWith("True");

        assertThat(world.target.indices.values()).allSatisfy(index -> assertThat(index.settings.keySet())
                .noneMatch(key -> key.startsWith("index.blocks.")));
    }

    @ParameterizedTest
    @ValueSource(strings = {PROCEED, ONCE})
    void aSeriesWithDateMathGoesOnWithTheCurrentDate(String spec) {
        DocumentWorld world = withSeries(true, spec);
        world.source.indices.get(DATED).settings.putAll(Map.of(PARSE, "true", PolicyState.AGE_FROM, "1000"));
        long start = world.instant().toEpochMilli();

        assertThat(world.run(60).result()).startsWith("True");

        assertThat(onTarget(world, "app-2026.05.01-000010"))
                .containsEntry("index.provided_name", "<app-{now/d}-000010>");
        assertThat(world.target.indices.get(DATED).aliases).isEqualTo(Map.of("app", false));
        assertThat(Long.parseLong(onTarget(world, DATED).get(PolicyState.AGE_FROM)))
                .as("the source does not delete its write index, however old that is")
                .isGreaterThanOrEqualTo(start);
        assertThat(world.status().checks().remarks())
                .anyMatch(text -> text.contains(DATED) && text.contains("rolls over"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rollOverAs", "putSettingsOfAll", "putDocument"})
    void theSeriesRollsOverOnceIfTheOperatorIsKilled(String request) {
        for (int nth = 1, left = 0; left <= 0; nth++) {
            DocumentWorld world = withSeries(true, PROCEED);
            AtomicInteger until = new AtomicInteger(nth);
            world.operator.outcomes = receiver -> world.operator.request.equals(request) && until.decrementAndGet() == 0
                    ? RequestOutcome.KilledAfter
                    : RequestOutcome.Answered;

            assertThat(world.run(120).result()).startsWith("True Switched");

            assertThat(world.target.changes).as("%s %d", request, nth).containsOnlyOnce("rolls over app");
            left = until.get();
        }
    }

    /** A rollover would take such an alias from the index, and its searches would find nothing. */
    @Test
    void aSeriesWithoutAMarkedWriteIndexIsNamedWithItsNextRollover() {
        DocumentWorld world = withSeries(false, PROCEED);

        assertThat(world.run(60).status().checks().remarks())
                .anyMatch(text -> text.contains("es new POST '/app/_rollover/%3Capp-%7Bnow%2Fd%7D-000010%3E'"));

        assertThat(world.target.changes).doesNotContain("rolls over app");
    }

    @Test
    void aDateThatWouldStandStillAndDecideTheAgeIsRefused() {
        DocumentWorld world = withSeries(false, PROCEED);
        world.source.indices.get(DATED).settings.put(PARSE, "true");

        assertThat(world.run(60).result()).contains("CannotCopy", DATED, PARSE);
        assertThat(world.status().startedAt()).isNull();

        DocumentWorld advised = withSeries(false, PROCEED, "ignoreIndexSettings: [" + PARSE + "]");
        advised.source.indices.get(DATED).settings.put(PARSE, "true");
        assertThat(advised.run(60).result()).startsWith("True Switched");
    }

    /** A lifecycle counts from the creation of an index that has no rollover, and that of a copy can be weeks ago. */
    @Test
    void theIndicesOfADataStreamAgeFromTheSwitchUnlessTheyHaveEndedWithADateOfTheirOwn() {
        DocumentWorld world = withStream(WAIT);
        List.of(".ds-events-000001", ".ds-events-000003")
                .forEach(index -> world.source.indices.get(index).settings.put(PolicyState.AGE_FROM, "1000"));
        long proceeded = world.run(600).instant().toEpochMilli();

        assertThat(world.move(Move.Proceed).run(60).result()).startsWith("True Switched");

        assertThat(onTarget(world, "migrated-ds-events-000001")).containsEntry(PolicyState.AGE_FROM, "1000");
        assertThat(List.of("migrated-ds-events-000002", "migrated-ds-events-000003", "migrated-.fs-events-000004"))
                .allSatisfy(index -> assertThat(
                                Long.parseLong(onTarget(world, index).getOrDefault(PolicyState.AGE_FROM, "0")))
                        .isGreaterThanOrEqualTo(proceeded));
    }

    @ParameterizedTest
    @CsvSource({"8.19.21, true", "9.3.2, true", "8.15.1, false", "9.0.8, false"})
    void theFailureStoreNeverBecomesOrdinaryData(String version, boolean hasStore) {
        DocumentWorld world = withStream(PROCEED);
        world.target.version = version;

        assertThat(world.run(60).result()).startsWith("True Switched");

        DataStreamInfo stream = world.target.streams.getFirst();
        assertThat(stream.indices()).hasSize(4).noneMatch(index -> index.contains(".fs-"));
        assertThat(stream.failures()).isEqualTo(hasStore ? List.of("migrated-.fs-events-000004") : List.of());
        assertThat(world.status().checks().remarks().stream().anyMatch(text -> text.contains("no failure store")))
                .isEqualTo(!hasStore);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDataStreamKeepsItsOwnOptionsSettingsAndMappingsOrTheyAreNamed(boolean isRecent) {
        DocumentWorld world = withStream(PROCEED);
        world.target.version = isRecent ? "9.3.2" : "8.15.1";
        world.target.streamTemplates.put("events", Map.of());
        String own = "settings: {index.lifecycle.name: year}, mappings: {properties: {sku: {type: keyword}}}, "
                + "failure_store: {enabled: true, lifecycle: {enabled: true, data_retention: 90d%s}}";
        world.sourceLayouts.streams.put("events", json("{" + own.formatted(", effective_retention: 90d") + "}"));

        assertThat(world.run(60).result()).startsWith("True Switched");

        assertThat(world.targetLayouts.streams.getOrDefault("events", json("{}")))
                .isEqualTo(json(isRecent ? "{" + own.formatted("") + "}" : "{}"));
        assertThat(world.target.changes.contains("rolls over events")).isEqualTo(isRecent);
        assertThat(world.status().checks().remarks().stream()
                        .anyMatch(text -> text.contains("own settings and mappings")))
                .isEqualTo(!isRecent);
    }

    @ParameterizedTest
    @CsvSource({"true, month, false", "true, '', true", "false, month, true"})
    void aMemberKeepsItsDateUnlessOnlyItsPolicyHasKeptTheLifecycleAway(boolean managed, String policy, boolean keeps) {
        DocumentWorld world = withStream(PROCEED);
        DataStreamInfo stream = world.source.streams.getFirst();
        world.source.streams.set(0, new DataStreamInfo("events", stream.indices(), List.of(), false, false, managed));
        world.source.indices.remove(".fs-events-000004");
        world.source
                .indices
                .get(".ds-events-000001")
                .settings
                .putAll(Map.of(Application.POLICY, policy, "index.lifecycle.origination_date", "1234"));

        assertThat(world.run(60).result()).startsWith("True Switched");

        assertThat(onTarget(world, "migrated-ds-events-000001")
                        .get("index.lifecycle.origination_date")
                        .equals("1234"))
                .isEqualTo(keeps);
    }

    @Test
    void aFailureStoreKeepsTheRetentionThatItHasFromItsCluster() {
        DocumentWorld world = withStream(PROCEED);
        world.target.version = "9.3.2";
        world.sourceLayouts.streams.put(
                "events",
                json("{failure_store: {enabled: true, lifecycle: {enabled: true, effective_retention: 365d}}}"));

        assertThat(world.run(60).result()).startsWith("True Switched");

        assertThat(world.targetLayouts
                        .streams
                        .get("events")
                        .at("/failure_store/lifecycle/data_retention")
                        .asText())
                .isEqualTo("365d");
    }

    @Test
    void whatADataStreamHasFromAnEarlierTemplateIsNamed() {
        DocumentWorld world = withStream(PROCEED);
        world.sourceLayouts.streams.put(
                "events", json("{template: events, hidden: false, allow_custom_routing: true}"));

        assertThat(world.run(60).status().checks().remarks())
                .filteredOn(text -> text.contains("allow_custom_routing"))
                .singleElement()
                .asString()
                .doesNotContain("hidden");
    }
}
