package dev.shardwright.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.shardwright.api.snapshot.Cutover.Move;
import dev.shardwright.api.snapshot.MigrationStatus.Phase;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.migration.access.SourceIndices;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** ILM goes on after a Migration: on the target, and after a roll-back on the source. */
class MigrationLifecycleTest {
    private static final String PROCEED = "cutover: {move: Proceed}";
    private static final Duration LONG = Duration.ofMinutes(30);
    private static final String ALIAS = "index.lifecycle.rollover_alias";
    private static final String COMPLETE = "index.lifecycle.indexing_complete";

    private static Optional<PolicyState> at(String action, String step) {
        return at(action, step, Instant.EPOCH);
    }

    private static Optional<PolicyState> at(String action, String step, Instant since) {
        boolean hasFailed = step.startsWith("ERROR ");
        return Optional.of(new PolicyState(
                Optional.empty(),
                action,
                hasFailed ? "ERROR" : step,
                Optional.of(since),
                Optional.empty(),
                "warm",
                hasFailed ? Optional.of(step.substring("ERROR ".length())) : Optional.empty(),
                Optional.empty()));
    }

    /** The recorded times are later than those of the virtual clock. */
    private static Optional<PolicyState> recorded(String index) {
        PolicyState step = RecordedServer.STEPS.get(index);
        return Optional.of(new PolicyState(
                step.policy(),
                step.action(),
                step.step(),
                Optional.of(Instant.EPOCH),
                step.ageFrom(),
                step.phase(),
                step.failedStep(),
                step.result()));
    }

    private static List<String> moves(FakeElasticsearch cluster) {
        return cluster.changes.stream()
                .filter(change -> change.startsWith("moves "))
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {PROCEED, "verification: Counts"})
    void theActionsThatWaitedForTheSnapshotBeginAgainOnTheTarget(String spec) {
        ControlledMigration migration = new ControlledMigration(spec);
        for (String index : List.of("day-1", "day-2", "app-000001")) {
            migration.addIndex(index);
            migration.source.indices.get(index).policyState = recorded(index);
        }
        assertThat(migration.run(LONG).result()).startsWith("True");
        assertThat(moves(migration.target))
                .containsExactly("moves day-1 to the start of delete", "moves day-2 to the start of shrink");
        assertThat(moves(migration.source)).isEmpty();
    }

    /** The start of a shrink deletes the index of the earlier attempt. */
    @Test
    void aShrinkWhoseResultIsOnTheTargetIsCompletedAndNotRepeated() {
        ControlledMigration migration = new ControlledMigration();
        for (String index : List.of("day-2", "shrink-ob6j-day-2")) {
            migration.addIndex(index);
            migration.source.indices.get(index).policyState = recorded(index);
        }
        migration.run(LONG);
        assertThat(moves(migration.target)).containsExactly("moves day-2 to aliases of shrink");
    }

