package dev.shardwright.cli.takeover.plan;

import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.cli.takeover.client.ClusterFacts;
import dev.shardwright.cli.takeover.objects.Pods;
import dev.shardwright.cli.takeover.plan.TakeoverRecord.Node;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Whether nodes may stop now. Each method returns why not. Without an answer of the cluster, no running node stops. */
final class StopRule {
    private StopRule() {}

    /** Checks the stop of one node in a rolling takeover. */
    static Optional<TakeoverStep> check(TakeoverState state, Node node) {
        boolean back = state.to() == Side.OLD;
        if (back && servesNothing(state, node)) {
            return Optional.empty();
        }
        Optional<TakeoverStep> absent = absent(state, other -> !other.equals(node));
        if (absent.isPresent()) {
            return absent;
        }
        ClusterFacts facts = state.facts().orElseThrow();
        // A new node can be the reason why the cluster is not green, so the way back does not wait for that.
        if (!back && facts.health() != ClusterHealth.Status.GREEN) {
            return Optional.of(waitForHealth(facts, ClusterHealth.Status.GREEN));
        }
        String pod = node.on(state.from()).pod();
        Set<String> onlyCopies = facts.onlyCopiesOn(pod);
        if (!onlyCopies.isEmpty()) {
            return Optional.of(
                    facts.health() == ClusterHealth.Status.GREEN
                            ? new TakeoverStep.Blocked(pod + " has the only copy of a shard of "
                                    + ShortList.of(onlyCopies) + ". Give these indices a replica.")
                            : new TakeoverStep.Wait(
                                    "a second copy of the shards of " + ShortList.of(onlyCopies) + " on " + pod));
        }
        if (!back && waitForSnapshot(facts).isPresent()) {
            return waitForSnapshot(facts);
        }
        List<String> voters = facts.view().votingConfigNodeIds();
        long left = facts.view().nodes().stream()
                .filter(member -> !member.name().equals(pod) && voters.contains(member.id()))
                .count();
        return left * 2 > voters.size()
                ? Optional.empty()
                : Optional.of(new TakeoverStep.Wait(
                        "a majority of voting master nodes without " + pod + ": " + left + " of " + voters.size()));
    }

    /** Checks the stop of all nodes at once. */
    static Optional<TakeoverStep> checkAll(TakeoverState state) {
        return absent(state, node -> false)
                .or(() -> state.facts()
                        .filter(facts -> facts.health() == ClusterHealth.Status.RED)
                        .map(facts -> waitForHealth(facts, ClusterHealth.Status.YELLOW)))
                .or(() -> state.facts().filter(facts -> state.to() != Side.OLD).flatMap(StopRule::waitForSnapshot));
    }

    private static Optional<TakeoverStep> waitForSnapshot(ClusterFacts facts) {
        return facts.view().snapshots().stream()
                .findFirst()
                .map(
                        running -> new TakeoverStep.Wait(
                                "the end of " + running.describe(),
                                "it would fail if a node stopped. Suspend the backups during the takeover, or delete this snapshot: the newest writes then have no backup"));
    }

    /** A node that has not joined can go back whatever the health is. */
    private static boolean servesNothing(TakeoverState state, Node node) {
        boolean hasProcess = state.pod(state.from(), node)
                .filter(pod -> !Pods.phase(pod).equals("Pending"))
                .isPresent();
        return state.facts()
                .map(facts -> facts.member(node.on(state.from()).pod()).isEmpty())
                .orElse(!hasProcess);
    }

    private static Optional<TakeoverStep> absent(TakeoverState state, Predicate<Node> mustBeReady) {
        return state.order().stream()
                .filter(node -> !state.runs(state.sideOf(node), node)
                        || (mustBeReady.test(node) && !state.isReady(state.sideOf(node), node)))
                .findFirst()
                .map(node -> PodWaits.of(state, state.sideOf(node), node));
    }

    static TakeoverStep waitForHealth(ClusterFacts facts, ClusterHealth.Status wanted) {
        List<String> missing = facts.shards().stream()
                .filter(copy -> !copy.isActive())
                .map(ShardCopy::index)
                .toList();
        return new TakeoverStep.Wait(
                "the health " + wanted.name().toLowerCase(Locale.ROOT) + ": " + missing.size()
                        + " shard copies have not started",
                "they are of " + ShortList.of(new TreeSet<>(missing)) + ". GET _cluster/allocation/explain says why");
    }
}
