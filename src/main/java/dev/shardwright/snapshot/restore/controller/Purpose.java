package dev.shardwright.snapshot.restore.controller;

import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.kubernetes.Labels;
import dev.shardwright.base.kubernetes.Names;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.cluster.recovery.plan.AttemptKind;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.recovery.AttemptRun;
import dev.shardwright.snapshot.recovery.RecoveringRestore;
import dev.shardwright.snapshot.restore.PlainRestore;
import dev.shardwright.snapshot.restore.RestoreReferences;
import dev.shardwright.snapshot.restore.RestoreRun;
import dev.shardwright.snapshot.restore.RestoreWorkflow;
import dev.shardwright.snapshot.restore.TestRestore;
import dev.shardwright.snapshot.restore.plan.RestoreTerms;
import dev.shardwright.snapshot.restore.plan.select.LatestChoiceRule;
import dev.shardwright.snapshot.restore.replacing.ReplacingRestore;

/**
 * What a Restore is for. Only this type asks that, once for each run of a workflow. The present owner decides, so a
 * Restore that has lost its owner deletes nothing.
 */
public sealed interface Purpose {
    /** The restored indices stay: for users, Migrations, and drills of some indices in a cluster of their own. */
    record Plain(RestoreTerms terms) implements Purpose {}

    /** A plain restore whose indices are counted and deleted: for proofs, and drills with scratch indices. */
    record Test(RestoreTerms terms) implements Purpose {}

    /** For users, with {@code conflict: Replace}. */
    record Replacing(RestoreTerms terms) implements Purpose {}

    /** One attempt of spec.restoreFrom, which is isolated in the cluster of a drill. */
    record Recovering(AttemptKind kind, boolean isIsolated) implements Purpose {}

    static Purpose of(Restore restore) {
        boolean isTest = TestCopies.areMadeBy(restore);
        return switch (restore.purpose()) {
            case USER ->
                restore.getSpec().conflict() == RestoreSpec.Conflict.Replace
                        ? new Replacing(ofUser(restore))
                        : new Plain(ofUser(restore));
            case RECOVERY -> new Recovering(AttemptKind.of(restore), Labels.isTrue(restore, Labels.ISOLATED));
            case MIGRATION -> new Plain(ofOperator(true, false, "a Migration has taken it"));
            case DRILL -> {
                String why = "a drill tests the run that a recovery would take, or else the newest good one";
                yield isTest ? new Test(ofOperator(false, true, why)) : new Plain(ofOperator(false, true, why));
            }
            case PROOF -> {
                String why = "the deletion of an index relies on it, and needs a proof";
                yield isTest ? new Test(ofOperator(false, true, why)) : new Plain(ofOperator(false, false, why));
            }
        };
    }

    private static RestoreTerms ofUser(Restore restore) {
        boolean isMarked = restore.getMetadata().getOwnerReferences().stream()
                .noneMatch(owner -> owner.getApiVersion().startsWith(Names.GROUP + "/"));
        boolean isLatest = LatestChoiceRule.WANTED.equals(restore.getSpec().snapshot());
        return new RestoreTerms(
                true,
                false,
                false,
                isMarked,
                false,
                isLatest ? "it is the best match for _latest" : "the spec names it");
    }

    private static RestoreTerms ofOperator(boolean hasNothingToLose, boolean isIsolated, String whyThisSnapshot) {
        return new RestoreTerms(false, hasNothingToLose, isIsolated, false, false, whyThisSnapshot);
    }

    /** The workflow for the Restore of this run. */
    static RestoreWorkflow workflow(
            WorkflowRun<Restore, RestoreStatus> run, RestoreReferences references, TargetClusters clusters) {
        return switch (of(run.resource())) {
            case Plain(var terms) -> new PlainRestore(new RestoreRun(run, references, clusters, terms));
            case Test(var terms) -> new TestRestore(new RestoreRun(run, references, clusters, terms));
            case Replacing(var terms) -> new ReplacingRestore(new RestoreRun(run, references, clusters, terms));
            case Recovering(var kind, var isIsolated) ->
                new RecoveringRestore(new AttemptRun(run, references, clusters, kind, isIsolated));
        };
    }
}
