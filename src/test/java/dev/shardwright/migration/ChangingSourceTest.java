package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.base.kubernetes.status.Conditions;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.migration.documents.order.CopyOrder.Task;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The source changes more than its documents while they are copied. */
class ChangingSourceTest {
    private static final String WAIT = "cutover: {move: Wait}";
    private static final String ANALYZER = "index.analysis.analyzer.words.type";

    private final DocumentWorld world = new DocumentWorld(1, WAIT);
    private final FakeIndex logs = world.source.indices.get("logs");
    private final ObjectNode mappings = world.sourceLayouts.mappingsOf(logs);

    private FakeIndex copy() {
        return world.target.indices.get("logs");
    }

    private String copied() {
        Condition copied = Conditions.find(world.resource, "Copied").orElseThrow();
        return copied.getStatus() + " " + copied.getMessage();
    }

    private void assertSwitches() {
        assertThat(world.move(Move.Proceed).run(90).result()).startsWith("True Switched");
        world.assertCopied("logs", "orders");
    }

    @Test
    void fieldThatIsAddedDuringAnOrderArrivesBeforeItsDocuments() {
        world.trouble = order -> {
            mappings.withObject("/properties/sku").put("type", "keyword");
            logs.write("new", "x");
            return Optional.empty();
        };

        assertThat(world.run(60).result()).startsWith("Unknown Waiting");
        assertThat(copy().documents).containsKey("new");
        assertThat(world.targetLayouts.mappingsOf(copy())).isEqualTo(mappings);
    }

    @Test
    void newAnalyzerArrivesWithoutASecondCopy() {
        world.run(60);
        FakeIndex first = copy();
        logs.settings.put(ANALYZER, "simple");

        assertSwitches();

        assertThat(copy()).isSameAs(first);
        assertThat(first.settings).containsEntry(ANALYZER, "simple");
        assertThat(first.open).isTrue();
    }

    @Test
    void copyThatWasClosedForAnAnalyzerIsOpenedAlsoIfTheSourceTakesItBack() {
        world.run(60);
        logs.settings.put(ANALYZER, "simple");
        world.operator.outcomes = receiver -> {
            if (!world.operator.request.equals("close")) {
                return RequestOutcome.Answered;
            }
            logs.settings.remove(ANALYZER);
            return RequestOutcome.KilledAfter;
        };

        assertSwitches();

        assertThat(logs.settings).doesNotContainKey(ANALYZER);
        assertThat(copy().open).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"runtime", "dynamic_templates", "_meta"})
    void whatTheSourceRemovesFromItsMappingIsRemoved(String part) {
        mappings.withObject("/runtime/day").put("type", "keyword");
        mappings.withArray("/dynamic_templates").addObject().putObject("words");
        mappings.withObject("/_meta").put("release", 1);
        world.run(60);
        mappings.remove(part);

        assertSwitches();

        assertThat(world.targetLayouts.mappingsOf(copy()).path(part)).isEmpty();
    }

    /** A write block does not keep a mapping from changing. */
    @Test
    void fieldThatIsAddedAfterTheLastOrderArrives() {
        world.afterOrder = order -> {
            if (order.task() == Task.Finish) {
                mappings.withObject("/runtime/day").put("type", "keyword");
            }
        };

        assertSwitches();

        assertThat(world.targetLayouts.mappingsOf(copy()).has("runtime")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"source", "target"})
    void restoreInPlaceIsNamedWhileTheMigrationWaits(String side) {
        world.run(60);
        FakeIndex first = copy();
        (side.equals("source") ? logs : first).settings.put(FakeIndex.HISTORY, "restored");

        world.run(90);

        assertThat(copied())
                .startsWith("Unknown index logs must be copied again")
                .contains("the " + side + " has");
        assertThat(world.result()).startsWith("Unknown Waiting").contains("index logs must be copied again");
        assertThat(copy()).isSameAs(first);

        assertSwitches();
        assertThat(copy()).isNotSameAs(first);
        assertThat(copied()).startsWith("True");
    }

    @Test
    void copyThatTheUserDeletesIsMadeAgainBeforeTheCutover() {
        world.run(60);
        world.add("logs").write("4", "x");
        assertThat(world.run(90).result()).contains("delete each of these on the target");

        world.target.indices.remove("logs");

        world.run(120).assertCopied("logs");
        assertThat(copied()).startsWith("True 7 documents");
        assertThat(logs.isWritable()).isTrue();
    }

    @Test
    void statusNamesTheIndexBeforeItsCopyIsDeleted() {
        mappings.withObject("/properties/a").put("type", "long");
        world.run(60);
        mappings.withObject("/properties/a").put("type", "float");
        List<String> before = new ArrayList<>();
        world.operator.before("deleteIndex", () -> before.add(world.status().phase() + " " + copied()));

        assertSwitches();

        assertThat(before.getFirst()).startsWith("Copying Unknown index logs must be copied again");
    }

    @Test
    void podsRestBeforeACopyIsCreatedAgain() {
        List<String> steps = new ArrayList<>();
        world.trouble = order -> {
            logs.settings.put(FakeIndex.HISTORY, "restored");
            return Optional.empty();
        };
        world.afterOrder = order -> steps.add(order.indices().isEmpty() ? "rest" : "copy");
        world.operator.before("deleteIndex", () -> steps.add("delete"));

        world.run(60).assertCopied("logs");

        assertThat(steps).containsExactly("rest", "delete", "copy", "rest");
    }

    @Test
    void restoreAfterTheLastOrderIsNotSwitchedTo() {
        world.run(60);
        FakeIndex first = copy();
        world.afterOrder = order -> {
            if (order.task() == Task.Finish) {
                logs.settings.put(FakeIndex.HISTORY, "restored");
            }
        };

        assertSwitches();

        assertThat(copy()).isNotSameAs(first);
    }

    @Test
    void deletingOneLostCopyKeepsTheOthers() {
        world.run(60);
        FakeIndex orders = world.target.indices.get("orders");
        world.add("logs");
        world.add("orders");
        world.run(90);

        world.target.indices.remove("logs");
        world.run(120);

        assertThat(world.target.indices.get("orders")).isSameAs(orders);
    }

    @Test
    void mountedIndexIsNotCopiedAgainAfterARestartOfItsNode() {
        logs.settings.put("index.store.type", "snapshot");
        world.run(60);
        FakeIndex first = copy();
        logs.settings.put(FakeIndex.HISTORY, "mounted again");

        assertSwitches();

        assertThat(copy()).isSameAs(first);
    }

    @Test
    void shardThatIsNotStartedHasNoOtherHistory() {
        world.run(60);
        FakeIndex first = copy();
        logs.shards.set(0, FakeIndex.Shard.WAITING);
        world.run(90);
        assertThat(copied()).startsWith("True");
        logs.shards.set(0, FakeIndex.Shard.STARTED);

        assertSwitches();

        assertThat(copy()).isSameAs(first);
    }

    @Test
    void ledgerWithoutHistoriesKeepsItsCopies() {
        logs.settings.put(FakeIndex.HISTORY, "restored-long-ago");
        world.run(60);
        FakeIndex first = copy();
        world.targetLayouts.documents.values().forEach(stored -> ((ObjectNode) stored).remove("histories"));

        assertThat(world.run(90).result()).contains("The first copy is complete");
        assertSwitches();

        assertThat(copy()).isSameAs(first);
    }
}
