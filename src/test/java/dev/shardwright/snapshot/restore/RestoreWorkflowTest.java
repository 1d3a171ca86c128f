package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Remedy;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.Snapshot;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterCapacity;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord.Identity;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.IndexCount;
import dev.shardwright.snapshot.verification.IndexOrigin;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Single restores without random faults: when the workflow waits, when it fails, and what it reports. */
class RestoreWorkflowTest {
    private static RestoreWorld world(CheckedCluster cluster, String... spec) {
        RestoreWorld world = new RestoreWorld(cluster, spec);
        world.storeTwoIndices();
        return world;
    }

    private static RestoreWorld world(String... spec) {
        return world(new CheckedCluster(), spec);
    }

    /** Runs the workflow for this time. It must not finish. */
    private static void runFor(RestoreWorld world, int seconds) {
        world.stopAfter(seconds);
        assertThat(world.restore()).isFalse();
    }

    private static void assertEnded(RestoreWorld world, String status, String reason, String message) {
        assertThat(world.restore()).isTrue();
        assertThat(world.status().finishedAt()).isNotNull();
        assertThat(world.status().record()).isNull();
        assertThat(world.succeeded().getMessage()).startsWith(message);
        assertThat(world.succeeded().getReason()).isEqualTo(reason);
        assertThat(world.succeeded().getStatus()).isEqualTo(status);
        assertThat(world.cluster.violations).isEmpty();
    }

    // ---- before the restore starts

    static Stream<Arguments> missing() {
        return Stream.of(
                missing("SnapshotMissing", "there is no Snapshot nightly", world -> world.snapshot = Optional.empty()),
                missing(
                        "SnapshotRuns",
                        "Snapshot nightly has not finished",
                        world -> world.snapshot = Optional.of(running())),
                missing(
                        "RepositoryMissing",
                        "there is no SnapshotRepository r",
                        world -> world.repository = Optional.empty()),
                missing(
                        "ClusterMissing",
                        "there is none",
                        world -> world.kubernetes.link =
                                new LinkState.Unusable(ConnectionReason.ClusterMissing, "there is none")),
                missing(
                        "RepositoryNotReady",
                        "SnapshotRepository r is not ready: Some: some",
                        world -> world.repository = Optional.of(RestoreResources.repository("Unknown"))));
    }

    private static Arguments missing(String reason, String message, Consumer<RestoreWorld> what) {
        return Arguments.of(reason, message, what);
    }

    private static Snapshot running() {
        return Serialization.unmarshal(
                Serialization.asYaml(RestoreResources.snapshot("Unknown")).replaceAll("finishedAt:.*", "uuid: u"),
                Snapshot.class);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("missing")
    void missingPreconditionsAreWaitedFor(String reason, String message, Consumer<RestoreWorld> what) {
        RestoreWorld world = world();
        what.accept(world);
        runFor(world, 25);
        assertThat(world.written).as("the status is written once").hasSize(1);
        assertThat(world.status().step()).isEqualTo(Step.Waiting);
        assertThat(world.status().waitingFor()).startsWith(message);
        assertThat(world.succeeded().getReason()).isEqualTo(reason);
        assertThat(world.cluster.changes).isEmpty();
    }

    @Test
    void aRepositoryOfAnotherClusterIsNotUsed() {
        RestoreWorld world = world("clusterRef: {name: other}");
        runFor(world, 5);
        assertThat(world.status().waitingFor())
                .startsWith("SnapshotRepository r belongs to cluster es and not to other (spec.clusterRef)");
    }

    @Test
    void aSnapshotThatFailedIsNotRestored() {
        RestoreWorld world = world();
        world.snapshot = Optional.of(RestoreResources.snapshot("False"));
        assertEnded(world, "False", "SnapshotNotGood", "Snapshot nightly did not succeed: some");
        assertThat(world.cluster.changes).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"rename: {pattern: '(', replacement: a}", "indexSettings: {codec: x}"})
    void anInvalidSpecFailsTheRestore(String line) {
        RestoreWorld world = world(line);
        assertEnded(world, "False", "InvalidSpec", "spec.");
        assertThat(world.cluster.changes).isEmpty();
    }

