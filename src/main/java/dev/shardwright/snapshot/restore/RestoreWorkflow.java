package dev.shardwright.snapshot.restore;

import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.base.connection.TargetClusters;
import dev.shardwright.base.elasticsearch.answer.ErrorOrigin;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.kubernetes.Origin;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.base.workflow.Workflow;
import dev.shardwright.base.workflow.WorkflowRun;
import dev.shardwright.snapshot.restore.plan.MismatchFile;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory;
import dev.shardwright.snapshot.restore.plan.RestoreUse;
import dev.shardwright.snapshot.restore.plan.preflight.Comparison;
import dev.shardwright.snapshot.restore.plan.preflight.RestoreSelection;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.record.TemporarySettings;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.steps.OwnObjects;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The steps of a restore, from top to bottom. Before anything is changed in Elasticsearch, the status contains a record
 * of what is restored and what must be set back. After a restart, the workflow continues with the step in the status.
 */
final class RestoreWorkflow implements Workflow<RestoreStatus> {
    private final WorkflowRun<Restore, RestoreStatus> run;
    private final RestoreReferences references;
    private final TargetClusters clusters;
    private final OwnObjects objects;
    private Optional<Instant> nodeMissingSince = Optional.empty();
    private final Set<ErrorOrigin> recordedErrors = EnumSet.noneOf(ErrorOrigin.class);

    RestoreWorkflow(
            WorkflowRun<Restore, RestoreStatus> run,
            RestoreReferences references,
            TargetClusters clusters,
            OwnObjects objects) {
        this.run = run;
        this.references = references;
        this.clusters = clusters;
        this.objects = objects;
    }

    @Override
    public void run() {
        if (status().startedAt() == null && status().finishedAt() == null) {
            new RestorePreparation(run, references, clusters).check();
        } else if (status().finishedAt() == null && isBefore(Step.PuttingBack)) {
            RestorePolicy.of(run.resource()).resume(at(record()), record());
        }
        if (status().finishedAt() == null) {
            restore(record());
        }
    }

    private void restore(RestoreRecord recorded) {
        RestoreRecord record = recorded;
        run.annotate(Origin.annotation(run.resource()));
        try {
            if (isBefore(Step.PuttingBack)) {
                at(record).policy().requireOwnData(at(record));
            }
            if (isBefore(Step.Restoring)) {
                record = start(record);
            }
            if (isBefore(Step.Verifying)) {
                record = waitForShards(disableLifecycles(record));
            }
            if (isBefore(Step.PuttingBack)) {
                record = verify(record);
            }
        } catch (FailedException e) {
            run.write(report(record).failing(e.reason(), e.explanation()));
            record = record();
        }
        if (!report(record).hasFailed()) {
            replaceExistingIndices(record);
        }
        at(record).policy().finish(at(record), record, !report(record).hasFailed());
        for (Message late : record().coverage().explainedWarnings()) {
            record = record.withWarning(late);
        }
        RestoreStatus ended = report(record).ended(record, at(record).counts());
        new RestoreMarkWriter(at(record).cluster())
                .write(run.resource(), RestoreMark.ended(spec(), ended).forNextAttempt(run.resource(), record));
        run.write(ended);
    }

    /**
     * Starts the restore in Elasticsearch if it has not started yet. The settings of the indices are recorded before
     * they are changed.
     */
    private RestoreRecord start(RestoreRecord record) {
        RestoreStarter starter = new RestoreStarter(at(record), record);
        RestoreRecord found = starter.start();
        RestoreRecord started = starter.leaveOutAliases(record.made() == null ? withExcuses(found, record) : record);
        run.write(report(record).restoring(started));
        if (record.made() == null) {
            RestoreLog.overwritten(started);
        }
        return started;
    }

