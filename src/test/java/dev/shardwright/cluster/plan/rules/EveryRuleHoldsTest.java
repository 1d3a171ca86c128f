package dev.shardwright.cluster.plan.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns.Entry;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.cluster.Answer;
import dev.shardwright.cluster.Fixtures;
import dev.shardwright.cluster.Scene;
import dev.shardwright.cluster.UnhealthyScene;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.context.ShutdownRegistrations;
import dev.shardwright.cluster.wordlists.WordListScene;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every rule is needed: for each rule, there is a scene in which it blocks a node. */
class EveryRuleHoldsTest {
    private static final String MASTERS = "master 3 master";
    private static final String TAKEOVER = "takeover: {clusterUUID: " + Fixtures.UUID + "}";

    /** A scene, and the node that the rule blocks in it. */
    private record Case(Scene scene, String node) {}

    private static final Map<NodeRule, Case> CASES = cases();

    private static Map<NodeRule, Case> cases() {
        Map<NodeRule, Case> cases = new EnumMap<>(NodeRule.class);
        cases.put(NodeRule.Paused, new Case(restart().wantsWith("paused: true"), "es-data-2"));
        cases.put(
                NodeRule.Stalled, new Case(restart().wantsWith("auth: {roles: [{secretName: missing}]}"), "es-data-2"));
        cases.put(
                NodeRule.VolumeNotMoved,
                new Case(
                        Scene.running(MASTERS, "data 1 data")
                                .wants(MASTERS, "data 2 data")
                                .with(TAKEOVER),
                        "es-data-1"));
        cases.put(NodeRule.TakeoverInProgress, new Case(restart().with(TAKEOVER), "es-data-2"));
        cases.put(NodeRule.TrialNotPassed, new Case(restart().with("update: {trial: Auto}"), "es-data-2"));
        cases.put(
                NodeRule.SnapshotNotTaken,
                new Case(
                        restart().version("8.19.4", "8.19.21").with("update: {snapshotBeforeUpgrade: true}"),
                        "es-data-2"));
        cases.put(
                NodeRule.MaxSurgeReached,
                new Case(
                        Scene.running(MASTERS, "old 3 data")
                                .wants(MASTERS, "new 3 data")
                                .wantsWith("update: {maxSurge: 0}"),
                        "es-new-0"));
        // There are no facts about a forming cluster, so the next rule also blocks the node.
        cases.put(NodeRule.ClusterNotFormed, new Case(restart().forming(), "es-data-2"));
        cases.put(
                NodeRule.ClusterStateUnknown,
                new Case(
                        Scene.running("all 1 master,data", "old 1 ingest")
                                .wants("all 1 master,data")
                                .away("es-old-0")
                                .answers(a -> a.detailsAge(null)),
                        "es-old-0"));
        cases.put(
                NodeRule.NodeSilent,
                new Case(
                        restart()
                                .pod("es-data-2", UnhealthyScene::noLongerReady)
                                .answers(a -> a.without("es-data-2")),
                        "es-data-2"));
        cases.put(
                NodeRule.NodeJoining,
                new Case(
                        restart()
                                .pod("es-data-2", p -> p.runningSince("2026-05-01T11:59:00Z"))
                                .answers(a -> a.without("es-data-2")),
                        "es-data-2"));
        cases.put(
                NodeRule.LastMaster,
                new Case(
                        Scene.running("old 1 master", "new 1 master", "data 2 data")
                                .wants("new 1 master", "data 2 data")
                                .marked("es-old-0", "")
                                .unlabelled("es-new-0")
                                .answers(a -> a.excluded("es-old-0")
                                        .without("es-new-0")
                                        .voters("es-elsewhere-0")),
                        "es-old-0"));
        cases.put(
                NodeRule.PrimaryShardMissing,
                new Case(removal().away("es-data-2").answers(a -> a.shards("logs/0: -")), "es-data-2"));
        cases.put(
                NodeRule.ReplacementsNotJoined,
                new Case(
                        Scene.running(MASTERS, "data 2 data", "old 1 ingest", "new 1 ingest")
                                .wants(MASTERS, "data 2 data", "new 1 ingest")
                                .away("es-new-0"),
                        "es-old-0"));
        cases.put(
                NodeRule.NoRoomForShards,
                new Case(
                        Scene.running(MASTERS, "data 3 data")
                                .wants(MASTERS, "data 2 data")
                                .answers(a -> a.shards("logs/0: es-data-2").setting("enable", "none")),
                        "es-data-2"));
        cases.put(
                NodeRule.DrainInProgress,
                new Case(removal().answers(a -> a.shards("logs/0: es-data-2 es-data-0")), "es-data-2"));
        cases.put(
                NodeRule.HigherOrdinalNotDraining,
                new Case(
                        Scene.running(MASTERS, "data 4 data")
                                .wants(MASTERS, "data 2 data")
                                .pod("es-data-3", p -> p.runningSince("2026-05-01T11:59:00Z"))
                                .answers(a -> a.without("es-data-3").draining("es-data-2")),
                        "es-data-2"));
        cases.put(
                NodeRule.HigherOrdinalNotRemoved,
                new Case(
                        Scene.running(MASTERS, "data 4 data")
                                .wants(MASTERS, "data 2 data")
                                .answers(a ->
                                        a.shards("logs/0: es-data-3 es-data-0").draining("es-data-2", "es-data-3")),
                        "es-data-2"));
        cases.put(
                NodeRule.OtherMasterChanging,
                new Case(
                        masterRemoval().away("es-other-0").wantsWith("update: {ignoreRules: [ReplacementsNotJoined]}"),
                        "es-old-0"));
        cases.put(
                NodeRule.StillInVotingConfiguration,
                new Case(masterRemoval().answers(a -> a.voters("es-old-0", "es-master-0")), "es-old-0"));
        cases.put(
                NodeRule.OtherNodesOutdated,
                new Case(restart().wantsWith("update: {maxUnavailable: 4}"), "es-master-2"));
        cases.put(
                NodeRule.ColderTierOutdated,
                new Case(
                        Scene.running(MASTERS, "warm 1 data_warm", "hot 2 data_hot,data_content")
                                .version("8.19.4", "8.19.21")
                                .behind("warm"),
                        "es-hot-1"));
        cases.put(NodeRule.StatefulSetOutdated, new Case(restart().behind("data"), "es-data-2"));
        cases.put(
                NodeRule.ClusterNotHealthy,
                new Case(restart().answers(a -> a.health(ClusterHealth.Status.RED)), "es-data-2"));
        cases.put(NodeRule.MaxUnavailableReached, new Case(restart(), "es-data-1"));
        cases.put(
                NodeRule.NodeDownInOtherZone,
                new Case(
                        Scene.running(MASTERS, "data 4 data")
                                .changed()
                                .with("placement: {zoneKey: zone}")
                                .wantsWith("update: {maxUnavailable: 3}")
                                .zone("es-data-0", "a")
                                .zone("es-data-1", "b")
                                .zone("es-data-2", "a")
                                .zone("es-data-3", "b"),
                        "es-data-3"));
        cases.put(
                NodeRule.LastNodeOfRole,
                new Case(
                        Scene.running(MASTERS, "data 2 data").changed().wantsWith("update: {maxUnavailable: 2}"),
                        "es-data-0"));
        cases.put(
                NodeRule.ShardsRecovering,
                new Case(restart().answers(a -> a.shards("logs/0: es-data-2>es-data-0 es-data-1")), "es-data-2"));
        cases.put(
                NodeRule.OnlyCopyOfShard, new Case(restart().answers(a -> a.shards("logs/0: es-data-2")), "es-data-2"));
        cases.put(
                NodeRule.SharesShardWithDownNode,
                new Case(
                        restart()
                                .wantsWith("update: {maxUnavailable: 2}")
                                .answers(a -> a.shards("logs/0: es-data-2 es-data-1 es-data-0")),
                        "es-data-1"));
        cases.put(
                NodeRule.WouldLoseQuorum,
                new Case(masterRestart().wantsWith("update: {maxUnavailable: 3}"), "es-master-1"));
        cases.put(
                NodeRule.DataWouldBeLost,
                new Case(
                        Scene.running(MASTERS, "data 3 data")
                                .answers(a -> a.shards("logs/0: es-data-2"))
                                .world(w -> w.deleteClaim("es-data-2")),
                        "es-data-2"));
        cases.put(
                NodeRule.VotingConfigurationChanging,
                new Case(
                        Scene.running(MASTERS, "old 1 master", "data 2 data")
                                .wants(MASTERS, "data 2 data")
                                .changed()
                                .current("es-data-0", "es-data-1")
                                .marked("es-old-0", "")
                                .answers(a -> a.excluded("es-old-0")),
                        "es-master-2"));
        cases.put(
                NodeRule.MinReadyNotReached,
                new Case(restart().with("update: {minReadySeconds: 60}").current("es-data-2"), "es-data-1"));
        cases.put(
                NodeRule.SnapshotRunning,
                new Case(
                        restart().answers(a -> a.shards("logs/0: es-data-2 es-data-1")
                                .snapshotOn("es-data-2")),
                        "es-data-2"));
        cases.put(NodeRule.WordListsNotVerified, new Case(WordListScene.restart(), "es-data-2"));
        cases.put(NodeRule.RestartNotRegistered, new Case(restart().answers(Answer::shutdowns), "es-data-2"));
        cases.put(NodeRule.RemovalNotRegistered, new Case(removal().answers(Answer::shutdowns), "es-data-2"));
        Entry unfinished = new Entry("id-es-data-2", "restart", ShutdownRegistrations.RESTART, Fixtures.NOW, false);
        cases.put(NodeRule.ShutdownInProgress, new Case(restart().answers(a -> a.shutdowns(unfinished)), "es-data-2"));
        PartialResults allowed = new PartialResults(PartialResults.NONE.settings(), Set.of(PartialResults.SEARCH));
        cases.put(
                NodeRule.PartialResultsAllowed,
                new Case(restart().answers(a -> a.partialResults(allowed)), "es-data-2"));
        return cases;
    }

