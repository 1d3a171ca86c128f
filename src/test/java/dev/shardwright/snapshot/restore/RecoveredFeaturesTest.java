package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.snapshot.Doubt;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.RestoreSpecBuilder;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.FakeMarks;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.Coverage;
import dev.shardwright.snapshot.restore.plan.record.RestoreFromBucketTest;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Only the data of applications, and the feature security, can make an attempt of a recovery fail. */
class RecoveredFeaturesTest {
    private static final String ENRICH = ".enrich-users-1777633200000";
    private static final String REPLACED = ".enrich-users-1777629600000";
    private static final String KIBANA = ".kibana_9.5.3_001";
    private static final String WORKFLOWS = ".ds-.workflows-events-2026.05.01-000001";
    private static final String ALERTS = ".internal.alerts-000001";
    private static final String EVENT_LOG = ".ds-.kibana-event-log-2026.05.01-000001";
    private static final String EVENTS = ".ds-events-2026.05.01-000001";

    private RestoreWorld world;

    RecoveredFeaturesTest() {
        begin();
    }

    private void begin() {
        world = new RestoreWorld(
                new CheckedCluster(),
                1,
                "clusterRef: {name: es}",
                "includeGlobalState: true",
                "indices: ['*', '.*']",
                "featureStates: [enrich, kibana, security]");
        world.cluster.features = new ClusterFeatures(
                List.of(new ClusterFeatures.DataNode(List.of("data"), Map.of("_name", "es-0"))),
                Set.of(),
                Optional.empty(),
                Optional.of("basic"));
        world.stored().globalState = true;
        world.stored().metadata.put(SnapshotMetadata.SELECTION, SnapshotMetadata.selection(List.of("*")));
        world.stored().metadata.put(SnapshotMetadata.HIDDEN, ".i*,.k*,audit");
        List.of("orders", "audit", ".of-an-application", ALERTS, EVENT_LOG, EVENTS)
                .forEach(name -> world.store(name, 2));
        Map.of(".security-7", "security", ENRICH, "enrich", REPLACED, "enrich", KIBANA, "kibana", WORKFLOWS, "kibana")
                .forEach((name, feature) -> {
                    world.store(name, 1).system = true;
                    stored(name).feature = feature;
                });
        stored(ENRICH).aliases.put(".enrich-users", false);
        world.stored().streams.add(new DataStreamInfo("events", List.of(EVENTS)));
        world.stored().streams.add(new DataStreamInfo(".kibana-event-log", List.of(EVENT_LOG)));
        world.stored()
                .streams
                .add(new DataStreamInfo(".workflows-events", List.of(WORKFLOWS), List.of(), true, true, false));
        Map.of(
                        "add-user", "{enrich: {policy_name: users}}",
                        "outer", "{foreach: {processor: {pipeline: {name: add-user}}}}",
                        "plain", "{set: {field: a, value: {enrich: 1}}}")
                .forEach((name, processor) -> world.stored()
                        .pipelines
                        .put(name, Serialization.unmarshal("processors: [" + processor + "]", JsonNode.class)));
        world.countStored();
        world.stopAfter(100_000);
        RestoreFromBucketTest.asRecovery(world, 1);
    }

    private FakeIndex stored(String index) {
        return world.cluster.stored.get(index);
    }

    private FakeIndex restored(String index) {
        return world.cluster.indices.get(index);
    }

    private String ends(boolean withSuccess) {
        assertThat(world.restoreUnchecked())
                .as("%s", world.status().conditions())
                .isTrue();
        assertThat(world.succeeded().getStatus())
                .as(world.succeeded().getMessage())
                .isEqualTo(withSuccess ? "True" : "False");
        return world.succeeded().getMessage();
    }

    private List<String> leftOut() {
        return world.status().leftOut().stream().map(LeftOut::subject).toList();
    }

    private boolean keepsSnapshot() {
        return new Marks(FakeMarks.in(world.cluster)).restores().getFirst().hasLeftOut();
    }

    /** Changes the cluster once, while the indices of applications are copied. */
    private void duringTheCopy(Runnable change) {
        world.cluster.clock.after(100, () -> {
            if (world.status().step() == RestoreStatus.Step.Restoring) {
                change.run();
            } else {
                duringTheCopy(change);
            }
        });
    }

