package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.api.NodePlanStatus.Intent.Create;
import static dev.shardwright.api.NodePlanStatus.Intent.Remove;
import static dev.shardwright.api.NodePlanStatus.Intent.Restart;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.context.UpgradeHold;
import dev.shardwright.cluster.trial.plan.TrialPlanner;
import java.util.Optional;
import java.util.Set;

/**
 * All rules that can block the next step of a node, in the order in which they are checked. The first rule that blocks
 * is written to status.plan. So its name says what is wrong, and its comment says what it requires. The steps that are
 * taken for a node depend on the rules that it has passed: see {@code NodePlan.passed}.
 */
public enum NodeRule {
    /** spec.paused must be false. */
    Paused(Set.of(Create, Restart, Remove), plain(GeneralRules::paused)),
    /** There must be no problem in the condition Stalled. */
    Stalled(Set.of(Create, Restart, Remove), GeneralRules::stalled),
    /** During a takeover, the claim of a node with a master or data role must exist and have a volume. */
    VolumeNotMoved(Set.of(Create), plain(TakeoverRules::volumeNotMoved)),

    /** spec.takeover must be absent. */
    TakeoverInProgress(Set.of(Restart), plain(TakeoverRules::takeoverInProgress)),

    /** The trials of all changed pod templates must have passed, or be impossible. */
    TrialNotPassed(Set.of(Create, Restart, Remove), TrialPlanner::trialNotPassed),

    /** Before the first node gets a new version, the snapshot of update.snapshotBeforeUpgrade must have succeeded. */
    SnapshotNotTaken(Set.of(Create, Restart, Remove), plain(UpgradeHold::blocker)),

    /** There must be fewer than update.maxSurge nodes above the required number; else an old node is removed first. */
    MaxSurgeReached(Set.of(Create), plain(GeneralRules::maxSurgeReached)),
    /** The cluster must have formed and its UUID must be recorded. */
    ClusterNotFormed(Set.of(Restart, Remove), plain(GeneralRules::clusterNotFormed)),
    /** The facts from Elasticsearch must be current and complete. */
    ClusterStateUnknown(Set.of(Restart, Remove), plain(GeneralRules::clusterStateUnknown)),
    /** A node that has just started must first join: the voting configuration and the shards do not include it yet. */
    NodeJoining(Set.of(Restart, Remove), GeneralRules::nodeJoining),
    /** A node that is silent must come back, unless a fact or a later request lets it be replaced, one at a time. */
    NodeSilent(Set.of(Restart), SilentNodeRule::nodeSilent),

    /** The last master-eligible node is never removed. */
    LastMaster(Set.of(Remove), plain(RemovalRules::lastMaster)),
    /** Every shard must have a started copy. If one has none, its last copy may be on the volume of this node. */
    PrimaryShardMissing(Set.of(Remove), plain(RemovalRules::primaryShardMissing)),
    /** The drain of all nodes with higher numbers must have started: a StatefulSet removes its last pod first. */
    HigherOrdinalNotDraining(Set.of(Remove), plain(RemovalRules::higherOrdinalNotDraining)),
    /** The replacement nodes must have joined the cluster before the removal of an old node starts. */
    ReplacementsNotJoined(Set.of(Remove), plain(RemovalRules::replacementsNotJoined)),
    /** A drain starts only if it can finish: disks, replicas and filters must allow a place for every shard. */
    NoRoomForShards(Set.of(Remove), DrainRules::noRoomForShards),
    /** From here on the node is drained: no shard may be on it, or be moving to or from it. */
    DrainInProgress(Set.of(Remove), RemovalRules::drainInProgress),
    /** All nodes with higher numbers must be about to stop. Until then a master node stays in the voting configuration. */
    HigherOrdinalNotRemoved(Set.of(Remove), plain(RemovalRules::higherOrdinalNotRemoved)),
    /** Master nodes are removed one at a time. */
    OtherMasterChanging(Set.of(Remove), plain(VoteRules::otherMasterChanging)),
    /** From here on the node is excluded from voting: it must be out of the voting configuration. */
    StillInVotingConfiguration(Set.of(Remove), plain(VoteRules::stillInVotingConfiguration)),

