package dev.shardwright.cluster.status;

import dev.shardwright.api.NodePlanStatus.Intent;
import dev.shardwright.base.elasticsearch.cluster.AllocationExplanation;
import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Known;
import dev.shardwright.cluster.observation.ElasticsearchFacts.Node;
import dev.shardwright.cluster.observation.NodeCondition.State;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What the nodes of a cluster say about its missing shard copies.
 *
 * @param staying the members that the operator does not plan to stop
 * @param lost those of them that have left since the cluster last had all copies
 * @param isLostAgain whether one of them has left twice. Its recoveries may never end
 */
record MissingCopies(boolean isNodeAway, Set<String> staying, Set<String> lost, boolean isLostAgain) {
    static final MissingCopies NONE = new MissingCopies(false, Set.of(), Set.of(), false);

    MissingCopies after(ReconcileResult report) {
        boolean isAway = !report.nodes().away().isEmpty();
        if (report.facts().isEmpty()) {
            return new MissingCopies(isAway, staying, lost, isLostAgain);
        }
        Known known = report.facts().orElseThrow();
        Set<String> members = known.nodes().stream().map(Node::name).collect(Collectors.toSet());
        Set<String> stayingNow = report.plan().nodes().stream()
                .filter(node -> node.intent() == Intent.Keep && members.contains(node.node()))
                .filter(node -> node.state() == State.Member || staying.contains(node.node()))
                .map(NodePlan::node)
                .collect(Collectors.toSet());
        if (!known.health().lacksShards()) {
            return new MissingCopies(isAway, stayingNow, Set.of(), false);
        }
        Set<String> left = new HashSet<>(staying);
        left.removeAll(members);
        boolean again = isLostAgain || left.stream().anyMatch(lost::contains);
        left.addAll(lost);
        return new MissingCopies(isAway, stayingNow, left, again);
    }

    /** Whether the copies only wait for a node that returns, for a node with the new version, or for recoveries. */
    boolean areReturning(Optional<Known> facts, boolean changeProgresses) {
        return !isLostAgain
                && ((changeProgresses && isNodeAway)
                        || facts.filter(known -> !isRefused(known))
                                .filter(known -> recovers(known) || (changeProgresses && hasTwoVersions(known)))
                                .isPresent());
    }

    private static boolean isRefused(Known known) {
        return known.health().unassignedShards() > 0
                && known.explanation()
                        .filter(why -> why.isRefused() && !why.needsNewerNode())
                        .isPresent();
    }

    private static boolean recovers(Known known) {
        ClusterHealth health = known.health();
        boolean waitsForMoves = health.relocatingShards() > 0
                && known.explanation()
                        .filter(AllocationExplanation::isThrottled)
                        .isPresent();
        return (health.initializingShards() > 0 || waitsForMoves) && !known.recoveriesStandStill();
    }

    private static boolean hasTwoVersions(Known known) {
        return known.nodes().stream()
                        .flatMap(node -> node.version().stream())
                        .distinct()
                        .count()
                > 1;
    }
}