    /** What can happen to an index. */
    enum Fault {
        Damaged,
        RefusedByName,
        RefusedWithoutName,
        NoNodeTakesIt,
        Deleted
    }

    private void inject(Fault fault, String name) {
        FakeIndex index = stored(name);
        switch (fault) {
            case Damaged -> index.damaged = true;
            case RefusedByName -> index.refusal = Optional.of("cannot restore index [[" + name + "/id]]");
            case RefusedWithoutName -> index.refusal = Optional.of("unknown setting [index.old]");
            case NoNodeTakesIt ->
                index.settings.put("index.routing.allocation.include._tier_preference", "data_frozen");
            case Deleted -> duringTheCopy(() -> world.cluster.indices.remove(name));
        }
        world.cluster.features = new ClusterFeatures(
                List.of(new ClusterFeatures.DataNode(List.of("data_content"), Map.of("_name", "es-0"))),
                Set.of(),
                Optional.empty(),
                Optional.of("basic"));
    }

    @Test
    void healthySnapshotComesBackWholeWithTwoRequests() {
        assertThat(ends(true)).doesNotContain("Not restored", "Left out");

        assertThat(world.cluster.indices.keySet()).isEqualTo(world.cluster.stored.keySet());
        assertThat(world.cluster.pipelines).hasSize(3);
        assertThat(world.cluster.unloadedPipelines).isEmpty();
        assertThat(world.cluster.changes).filteredOn("restores s"::equals).hasSize(2);
        assertThat(leftOut()).isEmpty();
        assertThat(keepsSnapshot()).isFalse();
    }

    @Test
    void streamOfAFeatureCountsAsRestoredAlsoIfTheSnapshotDoesNotListIt() {
        world.stored().listsSystemStreams = false;

        assertThat(ends(true)).doesNotContain("Not restored");
    }

    @ParameterizedTest
    @CsvSource({
        "'', cluster.routing.allocation.exclude._name, es-*",
        "'', cluster.routing.allocation.require.rack, r1",
        ENRICH + ", index.routing.allocation.require.box, hot",
        ".security-7, index.routing.allocation.enable, none"
    })
    void featureThatARestoredSettingHasBlockedIsRepeated(String index, String key, String value) {
        if (index.isEmpty()) {
            world.stored().persistentSettings.put(key, new TextNode(value));
        } else {
            stored(index).settings.put(key, value);
        }

        assertThat(ends(true)).contains(key);
        assertThat(leftOut()).isEmpty();
        assertThat(world.cluster.indices.values()).allMatch(FakeIndex::allShardsStarted);
        assertThat(world.cluster.unloadedPipelines).isEmpty();
    }

    @Test
    void pipelineThatWasBuiltWithoutItsIndexIsBuiltAgain() {
        world.cluster.startRestore("r", "s", globalStateAlone());
        assertThat(world.cluster.unloadedPipelines).containsExactly("add-user");

        ends(true);
        assertThat(world.cluster.unloadedPipelines).isEmpty();
        assertThat(leftOut()).isEmpty();
    }

    @Test
    void pipelineThatCannotBeBuiltAgainIsNamed() {
        world.cluster.startRestore("r", "s", globalStateAlone());
        world.cluster.add(new FakeIndex("other", "o", 1, Map.of("index.default_pipeline", "add-user")));

        ends(true);
        assertThat(world.status().leftOut().getFirst().pipelines()).contains("add-user");
    }

