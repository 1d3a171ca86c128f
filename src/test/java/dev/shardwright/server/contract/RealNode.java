package dev.shardwright.server.contract;

import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.data.HttpData;
import dev.shardwright.cluster.security.realm.OperatorRole;
import dev.shardwright.server.Site;

/** The client has the roles that the operator has for restores and lifecycles. */
final class RealNode extends Node implements AutoCloseable {
    private final Site site;
    private final HttpData api;

    RealNode(Site site) {
        this.site = site;
        this.api = new HttpData(site.operatorLogin(OperatorRole.SNAPSHOTS));
    }

    @Override
    DataApi api() {
        return api;
    }

    @Override
    void create(String index, int shards) {
        site.elastic().send("PUT", "/" + index, """
                {"settings": {"number_of_shards": %d, "number_of_replicas": 0},
                 "mappings": {"properties": {"n": {"type": "long"}}}}""".formatted(shards));
        site.elastic().index(index, 3);
    }

    @Override
    void awaitSnapshots(String repository) {
        site.until("the end of the snapshots", () -> site.elastic()
                .get("/_snapshot/" + repository + "/_status")
                .path("snapshots")
                .isEmpty());
    }

    @Override
    void awaitShards(String index) {
        site.until(
                "the shards of " + index,
                () -> site.elastic().get("/_cluster/state/routing_table/" + index).findParents("primary").stream()
                        .filter(shard -> shard.path("primary").asBoolean())
                        .allMatch(shard -> shard.path("state").asText().equals("STARTED")));
        site.elastic().get("/_cluster/health?wait_for_events=languid");
    }

    @Override
    public void close() {
        api.close();
    }
}