    /**
     * Excuses from the comparison the members of data streams that were found only after the start, because they may
     * not be in the counts.
     */
    private RestoreRecord withExcuses(RestoreRecord started, RestoreRecord planned) {
        Set<String> added = new TreeSet<>(started.targets().keySet());
        added.removeAll(planned.targets().keySet());
        Map<String, String> excused = new TreeMap<>(started.coverage().excused());
        if (!started.coverage().carried().isEmpty()) {
            added.forEach(index -> excused.put(index, RestoreSelection.NOT_LISTED));
        } else if (!added.isEmpty() && spec().compareWith() == null) {
            at(started).counts().ifPresent(counts -> added.stream()
                    .filter(index -> !counts.indices().containsKey(index))
                    .forEach(index -> excused.put(index, RestoreSelection.NOT_LISTED)));
        }
        return started.with(started.coverage().toBuilder().excused(excused).build());
    }

    private RestoreRecord disableLifecycles(RestoreRecord record) {
        RestoreRecord next = RestoredStreams.disableLifecycles(at(record).cluster(), record);
        if (RestoreUse.isOfUser(run.resource()) && record.replacement().isEmpty()) {
            new RestoredLifecycles(at(record), next).holdAges();
        }
        return next.equals(record) ? record : at(record).save(next);
    }

    private RestoreRecord waitForShards(RestoreRecord recorded) {
        RestoreRecord record = recorded;
        RestoreRun at = at(record);
        if (record.made() == null) {
            throw new FailedException(
                    RestoreReason.RestoreFailed,
                    "status.record does not contain the restored indices: check them yourself");
        }
        // A restore of the global state has replaced all marks.
        Copies.of(record.marks()).forEach((name, text) -> {
            if (!name.equals(RestoreMark.name(run.resource()))) {
                new Marks(at.cluster()).write(name, text);
            }
        });
        new RestoreMarkWriter(at.cluster()).write(run.resource(), RestoreMark.running(status(), record));
        RestoreProgress progress;
        do {
            record = at.policy().adjust(at, record);
            progress = copy(record);
        } while (!progress.isDone());
        record = withoutDeleted(at.policy().copied(at, record, progress), progress);
        run.write(report(record).verifying(progress, record));
        return record;
    }

    /**
     * Takes the system indices that no longer exist out of the record, with a warning. A feature can delete its own
     * indices at any time, for example those that it has replaced.
     */
    private static RestoreRecord withoutDeleted(RestoreRecord record, RestoreProgress progress) {
        List<String> deleted = progress.deletedSystemIndices(record);
        if (deleted.isEmpty()) {
            return record;
        }
        List<String> system = new ArrayList<>(record.coverage().system());
        system.removeAll(deleted);
        List<String> warnings = new ArrayList<>(record.coverage().warnings());
        warnings.add("Its feature has deleted " + ShortList.of(deleted, 3) + " during the restore");
        return record.with(
                record.coverage().toBuilder().system(system).warnings(warnings).build());
    }

    /** Waits until all shards are restored, or the policy has something to do. */
    private RestoreProgress copy(RestoreRecord record) {
        RestoreRun at = at(record);
        // The status can be outdated: if the restore has ended, the settings were already set back.
        if (!RestoreProgressReader.shardsOf(at.cluster(), record).isDone()) {
            record.tuning().ifPresent(tuning -> TemporaryChanges.tune(at, tuning));
            // If the cluster refuses them, the restore only takes longer.
            new TemporaryChanges(at.cluster()).apply(record.speedUp(TemporarySettings.of(spec().indexSettings())));
        }
        RestoreProgress progress = progress(record);
        while (!progress.isDone() && !at.policy().mayHelp(progress, record)) {
            if (run.isProgressDue()) {
                run.write(report(record)
                        .copying(
                                RestoreProgressReader.withRecoveries(progress, at.cluster(), record), record.tuning()));
            }
            at.pause();
            progress = progress(record);
        }
        return progress;
    }

