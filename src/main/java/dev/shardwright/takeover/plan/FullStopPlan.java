package dev.shardwright.takeover.plan;

import dev.shardwright.takeover.plan.TakeoverRecord.Node;
import java.util.List;
import java.util.Optional;

/** Stops all nodes, moves all volumes, and starts all nodes. Both directions have the same steps. */
final class FullStopPlan {
    private FullStopPlan() {}

    /** Empty if the destination asks for all nodes. */
    static Optional<Step> next(Situation s) {
        List<Node> nodes = s.record().nodes();
        Optional<Node> running =
                nodes.stream().filter(node -> s.isWanted(s.from(), node)).findFirst();
        if (running.isPresent()) {
            boolean begun = !nodes.stream().allMatch(node -> s.isWanted(s.from(), node));
            return (begun ? Optional.<Step>empty() : prepare(s))
                    .or(() -> running.map(node -> ScaleSteps.stop(s, node, 0)));
        }
        List<Node> waiting =
                nodes.stream().filter(node -> !s.isWanted(s.to(), node)).toList();
        return waiting.stream()
                .flatMap(node -> VolumeSteps.move(s, node).stream())
                .findFirst()
                .or(() -> AddressSteps.allTo(s, s.to()))
                .or(() -> waiting.stream()
                        .findFirst()
                        .map(node -> ScaleSteps.start(
                                s, node, s.record().nodesOf(node.pool()).size())));
    }

    /** The way back must also work if the new nodes have not formed a cluster. */
    private static Optional<Step> prepare(Situation s) {
        Optional<Step> held = s.to() == Side.NEW ? StopRule.checkAll(s) : Optional.empty();
        return held.or(() -> s.facts()
                .filter(facts -> !Leftovers.holdsReplicas(facts))
                .map(facts -> new Step.HoldReplicas("Flush, and allocate no replicas until all nodes are back")));
    }
}
