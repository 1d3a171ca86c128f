package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestorePurpose;
import dev.shardwright.api.snapshot.RestoreSpec;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.api.snapshot.SnapshotReason;
import dev.shardwright.api.snapshot.Verification;
import dev.shardwright.api.snapshot.VerificationResult;
import dev.shardwright.connection.ErrorText;
import dev.shardwright.connection.TargetCluster;
import dev.shardwright.connection.TargetClusters;
import dev.shardwright.elasticsearch.answer.ErrorResponse;
import dev.shardwright.elasticsearch.answer.Outcome;
import dev.shardwright.elasticsearch.cluster.IndexShards;
import dev.shardwright.elasticsearch.cluster.ShardCopy;
import dev.shardwright.kubernetes.Origin;
import dev.shardwright.kubernetes.ShortList;
import dev.shardwright.snapshot.TestCopies;
import dev.shardwright.snapshot.restore.RestoreRecord.SnapshotLocation;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.steps.OwnObjects;
import dev.shardwright.snapshot.steps.Progress;
import dev.shardwright.snapshot.verification.Counts;
import dev.shardwright.workflow.FailedException;
import dev.shardwright.workflow.WaitingException;
import dev.shardwright.workflow.Workflow;
import dev.shardwright.workflow.WorkflowRun;
import java.time.Duration;
import java.time.Instant;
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
    private static final Duration REPLICAS_START = Duration.ofSeconds(3);

    /** A recovery waits this long for a node that may have a complete shard, and then starts again. */
    private static final Duration NODE_RETURNS = Duration.ofMinutes(2);

    private final WorkflowRun<Restore, RestoreStatus> run;
    private final RestoreReferences references;
    private final TargetClusters clusters;
    private final OwnObjects objects;
    private Optional<Instant> nodeMissingSince = Optional.empty();
    private boolean isDamageRecorded;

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
        }
        if (status().finishedAt() == null) {
            restore(record());
        }
    }

    private void restore(RestoreRecord recorded) {
        RestoreRecord record = recorded;
        run.annotate(Origin.annotation(run.resource()));
        try {
            if (isBefore(Step.Restoring)) {
                record = start(record);
            }
            if (isBefore(Step.Verifying)) {
                record = disableLifecycles(record);
                waitForShards(record);
            }
            if (isBefore(Step.PuttingBack)) {
                verify(record);
            }
        } catch (FailedException e) {
            run.write(report(record).failing(e.reason(), e.getMessage()));
        }
        undoChanges(record);
        RestoreStatus ended = report(record).ended(record, counts(record));
        RestoreMark.ended(spec(), ended)
                .forNextAttempt(run.resource(), record)
                .write(run.resource(), cluster(record.place()));
        run.write(ended);
    }

    /**
     * Starts the restore in Elasticsearch if it has not started yet. The settings of the indices are recorded before
     * they are changed.
     */
    private RestoreRecord start(RestoreRecord record) {
        RestoreRecord found = new RestoreStarter(
                        cluster(record.place()),
                        run.resource(),
                        record,
                        next -> run.write(report(record).recorded(next)),
                        evidence(record)::refused)
                .start();
        RestoreRecord started = record.made() == null ? withExcuses(found, record) : record;
        run.write(report(record).restoring(started));
        return started;
    }

    /** Members of data streams that were found after the start may not be in the counts. */
    private RestoreRecord withExcuses(RestoreRecord started, RestoreRecord planned) {
        Set<String> added = new TreeSet<>(started.targets().keySet());
        added.removeAll(planned.targets().keySet());
        Map<String, String> excused = new TreeMap<>(started.coverage().excused());
        if (!started.coverage().carried().isEmpty()) {
            added.forEach(index -> excused.put(index, RestoreSelection.NOT_LISTED));
        } else if (!added.isEmpty() && spec().compareWith() == null) {
            counts(started).ifPresent(counts -> added.stream()
                    .filter(index -> !counts.indices().containsKey(index))
                    .forEach(index -> excused.put(index, RestoreSelection.NOT_LISTED)));
        }
        return started.with(started.coverage().toBuilder().excused(excused).build());
    }

    private RestoreRecord disableLifecycles(RestoreRecord record) {
        RestoreRecord next = RestoredStreams.disableLifecycles(cluster(record.place()), record);
        if (!next.equals(record)) {
            run.write(report(record).recorded(next));
        }
        return next;
    }

    private void waitForShards(RestoreRecord record) {
        if (record.made() == null) {
            throw new FailedException(
                    SnapshotReason.RestoreFailed,
                    "status.record does not contain the restored indices: check them yourself");
        }
        // A restore of the global state has replaced all marks.
        Copies.of(record.marks()).forEach((name, text) -> {
            if (!name.equals(RestoreMark.name(run.resource()))) {
                new Marks(cluster(record.place())).write(name, text);
            }
        });
        RestoreMark.running(status(), record).write(run.resource(), cluster(record.place()));
        // The status can be outdated: if the restore has ended, the settings were already set back.
        if (!RestoreProgress.of(cluster(record.place()), record).isDone()) {
            // Before 8.7, the global state includes whether ILM runs.
            record.tuning().ifPresent(tuning -> tuning.apply(cluster(record.place())));
            record.speedUp(TemporarySettings.of(spec().indexSettings()))
                    .apply(cluster(record.place())); // if the cluster refuses them, the restore only takes longer
        }
        RestoreProgress progress = progress(record);
        while (!progress.isDone()) {
            run.progress(report(record).copying(progress, record.tuning()));
            run.sleep(Progress.pollInterval(status().startedAt(), run.now()));
            progress = progress(record);
        }
        run.write(report(record).verifying(progress));
    }

    /** Counts the documents and compares them with the expected numbers. */
    private void verify(RestoreRecord record) {
        if (spec().verification() == Verification.None) {
            evidence(record).read();
            run.write(report(record).compared(null));
            return;
        }
        RestoreProgress progress = progress(record);
        if (!progress.isDone()) {
            throw new WaitingException(
                    SnapshotReason.ShardsMissing,
                    progress.allocationProblem().orElse("a primary shard is not started yet"));
        }
        Comparison comparison =
                new RestoreVerifier(run, references, clusters, cluster(record.place()), record).compare(progress);
        evidence(record).compared(comparison);
        List<Mismatch> all = comparison.forFile();
        boolean stored = !all.isEmpty() && objects.write(run.resource(), MismatchFile.of(run.resource(), all));
        VerificationResult result = comparison.result(stored ? MismatchFile.name(run.resource()) : null);
        run.write(
                comparison.agrees()
                        ? report(record).compared(result)
                        : report(record).differing(result, comparison.reason(), comparison.describe()));
    }

    /** Sets settings back, and opens indices that were closed but not overwritten. */
    private void undoChanges(RestoreRecord record) {
        if (TestCopies.areMadeBy(run.resource())) {
            new CopyRemoval(cluster(record.place()), run.resource(), record).run();
            return;
        }
        Optional<ErrorResponse> refusal = record.undo().apply(cluster(record.place()));
        if (refusal.isEmpty()) {
            waitForReplicas(record);
        }
        record.tuning().ifPresent(tuning -> tuning.undo(cluster(record.place())));
        if (refusal.isPresent()) {
            throw new WaitingException(
                    ConnectionReason.Refused,
                    "the index settings could not be set back: " + ErrorText.of(refusal.get()));
        }
    }

    /**
     * Replicas are copied at the same rate. An overwrite does not wait for them, because a cutover blocks writes meanwhile.
     * A replica does not show whether a node will take it, so the wait ends when none has been copied for a moment.
     */
    private void waitForReplicas(RestoreRecord record) {
        if (record.tuning().filter(ClusterTuning::changesRate).isEmpty()
                || record.targets().isEmpty()
                || !record.inTheWay().isEmpty()
                || report(record).hasFailed()) {
            return;
        }
        Instant end = run.now().plus(REPLICAS_START);
        while (cluster(record.place()).ask(api -> api.shardStates(record.targetNames()))
                instanceof Outcome.Accepted<List<IndexShards>>(var shards)) {
            List<ShardCopy.State> open = shards.stream()
                    .flatMap(index -> index.copies().stream())
                    .map(IndexShards.Copy::state)
                    .filter(state -> state == ShardCopy.State.INITIALIZING || state == ShardCopy.State.UNASSIGNED)
                    .toList();
            if (open.contains(ShardCopy.State.INITIALIZING)) {
                end = run.now().plus(REPLICAS_START);
                run.progress(
                        report(record).waiting(SnapshotReason.Restoring, "copying replicas: " + open.size() + " left"));
            } else if (open.isEmpty() || run.now().isAfter(end)) {
                return;
            }
            run.sleep(Progress.pollInterval(status().startedAt(), run.now()));
        }
    }

    /**
     * Reads the progress. The restore has failed if an index was deleted, or if Elasticsearch no longer tries to
     * restore a shard.
     */
    private RestoreProgress progress(RestoreRecord record) {
        RestoreProgress progress = RestoreProgress.of(cluster(record.place()), record);
        Optional<String> damage = progress.damage();
        if (damage.isPresent() && !isDamageRecorded) {
            evidence(record).unreadable(progress.unfinished(), damage.get());
            isDamageRecorded = true;
        }
        // A failed shard makes the cluster red, so a test does not wait for the others.
        Optional<String> failure = TestCopies.areMadeBy(run.resource()) ? progress.firstFailure() : progress.failure();
        if (failure.isPresent()) {
            throw new FailedException(
                    SnapshotReason.RestoreFailed,
                    "Elasticsearch could not restore " + ErrorText.steady(failure.get())
                            + (TestCopies.areMadeBy(run.resource())
                                            || run.resource().purpose() == RestorePurpose.RECOVERY
                                    ? ""
                                    : consequences(progress, record)));
        }
        nodeMissingSince =
                progress.needsMissingNode() ? Optional.of(nodeMissingSince.orElse(run.now())) : Optional.empty();
        if (run.resource().purpose() == RestorePurpose.RECOVERY
                && nodeMissingSince
                        .filter(since -> run.now().isAfter(since.plus(NODE_RETURNS)))
                        .isPresent()) {
            throw new FailedException(
                    SnapshotReason.RestoreFailed,
                    "the restore was interrupted, and no node has all of "
                            + ShortList.of(new TreeSet<>(progress.unfinished())));
        }
        Optional<String> setback = progress.setback();
        if (setback.isPresent() && TestCopies.areMadeBy(run.resource())) {
            throw new FailedException(
                    SnapshotReason.RestoreFailed,
                    "the test was ended, so that its copy does not keep the cluster red. This says nothing about the"
                            + " snapshot: " + ErrorText.steady(setback.get()));
        }
        return progress;
    }

    private static String consequences(RestoreProgress progress, RestoreRecord record) {
        boolean hasOverwritten = progress.unfinished().stream().anyMatch(record.inTheWay()::containsKey);
        return ". The cluster is red, and its snapshots fail, until you delete these indices: "
                + ShortList.of(new TreeSet<>(progress.unfinished()))
                + (hasOverwritten
                        ? ". Their earlier content is overwritten: find another snapshot with kubectl shardwright snapshots"
                        : "");
    }

    @Override
    public RestoreStatus waiting(WaitingException why) {
        return new RestoreReport(run.resource(), run.now()).waiting(why.reason(), why.getMessage());
    }

    private RestoreRecord record() {
        return references
                .record(run.resource())
                .orElseThrow(() -> new WaitingException(
                        SnapshotReason.RecordMissing,
                        "status.record cannot be read, so the operator cannot set the index settings back. On the"
                                + " restored indices, correct the settings of spec.indexSettings (by default"
                                + " number_of_replicas and refresh_interval). Open indices that should be overwritten"
                                + " and are closed. Then delete this Restore"));
    }

    private Optional<Counts> counts(RestoreRecord record) {
        return references.counts(run.resource(), record.place().snapshot());
    }

    private boolean isBefore(Step step) {
        return status().step() == null || status().step().compareTo(step) < 0;
    }

    private TargetCluster cluster(SnapshotLocation place) {
        return clusters.at(() -> references.cluster(run.resource(), place), run::check);
    }

    private RestoreReport report(RestoreRecord record) {
        return new RestoreReport(run.resource(), record.place(), run.now());
    }

    private RestoreEvidence evidence(RestoreRecord record) {
        return new RestoreEvidence(run, references, cluster(record.place()), record);
    }

    private RestoreSpec spec() {
        return run.resource().getSpec();
    }

    private RestoreStatus status() {
        return Optional.ofNullable(run.resource().getStatus()).orElseGet(RestoreStatus::none);
    }
}
