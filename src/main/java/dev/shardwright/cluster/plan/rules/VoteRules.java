package dev.shardwright.cluster.plan.rules;

import static dev.shardwright.api.NodePlanStatus.Intent.Remove;

import dev.shardwright.api.BootstrapStatus;
import dev.shardwright.cluster.observation.ElasticsearchFacts;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.bootstrap.BootstrapView;
import dev.shardwright.cluster.plan.context.NodeView;
import dev.shardwright.cluster.plan.context.PlanContext;
import dev.shardwright.cluster.plan.context.PlannedChanges;
import dev.shardwright.cluster.plan.context.VoteMarks;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The rules that keep a majority of the voting configuration available. */
public final class VoteRules {
    /** With fewer nodes in the voting configuration, there is no majority without one of them. */
    private static final int MIN_FAULT_TOLERANT_VOTERS = 3;

    private VoteRules() {}

    static Optional<String> otherMasterChanging(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!node.isMasterEligible()) {
            return Optional.empty();
        }
        Optional<NodeView> leaving = s.nodes().stream()
                .filter(n -> !n.equals(node) && n.isMasterEligible() && n.is(Remove))
                .filter(n -> chosen.isLosingVote(n) || n.condition().state() == State.Leaving || s.isExcluded(n))
                .findFirst();
        if (leaving.isPresent()) {
            return Optional.of("waits for " + leaving.get().name() + " to be removed: master nodes are removed one"
                    + " at a time");
        }
        return exclusionToClear(s)
                .map(other -> "waits until the voting exclusion of " + other + " is removed")
                .or(() -> s.nodes().stream()
                        .filter(n -> !n.equals(node) && !n.is(Remove) && n.isMasterEligible())
                        .filter(n -> n.hasBeenMember() && (!n.isUp() || chosen.isRestarting(n)))
                        .findFirst()
                        .map(n -> "waits for " + n.name() + ": no master node is removed while another one is not"
                                + " available"));
    }

    static Optional<String> stillInVotingConfiguration(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!node.isMasterEligible() || (node.idle() && !mayBeCountedOn(node, s))) {
            return Optional.empty();
        }
        Set<String> present = ids(s);
        if (node.member().isEmpty()) {
            boolean all = present.containsAll(s.voters()) && !s.voters().isEmpty();
            return all
                    ? Optional.empty()
                    : Optional.of(
                            "a node of the voting configuration is not available, and it may be this one: it can be"
                                    + " excluded from voting only when it is in the cluster");
        }
        boolean votes = node.member()
                .map(ElasticsearchFacts.Node::id)
                .filter(s.voters()::contains)
                .isPresent();
        return s.isExcluded(node)
                        && node.isMarkedExcluded()
                        && !votes
                        && !s.voters().isEmpty()
                ? Optional.empty()
                : Optional.of(
                        PendingStep.describe(s, "it is not excluded from voting", "it is being excluded from voting"));
    }

    static Optional<String> wouldLoseQuorum(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!node.isMasterEligible()) {
            return Optional.empty();
        }
        List<String> voters = s.voters();
        long up = votersWithout(node, s, chosen);
        if (isMajority(up, voters)) {
            return Optional.empty();
        }
        boolean othersUp = s.nodes().stream()
                .filter(n -> !n.equals(node) && n.isMasterEligible() && !n.is(Remove))
                .allMatch(n -> n.isUp() && chosen.stays(n));
        // With one or two master nodes, a restart always leaves the cluster without a master for some time.
        return !voters.isEmpty() && voters.size() < MIN_FAULT_TOLERANT_VOTERS && othersUp
                ? Optional.empty()
                : Optional.of("without it " + up + " of " + voters.size()
                        + " voting nodes would be available, which is no majority: waits for the other master nodes");
    }

    /** Whether the other nodes can elect a master, and so have the cluster state. */
    public static boolean isMajorityWithout(NodeView node, PlanContext s, PlannedChanges chosen) {
        return isMajority(votersWithout(node, s, chosen), s.voters());
    }

    private static boolean isMajority(long up, List<String> voters) {
        return !voters.isEmpty() && up * 2 > voters.size();
    }

    private static long votersWithout(NodeView node, PlanContext s, PlannedChanges chosen) {
        return s.nodes().stream()
                .filter(n -> !n.equals(node) && n.isUp() && chosen.stays(n))
                .flatMap(n -> n.member().stream())
                .filter(m -> s.voters().contains(m.id()))
                .count();
    }

    static Optional<String> votingConfigurationChanging(NodeView node, PlanContext s, PlannedChanges chosen) {
        if (!node.isMasterEligible()) {
            return Optional.empty();
        }
        return s.nodes().stream()
                .filter(n ->
                        (chosen.isLosingVote(n) && n.member().isPresent()) || (n.isMarkedExcluded() && s.isExcluded(n)))
                .findFirst()
                .map(n -> "waits for " + n.name() + ": the voting configuration is changing");
    }

    /** A node that the operator excluded from voting, and that is not removed, or no longer. */
    private static Optional<String> exclusionToClear(PlanContext s) {
        return VoteMarks.byNode(s).keySet().stream()
                .filter(name -> s.node(name).filter(n -> n.is(Remove)).isEmpty())
                .findFirst();
    }

    /** The voting configuration of a formed cluster may contain first master nodes that have not joined yet. */
    private static boolean mayBeCountedOn(NodeView node, PlanContext s) {
        return s.bootstrap().state() == BootstrapStatus.State.Complete
                && BootstrapView.firstMasters(s.cluster()).contains(node.name());
    }

    private static Set<String> ids(PlanContext s) {
        return s.facts().stream()
                .flatMap(k -> k.nodes().stream())
                .map(ElasticsearchFacts.Node::id)
                .collect(Collectors.toSet());
    }
}