    private NewRestore globalStateAlone() {
        return NewRestore.of(world.resource.getSpec(), List.of()).withState(true, List.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"null", "{}", "{\"features\": {\"security\": [\".security-7\"]}}"})
    void attemptOfAnEarlierReleaseChangesNothingAndSaysWhatToDo(String changes) {
        world.cluster.startRestore("r", "s", globalStateAlone());
        Coverage earlier = Serialization.unmarshal(
                "{\"system\": [\".security-7\", \"" + ENRICH + "\"], \"recovery\": " + changes + "}", Coverage.class);
        world.at(
                RestoreStatus.Step.Preparing,
                RestoreRecord.withoutIndices(new RestoreRecord.SnapshotLocation(
                                world.resource.getSpec().clusterRef(), null, "r", "s"))
                        .withIndices(List.of("orders"), Map.of("orders", "orders"), Map.of())
                        .with(earlier));

        var before = List.copyOf(world.cluster.indices.keySet());

        world.stopAfter(60);
        assertThat(world.restore()).isFalse();

        assertThat(world.succeeded().getReason()).isEqualTo("RecordMissing");
        assertThat(world.succeeded().getMessage()).contains("an earlier release", "Delete this Restore");
        assertThat(world.cluster.indices.keySet()).containsExactlyInAnyOrderElementsOf(before);
    }

    @ParameterizedTest
    @EnumSource
    void featureIsLeftOutAndNamedWithItsPipelines(Fault fault) {
        world.cluster.stored.remove(REPLACED);
        inject(fault, ENRICH);

        assertThat(ends(true)).contains("the feature enrich");
        assertThat(world.status().leftOut()).singleElement().satisfies(part -> assertThat(part.pipelines())
                .containsExactly("add-user", "outer"));
        assertThat(List.of("orders", ".security-7", KIBANA, ALERTS))
                .allMatch(name -> restored(name).documents.equals(stored(name).documents));
        assertThat(keepsSnapshot()).isTrue();
    }

    @Test
    void featureThatTheNodesLackDoesNotKeepTheOthersFromTheGlobalState() {
        world.cluster.absentFeatures.add("kibana");

        ends(true);
        assertThat(world.status().leftOut()).singleElement().satisfies(part -> {
            assertThat(part.message()).contains("not installed");
            assertThat(part.pipelines()).isEmpty();
        });
        assertThat(world.cluster.unloadedPipelines).isEmpty();
    }

    @Test
    void failedShardOfAFeatureStartsEmptyUnlessPipelinesWouldReadIt() {
        stored(KIBANA).damaged = true;
        stored(ENRICH).damaged = true;

        ends(true);
        assertThat(leftOut()).containsExactlyInAnyOrder("the feature enrich", "the feature kibana");
        assertThat(world.cluster.changes)
                .filteredOn(change -> change.startsWith("empties"))
                .containsExactly("empties a shard of " + KIBANA);
        assertThat(restored(WORKFLOWS).documents).isNotEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {KIBANA, ALERTS})
    void damageThatWasLeftOutStaysEvidenceAgainstTheSnapshot(String index) {
        stored(index).damaged = true;

        ends(true);
        assertThat(Doubt.in(world.repository.orElseThrow())).get().matches(Doubt::awaitsReading);
    }

    @Test
    void cleanupOfAReplacedIndexIsNamedAndNoAlarm() {
        inject(Fault.Deleted, REPLACED);

        assertThat(ends(true)).contains("deleted " + REPLACED);
        assertThat(leftOut()).isEmpty();
        assertThat(keepsSnapshot()).isFalse();
    }

    @ParameterizedTest
    @EnumSource
    void hiddenDataIsLeftOutAndLeavesNoRedIndex(Fault fault) {
        Map.of(ALERTS, ALERTS, EVENT_LOG, ".kibana-event-log").forEach((index, name) -> {
            begin();
            inject(fault, index);

            assertThat(ends(true)).contains(name);
            assertThat(leftOut()).contains(name).hasSize(fault == Fault.RefusedWithoutName ? 2 : 1);
            assertThat(world.cluster.indices).doesNotContainKey(index).containsKeys("orders", "audit", EVENTS);
            assertThat(keepsSnapshot()).isTrue();
        });
    }

    @Test
    void hiddenDataThatAModuleHasCreatedStays() {
        FakeIndex own = world.cluster.add(new FakeIndex(ALERTS, "own", 1, Map.of()));

        ends(true);
        assertThat(leftOut()).containsExactly(ALERTS);
        assertThat(restored(ALERTS)).isSameAs(own);
    }

