package dev.shardwright.snapshot.recovery;

import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.base.connection.ClusterEndpoint;
import dev.shardwright.base.connection.ConnectionPool;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.target.Target;
import dev.shardwright.cluster.recovery.ClusterBackups;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Collection;
import java.util.Map;

/** Lets the reconcile of a cluster, which has no connections of workflows, end the {@link RecoveryPause}. */
@Singleton
public final class RecoveryPauseEnd implements ClusterBackups.PauseEnd {
    private final TargetClusters clusters;

    @Inject
    public RecoveryPauseEnd(ConnectionPool connections) {
        this(connections.clusters());
    }

    public RecoveryPauseEnd(TargetClusters clusters) {
        this.clusters = clusters;
    }

    @Override
    public Map<Paused, String> end(String cluster, Target target, Collection<Paused> parts) {
        return RecoveryPause.end(clusters.at(new ClusterEndpoint(cluster, target)), parts);
    }
}
