package dev.shardwright.cli.takeover.client;

import dev.shardwright.base.elasticsearch.cluster.ClusterHealth;
import dev.shardwright.base.elasticsearch.cluster.ClusterView;
import dev.shardwright.base.elasticsearch.cluster.ShardCopy;
import dev.shardwright.base.elasticsearch.cluster.Shutdowns;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The state of a cluster.
 *
 * @param held the persistent and transient settings
 * @param partialResultsToTurnOff the settings with which no search is partial, and their values
 * @param hasDesiredNodes whether an orchestrator has stored which nodes the cluster should have
 */
public record ClusterFacts(
        ClusterView view,
        List<ShardCopy> shards,
        ClusterHealth.Status health,
        Shutdowns shutdowns,
        HeldSettings held,
        Map<String, String> partialResultsToTurnOff,
        boolean hasDesiredNodes) {

    /** The cluster settings that are in force. */
    public Map<String, String> settings() {
        Map<String, String> all = new TreeMap<>(held.persistent());
        all.putAll(held.temporary());
        return all;
    }

    public Optional<ClusterView.Member> member(String name) {
        return view.nodes().stream().filter(node -> node.name().equals(name)).findFirst();
    }

    public List<Shutdowns.Entry> registrations() {
        return shutdowns instanceof Shutdowns.Registered(var entries) ? entries : List.of();
    }

    /** The indices that have a shard whose only active copy is on this node. */
    public Set<String> onlyCopiesOn(String node) {
        Map<Boolean, Set<Map.Entry<String, Integer>>> active = shards.stream()
                .filter(ShardCopy::isActive)
                .collect(Collectors.partitioningBy(
                        copy -> copy.node().equals(Optional.of(node)),
                        Collectors.mapping(copy -> Map.entry(copy.index(), copy.shard()), Collectors.toSet())));
        return active.get(true).stream()
                .filter(shard -> !active.get(false).contains(shard))
                .map(Map.Entry::getKey)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