    @Test
    void hiddenDataThatChangesOrCannotBeCountedStays() {
        List<Consumer<FakeIndex>> changes = List.of(
                index -> index.delete("d0"),
                index -> index.write("more", "1"),
                index -> index.problem = Optional.of(FailureKind.FORBIDDEN));
        for (Consumer<FakeIndex> change : changes) {
            begin();
            duringTheCopy(() -> change.accept(restored(ALERTS)));

            ends(true);
            assertThat(leftOut()).containsExactly(ALERTS);
            assertThat(world.cluster.indices).containsKey(ALERTS);
        }
    }

    @ParameterizedTest
    @EnumSource
    void securityAndDataOfApplicationsStillBlock(Fault fault) {
        for (String index : List.of(".security-7", "orders", "audit", ".of-an-application", EVENTS)) {
            begin();
            inject(fault, index);

            ends(false);
            assertThat(world.cluster.changes).noneMatch(change -> change.startsWith("empties"));
        }
    }

    @Test
    void changeOfHiddenDataDoesNotExcuseThatOfAnApplication() {
        duringTheCopy(
                () -> List.of(ALERTS, "orders").forEach(name -> restored(name).delete("d0")));

        ends(false);
    }

    @ParameterizedTest
    @ValueSource(strings = {KIBANA, ALERTS})
    void drillLeavesNothingOut(String index) {
        world.resource.getMetadata().setAnnotations(Map.of("shardwright.dev/isolated", "true"));
        stored(index).damaged = true;

        assertThat(ends(false)).contains(index);
    }

    @Test
    void usersOfAnAttemptThatEndedBeforeTheCopyDoNotStay() {
        world.stopAfter(3);
        assertThat(world.restoreUnchecked()).isFalse();
        assertThat(world.cluster.indices).containsKey(".security-7");
        world.resource.setSpec(RestoreSpecBuilder.builder(world.resource.getSpec())
                .featureStates(List.of("enrich"))
                .build());
        RestoreFromBucketTest.asRecovery(world, 2);
        world.stopAfter(100_000);

        ends(true);
        assertThat(world.cluster.indices)
                .doesNotContainKeys(".security-7", KIBANA)
                .containsKey(ENRICH);
    }

    @Test
    void housekeepingThatFailsDoesNotHoldTheAttempt() {
        world.cluster.failingRequests.addAll(List.of("_watcher/_stop", "_ilm/start"));

        ends(true);
        assertThat(world.status().paused()).containsExactly(Paused.Lifecycles);
        assertThat(world.cluster.transientSettings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"_ilm/stop, false", "_watcher/_stop, true"})
    void nothingIsRestoredWhileALifecycleRunsOrAWatchOfADrill(String request, String isDrill) {
        world.resource.getMetadata().setAnnotations(Map.of("shardwright.dev/isolated", isDrill));
        world.cluster.failingRequests.add(request);
        world.stopAfter(600);

        assertThat(world.restoreUnchecked()).isFalse();
        assertThat(world.cluster.changes).isEmpty();
    }

    /** {@code make test} tries each third request. */
    @Test
    void killAtAnyRequestGivesTheSameResult() {
        for (int requests = 1; ; requests += SuiteShare.step(3)) {
            begin();
            world.stored().persistentSettings.put("cluster.routing.allocation.require.rack", new TextNode("r1"));
            stored(KIBANA).damaged = true;
            stored(EVENT_LOG).damaged = true;
            inject(Fault.RefusedByName, ALERTS);
            world.cluster.failingRequests.add("_watcher/_start");
            world.operator.stopAfterRequests(requests);
            if (world.restoreUnchecked()) {
                assertThat(requests).isGreaterThan(60);
                return;
            }

            ends(true);
            assertThat(leftOut()).containsExactly("the feature kibana", ALERTS, ".kibana-event-log");
            assertThat(world.status().paused()).containsExactly(Paused.Watches);
            assertThat(world.cluster.indices.values()).allMatch(FakeIndex::allShardsStarted);
            assertThat(world.cluster.pipelines).hasSize(3);
            assertThat(world.cluster.unloadedPipelines).isEmpty();
            assertThat(world.cluster.transientSettings).isEmpty();
            assertThat(keepsSnapshot()).isTrue();
        }
    }
}
