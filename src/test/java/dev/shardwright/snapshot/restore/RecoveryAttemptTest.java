package dev.shardwright.snapshot.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.snapshot.SnapshotRepository;
import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.connection.directory.RecoveryState;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.index.IndexApi.DataStreamInfo;
import dev.shardwright.base.kubernetes.LoggedDecisions;
import dev.shardwright.base.util.Json;
import dev.shardwright.fakes.FakeIndex;
import dev.shardwright.snapshot.recovery.RecoveryPause;
import dev.shardwright.snapshot.restore.plan.preflight.CheckedCluster;
import dev.shardwright.snapshot.restore.plan.record.RestoreFromBucketTest;
import dev.shardwright.times.SuiteShare;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One attempt of a recovery, from the snapshot of a cluster with a past. */
class RecoveryAttemptTest {
    private static final String BACKING = ".ds-events-2026.05.01-000001";

    private RestoreWorld world = world();

    private static RestoreWorld world(String... more) {
        RestoreWorld world = new RestoreWorld(
                new CheckedCluster(),
                1,
                Stream.concat(
                                Stream.of("clusterRef: {name: es}", "includeGlobalState: true", "indices: ['*', '.*']"),
                                Stream.of(more))
                        .toArray(String[]::new));
        world.cluster.features = nodes("basic");
        world.stored().globalState = true;
        world.storeTwoIndices();
        world.store(BACKING, 2);
        world.stored().streams.add(new DataStreamInfo("events", List.of(BACKING)));
        world.countStored();
        world.stopAfter(100_000);
        RestoreFromBucketTest.asRecovery(world, 1);
        return world;
    }

    private static ClusterFeatures nodes(String license) {
        return new ClusterFeatures(
                List.of(new ClusterFeatures.DataNode(
                        List.of("data_hot", "data_content"), Map.of("_name", "es-0", "zone", "a"))),
                Set.of(),
                Optional.empty(),
                Optional.of(license));
    }

    private String endsWith(String reason) {
        assertThat(world.restoreUnchecked())
                .as("%s", world.status().conditions())
                .isTrue();
        assertThat(world.succeeded().getReason())
                .as(world.succeeded().getMessage())
                .isEqualTo(reason);
        return world.succeeded().getMessage();
    }

    private FakeIndex stored(String index) {
        return world.cluster.stored.get(index);
    }

    private FakeIndex restored(String index) {
        return world.cluster.indices.get(index);
    }

    private void note(String json) {
        world.stored().metadata.put("shardwright.dev/notes", json.replace('\'', '"'));
    }

    private void failOnce() {
        stored("a").documents.remove("d0");
        endsWith("CountMismatch");
        stored("a").write("d0", "0");
        RestoreFromBucketTest.asRecovery(world, 2);
    }

    @Test
    void refusalAdvisesNoFieldOfARestore() {
        world.stored().globalState = false;
        world.cluster.indices.put("a", new FakeIndex("a", "of-a-client", 1, Map.of()));
        world.cluster.indices.get("a").write("mine", "m");
        world.cluster.indices.get("a").aliases.put("b", false);

        assertThat(endsWith("NotInSnapshot"))
                .contains("these indices already exist: a", "these aliases already exist: b")
                .doesNotContain("spec.");
    }

