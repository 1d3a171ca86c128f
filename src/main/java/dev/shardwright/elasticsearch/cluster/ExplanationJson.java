package dev.shardwright.elasticsearch.cluster;

import dev.shardwright.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.elasticsearch.answer.PlainText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The answer of the allocation explanation, for a copy that is not assigned or that must leave its node. */
record ExplanationJson(
        String index,
        int shard,
        Optional<String> canAllocate,
        Optional<String> allocateExplanation,
        Optional<String> canMoveToOtherNode,
        Optional<String> moveExplanation,
        Optional<List<NodeDecision>> nodeAllocationDecisions) {
    private static final int LONGEST = 500;

    record NodeDecision(Optional<List<Decider>> deciders) {}

    record Decider(String decider, String decision, String explanation) {}

    AllocationExplanation meaning() {
        Map<String, String> refusals = new HashMap<>();
        nodeAllocationDecisions.orElse(List.of()).stream()
                .flatMap(node -> node.deciders.orElse(List.of()).stream())
                .filter(decider -> decider.decision.equals("NO"))
                .forEach(decider -> refusals.putIfAbsent(PlainText.of(decider.decider), cut(decider.explanation)));
        String decision = canAllocate
                .or(() -> canMoveToOtherNode)
                .orElseThrow(() -> new MalformedAnswerException("it has no decision about the shard"));
        return new AllocationExplanation(
                PlainText.of(index) + "[" + shard + "]",
                PlainText.of(decision),
                cut(allocateExplanation.or(() -> moveExplanation).orElse("")),
                refusals);
    }

    private static String cut(String text) {
        String line = PlainText.of(text);
        return line.length() <= LONGEST ? line : line.substring(0, LONGEST - 1) + "…";
    }
}
