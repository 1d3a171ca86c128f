package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.api.NodePlanStatus.Intent.Remove;

import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Rules for a node that must be removed: first its shards, then the order in the pool. */
public final class RemovalRules {
    private static final int MOST = 5;
    private static final String NOT_DRAINED = "its drain has not started";

    private RemovalRules() {}

    static Optional<String> lastMaster(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean another = s.nodes().stream()
                .anyMatch(n -> !n.equals(node)
                        && n.mayBeElected()
                        && n.isUp()
                        && chosen.stays(n)
                        && !chosen.isLosingVote(n)
                        && !s.isExcluded(n));
        return !node.isMasterEligible() || another
                ? Optional.empty()
                : Optional.of("no other node that can be elected master is in the cluster");
    }

    /** A started primary has every acknowledged write. Without one, only this node's volume may have them. */
    static Optional<String> primaryShardMissing(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!node.holdsShards()) {
            return Optional.empty();
        }
        List<ShardCopy> lost = s.shards().lostPrimaries();
        return lost.isEmpty()
                ? Optional.empty()
                : Optional.of("no started copy of " + describe(lost) + ": the last one may be on this node's volume");
    }

    static Optional<String> replacementsNotJoined(NodeView node, PlanContext s, PlannedChanges chosen) {
        boolean begun =
                s.isDraining(node) || s.isExcluded(node) || node.member().isEmpty();
        if (begun) {
            return Optional.empty();
        }
        return missingReplacements(node, n -> !n.equals(node) && stays(n, s, chosen), s)
                .or(() -> missingInNextTier(node, s, chosen));
    }

    /** Which role of a node too few of the nodes that stay have. */
    static Optional<String> missingReplacements(NodeView node, Predicate<NodeView> stays, PlanContext s) {
        // With maxSurge 0, the old node must be removed before the new one is created.
        int fewer = s.cluster().getSpec().update().maxSurge() == 0 ? 1 : 0;
        for (String role : node.roles().stream().sorted().toList()) {
            long left = s.nodes().stream()
                    .filter(n -> n.serves(role) && n.isUp() && stays.test(n))
                    .count();
            int wanted = s.wanted(role);
            if (left < wanted - fewer) {
                return Optional.of("waits for the nodes that replace it: without it, " + left + " of " + wanted
                        + " desired nodes with the role " + role + " would be in the cluster");
            }
        }
        return Optional.empty();
    }

    /** Nodes that can be created only after a removal do not count. */
    private static Optional<String> missingInNextTier(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!s.tierRemoval().includes(node)) {
            return Optional.empty();
        }
        return s.nodes().stream()
                .filter(n -> s.tierRemoval().movesShardsTo(n) && !n.isUp() && n.ordinal() < chosen.size(n.pool()))
                .findFirst()
                .map(n -> "waits for " + n.name() + ", because its tier gets the shards");
    }

    private static boolean stays(NodeView n, PlanContext s, PlannedChanges chosen) {
        return !(n.is(Remove) && (s.isDraining(n) || s.isExcluded(n) || chosen.isDraining(n))) && chosen.stays(n);
    }

    public static Optional<Message> drainInProgress(NodeView node, PlanContext s, PlannedChanges chosen) {
        List<ShardCopy> shards = s.shards().on(node.name());
        if (!shards.isEmpty()) {
            String left = shards.size() + " left (" + describe(shards) + ")";
            String moving = "its shards are being moved to other nodes: " + left;
            return Optional.of(
                    s.isDraining(node)
                            ? delay(node, shards, s, chosen).withCause(moving::concat)
                            : Message.of(PendingStep.describe(s, NOT_DRAINED, "is about to be drained: " + left)));
        }
        if (node.member().isEmpty()) {
            return SilentNodeRule.mayStillHaveShards(node, s);
        }
        return !node.holdsShards() || s.isDraining(node)
                ? Optional.empty()
                : Optional.of(Message.of(PendingStep.describe(s, NOT_DRAINED, "is about to be drained")));
    }

    /** Why none of the shards of a drained node moves, or why they move slowly. */
    private static Message delay(NodeView node, List<ShardCopy> shards, PlanContext s, PlannedChanges chosen) {
        boolean moves = shards.stream().anyMatch(ShardCopy::isMoving);
        if (moves) {
            RecoveryRate rate = s.details().settings().recoveryRate();
            long minutes = rate.timeFor(shards.stream()
                            .mapToLong(copy -> copy.bytes().orElse(0L))
                            .sum())
                    .toMinutes();
            return Message.of(
                    minutes == 0 ? "" : "; copying them takes " + minutes + " min or more, because " + rate.describe());
        }
        return DrainRules.obstacle(node, s, chosen)
                .map(why -> why.withCause("; none of them is moving: "::concat))
                .orElse(Message.of(
                        "; none of them is moving at the moment", AllocationExplanation.command(s.remedies())));
    }

    static Optional<String> higherOrdinalNotDraining(NodeView node, PlanContext s, PlannedChanges chosen) {
        return above(node, s).filter(n -> !chosen.isDraining(n)).findFirst().map(RemovalRules::before);
    }

    static Optional<String> higherOrdinalNotRemoved(NodeView node, PlanContext s, PlannedChanges chosen) {
        return above(node, s).filter(chosen::stays).findFirst().map(RemovalRules::before);
    }

    static Optional<String> higherOrdinalStillRuns(NodeView node, PlanContext s, PlannedChanges chosen) {
        return above(node, s).filter(n -> !chosen.isGone(n)).findFirst().map(RemovalRules::before);
    }

    /** Whether the pod of a node is being deleted, or will be because its StatefulSet no longer has it. */
    public static boolean stops(NodeView node, PlanContext s) {
        return node.condition().state() == State.Leaving
                || s.seen()
                        .statefulSet(node.pool())
                        .filter(set -> node.is(Remove)
                                && node.ordinal() >= set.getSpec().getReplicas())
                        .isPresent();
    }

    private static Stream<NodeView> above(NodeView node, PlanContext s) {
        return s.nodes().stream().filter(n -> n.pool().equals(node.pool()) && n.ordinal() > node.ordinal());
    }

    private static String before(NodeView other) {
        return "waits for " + other.name() + ", which is removed first";
    }

    /** Names shards for a message, for example: logs[0], logs[1] and 3 more. */
    public static String describe(List<ShardCopy> shards) {
        return ShortList.of(
                shards.stream().map(c -> c.index() + "[" + c.shard() + "]").toList(), MOST);
    }
}
