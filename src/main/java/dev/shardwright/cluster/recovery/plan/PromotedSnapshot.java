package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.ElasticCluster;
import dev.shardwright.api.ElasticClusterSpecBuilder;
import dev.shardwright.api.RecoveryStatus;
import dev.shardwright.api.RestoreFrom;
import dev.shardwright.api.StandbyStatus;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.cluster.plan.bootstrap.AwaitedData;
import java.util.Optional;

/**
 * The snapshot that a user has named for the promotion of a standby. It counts as spec.restoreFrom.snapshot until the cluster
 * serves, and never for a later recovery. It has no side effects.
 */
public final class PromotedSnapshot {
    private PromotedSnapshot() {}

    /** The name in the annotation, if that is for this cluster, and the cluster is a standby that serves no client yet. */
    static Optional<String> of(ElasticCluster cluster) {
        boolean isStandby = AwaitedData.recorded(cluster)
                .map(RecoveryStatus::standby)
                .filter(standby -> standby.stage() != StandbyStatus.Stage.Promoted)
                .isPresent();
        if (!isStandby) {
            return Optional.empty();
        }
        String prefix = cluster.getStatus().clusterUUID() + "/";
        return Labels.annotation(cluster, StandbyStatus.PROMOTE_SNAPSHOT)
                .filter(request -> request.startsWith(prefix))
                .map(request -> request.substring(prefix.length()));
    }

    /** Whether a user has changed the annotation, which alone causes no reconcile. */
    public static boolean hasNewRequest(ElasticCluster after, ElasticCluster before) {
        return !Labels.annotation(after, StandbyStatus.PROMOTE_SNAPSHOT)
                .equals(Labels.annotation(before, StandbyStatus.PROMOTE_SNAPSHOT));
    }

    /** The cluster with that name in its spec. */
    public static ElasticCluster addTo(ElasticCluster cluster) {
        RestoreFrom from = cluster.getSpec().restoreFrom();
        Optional<String> name = of(cluster);
        if (from == null || name.isEmpty()) {
            return cluster;
        }
        return cluster.withSpec(ElasticClusterSpecBuilder.builder(cluster.getSpec())
                .restoreFrom(new RestoreFrom(
                        from.repositoryRef(),
                        from.schedule(),
                        null,
                        from.since(),
                        name.get(),
                        from.ifNone(),
                        from.includeSecurity(),
                        from.follow()))
                .build());
    }
}
