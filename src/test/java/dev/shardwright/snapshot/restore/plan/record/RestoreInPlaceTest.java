package dev.shardwright.snapshot.restore.plan.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.kubernetes.LoggedDecisions;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.snapshot.restore.RestoreFixtures;
import dev.shardwright.snapshot.restore.RestoreResources;
import dev.shardwright.snapshot.restore.RestoreWorld;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory;
import dev.shardwright.snapshot.restore.plan.RestoreTerms;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores over some indices of a cluster that is in use. */
class RestoreInPlaceTest {
    private static final String OLD = ".ds-events-2026.05.01-000001";
    private static final String WRITE = ".ds-events-2026.05.01-000002";
    private static final String LATER = ".ds-events-2026.05.01-000004";
    private static final String FAILURES = ".fs-events-2026.05.01-000003";
    private static final String SHRUNK = "shrink-ab12-events";
    private static final String POLICY = "index.lifecycle.name";

    private RestoreWorld world;
    private Set<String> listedInSnapshots = Set.of();
    private boolean refusesToClose;
    private int refusedCloses;
    private ClusterCapacity capacity = RestoreFixtures.clusterCapacity(1L << 40, 100, "all");

    /** The cluster has all indices of the snapshot, each with a newer document. */
    private void overwrite(String indices, String... more) {
        CheckedCluster cluster = new CheckedCluster() {
            @Override
            public Reply<ClusterCapacity> capacity() {
                return Reply.answer(capacity);
            }

            @Override
            public Reply<Outcome<Set<String>>> indicesInRunningSnapshots() {
                return Reply.answer(new Outcome.Accepted<>(listedInSnapshots));
            }

            @Override
            public Reply<Outcome<Done>> close(String name) {
                if (refusesToClose) {
                    refusedCloses++;
                    return refused(400, "snapshot_in_progress_exception", "Cannot close indices");
                }
                return super.close(name);
            }
        };
        world = new RestoreWorld(
                cluster, "conflict: Overwrite", "indices: [" + indices + "]", String.join("\n  ", more));
        for (String name : List.of(OLD, WRITE, FAILURES, SHRUNK, "orders")) {
            FakeIndex index = world.store(name, 20).copy(name, name + "0");
            index.write("newer", "n");
            world.cluster.indices.put(name, index);
            world.cluster.replaceable.put(name, CheckedCluster.identity(index));
        }
        streamHas(SHRUNK, OLD, WRITE);
        world.stored().streams.addAll(world.cluster.streams);
        world.countStored();
    }

    private void streamHas(String... indices) {
        world.cluster.streams.clear();
        world.cluster.streams.add(new DataStreamInfo("events", List.of(indices), List.of(FAILURES), false, false));
    }

    private FakeIndex index(String name) {
        return world.cluster.indices.get(name);
    }

    @ParameterizedTest
    @CsvSource({"read_only,false", "read_only,true", "metadata,false", "metadata,true", "read,false", "read,true"})
    void aRedIndexWithABlockIsRestoredWithTheOthersAndKeepsIt(String name, boolean isInSnapshot) {
        String block = "index.blocks." + name;
        overwrite("orders, " + OLD, "includeAliases: false", "lifecyclePolicies: Keep");
        index("orders").shards.set(0, FakeIndex.Shard.LOST);
        index("orders").settings.put(block, "true");
        if (isInSnapshot) {
            world.cluster.stored.get("orders").settings.put(block, "true");
        }

        assertThat(world.endsWith("Verified")).startsWith("40 documents in 2 indices");
        assertThat(index("orders").settings)
                .containsEntry(block, "true")
                .containsEntry("index.number_of_replicas", "1");
        assertThat(index(OLD).settings).doesNotContainKey(block);
    }

    @ParameterizedTest
    @CsvSource({"read_only,true", "read_only,false", "metadata,true", "read,false"})
    void anIndexKeepsItsBlockWhileASnapshotKeepsItOpen(String name, boolean isListed) {
        String block = "index.blocks." + name;
        overwrite("orders");
        index("orders").settings.put(block, "true");
        refusesToClose = true;
        listedInSnapshots = isListed ? Set.of("orders") : Set.of();
        world.stopAfter(25);

        assertThat(world.restore()).isFalse();
        assertThat(index("orders").settings).containsEntry(block, "true");
        assertThat(refusedCloses == 0).as("the block was never lifted").isEqualTo(isListed);

        refusesToClose = false;
        listedInSnapshots = Set.of(OLD);
        world.stopAfter(3600);
        world.endsWith("Verified");
        assertThat(index("orders").settings).containsEntry(block, "true");
    }

