package dev.shardwright.snapshot.restore;

import static dev.shardwright.base.elasticsearch.index.PolicyState.AGE_FROM;
import static dev.shardwright.base.elasticsearch.index.PolicyState.POLICY;
import static dev.shardwright.base.elasticsearch.index.PolicyState.ROLLED_OVER;
import static dev.shardwright.base.elasticsearch.index.PolicyState.ROLLOVER_ALIAS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.lifecycle.IndexLifecycle;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.PolicyState;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** After a Restore, lifecycles go on for new documents, and one command resumes them for the restored ones. */
class RestoredLifecyclesTest {
    private static final String OLD = ".ds-logs-2026.01.01-000001";
    private static final String WRITE = ".ds-logs-2026.02.01-000002";
    private static final String FAILURES = ".fs-logs-2026.01.01-000001";
    private static final String KEEP = "lifecyclePolicies: Keep";
    private static final String HELD = "200000000000000";
    private static final String LOGS = "logs-30d";
    private static final Instant BEFORE = Instant.parse("2020-02-01T00:00:00Z");

    private static FakeIndex managed(RestoreWorld world, String name, String action, String step) {
        FakeIndex index = world.store(name, 2);
        index.settings.put(POLICY, LOGS);
        index.policyState =
                Optional.of(new PolicyState(Optional.of(LOGS), action, step, Optional.of(BEFORE), Optional.of(BEFORE)));
        return index;
    }

    private static FakeIndex writerOfAlias(RestoreWorld world) {
        FakeIndex index = managed(world, "app-000002", "rollover", "check-rollover-ready");
        index.settings.put(ROLLOVER_ALIAS, "app");
        index.aliases.put("app", true);
        world.countStored();
        return index;
    }

