package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.simulation.backups.BackupNamespace;
import dev.shardwright.snapshot.restore.controller.Purpose;

/** Runs Restores beside the other kinds. */
public record RestoreTurns(BackupNamespace namespace) {
    public void run(Restore restore) {
        RestoreReferences references = new RestoreReferences(namespace.kubernetes);
        namespace.<Restore, RestoreStatus>run(
                restore,
                run -> restore.isMarkedForDeletion()
                        ? new RestoreDeletion(
                                Purpose.workflow(run, references, namespace.clusters), (deleted, what) -> {
                                    throw new AssertionError(what);
                                })
                        : Purpose.workflow(run, references, namespace.clusters));
    }
}