    @ParameterizedTest
    @EnumSource(value = RequestOutcome.class, mode = EnumSource.Mode.EXCLUDE, names = "Answered")
    void anIndexThatIsNotOverwrittenAfterAllGetsItsBlockBack(RequestOutcome outcome) {
        for (int request = 0; request < 60; request++) {
            overwrite("orders");
            index("orders").settings.put("index.blocks.read_only", "true");
            world.cluster.stored.get("orders").refusal = Optional.of("it cannot be upgraded");
            AtomicInteger left = new AtomicInteger(request);
            world.operator.outcomes = receiver -> left.getAndDecrement() == 0 ? outcome : RequestOutcome.Answered;

            world.restore();

            assertThat(world.endsWith("Refused")).contains("it cannot be upgraded");
            assertThat(index("orders").open).isTrue();
            assertThat(index("orders").settings).containsEntry("index.blocks.read_only", "true");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {OLD, WRITE, FAILURES, SHRUNK})
    void aRedMemberIsRestoredAndTheOthersKeepTheirDocuments(String red) {
        overwrite(red);
        index(red).shards.set(0, FakeIndex.Shard.LOST);

        assertThat(world.endsWith("Verified")).doesNotContain("data stream");
        assertThat(world.cluster.indices)
                .allSatisfy((name, index) -> assertThat(index.documents).hasSize(name.equals(red) ? 20 : 21));
    }

    @ParameterizedTest
    @ValueSource(strings = {"orders", OLD, WRITE})
    void theAttemptsToStartADamagedShardDoNotEndTheRestore(String red) {
        overwrite(OLD + ", " + WRITE + ", orders");
        index(red).shards.set(0, FakeIndex.Shard.ALLOCATION_FAILED);

        world.endsWith("Verified");
    }

    @Test
    void closingCanRevealTheDamage() {
        overwrite("orders");
        world.operator.before("close", () -> index("orders").shards.set(0, FakeIndex.Shard.ALLOCATION_FAILED));

        world.endsWith("Verified");
    }

    @Test
    void theUserHasJustClosedTheDamagedIndex() {
        overwrite("orders");
        index("orders").open = false;
        index("orders").shards.set(0, FakeIndex.Shard.FAILING);

        world.endsWith("Verified");
    }

    @ParameterizedTest
    @CsvSource({"FAILING, 3", "LAST_ATTEMPT, 30"})
    void anAttemptThatNeverEndsHoldsTheRestoreLongOnlyAfterAFailure(FakeIndex.Shard state, int seconds) {
        overwrite("orders");
        FakeIndex hanging = index("orders");
        AtomicInteger polls = new AtomicInteger();
        world.operator.before("existingShardStates", () -> {
            hanging.shards.set(0, state);
            polls.incrementAndGet();
        });
        world.operator.before("startRestore", () -> hanging.shards.set(0, FakeIndex.Shard.LOST));

        world.endsWith("Verified");
        assertThat(polls).hasValue(seconds + 1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Counts", "CountsAndSamples"})
    void clientsMayWriteBeforeTheCount(String verification) {
        overwrite(WRITE + ", orders", "verification: " + verification);
        world.operator.before("refresh", () -> {
            index(WRITE).write("later", "l");
            index("orders").delete("d0");
        });

        world.endsWith("Verified");
    }

    @Test
    void writesDoNotExcuseMoreThanTheirNumber() {
        overwrite("orders");
        world.operator.before("refresh", () -> {
            index("orders").delete("d0");
            index("orders").documents.remove("d1");
        });

        assertThat(world.endsWith("CountMismatch")).contains("has 18 documents and should have 19 to 21");
    }

    @Test
    void theRefusalOfAStreamNamesItsMembersAndAdvisesNoDeletion() {
        overwrite("events");
        world.cluster.indices.put(LATER, new FakeIndex(LATER, "later", 1, Map.of()));
        streamHas(SHRUNK, OLD, WRITE, LATER);

        assertThat(world.endsWith("IndexConflict"))
                .contains("The snapshot lacks " + LATER, "Overwrite: " + SHRUNK + ", " + OLD + ", " + WRITE)
                .doesNotContainIgnoringCase("delete");
    }

    @Test
    void neitherAPatternNorARenameOverwritesAMember() {
        overwrite("'shrink-*'");
        assertThat(world.endsWith("IndexConflict")).contains("full name").doesNotContainIgnoringCase("delete");

        overwrite("orders", "rename: {pattern: orders, replacement: " + SHRUNK + "}");
        assertThat(world.endsWith("IndexConflict")).contains("full name");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theIndexOfAStreamThatWasCreatedAgainIsOverwrittenOnlyIfItIsClosed(boolean open) {
        overwrite(OLD);
        index(OLD).settings.put("index.creation_date", "" + RestoreFixtures.NOON.toEpochMilli());
        index(OLD).open = open;

        assertThat(world.endsWith(open ? "IndexConflict" : "Verified"))
                .contains(open ? "none of its documents" : "20 documents");
    }

    @Test
    void theResultSaysThatAnIndexIsNoLongerInItsStream() {
        overwrite(OLD);
        world.cluster.indices.remove(OLD);
        streamHas(SHRUNK, WRITE);

        assertThat(world.endsWith("Verified"))
                .contains(
                        "Searches of data stream events do not find " + OLD,
                        "{\"add_backing_index\":{\"data_stream\":\"events\",\"index\":\"" + OLD + "\"}}");
    }

    @Test
    void theResultSaysThatTheStreamIsGone() {
        overwrite(OLD);
        world.cluster.indices.clear();
        world.cluster.streams.clear();

        assertThat(world.endsWith("Verified")).contains("do not find " + OLD, "does not exist");
    }

    @Test
    void anIndexThatHasRolledOverStaysSo() {
        overwrite("orders", "includeAliases: false", "lifecyclePolicies: Keep");
        world.cluster.stored.get("orders").aliases.put("shop", true);
        index("orders").aliases.put("shop", false);
        index("orders").settings.put("index.lifecycle.indexing_complete", "true");

        world.endsWith("Verified");

        assertThat(index("orders").aliases).containsEntry("shop", false);
        assertThat(index("orders").settings).containsEntry("index.lifecycle.indexing_complete", "true");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aTimeSeriesKeepsItsLaterEnd(boolean isLaterNow) {
        String early = "2026-05-01T11:35:00.000Z";
        String late = "2026-05-01T14:35:00.000Z";
        overwrite(OLD);
        world.cluster.stored.get(OLD).settings.put(SettingsChange.END_TIME, isLaterNow ? early : late);
        index(OLD).settings.put(SettingsChange.END_TIME, isLaterNow ? late : early);

        world.endsWith("Verified");

        assertThat(index(OLD).settings).containsEntry(SettingsChange.END_TIME, late);
    }

    @Test
    void anIndexOfASystemDataStreamIsLeftOut() {
        String index = ".ds-.fleet-actions-results-2026.05.01-000001";
        overwrite("orders, " + index);
        world.store(".security-7", 1).system = true;
        world.store(index, 1);
        world.stored().streams.add(new DataStreamInfo(".fleet-actions-results", List.of(index), List.of(), true, true));

        assertThat(world.endsWith("Verified")).contains("Not restored: .fleet-actions-results");
    }

    @Test
    void theResultNamesAPolicyThatChanges() {
        overwrite(WRITE);
        index(WRITE).settings.put(POLICY, "logs");
        assertThat(world.endsWith("Verified")).contains("restored indices: " + WRITE, "{\"" + POLICY + "\":\"logs\"}");

        overwrite("orders", "lifecyclePolicies: Keep");
        world.cluster.stored.get("orders").settings.put(POLICY, "short");
        world.countStored();
        assertThat(world.endsWith("Verified")).contains("orders (from none to short)");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRedSystemIndexComesBackOnlyWithItsFeature(boolean withFeature) {
        overwrite(OLD + ", .security-7", withFeature ? "featureStates: [security]" : "");
        FakeIndex security = world.store(".security-7", 1);
        security.system = true;
        world.cluster.indices.put(security.name, security.copy(security.name, security.uuid));
        world.cluster.indices.values().forEach(index -> index.shards.set(0, FakeIndex.Shard.LOST));

        assertThat(world.endsWith(withFeature ? "PartlyVerified" : "Verified"))
                .contains((withFeature ? "Not compared" : "Not restored") + ": .security-7");
        assertThat(index(security.name).allShardsStarted()).isEqualTo(withFeature);
    }

    @Test
    void overwrittenIndicesNeedNoFurtherRoom() {
        overwrite(String.join(", ", OLD, WRITE, FAILURES, SHRUNK, "orders"));
        capacity = RestoreFixtures.clusterCapacity(0, 0, "primaries");

        world.endsWith("Verified");
    }

    @Test
    void aRestoreThatAnEarlierReleaseHasRefusedStaysRefused() {
        overwrite(OLD);
        world.resource = RestoreResources.with(
                world.resource,
                new RestoreStatusFactory(
                                world.resource,
                                new RestoreTerms(true, false, false, true, false, ""),
                                Optional.empty(),
                                RestoreFixtures.NOON)
                        .refused(null, RestoreReason.IndexConflict, Message.of("it belongs to a data stream")));

        world.complete();
        world.endsWith("IndexConflict");

        assertThat(index(OLD).documents).hasSize(21);
    }

    @Test
    void snapshotAndOverwrittenIndicesAreLoggedOnce() {
        overwrite("orders");
        assertThat(LoggedDecisions.of("Restore", () -> world.endsWith("Verified")))
                .satisfiesExactly(
                        line -> assertThat(line).matches("Restore shop/one: chose snapshot .+: the spec names it"),
                        line -> assertThat(line).contains("overwrites index orders with snapshot", "spec.conflict"));
    }
}
