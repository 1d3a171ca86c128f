package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.ReplacedIndex;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.cluster.RecoveryRate;
import dev.shardwright.base.elasticsearch.settings.HeldSettings;
import dev.shardwright.base.elasticsearch.settings.Holder;
import dev.shardwright.base.elasticsearch.settings.PartialResults;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory;
import dev.shardwright.snapshot.restore.plan.record.ClusterTuning;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * Sets index settings back if a Restore is deleted before it has finished. The finalizer is kept until then. Restored
 * indices are kept, except {@link TestCopies}.
 */
final class RestoreDeletion implements Workflow<RestoreStatus> {
    private final WorkflowRun<Restore, RestoreStatus> run;
    private final RestoreReferences references;
    private final TargetClusters clusters;
    private final BiConsumer<Restore, String> leftBehind;

    /**
     * Creates the workflow for a Restore that is being deleted.
     *
     * @param leftBehind called with a message about changes that remain in the cluster
     */
    RestoreDeletion(
            WorkflowRun<Restore, RestoreStatus> run,
            RestoreReferences references,
            TargetClusters clusters,
            BiConsumer<Restore, String> leftBehind) {
        this.run = run;
        this.references = references;
        this.clusters = clusters;
        this.leftBehind = leftBehind;
    }

    @Override
    public void run() {
        Restore restore = run.resource();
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
        RestoreRun at = RestoreRun.of(run, references, clusters, record.get().place());
        at.policy().unfinished(record.get()).ifPresent(changes -> {
            if (Labels.isTrue(restore, Labels.FORCE_DELETE) || references.isClusterGone(restore, at.place())) {
                leftBehind.accept(restore, changes);
                reportHolds(at, record.get());
            } else {
                at.policy().finish(at, record.get(), false);
                List<ReplacedIndex> replaced = run.resource().getStatus().replaced();
                if (!replaced.isEmpty()) {
                    leftBehind.accept(restore, at.commands().describe(replaced).text());
                }
                RestoreStatus.Lifecycles left = run.resource().getStatus().lifecycles();
                if (left != null) {
                    leftBehind.accept(
                            restore, left.message() + (left.resume() == null ? "" : ". To resume: " + left.resume()));
                }
            }
        });
    }

    /** An ElasticCluster releases the holds of a deleted Restore. In an external cluster, only a user can. */
    private void reportHolds(RestoreRun at, RestoreRecord record) {
        if (!at.isExternal()) {
            return;
        }
        if (record.replacement().isPresent()) {
            leftBehind.accept(
                    at.restore(),
                    HeldSettings.adviceToRelease(Holder.ofSwap(at.restore(), true), PartialResults.SETTINGS));
        }
        if (record.tuning().filter(ClusterTuning::changesRate).isPresent()) {
            leftBehind.accept(
                    at.restore(),
                    HeldSettings.adviceToRelease(Holder.ofRate(at.restore(), true), List.of(RecoveryRate.SETTING)));
        }
    }

    @Override
    public RestoreStatus waiting(WaitingException why) {
        return new RestoreStatusFactory(run.resource(), run.now()).leaving(why.explanation());
    }
}