    private static Scene restart() {
        return Scene.running(MASTERS, "data 3 data").changed();
    }

    private static Scene masterRestart() {
        return Scene.running(MASTERS, "data 2 data").changed().current("es-data-0", "es-data-1");
    }

    private static Scene removal() {
        return Scene.running(MASTERS, "data 3 data")
                .wants(MASTERS, "data 2 data")
                .answers(a -> a.draining("es-data-2"));
    }

    /** es-old-0 is no longer in the voting configuration. */
    private static Scene masterRemoval() {
        return Scene.running(MASTERS, "old 1 master", "other 1 master", "data 2 data")
                .wants(MASTERS, "other 1 master", "data 2 data")
                .marked("es-old-0", "")
                .answers(a -> a.excluded("es-old-0").voters("es-master-0", "es-master-1", "es-master-2"));
    }

    @Test
    void everyRuleHasItsCase() {
        assertThat(CASES).containsOnlyKeys(NodeRule.values());
    }

    @ParameterizedTest
    @EnumSource(NodeRule.class)
    void ruleBlocksTheNode(NodeRule rule) {
        Case theCase = CASES.get(rule);
        assertThat(theCase.scene().blockedBy(theCase.node())).contains(rule);
        assertThat(theCase.scene().node(theCase.node()).message()).isNotBlank();
        assertThat(theCase.scene().replaced()).doesNotContain(theCase.node());
    }

