package dev.shardwright.snapshot.restore;

import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.snapshot.restore.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.steps.Marks;
import java.util.Map;

/**
 * Removes what earlier Restores for spec.restoreFrom have left. Their marks have the UUIDs of these indices, and the cluster
 * has served no client.
 */
record FailedRecoveries(TargetCluster cluster, Restore restore) {
    /** They stay if the snapshot that replaces them is gone. */
    void remove(SnapshotLocation place) {
        if (cluster.require(api -> api.snapshot(place.repository(), place.snapshot()))
                .isEmpty()) {
            return;
        }
        String prefix = Restore.recoveryPrefix(restore.getSpec().clusterRef().name());
        RestoreMark.each(new Marks(cluster).all(), prefix).forEach(mark -> {
            // The preflight check waits for a mark that cannot be read.
            RestoreRecord record =
                    mark.content().known().map(RestoreMark::record).orElse(null);
            if (record != null) {
                Map<String, RestoreRecord.RestoredIndex> made = Copies.of(record.made());
                CopyRemoval.delete(cluster, made.keySet(), index -> made.get(index.name())
                        .is()
                        .isOf(index));
                record.tuning().ifPresent(tuning -> tuning.undo(cluster));
            }
        });
    }
}
