package dev.shardwright.base.elasticsearch.cluster;

import dev.shardwright.api.Remedy;
import dev.shardwright.base.elasticsearch.answer.PlainText;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Remedies;
import dev.shardwright.base.util.ShortText;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Why a shard copy is not assigned, or does not leave its node.
 *
 * @param shard the index and the number, such as logs[0]
 * @param decision the result in the words of Elasticsearch, such as no, throttled or no_valid_shard_copy
 * @param summary the result as a sentence; may be empty
 * @param refusals what the deciders that refuse a node say, by their names, such as enable, filter or disk_threshold
 * @param failure the error with which the copy has failed on a node; may be empty
 * @param stored the best files that a node has of a primary shard
 * @param since when the copy became unassigned, by the clock of the elected master
 * @param target the node that could take the unassigned copy now; empty if there is none
 */
public record AllocationExplanation(
        String shard,
        String decision,
        String summary,
        Map<String, String> refusals,
        String failure,
        Optional<StoredCopy> stored,
        Optional<Instant> since,
        Optional<String> target) {
    /** This decider refuses each node that has another copy of the shard. */
    private static final String SAME_SHARD = "same_shard";

    /** This decider refuses each node in the zone or on the host of another copy, so it is seldom the cause. */
    private static final String AWARENESS = "awareness";

    private static final String MAX_RETRY = "max_retry";
    private static final String NODE_VERSION = "node_version";
    private static final String NO_COPY = "no_valid_shard_copy";

    public AllocationExplanation {
        refusals = Collections.unmodifiableMap(new TreeMap<>(refusals));
    }

    /** @param inSync whether it has received all confirmed writes */
    public record StoredCopy(String node, boolean inSync, boolean damaged) {}

    public AllocationExplanation(
            String shard, String decision, String summary, Map<String, String> refusals, String failure) {
        this(shard, decision, summary, refusals, failure, Optional.empty(), Optional.empty(), Optional.empty());
    }

    /** The explanation for a copy that has not failed. */
    public AllocationExplanation(String shard, String decision, String summary, Map<String, String> refusals) {
        this(shard, decision, summary, refusals, "");
    }

    static String nameOf(String index, int shard) {
        return PlainText.of(index) + "[" + shard + "]";
    }

    /** Whether the copy belongs to the explained shard. */
    public boolean isAbout(ShardCopy copy) {
        return shard.equals(nameOf(copy.index(), copy.shard()));
    }

    /** Whether the copy only waits until other recoveries have ended. */
    public boolean isThrottled() {
        return decision.equals("throttled");
    }

    /** Whether the master still asks the nodes for their copies. */
    public boolean awaitsNodes() {
        return decision.equals("awaiting_info");
    }

    /** Whether waiting does not help. All other decisions mean that Elasticsearch is still at work. */
    public boolean isRefused() {
        return decision.equals("no") || hasNoValidCopy();
    }

    public boolean hasNoValidCopy() {
        return decision.equals(NO_COPY);
    }

    /** The node whose files of the primary shard are corrupt, if Elasticsearch has no others to try. */
    public Optional<String> damagedOn() {
        return hasGivenUp() || hasNoValidCopy()
                ? stored.filter(StoredCopy::damaged).map(StoredCopy::node)
                : Optional.empty();
    }

    /** Whether a restore of the shard has failed. Only another restore starts it. */
    public boolean isOfFailedRestore() {
        return refusals.containsKey("restore_in_progress");
    }

    /** Whether no node may take the copy, and some have an earlier version than the node of its primary. */
    public boolean needsNewerNode() {
        return decision.equals("no") && refusals.containsKey(NODE_VERSION);
    }

    /** Whether a setting, a filter, a watermark or the like refuses a node that has no copy of the shard. */
    public boolean hasObstacle() {
        return refusals.keySet().stream().anyMatch(decider -> !decider.equals(SAME_SHARD));
    }

    /** Whether the copy has failed so often that Elasticsearch does not try again. */
    public boolean hasGivenUp() {
        return !failure.isEmpty() && refusals.containsKey(MAX_RETRY);
    }

    /** Whether both have the same cause. The texts contain measurements, which change continuously. */
    public boolean hasCauseOf(AllocationExplanation other) {
        return shard.equals(other.shard)
                && decision.equals(other.decision)
                && failure.isEmpty() == other.failure.isEmpty()
                && stored.equals(other.stored)
                && target.equals(other.target)
                && refusals.keySet().equals(other.refusals.keySet());
    }

    /** The command that asks Elasticsearch for an explanation. */
    public static Remedy command(Remedies remedies) {
        return remedies.plugin("To see why a shard is not allocated", "es", "GET", "/_cluster/allocation/explain");
    }

    /** The cause, with the command that helps if Elasticsearch has given up. */
    public Message message(Remedies remedies) {
        boolean needsRetry = isRefused() && hasGivenUp() && damagedOn().isEmpty() && !isOfFailedRestore();
        return needsRetry
                ? Message.of(
                        cause(),
                        remedies.plugin(
                                "Correct this, then let Elasticsearch try again",
                                "es",
                                "POST",
                                "/_cluster/reroute?retry_failed=true"))
                : Message.of(cause());
    }

    /** An earlier error is not the cause while Elasticsearch still tries again. */
    private String cause() {
        if (!isRefused()) {
            return shard + " waits for its allocation (" + decision + ")";
        }
        if (damagedOn().isPresent()) {
            return shard + " is damaged on " + damagedOn().get() + ": " + failure;
        }
        if (isOfFailedRestore() && !failure.isEmpty()) {
            return "the restore of " + shard + " has failed: " + failure;
        }
        if (hasGivenUp()) {
            return shard + " cannot start: " + failure;
        }
        if (hasNoValidCopy()) {
            return stored.map(copy -> copy.inSync()
                            ? shard + " cannot be opened on " + copy.node() + ": " + failure
                            : shard + " has only an outdated copy, on " + copy.node())
                    .orElse("no node in the cluster has a copy of " + shard);
        }
        if (refusals.keySet().equals(Set.of(SAME_SHARD))) {
            return "each data node already has a copy of " + shard
                    + ", and one more needs a node. Add a data node, or lower index.number_of_replicas";
        }
        String deciders = refusals.entrySet().stream()
                .filter(refusal -> !hasObstacle() || !refusal.getKey().equals(SAME_SHARD))
                .sorted(Comparator.comparing(refusal -> refusal.getKey().equals(AWARENESS)))
                .map(refusal -> refusal.getKey() + ": " + refusal.getValue())
                .collect(Collectors.joining("; "));
        return "Elasticsearch does not allocate " + shard + " (" + decision + "): "
                + ShortText.clause(deciders.isEmpty() ? summary : deciders);
    }
}