    @ParameterizedTest
    @EnumSource(
            value = NodeRule.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"ClusterNotFormed", "ClusterStateUnknown"})
    void withoutTheRuleTheNodeIsNotBlocked(NodeRule rule) {
        Case theCase = CASES.get(rule);
        assertThat(blockingRule(theCase.scene().planWithout(rule), theCase.node()))
                .as("another rule that blocks the node")
                .isEqualTo(nextRule(rule));
    }

    private static Optional<NodeRule> blockingRule(Plan plan, String node) {
        return plan.nodes().stream()
                .filter(n -> n.node().equals(node))
                .findFirst()
                .orElseThrow()
                .blockedBy();
    }

    /** The rule that blocks the node when the given rule is disabled, for steps that follow each other. */
    private static Optional<NodeRule> nextRule(NodeRule rule) {
        return switch (rule) {
            case VolumeNotMoved -> Optional.of(NodeRule.MaxSurgeReached);
            case NoRoomForShards -> Optional.of(NodeRule.DrainInProgress);
            case HigherOrdinalNotDraining -> Optional.of(NodeRule.HigherOrdinalNotRemoved);
            case HigherOrdinalNotRemoved -> Optional.of(NodeRule.ShutdownInProgress);
            default -> Optional.empty();
        };
    }
}
