package dev.shardwright.takeover.plan;

import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import java.util.Optional;

/** Moves one node at a time. Both directions have the same steps. */
final class RollingPlan {
    private RollingPlan() {}

    /** Empty if the destination asks for all nodes. */
    static Optional<Step> next(Situation s) {
        Optional<Node> between = s.order().stream()
                .filter(node -> !s.isWanted(s.from(), node) && !s.isWanted(s.to(), node))
                .findFirst();
        if (between.isPresent()) {
            return between.map(node -> start(s, node));
        }
        Optional<Node> leaving =
                s.order().stream().filter(node -> s.isWanted(s.from(), node)).findFirst();
        Optional<Step> held = leaving.flatMap(node -> StopRule.check(s, node));
        Optional<Node> stopping = leaving.filter(node -> held.isEmpty());
        return Leftovers.registrations(s, stopping)
                .or(() -> AddressSteps.returnPods(s, stopping))
                .or(() -> held)
                .or(() -> stopping.map(node -> stop(s, node)));
    }

    private static Step stop(Situation s, Node node) {
        return AddressSteps.avoid(s, node)
                .or(() -> register(s, node))
                .or(() -> awaitShutdown(s, node))
                .orElseGet(() -> ScaleSteps.stop(s, node, node.on(s.from()).ordinal()));
    }

    private static Optional<Step> register(Situation s, Node node) {
        boolean registered = s.facts().stream()
                .flatMap(facts -> facts.registrations().stream())
                .anyMatch(entry -> entry.nodeId().equals(node.id()));
        return node.keepsVolume() && s.isMember(s.from(), node) && !registered
                ? Optional.of(new Step.RegisterRestart(
                        "Flush, and register the restart of "
                                + node.on(s.from()).pod(),
                        node.id()))
                : Optional.empty();
    }

    /** Machine learning moves its jobs first. Elasticsearch limits that to ten minutes. */
    private static Optional<Step> awaitShutdown(Situation s, Node node) {
        boolean unfinished = s.facts().stream()
                .flatMap(facts -> facts.registrations().stream())
                .anyMatch(entry -> entry.nodeId().equals(node.id()) && !entry.complete());
        return unfinished && s.isMember(s.from(), node)
                ? Optional.of(new Step.Wait("Elasticsearch to report the shutdown of "
                        + node.on(s.from()).pod() + " as complete: see GET _nodes/shutdown"))
                : Optional.empty();
    }

    private static Step start(Situation s, Node node) {
        return VolumeSteps.move(s, node)
                .or(() -> AddressSteps.namePod(s, node))
                .orElseGet(() -> ScaleSteps.start(s, node, node.on(s.to()).ordinal() + 1));
    }
}
