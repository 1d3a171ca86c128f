package dev.shardwright.snapshot.recovery;

import dev.shardwright.base.elasticsearch.cluster.AllocationFilters;
import dev.shardwright.base.elasticsearch.cluster.ClusterFeatures;
import dev.shardwright.base.elasticsearch.cluster.ClusterSettings;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** The settings of a lost cluster that would keep its data from the nodes of the new one. It has no side effects. */
public record BlockingSettingsRule(ClusterFeatures nodes) {
    private static final String OF_INDEX = "index.routing.allocation.";
    private static final String LIMIT = "total_shards_per_node";
    private static final String ENABLE = "enable";

    /** Those of the persistent settings that must be removed next: some prevent each other change. */
    Map<String, String> ofCluster(Map<String, String> persistent) {
        Map<String, String> first = select(
                persistent,
                (key, value) ->
                        key.startsWith("archived.") || (key.startsWith("cluster.blocks.") && value.equals("true")));
        Map<String, String> allocation = below(ClusterSettings.PREFIX, persistent);
        return first.isEmpty()
                ? withPrefix(
                        ClusterSettings.PREFIX,
                        select(allocation, (key, value) -> keepsNodeEmpty(key, value, allocation)))
                : first;
    }

    /**
     * Whether an allocation setting would keep shards away from a node. In a lost cluster, such a setting is left from
     * maintenance, or describes hosts that no longer exist.
     */
    private boolean keepsNodeEmpty(String key, String value, Map<String, String> all) {
        return switch (key) {
            case ENABLE -> !value.equalsIgnoreCase("all");
            case "node_initial_primaries_recoveries" -> value.equals("0");
            case ClusterSettings.DRAIN_KEY -> true;
            case "awareness.attributes" ->
                AllocationFilters.values(value)
                        .anyMatch(attribute -> leavesOutNode(Map.of("require." + attribute, "*")));
            default ->
                leavesOutNode(
                        key.startsWith("include.")
                                ? select(all, (other, any) -> other.startsWith("include."))
                                : Map.of(key, value));
        };
    }

    private boolean leavesOutNode(Map<String, String> filters) {
        return nodes.nodesFor(filters).count() < nodes.dataNodes().size();
    }

    /** The settings that explain why Elasticsearch gave a primary shard of this index no node; empty if it has another cause. */
    public Map<String, String> ofRefused(IndexDetails index) {
        Map<String, String> allocation = below(OF_INDEX, index.settings());
        Map<String, String> filters = filters(allocation);
        Map<String, String> found =
                select(allocation, (key, value) -> key.equals(ENABLE) && !value.equalsIgnoreCase("all"));
        if (!nodes.canHold(filters)) {
            found.putAll(nodes.unmatched(filters));
            found.remove(AllocationFilters.TIERS, "data_frozen"); // Each restore sets it again.
        }
        // Whether this limit is the cause depends on where the other shards are.
        return withPrefix(OF_INDEX, found.isEmpty() ? select(allocation, (key, value) -> key.equals(LIMIT)) : found);
    }

    /**
     * The settings for which a new cluster would refuse a primary shard of this index. A node that has the files of a primary
     * starts it against all of them, but no other node would take a replica.
     */
    public Map<String, String> ofOverwritten(IndexDetails index) {
        Map<String, String> allocation = below(OF_INDEX, index.settings());
        long holders = nodes.nodesFor(filters(allocation)).count();
        long limit = Long.parseLong(allocation.getOrDefault(LIMIT, "-1"));
        boolean wouldBeRefused = holders == 0
                || "none".equalsIgnoreCase(allocation.get(ENABLE))
                || (limit > 0 && index.shards() > limit * holders);
        return wouldBeRefused ? ofRefused(index) : Map.of();
    }

    private static Map<String, String> filters(Map<String, String> allocation) {
        return select(allocation, (key, value) -> key.matches("(require|include|exclude)[.].+"));
    }

    private static Map<String, String> select(Map<String, String> settings, BiPredicate<String, String> which) {
        Map<String, String> selected = new TreeMap<>(settings);
        selected.entrySet().removeIf(setting -> !which.test(setting.getKey(), setting.getValue()));
        return selected;
    }

    private static Map<String, String> below(String prefix, Map<String, String> settings) {
        return settings.keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .collect(Collectors.toMap(key -> key.substring(prefix.length()), settings::get));
    }

    private static Map<String, String> withPrefix(String prefix, Map<String, String> settings) {
        return new TreeMap<>(settings.keySet().stream().collect(Collectors.toMap(prefix::concat, settings::get)));
    }
}
