package dev.shardwright.server.contract;

import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.fakes.FakeElasticsearch;
import dev.shardwright.fakes.FakeIndex;
import java.util.List;
import java.util.Map;

final class FakeNode extends Node {
    private final FakeElasticsearch cluster = new FakeElasticsearch();

    FakeNode(String version) {
        cluster.version = version;
    }

    @Override
    DataApi api() {
        return cluster;
    }

    @Override
    void create(String name, int shards) {
        FakeIndex index =
                cluster.add(new FakeIndex(name, cluster.newId(), shards, Map.of("index.number_of_replicas", "0")));
        List.of("0", "1", "2").forEach(id -> index.write(id, id));
    }

    @Override
    void awaitSnapshots(String repository) {
        cluster.clock.advance(cluster.snapshotDuration);
    }

    @Override
    void awaitShards(String index) {
        // Each call advances one shard by one of its two states.
        for (int step = 0; step < 2 * cluster.indices.get(index).shards.size(); step++) {
            cluster.copyShards();
        }
    }
}
