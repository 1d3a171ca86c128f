package dev.shardwright.base.elasticsearch.cluster;

import static java.util.stream.Collectors.groupingBy;

import dev.shardwright.base.util.CommaList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * Allocation awareness, as Elasticsearch applies it. For each attribute, the nodes with one value may have the copies of a
 * shard divided by the number of values, rounded up. A node without the attribute may have none.
 *
 * @param attributes the attributes, those with larger groups of nodes first
 * @param settings the settings of the cluster, for forced values
 * @param dataNodes the attributes of each data node in the cluster. All of them count for the number of values, also those
 *     that filters and tiers do not allow
 */
public record Awareness(List<String> attributes, ClusterSettings settings, List<Map<String, String>> dataNodes) {
    /** The setting, without {@link ClusterSettings#PREFIX}. */
    public static final String KEY = "awareness.attributes";

    /** The node attribute with the name of the Kubernetes node. ECK uses the same name. */
    public static final String HOST = "k8s_node_name";

    /** The node attribute with the zone. */
    public static final String ZONE = "zone";

    /**
     * How many of the copies of one shard some nodes can have together. With attributes that do not refine each other, it can
     * be fewer.
     */
    public int places(int copies, List<Map<String, String>> nodes) {
        return Math.min(copies, places(copies, nodes, attributes));
    }

    private int places(int copies, List<Map<String, String>> nodes, List<String> by) {
        if (by.isEmpty()) {
            return nodes.size();
        }
        String attribute = by.getFirst();
        int most = Math.ceilDiv(copies, Math.max(1, values(attribute)));
        return nodes.stream()
                .filter(node -> node.containsKey(attribute))
                .collect(groupingBy(node -> node.get(attribute)))
                .values()
                .stream()
                .mapToInt(group -> Math.min(most, places(copies, group, by.subList(1, by.size()))))
                .sum();
    }

    private int values(String attribute) {
        List<String> forced = CommaList.entries(
                settings.value("awareness.force." + attribute + ".values").orElse(""));
        return (int) Stream.concat(forced.stream(), dataNodes.stream().map(node -> node.get(attribute)))
                .filter(Objects::nonNull)
                .distinct()
                .count();
    }
}