    /** Master nodes are restarted after all other nodes, and the elected master last. */
    OtherNodesOutdated(Set.of(Restart), plain(RestartRules::otherNodesOutdated)),
    /** During an upgrade, data nodes of colder tiers get the new version first: shards cannot move to an older one. */
    ColderTierOutdated(Set.of(Restart), plain(RestartRules::colderTierOutdated)),
    /** The StatefulSet must have the new pod template, so that a deleted pod is created from it. */
    StatefulSetOutdated(Set.of(Restart), plain(RestartRules::statefulSetOutdated)),
    /** The new pod must be able to load the files that the analyzers of the node's indices name. */
    WordListsNotVerified(Set.of(Restart), plain(WordListRule::wordListsNotVerified)),
    /** The cluster must be green, or yellow only because of replicas that no node can hold. But see {@link DamageRule}. */
    ClusterNotHealthy(Set.of(Restart), HealthRule::clusterNotHealthy),
    /** Fewer than update.maxUnavailable nodes must be down. */
    MaxUnavailableReached(Set.of(Restart), plain(RestartRules::maxUnavailableReached)),
    /** Nodes of two zones are never down at the same time for a planned change. */
    NodeDownInOtherZone(Set.of(Restart), plain(RestartRules::nodeDownInOtherZone)),
    /** If several nodes have a role, at least one of them must stay available. */
    LastNodeOfRole(Set.of(Restart), plain(RestartRules::lastNodeOfRole)),
    /** No shard on the node may be recovering or moving. */
    ShardsRecovering(Set.of(Restart), plain(RestartRules::shardsRecovering)),
    /** Every shard on the node must have another started copy, on a node that stays, if its tier has another node. */
    OnlyCopyOfShard(Set.of(Restart), plain(RestartRules::onlyCopyOfShard)),
    /** Two nodes with copies of the same shard are never down at the same time. */
    SharesShardWithDownNode(Set.of(Restart), plain(RestartRules::sharesShardWithDownNode)),
    /** A majority of the voting configuration must stay available. */
    WouldLoseQuorum(Set.of(Restart), plain(VoteRules::wouldLoseQuorum)),
    /** If the volume claim was deleted, the volume is deleted with the pod: other nodes must have all of its data. */
    DataWouldBeLost(Set.of(Restart), DeletedVolumes::dataWouldBeLost),
    /** The voting configuration must not be changing. */
    VotingConfigurationChanging(Set.of(Restart), plain(VoteRules::votingConfigurationChanging)),
    /** The nodes that have the change must have served for update.minReadySeconds. Repairs and reverts do not wait. */
    MinReadyNotReached(Set.of(Restart), MinReadyRule::minReadyNotReached),

    /** No running snapshot or restore may need the node. A repair does not wait for this. */
    SnapshotRunning(Set.of(Restart, Remove), plain(SnapshotRules::snapshotRunning)),
    /** From here on the removal is registered, if the version has the node shutdown API. The pod then becomes unready. */
    RemovalNotRegistered(Set.of(Remove), ShutdownRules::removalNotRegistered),
    /**
     * From here on the restart is registered, if the version has the node shutdown API. Elasticsearch then delays the
     * allocation of the node's shards.
     */
    RestartNotRegistered(Set.of(Restart), ShutdownRules::restartNotRegistered),

    /** Elasticsearch must report the registered shutdown as complete: plugins first move their work to other nodes. */
    ShutdownInProgress(Set.of(Restart, Remove), ShutdownRules::shutdownInProgress),
    /** A search that misses the shards of the node must fail, unless a user has decided otherwise. */
    PartialResultsAllowed(Set.of(Restart), plain(PartialResultsRule::partialResultsAllowed));

    /** Why a node must wait; empty if this rule does not block it. */
    interface Check {
        Optional<Message> blocker(NodeView node, PlanContext context, PlannedChanges chosen);
    }

    /** A check that advises no command. */
    interface PlainCheck {
        Optional<String> blocker(NodeView node, PlanContext context, PlannedChanges chosen);
    }

    private final Set<Intent> intents;
    private final Check check;

    NodeRule(Set<Intent> intents, Check check) {
        this.intents = intents;
        this.check = check;
    }

    private static Check plain(PlainCheck check) {
        return (node, context, chosen) -> check.blocker(node, context, chosen).map(Message::of);
    }

    public boolean appliesTo(Intent intent) {
        return intents.contains(intent);
    }

    public Optional<Message> blocker(NodeView node, PlanContext context, PlannedChanges chosen) {
        return check.blocker(node, context, chosen);
    }

    /** Whether this rule also blocks a node that goes back to the old owner of its cluster. */
    public boolean holdsReturningNodes() {
        return this == Paused || this == Stalled;
    }

    /** Whether this rule also blocks nodes in which Elasticsearch does not run. */
    public boolean holdsIdleNodes() {
        return switch (this) {
            case Paused,
                    Stalled,
                    VolumeNotMoved,
                    TrialNotPassed,
                    SnapshotNotTaken,
                    MaxSurgeReached,
                    ClusterNotFormed,
                    NodeSilent,
                    HigherOrdinalNotDraining,
                    HigherOrdinalNotRemoved,
                    StillInVotingConfiguration,
                    ShutdownInProgress,
                    StatefulSetOutdated,
                    MinReadyNotReached,
                    DataWouldBeLost -> true;
            default -> false;
        };
    }
}
