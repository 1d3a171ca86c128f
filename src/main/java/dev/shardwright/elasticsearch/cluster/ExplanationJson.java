package dev.shardwright.elasticsearch.cluster;

import dev.shardwright.elasticsearch.answer.JavaError;
import dev.shardwright.elasticsearch.answer.MalformedAnswerException;
import dev.shardwright.elasticsearch.answer.PlainText;
import dev.shardwright.kubernetes.ShortText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The answer of the allocation explanation, for a copy that is not assigned or that must leave its node. */
record ExplanationJson(
        String index,
        int shard,
        Optional<String> canAllocate,
        Optional<String> allocateExplanation,
        Optional<String> canMoveToOtherNode,
        Optional<String> moveExplanation,
        Optional<UnassignedInfo> unassignedInfo,
        Optional<List<NodeDecision>> nodeAllocationDecisions) {
    private static final int LONGEST = 500;

    /** What Elasticsearch writes before the exception of a failed copy. */
    private static final Pattern INTRODUCTION = Pattern.compile("^failed shard on node .*?, failure ");

    record UnassignedInfo(Optional<String> details) {}

    record NodeDecision(Optional<List<Decider>> deciders, Optional<Store> store) {}

    record Store(Optional<StoreException> storeException) {}

    record StoreException(Optional<String> reason) {}

    record Decider(String decider, String decision, String explanation) {}

    AllocationExplanation meaning() {
        Map<String, String> refusals = new HashMap<>();
        nodeAllocationDecisions.orElse(List.of()).stream()
                .flatMap(node -> node.deciders.orElse(List.of()).stream())
                .filter(decider -> decider.decision.equals("NO"))
                .forEach(decider ->
                        refusals.putIfAbsent(PlainText.of(decider.decider), cut(withoutTrace(decider.explanation))));
        String decision = canAllocate
                .or(() -> canMoveToOtherNode)
                .orElseThrow(() -> new MalformedAnswerException("it has no decision about the shard"));
        return new AllocationExplanation(
                PlainText.of(index) + "[" + shard + "]",
                PlainText.of(decision),
                cut(allocateExplanation.or(() -> moveExplanation).orElse("")),
                refusals,
                cut(failure().orElse("")));
    }

    /** The details can also say only that a node has left. */
    private Optional<String> failure() {
        Optional<String> ofStore = nodeAllocationDecisions.orElse(List.of()).stream()
                .flatMap(node -> node.store.flatMap(Store::storeException).flatMap(StoreException::reason).stream())
                .findFirst();
        return unassignedInfo
                .flatMap(UnassignedInfo::details)
                .flatMap(details -> JavaError.in(
                        INTRODUCTION.matcher(details).replaceFirst("").lines().toList()))
                .or(() -> ofStore);
    }

    /** Some deciders quote the details with their stack trace. */
    private static String withoutTrace(String explanation) {
        return explanation.replaceFirst("(?s),? \\[unassigned_info\\[.*", "");
    }

    private static String cut(String text) {
        return ShortText.of(text, LONGEST);
    }
}
