package dev.shardwright.elasticsearch.cluster;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Why a shard copy is not assigned, or does not leave its node.
 *
 * @param shard the index and the number, such as logs[0]
 * @param decision the result in the words of Elasticsearch, such as no, throttled or no_valid_shard_copy
 * @param summary the result as a sentence; may be empty
 * @param refusals what the deciders that refuse a node say, by their names, such as enable, filter or disk_threshold
 */
public record AllocationExplanation(String shard, String decision, String summary, Map<String, String> refusals) {
    /** This decider refuses each node that has another copy of the shard. */
    private static final String SAME_SHARD = "same_shard";

    public AllocationExplanation {
        refusals = Collections.unmodifiableMap(new TreeMap<>(refusals));
    }

    /** Whether the copy only waits until other recoveries have ended. */
    public boolean isThrottled() {
        return decision.equals("throttled");
    }

    /** Whether a setting, a filter, a watermark or the like refuses a node that has no copy of the shard. */
    public boolean hasObstacle() {
        return refusals.keySet().stream().anyMatch(decider -> !decider.equals(SAME_SHARD));
    }

    /** Whether both have the same cause. The texts contain measurements, which change continuously. */
    public boolean hasCauseOf(AllocationExplanation other) {
        return shard.equals(other.shard)
                && decision.equals(other.decision)
                && refusals.keySet().equals(other.refusals.keySet());
    }

    /** The cause for messages. */
    public String text() {
        String deciders = refusals.entrySet().stream()
                .filter(refusal -> !hasObstacle() || !refusal.getKey().equals(SAME_SHARD))
                .map(refusal -> refusal.getKey() + ": " + refusal.getValue())
                .collect(Collectors.joining("; "));
        return "Elasticsearch does not allocate " + shard + " (" + decision + "): "
                + (deciders.isEmpty() ? summary : deciders).replaceAll("\\.$", "");
    }
}
