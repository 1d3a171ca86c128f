package dev.shardwright.cluster.plan.nodes;

import static dev.shardwright.api.NodePlanStatus.Intent.Keep;
import static dev.shardwright.api.NodePlanStatus.Intent.Remove;
import static dev.shardwright.api.NodePlanStatus.Intent.Restart;

import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.context.DataTiers;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.rules.MinReadyRule;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.ReadyTime;
import dev.shardwright.cluster.plan.rules.TakeoverRules;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Checks the rules for every node, in the order in which the nodes will change. */
public final class NodePlanner {
    private final PlanContext context;
    private final Set<NodeRule> off;
    private final PlannedChanges chosen;

    private NodePlanner(PlanContext context, Set<NodeRule> off) {
        this.context = context;
        this.off = off;
        this.chosen = new PlannedChanges(PoolSizes.of(context).stream()
                .collect(Collectors.toMap(PoolTarget::name, NodePlanner::replicasWhenRunning, Math::max)));
    }

    private static int replicasWhenRunning(PoolTarget target) {
        return target.hibernatedReplicas().orElse(target.replicas());
    }

    /**
     * The plan for every node.
     *
     * @param off rules that are ignored
     */
    public static List<NodePlan> plan(PlanContext context, Set<NodeRule> off) {
        NodePlanner planner = new NodePlanner(context, off);
        Map<String, NodePlan> plans = new HashMap<>();
        context.nodes().stream().sorted(order(context)).forEach(node -> plans.put(node.name(), planner.plan(node)));
        Map<String, ReadyTime> times = MinReadyRule.readyTimesOfChangedNodes(context);
        return context.nodes().stream()
                .map(n -> plans.get(n.name()).withTimeIn(times))
                .toList();
    }

    private NodePlan plan(NodeView node) {
        boolean leaving = node.is(Restart) && node.condition().state() == State.Leaving;
        if (node.is(Keep) || leaving) {
            return new NodePlan(node, Optional.empty(), NodeMessages.of(node, context));
        }
        for (NodeRule rule : NodeRule.values()) {
            boolean asked = rule.appliesTo(node.intent())
                    && !off.contains(rule)
                    && (!node.idle() || rule.holdsIdleNodes())
                    && (!TakeoverRules.goesBack(node, context) || rule.holdsReturningNodes());
            Optional<Message> blocker = asked ? rule.blocker(node, context, chosen) : Optional.empty();
            if (blocker.isPresent()) {
                return remember(new NodePlan(
                        node,
                        Optional.of(rule),
                        NodeMessages.withOwn(NodeMessages.blocked(blocker.get(), node, context), node, context)));
            }
        }
        return remember(new NodePlan(
                node,
                Optional.empty(),
                NodeMessages.withOwn(Message.of(NodeMessages.step(node, context)), node, context)));
    }

    private NodePlan remember(NodePlan plan) {
        NodeView node = plan.view();
        if (node.is(Remove) && plan.passed(NodeRule.NoRoomForShards)) {
            chosen.drains(node);
        }
        if (node.is(Remove) && node.isMasterEligible() && plan.passed(NodeRule.OtherMasterChanging)) {
            chosen.losesVote(node);
        }
        if (node.is(Remove) && plan.isAboutToStop()) {
            chosen.leaves(node);
        }
        if (node.is(Remove) && plan.blockedBy().isEmpty()) {
            chosen.addRemoval(node);
        }
        // A node whose restart will be registered in this reconcile counts too. Otherwise all nodes would be registered
        // at once.
        if (node.is(Restart) && plan.isAboutToStop()) {
            chosen.restarts(node);
        }
        return plan;
    }

    /** Removals first: pool by pool, highest number first, master nodes last. Then restarts. */
    public static Comparator<NodeView> order(PlanContext s) {
        Comparator<NodeView> downwards = Comparator.comparing(NodeView::pool)
                .thenComparing(Comparator.comparing(NodeView::ordinal).reversed());
        Comparator<NodeView> leaving =
                Comparator.comparing(NodeView::isMasterEligible).thenComparing(downwards);
        Comparator<NodeView> changing = Comparator.comparing(NodeView::isMasterEligible)
                .thenComparing(s::isElectedMaster)
                // Its registration makes it unready, so it would block any node that took its turn.
                .thenComparing(n -> !n.isRegistered())
                // It is already unavailable to clients.
                .thenComparing(n -> n.condition().state() != State.Unready)
                .thenComparing(DataTiers::rank)
                .thenComparing(n -> n.zone().orElse(""))
                .thenComparing(downwards);
        return (one, other) -> {
            if (one.is(Remove) != other.is(Remove)) {
                return one.is(Remove) ? -1 : 1;
            }
            return one.is(Remove) ? leaving.compare(one, other) : changing.compare(one, other);
        };
    }
}