    @Test
    void indicesOfAUserAreKeptAlsoWithTheNamesOfProofs() {
        RestoreWorld world = world("rename: {pattern: '(.+)', replacement: 'shardwright-proof-$1'}");
        assertEnded(world, "True", "Verified", "");
        assertThat(world.cluster.indices.keySet())
                .filteredOn(name -> name.startsWith("shardwright-proof-"))
                .hasSize(2);
    }

    @Test
    void aProofThatHasLostItsOwnerRestoresNothing() {
        RestoreWorld world = world("rename: {pattern: '(.+)', replacement: shardwright-proof-0a1b2c3d4e}");
        world.resource.getMetadata().setName("logs-proof-5f6a7b8c9d");
        assertEnded(world, "False", "PutBack", "this Restore was created for a drill, a proof");
        assertThat(world.cluster.changes).isEmpty();
    }

    @Test
    void anUnreadableIndexOfAnotherNameDoesNotStopTheRestore() {
        RestoreWorld world = worldWithUnreadable("odd");
        assertEnded(world, "True", "Verified", "");
    }

    @Test
    void anUnreadableIndexIsNotOverwritten() {
        RestoreWorld world = worldWithUnreadable("a", "conflict: Overwrite");
        assertEnded(world, "False", "IndexConflict", "index a already exists, and its settings cannot be read");
        assertThat(world.cluster.changes).isEmpty();
    }

    @Test
    void aRestoredIndexWithAMetadataBlockIsNamedWithTheWayOut() {
        RestoreWorld world = world();
        world.cluster.stored.get("a").settings.put("index.blocks.metadata", "true");
        runFor(world, 60);
        assertThat(world.succeeded().getReason()).isEqualTo("Refused");
        assertThat(world.succeeded().getMessage()).contains("index [a]", "{\"index.blocks.metadata\": null}");
    }

    private static RestoreWorld worldWithUnreadable(String name, String... spec) {
        RestoreWorld world = world(spec);
        FakeIndex index = new FakeIndex(name, "foreign", 1, Map.of());
        index.unreadable = Optional.of("index.uuid is missing");
        world.cluster.indices.put(name, index);
        return world;
    }

    @Test
    void aDryRunEndsWithThePreflightResult() {
        RestoreWorld world = world("dryRun: true");
        assertEnded(world, "True", "DryRun", "the restore is possible");
        assertThat(world.status().startedAt()).isNull();
        assertThat(world.status().preflight().indices()).isEqualTo(2);
        assertThat(world.cluster.changes).isEmpty();
    }

    @Test
    @DisplayName("automatic snapshots: _latest is the newest complete one")
    void theLatestSnapshot() {
        RestoreWorld world = world();
        world.resource.setSpec(Serialization.unmarshal(
                "repositoryRef: {name: r}\nsnapshot: _latest\nverification: None", RestoreSpec.class));
        world.snapshot = Optional.empty();
        world.cluster.snapshots.clear();
        for (String good : List.of("2026-05-01T09:00:00Z", "2026-05-01T10:00:00Z")) {
            world.cluster
                    .addSnapshot("at-" + good, good, SnapshotInfo.State.SUCCESS)
                    .indices
                    .putAll(world.cluster.stored);
        }
        world.cluster.addSnapshot("partial", "2026-05-01T11:00:00Z", SnapshotInfo.State.PARTIAL);
        world.cluster.addSnapshot("running", "2026-05-01T12:00:00Z", SnapshotInfo.State.IN_PROGRESS);
        assertThat(world.restore()).isTrue();
        assertThat(world.cluster.changes).contains("restores at-2026-05-01T10:00:00Z");
        assertThat(world.cluster.restores).isEqualTo(1);
        assertThat(world.written.getLast().snapshot()).isEqualTo("at-2026-05-01T10:00:00Z");

        RestoreWorld none = world();
        none.resource.setSpec(world.resource.getSpec());
        none.cluster.snapshots.clear();
        none.cluster.addSnapshot("partial", "2026-05-01T11:00:00Z", SnapshotInfo.State.PARTIAL);
        assertEnded(none, "False", "SnapshotMissing", "the repository has 1 snapshot, but none that is complete");
        assertThat(none.cluster.changes).isEmpty();
    }

