package dev.shardwright.cluster.status;

import dev.shardwright.api.ConditionReason;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.cluster.plan.nodes.NodePlan;
import dev.shardwright.cluster.plan.rules.NodeRule;
import dev.shardwright.cluster.plan.rules.WordListRule;
import java.util.Optional;
import java.util.stream.Stream;

/** Files that the analyzers of open indices name, and that a node cannot load. */
final class WordListFindings {
    private WordListFindings() {}

    static Stream<Finding> heldRestart(ReconcileResult report) {
        return held(report)
                .limit(1)
                .map(node ->
                        Finding.now(ConditionReason.WordListBroken, node.node(), node.node() + ": " + node.message()));
    }

    /**
     * Reports a broken file that holds no restart. It is only advice, because the index still works until one of its
     * nodes stops or a shard moves.
     */
    static Stream<Finding> advice(ReconcileResult report) {
        if (held(report).findAny().isPresent()) {
            return Stream.empty();
        }
        return Finding.advice(report.seen().wordLists().stream()
                .flatMap(reading -> reading.broken().stream())
                .limit(1)
                .map(broken -> Message.of(broken.message())));
    }

    private static Stream<NodePlan> held(ReconcileResult report) {
        return report.plan().nodes().stream()
                .filter(node -> node.blockedBy().equals(Optional.of(NodeRule.WordListsNotVerified))
                        && WordListRule.isBrokenFor(node.view(), report.cluster(), report.seen()));
    }
}
