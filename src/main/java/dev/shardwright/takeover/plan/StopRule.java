package dev.shardwright.takeover.plan;

import dev.shardwright.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.elasticsearch.takeover.ClusterFacts;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Whether nodes may stop now. Each method returns why not. Without an answer of the cluster, no running node stops. */
final class StopRule {
    private StopRule() {}

    /** For one node of a rolling takeover. */
    static Optional<Step> check(Situation s, Node node) {
        boolean back = s.to() == Side.OLD;
        if (back && servesNothing(s, node)) {
            return Optional.empty();
        }
        Optional<Step> absent = absent(s, other -> !other.equals(node));
        if (absent.isPresent()) {
            return absent;
        }
        ClusterFacts facts = s.facts().orElseThrow();
        // A new node can be the reason why the cluster is not green, so the way back does not wait for that.
        if (!back && facts.health() != ClusterHealth.Status.GREEN) {
            return Optional.of(waitForHealth(facts, ClusterHealth.Status.GREEN));
        }
        String pod = node.on(s.from()).pod();
        Set<String> onlyCopies = facts.onlyCopiesOn(pod);
        if (!onlyCopies.isEmpty()) {
            return Optional.of(
                    facts.health() == ClusterHealth.Status.GREEN
                            ? new Step.Blocked(pod + " has the only copy of a shard of " + ShortList.of(onlyCopies)
                                    + ". Give these indices a replica.")
                            : new Step.Wait(
                                    "a second copy of the shards of " + ShortList.of(onlyCopies) + " on " + pod));
        }
        List<String> voters = facts.view().votingConfigNodeIds();
        long left = facts.view().nodes().stream()
                .filter(member -> !member.name().equals(pod) && voters.contains(member.id()))
                .count();
        return left * 2 > voters.size()
                ? Optional.empty()
                : Optional.of(new Step.Wait(
                        "a majority of voting master nodes without " + pod + ": " + left + " of " + voters.size()));
    }

    /** For a full stop. */
    static Optional<Step> checkAll(Situation s) {
        return absent(s, node -> false).or(() -> s.facts()
                .filter(facts -> facts.health() == ClusterHealth.Status.RED)
                .map(facts -> waitForHealth(facts, ClusterHealth.Status.YELLOW)));
    }

    /** A node that has not joined can go back whatever the health is. */
    private static boolean servesNothing(Situation s, Node node) {
        boolean hasProcess = s.pod(s.from(), node)
                .filter(pod -> !pod.text("/status/phase").equals("Pending"))
                .isPresent();
        return s.facts()
                .map(facts -> facts.member(node.on(s.from()).pod()).isEmpty())
                .orElse(!hasProcess);
    }

    private static Optional<Step> absent(Situation s, Predicate<Node> mustBeReady) {
        return s.order().stream()
                .filter(node ->
                        !s.runs(s.sideOf(node), node) || (mustBeReady.test(node) && !s.isReady(s.sideOf(node), node)))
                .findFirst()
                .map(node -> PodWaits.of(s, s.sideOf(node), node));
    }

    static Step waitForHealth(ClusterFacts facts, ClusterHealth.Status wanted) {
        long missing = facts.shards().stream().filter(copy -> !copy.isActive()).count();
        return new Step.Wait("the health " + wanted.name().toLowerCase(Locale.ROOT) + ": " + missing
                + " shard copies have not started");
    }
}
