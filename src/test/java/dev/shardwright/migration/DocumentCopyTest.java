package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.migration.documents.order.CopyOrder;
import dev.shardwright.migration.documents.order.CopyReport;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The operator's part of a copy of documents. */
class DocumentCopyTest {
    private static final String WAIT = "cutover: {move: Wait}";
    private static final String PROCEED = "cutover: {move: Proceed}";

    @Test
    void copyWithoutCutoverEndsWithPipelinesAndPolicies() {
        DocumentWorld world = new DocumentWorld(1, "indexSettings: {number_of_replicas: 0}").run(60);

        assertThat(world.result()).startsWith("True Verified 6 documents");
        world.assertCopied("logs", "orders");
        assertThat(world.target.indices.get("logs").settings)
                .containsAllEntriesOf(Application.SETTINGS)
                .doesNotContainKey("index.number_of_replicas");
        world.assertNothingIsLeft();
    }

    @Test
    void waitingNeedsNoPodAndChangesNothing() {
        DocumentWorld world = new DocumentWorld(1, WAIT).run(60);
        int writes = world.written.size() + world.target.changes.size();

        world.run(600);

        assertThat(world.result()).startsWith("Unknown Waiting");
        assertThat(world.kubernetes.stored(Job.class)).isEmpty();
        assertThat(world.written.size() + world.target.changes.size()).isEqualTo(writes);
    }

    @Test
    void swappedAliasAndRecreatedIndexArrive() {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        world.add("goods-1").aliases.put("goods", false);
        world.run(60);
        world.source.indices.remove("goods-1");
        world.add("goods-2").aliases.put("goods", false);
        world.add("orders").delete("2");

        world.move(Move.Proceed).run(60);

        assertThat(world.result()).startsWith("True Switched 8 documents");
        world.assertCopied("logs", "orders", "goods-2");
        assertThat(world.target.indices.get("goods-1").aliases).isEmpty();
        assertThat(world.target.indices.get("goods-1").settings).containsEntry("index.hidden", "true");
        assertThat(world.status().removedOnSource()).containsExactly("goods-1");
        world.assertNothingIsLeft();
    }

    @ParameterizedTest
    @CsvSource({"b, true", "a, false"})
    void newFieldIsAddedAndOnlyAConflictCopiesTheIndexAgain(String field, boolean isKept) {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        ObjectNode fields =
                world.sourceLayouts.mappingsOf(world.source.indices.get("logs")).putObject("properties");
        fields.putObject("a").put("type", "long");
        String uuid = world.run(60).target.indices.get("logs").uuid;
        fields.putObject(field).put("type", "float");

        FakeIndex copy = world.move(Move.Proceed).run(60).target.indices.get("logs");

        assertThat(copy.uuid.equals(uuid)).isEqualTo(isKept);
        assertThat(world.targetLayouts.mappingsOf(copy).get("properties")).isEqualTo(fields);
        world.assertCopied("logs");
    }

    /** An application tunes an index while it fills it, and then resets the setting. */
    @ParameterizedTest
    @CsvSource({"refresh_interval, -1", "translog.durability, async", "auto_expand_replicas, 0-all"})
    void settingThatTheSourceResetsIsResetOnTheCopy(String name, String value) {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        Map<String, String> ofSource = world.source.indices.get("logs").settings;
        ofSource.put("index." + name, value);
        FakeIndex copy = world.run(60).target.indices.get("logs");
        assertThat(copy.settings).containsEntry("index." + name, value);
        ofSource.remove("index." + name);
        copy.settings.put("index.priority", "5");

        assertThat(world.move(Move.Proceed).run(60).result()).startsWith("True Switched");

        assertThat(copy.settings).doesNotContainKey("index." + name).containsEntry("index.priority", "5");
    }

    @ParameterizedTest
    @CsvSource({"require.box_type", "include.zone", "exclude._name"})
    void allocationFilterOfAnIndexIsLeftOutAndIsNoObstacle(String filter) {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        world.source.indices.get("logs").settings.put("index.routing.allocation." + filter, "hot");

        assertThat(world.run(120).result()).startsWith("True Switched");
        assertThat(world.target.indices.get("logs").settings).doesNotContainValue("hot");
    }

    @Test
    void allObstaclesAreNamedBeforeTheFirstChange() {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        world.mayCreateJobs = false;
        world.target.add(new FakeIndex("orders", "theirs", 1, Map.of())).write("1", "x");
        world.sourceLayouts.mappingsOf(world.add("bare")).putObject("_source").put("enabled", false);
        withVector(world);

        world.run(60);

        assertThat(world.status().startedAt()).isNull();
        assertThat(String.join("\n", world.status().checks().obstacles()))
                .contains("\"jobs\"", "index orders has documents", "_source", "the type knn_vector of the field v");
        assertThat(world.target.indices).containsOnlyKeys("orders");
        world.assertNothingIsLeft();
    }

