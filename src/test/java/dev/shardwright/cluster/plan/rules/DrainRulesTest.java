package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.fakes.CpuTime.assertCpuTimeBelow;
import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ElasticsearchStep.Drain;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.Shards;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A drain starts only if it can complete. */
class DrainRulesTest {
    private static final String MASTERS = "master 3 master";
    private static final long GIB = 1L << 30;

    /** es-data-2 must be removed and holds a shard copy. */
    private static Scene scene() {
        return Scene.running(MASTERS, "data 3 data")
                .wants(MASTERS, "data 2 data")
                .answers(a -> a.shards("logs/0: es-data-0 es-data-2"));
    }

    static Stream<Arguments> possible() {
        return Stream.of(
                change("there is room", s -> {}),
                change(
                        "an administrator's filter names another node",
                        s -> s.answers(a -> a.setting("exclude._name", "other"))),
                change(
                        "the index requires a remaining node",
                        s -> s.answers(a -> a.indexSetting("logs", "require._name", "es-data-*"))),
                change(
                        "the index prefers a tier of nodes with the role data",
                        s -> s.answers(a -> a.indexSetting("logs", "include._tier_preference", "data_warm,data_hot"))),
                change(
                        "replicas follow the number of nodes",
                        s -> s.answers(a -> a.shards("logs/0: es-data-0 es-data-1 es-data-2")
                                .autoExpands("logs"))),
                change(
                        "disk thresholds are disabled",
                        s -> s.answers(a -> a.setting("disk.threshold_enabled", "false")
                                .unknownSizes()
                                .unknownDisk("es-data-1"))),
                change("the watermark is in bytes", s -> s.answers(a -> a.setting("disk.watermark.low", "10gb"))),
                change("the watermark is a ratio", s -> s.answers(a -> a.setting("disk.watermark.low", "0.85"))),
                change(
                        "headroom frees a nearly full disk",
                        s -> s.answers(a -> a.setting("disk.watermark.low.max_headroom", "1gb")
                                .disk("es-data-1", 100 * GIB, 2 * GIB))),
                change("another address is excluded", s -> s.pod(
                                "es-data-0", p -> p.ip("10.0.0.1").ready())
                        .pod("es-data-1", p -> p.ip("10.0.0.2").ready())
                        .answers(a -> a.setting("exclude._ip", "10.0.9.*"))),
                change("another id is excluded", s -> s.answers(a -> a.setting("exclude._id", "id-of-nobody"))),
                change(
                        "each node may take as many shards as there are",
                        s -> s.answers(a -> a.indexSetting("logs", "total_shards_per_node", "1")
                                .setting("total_shards_per_node", "-1"))),
                change("nothing is on the node", s -> s.answers(a -> a.shards("logs/0: es-data-0 es-data-1"))));
    }

    private static Arguments change(String name, Consumer<Scene> change) {
        return Arguments.of(name, change);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("possible")
    void drainBeginsWhen(String name, Consumer<Scene> change) {
        Scene scene = scene();
        change.accept(scene);
        assertThat(scene.node("es-data-2").message()).doesNotContain("forbid");
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.DrainInProgress);
        assertThat(scene.steps()).containsExactly(new Drain(Set.of("es-data-2")));
    }

