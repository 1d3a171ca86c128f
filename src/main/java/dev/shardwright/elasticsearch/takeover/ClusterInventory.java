package dev.shardwright.elasticsearch.takeover;

import dev.shardwright.elasticsearch.cluster.IndexInfo;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a cluster consists of.
 *
 * @param versions the version of each node that has answered, by its name
 * @param plugins the plugins of all nodes
 * @param transientSettings their names
 */
public record ClusterInventory(
        Map<String, String> versions, Set<String> plugins, List<IndexInfo> indices, Set<String> transientSettings) {}
