package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.ReplacedIndex;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.LinkState;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Sets index settings back if a Restore is deleted before it has finished. The finalizer is kept until then. Restored
 * indices are kept, except {@link TestCopies}.
 *
 * @param leftBehind called with a message about changes that remain in the cluster
 */
public record RestoreDeletion(RestoreWorkflow workflow, BiConsumer<Restore, String> leftBehind)
        implements Workflow<RestoreStatus> {
    @Override
    public void run() {
        RestoreRun at = workflow.at;
        Restore restore = at.restore();
        if (!restore.runs()) {
            return;
        }
        Optional<RestoreRecord> record = RestoreRecord.of(restore.getStatus());
        if (record.isEmpty()) {
            leftBehind.accept(
                    restore,
                    "status.record cannot be read. The restored indices may still have temporary"
                            + " settings, and indices that should be overwritten may be closed");
            return;
        }
        workflow.unfinished(record.get()).ifPresent(changes -> {
            if (Labels.isTrue(restore, Labels.FORCE_DELETE) || isClusterGone(at)) {
                leftBehind.accept(restore, changes);
                // An ElasticCluster releases the hold of a swap. In an external cluster, only a user can.
                if (at.isExternal() && record.get().replacement().isPresent()) {
                    leftBehind.accept(restore, HeldSettings.adviceToRelease(Holder.ofSwap(restore, true)));
                }
            } else {
                workflow.setBack(record.get(), false);
                List<ReplacedIndex> replaced = at.status().replaced();
                if (!replaced.isEmpty()) {
                    leftBehind.accept(restore, at.commands().describe(replaced).text());
                }
                RestoreStatus.Lifecycles left = at.status().lifecycles();
                if (left != null) {
                    leftBehind.accept(
                            restore, left.message() + (left.resume() == null ? "" : ". To resume: " + left.resume()));
                }
            }
        });
    }

    /** Whether the cluster was deleted. A cluster that does not answer is not deleted. */
    private static boolean isClusterGone(RestoreRun at) {
        return at.link(at.place()) instanceof LinkState.Unusable
                && at.references().kubernetes().isClusterDeleted(at.restore(), at.place());
    }

    @Override
    public RestoreStatus waiting(WaitingException why) {
        return workflow.at.report(Optional.empty()).leaving(why.explanation());
    }
}