    @Test
    @DisplayName("domains: an external cluster may hide its disks; one that the operator runs may not")
    void hiddenDisks() {
        for (boolean isExternal : List.of(true, false)) {
            CheckedCluster cluster = new CheckedCluster() {
                @Override
                public Reply<ClusterCapacity> capacity() {
                    return Reply.failure(FailureKind.MALFORMED, "a part is missing.");
                }
            };
            RestoreWorld world = world(cluster, "dryRun: true");
            if (isExternal) {
                world.repository.orElseThrow().setSpec(Serialization.unmarshal("""
                        external: {url: "https://search.example.org"}
                        fs: {location: /backup}
                        """, SnapshotRepositorySpec.class));
            }
            world.stopAfter(25);
            assertThat(world.restore()).isEqualTo(isExternal);
            assertThat(world.succeeded().getReason()).isEqualTo(isExternal ? "DryRun" : "UnexpectedAnswer");
        }
    }

    @Test
    void allObstaclesAreNamed() {
        RestoreWorld world = world("dryRun: true", "indices: [c]");
        assertEnded(world, "False", "IndexMissing", "spec.indices: the snapshot does not contain c");
        assertThat(world.succeeded().getMessage()).contains("; spec.indices matches no index");
        assertThat(world.status().preflight().obstacles()).hasSize(2);
    }

    // ---- from the beginning to the end

    @Test
    void eachStepIsRecordedInTheStatus() {
        RestoreWorld world = world();
        assertEnded(world, "True", "Verified", "8 documents in 2 indices, as expected");
        assertThat(world.written)
                .extracting(RestoreStatus::step)
                .containsSubsequence(
                        Step.Checking, Step.Preparing, Step.Restoring, Step.Verifying, Step.PuttingBack, Step.Ended);
        assertThat(world.status().percent()).isEqualTo(100);
        assertThat(world.cluster.indices.values())
                .extracting(index -> index.settings)
                .containsOnly(Map.of("index.number_of_replicas", "1"));
    }

    @ParameterizedTest
    @EnumSource(Step.class)
    void aFinishedRestoreSendsNoRequest(Step step) {
        RestoreWorld world = world();
        world.at(step, RestoreFixtures.made());
        world.resource = RestoreResources.with(
                world.resource,
                world.status().toBuilder().finishedAt("2026-05-01T12:00:00Z").build());
        world.operator.outcomes = receiver -> {
            throw new AssertionError("no request is expected");
        };
        assertThat(world.restore()).isTrue();
        assertThat(world.written).isEmpty();
    }

    /** The cache may be older than the status that the workflow has written last. */
    @Test
    void anOldStatusChangesNoSettingAfterTheEnd() {
        Deque<Restore> old = new ArrayDeque<>();
        RestoreWorld world = new RestoreWorld(new CheckedCluster()) {
            @Override
            public Optional<Restore> read() {
                return Optional.ofNullable(old.poll()).or(super::read);
            }
        };
        world.storeTwoIndices();
        runFor(world, 1);
        assertThat(world.status().step()).isEqualTo(Step.Restoring);
        Restore restoring = world.resource;
        world.stopAfter(600);
        assertEnded(world, "True", "Verified", "8 documents");
        old.add(restoring);
        assertEnded(world, "True", "Verified", "8 documents");
        assertThat(world.cluster.indices.values())
                .extracting(index -> index.settings)
                .containsOnly(Map.of("index.number_of_replicas", "1"));
    }

