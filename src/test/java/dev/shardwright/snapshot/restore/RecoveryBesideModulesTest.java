package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.shardwright.api.snapshot.LeftOut;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.elasticsearch.answer.Done;
import dev.shardwright.base.elasticsearch.answer.Outcome;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.elasticsearch.index.IndexApi.Deletion;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.SnapshotMetadata;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreFromBucketTest;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The modules of Elasticsearch work while a snapshot is taken, and between the two requests of a recovery. */
class RecoveryBesideModulesTest {
    private static final String ANNOTATIONS = ".ml-annotations-000001";
    private static final String NOTIFICATIONS = ".ml-notifications-000002";
    private static final String OF_TRANSFORMS = ".transform-notifications-000002";
    private static final String ENRICH = ".enrich-users-1777633200000";
    private static final String KIBANA = ".kibana_9.5.3_001";
    private static final String ALERTS = ".internal.alerts-000001";
    private static final String RESULTS = ".ds-.fleet-actions-results-2026.05.01-000001";
    private static final String THROTTLED = "failed shard on node [n1]: failed recovery, failure"
            + " AmazonS3Exception[Please reduce your request rate. (Service: Amazon S3; Status Code: 503)]";
    private static final String WITHOUT_MEMORY =
            "failed shard on node [n1]: failed recovery, failure CircuitBreakingException[Data too large]";

    /** Machine learning creates its indices whenever they are absent, and the name of another begins with .ml. */
    private static final class ClusterWithModules extends CheckedCluster {
        final Set<String> ofModules = new TreeSet<>(Set.of(ANNOTATIONS));
        /** Version 7.17 does not delete the system data streams of a feature before it restores them. */
        boolean replacesSystemStreams = true;

        Runnable beforeListing = () -> {};

        @Override
        public Reply<Outcome<IndexList>> listIndices() {
            beforeListing.run();
            return super.listIndices();
        }

        @Override
        public Reply<Outcome<Done>> startRestore(String repository, String name, NewRestore restore) {
            if (!replacesSystemStreams && restore.featureStates().contains("fleet") && indices.containsKey(RESULTS)) {
                return refused(
                        500, "snapshot_restore_exception", "cannot restore index [" + RESULTS + "]: an open index");
            }
            return afterChange(super.startRestore(repository, name, restore));
        }

        @Override
        public Reply<Outcome<Deletion>> deleteIndex(String name) {
            return afterChange(super.deleteIndex(name));
        }

        private <T> T afterChange(T reply) {
            if (indices.keySet().stream().anyMatch(index -> index.startsWith(".ml"))) {
                ofModules.forEach(this::create);
            }
            return reply;
        }

        void create(String name) {
            if (!indices.containsKey(name)) {
                add(new FakeIndex(name, name + changes.size() + "own", 1, Map.of("index.hidden", "true")));
            }
        }
    }

    private ClusterWithModules cluster;
    private RestoreWorld world;

    RecoveryBesideModulesTest() {
        begin();
    }

    private void begin() {
        cluster = new ClusterWithModules();
        world = new RestoreWorld(
                cluster,
                1,
                "clusterRef: {name: es}",
                "includeGlobalState: true",
                "indices: ['*', '.*']",
                "featureStates: [enrich, fleet, kibana, machine_learning, security]");
        cluster.features = new ClusterFeatures(
                List.of(new ClusterFeatures.DataNode(List.of("data"), Map.of("_name", "es-0"))),
                Set.of(),
                Optional.empty(),
                Optional.of("basic"));
        world.stored().globalState = true;
        world.stored().metadata.put(SnapshotMetadata.SELECTION, SnapshotMetadata.selection(List.of("*")));
        world.stored().metadata.put(SnapshotMetadata.HIDDEN, ".i*,.m*,.t*");
        List.of("orders", ALERTS, ANNOTATIONS, NOTIFICATIONS, OF_TRANSFORMS).forEach(name -> world.store(name, 2));
        Map.of(
                        ".security-7",
                        "security",
                        ".ml-config",
                        "machine_learning",
                        ENRICH,
                        "enrich",
                        KIBANA,
                        "kibana",
                        RESULTS,
                        "fleet")
                .forEach((name, feature) -> {
                    world.store(name, 1).system = true;
                    stored(name).feature = feature;
                });
        stored(ENRICH).aliases.put(".enrich-users", false);
        world.stored()
                .streams
                .add(new DataStreamInfo(".fleet-actions-results", List.of(RESULTS), List.of(), true, true, false));
        storePipeline("add-user", "{enrich: {policy_name: users}}");
        storePipeline("outer", "{pipeline: {name: add-user}}");
        world.countStored();
        world.stopAfter(100_000);
        RestoreFromBucketTest.asRecovery(world, 1);
    }