    /** ILM would never roll over again, and would delete the whole data stream with this index. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDataStreamRollsOverOnlyIfItsLastIndexHasRolledOver(boolean hasRolledOver) {
        ControlledMigration migration = new ControlledMigration(PROCEED).clientFor(Phase.StartingPolicies);
        FakeIndex copy = migration.target.indices.get("orders");
        copy.policyState = at("complete", "complete");
        copy.settings.put(COMPLETE, Boolean.toString(hasRolledOver));
        migration.target.streams.add(new DataStreamInfo("events", List.of("orders")));
        migration.target.streamTemplates.put("events", Map.of());

        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.target.streams.getFirst().indices()).hasSize(hasRolledOver ? 2 : 1);
    }

    @ParameterizedTest
    @CsvSource({
        "shrink,              check-shrink-allocation,    the start",
        "shrink,              ERROR shrink,               the start",
        "downsample,          rollup,                     the start",
        "forcemerge,          forcemerge,                 the start",
        "rollover,            attempt-rollover,           the start",
        "unknown_action,      check-something,            the start",
        "forcemerge,          segment-count,",
        "allocate,            check-allocation,",
        "shrink,              check-not-write-index,",
        "rollover,            ERROR check-rollover-ready,",
        "complete,            complete,"
    })
    void onlyAnInterruptedActionIsMoved(String action, String step, String to) {
        ControlledMigration migration = new ControlledMigration(PROCEED);
        migration.source.indices.get("orders").policyState = at(action, step);
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(moves(migration.target))
                .isEqualTo(to == null ? List.of() : List.of("moves orders to " + to + " of " + action));
    }

    @ParameterizedTest
    @CsvSource({
        "searchable_snapshot, create-snapshot,      false",
        "searchable_snapshot, cleanup-snapshot,     false",
        "searchable_snapshot, ERROR mount-snapshot, false",
        "searchable_snapshot, delete,               false",
        "shrink,              ERROR shrink,         true",
        "forcemerge,          forcemerge,           true"
    })
    void thePolicyBeginsAgainIfItsActionCannot(String action, String step, boolean lacksAction) {
        ControlledMigration migration = new ControlledMigration(PROCEED);
        migration.source.indices.get("orders").policyState = at(action, step);
        migration.source.indices.get("orders").settings.put(ALIAS, "app");
        if (lacksAction) {
            migration.target.failingRequests.add("_ilm/move/orders");
        }

        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.target.indices.get("orders").policyState).isEmpty();
        assertThat(migration.target.indices.get("orders").settings)
                .containsEntry(Application.POLICY, "month")
                .containsEntry(ALIAS, "app");
    }

    @Test
    void anIndexOfTheTargetIsNotTakenForTheResultOfACopy() {
        ControlledMigration migration = new ControlledMigration(PROCEED);
        migration.addIndex("day-2");
        migration.source.indices.get("day-2").policyState = recorded("day-2");
        migration.target.add(new FakeIndex("shrink-ob6j-day-2", "own", 1, Map.of()));

        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(moves(migration.target)).isEmpty();
        assertThat(migration.target.indices.get("day-2").policyState).isEmpty();
    }

    /** ILM gives the shrunk index a state only when its shards have started. */
    @Test
    void aShrinkGoesOnWithACopiedResultThatHasNoStateYet() {
        ControlledMigration migration = new ControlledMigration(PROCEED);
        migration.addIndex("shrink-ob6j-orders");
        migration.source.indices.get("orders").policyState = Optional.of(new PolicyState(
                Optional.empty(),
                "shrink",
                "shrunk-shards-allocated",
                Optional.of(Instant.EPOCH),
                Optional.empty(),
                "warm",
                Optional.empty(),
                Optional.of("shrink-ob6j-orders")));

        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(moves(migration.target)).containsExactly("moves orders to shrunk-shards-allocated of shrink");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anIndexBesideItsDownsampledCopyGetsNoPolicy(boolean hasCopyPolicy) {
        ControlledMigration migration = new ControlledMigration(PROCEED);
        migration.addIndex("downsample-1h-orders");
        if (!hasCopyPolicy) {
            migration.source.indices.get("downsample-1h-orders").settings.remove(Application.POLICY);
        }
        migration.source.indices.get("downsample-1h-orders").settings.put("index.downsample.source.name", "orders");
        migration.source.indices.get("orders").policyState = at("downsample", "delete");

        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.target.indices.get("orders").settings).doesNotContainKey(Application.POLICY);
        assertThat(migration.target.indices.get("orders").policyState).isEmpty();
        assertThat(migration.target.indices.get("logs").settings).containsKey(Application.POLICY);
        assertThat(migration.condition("Succeeded").getMessage()).contains("can lack documents: orders.");
    }

    @Test
    void aShrinkThatTheTargetHasBegunIsLeftAlone() {
        ControlledMigration migration = new ControlledMigration(PROCEED).clientFor(Phase.StartingPolicies);
        FakeIndex copy = migration.target.indices.get("orders");
        copy.policyState = at("shrink", "shrink");
        copy.settings.putAll(Map.of("index.routing.allocation.require._id", "new", SourceIndices.BLOCK, "true"));
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(moves(migration.target)).isEmpty();
    }

    /** ILM goes on as soon as the copy has its policy, so the step can be newer than the switch. */
    @ParameterizedTest
    @CsvSource({
        "shrink,     ERROR shrink,                  false, true,  true",
        "shrink,     check-shrink-allocation,       false, true,  true",
        "shrink,     set-single-node-allocation,    false, false, true",
        "shrink,     ERROR check-shrink-allocation, true,  false, true",
        "downsample, ERROR rollup,                  false, false, true",
        "shrink,     check-shrink-allocation,       true,  true,  false",
        "shrink,     set-single-node-allocation,    true,  false, false",
        "shrink,     wait-for-shard-history-leases, false, false, false",
        "downsample, rollup,                        true,  false, false",
        "forcemerge, segment-count,                 false, false, false"
    })
    void anActionThatTheTargetHasContinuedBeginsAgainIfItCannotEnd(
            String action, String step, boolean isBlocked, boolean hasNode, boolean beginsAgain) {
        ControlledMigration migration = new ControlledMigration(PROCEED).clientFor(Phase.StartingPolicies);
        FakeIndex copy = migration.target.indices.get("orders");
        copy.policyState = at(action, step, migration.target.clock.instant().plusSeconds(1));
        if (isBlocked) {
            copy.settings.put(SourceIndices.BLOCK, "true");
        }
        if (hasNode) {
            copy.settings.put("index.routing.allocation.require._id", "new");
        }
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(moves(migration.target))
                .isEqualTo(beginsAgain ? List.of("moves orders to the start of " + action) : List.of());
    }

