package dev.shardwright.base.elasticsearch.cluster;

import java.util.Map;
import java.util.Optional;

/**
 * The settings of an index that decide which nodes can have its shards.
 *
 * @param replicas       index.number_of_replicas
 * @param autoExpands    whether the number of replicas follows the number of nodes (index.auto_expand_replicas)
 * @param createdVersion version that created it, as Elasticsearch numbers it (7170299); empty if not reported
 * @param allocation     its settings below index.routing.allocation., without that prefix: {@code require.box} and so
 *     on
 * @param mounted        whether it is a searchable snapshot, whose data is in a repository (index.store.type)
 */
public record IndexInfo(
        String name,
        int replicas,
        boolean autoExpands,
        Optional<Integer> createdVersion,
        Map<String, String> allocation,
        boolean mounted) {
    public IndexInfo {
        allocation = Map.copyOf(allocation);
    }

    public IndexInfo withReplicas(int number) {
        return new IndexInfo(name, number, autoExpands, createdVersion, allocation, mounted);
    }
}