    @Test
    void rateOfTheLostClusterIsNotOverriddenIfTheNodesHaveOne() {
        world.stored().persistentSettings.put("indices.recovery.max_bytes_per_sec", new TextNode("10mb"));
        world.configureRate("50mb");

        assertThat(endsWith("Verified")).doesNotContain("max_bytes_per_sec");
        assertThat(world.status().overridden()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "cluster.routing.allocation.enable, none",
        "cluster.routing.allocation.enable, new_primaries",
        "cluster.routing.allocation.exclude._name, es-*",
        "cluster.routing.allocation.require.rack, r1",
        "cluster.routing.allocation.include.zone, b",
        "cluster.routing.allocation.awareness.attributes, 'zone, rack'",
        "cluster.routing.allocation.node_initial_primaries_recoveries, 0",
        "cluster.blocks.read_only, true",
        "archived.old, 1",
        "unknown.since.the.upgrade, 1"
    })
    void clusterSettingThatKeepsDataOutIsRemovedAndNamed(String key, String value) {
        Map<String, JsonNode> harmless = Map.of(
                "search.max_buckets", new TextNode("7"),
                "cluster.routing.allocation.exclude._ip", new TextNode("10.0.0.1"),
                "cluster.routing.allocation.require.zone", new TextNode("a"),
                "cluster.routing.allocation.total_shards_per_node", new TextNode("1"));
        world.stored().persistentSettings.putAll(harmless);
        world.stored().persistentSettings.put(key, new TextNode(value));

        assertThat(endsWith("Verified")).contains(key, "total_shards_per_node: 1 (only during the recovery)");
        assertThat(world.cluster.persistentSettings).isEqualTo(harmless);
        assertThat(world.cluster.transientSettings).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "a, require._id, gone",
        "a, exclude._name, es-0",
        "a, total_shards_per_node, 1",
        "a, enable, none",
        "a, include._tier_preference, data_cold",
        BACKING + ", require.box, warm"
    })
    void indexThatNoNodeTakesLosesOnlyThatSetting(String index, String setting, String value) {
        String key = "index.routing.allocation." + setting;
        stored(index).settings.put("index.routing.allocation.require.zone", "a");
        Map<String, String> others = Map.copyOf(stored(index).settings);
        stored(index).settings.put(key, value);
        stored("b").settings.put("index.routing.allocation.total_shards_per_node", "2");
        world.countStored();

        assertThat(endsWith("Verified")).contains(key, index);
        assertThat(restored(index).settings)
                .containsAllEntriesOf(others)
                .doesNotContainKeys(key, "index.refresh_interval");
        assertThat(restored("b").settings).isEqualTo(stored("b").settings);
    }

    @Test
    void killAtAnyRequestGivesTheSameResult() {
        for (int requests = 1; ; requests += SuiteShare.step(5)) {
            world = world();
            world.stored().persistentSettings.put("cluster.routing.allocation.enable", new TextNode("none"));
            stored("a").settings.putAll(Map.of("index.blocks.read_only", "true", "index.blocks.read", "true"));
            stored("b").settings.putAll(Map.of("index.blocks.metadata", "true", "index.blocks.read_only", "true"));
            Map<String, String> wanted = Map.copyOf(stored("a").settings);
            stored("a").settings.put("index.routing.allocation.require._id", "gone");
            stored("b").settings.put("index.verified_read_only", "true");
            stored(BACKING).settings.put("index.routing.allocation.enable", "none");
            note("{'closed': ['b']}");
            failOnce();
            world.operator.stopAfterRequests(requests);
            if (world.restoreUnchecked()) {
                assertThat(requests).isGreaterThan(60);
                return;
            }

            assertThat(endsWith("Verified")).contains("cluster.routing.allocation.enable", "require._id");
            assertThat(restored("a").settings).containsAllEntriesOf(wanted).hasSize(wanted.size() + 1);
            assertThat(restored("b").settings).isEqualTo(stored("b").settings);
            assertThat(restored(BACKING).settings).containsEntry("index.number_of_replicas", "1");
            assertThat(world.cluster.indices.values())
                    .filteredOn(index -> !index.open)
                    .containsExactly(restored("b"));
            assertThat(world.cluster.transientSettings).isEmpty();
            assertThat(List.of(world.cluster.runsPolicies, world.cluster.runsWatches))
                    .containsOnly(true);
        }
    }

    @Test
    void shardThatNoNodeTakesForAnotherCauseEndsTheAttemptBeforeTheCopy() {
        world.cluster.transientSettings.put("cluster.routing.allocation.total_shards_per_node", new TextNode("1"));

        assertThat(endsWith("NoMatchingNode")).contains("allocation/explain").doesNotContain("ignoreIndexSettings");
        assertThat(restored("b").shards).doesNotContain(FakeIndex.Shard.STARTED);
    }

    @Test
    void nextAttemptFindsNothingOfTheFailedOne() {
        world.store("clicks-000001", 1).aliases.put("clicks", true);
        world.countStored();
        world.stored().marks.put("content-shop", "newer");
        world.cluster.marks.put("doubt-here", "{}");
        failOnce();
        assertThat(world.cluster.transientSettings.keySet())
                .as("drains go on")
                .doesNotContainAnyElementsOf(RecoveryPause.ONLY_PRIMARIES.keySet());
        assertThat(List.of(world.cluster.runsPolicies, world.cluster.runsWatches))
                .containsOnly(false);
        String rolled = BACKING.replace("000001", "000002");
        world.cluster.add(new FakeIndex(rolled, "r", 1, Map.of()));
        world.cluster.streams.set(0, new DataStreamInfo("events", List.of(BACKING, rolled)));
        restored("clicks-000001").aliases.put("clicks", false);
        world.cluster
                .add(new FakeIndex("clicks-000002", "c", 1, Map.of()))
                .aliases
                .put("clicks", true);
        world.cluster.add(new FakeIndex("clicks-202605", "own", 1, Map.of()));
        world.stored().marks.put("content-shop", "older");

        endsWith("Verified");
        assertThat(world.cluster.indices).containsOnlyKeys("a", "b", BACKING, "clicks-000001", "clicks-202605");
        assertThat(world.cluster.marks).containsEntry("content-shop", "older").containsKey("doubt-here");
        assertThat(world.cluster.changes)
                .contains("deletes the legacy templates")
                .doesNotContain("resets the features");
    }

    @Test
    void usersOfAFailedAttemptDoNotStayIfTheNextOneRestoresNone() {
        world = world("featureStates: [security]");
        world.store(".security-7", 1).system = true;
        failOnce();
        world.resource.setSpec(world().resource.getSpec());

        endsWith("Verified");
        assertThat(world.cluster.indices).doesNotContainKey(".security-7");
    }

    @Test
    void attemptThatHasSucceededChangesNothingWithoutItsStatus() {
        failOnce();
        endsWith("Verified");
        RestoreFromBucketTest.asRecovery(world, 2);
        world.cluster.changes.clear();

        endsWith("AlreadyRestored");
        assertThat(world.cluster.changes).isEmpty();
        assertThat(world.cluster.runsPolicies).isTrue();
    }

    @Test
    void mountedIndexWaitsForItsLicenseBeforeAnythingIsCopied() {
        world.counts = Optional.empty();
        world.resource.setSpec(world("verification: None").resource.getSpec());
        note("{'license': 'enterprise', 'mounts': {'b': {'repository': 'r', 'snapshot': 's'}}}");
        world.stopAfter(600);
        assertThat(world.restoreUnchecked()).isFalse();
        assertThat(world.succeeded().getMessage()).contains("license").doesNotContain("spec.mountedIndices");
        assertThat(world.cluster.indices).isEmpty();

        world.cluster.features = nodes("enterprise");
        world.stopAfter(100_000);
        assertThat(endsWith("NotVerified")).doesNotContain("license");
    }

    @Test
    void missingLicenseIsNamed() {
        note("{'license': 'platinum'}");
        assertThat(endsWith("Verified")).contains("platinum");
    }

    @Test
    void notesOfAnotherSnapshotCloseNothing() {
        note("0123456789");
        world.stored().marks.put("snapshot-notes", "{\"closed\": [\"a\"]}");

        assertThat(endsWith("Verified")).contains("were closed");
        assertThat(restored("a").open).isTrue();
    }

    @Test
    void synonymsAreThereBeforeTheFirstIndex() {
        world = world("featureStates: [synonyms]");
        FakeIndex synonyms = world.store(".synonyms-2", 1);
        synonyms.system = true;
        synonyms.feature = "synonyms";
        world.cluster.mayChange =
                () -> restored("a") == null || restored(".synonyms-2").allShardsStarted();

        endsWith("PartlyVerified");
        assertThat(world.cluster.violations).noneMatch(what -> what.startsWith("sets"));
    }

    @Test
    void progressCountsBytesAlsoWithSystemIndices() {
        world = world("featureStates: [security]");
        world.store(".security-7", 1).system = true;
        stored("b").shards.addAll(Collections.nCopies(20, FakeIndex.Shard.STARTED));
        world.stopAfter(30);
        assertThat(world.restoreUnchecked()).isFalse();

        assertThat(world.status().bytes().total()).isEqualTo(4000);
    }

    @Test
    void isolatedClusterSkipsMountsAndStaysPaused() {
        world = world("mountedIndices: Skip", "verification: None");
        world.counts = Optional.empty();
        world.resource.getMetadata().setAnnotations(Map.of("shardwright.dev/isolated", "true"));
        world.stored().persistentSettings.put("cluster.remote.other.seeds", new TextNode("other:9300"));
        note("{'license': 'enterprise', 'mounts': {'b': {'repository': 'r', 'snapshot': 's'}}}");

        assertThat(endsWith("NotVerified")).contains("Not restored: b");
        assertThat(world.cluster.persistentSettings).isEmpty();
        assertThat(world.cluster.runsPolicies).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"true, null, false", "true, false, false", "true, true, true", "false, null, true", "false, false, true"
    })
    void aCopyWithoutSecurityGetsNoAddressOfAnotherSystem(boolean readOnly, String includeSecurity, boolean keeps) {
        Optional<RestoreFrom> from = Optional.of(Serialization.unmarshal(
                "repositoryRef: {name: r}\nincludeSecurity: " + includeSecurity, RestoreFrom.class));
        world.kubernetes.recovery = new RecoveryState(from, true, false, from, 0, false);
        SnapshotRepository repository = world.repository.orElseThrow();
        repository.setSpec(Json.convert(
                ((ObjectNode) Json.tree(repository.getSpec())).put("readOnly", readOnly),
                SnapshotRepositorySpec.class));
        world.stored().persistentSettings.put("xpack.monitoring.exporters.a.host", new TextNode("https://prod"));
        world.stored().persistentSettings.put("search.max_buckets", new TextNode("7"));

        assertThat(world.restoreUnchecked()).isTrue();

        assertThat(world.cluster.persistentSettings).containsKey("search.max_buckets");
        assertThat(world.cluster.persistentSettings.containsKey("xpack.monitoring.exporters.a.host"))
                .isEqualTo(keeps);
        assertThat(world.succeeded().getMessage().contains("xpack.monitoring.exporters.a.host"))
                .isEqualTo(!keeps);
    }

    @Test
    void systemIndexLosesAFilterThatNoNodeMatches() {
        world = world("featureStates: [security]");
        world.store(".security-7", 1).system = true;
        stored(".security-7").settings.put("index.routing.allocation.require.box", "hot");

        assertThat(endsWith("PartlyVerified")).contains("require.box: hot (removed from .security-7)");
    }

    @Test
    void frozenIndexNeedsItsTier() {
        stored("a").settings.put("index.routing.allocation.include._tier_preference", "data_frozen");
        assertThat(endsWith("NoMatchingNode")).contains("roles");
    }

    @Test
    void indexOfAnotherClientThatHasStoppedAnAttemptStays() {
        FakeIndex foreign = new FakeIndex("a", "foreign", 1, Map.of());
        world.operator.before("putMark", () -> world.cluster.add(foreign));
        endsWith("IndexOriginUnknown");
        RestoreFromBucketTest.asRecovery(world, 2);

        endsWith("IndexConflict");
        assertThat(world.cluster.changes).noneMatch(change -> change.startsWith("deletes"));
    }

    @Test
    void filterStaysIfItsNodeIsOnlyAway() {
        stored("a").settings.put("index.routing.allocation.require.zone", "b");
        world.operator.before("putMark", () -> world.setRecovery(true, true));
        world.cluster.clock.after(60_000, () -> world.setRecovery(true, false));

        assertThat(endsWith("RestoreFailed")).contains("away");
        assertThat(world.status().overridden()).isEmpty();
    }

    @Test
    void pauseIsRenewedAfterARestartOfAllNodes() {
        world.stopAfter(2);
        assertThat(world.restoreUnchecked()).isFalse();
        Map<String, JsonNode> paused = Map.copyOf(world.cluster.transientSettings);
        world.cluster.transientSettings.clear();
        world.stopAfter(2);
        assertThat(world.restoreUnchecked()).isFalse();

        assertThat(world.cluster.transientSettings).isEqualTo(paused);
        assertThat(paused.keySet()).containsAll(RecoveryPause.ONLY_PRIMARIES.keySet());
    }

    @ParameterizedTest
    @ValueSource(strings = {"operations", "refresh", "count"})
    void restartOfAllNodesDuringTheCountIsWaitedFor(String request) {
        List<Boolean> paused = new ArrayList<>();
        world.operator.before(request, () -> {
            if (!paused.isEmpty() || !restored("a").allShardsStarted()) {
                return;
            }
            restored("a").shards.set(0, FakeIndex.Shard.LOST);
            world.cluster.transientSettings.clear();
            world.cluster.clock.after(30_000, () -> {
                paused.add(!world.cluster.transientSettings.isEmpty());
                restored("a").shards.set(0, FakeIndex.Shard.STARTED);
            });
        });

        endsWith("Verified");
        assertThat(paused).containsExactly(true);
        assertThat(world.cluster.transientSettings).isEmpty();
    }

    @Test
    void nextAttemptLogsItsChoiceAndWhatItDeletes() {
        failOnce();
        assertThat(String.join("\n", LoggedDecisions.of("Restore", () -> endsWith("Verified"))))
                .containsOnlyOnce("deleted index a: left by a failed attempt")
                .containsOnlyOnce("deleted data stream events: ")
                .containsOnlyOnce("best match for spec.restoreFrom");
    }
}
