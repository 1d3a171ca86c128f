package dev.shardwright.snapshot.backup;

import dev.shardwright.base.connection.TargetCluster;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.cluster.handover.Handovers;
import dev.shardwright.snapshot.verification.SnapshotNotes;
import jakarta.inject.Singleton;

/** Writes the {@link SnapshotNotes} for the last backup of a handover, before the cluster refuses that. */
@Singleton
public final class LastBackupNotes implements Handovers.BackupNotes {
    @Override
    public void store(TargetCluster cluster) {
        SnapshotNotes.of(
                        cluster.require(DataApi::listIndices).readable(),
                        cluster.ask(DataApi::features).license())
                .mark(cluster);
    }
}