    @ParameterizedTest
    @EnumSource(Step.class)
    void withoutItsRecordNothingIsDone(Step step) {
        RestoreWorld world = world();
        world.at(step, RestoreFixtures.made());
        world.resource = RestoreResources.with(
                world.resource, world.status().toBuilder().record("%").build());
        runFor(world, 25);
        assertThat(world.status().waitingFor()).startsWith("status.record cannot be read");
        assertThat(world.succeeded().getStatus()).isEqualTo("Unknown");
        assertThat(world.cluster.changes).isEmpty();
    }

    @Test
    void aStartedRestoreNeedsNeitherTheSnapshotNorTheRepository() {
        RestoreWorld world = world();
        world.at(Step.Preparing, RestoreFixtures.preparing(Map.of()));
        world.snapshot = Optional.empty();
        world.repository = Optional.empty();
        assertEnded(world, "False", "NotCounted", "index a could not be compared");
        assertThat(world.cluster.restores).isEqualTo(1);
    }

    /** The record is as release e168811 wrote it in the middle of a restore. */
    @Test
    void aRecordOfAnEarlierVersionIsContinued() {
        RestoreWorld world = world();
        runFor(world, 1);
        String made = world.cluster.indices.values().stream()
                .map(index ->
                        "\"%s\":{\"is\":{\"uuid\":\"%s\"},\"originals\":{\"index.number_of_replicas\":\"1\",\"index.refresh_interval\":null}}"
                                .formatted(index.name, index.uuid))
                .collect(Collectors.joining(","));
        String record = "{\"place\":{\"clusterRef\":{\"name\":\"es\"},\"repository\":\"r\",\"snapshot\":\"s\"},"
                + "\"names\":[\"a\",\"b\"],\"targets\":{\"a\":\"a\",\"b\":\"b\"},\"inTheWay\":{},\"closing\":[],"
                + "\"missing\":{},\"made\":{" + made + "}}";
        world.resource.setStatus(world.status().toBuilder().record(record).build());
        world.stopAfter(600);
        assertEnded(world, "True", "Verified", "8 documents");
    }

    @Test
    void itIsPolledOftenAtFirstAndLessOftenLater() {
        RestoreWorld world = world(new CheckedCluster() {
            @Override
            public void copyShards() {}
        });
        runFor(world, 110);
        assertThat(world.sleeps)
                .startsWith(Duration.ofMillis(200))
                .endsWith(Duration.ofSeconds(5))
                .hasSizeLessThan(100);
        assertThat(world.written)
                .as("a new percentage alone causes no status write")
                .hasSizeLessThan(10);
    }

    // ---- changes by other clients

    @Test
    void anIndexOfAnotherClientFailsTheRestore() {
        RestoreWorld world = world();
        world.at(Step.Preparing, RestoreFixtures.preparing(Map.of("a", new Identity("before", null))));
        world.cluster.indices.put("a", new FakeIndex("a", "foreign", 1, Map.of()));
        assertEnded(world, "False", "IndexConflict", "another client has created index a since the check");
        assertThat(world.cluster.restores).isZero();
    }

    /** Elasticsearch would restore into any closed index, even one of another client. */
    @Test
    void anIndexCreatedAtTheLastMomentIsNotOverwritten() {
        RestoreWorld world = world(new CheckedCluster() {
            private int listings;

            @Override
            public Reply<Outcome<IndexList>> listIndices() {
                if (++listings == 2) {
                    FakeIndex foreign = new FakeIndex("a", "foreign", 1, Map.of());
                    foreign.open = false;
                    indices.put("a", foreign);
                }
                return super.listIndices();
            }
        });
        world.at(Step.Preparing, RestoreFixtures.preparing(Map.of("a", new Identity("before", null))));
        assertEnded(world, "False", "IndexConflict", "another client has created index a since the check");
        assertThat(world.written)
                .extracting(RestoreStatus::waitingFor)
                .contains("another client has created index a since the check");
        assertThat(world.cluster.restores).isZero();
    }

