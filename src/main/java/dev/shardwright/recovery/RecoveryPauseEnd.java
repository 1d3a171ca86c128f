package dev.shardwright.recovery;

import dev.shardwright.cluster.ClusterBackups;
import dev.shardwright.connection.ClusterEndpoint;
import dev.shardwright.connection.ConnectionPool;
import dev.shardwright.connection.LinkState;
import dev.shardwright.connection.TargetClusters;
import dev.shardwright.elasticsearch.target.Target;
import dev.shardwright.workflow.WaitingException;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.util.Optional;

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
    public Optional<String> end(String cluster, Target target) {
        try {
            RecoveryPause.end(clusters.at(() -> new LinkState.Usable(new ClusterEndpoint(cluster, target)), () -> {}));
            return Optional.empty();
        } catch (WaitingException e) {
            return Optional.of(e.getMessage());
        }
    }
}