    @Test
    void anActionIsMovedOnceWheneverTheOperatorIsKilled() {
        boolean wasFinished = false;
        for (int request = 1; !wasFinished; request++) {
            ControlledMigration world = new ControlledMigration(PROCEED);
            world.source.indices.get("orders").policyState = at("forcemerge", "forcemerge");
            world.clientFor(Phase.StartingPolicies).run(Duration.ZERO).stopAfter(3_600);
            world.operator.stopAfterRequests(request);
            wasFinished = world.migrate();
            world.operator.disturb(0);
            assertThat(world.run(LONG).result()).isEqualTo("True Switched");
            assertThat(moves(world.target)).as("request " + request).hasSize(1);
        }
    }

    @Test
    void theCopyOfADeletedWriteIndexDoesNotWaitForARollover() {
        ControlledMigration migration = new ControlledMigration(PROCEED);
        migration.source.indices.values().forEach(index -> {
            index.settings.put(ALIAS, index.name + "-now");
            index.aliases.put(index.name + "-now", true);
        });
        migration.clientFor(Phase.Waiting).source.indices.remove("orders");
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.target.indices.get("orders").settings).containsEntry(COMPLETE, "true");
        assertThat(migration.target.indices.get("logs").settings).doesNotContainKey(COMPLETE);
    }

    @ParameterizedTest
    @ValueSource(strings = {PROCEED, "verification: Counts"})
    void aSkippedPolicyThatTheTargetLacksIsNamedInTheResult(String spec) {
        ControlledMigration migration = new ControlledMigration(spec, "definitions: {skip: [LifecyclePolicy/month]}");
        migration.stopAfter(1_800);
        assertThat(migration.migrate()).isTrue();
        assertThat(migration.condition("Succeeded").getMessage())
                .contains(
                        "neither roll over nor expire until you create them there: month (logs, orders)",
                        "PUT /_ilm/policy/month",
                        "@policy.json");
    }

    @ParameterizedTest
    @CsvSource({
        "shrink,     check-shrink-allocation,       true",
        "shrink,     ERROR shrink,                  true",
        "downsample, rollup,                        true",
        "searchable_snapshot, forcemerge,           true",
        "searchable_snapshot, create-snapshot,      true",
        "searchable_snapshot, check-not-write-index, false",
        "shrink,     wait-for-shard-history-leases, false",
        "downsample, check-ts-end-time-passed,      false",
        "rollover,   check-rollover-ready,          false"
    })
    void aRollBackKeepsTheBlockThatIlmNeedsByNow(String action, String step, boolean isKept) {
        ControlledMigration migration = new ControlledMigration(PROCEED).run(LONG);
        migration.source.indices.get("orders").policyState = at(action, step);
        assertThat(migration.move(Move.RollBack).run(LONG).result()).isEqualTo("False RolledBack");
        assertThat(migration.blocked()).isEqualTo(isKept ? List.of("orders") : List.of());
        assertThat(migration.condition("Succeeded").getMessage().contains("the write block that it needs: orders"))
                .isEqualTo(isKept);
    }

    @Test
    void aSourceThatDoesNotShowItsStepsIsOpened() {
        ControlledMigration migration = new ControlledMigration(PROCEED).run(LONG);
        migration.operator.lose("policyStates");
        assertThat(migration.move(Move.RollBack).run(LONG).result()).isEqualTo("False RolledBack");
        assertThat(migration.blocked()).isEmpty();
    }

    // ---- an index that ILM replaces between two rounds

    private static void replace(FakeElasticsearch source, String index, String successor) {
        FakeIndex next = source.add(source.indices.remove(index).copy(successor, successor));
        next.aliases.put(index, false);
    }

    @ParameterizedTest
    @EnumSource(names = {"Waiting", "CatchUpSnapshotting", "CatchUpRestoring", "Blocking", "DeltaRestoring"})
    void aShrunkIndexTakesThePlaceOfTheCopy(Phase phase) {
        ControlledMigration migration = new ControlledMigration(PROCEED, "indices: [logs, 'ord*']").clientFor(phase);
        replace(migration.source, "orders", "shrink-ob6j-orders");
        assertThat(migration.run(LONG).result()).isEqualTo("True Switched");
        assertThat(migration.target.indices).containsOnlyKeys("logs", "shrink-ob6j-orders");
        assertThat(migration.target.indices.get("shrink-ob6j-orders").aliases).containsKey("orders");
        assertThat(migration.status().removedOnSource()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"shrink-ob6j-orders", "downsample-1h-orders", "shrink-orders"})
    void theSameForACopyOfDocuments(String successor) {
        DocumentWorld world = new DocumentWorld(1, "cutover: {move: Wait}", "indices: [logs, 'ord*']").run(60);
        replace(world.source, "orders", successor);
        assertThat(world.move(Move.Proceed).run(90).result()).startsWith("True Switched 6 documents");
        assertThat(world.target.indices).containsOnlyKeys("logs", successor);
    }

    @Test
    void aCopyStaysIfIlmHasNotReplacedItsIndex() {
        ControlledMigration rebuilt = new ControlledMigration(PROCEED).clientFor(Phase.Waiting);
        replace(rebuilt.source, "orders", "orders-v2");
        assertThat(rebuilt.run(LONG).result()).isEqualTo("Unknown AliasConflict");
        assertThat(rebuilt.target.indices).containsKey("orders");

        ControlledMigration lost = new ControlledMigration(PROCEED).clientFor(Phase.Waiting);
        replace(lost.source, "orders", "shrink-ob6j-orders");
        lost.source.indices.get("shrink-ob6j-orders").aliases.clear();
        assertThat(lost.run(LONG).status().removedOnSource()).containsExactly("orders");
    }

    @Test
    void anIndexOfTheTargetThatIsNoCopyStays() {
        ControlledMigration migration = new ControlledMigration(PROCEED).clientFor(Phase.Waiting);
        migration.addIndex("day-2");
        replace(migration.source, "day-2", "shrink-ob6j-day-2");
        migration.target.add(new FakeIndex("day-2", "u", 1, Map.of()));
        assertThat(migration.run(LONG).result()).isEqualTo("Unknown AliasConflict");
        assertThat(migration.target.indices).containsKey("day-2");
    }

    // ---- copies of documents

    @ParameterizedTest
    @ValueSource(strings = {PROCEED, "verification: Counts"})
    void aCopyOfDocumentsKnowsOfARolloverThatIlmHasNotSeenYet(String spec) {
        DocumentWorld world = new DocumentWorld(1, spec);
        List.of("app-1", "app-2", "app-3")
                .forEach(name -> world.add(name).settings.put(ALIAS, "app"));
        world.source.indices.get("app-1").rollover = Optional.of(Instant.EPOCH);
        world.source.indices.get("app-2").aliases.put("app", false);
        world.source.indices.get("app-2").rollover = Optional.of(Instant.EPOCH);

        assertThat(world.run(60).result()).startsWith("True");
        assertThat(world.target.indices.get("app-1").settings).containsEntry(COMPLETE, "true");
        assertThat(world.target.indices.get("app-2").settings)
                .as("the write index, after a rollover of another alias")
                .doesNotContainKey(COMPLETE);
        assertThat(world.target.indices.get("app-3").settings)
                .as("an index that the source keeps, because its policy cannot roll it over")
                .doesNotContainKey(COMPLETE);
    }

    @Test
    void anIndexOfTheUserGetsWhatItsPolicyNeeds() {
        DocumentWorld world = new DocumentWorld(1, PROCEED);
        world.source.indices.get("orders").settings.putAll(Map.of(ALIAS, "app", COMPLETE, "true"));
        world.target.add(new FakeIndex("orders", "own", 1, Map.of()));

        assertThat(world.run(60).result()).startsWith("True");
        assertThat(world.target.indices.get("orders").settings)
                .isEqualTo(Map.of(Application.POLICY, "month", ALIAS, "app", COMPLETE, "true"));
    }

    @ParameterizedTest
    @CsvSource({
        "365d, true,  '', 365d, true",
        "365d, false, '', 365d, false",
        "    , false, '', 7d,   false",
        "    , false, LegacyTemplate/x, 7d, false",
        "    , false, ComponentTemplate/own, 7d, true"
    })
    void aDataStreamKeepsItsOwnRetention(
            String onSource, boolean isEnabled, String skip, String onTarget, boolean worksOnTarget) {
        DocumentWorld world = new DocumentWorld(1, PROCEED, "definitions: {skip: [" + skip + "]}");
        world.add(".ds-events-000001");
        world.source.streams.add(
                new DataStreamInfo("events", List.of(".ds-events-000001"), List.of(), false, false, isEnabled));
        world.sourceDefinitions.put("IndexTemplate/events", "{index_patterns: ['events*'], data_stream: {}}");
        world.source.streamLifecycles.put("events", retention(onSource));
        world.target.streamLifecycles.put("events", retention("7d"));

        assertThat(world.run(60).result()).startsWith("True Switched");
        assertThat(world.target.streamLifecycles).containsEntry("events", retention(onTarget));
        assertThat(world.target.changes.contains("disables the lifecycle of events"))
                .isEqualTo(!worksOnTarget);
    }

    private static Optional<ObjectNode> retention(String time) {
        return Optional.ofNullable(time)
                .map(text -> (ObjectNode) FakeDefinitions.json("{data_retention: " + text + "}"));
    }
}