    @Test
    void anIndexOfUnknownOriginFailsTheRestore() {
        RestoreWorld world = world();
        world.at(Step.Preparing, RestoreFixtures.preparing(Map.of()));
        world.cluster.indices.put("a", new FakeIndex("a", "unknown", 1, Map.of()));
        assertEnded(world, "False", "IndexOriginUnknown", "index a was restored from a snapshot");
        assertThat(world.cluster.restores).isZero();
    }

    @Test
    void indicesThatAreDeletedAtOnceAreNotRestoredAgain() {
        RestoreWorld world = world(new CheckedCluster() {
            @Override
            public Reply<Outcome<Done>> startRestore(String repository, String snapshot, NewRestore restore) {
                Reply<Outcome<Done>> reply = super.startRestore(repository, snapshot, restore);
                indices.clear();
                return reply;
            }
        });
        assertEnded(world, "False", "RestoreFailed", "the indices were deleted immediately after");
        assertThat(world.cluster.restores).isEqualTo(1);
    }

    /** The operator did not take this snapshot, so it does not know the aliases in advance. */
    @Test
    void twoWriteIndicesFailTheRestoreWithTheAliasAndTheFix() {
        RestoreWorld world = world("includeAliases: true");
        world.cluster.stored.get("a").aliases.put("u1", true);
        FakeIndex writer = new FakeIndex("u1-000002", "w", 1, Map.of());
        writer.aliases.put("u1", true);
        world.cluster.indices.put(writer.name, writer);
        assertEnded(world, "False", "Refused", "Elasticsearch refused the restore, and nothing was restored:");
        assertThat(world.succeeded().getMessage())
                .contains("illegal_state_exception: alias [u1] has more than one write index")
                .endsWith("Set spec.includeAliases to false");
        assertThat(world.cluster.indices).containsOnlyKeys("u1-000002");
    }

    @Test
    void anIndexThatNoNodeMayHoldChangesNothing() {
        RestoreWorld world = world();
        Map<String, IndexCount> indices =
                new TreeMap<>(world.counts.orElseThrow().indices());
        indices.computeIfPresent(
                "a",
                (name, count) ->
                        count.from(new IndexOrigin(8_190_299, null, Map.of(), Map.of("require.temp", "hot"), null)));
        world.counts = Optional.of(new Counts(CheckedCluster.SNAPSHOT, List.of("a", "b"), indices));
        assertEnded(world, "False", "NoMatchingNode", "no node of the cluster may hold a");
        assertThat(world.cluster.changes).isEmpty();

        RestoreWorld restarting = world();
        restarting.counts = world.counts;
        restarting.stopAfter(60);
        assertThat(restarting.restore()).as("a matching node may be restarting").isFalse();
        assertThat(restarting.succeeded().getStatus()).isEqualTo("Unknown");
        assertThat(restarting.succeeded().getReason()).isEqualTo("NoMatchingNode");
        restarting.cluster.features = RestoreFixtures.features(Map.of("temp", "hot"));
        restarting.stopAfter(3600);
        assertEnded(restarting, "True", "Verified", "8 documents in 2 indices");

        RestoreWorld matching = world();
        matching.counts = world.counts;
        matching.cluster.features = RestoreFixtures.features(Map.of("temp", "hot"));
        assertEnded(matching, "True", "Verified", "8 documents in 2 indices");
    }

    private static CheckedCluster refusing(String type, String reason, int times) {
        return new CheckedCluster() {
            private int left = times;

            @Override
            public Reply<Outcome<Done>> startRestore(String repository, String snapshot, NewRestore restore) {
                return left-- > 0 ? refused(500, type, reason) : super.startRestore(repository, snapshot, restore);
            }
        };
    }