    private void storePipeline(String name, String processor) {
        world.stored().pipelines.put(name, Serialization.unmarshal("processors: [" + processor + "]", JsonNode.class));
    }

    private FakeIndex stored(String index) {
        return cluster.stored.get(index);
    }

    private void asDrill() {
        world.resource.getMetadata().setAnnotations(Map.of("shardwright.dev/isolated", "true"));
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

    private void bringsEverythingBack() {
        assertThat(ends(true)).doesNotContain("Not restored");
        assertThat(leftOut()).isEmpty();
        cluster.stored.forEach((name, index) -> {
            assertThat(cluster.indices.get(name).documents).as(name).isEqualTo(index.documents);
            assertThat(cluster.indices.get(name).open).as(name).isTrue();
        });
    }

    /** Changes the cluster once, in this step of the Restore. */
    private void during(RestoreStatus.Step step, Runnable change) {
        cluster.clock.after(100, () -> {
            if (world.status().step() == step) {
                change.run();
            } else {
                during(step, change);
            }
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {ANNOTATIONS, NOTIFICATIONS, OF_TRANSFORMS})
    void savedIndexReplacesTheOneThatAModuleHasCreated(String index) {
        cluster.ofModules.add(index);

        bringsEverythingBack();
    }

    @Test
    void drillReplacesItToo() {
        asDrill();

        bringsEverythingBack();
    }

    @Test
    void nothingIsClosedIfNoModuleHasCreatedASavedIndex() {
        cluster.stored.remove(ANNOTATIONS);

        bringsEverythingBack();
        assertThat(cluster.changes).noneMatch(change -> change.startsWith("closes"));
    }

    @Test
    void nextAttemptReplacesTheIndexThatAModuleHasCreatedAgain() {
        stored("orders").damaged = true;
        ends(false);
        stored("orders").damaged = false;
        RestoreFromBucketTest.asRecovery(world, 2);

        bringsEverythingBack();
    }

    /** The cluster repeats an attempt that has passed its check, and ends with a conflict. */
    @Test
    void indexThatAModuleCreatesAfterTheCheckIsReplacedByTheNextAttempt() {
        cluster.beforeListing = () -> {
            if (world.status().startedAt() != null) {
                cluster.create(NOTIFICATIONS);
            }
        };

        assertThat(ends(false)).contains(NOTIFICATIONS);
        assertThat(world.succeeded().getReason()).isIn("IndexConflict", "IndexOriginUnknown");
        RestoreFromBucketTest.asRecovery(world, 2);
        bringsEverythingBack();
    }

    @Test
    void savedIndexThatCannotBeMixedWithThatOfAModuleIsLeftOut() {
        cluster.ofModules.add(".ml-notifications-000003");

        assertThat(ends(true)).doesNotContain("spec.indices");
        assertThat(leftOut()).containsExactly(NOTIFICATIONS);
    }

    @Test
    void indexOfAModuleIsOpenAgainIfTheSavedOneIsRefused() {
        stored(ANNOTATIONS).refusal = Optional.of("cannot restore index [" + ANNOTATIONS + "] with [1] shards");

        ends(true);
        assertThat(leftOut()).containsExactly(ANNOTATIONS);
        assertThat(cluster.indices.get(ANNOTATIONS).open).isTrue();
    }

    @Test
    void indexOfAModuleThatCannotBeClosedDoesNotBlock() {
        cluster.create(ANNOTATIONS);
        cluster.indices.get(ANNOTATIONS).settings.put("index.blocks.read_only", "true");

        ends(true);
        assertThat(leftOut()).containsExactly(ANNOTATIONS);
    }

    @Test
    void indexOfAnApplicationIsNeverReplaced() {
        cluster.create("orders");

        assertThat(ends(false)).contains("already exist: orders");
        assertThat(cluster.changes).noneMatch(change -> change.startsWith("closes"));
    }

    /** {@code make test} tries each third request. */
    @Test
    void killAtAnyRequestLosesNoAnnotation() {
        for (int requests = 1; ; requests += SuiteShare.step(3)) {
            begin();
            world.operator.stopAfterRequests(requests);
            if (world.restoreUnchecked()) {
                assertThat(requests).isGreaterThan(40);
                return;
            }

            bringsEverythingBack();
        }
    }

    /** A snapshot has the indices of its start, with the aliases of its end. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void pipelinesOfAPolicyThatRanDuringTheSnapshotAreNamed(boolean hadRunBefore) {
        if (hadRunBefore) {
            world.store(".enrich-users-eu-1777633200000", 1).system = true;
            stored(".enrich-users-eu-1777633200000").feature = "enrich";
        }
        storePipeline("add-eu", "{foreach: {processor: {enrich: {policy_name: users-eu}}}}");
        storePipeline("outer-eu", "{pipeline: {name: add-eu}}");

        ends(true);
        assertThat(cluster.unloadedPipelines).containsExactly("add-eu");
        assertThat(leftOut()).containsExactly(".enrich-users-eu of the feature enrich");
        assertThat(world.status().leftOut().getFirst().pipelines()).containsExactly("add-eu", "outer-eu");
    }

    @Test
    void pipelinesAreNamedIfOnlyAnOlderIndexOfTheirPolicyIsLeft() {
        world.store(".enrich-users-1777600000000", 1).system = true;
        stored(".enrich-users-1777600000000").feature = "enrich";
        during(RestoreStatus.Step.Restoring, () -> cluster.indices.remove(ENRICH));

        ends(true);
        assertThat(world.status().leftOut()).singleElement().satisfies(part -> assertThat(part.pipelines())
                .containsExactly("add-user", "outer"));
    }

    @Test
    void policyThatNoPipelineUsesNeedsNoAlias() {
        stored(ENRICH).aliases.clear();
        world.stored().pipelines.clear();

        ends(true);
        assertThat(leftOut()).isEmpty();
    }

    @Test
    void featureThatIsBackAlreadyIsNotRequestedAgain() {
        cluster.replacesSystemStreams = false;
        cluster.absentFeatures.add("kibana");

        ends(true);
        assertThat(leftOut()).containsExactly("the feature kibana");
        assertThat(cluster.indices).containsKeys(RESULTS, ".security-7");
        assertThat(cluster.pipelines).hasSize(2);
        assertThat(cluster.unloadedPipelines).isEmpty();
    }

    private void failsWith(String index, String error) {
        stored(index).damaged = true;
        stored(index).failure = error;
    }

    @ParameterizedTest
    @ValueSource(strings = {KIBANA, ALERTS})
    void passingErrorOfAShardLeavesItToTheNextAttempt(String index) {
        for (String error : List.of(THROTTLED, WITHOUT_MEMORY)) {
            begin();
            failsWith(index, error);

            assertThat(ends(false)).contains(index);
            assertThat(world.succeeded().getReason()).isEqualTo("RestoreFailed");
            assertThat(cluster.changes).noneMatch(change -> change.startsWith("empties"));
            stored(index).damaged = false;
            RestoreFromBucketTest.asRecovery(world, 2);
            bringsEverythingBack();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {KIBANA, ALERTS})
    void lastAttemptGoesOnWithoutIt(String index) {
        failsWith(index, THROTTLED);
        RestoreFromBucketTest.asRecovery(world, 3);

        ends(true);
        assertThat(leftOut()).hasSize(1);
    }

    /** No attempt follows one that has found damage. */
    @Test
    void attemptThatHasFoundDamageGoesOnWithoutIt() {
        stored(KIBANA).damaged = true;
        failsWith(ALERTS, THROTTLED);

        ends(true);
        assertThat(leftOut()).containsExactly("the feature kibana", ALERTS);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void onlyACopyWaitsUntilWatcherHasStopped(boolean isCopy) {
        world.repository
                .orElseThrow()
                .setSpec(Serialization.unmarshal(
                        "clusterRef: {name: es}\nfs: {location: /backup}\nreadOnly: " + isCopy,
                        SnapshotRepositorySpec.class));
        cluster.failingRequests.add("_watcher/_stop");
        world.stopAfter(600);

        assertThat(world.restoreUnchecked()).isEqualTo(!isCopy);
        assertThat(cluster.changes.contains("restores s")).isEqualTo(!isCopy);
    }

    @ParameterizedTest
    @CsvSource({"recovery, true", "drill of a recovery, true", "user, false"})
    void onlyARecoveryGoesOnAfterTheDeletionOfASystemIndex(String purpose, boolean goesOn) {
        if (purpose.equals("user")) {
            world.setRecovery(false, false);
            world.resource.getMetadata().setOwnerReferences(List.of());
        } else if (!purpose.equals("recovery")) {
            asDrill();
        }
        during(RestoreStatus.Step.Restoring, () -> cluster.indices.remove(KIBANA));

        assertThat(ends(goesOn)).contains("deleted", KIBANA);
    }
}