    private static void withVector(DocumentWorld world) {
        world.sourceLayouts
                .mappingsOf(world.source.indices.get("logs"))
                .withObject("/properties/v")
                .put("type", "knn_vector");
    }

    @Test
    void emptyIndexOfTheUserIsFilledAndNeverDeleted() {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        withVector(world);
        FakeIndex own = world.target.add(new FakeIndex("logs", "theirs", 2, Map.of()));

        world.run(60).assertCopied("logs");
        assertThat(world.targetLayouts.mappingsOf(own)).isEmpty();

        world.add("logs");
        assertThat(world.move(Move.Proceed).run(60).result()).startsWith("Unknown CannotCopy index logs has documents");
        assertThat(world.target.indices.get("logs")).isSameAs(own);
    }

    @ParameterizedTest
    @CsvSource({"9.2.0, dense_vector, false", "9.1.9, dense_vector,", "9.2.0, keyword,"})
    void vectorsStayInTheDocuments(String version, String type, String excluded) {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        world.target.version = version;
        world.sourceLayouts
                .mappingsOf(world.source.indices.get("logs"))
                .withObject("/properties/v")
                .put("type", type);

        world.run(60).assertCopied("logs");

        assertThat(world.target.indices.get("logs").settings.get("index.mapping.exclude_source_vectors"))
                .isEqualTo(excluded);
    }

    @Test
    void indexOfTheUserMustKeepItsVectors() {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        world.target.version = "9.2.0";
        withVector(world);
        FakeIndex own = world.target.add(new FakeIndex("logs", "theirs", 2, Map.of()));
        world.targetLayouts.mappingsOf(own).withObject("/properties/v").put("type", "dense_vector");

        assertThat(world.run(60).status().checks().obstacles())
                .singleElement()
                .asString()
                .contains("exclude_source_vectors: false");

        own.settings.put("index.mapping.exclude_source_vectors", "false");
        world.run(600).assertCopied("logs");
    }

    @Test
    void refusedDocumentWaitsUntilItIsCorrected() {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        world.trouble = order -> Optional.of(CopyReport.State.Refused);

        assertThat(world.run(120).result()).startsWith("Unknown CannotCopy document 7");
        assertThat(world.status().blockedIndices()).isEmpty();

        world.trouble = order -> Optional.empty();
        assertThat(world.run(60).result()).startsWith("True Switched");
    }

    @ParameterizedTest
    @CsvSource({
        "Differs, False DocumentMismatch",
        "Waiting, Unknown BlockTooLong",
        "Outdated, False SourceChanges",
        "Done, Unknown BlockTooLong"
    })
    void troubleDuringTheBlockOpensTheSource(CopyReport.State state, String result) {
        DocumentWorld world = new DocumentWorld(1, "cutover: {move: Proceed, maxBlockSeconds: 30}");
        world.afterOrder = order -> {
            if (world.source.indices.get("logs").isWritable()) {
                world.source.indices.get("logs").write("late-" + order.number(), "x");
            }
        };
        world.trouble = order -> order.task() == CopyOrder.Task.Finish ? Optional.of(state) : Optional.empty();

        assertThat(world.run(120).result()).startsWith(result);
        assertThat(world.source.indices.values()).allMatch(FakeIndex::isWritable);
    }

    @ParameterizedTest
    @CsvSource({"Altered", "Refused"})
    void documentThatCannotBeCopiedInTheBlockOpensTheSourceUntilItIsDeleted(CopyReport.State state) {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        List<CopyOrder> blocks = new ArrayList<>();
        world.trouble = order -> {
            if (order.task() == CopyOrder.Task.Finish && !blocks.contains(order)) {
                blocks.add(order);
            }
            return blocks.isEmpty() ? Optional.empty() : Optional.of(state);
        };

        assertThat(world.run(600).result()).startsWith("Unknown CannotCopy document 7");
        assertThat(blocks).hasSize(1);
        assertThat(world.source.indices.values()).allMatch(FakeIndex::isWritable);

        world.trouble = order -> Optional.empty();
        assertThat(world.run(60).result()).startsWith("True Switched");
    }

    @Test
    void writeThatEndsAfterTheBlockIsCopied() {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        world.source.version = "6.8.23";
        FakeIndex logs = world.source.indices.get("logs");
        world.afterOrder = order -> {
            if (order.task() == CopyOrder.Task.Finish && logs.operations == 3) {
                logs.write("1", "changed");
            }
        };

        assertThat(world.run(60).result()).startsWith("True Switched");
        assertThat(logs.operations).isEqualTo(4);
        world.assertCopied("logs");
    }