    /** If an obstacle appears after the drain has started, the message names it. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("impossible")
    void stalledDrainReportsTheObstacle(String name, String words, Consumer<Scene> change) {
        Scene scene = scene().answers(a -> a.draining("es-data-2"));
        change.accept(scene);
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.DrainInProgress);
        assertThat(scene.node("es-data-2").message()).contains(" left (", "none of them is moving: ", words);
    }

    @Test
    void stalledDrainWithoutAKnownCauseRefersToAllocationExplain() {
        Scene scene = scene().answers(a -> a.draining("es-data-2"));
        assertThat(scene.node("es-data-2").message())
                .contains("1 left (logs[0]); none of them is moving at the moment. To see why a shard is not allocated:"
                        + " kubectl shardwright es es GET /_cluster/allocation/explain -n ns");
    }

    @Test
    void runningDrainReportsOnlyTheRemainingShards() {
        Scene scene = scene().answers(
                        a -> a.shards("logs/0: es-data-0 es-data-2>es-data-1", "logs/1: es-data-2 es-data-0")
                                .draining("es-data-2")
                                .setting("enable", "none"));
        assertThat(scene.node("es-data-2").message())
                .contains("2 left (logs[0], logs[1])")
                .doesNotContain("none of them is moving");
        assertThat(scene().node("es-data-2").message())
                .as("the drain is only starting")
                .doesNotContain("none of them is moving");
    }

    static Stream<Arguments> impossible() {
        return Stream.of(
                never(
                        "an unassigned replica also needs a node",
                        "logs has 2 replicas, but only 2 of the remaining nodes can hold a copy",
                        s -> s.answers(a -> a.shards("logs/0: es-data-2 es-data-0 -"))),
                never("allocation is off", "set it to all", s -> s.answers(a -> a.setting("enable", "none"))),
                never(
                        "only primaries may be allocated",
                        "is primaries",
                        s -> s.answers(a -> a.setting("enable", "primaries"))),
                never(
                        "it is not known whether shards may move",
                        "is unknown",
                        s -> s.answers(a -> a.setting("enable", null))),
                never(
                        "the index may not be allocated",
                        "index.routing.allocation.enable is none",
                        s -> s.answers(a -> a.indexSetting("logs", "enable", "none"))),
                never("the index's settings are unknown", "not known", s -> s.answers(a -> a.unknownIndex("logs"))),
                never(
                        "there are more copies than nodes",
                        "lower index.number_of_replicas",
                        s -> s.answers(a -> a.shards("logs/0: es-data-0 es-data-1 es-data-2"))),
                never(
                        "the index excludes the remaining nodes",
                        "filters",
                        s -> s.answers(a -> a.indexSetting("logs", "exclude._name", "es-data-0, es-data-1"))),
                never(
                        "the cluster excludes the remaining nodes",
                        "filters",
                        s -> s.answers(a -> a.setting("exclude._name", "es-data-0,es-data-1"))),
                never(
                        "the cluster excludes one of two remaining nodes",
                        "only 1",
                        s -> s.answers(a -> a.setting("exclude._name", "es-data-1"))),
                never(
                        "the index requires the leaving node",
                        "filters",
                        s -> s.answers(a -> a.indexSetting("logs", "require._name", "es-data-2"))),
                never(
                        "the index requires an unknown attribute",
                        "filters",
                        s -> s.answers(a -> a.indexSetting("logs", "require.box", "big"))),
                never(
                        "the cluster requires an unknown attribute",
                        "filters",
                        s -> s.answers(a -> a.setting("include.rack", "r1"))),
                never(
                        "the cluster excludes an attribute that is not known",
                        "filters",
                        s -> s.answers(a -> a.setting("exclude.rack", "r1"))),
                never("the cluster excludes the addresses of all remaining nodes", "filters", s -> s.pod(
                                "es-data-0", p -> p.ip("10.0.0.1").ready())
                        .pod("es-data-1", p -> p.ip("10.0.0.2").ready())
                        .answers(a -> a.setting("exclude._ip", "10.0.0.*"))),
                never(
                        "an address is excluded and none is known",
                        "filters",
                        s -> s.answers(a -> a.setting("exclude._ip", "10.0.0.1"))),
                never(
                        "the index excludes the ids of all remaining nodes",
                        "filters",
                        s -> s.answers(a -> a.indexSetting("logs", "exclude._id", "id-es-data-0,id-es-data-1"))),
                never(
                        "each node takes one shard of the index",
                        "total_shards_per_node of index logs",
                        s -> s.answers(a -> a.shards("logs/0: es-data-2", "logs/1: es-data-0", "logs/2: es-data-1")
                                .indexSetting("logs", "total_shards_per_node", "1"))),
                never(
                        "each node takes one shard",
                        "cluster.routing.allocation.total_shards_per_node",
                        s -> s.answers(a -> a.shards("a/0: es-data-2", "b/0: es-data-0", "c/0: es-data-1")
                                .setting("total_shards_per_node", "1"))),
                never("a disk is unknown", "not known", s -> s.answers(a -> a.unknownDisk("es-data-1"))),
                never(
                        "the watermark is unknown",
                        "not known",
                        s -> s.answers(a -> a.setting("disk.watermark.low", null))),
                never(
                        "the watermark cannot be read",
                        "not known",
                        s -> s.answers(a -> a.setting("disk.watermark.low", "plenty"))),
                never("a size is unknown", "size", s -> s.answers(a -> a.unknownSizes())),
                never(
                        "the disks are full",
                        "storage.size",
                        s -> s.answers(a ->
                                a.disk("es-data-1", GIB, Shards.SIZE / 2).disk("es-data-0", GIB, Shards.SIZE / 2))),
                never(
                        "the disks have reached the low watermark",
                        "below the low disk watermark",
                        s -> s.answers(
                                a -> a.disk("es-data-1", 100 * GIB, 15 * GIB).disk("es-data-0", 100 * GIB, 15 * GIB))),
                never(
                        "there is room for one of two shards",
                        "not have enough disk space for",
                        s -> s.answers(a -> a.shards("logs/0: es-data-2 es-data-0", "logs/1: es-data-2 es-data-0")
                                .disk("es-data-1", 100 * GIB, 15 * GIB + Shards.SIZE * 3 / 2))),
                never(
                        "no other node has the tier",
                        "tier preference",
                        s -> s.answers(a -> a.node("es-data-0", "8.19.21", List.of("data_hot"))
                                .node("es-data-1", "8.19.21", List.of("data_hot"))
                                .indexSetting("logs", "include._tier_preference", "data_cold"))),
                // The warm tier exists until es-data-2 is removed, and the index prefers warm to hot.
                never(
                        "the last node of the preferred tier leaves",
                        "tier preference",
                        s -> s.answers(a -> a.node("es-data-0", "8.19.21", List.of("data_hot"))
                                .node("es-data-1", "8.19.21", List.of("data_hot"))
                                .node("es-data-2", "8.19.21", List.of("data_warm"))
                                .shards("logs/0: es-data-2")
                                .indexSetting("logs", "include._tier_preference", "data_warm,data_hot"))));
    }

    private static Arguments never(String name, String expected, Consumer<Scene> change) {
        return Arguments.of(name, expected, change);
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("impossible")
    void drainDoesNotBeginWhen(String name, String expected, Consumer<Scene> change) {
        Scene scene = scene();
        change.accept(scene.wantsWith("update: {ignoreRules: [ReplacementsNotJoined]}"));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.NoRoomForShards);
        assertThat(scene.node("es-data-2").message()).contains(expected);
        assertThat(scene.steps()).isEmpty();
        assertThat(scene.sizes()).containsEntry("data", 3);
    }

    @Test
    void diskSpaceIsCheckedForAllLeavingNodesTogether() {
        Scene scene = Scene.running(MASTERS, "data 4 data")
                .wants(MASTERS, "data 2 data")
                .answers(a -> a.shards("a/0: es-data-3 es-data-0", "b/0: es-data-2 es-data-0")
                        .disk("es-data-1", 100 * GIB, 15 * GIB + Shards.SIZE * 3 / 2)
                        .disk("es-data-0", 100 * GIB, 15 * GIB));
        assertThat(scene.steps()).containsExactly(new Drain(Set.of("es-data-3")));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.NoRoomForShards);
    }

    @Test
    void startedDrainIsNotCheckedAgain() {
        Scene scene = scene().answers(a -> a.draining("es-data-2").setting("enable", "none"));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.DrainInProgress);
        assertThat(scene.steps()).isEmpty();
    }

    /** The primary belongs to an index that was created during the drain, or its copy is on the drained volume. */
    @Test
    void drainIsCancelledWhenAPrimaryIsUnassigned() {
        Scene scene = scene().answers(a -> a.draining("es-data-2").shards("logs/0: -"));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.PrimaryShardMissing);
        assertThat(scene.steps()).containsExactly(new Drain(Set.of()));
    }

    @Test
    void impossibleDrainStartsIfTheRuleIsIgnored() {
        Scene scene =
                scene().wantsWith("update: {ignoreRules: [NoRoomForShards]}").answers(a -> a.setting("enable", "none"));
        assertThat(scene.steps()).containsExactly(new Drain(Set.of("es-data-2")));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.DrainInProgress);
    }

    @Test
    void zoneFilterIsKnown() {
        Scene scene = scene().zone("es-data-0", "a")
                .zone("es-data-1", "b")
                .zone("es-data-2", "b")
                .answers(a -> a.shards("logs/0: es-data-2").indexSetting("logs", "require.zone", "b"));
        assertThat(scene.steps()).containsExactly(new Drain(Set.of("es-data-2")));
        scene.answers(a -> a.indexSetting("logs", "require.zone", "c"));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.NoRoomForShards);
    }

    static Stream<Arguments> filtersByAttribute() {
        return Stream.of(
                Arguments.of("require.temp", "hot", true),
                Arguments.of("require.temp", "h*", true),
                Arguments.of("require.temp", "warm", false),
                Arguments.of("require.temp", "hot,warm", false), // all values must match
                Arguments.of("require.box_type", "big", false),
                Arguments.of("include.temp", "warm,hot", true),
                Arguments.of("include.temp", "warm", false),
                Arguments.of("exclude.temp", "warm", true),
                Arguments.of("exclude.temp", "warm,hot", false),
                Arguments.of("exclude.box_type", "big", true),
                Arguments.of("exclude._host", "other", false)); // the host is unknown
    }

    /** opensearch-project/index-management #124, elastic/elasticsearch #17961. */
    @ParameterizedTest(name = "index.routing.allocation.{0}: {1}")
    @MethodSource("filtersByAttribute")
    @DisplayName("a drain starts if the attributes of the other nodes match the filters of the index")
    void attributesOfNodesAreKnown(String filter, String value, boolean drains) {
        Scene scene = scene().answers(a -> a.attribute("es-data-0", "temp", "hot")
                .attribute("es-data-1", "temp", "hot")
                .indexSetting("logs", filter, value));
        assertThat(scene.steps()).isEqualTo(drains ? List.of(new Drain(Set.of("es-data-2"))) : List.of());
    }

    @Test
    void oneOfSeveralIncludedAttributesIsEnough() {
        Scene scene = scene().answers(a -> a.attribute("es-data-0", "temp", "hot")
                .attribute("es-data-1", "temp", "hot")
                .indexSetting("logs", "include.temp", "hot")
                .indexSetting("logs", "include.box_type", "big"));
        assertThat(scene.steps()).containsExactly(new Drain(Set.of("es-data-2")));
    }

    /** The users of one cluster control both strings. They must not slow down the operator for other clusters. */
    @Test
    void filterWithManyWildcardsIsComparedQuickly() {
        Scene scene = scene().answers(a -> a.attribute("es-data-0", "temp", "a".repeat(5000))
                .indexSetting("logs", "require.temp", "*a".repeat(20) + "*b"));
        assertCpuTimeBelow(
                Duration.ofSeconds(5), () -> assertThat(scene.steps()).isEmpty());
    }

    /** The spec is reverted during the drain: the node accepts shards again. */
    @Test
    void revertedSpecCancelsTheDrain() {
        Scene scene = Scene.running(MASTERS, "data 3 data")
                .answers(a -> a.shards("logs/0: es-data-0 es-data-2").draining("es-data-2"));
        assertThat(scene.steps()).containsExactly(new Drain(Set.of()));
        assertThat(scene.plan().isSettled()).isFalse();
    }

    @Test
    void partlyRevertedSpecCancelsTheDrainOfOneNode() {
        Scene scene = Scene.running(MASTERS, "data 4 data")
                .wants(MASTERS, "data 3 data")
                .answers(a -> a.shards("logs/0: es-data-3 es-data-2").draining("es-data-2", "es-data-3"));
        assertThat(scene.steps()).containsExactly(new Drain(Set.of("es-data-3")));
    }

    @Test
    void filterOfARemovedNodeIsCleared() {
        Scene scene = Scene.running(MASTERS, "data 2 data").answers(a -> a.draining("es-data-2"));
        assertThat(scene.steps()).containsExactly(new Drain(Set.of()));
    }

    @Test
    void filterOfANodeThatTheClusterStillListsStays() {
        Scene scene = Scene.running(MASTERS, "data 2 data")
                .answers(a -> a.draining("es-data-2").node("es-data-2", "8.19.21", List.of("data")));
        assertThat(scene.steps()).isEmpty();
    }

    @Test
    void startedDrainContinuesWhenARuleBlocksTheNode() {
        Scene scene = Scene.running(MASTERS, "data 4 data")
                .wants(MASTERS, "data 2 data")
                .pod("es-data-3", p -> p.runningSince("2026-05-01T11:59:00Z"))
                .answers(a -> a.without("es-data-3").draining("es-data-2"));
        assertThat(scene.blockedBy("es-data-2")).contains(NodeRule.HigherOrdinalNotDraining);
        assertThat(scene.steps()).isEmpty();
    }

    /** The OpenSearch operator removed the administrator's exclusion together with its own. */
    @ParameterizedTest
    @ValueSource(strings = {"exclude._name", "exclude._ip", "exclude._host", "require.zone"})
    void administratorsFilterIsLeftAlone(String key) {
        Scene done = Scene.running(MASTERS, "data 2 data").answers(a -> a.setting(key, "somewhere"));
        assertThat(done.steps()).isEmpty();
        Scene reverted = Scene.running(MASTERS, "data 2 data")
                .answers(a -> a.setting(key, "somewhere").draining("es-data-1"));
        assertThat(reverted.steps()).containsExactly(new Drain(Set.of()));
    }

    @Test
    void withoutFactsNoFilterIsTouched() {
        Scene scene = Scene.running(MASTERS, "data 2 data")
                .answers(a -> a.draining("es-data-1").detailsAge(null));
        assertThat(scene.steps()).isEmpty();
        assertThat(scene.plan().nothingLeftBehind()).isFalse();
    }
}
