package dev.shardwright.e2e.modules;

import java.util.Map;
import org.elasticsearch.Version;
import org.elasticsearch.action.ActionListener;
import org.elasticsearch.action.ActionType;
import org.elasticsearch.action.index.IndexRequest;
import org.elasticsearch.action.support.WriteRequest.RefreshPolicy;
import org.elasticsearch.client.internal.Client;
import org.elasticsearch.client.internal.OriginSettingClient;
import org.elasticsearch.cluster.ClusterState;
import org.elasticsearch.common.settings.Settings;
import org.elasticsearch.indices.SystemIndexDescriptor;
import org.elasticsearch.injection.guice.Inject;

/** A net-new system index: no request of a user can name it, and wildcards leave it out. This action fills it. */
public final class GeoipIndex extends MapAction {
    static final ActionType<MapResponse> FILL = MapAction.type("cluster:admin/test/geoip/fill");

    /** The security module runs requests of this origin as an internal user. */
    static final String ORIGIN = "ingest";

    private static final String NAME = ".geoip_databases";

    private final Client client;

    @Inject
    public GeoipIndex(Services node, Client client) {
        super(FILL, node);
        this.client = new OriginSettingClient(client, ORIGIN);
    }

    static SystemIndexDescriptor descriptor() {
        SystemIndexDescriptor.Builder index = SystemIndexDescriptor.builder()
                .setIndexPattern(NAME + "*")
                .setPrimaryIndex(NAME)
                .setDescription("GeoIP databases")
                .setOrigin(ORIGIN)
                .setNetNew()
                .setSettings(Settings.builder()
                        .put("index.number_of_shards", 1)
                        .put("index.auto_expand_replicas", "0-1")
                        .build())
                .setMappings("""
                        {"_doc": {"_meta": {"version": "%s", "managed_index_mappings_version": 1},
                                  "dynamic": "strict", "properties": {"name": {"type": "keyword"}}}}
                        """.formatted(Version.CURRENT));
        Calls.invokeIfPresent(index, "setVersionMetaKey", "version");
        return index.build();
    }

    @Override
    protected void masterOperation(MapRequest request, ClusterState state, ActionListener<MapResponse> answer) {
        IndexRequest database = new IndexRequest(NAME).id("city").source(Map.of("name", "GeoLite2-City.mmdb"));
        client.index(database.setRefreshPolicy(RefreshPolicy.IMMEDIATE), acknowledging(answer));
    }
}
