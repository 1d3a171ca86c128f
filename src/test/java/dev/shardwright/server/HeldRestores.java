package dev.shardwright.server;

/**
 * Keeps restores running until the test releases them, however slow the machine is. Elasticsearch accepts a restore and
 * creates its indices, but their primary shards wait as they do behind other recoveries. New indices wait, too.
 */
public final class HeldRestores {
    private static final String LIMIT =
            "{\"persistent\": {\"cluster.routing.allocation.node_initial_primaries_recoveries\": %s}}";

    private final ElasticRequests api;

    private HeldRestores(ElasticRequests api) {
        this.api = api;
    }

    /** Holds the restores that start from now on. */
    public static HeldRestores in(ElasticRequests api) {
        api.send("PUT", "/_cluster/settings", LIMIT.formatted("0"));
        return new HeldRestores(api);
    }

    public void release() {
        api.send("PUT", "/_cluster/settings", LIMIT.formatted("null"));
    }
}
