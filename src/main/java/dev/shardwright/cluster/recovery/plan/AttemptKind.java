package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.StandbyStatus;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.base.kubernetes.Labels;

/** Into what an attempt of spec.restoreFrom restores. A standby is a recovery that has not ended. */
public enum AttemptKind {
    /** A new cluster, which then serves clients. */
    NEW_CLUSTER,
    /** A standby, which goes on following. */
    REFRESH,
    /** A standby, which then serves clients. */
    PROMOTION;

    /** The kind of a Restore that an ElasticCluster has created. */
    public static AttemptKind of(Restore attempt) {
        return Labels.annotation(attempt, Restore.STANDBY)
                .map(stage -> stage.equals(StandbyStatus.Stage.Following.name()) ? REFRESH : PROMOTION)
                .orElse(NEW_CLUSTER);
    }

    static boolean isRefresh(Restore attempt) {
        return of(attempt) == REFRESH;
    }
}
