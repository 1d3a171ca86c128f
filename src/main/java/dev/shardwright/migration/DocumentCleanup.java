package dev.shardwright.migration;

import dev.shardwright.api.snapshot.BackupEventReason;
import dev.shardwright.api.snapshot.Migration;
import dev.shardwright.api.snapshot.MigrationStatus;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;

/**
 * Removes the Job, the logins and the control index of a Migration that has finished. This comes after its result is in
 * the status, so that a cluster that does not answer cannot delay that.
 *
 * @param finished the other work for a Migration that has finished
 */
record DocumentCleanup(MigrationContext context, Workflow<MigrationStatus> finished)
        implements Workflow<MigrationStatus> {

    /** The whole work for a Migration that has finished. */
    static DocumentCleanup afterEnd(MigrationContext context) {
        return new DocumentCleanup(
                context, context.earlier().finished(context.cutover().successMark()));
    }

    static boolean isDue(Migration migration) {
        return migration.getStatus() != null && migration.getStatus().controlIndex() != null;
    }

    @Override
    public void run() {
        if (isDue(context.migration())) {
            context.documents().removeWorkers();
        }
        finished.run();
        if (isDue(context.migration())) {
            context.documents().removeControlIndex();
            context.write(context.status().toBuilder().controlIndex(null).build());
        }
    }

    @Override
    public MigrationStatus waiting(WaitingException why) {
        return finished.waiting(why);
    }

    /** A deletion does not wait for the target. Kubernetes removes the Job and the logins with their owner. */
    static void beforeDeletion(MigrationContext context) {
        if (!isDue(context.migration())) {
            return;
        }
        try {
            context.documents().removeControlIndex();
        } catch (WaitingException e) {
            context.references()
                    .warn(
                            context.migration(),
                            BackupEventReason.LeftBehind,
                            "the target may still have the index "
                                    + context.status().controlIndex() + ", which is not needed any more: delete it");
        }
    }
}
