package dev.shardwright.snapshot.restore;

import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.preflight.PreflightCheck;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * What the three workflows of a Restore have in common. Before anything is changed in Elasticsearch, the status has a
 * record of what is restored and what must be set back. Each step ends by writing the next one into the status, so
 * after a wait or a restart, a workflow runs from the top and skips what is done.
 */
public abstract class RestoreWorkflow implements Workflow<RestoreStatus> {
    protected final RestoreRun at;

    protected RestoreWorkflow(RestoreRun at) {
        this.at = at;
    }

    /** The request that starts the restore. */
    public abstract NewRestore request(RestoreRecord record);

    /** Takes the temporary changes back, also after a failure or a deletion of the Restore. */
    public abstract void setBack(RestoreRecord record, boolean hasSucceeded);

    /** What stays in the cluster without {@link #setBack}; empty if nothing does. */
    public Optional<String> unfinished(RestoreRecord record) {
        return record.hasNothingToUndo() ? Optional.empty() : Optional.of(record.changed());
    }

    /**
     * Checks the Restore and writes its record, unless it has started. Returns false if it has ended.
     *
     * @param plan checks whether the chosen snapshot can be restored, and plans the record
     */
    protected final boolean check(Supplier<PreflightCheck.Result> plan) {
        if (at.isNew()) {
            new RestorePreparation(at, this::request).check(plan);
        }
        if (at.restore().runs()) {
            at.run().annotate(Origin.annotation(at.restore()));
        }
        return at.restore().runs();
    }

    /** Does the work unless the status is past this step. A failure goes on with the step PuttingBack. */
    protected final void until(Step step, Consumer<RestoreRecord> work) {
        if (at.restore().runs()
                && (at.status().step() == null || at.status().step().compareTo(step) <= 0)) {
            try {
                work.accept(at.record());
            } catch (FailedException e) {
                at.run().write(at.report().failing(e.reason(), e.explanation()));
            }
        }
    }

    /** Sets the temporary changes back, and returns the record with the warnings that this has added. */
    protected final RestoreRecord setBack() {
        RestoreRecord record = at.record();
        setBack(record, !at.report().hasFailed());
        for (Message late : at.record().coverage().explainedWarnings()) {
            record = record.withWarning(late);
        }
        return record;
    }

    /** Writes the result into the mark, and then into the status. */
    protected final void end(RestoreStatus result) {
        at.mark(RestoreMark.ended(at.spec(), result));
        at.run().write(result);
    }

    @Override
    public RestoreStatus waiting(WaitingException why) {
        return at.report(Optional.empty()).waiting(why.reason(), why.explanation());
    }

    /** This workflow, or the remaining work if the Restore has finished. */
    public Workflow<RestoreStatus> forItsStatus() {
        return at.restore().hasFinished() ? new RestoreHistory(at).finished() : this;
    }
}
