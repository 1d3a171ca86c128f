package dev.shardwright.snapshot.schedule;

import dev.shardwright.elasticsearch.Authentication;
import dev.shardwright.elasticsearch.BaseUrl;
import dev.shardwright.elasticsearch.DataApi;
import dev.shardwright.elasticsearch.Target;
import dev.shardwright.elasticsearch.Trust;
import dev.shardwright.snapshot.clusters.ClusterEndpoint;
import dev.shardwright.snapshot.clusters.ClusterResolver;
import dev.shardwright.snapshot.clusters.TargetCluster;
import dev.shardwright.snapshot.clusters.TargetClusters;

/** The cluster of a schedule in tests. */
final class ScheduleClusters {
    static final ClusterResolver.Lookup FOUND = new ClusterResolver.Lookup.Found(new ClusterEndpoint(
            "default/es",
            Target.outside(BaseUrl.of("https://es:9200"), new Authentication.None(), new Trust.Public())));

    private ScheduleClusters() {}

    static TargetCluster cluster(DataApi api) {
        return new TargetClusters(endpoint -> api).at(() -> FOUND, () -> {});
    }
}
