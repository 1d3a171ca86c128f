package dev.shardwright.snapshot.restore;

import static dev.shardwright.fakes.FakeLifecycles.FIRST_STEP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreFromBucketTest;
import dev.shardwright.snapshot.verification.MemberNames;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Recoveries from a snapshot during which ILM has worked. The steps, aliases and members are those that Elasticsearch
 * 8.15.1 has restored from such a snapshot: see recorded/ilm-after-restore-8.15.1.json.
 */
class RecoveredPoliciesTest {
    private static final String SOURCE = ".ds-cpu-2027.01.08-000001";
    private static final String WRITTEN = ".ds-cpu-2027.01.08-000002";
    private static final String DOWNSAMPLED = "downsample-1h-" + SOURCE;
    private static final String SHRUNK = "shrink-pgx7-" + SOURCE;
    private static final Instant CREATED = Instant.parse("2026-01-01T00:00:00Z");

    private RestoreWorld world = world(1, "Counts");

    private static RestoreWorld world(long seed, String verification) {
        RestoreWorld world = new RestoreWorld(
                new CheckedCluster(),
                seed,
                "clusterRef: {name: es}",
                "includeGlobalState: true",
                "indices: ['*', '.*']",
                "lifecyclePolicies: Keep",
                "verification: " + verification);
        world.stored().globalState = true;
        world.stopAfter(100_000);
        RestoreFromBucketTest.asRecovery(world, 1);
        return world;
    }

    private FakeIndex managed(String name, String action, String step, String... copy) {
        boolean hasFailed = step.startsWith("ERROR ");
        FakeIndex index = world.store(name, 3);
        index.settings.put(PolicyState.POLICY, "logs");
        index.policyState = Optional.of(new PolicyState(
                Optional.of("logs"),
                action,
                hasFailed ? "ERROR" : step,
                Optional.of(CREATED),
                Optional.of(CREATED),
                "warm",
                hasFailed ? Optional.of(step.substring("ERROR ".length())) : Optional.empty(),
                List.of(copy).stream().findFirst()));
        return index;
    }

    @Test
    void streamWithoutATemplateIsNamed() {
        managed(WRITTEN, "rollover", "check-rollover-ready");
        world.stored().streams.add(new DataStreamInfo("cpu", List.of(WRITTEN)));

        assertThat(recover()).contains("Data stream cpu cannot roll over");
    }

    private FakeIndex downsampled() {
        FakeIndex copy = managed(DOWNSAMPLED, "complete", "complete", DOWNSAMPLED);
        copy.documents.clear();
        copy.settings.put("index.downsample.source.name", SOURCE);
        return copy;
    }

    /** The snapshot began with the source in the stream, and ended with these members. */
    private void streamEndsWith(String... members) {
        managed(WRITTEN, "rollover", "check-rollover-ready");
        world.stored().streams.add(new DataStreamInfo("cpu", List.of(SOURCE, WRITTEN)));
        world.countStored();
        world.stored()
                .metadata
                .put(
                        SnapshotMetadata.MEMBERS,
                        MemberNames.exceptions(Map.of("cpu", List.of(SOURCE, WRITTEN)), world.cluster.stored.keySet())
                                .orElseThrow());
        world.stored().streams.set(0, new DataStreamInfo("cpu", List.of(members)));
    }

    private FakeIndex rolledOver(int secondsAfterStart) {
        FakeIndex index = managed("audit-000001", "complete", "complete");
        index.settings.put(PolicyState.ROLLOVER_ALIAS, "audit");
        index.aliases.put("audit", false);
        index.rollover = Optional.of(world.stored().start.plusSeconds(secondsAfterStart));
        return index;
    }

    private String recover() {
        if (world.counts.isEmpty()) {
            world.countStored();
        }
        assertThat(world.restoreUnchecked()).as("%s", world.status()).isTrue();
        assertThat(world.succeeded().getStatus())
                .as(world.succeeded().getMessage())
                .isEqualTo("True");
        return world.succeeded().getMessage();
    }

    private String stepOf(String index) {
        return world.cluster.indices.get(index).policyState.orElseThrow().step();
    }

    private List<String> members() {
        return world.cluster.streams.getFirst().indices();
    }

