package dev.shardwright.cluster.plan;

import static dev.shardwright.api.NodePlanStatus.Intent.Remove;
import static dev.shardwright.api.NodePlanStatus.Intent.Restart;

import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.elasticsearch.cluster.ElasticsearchStep;
import dev.shardwright.elasticsearch.cluster.Shutdowns;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Registers restarts if the version has the node shutdown API, and removes the registrations later. */
final class ShutdownPlanner {
    static final String REASON = "shardwright: rolling restart";

    private ShutdownPlanner() {}

    /** Whether the operator created a registration. It does not change those of others. */
    static boolean isOurs(Shutdowns.Entry entry) {
        return entry.reason().startsWith(REASON) && entry.type().equalsIgnoreCase("restart");
    }

    static Stream<Shutdowns.Entry> registrations(ElasticsearchFacts.Details details) {
        return details.shutdowns() instanceof Shutdowns.Registered(var entries) ? entries.stream() : Stream.empty();
    }

    /** The registrations that the operator created. Call this only when the facts are known. */
    static List<Shutdowns.Entry> ours(PlanContext s) {
        return registrations(s.details()).filter(ShutdownPlanner::isOurs).toList();
    }

    /** Registers the restarts that wait only for that. */
    static List<ElasticsearchStep> additions(List<NodePlan> plans) {
        return plans.stream()
                .filter(plan -> plan.blockedBy().equals(Optional.of(NodeRule.RestartNotRegistered)))
                .flatMap(plan -> plan.view().member().stream())
                .<ElasticsearchStep>map(member -> new ElasticsearchStep.RegisterRestart(member.id(), REASON))
                .toList();
    }

    /**
     * Removes the registrations that no restart needs. This is also done while the operator may change nothing else,
     * because a registration keeps its node out of the Service.
     */
    static List<ElasticsearchStep> removals(PlanContext s, List<NodePlan> plans) {
        if (s.facts().isEmpty()) {
            return List.of();
        }
        return ours(s).stream()
                .filter(entry -> !isInProgress(entry, s, plans))
                .<ElasticsearchStep>map(entry -> new ElasticsearchStep.ForgetShutdown(entry.nodeId()))
                .toList();
    }

    /**
     * Whether the next polls must read the registrations: the operator has one or adds one, or one may be the reason why
     * a pod is not ready. Empty if the facts do not show it.
     */
    static Optional<Boolean> mustBeRead(PlanContext s, List<NodePlan> plans) {
        if (s.nodes().stream()
                .anyMatch(n -> n.isListedButUnready()
                        || MoveRegistration.neededBy(n, s).isPresent())) {
            return Optional.of(true);
        }
        return s.facts().map(known -> !ours(s).isEmpty() || !additions(plans).isEmpty());
    }

    /** Readiness does not count for a node that is back: its readiness port opens only when the registration is gone. */
    private static boolean isInProgress(Shutdowns.Entry entry, PlanContext s, List<NodePlan> plans) {
        Optional<MoveRegistration> move = MoveRegistration.parse(entry.reason());
        if (move.filter(m -> !m.isAwaited(s)).isPresent()) {
            return false;
        }
        Optional<NodePlan> plan =
                plans.stream().filter(p -> RestartRules.isOf(entry, p.view())).findFirst();
        if (plan.isPresent()) {
            boolean about = plan.get().intent() == Restart && plan.get().passed(NodeRule.VotingConfigurationChanging);
            return about || !runsInItsPod(plan.get());
        }
        if (move.isPresent()) {
            // If Elasticsearch lists the node with another ID, it has another volume.
            return s.node(move.get().node()).flatMap(NodeView::member).isEmpty();
        }
        // Elasticsearch does not list the node with its current pod. It may still be restarting while a node
        // that belongs to the cluster is missing.
        return s.nodes().stream().anyMatch(n -> !n.is(Remove) && n.hasBeenMember() && !n.isUp());
    }

    private static boolean runsInItsPod(NodePlan node) {
        return switch (node.state()) {
            case Joining, Unready, Member -> true;
            case Absent, Scheduling, Starting, Failing, Leaving -> false;
        };
    }
}