    @Test
    void aPermanentRefusalFailsTheRestore() {
        assertEnded(
                world(refusing("snapshot_restore_exception", "more than one write index", 1)),
                "False",
                "Refused",
                "Elasticsearch refused the restore, and nothing was restored: snapshot_restore_exception: more than one"
                        + " write index. Set spec.includeAliases to false");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "concurrent_snapshot_execution_exception",
                "snapshot_in_progress_exception",
                "repository_missing_exception"
            })
    void aTemporaryRefusalIsRetried(String type) {
        RestoreWorld world = world(refusing(type, "wait", 2));
        assertEnded(world, "True", "Verified", "8 documents");
        assertThat(world.written).extracting(RestoreStatus::waitingFor).contains(type + ": wait");
        assertThat(world.sleeps).filteredOn(Duration.ofSeconds(10)::equals).hasSize(2);
    }

    @Test
    void anIndexThatOpensAgainIsNotClosedInALoop() {
        RestoreWorld world = world(
                new CheckedCluster() {
                    @Override
                    public Reply<Outcome<Done>> close(String index) {
                        change("closes " + index);
                        return Reply.answer(new Outcome.Accepted<>(new Done()));
                    }
                },
                "conflict: Overwrite");
        world.cluster.indices.put("a", new FakeIndex("a", "a1", 2, Map.of()));
        runFor(world, 25);
        assertThat(world.status().waitingFor()).startsWith("an index that was closed for the restore is open again");
        assertThat(world.cluster.changes).hasSize(3);
    }

    @Test
    void refusedTemporarySettingsDoNotFailTheRestore() {
        RestoreWorld world = world(new CheckedCluster() {
            @Override
            public Reply<Outcome<Done>> putSettings(String index, Map<String, Optional<String>> settings) {
                return refused(400, "illegal_argument_exception", "no");
            }
        });
        assertEnded(world, "True", "Verified", "8 documents");
    }

    @Test
    void aRefusedResetOfSettingsIsRetried() {
        RestoreWorld world = world(new CheckedCluster() {
            @Override
            public Reply<Outcome<Done>> putSettings(String index, Map<String, Optional<String>> settings) {
                return settings.containsValue(Optional.of("1"))
                        ? refused(400, "illegal", "no")
                        : super.putSettings(index, settings);
            }
        });
        runFor(world, 60);
        assertThat(world.status().step()).isEqualTo(Step.PuttingBack);
        assertThat(world.status().waitingFor()).isEqualTo("the index settings could not be set back: illegal: no");
    }

    private static RestoreWorld copying(FakeIndex.Shard shard) {
        RestoreWorld world = world();
        runFor(world, 1);
        world.cluster.indices.get("a").shards.set(0, shard);
        world.stopAfter(30);
        return world;
    }

    @Test
    void aShardThatHasNoNodeIsNamed() {
        RestoreWorld world = copying(FakeIndex.Shard.LOST);
        assertThat(world.restore()).isFalse();
        assertThat(world.status().waitingFor())
                .startsWith("shard 0 of a is unassigned: NODE_LEFT (no_valid_shard_copy)");
    }

    @Test
    void aFailedOverwriteHasTheCommandThatListsTheSnapshots() {
        RestoreWorld world = world(new CheckedCluster(), "conflict: Overwrite");
        FakeIndex old = new FakeIndex("a", "a1", 2, Map.of());
        world.cluster.indices.put("a", old);
        world.cluster.replaceable.put("a", CheckedCluster.identity(old));
        runFor(world, 1);
        world.cluster.indices.get("a").shards.set(0, FakeIndex.Shard.ALLOCATION_FAILED);
        world.stopAfter(30);

        assertEnded(world, "False", "RestoreFailed", "a file of the repository is missing");
        assertThat(world.status().remedies())
                .extracting(Remedy::sentence)
                .containsExactly("To find another snapshot: kubectl shardwright snapshots es -n ns");
    }

    @Test
    void aFailedShardFailsTheRestore() {
        assertEnded(
                copying(FakeIndex.Shard.ALLOCATION_FAILED),
                "False",
                "RestoreFailed",
                "a file of the repository is missing, damaged or archived: Elasticsearch could not restore shard 0 of a");
    }

    @Test
    void aDeletedIndexFailsTheRestore() {
        RestoreWorld world = copying(FakeIndex.Shard.WAITING);
        world.cluster.indices.remove("a");
        assertEnded(world, "False", "RestoreFailed", "an index was deleted during the restore");
    }

    // ---- verification

    private static RestoreWorld lackingADocument(String... spec) {
        RestoreWorld world = world(spec);
        runFor(world, 1);
        world.cluster.indices.get("a").delete("d0");
        world.stopAfter(600);
        return world;
    }

    @Test
    void aMissingDocumentIsReportedWithBothCounts() {
        RestoreWorld world = lackingADocument();
        assertEnded(world, "False", "CountMismatch", "index a has 2 documents and should have 3");
        assertThat(world.kubernetes.stored(ConfigMap.class)).containsOnlyKeys("back-mismatches");
    }

    @Test
    void aConfigMapOfAnotherOwnerIsNotChanged() {
        RestoreWorld world = lackingADocument();
        HasMetadata foreign = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("ns")
                .withName("back-mismatches")
                .endMetadata()
                .build();
        world.kubernetes.add(foreign);
        assertEnded(world, "False", "CountMismatch", "index a has 2 documents and should have 3");
        assertThat(world.kubernetes.stored(ConfigMap.class)).containsValue(foreign);
    }

    @Test
    void withoutVerificationTheResultIsNotVerified() {
        assertEnded(
                lackingADocument("verification: None"),
                "True",
                "NotVerified",
                "restored 2 indices. The documents were not");
    }

    @ParameterizedTest
    @ValueSource(strings = {"Counts", "CountsAndSamples"})
    void withoutARecordedComparisonTheRestoreFails(String verification) {
        RestoreWorld world = world("verification: " + verification);
        world.at(Step.PuttingBack, RestoreFixtures.made());
        assertEnded(world, "False", "NotCounted", "restored, but the documents were not compared");
    }

    @Test
    void theContentOfDocumentsIsCompared() {
        assertEnded(
                world("verification: CountsAndSamples"),
                "True",
                "Verified",
                "8 documents in 2 indices, as expected. The content of 8 documents was compared");
        RestoreWorld world = world("verification: CountsAndSamples");
        runFor(world, 1);
        world.cluster.indices.get("a").write("d0", "x");
        world.stopAfter(600);
        assertEnded(world, "False", "DocumentMismatch", "index a: document d0 was written again");
    }

    private static RestoreWorld comparedWith(int documentsOfA) {
        RestoreWorld world = world("compareWith: {clusterRef: {name: other}}");
        world.counts = Optional.empty();
        world.cluster.stored.forEach((name, index) -> {
            FakeIndex live = new FakeIndex(name, name + "-live", 2, Map.of());
            for (int i = 0; i < (name.equals("a") ? documentsOfA : 5); i++) {
                live.write("d" + i, "x");
            }
            world.other.indices.put(name, live);
        });
        return world;
    }

    @Test
    void theCountsOfARunningClusterAreCompared() {
        assertEnded(comparedWith(3), "True", "Verified", "8 documents");
        assertEnded(comparedWith(4), "False", "CountMismatch", "index a has 3 documents and should have 4");
        RestoreWorld gone = comparedWith(3);
        gone.other.indices.remove("a");
        assertEnded(gone, "False", "NotCounted", "index a could not be compared");
    }

    @Test
    void aClusterThatDoesNotAnswerIsWaitedFor() {
        RestoreWorld world = comparedWith(3);
        world.other.isUnreachable = true;
        runFor(world, 60);
        assertThat(world.status().step()).isEqualTo(Step.Verifying);
        assertThat(world.status().waitingFor()).isEqualTo("spec.compareWith: no answer");
        world.other.isUnreachable = false;
        world.stopAfter(600);
        assertEnded(world, "True", "Verified", "8 documents");
    }
}