    @ParameterizedTest
    @CsvSource({
        "delete, delete",
        "set_priority, set_priority",
        "allocate, allocate",
        "readonly, readonly",
        "rollover, attempt-rollover",
        "forcemerge, forcemerge",
        "forcemerge, update-settings",
        "shrink, check-shrink-allocation",
        "shrink, shrunk-shards-allocated",
        "shrink, aliases",
        "shrink, ERROR shrink",
        "forcemerge, ERROR update-settings",
        "unknown_action, wait-for-something",
        "downsample, rollup",
        "downsample, wait-for-index-color"
    })
    void anActionThatIlmWouldNotContinueBeginsAgain(String action, String step) {
        managed("day-1", action, step);

        recover();

        assertThat(stepOf("day-1")).isEqualTo(FIRST_STEP);
        assertThat(world.cluster.runsPolicies).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "complete, complete",
        "rollover, check-rollover-ready",
        "rollover, ERROR check-rollover-ready",
        "allocate, check-allocation",
        "migrate, check-migration",
        "forcemerge, segment-count",
        "delete, wait-for-shard-history-leases",
        "shrink, check-not-write-index",
        "shrink, is-shrunken-index"
    })
    void aStepThatIlmRepeatsStays(String action, String step) {
        managed("day-1", action, step);

        recover();

        assertThat(world.cluster.changes).noneMatch(change -> change.startsWith("moves "));
    }

    @ParameterizedTest
    @CsvSource({"shrink, true", "shrink, false", "downsample, true", "downsample, false"})
    void anIndexWhoseCopyTheSnapshotLacksReturnsToItsStream(String action, boolean isOfOperator) {
        world = world(1, isOfOperator ? "Counts" : "None");
        managed(SOURCE, action, "delete", action.equals("shrink") ? SHRUNK : DOWNSAMPLED);
        streamEndsWith(WRITTEN);
        if (!isOfOperator) {
            world.stored().metadata.clear();
            world.counts = Optional.empty();
        }

        assertThat(world.restoreUnchecked()).isTrue();

        assertThat(world.succeeded().getMessage()).doesNotContain("Not restored");
        assertThat(members()).containsExactly(SOURCE, WRITTEN);
        assertThat(world.cluster.indices.get(SOURCE).documents).hasSize(3);
        assertThat(stepOf(SOURCE)).isEqualTo(FIRST_STEP);
    }

    @Test
    void anIndexWhoseSavedStepIsOlderThanItsReplacementReturnsToItsStream() {
        managed(SOURCE, "complete", "complete");
        streamEndsWith(WRITTEN);

        recover();

        assertThat(members()).containsExactly(SOURCE, WRITTEN);
        assertThat(stepOf(SOURCE)).isEqualTo("complete");
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aDownsampledCopyThatWasSavedUnfinishedIsMadeAgainAlsoWithFaults(long seed) {
        world = world(seed, "Counts");
        managed(SOURCE, "downsample", "delete", DOWNSAMPLED);
        downsampled().settings.put("index.blocks.read_only", "true");
        streamEndsWith(DOWNSAMPLED, WRITTEN);
        world.operator.before("addBackingIndex", () -> world.operator.disturb(0.2));

        world.operator.finish(world::restoreUnchecked);

        assertThat(members()).containsExactly(SOURCE, WRITTEN);
        assertThat(world.cluster.indices).doesNotContainKey(DOWNSAMPLED);
        assertThat(stepOf(SOURCE)).isEqualTo(FIRST_STEP);
    }

    @Test
    void aShrunkCopyLeavesTheStreamAndIsDeleted() {
        managed(SOURCE, "shrink", "delete", SHRUNK);
        managed(SHRUNK, "shrink", "is-shrunken-index", SHRUNK);
        streamEndsWith(SHRUNK, WRITTEN);

        recover();

        assertThat(members()).containsExactly(SOURCE, WRITTEN);
        assertThat(world.cluster.indices).doesNotContainKey(SHRUNK);
    }

    @ParameterizedTest
    @ValueSource(strings = {"create-snapshot", "mount-snapshot", "segment-count", "wait-for-index-color-cloned-index"})
    void anIndexThatWasNotMountedYetBeginsItsPolicyAgain(String step) {
        managed("day-1", "searchable_snapshot", step);

        recover();

        assertThat(world.cluster.indices.get("day-1").policyState).isEmpty();
        assertThat(world.cluster.indices.get("day-1").settings)
                .containsEntry(PolicyState.POLICY, "logs")
                .containsEntry(PolicyState.AGE_FROM, Long.toString(CREATED.toEpochMilli()));
    }

    @Test
    void aCopyThatAUserHasDownsampledStays() {
        managed(SOURCE, "complete", "complete");
        downsampled().settings.remove(PolicyState.POLICY);
        streamEndsWith(SOURCE, WRITTEN);

        recover();

        assertThat(world.cluster.indices).containsKeys(SOURCE, DOWNSAMPLED);
    }

    @Test
    void aCopyWhoseSourceIsGoneStays() {
        downsampled();

        recover();

        assertThat(world.cluster.indices).containsKey(DOWNSAMPLED);
    }

    @Test
    void noCopyIsDeletedWhileIlmRuns() {
        managed(SOURCE, "downsample", "rollup", DOWNSAMPLED);
        downsampled();
        streamEndsWith(SOURCE, WRITTEN);
        world.operator.before("arePoliciesRunning", () -> world.cluster.runsPolicies = true);

        recover();

        assertThat(world.cluster.indices).containsKey(DOWNSAMPLED);
    }

    @Test
    void aDrillCountsTheReplacedIndexAndChangesNoStep() {
        world.resource.getMetadata().setAnnotations(Map.of(Labels.ISOLATED, "true"));
        managed(SOURCE, "shrink", "delete", SHRUNK);
        streamEndsWith(WRITTEN);

        assertThat(recover()).contains("6 documents in 2 indices");
        assertThat(stepOf(SOURCE)).isEqualTo("delete");
        assertThat(world.cluster.runsPolicies).isFalse();
    }

    @Test
    void anAliasThatRolledOverDuringTheSnapshotGetsAWriteIndex() {
        rolledOver(5);

        recover();

        assertThat(world.cluster.indices.get("audit-000002").aliases).containsEntry("audit", true);
        assertThat(world.cluster.indices.get("audit-000001").aliases).containsEntry("audit", false);
    }

    @Test
    void anAliasThatHadNoWriteIndexBeforeTheSnapshotGetsNone() {
        rolledOver(-5);

        recover();

        assertThat(world.cluster.indices).containsOnlyKeys("audit-000001");
    }

    @Test
    void anAliasWithAWriteIndexDoesNotRollOver() {
        rolledOver(0);
        world.store("audit-000002", 1).aliases.put("audit", true);

        recover();

        assertThat(world.cluster.indices).containsOnlyKeys("audit-000001", "audit-000002");
    }

    @Test
    void aStreamWhoseWriteIndexHasRolledOverGetsAnother() {
        managed(SOURCE, "complete", "complete").rollover =
                Optional.of(world.stored().start.plusSeconds(5));
        world.stored().streams.add(new DataStreamInfo("cpu", List.of(SOURCE)));
        world.cluster.streamTemplates.put("cpu", Map.of());

        recover();

        assertThat(members()).hasSize(2).startsWith(SOURCE);
    }

    @Test
    void aBackingIndexWithoutTheTimeOfItsRolloverPassesThatAction() {
        managed(SOURCE, "rollover", "check-rollover-ready");
        streamEndsWith(SOURCE, WRITTEN);

        recover();

        assertThat(world.cluster.indices.get(SOURCE).settings).containsEntry(PolicyState.ROLLED_OVER, "true");
        assertThat(world.cluster.indices.get(WRITTEN).settings).doesNotContainKey(PolicyState.ROLLED_OVER);
    }

    @Test
    void anIndexWhoseActionCannotBeginAgainLosesItsPolicyAndIsNamed() {
        managed(SOURCE, "shrink", "delete", SHRUNK).settings.put(PolicyState.ROLLED_OVER, "true");
        managed(SHRUNK, "shrink", "is-shrunken-index", SHRUNK);
        streamEndsWith(WRITTEN);
        world.cluster.failingRequests.add("_ilm/move/" + SOURCE);

        assertThat(recover()).contains("No lifecycle deletes or moves these restored indices: " + SOURCE);
        assertThat(world.status().lifecycles().resume()).contains(SOURCE + "/_settings", PolicyState.POLICY);
        assertThat(world.cluster.indices.get(SOURCE).settings)
                .doesNotContainKey(PolicyState.POLICY)
                .containsEntry(PolicyState.ROLLED_OVER, "true")
                .containsEntry(PolicyState.AGE_FROM, Long.toString(CREATED.toEpochMilli()));
        assertThat(world.cluster.runsPolicies).isTrue();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12})
    void aPolicyThatLacksTheActionBeginsAgainWithTheSameAgeAlsoWithFaults(long seed) {
        world = world(seed, "Counts");
        managed("day-1", "forcemerge", "forcemerge").settings.put(PolicyState.ROLLOVER_ALIAS, "day");
        world.countStored();
        world.cluster.failingRequests.add("_ilm/move/day-1");
        world.operator.before("removePolicy", () -> {
            world.operator.disturb(0.4);
            // The faults end with the step that is tested. Otherwise too many requests in a row would have to succeed.
            world.operator.before("runLifecyclePolicies", () -> world.operator.faults = 0);
        });

        world.operator.finish(world::restoreUnchecked);

        assertThat(world.cluster.indices.get("day-1").settings)
                .containsEntry(PolicyState.POLICY, "logs")
                .containsEntry(PolicyState.ROLLOVER_ALIAS, "day")
                .containsEntry(PolicyState.AGE_FROM, Long.toString(CREATED.toEpochMilli()));
    }

    @Test
    void anAgeThatAnEarlierRestoreHasHeldIsNamed() {
        world.store("day-1", 3).settings.put(PolicyState.AGE_FROM, "200000000001234");

        assertThat(recover()).contains("No lifecycle deletes or moves these restored indices: day-1");
        assertThat(world.status().lifecycles().resume()).contains(PolicyState.AGE_FROM + "\":1234");
    }
}