    @Test
    void indexWithoutSequenceNumbersIsAnnouncedAndCopiedDuringTheBlock() {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        world.source.indices.get("logs").settings.put("index.version.created", "5050299");

        world.run(60);
        assertThat(world.status().checks().remarks()).anyMatch(text -> text.contains("logs. They are copied once"));
        assertThat(world.target.indices.get("logs").documents).isEmpty();

        world.move(Move.Proceed).run(60).assertCopied("logs", "orders");
        assertThat(world.status().catchUp().expectedBlockSeconds()).isNull();
    }

    @Test
    void dataStreamArrivesWithItsIndicesInOrder() {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        addStream(world);

        assertThat(world.run(60).result()).startsWith("True Switched 12 documents");
        assertThat(world.target.streams.getFirst().indices())
                .hasSize(3)
                .startsWith("migrated-ds-events-000001", "migrated-ds-events-000002");
        assertThat(world.target.indices.get("migrated-ds-events-000001").settings)
                .containsEntry(Application.POLICY, "month")
                .containsEntry("index.lifecycle.indexing_complete", "true");
    }

    private static void addStream(DocumentWorld world) {
        List<String> members = List.of(".ds-events-000001", ".ds-events-000002");
        members.forEach(world::add);
        world.source.streams.add(new DataStreamInfo("events", members));
        world.sourceDefinitions.put("IndexTemplate/events", "{index_patterns: ['events*'], data_stream: {}}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"rename: {pattern: (.+), replacement: old-$1}", "definitions: {skip: [IndexTemplate/events]}"})
    void dataStreamWithoutATemplateIsRefusedFirst(String spec) {
        DocumentWorld world = new DocumentWorld(1, PROCEED, spec);
        addStream(world);

        assertThat(world.run(60).result()).contains("no template for the data stream");
        assertThat(world.status().startedAt()).isNull();
    }

    @Test
    void oldStatusAfterTheSwitchCopiesNothing() {
        DocumentWorld world = new DocumentWorld(1, WAIT).run(60);
        MigrationStatus old = world.status();
        world.move(Move.Proceed).run(60);
        world.target.indices.get("logs").write("new", "x");

        world.resource.setStatus(old);

        assertThat(world.run(60).result()).startsWith("True Switched");
        assertThat(world.target.indices.get("logs").documents).containsKey("new");
        world.assertNothingIsLeft();
    }

    @Test
    void deletionRemovesTheControlIndexAndKeepsTheCopies() {
        DocumentWorld world = new DocumentWorld(1, WAIT).run(60);

        world.resource.getMetadata().setDeletionTimestamp(world.instant().toString());

        assertThat(world.run(5).target.indices).containsOnlyKeys("logs", "orders");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void indexWhoseCreationWasInterruptedStillGetsItsSettings(int creation) {
        DocumentWorld world = new DocumentWorld(1, PROCEED, "indexSettings: {number_of_replicas: 0}");
        AtomicInteger left = new AtomicInteger(creation);
        world.operator.outcomes = receiver ->
                world.operator.request.equals("createIndex") && left.decrementAndGet() == 0
                        ? SimulatedOperator.RequestOutcome.KilledAfter
                        : SimulatedOperator.RequestOutcome.Answered;

        assertThat(world.run(120).result()).startsWith("True Switched");
        assertThat(left).hasValueLessThan(1);
        assertThat(world.target.indices.values()).allSatisfy(index -> assertThat(index.settings)
                .containsAllEntriesOf(Application.SETTINGS)
                .doesNotContainKey("index.number_of_replicas"));
    }

    @Test
    void indexThatIsDeletedDuringASingleCopyIsNamed() {
        DocumentWorld world = new DocumentWorld(1);
        world.trouble = order -> {
            world.source.indices.remove("logs");
            return Optional.empty();
        };

        assertThat(world.run(60).result())
                .startsWith("True Verified 3 documents")
                .contains("logs", "incomplete");
        assertThat(world.status().removedOnSource()).containsExactly("logs");
    }

    @Test
    void indexThatIsClosedDuringASingleCopyIsWaitedFor() {
        DocumentWorld world = new DocumentWorld(1);
        FakeIndex logs = world.source.indices.get("logs");
        world.trouble = order -> {
            logs.open = order.number() > 1 && logs.open;
            return order.number() == 1 ? Optional.of(CopyReport.State.Outdated) : Optional.empty();
        };

        assertThat(world.run(60).result()).startsWith("Unknown IndexClosed");

        world.trouble = order -> Optional.empty();
        logs.open = true;
        assertThat(world.run(60).result()).startsWith("True Verified 6 documents");
    }

    @Test
    void aliasThatAnEarlierMigrationHasCopiedIsShared() {
        DocumentWorld world = new DocumentWorld(1, PROCEED, "indices: [orders]");
        world.source.indices.values().forEach(index -> index.aliases.put("all", false));
        FakeIndex earlier = world.target.add(world.source.indices.get("logs").copy("logs", "earlier"));

        assertThat(world.run(60).result()).startsWith("True Switched");
        assertThat(earlier.aliases).containsKey("all");
        world.assertCopied("orders");
    }

    @ParameterizedTest
    @CsvSource({"float, True Switched", "knn_vector, Unknown CannotCopy"})
    void newMappingIsNotDealtWithWhileWritesAreBlocked(String type, String result) {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        FakeIndex logs = world.source.indices.get("logs");
        ObjectNode field =
                world.sourceLayouts.mappingsOf(logs).withObject("/properties/v").put("type", "long");
        world.operator.before("blockWrites", () -> field.put("type", type));
        world.operator.before("deleteIndex", () -> assertThat(
                        logs.isWritable() || world.status().switchedAt() != null)
                .isTrue());

        assertThat(world.run(60).result()).startsWith(result);
        assertThat(logs.isWritable()).isEqualTo(result.startsWith("Unknown"));
    }

    @Test
    void requestsDuringTheBlockDoNotGrowWithTheNumberOfIndices() {
        assertThat(requestsDuringTheBlock(90)).isEqualTo(requestsDuringTheBlock(0));
    }

    private static int requestsDuringTheBlock(int moreIndices) {
        DocumentWorld world = new DocumentWorld(1, WAIT, "indexSettings: {number_of_replicas: 0}");
        IntStream.range(0, moreIndices).forEach(i -> world.add("idle-" + i));
        world.run(60);
        AtomicInteger requests = new AtomicInteger();
        world.operator.outcomes = receiver -> {
            if (world.status().blockedAt() != null
                    && world.status().phase() != MigrationStatus.Phase.StartingPolicies) {
                requests.incrementAndGet();
            }
            return SimulatedOperator.RequestOutcome.Answered;
        };
        assertThat(world.move(Move.Proceed).run(60).result()).startsWith("True Switched");
        return requests.get();
    }

    @Test
    void neitherNestedDocumentsNorASearchPipelineChangeTheLastCount() {
        DocumentWorld world = new DocumentWorld(1, PROCEED, "definitions: {skip: ['*']}");
        world.sourceLayouts.nested.put("logs", 5);
        world.source.indices.get("logs").settings.put("index.search.default_pipeline", "public");

        assertThat(world.run(60).result()).startsWith("True Switched 6 documents");
    }

    @Test
    void copyThatLacksADocumentIsNotSwitchedTo() {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        world.afterOrder = order -> world.target.indices.get("logs").delete("1");

        assertThat(world.run(60).result()).contains("different numbers of documents for logs");
    }

    @Test
    void fieldThatTheTargetComputesAgainIsAnnounced() {
        DocumentWorld world = new DocumentWorld(1, WAIT);
        world.sourceLayouts
                .mappingsOf(world.source.indices.get("logs"))
                .withObject("/properties/body")
                .put("type", "semantic_text");

        assertThat(world.run(60).status().checks().remarks())
                .filteredOn(remark -> remark.contains("semantic_text"))
                .singleElement()
                .asString()
                .contains("logs", "inference")
                .doesNotContain("orders");
    }

    static LongStream seeds() {
        return LongStream.range(0, 40);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void noWriteIsLostWhileTheOperatorAndThePodAreKilled(long seed) {
        DocumentWorld world = new DocumentWorld(seed, "cutover: {move: Proceed, maxBlockSeconds: 3600}");
        Set<String> acknowledged = new TreeSet<>(Set.of("1", "2", "3"));
        keepWriting(world, acknowledged);
        world.operator.maxLatencyMillis = 100;
        world.operator.disturb(0.03);
        world.run(200);
        world.operator.disturb(0);

        assertThat(world.run(100).result()).startsWith("True Switched");
        assertThat(world.target.indices.get("logs").documents.keySet()).isEqualTo(acknowledged);
        world.assertNothingIsLeft();
    }

    private static void keepWriting(DocumentWorld world, Set<String> acknowledged) {
        world.clock.after(Duration.ofMillis(300), () -> {
            keepWriting(world, acknowledged);
            world.restartPod();
            boolean isSwitched = world.status() != null && world.status().switchedAt() != null;
            FakeIndex index = (isSwitched ? world.target : world.source).indices.get("logs");
            if (index.isWritable()) {
                String id = "at-" + world.clock.now();
                index.write(id, "x");
                acknowledged.add(id);
            }
        });
    }
}