    /** Counts the documents and compares them with the expected numbers. */
    private RestoreRecord verify(RestoreRecord record) {
        if (spec().verification() == Verification.None) {
            evidence(record).read();
            run.write(report(record).compared(null));
            return record;
        }
        Comparison comparison = compare(record);
        if (!comparison.agrees() && comparison.reason() == RestoreReason.NotCounted) {
            comparison = compare(record); // A node can have left meanwhile.
        }
        RestoreRecord tolerated = LeftOutData.afterComparison(record, comparison);
        if (!tolerated.equals(record)) {
            return verify(at(record).save(tolerated));
        }
        evidence(record).compared(comparison);
        List<Mismatch> all = comparison.forFile();
        boolean stored = !all.isEmpty() && objects.write(run.resource(), MismatchFile.of(run.resource(), all));
        VerificationResult result = comparison.result(stored ? MismatchFile.name(run.resource()) : null);
        run.write(
                comparison.agrees()
                        ? report(record).compared(result)
                        : report(record).differing(result, comparison.reason(), comparison.describe()));
        return record;
    }

    /** With {@code conflict: Replace}, puts the counted indices in the place of those that clients use. */
    private void replaceExistingIndices(RestoreRecord record) {
        try {
            at(record).policy().swap(at(record), record).ifPresent(IndexSwap::replace);
        } catch (FailedException e) {
            run.write(report(record).failing(e.reason(), e.explanation()));
        }
    }

    private Comparison compare(RestoreRecord record) {
        RestoreProgress progress = progress(record);
        if (!progress.isDone()) {
            throw new WaitingException(
                    RestoreReason.ShardsMissing,
                    progress.allocationProblem().orElse("a primary shard is not started yet"));
        }
        return new RestoreVerifier(at(record), clusters, record).compare(progress);
    }

    /**
     * Reads the progress. The restore has failed if an index was deleted, or if Elasticsearch no longer tries to
     * restore a shard.
     */
    private RestoreProgress progress(RestoreRecord record) {
        RestoreProgress progress = RestoreProgressReader.shardsOf(at(record).cluster(), record);
        // The errors of dispensable data become evidence when it is left out.
        Optional<RestoreProgress.ShardError> error =
                progress.only(index -> !record.dispensable().containsKey(index)).error();
        if (error.isPresent() && !recordedErrors.contains(error.get().origin())) {
            // No test copy can read a system index, and so end the doubt about one that has only waited.
            Set<String> suspects = new TreeSet<>(progress.unfinished());
            record.coverage().system().stream()
                    .filter(progress.copying()::contains)
                    .forEach(suspects::remove);
            evidence(record)
                    .unreadable(error.get().origin(), suspects, error.get().text());
            recordedErrors.add(error.get().origin());
        }
        nodeMissingSince =
                progress.needsMissingNode() ? Optional.of(nodeMissingSince.orElse(run.now())) : Optional.empty();
        Optional<Message> failure = at(record)
                .policy()
                .failure(
                        at(record).commands(),
                        progress,
                        record,
                        Duration.between(nodeMissingSince.orElse(run.now()), run.now()));
        if (failure.isPresent()) {
            throw new FailedException(RestoreReason.RestoreFailed, failure.get());
        }
        return progress;
    }

    @Override
    public RestoreStatus waiting(WaitingException why) {
        return new RestoreStatusFactory(run.resource(), run.now()).waiting(why.reason(), why.explanation());
    }

    private RestoreRecord record() {
        return RestoreRecord.of(status())
                .orElseThrow(() -> new WaitingException(
                        RestoreReason.RecordMissing,
                        "status.record cannot be read, so the operator cannot set the index settings back. On the"
                                + " restored indices, correct the settings of spec.indexSettings (by default"
                                + " number_of_replicas and refresh_interval). Open indices that should be overwritten"
                                + " and are closed. Then delete this Restore"));
    }

    private boolean isBefore(Step step) {
        return status().step() == null || status().step().compareTo(step) < 0;
    }

    private RestoreRun at(RestoreRecord record) {
        return RestoreRun.of(run, references, clusters, record.place());
    }

    private RestoreStatusFactory report(RestoreRecord record) {
        return at(record).report();
    }

    private RestoreEvidence evidence(RestoreRecord record) {
        return new RestoreEvidence(at(record), record);
    }

    private RestoreSpec spec() {
        return run.resource().getSpec();
    }

    private RestoreStatus status() {
        return Optional.ofNullable(run.resource().getStatus()).orElseGet(RestoreStatus::none);
    }
}
