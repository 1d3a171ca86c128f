package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.workflow.StoppedException;
import dev.shardwright.fakes.SimulatedOperator;
import dev.shardwright.fakes.SimulatedResource;
import dev.shardwright.simulation.backups.RecoveryNamespace;
import dev.shardwright.snapshot.restore.controller.Purpose;

/** A Restore that a cluster has created for spec.restoreFrom. */
public final class RecoveryAttempt extends SimulatedResource<Restore, RestoreStatus> {
    private final RecoveryNamespace namespace;
    private boolean cleansUp;

    public RecoveryAttempt(RecoveryNamespace namespace, SimulatedOperator operator, Restore restore) {
        super(operator, restore);
        this.namespace = namespace;
    }

    /** Runs its workflow, and all other events while that waits. Returns whether the resource is gone. */
    public boolean reconcile(TargetClusters clusters) {
        RestoreReferences references = new RestoreReferences(namespace.kubernetes);
        cleansUp = resource.isMarkedForDeletion();
        boolean hasFinished = run(run -> cleansUp
                ? new RestoreDeletion(Purpose.workflow(run, references, clusters), (deleted, what) -> {
                    throw new AssertionError(what);
                })
                : Purpose.workflow(run, references, clusters));
        return hasFinished && cleansUp;
    }

    @Override
    public void check() {
        super.check();
        if (cleansUp != resource.isMarkedForDeletion()) {
            throw new StoppedException();
        }
    }

    @Override
    protected void afterWrite(Restore before) {
        namespace.wakeCluster();
    }
}
