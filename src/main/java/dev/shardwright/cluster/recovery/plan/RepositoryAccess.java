package dev.shardwright.cluster.recovery.plan;

import dev.shardwright.api.snapshot.SnapshotRepositorySpec;
import dev.shardwright.base.connection.directory.RecoveryState;

/** What a cluster may do with a repository. */
public enum RepositoryAccess {
    /**
     * Until the data is back, each repository is registered read-only, whoever else writes there. It does not become ready,
     * because the restore can bring back the cluster's copy of a doubt, which its check must see.
     */
    RECOVERY_ONLY,
    READ_ONLY,
    /** The cluster writes if no other cluster does, or as the successor of that one. */
    WRITER;

    public static RepositoryAccess of(SnapshotRepositorySpec spec, RecoveryState recovery) {
        if (recovery.isOpen()) {
            return RECOVERY_ONLY;
        }
        return spec.readOnly() ? READ_ONLY : WRITER;
    }
}