    private static RestoreWorld streamWithPolicy(String... spec) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), spec);
        managed(world, OLD, "complete", "complete").settings.put(ROLLED_OVER, "true");
        managed(world, WRITE, "rollover", "check-rollover-ready");
        world.stored().streams.add(new DataStreamInfo("logs", List.of(OLD, WRITE)));
        world.cluster.streamTemplates.put("logs", Map.of(POLICY, LOGS));
        world.countStored();
        return world;
    }

    private static RestoreWorld streamWithRetention(boolean isEnabled, String... spec) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), spec);
        Stream.of(OLD, WRITE, FAILURES).forEach(name -> world.store(name, 2));
        world.stored()
                .streams
                .add(new DataStreamInfo("logs", List.of(OLD, WRITE), List.of(FAILURES), false, false, isEnabled));
        world.cluster.streamTemplates.put("logs", Map.of());
        world.countStored();
        return world;
    }

    private static Map<String, String> settings(RestoreWorld world, String index) {
        return world.cluster.indices.get(index).settings;
    }

    private static String writeIndex(RestoreWorld world) {
        return world.cluster.streams.getFirst().indices().getLast();
    }

    private static String put(String indices, String body) {
        return "kubectl shardwright es es PUT '/" + indices + "/_settings?ignore_unavailable=true' '" + body
                + "' -n ns";
    }

    private static String setPolicy(String indices) {
        return put(indices, "{\"" + POLICY + "\":\"" + LOGS + "\"}");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void newDocumentsOfAStreamGetItsPolicyAndRestoredOnesDoNot(boolean hasSnapshotResource) {
        RestoreWorld world = streamWithPolicy(hasSnapshotResource ? "" : "verification: None");
        world.counts = world.counts.filter(counts -> hasSnapshotResource);

        String message = world.endsWith(hasSnapshotResource ? "Verified" : "NotVerified");

        assertThat(settings(world, writeIndex(world))).containsEntry(POLICY, LOGS);
        assertThat(settings(world, OLD)).doesNotContainKey(POLICY);
        assertThat(settings(world, WRITE)).doesNotContainKey(POLICY);
        assertThat(message)
                .contains("restored indices: " + OLD + ", " + WRITE, "New documents of logs go to a new index")
                .endsWith("can delete old indices at once: " + setPolicy(OLD + "," + WRITE));
    }

    @Test
    void anIndexThatLeftItsStreamDuringTheSnapshotComesBackAndIsNamed() {
        RestoreWorld world = streamWithPolicy("indices: [logs]");
        world.stored().streams.set(0, new DataStreamInfo("logs", List.of(WRITE)));

        assertThat(world.endsWith("Verified"))
                .startsWith("4 documents in 2 indices")
                .contains("{\"add_backing_index\":{\"data_stream\":\"logs\",\"index\":\"" + OLD + "\"}}");
    }

    @Test
    void aStreamThatCannotRollOverIsNamed() {
        RestoreWorld world = streamWithPolicy();
        world.cluster.streamTemplates.clear();

        assertThat(world.endsWith("Verified")).contains("logs go to a restored index", "no matching index template");
        assertThat(settings(world, WRITE)).doesNotContainKey(ROLLED_OVER);
    }

    @ParameterizedTest
    @ValueSource(strings = {KEEP, ""})
    void aStreamWithoutATemplateIsNamedAlthoughNoRolloverIsTried(String spec) {
        RestoreWorld world = streamWithRetention(false, spec);
        world.cluster.streamTemplates.clear();

        assertThat(world.endsWith("Verified")).contains("Data stream logs cannot roll over");
    }

    @Test
    void aStreamThatKeepsItsPolicyIsNamedOnlyIfItLacksATemplate() {
        assertThat(streamWithPolicy(KEEP).endsWith("Verified")).doesNotContain("roll over");

        RestoreWorld world = streamWithPolicy(KEEP);
        world.cluster.streamTemplates.clear();
        world.cluster.streams.add(new DataStreamInfo("not-restored", List.of()));

        assertThat(world.endsWith("Verified"))
                .contains("Data stream logs cannot roll over")
                .doesNotContain("not-restored");
    }

    @Test
    void aStreamIsNamedUnderItsNewName() {
        RestoreWorld world = streamWithPolicy(KEEP, "rename: {pattern: '(.+)', replacement: 'old-$1'}");

        assertThat(world.endsWith("Verified")).contains("Data stream old-logs cannot roll over");
    }

    @Test
    void aTemplateWithoutPolicyAndAMissingPolicyAreNamed() {
        RestoreWorld world = streamWithPolicy();
        world.cluster.streamTemplates.put("logs", Map.of());
        world.cluster.features = new ClusterFeatures(
                world.cluster.features.dataNodes(), Set.of(), Optional.of(Set.of()), Optional.empty());

        assertThat(world.endsWith("Verified"))
                .contains("New indices of logs have no lifecycle", "has no ILM policy " + LOGS);
    }

    @Test
    void theRetentionOfAStreamGoesOnOnlyForNewIndices() {
        RestoreWorld world = streamWithRetention(true);
        world.operator.before(
                "count", () -> assertThat(settings(world, FAILURES)).containsEntry(AGE_FROM, HELD));

        String message = world.endsWith("Verified");

        assertThat(world.cluster.streams).allMatch(DataStreamInfo::managed);
        assertThat(List.of(OLD, WRITE, FAILURES))
                .allSatisfy(index -> assertThat(settings(world, index)).containsEntry(AGE_FROM, HELD));
        assertThat(settings(world, writeIndex(world))).doesNotContainKey(AGE_FROM);
        assertThat(message).endsWith(put(OLD + "," + WRITE + "," + FAILURES, "{\"" + AGE_FROM + "\":null}"));
    }

    @Test
    void aFailureStoreIsHeldAlsoWithoutALifecycleOfItsStream() {
        RestoreWorld world = streamWithRetention(false);

        assertThat(world.endsWith("Verified")).contains("restored indices: " + FAILURES + ". ");
        assertThat(settings(world, OLD)).doesNotContainKey(AGE_FROM);
        assertThat(writeIndex(world)).isEqualTo(WRITE);
        assertThat(world.cluster.streams).noneMatch(DataStreamInfo::managed);
    }

    @Test
    void aRetentionStaysDisabledIfAnIndexCannotBeHeld() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster() {
            @Override
            public Reply<Outcome<Done>> putSettings(String name, Map<String, Optional<String>> settings) {
                return settings.containsKey(AGE_FROM)
                        ? refused(403, "cluster_block_exception", "index read-only")
                        : super.putSettings(name, settings);
            }
        });
        world.store(WRITE, 2);
        world.stored().streams.add(new DataStreamInfo("logs", List.of(WRITE), List.of(), false, false, true));
        world.countStored();

        assertThat(world.endsWith("Verified"))
                .contains("logs stays disabled")
                .endsWith("PUT /_data_stream/logs/_lifecycle '{\"data_retention\":\"7d\",\"enabled\":true}' -n ns");
        assertThat(world.cluster.streams).noneMatch(DataStreamInfo::managed);
    }

    @Test
    void whatKeepsItsLifecycleOrHadNoneIsLeftAlone() {
        RestoreWorld plain = new RestoreWorld(new CheckedCluster());
        plain.storeTwoIndices();
        RestoreWorld alias = new RestoreWorld(new CheckedCluster(), KEEP);
        writerOfAlias(alias);

        for (RestoreWorld world : List.of(streamWithPolicy(KEEP), streamWithRetention(true, KEEP), plain, alias)) {
            assertThat(world.endsWith("Verified")).doesNotContainIgnoringCase("lifecycle");
            assertThat(world.status().lifecycles()).isNull();
            assertThat(world.cluster.changes).noneMatch(change -> change.matches("(rolls|removes|disables) .*"));
            world.cluster.indices.forEach((name, index) -> assertThat(index.settings)
                    .containsAllEntriesOf(world.cluster.stored.get(name).settings)
                    .doesNotContainKey(AGE_FROM));
        }
    }

    @Test
    void aRestoredWriteIndexOfAnAliasCanStillRollOver() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster());
        writerOfAlias(world);

        assertThat(world.endsWith("Verified")).contains("Alias app does not roll over meanwhile");
        assertThat(settings(world, "app-000002")).doesNotContainKey(ROLLED_OVER);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", KEEP})
    void anIndexWhoseAliasHasAnotherWriteIndexPassesTheRollover(String policies) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), "includeAliases: false", policies);
        writerOfAlias(world);
        world.cluster
                .add(new FakeIndex("app-000003", "new", 1, Map.of()))
                .aliases
                .put("app", true);

        assertThat(world.endsWith("Verified")).doesNotContain("roll over");
        assertThat(settings(world, "app-000002")).containsEntry(ROLLED_OVER, "true");
    }

    @Test
    void aKeptPolicyWhoseAliasHasNoWriteIndexIsNamed() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), "includeAliases: false", KEEP);
        writerOfAlias(world);

        assertThat(world.endsWith("Verified")).endsWith("PUT /app-000002/_alias/app '{\"is_write_index\":true}' -n ns");
        assertThat(settings(world, "app-000002")).doesNotContainKey(ROLLED_OVER);
    }

    @Test
    void aWriteIndexThatIsRestoredWithoutItsStreamPassesTheRollover() {
        RestoreWorld world = streamWithPolicy("indices: [" + WRITE + "]");

        world.endsWith("Verified");

        assertThat(settings(world, WRITE)).containsEntry(ROLLED_OVER, "true").containsEntry(ROLLOVER_ALIAS, "logs");
    }

    @Test
    void replacedIndicesPassTheRolloverAndOneCommandHasEachPolicy() {
        ReplaceWorld world = new ReplaceWorld(ReplaceWorld.REPLACE);
        world.a.settings.putAll(Map.of(POLICY, LOGS, ROLLOVER_ALIAS, "shop"));
        world.a.aliases.put("shop", false);
        world.b.settings.putAll(Map.of(POLICY, "other", ROLLOVER_ALIAS, "shop"));
        world.b.aliases.put("shop", true);
        world.cluster.stored.get("b").settings.put(ROLLED_OVER, "true");

        world.restoreUnchecked();

        assertThat(settings(world, "a")).containsEntry(ROLLED_OVER, "true").containsEntry(ROLLOVER_ALIAS, "shop");
        assertThat(settings(world, "b")).doesNotContainKeys(ROLLED_OVER, POLICY);
        assertThat(world.status().lifecycles().resume())
                .isEqualTo(setPolicy("a") + " && " + put("b", "{\"" + POLICY + "\":\"other\"}"));
    }

    @Test
    void anOverwrittenWriteIndexKeepsNewDocumentsManaged() {
        RestoreWorld world = streamWithPolicy("indices: [" + WRITE + "]", "conflict: Overwrite");
        FakeIndex present = world.cluster.add(new FakeIndex(WRITE, WRITE + "0", 1, Map.of(POLICY, LOGS)));
        world.cluster.replaceable.put(WRITE, Identity.of(present.details()));
        world.cluster.streams.add(new DataStreamInfo("logs", List.of(WRITE)));

        assertThat(world.endsWith("Verified")).endsWith(setPolicy(WRITE));
        assertThat(settings(world, writeIndex(world))).containsEntry(POLICY, LOGS);
    }

    @Test
    void theCommandSetsTheAgeThatAnIndexHad() {
        RestoreWorld world = streamWithRetention(true);
        world.cluster.stored.get(OLD).settings.put(AGE_FROM, "1234");

        assertThat(world.endsWith("Verified")).contains(put(OLD, "{\"" + AGE_FROM + "\":1234}"));
        assertThat(settings(world, OLD)).containsEntry(AGE_FROM, "200000000001234");
    }

    @Test
    void anAgeThatTheSnapshotHoldsIsNamedAlsoWithKeep() {
        RestoreWorld world = streamWithRetention(true, KEEP);
        world.cluster.stored.get(OLD).settings.put(AGE_FROM, HELD);

        assertThat(world.endsWith("Verified")).endsWith(put(OLD, "{\"" + AGE_FROM + "\":null}"));
    }

    @Test
    void aSecondRestoreOverAnUnmanagedIndexStillNamesThePolicy() {
        RestoreWorld world = streamWithPolicy("indices: [" + OLD + "]", "conflict: Overwrite");
        FakeIndex present = world.cluster.add(new FakeIndex(OLD, OLD + "0", 1, Map.of()));
        world.cluster.replaceable.put(OLD, Identity.of(present.details()));

        assertThat(world.endsWith("Verified")).endsWith(setPolicy(OLD));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aKeptStreamWhoseNewIndexTheSnapshotLacksRollsOverAgain(boolean hasIlmSeenTheRollover) {
        RestoreWorld world = streamWithPolicy(KEEP);
        if (hasIlmSeenTheRollover) {
            managed(world, WRITE, "complete", "complete").settings.put(ROLLED_OVER, "true");
        } else {
            managed(world, WRITE, "rollover", "check-rollover-ready").rollover = Optional.of(BEFORE);
        }

        world.endsWith("Verified");

        assertThat(writeIndex(world)).isNotEqualTo(WRITE);
    }

    @ParameterizedTest
    @CsvSource({
        "wait_for_snapshot, wait-for-snapshot, false",
        "migrate, check-migration, false",
        "allocate, check-allocation, false",
        "forcemerge, segment-count, false",
        "shrink, check-not-write-index, false",
        "delete, delete, true"
    })
    void anIndexThatWaitsOrIsSkippedKeepsItsState(String action, String step, String skip) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP);
        managed(world, "day", action, step).settings.put("index.lifecycle.skip", skip);
        world.countStored();

        world.endsWith("Verified");

        assertThat(world.cluster.indices.get("day").policyState).isPresent();
    }

    @ParameterizedTest
    @CsvSource({
        "shrink, shrunk-shards-allocated",
        "shrink, check-shrink-allocation",
        "downsample, wait-for-index-color",
        "complete, complete"
    })
    void aKeptPolicyIsThereFromTheStart(String action, String step) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP);
        managed(world, "day", action, step);
        world.countStored();
        world.operator.before("count", () -> assertThat(settings(world, "day")).containsEntry(POLICY, LOGS));

        world.endsWith("Verified");

        assertThat(settings(world, "day")).containsEntry(POLICY, LOGS);
    }

    /** The lifecycle of a data stream deletes its old members that have no policy. */
    @Test
    void keepLeavesNoMemberToTheLifecycleOfItsStream() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP);
        managed(world, OLD, "complete", "complete");
        managed(world, WRITE, "rollover", "check-rollover-ready");
        world.stored().streams.add(new DataStreamInfo("logs", List.of(OLD, WRITE), List.of(), false, false, true));
        world.cluster.streamTemplates.put("logs", Map.of(POLICY, LOGS));
        world.countStored();
        world.operator.before("count", () -> assertThat(settings(world, OLD)).containsEntry(POLICY, LOGS));

        world.endsWith("Verified");
    }

    @Test
    void aReadOnlyIndexKeepsItsPolicy() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP);
        managed(world, "day", "complete", "complete").settings.put("index.blocks.read_only", "true");
        world.countStored();

        world.endsWith("Verified");

        assertThat(settings(world, "day")).containsEntry(POLICY, LOGS);
    }

    @Test
    void anIndexKeepsThePolicyThatItGotAfterTheCounts() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP);
        managed(world, "day", "complete", "complete");
        FakeIndex late = world.store("late", 2);
        world.countStored();
        late.settings.put(POLICY, LOGS);

        world.endsWith("Verified");

        assertThat(settings(world, "late")).containsEntry(POLICY, LOGS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void keepGivesNoPolicyToAnIndexThatHasOnlyAState(boolean hasSnapshotResource) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP, "verification: None");
        managed(world, "day", "complete", "complete");
        managed(world, "spared", "complete", "complete").settings.remove(POLICY);
        world.countStored();
        world.counts = world.counts.filter(counts -> hasSnapshotResource);

        world.endsWith("NotVerified");

        assertThat(settings(world, "day")).containsEntry(POLICY, LOGS);
        assertThat(settings(world, "spared")).doesNotContainKey(POLICY);
    }

    @Test
    void keepSetsNoPolicyThatTheSpecLeavesOut() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP, "ignoreIndexSettings: ['index.lifecycle.*']");
        managed(world, "day", "complete", "complete");
        world.countStored();
        world.cluster.add(new FakeIndex("shrink-ob6j-day", "live", 1, Map.of()));

        world.endsWith("Verified");

        assertThat(settings(world, "day")).doesNotContainKey(POLICY);
    }

    @ParameterizedTest
    @CsvSource({
        "shrink-ob6j-day, true, true",
        "downsample-1h-day, true, true",
        "downsample-1h-day, false, true",
        "shrink-ob6j-day, false, false",
        "shrink-ob6j-night, true, false"
    })
    void policiesAreNotKeptBesideWhatIlmWouldTrust(String other, boolean isLive, boolean isRefused) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP, "verification: None");
        managed(world, "day", "complete", "complete");
        if (isLive) {
            world.cluster.add(new FakeIndex(other, "live", 1, Map.of()));
        } else {
            world.store(other, 1);
        }
        world.countStored();

        world.stopAfter(600);
        world.restore();

        assertThat(world.cluster.indices.containsKey("day")).isEqualTo(!isRefused);
        assertThat(world.succeeded().getMessage().contains("spec.lifecyclePolicies to Remove"))
                .isEqualTo(isRefused);
    }

    @ParameterizedTest
    @CsvSource({"true, delete", "false, delete", "false, rollup", "false, check-not-write-index"})
    void anIndexBesideItsDownsampledCopyGetsNoPolicy(boolean hasCopyPolicy, String step) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster());
        managed(world, "day", "downsample", step);
        FakeIndex copy = hasCopyPolicy
                ? managed(world, "downsample-1h-day", "complete", "complete")
                : world.store("downsample-1h-day", 2);
        copy.settings.put("index.downsample.source.name", "day");
        world.countStored();

        assertThat(world.endsWith("Verified"))
                .contains("downsampled copy that can lack documents: day.")
                .doesNotContain("begins again", "/day");
        assertThat(settings(world, "day")).doesNotContainKey(POLICY);
    }

    @Test
    void whatAnInterruptedActionLeavesIsNamed() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP);
        managed(world, "day", "shrink", "aliases");
        managed(world, "shrink-abcd-day", "shrink", "is-shrunken-index");
        managed(world, "downsample-1d-old", "delete", "delete")
                .settings
                .putAll(Map.of(
                        "index.downsample.origin.name", "old", "index.downsample.source.name", "downsample-1h-old"));
        world.countStored();

        assertThat(world.endsWith("Verified"))
                .contains("may not have finished shrink-abcd-day", "begins again with downsample-1d-old");
    }

    @ParameterizedTest
    @CsvSource({"Keep, 1234", "Remove, 200000000001234"})
    void anOverwrittenIndexKeepsTheTimeOfItsRollover(String policies, String time) {
        RestoreWorld world = streamWithRetention(
                true, "indices: [" + WRITE + "]", "conflict: Overwrite", "lifecyclePolicies: " + policies);
        FakeIndex present = world.cluster.add(new FakeIndex(WRITE, WRITE + "0", 1, Map.of()));
        world.cluster.replaceable.put(WRITE, Identity.of(present.details()));
        world.cluster.add(new FakeIndex("next", "n", 1, Map.of("index.creation_date", "1234")));
        world.cluster.streams.add(new DataStreamInfo("logs", List.of(WRITE, "next"), List.of(), false, false, true));

        world.endsWith("Verified");

        assertThat(settings(world, WRITE)).containsEntry(AGE_FROM, time);
    }

    @ParameterizedTest
    @CsvSource({
        "shrink, aliases, Remove",
        "forcemerge, forcemerge, Keep",
        "delete, delete, Remove",
        "downsample, ERROR, Keep"
    })
    void anInterruptedActionBeginsAgainWithTheSameAgeAfterAnyFault(String action, String step, String policies) {
        for (int request = 0; request < 60; request += SuiteShare.step(7)) {
            RestoreWorld world = new RestoreWorld(new CheckedCluster(), "lifecyclePolicies: " + policies);
            managed(world, "app-000001", action, step)
                    .settings
                    .putAll(Map.of(ROLLED_OVER, "true", ROLLOVER_ALIAS, "app"));
            world.countStored();
            List<RequestOutcome> outcomes = List.of(RequestOutcome.values());
            disturb(world, request, outcomes.get(request % outcomes.size()));

            world.endsWith("Verified");

            assertThat(world.cluster.indices.get("app-000001").policyState).isEmpty();
            assertThat(settings(world, "app-000001"))
                    .containsEntry(AGE_FROM, Long.toString(BEFORE.toEpochMilli()))
                    .containsEntry(ROLLED_OVER, "true")
                    .containsEntry(ROLLOVER_ALIAS, "app");
            assertThat(settings(world, "app-000001").get(POLICY)).isEqualTo(policies.equals("Keep") ? LOGS : null);
        }
    }

    @Test
    void anActionThatIlmHasBegunSinceTheRestoreGoesOn() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), KEEP);
        managed(world, "day", "complete", "complete");
        world.countStored();
        world.operator.before("policyStates", () -> {
            settings(world, "day")
                    .putAll(Map.of("index.blocks.write", "true", "index.routing.allocation.require._id", "node"));
            world.cluster.indices.get("day").policyState = Optional.of(new PolicyState(
                    Optional.of(LOGS), "shrink", "shrink", Optional.of(world.instant()), Optional.of(BEFORE)));
        });

        world.endsWith("Verified");

        assertThat(world.cluster.indices.get("day").policyState).isPresent();
    }

    @ParameterizedTest
    @EnumSource(value = RequestOutcome.class, mode = EnumSource.Mode.EXCLUDE, names = "Answered")
    void noFaultLeavesAStreamUnmanagedOrARestoredIndexToItsRetention(RequestOutcome outcome) {
        for (int request = 0; request < 70; request += SuiteShare.step(7)) {
            RestoreWorld world = streamWithRetention(true);
            disturb(world, request, outcome);

            assertThat(world.endsWith("Verified")).contains("New documents of logs go to a new index");
            assertThat(world.cluster.streams).allMatch(DataStreamInfo::managed);
            assertThat(writeIndex(world)).isNotEqualTo(WRITE);
            assertThat(settings(world, OLD)).containsEntry(AGE_FROM, HELD);
        }
    }

    @Test
    void aCommandForAYearOfIndicesIsNotCutOff() {
        RestoreWorld world = new RestoreWorld(new CheckedCluster()) {
            @Override
            int shardStepMillis() {
                return 1;
            }
        };
        List<String> days = LocalDate.of(2025, 1, 1)
                .datesUntil(LocalDate.of(2026, 1, 1))
                .map(day -> "application-" + day)
                .toList();
        days.forEach(day -> managed(world, day, "complete", "complete"));
        world.countStored();

        assertThat(world.endsWith("Verified")).endsWith("-o 'jsonpath={.status.lifecycles.resume}' -n ns");
        assertThat(world.status().lifecycles().resume()).contains(days);
        assertThat(world.status().lifecycles().resume().split(" && ", -1))
                .hasSize(3)
                .allMatch(request -> request.length() < 4_000);
    }

    /** Runs the Restore once, with a fault at this request. */
    private static void disturb(RestoreWorld world, int request, RequestOutcome outcome) {
        AtomicInteger left = new AtomicInteger(request);
        world.operator.outcomes = receiver -> left.getAndDecrement() == 0 ? outcome : RequestOutcome.Answered;
        world.restore();
    }

    @ParameterizedTest
    @CsvSource({
        "es, app-*, Remove, true",
        "es, app-2025.05.01, Remove, true",
        "es, '*, -other', Remove, true",
        "es, other-*, Remove, false",
        "staging, app-*, Remove, false",
        "es, app-*, Keep, false"
    })
    void anIndexThatAnIndexLifecycleSelectsDoesNotAge(String cluster, String indices, String policies, boolean isHeld) {
        RestoreWorld world = new RestoreWorld(new CheckedCluster(), "lifecyclePolicies: " + policies);
        world.store("app-2025.05.01", 2);
        world.countStored();
        IndexLifecycle lifecycle = Serialization.unmarshal(
                "metadata: {name: app, namespace: %s}\nspec: {clusterRef: {name: %s}, indices: ['%s']}"
                        .formatted(world.resource.getMetadata().getNamespace(), cluster, indices.replace(", ", "', '")),
                IndexLifecycle.class);
        world.kubernetes.show(IndexLifecycle.class, () -> Stream.of(lifecycle));

        String result = world.endsWith("Verified");

        assertThat(world.cluster.indices.get("app-2025.05.01").settings.get(AGE_FROM))
                .isEqualTo(isHeld ? HELD : null);
        assertThat(result.contains("No lifecycle deletes or moves these restored indices: app-2025.05.01"))
                .isEqualTo(isHeld);
    }
}
