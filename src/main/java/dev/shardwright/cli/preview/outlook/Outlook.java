package dev.shardwright.cli.preview.outlook;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.Observation;
import dev.shardwright.cluster.plan.Plan;
import dev.shardwright.cluster.plan.Planner;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.context.RestartReason;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.nodes.NodePlanner;
import dev.shardwright.cluster.plan.nodes.PoolSizes;
import dev.shardwright.cluster.plan.problems.Silence;
import dev.shardwright.cluster.plan.problems.StuckPods;
import dev.shardwright.cluster.plan.rules.DrainRules;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.TakeoverRules;
import dev.shardwright.cluster.plan.rules.WordListRule;
import dev.shardwright.cluster.resources.revision.Revision;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * How far the change in a plan gets without a user. A plan has only the next step of each node. For an outlook, the nodes
 * take their steps one after the other in an {@link ExpectedCluster}, and the rules are asked before each step.
 *
 * @param obstacles for each node that is left then, the first rule that blocks it
 * @param drains by pool, for the pools that lose data nodes; empty if there are no facts from Elasticsearch
 * @param unknown what is assumed to go well, each as a question that begins with "whether"
 */
public record Outlook(List<Obstacle> obstacles, Map<String, Drain> drains, List<String> unknown) {

    public record Obstacle(String node, NodeRule rule, String message) {}

    /**
     * The shards that leave the nodes of one pool.
     *
     * @param bytes without the copies whose size is not known
     * @param unknown the number of these copies
     * @param percentFull of all disks together that can take the shards, after the change; empty if there are none
     */
    public record Drain(long bytes, int unknown, OptionalLong percentFull) {}

    /** The outlook for the plan that was made for this cluster, observation and time. */
    public static Outlook of(ElasticCluster cluster, Observation seen, Plan plan, Instant now) {
        PlanContext first = new PlanContext(
                cluster,
                seen,
                Revision.digests(cluster, seen.secureSettings()),
                plan.bootstrap(),
                plan.problems(),
                plan.nodes().stream().map(NodePlan::view).toList(),
                now);
        if (PoolSizes.isHibernating(first)) {
            return new Outlook(List.of(), Map.of(), List.of());
        }
        if (first.facts().isEmpty() || first.takesOver()) {
            return new Outlook(obstacles(first), Map.of(), List.of());
        }
        ExpectedCluster expected = new ExpectedCluster(first);
        Optional<NodeView> next = next(expected.context());
        while (next.isPresent()) {
            expected.change(next.get());
            next = next(expected.context());
        }
        List<Obstacle> obstacles = obstacles(expected.context());
        // A user who is told that there is no room needs these figures most.
        expected.context().with(Intent.Remove).toList().forEach(expected::change);
        return new Outlook(obstacles, expected.drains(), expected.unknown());
    }

    /** Why a node is restarted; empty if it is because of its revision, and for other intents. */
    public static Optional<String> otherRestartCause(NodePlan node) {
        return node.view()
                .restart()
                .filter(reason -> reason != RestartReason.SpecChanged)
                .map(RestartReason::cause);
    }

    /** Whether a node stops, or has just started. The cluster can have no master until that is over. */
    public static boolean isBetweenTwoStarts(NodePlan node, Instant now) {
        return !node.view().fails()
                && node.view()
                        .pod()
                        .filter(pod -> pod.isMarkedForDeletion() || !StuckPods.isLate(pod, now))
                        .isPresent();
    }

    /**
     * The next node that no rule blocks for good. Restarts come first: where a drained shard goes is a guess, and a
     * guess must not become an obstacle.
     */
    private static Optional<NodeView> next(PlanContext s) {
        Stream<NodeView> removals = s.with(Intent.Remove).sorted(NodePlanner.order(s));
        return Stream.concat(s.with(Intent.Restart), removals)
                .filter(node -> obstacle(node, s).isEmpty())
                .findFirst();
    }

    private static List<Obstacle> obstacles(PlanContext s) {
        return s.nodes().stream()
                .flatMap(node -> obstacle(node, s).stream())
                // This node only waits for another one, which has the obstacle.
                .filter(obstacle -> obstacle.rule() != NodeRule.HigherOrdinalNotDraining)
                .toList();
    }

    private static Optional<Obstacle> obstacle(NodeView node, PlanContext s) {
        if (TakeoverRules.goesBack(node, s)) {
            return Optional.empty();
        }
        Set<NodeRule> off = Planner.ignored(s.cluster(), Set.of());
        PlannedChanges none = new PlannedChanges(s.nodes().stream()
                .filter(n -> !n.is(Intent.Create))
                .collect(Collectors.toMap(NodeView::pool, n -> n.ordinal() + 1, Math::max)));
        for (NodeRule rule : NodeRule.values()) {
            if (!rule.appliesTo(node.intent()) || off.contains(rule) || (node.idle() && !rule.holdsIdleNodes())) {
                continue;
            }
            Optional<Message> why = lastingBlocker(rule, node, s, none);
            if (why.isPresent()) {
                return Optional.of(new Obstacle(node.name(), rule, why.get().text()));
            }
        }
        return Optional.empty();
    }

    /**
     * Why the rule blocks the node, if that would last; else empty. The rules that are left out make a node wait for
     * its turn, or for a step of the operator, or they concern the whole cluster.
     */
    private static Optional<Message> lastingBlocker(NodeRule rule, NodeView node, PlanContext s, PlannedChanges none) {
        // The rule does not stop a drain that has begun, but the drain does not end either.
        if (rule == NodeRule.NoRoomForShards
                && s.isDraining(node)
                && !s.shards().on(node.name()).isEmpty()) {
            return DrainRules.obstacle(node, s, none);
        }
        boolean lasts =
                switch (rule) {
                    case VolumeNotMoved,
                            TakeoverInProgress,
                            ClusterNotFormed,
                            ClusterStateUnknown,
                            LastMaster,
                            PrimaryShardMissing,
                            HigherOrdinalNotDraining,
                            ReplacementsNotJoined,
                            NoRoomForShards,
                            ClusterNotHealthy,
                            MaxUnavailableReached,
                            NodeDownInOtherZone,
                            LastNodeOfRole,
                            OnlyCopyOfShard,
                            SharesShardWithDownNode,
                            WouldLoseQuorum,
                            DataWouldBeLost -> true;
                    case WordListsNotVerified -> WordListRule.isBrokenFor(node, s.cluster(), s.seen());
                    case NodeSilent ->
                        !node.idle()
                                && node.silence().filter(Silence::isRequested).isEmpty();
                    case OtherMasterChanging ->
                        s.nodes().stream()
                                .anyMatch(n ->
                                        n.isMasterEligible() && n.hasBeenMember() && !n.is(Intent.Remove) && !n.isUp());
                    case RestartNotRegistered, RemovalNotRegistered ->
                        node.isRegisteredByOthers() || s.details().shutdowns() instanceof Shutdowns.Blocked;
                    default -> false;
                };
        return lasts ? rule.blocker(node, s, none) : Optional.empty();
    }
}
