package dev.shardwright.snapshot.schedule;

import dev.shardwright.connection.ClusterEndpoint;
import dev.shardwright.connection.LinkState;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.connection.TargetClusters;
import dev.shardwright.elasticsearch.data.DataApi;
import dev.shardwright.elasticsearch.target.Authentication;
import dev.shardwright.elasticsearch.target.BaseUrl;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.elasticsearch.target.Trust;

/** The cluster of a schedule in tests. */
final class ScheduleClusters {
    static final LinkState FOUND = new LinkState.Usable(new ClusterEndpoint(
            "default/es",
            Target.outside(BaseUrl.of("https://es:9200"), new Authentication.None(), new Trust.Public())));

    private ScheduleClusters() {}

    static TargetCluster cluster(DataApi api) {
        return new TargetClusters(endpoint -> api).at(() -> FOUND, () -> {});
    }
}
