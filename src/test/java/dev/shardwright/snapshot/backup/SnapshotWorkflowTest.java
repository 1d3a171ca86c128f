package dev.shardwright.snapshot.backup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.api.snapshot.RepositoryReason;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.ErrorResponse;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.index.IndexApi.IndexOperations;
import dev.shardwright.base.elasticsearch.snapshot.NewSnapshot;
import dev.shardwright.base.elasticsearch.snapshot.RepositoryInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotProgress;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.fakes.FakeSnapshot;
import dev.shardwright.fakes.SimulatedOperator.RequestOutcome;
import dev.shardwright.simulation.SeededRandom;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.backup.plan.SnapshotStatusFactory;
import dev.shardwright.snapshot.verification.CarriedCounts;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.snapshot.verification.CountsFile;
import dev.shardwright.snapshot.verification.IndexOrigin;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class SnapshotWorkflowTest {
    /** Its cluster has the open index a with 10 documents, and the closed index c. */
    private static class World extends SnapshotWorld {
        final List<NewSnapshot> starts = new ArrayList<>();
        /** The errors for the next start requests. Later requests are accepted. */
        final Deque<ErrorResponse> refusals = new ArrayDeque<>();

        long lag;

        World(String... spec) {
            this(new Cluster(), spec);
        }

        private World(Cluster cluster, String... spec) {
            super(cluster, 1, spec);
            cluster.world = this;
            cluster.repositories.put("repo", new RepositoryInfo("fs", Optional.empty(), Map.of()));
            FakeIndex a = addIndex("a");
            a.settings.put("index.lifecycle.name", "logs-30d");
            a.aliases.put("shop", true);
            addIndex("c").open = false;
            stopAfter(3600);
        }

        final FakeIndex addIndex(String name) {
            FakeIndex index = cluster.add(new FakeIndex(name, name + "-uuid", 1, Map.of()));
            for (int i = 0; i < 10; i++) {
                index.write("d" + i, "x");
            }
            return index;
        }

        /** Runs the workflow for this time. */
        final void runFor(int seconds) {
            stopAfter(seconds);
            run();
            stopAfter(3600);
        }

        final FakeSnapshot taken() {
            return cluster.snapshots.get(NAME);
        }
    }

    private static final class Cluster extends FakeElasticsearch {
        private World world;

        @Override
        public Reply<Outcome<Map<String, IndexOperations>>> operations(List<String> names) {
            return Outcome.map(super.operations(names), all -> {
                all.replaceAll(
                        (name, of) -> new IndexOperations(of.uuid(), of.primaries(), of.operations(), world.lag));
                return all;
            });
        }

        @Override
        public Reply<Outcome<Done>> startSnapshot(String repository, String name, NewSnapshot wanted) {
            if (!world.refusals.isEmpty()) {
                return Reply.answer(new Outcome.Refused<>(world.refusals.remove()));
            }
            world.starts.add(wanted);
            return super.startSnapshot(repository, name, wanted);
        }
    }

    private final World world = new World();

    @ParameterizedTest
    @ValueSource(strings = {"closed", "read", "metadata"})
    void indexThatCannotBeCountedLeavesTheCarriedSumsOfItsNeighbours(String obstacle) {
        IntStream.range(100, 200).forEach(i -> world.addIndex("logs-" + i));
        FakeIndex odd = world.cluster.indices.get("logs-150");
        switch (obstacle) {
            case "closed" -> odd.open = false;
            case "read" -> odd.settings.put("index.blocks.read", "true");
            default -> odd.problem = Optional.of(FailureKind.BLOCKED);
        }
        assertEnded(world, "True", "Completed");
        assertThat(CarriedCounts.in(world.taken().info(Instant.EPOCH)))
                .flatExtracting(CarriedCounts.Group::indices)
                .hasSize(100)
                .doesNotContain(odd.name);
    }

    @ParameterizedTest
    @CsvSource({"request, false, 12", "request, true, 12", "async, false, 12", "async, true, 10"})
    void lagWidensTheRangeUnlessOnlyASyncIsMissing(String durability, boolean isBlocked, long highest) {
        world.lag = 2;
        world.cluster.indices.get("a").settings.put("index.translog.durability", durability);
        world.cluster.indices.get("a").block(isBlocked);
        assertEnded(world, "True", "Completed");
        assertThat(world.counts().indices().get("a").highest()).isEqualTo(highest);
    }

    @Test
    void anIndexWithUnreadableSettingsIsStoredAndNotCounted() {
        world.addIndex("odd").unreadable = Optional.of("index.uuid is missing");
        assertThat(world.run()).as(world.succeeded().getMessage()).isTrue();
        assertThat(world.taken().indices).containsKeys("a", "odd");
        assertThat(world.counts().indices().get("a").isCounted()).isTrue();
        assertThat(world.counts().indices().get("odd").uncounted())
                .isEqualTo("its settings cannot be read: index.uuid is missing");
        assertThat(world.succeeded().getMessage()).contains("odd");
    }

    private static void assertEnded(SnapshotWorld world, String status, String reason) {
        assertThat(world.run()).isTrue();
        assertThat(world.succeeded().getReason())
                .as(world.succeeded().getMessage())
                .isEqualTo(reason);
        assertThat(world.succeeded().getStatus()).isEqualTo(status);
        assertThat(world.status().finishedAt()).isNotNull();
        int writes = world.written.size();
        assertThat(world.run()).isTrue();
        assertThat(world.written).as("a finished Snapshot does not change").hasSize(writes);
    }

    private void assertWaits(String reason) {
        assertThat(world.succeeded().getStatus()).isEqualTo("Unknown");
        assertThat(world.succeeded().getReason()).isEqualTo(reason);
        assertThat(world.status().waitingFor()).isNotBlank();
        assertThat(world.status().finishedAt()).isNull();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "['*', '-c*'] | true",
                "['*', '.*', '-c'] | true",
                "['*'] | false",
                "['a*', '-c'] | false",
                "['*', '-*', a] | false"
            })
    void metadataSaysWhetherIndicesAreOnlyExcluded(String indices, boolean excludes) {
        World selecting = new World("indices: " + indices);
        selecting.runFor(20);
        assertThat(selecting.starts.getFirst().metadata().containsKey(SnapshotMetadata.EXCLUDES))
                .isEqualTo(excludes);
    }

    @Test
    void aSnapshotIsPreparedStartedPolledAndCounted() {
        world.runFor(20);
        assertThat(world.written.stream().map(s -> s.conditions().getFirst().getReason()))
                .containsExactly("Preparing", "Preparing", "Starting", "Running");
        assertThat(world.starts).singleElement().satisfies(what -> {
            assertThat(what.indices()).containsExactly("a", "c");
            assertThat(what.metadata())
                    .containsEntry(SnapshotMetadata.UID, SnapshotWorld.UID)
                    .containsEntry(SnapshotMetadata.CLUSTER, "cluster-uuid")
                    .containsEntry(SnapshotMetadata.COUNTED, SnapshotWorld.NOON.toString());
        });
        for (int i = 0; i < 5; i++) {
            world.cluster.indices.get("a").write("new" + i, "x");
        }
        assertEnded(world, "True", "Completed");
        assertThat(world.status().snapshot()).isEqualTo(SnapshotWorld.NAME);
        assertThat(world.succeeded().getMessage()).contains("not counted", "c (it is closed)");
        assertThat(world.status().documents()).isEqualTo(10);
        assertThat(world.status().duration()).isEqualTo("42s");
        assertThat(world.counts().indices().get("a").highest()).isEqualTo(15);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "503 | concurrent_snapshot_execution_exception | a snapshot is already running | AnotherSnapshotRuns",
                "409 | concurrent_snapshot_execution_exception | a deletion is in-progress     | AnotherSnapshotRuns",
                "404 | repository_missing_exception            | [r] missing                   | RepositoryUnreadable",
                "500 | repository_exception                    | concurrent modification       | RepositoryUnreadable",
                "500 | repository_exception                    | [r] repository is readonly    | RepositoryUnreadable",
                "400 | illegal_argument_exception              | [r] repository is readonly    | RepositoryUnreadable",
                "400 | illegal_argument_exception | [r] cannot create snapshot in a readonly repository | RepositoryUnreadable",
                "400 | invalid_snapshot_name_exception         | the same name already exists  | NameInUse",
                "400 | snapshot_name_already_in_use_exception  | the same name already exists  | NameInUse",
                "500 | snapshot_exception                      | no longer master              | NotAccepted",
                "500 | illegal_state_exception                 | Connection pool shut down     | NotAccepted",
                "404 | index_not_found_exception               | no such index [a]             | IndexDeleted",
            })
    void aTemporarilyRefusedStartIsRetried(int status, String type, String text, String reason) {
        world.refusals.add(new ErrorResponse(status, type, text, List.of(), List.of()));
        world.runFor(5);
        assertWaits(reason);
        assertEnded(world, "True", "Completed");
        assertThat(world.starts).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "400 | illegal_argument_exception      | no such feature               | Refused",
                "400 | invalid_snapshot_name_exception | must be lower case            | Refused",
                "400 | illegal_argument_exception      | no such feature [readonly]    | Refused",
                "500 | illegal_argument_exception      | for good                      | Refused",
                "500 | snapshot_exception              | Indices don't have primary shards [a] | ShardsMissing",
            })
    void aPermanentlyRefusedStartFailsTheSnapshot(int status, String type, String text, String reason) {
        world.refusals.add(new ErrorResponse(status, type, text, List.of(), List.of()));
        assertEnded(world, "False", reason);
    }

    /** The operator may not refresh system indices, and Elasticsearch refuses them by name. */
    @Test
    void aPatternWithADotDoesNotSelectSystemIndices() {
        World everything = new World("indices: ['*', '.*']");
        everything.cluster.indices.remove("c");
        everything.addIndex(".alerts");
        everything.addIndex(".tasks").system = true;
        assertEnded(everything, "True", "Completed");
        assertThat(everything.starts).singleElement().satisfies(what -> {
            assertThat(what.indices()).containsExactly(".alerts", "a");
            assertThat(what.globalState()).as("with the states of all features").isTrue();
            assertThat(what.featureStates()).isEmpty();
        });
    }

    @Test
    void aListedSystemIndexFailsTheSnapshot() {
        World named = new World("indices: [a, .tasks]");
        named.addIndex(".tasks").system = true;
        assertEnded(named, "False", "SystemIndex");
        assertThat(named.succeeded().getMessage()).contains("spec.indices: .tasks", "featureStates");
    }

    @ParameterizedTest
    @EnumSource(names = {"FORBIDDEN", "TIMED_OUT", "SERVER_ERROR", "UNEXPECTED", "MALFORMED"})
    void anIndexThatCannotBeCountedDoesNotStopTheBackup(FailureKind problem) {
        world.addIndex("broken").problem = Optional.of(problem);
        assertEnded(world, "True", "Completed");
        assertThat(world.succeeded().getMessage()).contains("broken (no answer for it)");
        assertThat(world.counts().indices().get("a").isCounted()).isTrue();
        assertThat(world.taken().end)
                .as("the count was retried for some time")
                .isAfter(SnapshotWorld.NOON.plusSeconds(180));
    }

    /** A search in an index with missing shards fails until the shards are available again. */
    @Test
    void noDocumentsAreReadFromAnUncountedIndex() {
        World red = new World("samples: 3");
        red.addIndex("red").shards.set(0, FakeIndex.Shard.LOST);
        assertEnded(red, "True", "Completed");
    }

    /** The list of indices is read again after ten minutes. */
    @Test
    void failedDocumentReadsAreNotRetriedForever() {
        World hanging = new World("samples: 3");
        IntStream.range(0, 25).forEach(i -> hanging.addIndex("i" + i));
        hanging.operator.problems = List.of(FailureKind.TIMED_OUT);
        hanging.operator.lose("sample");
        hanging.operator.before("sample", () -> hanging.clock.advance(Duration.ofSeconds(30)));
        hanging.stopAfter(7200);
        assertEnded(hanging, "True", "Completed");
    }

    @Test
    void pluginsAliasesAndPoliciesAreRecordedForARestore() {
        assertEnded(world, "True", "Completed");
        assertThat(world.counts().plugins()).containsExactly("analysis-icu");
        IndexOrigin origin = world.counts().indices().get("a").origin();
        assertThat(origin.aliases()).isEqualTo(Map.of("shop", true));
        assertThat(origin.policy()).isEqualTo("logs-30d");
    }

    @Test
    void aListedIndexThatDoesNotExistFailsTheSnapshot() {
        World gone = new World("indices: [a, gone]");
        assertEnded(gone, "False", "IndexMissing");
        assertThat(gone.starts).isEmpty();
    }

    @Test
    void aListThatMatchesNoIndexFailsTheSnapshot() {
        assertEnded(new World("indices: [nothing-*]"), "False", "NothingToTake");
    }

    @Test
    void aSnapshotWithTooManyIndicesToRecordIsNotStarted() {
        SeededRandom random = new SeededRandom(5);
        World large = new World();
        for (int i = 0; i < 40_000; i++) {
            large.cluster.add(new FakeIndex(random.identity(), "v", 1, Map.of())).open = false;
        }
        assertEnded(large, "False", "TooManyIndices");
        assertThat(large.storedCounts()).isEmpty();
    }

    @Test
    void aSnapshotOfAnEmptyClusterSucceeds() {
        world.cluster.indices.clear();
        assertEnded(world, "True", "Completed");
    }

    /** Counting can take an hour. An index that was created meanwhile is included. */
    @Test
    void anOutdatedIndexListIsReadAgainBeforeTheStart() {
        World slow = new World();
        slow.operator.before("count", () -> addAfterTenMinutes(slow));
        assertEnded(slow, "True", "Completed");
        assertThat(slow.starts.getFirst().indices()).containsExactly("a", "b", "c");
        assertThat(slow.counts().indices().get("b").isCounted()).isTrue();
    }

    private static void addAfterTenMinutes(World world) {
        if (!world.cluster.indices.containsKey("b")) {
            world.clock.advance(Duration.ofSeconds(601));
            world.addIndex("b");
        }
    }

    /** The operator can wait for hours for a cluster that does not answer. */
    @Test
    void anIndexListThatIsOutdatedAfterSamplingIsReadAgain() {
        World slow = new World("samples: 1");
        slow.operator.before("sample", () -> addAfterTenMinutes(slow));
        assertEnded(slow, "True", "Completed");
        assertThat(slow.starts.getFirst().indices()).containsExactly("a", "b", "c");
    }

    @Test
    void aNodeThatIsRestartedDuringTheCountIsWaitedFor() {
        world.operator.before("count", () -> world.kubernetes.changing = Optional.of("es-1 is restarted"));
        world.runFor(25);
        assertThat(world.succeeded().getReason()).isEqualTo("ClusterChanging");
        assertThat(world.starts).isEmpty();
    }

    @Test
    void theSnapshotBeforeAnUpgradeDoesNotWaitForTheRestartsThatWaitForIt() {
        world.resource.getMetadata().setLabels(Map.of(Labels.BEFORE_UPGRADE_OF, "es"));
        blockStart("changing");
        world.runFor(25);
        assertThat(world.starts).hasSize(1);
    }

    @Test
    void aSnapshotOfAnotherClientIsNotChanged() {
        world.cluster.snapshots.put(
                SnapshotWorld.NAME,
                new FakeSnapshot(SnapshotWorld.NAME, Map.of(), SnapshotWorld.NOON, SnapshotWorld.NOON.plusSeconds(9)));
        assertEnded(world, "False", "NameTaken");
        assertThat(world.starts).isEmpty();
    }

    /** Otherwise, the documents would be counted again at each attempt. */
    @Test
    void documentsAreCountedOnlyIfTheConfigMapCanBeWritten() {
        world.operator.before("count", () -> {
            throw new AssertionError("no count request is expected");
        });
        world.kubernetes
                .stored(ConfigMap.class)
                .put(
                        "nightly-counts",
                        new ConfigMapBuilder()
                                .withNewMetadata()
                                .withNamespace("ns")
                                .withName("nightly-counts")
                                .endMetadata()
                                .build());
        world.runFor(25);
        assertThat(world.succeeded().getReason()).isEqualTo("NameTaken");
    }

    @Test
    void aConfigMapOfAnotherOwnerIsNotChanged() {
        HasMetadata foreign = new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("ns")
                .withName("nightly-counts")
                .endMetadata()
                .build();
        world.kubernetes.stored(ConfigMap.class).put("nightly-counts", foreign);
        world.runFor(5);
        assertWaits("NameTaken");
        assertThat(world.status().waitingFor())
                .startsWith("ConfigMap nightly-counts already exists and does not belong to this Snapshot");
        assertThat(world.kubernetes.stored(ConfigMap.class)).containsValue(foreign);
        assertThat(world.starts).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"FAILED, disk, Failed", "FAILED, aborted by deletion, Cancelled", "INCOMPATIBLE, '', Failed"})
    void aFailedOrIncompatibleSnapshotDoesNotSucceed(SnapshotInfo.State state, String text, String reason) {
        world.runFor(5);
        world.taken().outcome = state;
        world.taken().reason = text;
        assertEnded(world, "False", reason);
    }

    /** The complete indices can be restored and compared. */
    @Test
    void indicesOfAPartialSnapshotAreCounted() {
        world.cluster.outcome = SnapshotInfo.State.PARTIAL;
        assertEnded(world, "False", "Partial");
        assertThat(world.counts().indices().get("a").isCounted()).isTrue();
    }

    @Test
    void oneEmptyAnswerDoesNotFailTheSnapshot() {
        world.runFor(5);
        FakeSnapshot taken = world.cluster.snapshots.remove(SnapshotWorld.NAME);
        world.runFor(5);
        assertWaits("SnapshotNotSeen");
        world.cluster.snapshots.put(SnapshotWorld.NAME, taken);
        world.runFor(15);
        assertThat(world.succeeded().getReason()).isEqualTo("Running");
        world.cluster.snapshots.clear();
        assertEnded(world, "False", "SnapshotMissing");
        assertThat(world.starts).hasSize(1);
    }

    @Test
    void aCountsConfigMapLostBeforeTheStartIsCreatedAgain() {
        world.refusals.add(new ErrorResponse(503, "concurrent_snapshot_execution_exception", "", List.of(), List.of()));
        world.runFor(5);
        world.kubernetes.stored(ConfigMap.class).clear();
        world.runFor(5);
        assertThat(world.status().startedAt()).isNull();
        assertThat(world.status().waitingFor()).startsWith("the ConfigMap with the list of indices is missing");
        assertEnded(world, "True", "Completed");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aMissingOrMismatchedCountsConfigMapLeavesIndicesUncounted(boolean gone) {
        world.runFor(5);
        Counts counts = world.counts();
        world.kubernetes.stored(ConfigMap.class).clear();
        if (!gone) {
            Counts later = new Counts(
                    counts.snapshot(),
                    counts.names(),
                    counts.indices(),
                    world.instant().toString());
            world.kubernetes
                    .stored(ConfigMap.class)
                    .put("nightly-counts", CountsFile.of(SnapshotWorkflow.counts(world.resource), later));
        }
        assertEnded(world, "True", "Completed");
        assertThat(world.succeeded().getMessage())
                .contains("not counted", "c (the number of documents before the snapshot is missing")
                .as("the snapshot carries the count of a")
                .doesNotContain("a (");
        assertThat(world.counts().indices().get("a").isCounted()).isFalse();
    }

    private void blockStart(String what) {
        switch (what) {
            case "gone" -> world.repository = Optional.empty();
            case "read-only" -> world.repository = Optional.of(SnapshotWorld.repository(true, "True"));
            case "not ready" -> world.repository = Optional.of(SnapshotWorld.repository(false, "Unknown"));
            case "site" -> world.kubernetes.link = new LinkState.Unusable(RepositoryReason.SecretMissing, "no Secret");
            default -> world.kubernetes.changing = Optional.of("es-1 is restarted");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "gone, RepositoryMissing",
        "read-only, RepositoryReadOnly",
        "not ready, RepositoryNotReady",
        "site, SecretMissing",
        "changing, ClusterChanging",
    })
    void theSnapshotWaitsForItsPreconditions(String what, String reason) {
        blockStart(what);
        world.runFor(25);
        assertWaits(reason);
        assertThat(world.written).as("the status is written once").hasSize(1);
        assertThat(world.starts).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"read-only", "not ready", "changing"})
    void aStartedSnapshotCompletesAlthoughAPreconditionIsLost(String what) {
        world.runFor(5);
        blockStart(what);
        assertEnded(world, "True", "Completed");
    }

    @ParameterizedTest
    @CsvSource({"read-only, RepositoryReadOnly", "not ready, RepositoryNotReady"})
    void aRefusedStartIsNotRetriedWhileTheRepositoryIsUnusable(String what, String reason) {
        world.refusals.add(new ErrorResponse(503, "concurrent_snapshot_execution_exception", "", List.of(), List.of()));
        world.runFor(5);
        blockStart(what);
        world.runFor(15);
        assertWaits(reason);
        assertThat(world.starts).isEmpty();
    }

    @Test
    void theWaitForAChangingClusterHasATimeLimit() {
        blockStart("changing");
        assertEnded(world, "True", "Completed");
        assertThat(world.taken().end)
                .isBetween(SnapshotWorld.NOON.plusSeconds(900), SnapshotWorld.NOON.plusSeconds(960));
    }

    @Test
    void progressNeverDecreasesAndStaysBelow100UntilTheEnd() {
        world.runFor(5);
        assertThat(percent(progress(4, 3, 100, 100)))
                .as("one of four shards has begun")
                .isEqualTo(24);
        assertThat(percent(progress(4, 0, 400, 300))).isEqualTo(75);
        assertThat(percent(progress(4, 0, 900, 300))).isEqualTo(75);
        assertThat(percent(progress(0, 0, 0, 0))).isEqualTo(75);
        assertThat(percent(progress(4, 0, 900, 900))).isEqualTo(99);
    }

    private int percent(SnapshotProgress progress) {
        SnapshotInfo running = world.taken().info(world.instant());
        world.resource.setStatus(
                new SnapshotStatusFactory(world.resource, world.instant()).running(running, Optional.of(progress)));
        return world.status().percent();
    }

    private static SnapshotProgress progress(int shards, int notBegun, long bytes, long done) {
        return new SnapshotProgress(
                "uuid",
                "STARTED",
                new SnapshotProgress.Stages(notBegun, shards - notBegun, 0, 0, 0, shards),
                new SnapshotProgress.Files(1, bytes),
                new SnapshotProgress.Files(1, done),
                new SnapshotProgress.Files(1, bytes),
                Optional.empty());
    }

    // ---- the operator is killed at each request, before and after it

    private static final class WorldWithKill extends World {
        private int left;

        WorldWithKill(int left, RequestOutcome outcome) {
            this.left = left;
            operator.outcomes = receiver -> this.left-- == 0 ? outcome : RequestOutcome.Answered;
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"KilledBefore", "KilledAfter"})
    void afterAKillAnywhereThereIsOneSnapshot(RequestOutcome outcome) {
        WorldWithKill undisturbed = new WorldWithKill(-1, outcome);
        undisturbed.run();
        assertThat(undisturbed.left).isLessThan(-60);
        for (int i = 0; i < -1 - undisturbed.left; i++) {
            WorldWithKill killed = new WorldWithKill(i, outcome);
            assertThat(killed.run()).isFalse();
            assertEnded(killed, "True", "Completed");
            assertThat(killed.starts).as("request %s", i).hasSize(1);
            assertThat(killed.counts().indices().get("a").isExact()).isTrue();
        }
    }

    // ---- deletion

    @Test
    void deletionCancelsARunningSnapshot() {
        world.runFor(5);
        assertThat(world.delete()).isTrue();
        assertThat(world.cluster.snapshots).isEmpty();
        assertThat(world.events).isEmpty();
    }

    @Test
    void deletionKeepsACompleteSnapshot() {
        world.runFor(5);
        world.taken().end = world.instant();
        assertThat(world.delete()).isTrue();
        assertThat(world.cluster.snapshots).isNotEmpty();
    }

    @Test
    void deletionWaitsOnlyALimitedTimeForAnUnreachableCluster() {
        world.runFor(5);
        Instant begin = world.instant();
        world.operator.lose("snapshot");
        assertThat(world.delete()).isTrue();
        assertThat(world.instant()).isEqualTo(begin.plusSeconds(20));
        assertThat(world.events)
                .containsExactly(
                        "LeftBehind snapshot " + SnapshotWorld.NAME + " may still be in repository repo: no answer");
        world.kubernetes.link = new LinkState.Unusable(RepositoryReason.SecretMissing, "no Secret");
        assertThat(world.delete()).isTrue();
        assertThat(world.instant())
                .as("a cluster that is gone is not waited for")
                .isEqualTo(begin.plusSeconds(20));
    }
}
