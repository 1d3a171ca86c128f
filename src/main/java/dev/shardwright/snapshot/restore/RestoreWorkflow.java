package dev.shardwright.snapshot.restore;

import dev.shardwright.api.ConnectionReason;
import dev.shardwright.api.Copies;
import dev.shardwright.api.snapshot.Mismatch;
import dev.shardwright.api.snapshot.Restore;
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
import dev.shardwright.kubernetes.Origin;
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
    /** The only node that may hold an index can be restarted during the check. */
    private static final Duration NODE_STARTS = Duration.ofMinutes(2);

    private static final Duration PAUSE = Duration.ofSeconds(5);

    private final WorkflowRun<Restore, RestoreStatus> run;
    private final RestoreReferences references;
    private final TargetClusters clusters;
    private final OwnObjects objects;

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
            check();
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
        RestoreMark.ended(ended).write(run.resource(), cluster(record.place()));
        run.write(ended);
    }

    /** Checks whether the restore can be done, and records what it will do. */
    private void check() {
        Optional<RepeatRule.Refusal> orphan = RepeatRule.withoutOwner(run.resource());
        if (orphan.isPresent()) {
            run.write(new RestoreReport(run.resource(), run.now()).notRepeated(orphan.get()));
            return;
        }
        try {
            SnapshotLocation place = chosen(new RestorePrerequisites(run.resource(), references).place());
            if (status().step() != Step.Checking) {
                run.write(report(place).checking());
            }
            checkSpec();
            RestoreFacts facts = RestoreFacts.of(cluster(place), place);
            PreflightCheck.Result result = runPreflight(place, facts);
            Instant end = run.now().plus(NODE_STARTS);
            while (result.lacksOnlyNodes() && !spec().dryRun() && run.now().isBefore(end)) {
                Obstacle why = result.obstacles().getFirst();
                run.write(report(place).waiting(why.reason(), why.message()));
                run.sleep(PAUSE);
                facts = RestoreFacts.of(cluster(place), place);
                result = runPreflight(place, facts);
            }
            run.write(spec().dryRun() ? report(place).checked(result, true) : unlessRepeated(result, facts));
        } catch (FailedException e) {
            run.write(new RestoreReport(run.resource(), run.now()).refused(null, e.reason(), e.getMessage()));
        }
    }

    /** The status after the check, which depends on whether this Restore has run before. */
    private RestoreStatus unlessRepeated(PreflightCheck.Result result, RestoreFacts facts) {
        RestoreRecord record = result.record();
        RepeatRule rule = EarlierRestore.read(run.resource(), cluster(record.place()), record, facts);
        RestoreRecord next = spec().includeGlobalState() ? record.withMarks(rule.marks()) : record;
        return rule.refusal().map(report(record)::notRepeated).orElseGet(() -> report(record)
                .checked(new PreflightCheck.Result(result.preflight(), result.obstacles(), next), false));
    }

    private PreflightCheck.Result runPreflight(SnapshotLocation place, RestoreFacts facts) {
        return PreflightCheck.of(
                spec(),
                place,
                facts,
                references.counts(run.resource(), place.snapshot()),
                () -> references.pods(run.resource(), place),
                MountCheck.Repositories.of(cluster(place)));
    }

    /** With {@code _latest}, the snapshot is chosen now. The record has its own name. */
    private SnapshotLocation chosen(SnapshotLocation place) {
        return place.snapshot().equals(LatestSnapshot.WANTED)
                ? place.with(
                        LatestSnapshot.of(cluster(place).require(api -> api.snapshots(place.repository())), spec()))
                : place;
    }

    private void checkSpec() {
        Optional<String> problem = RestoreSpecCheck.ofOptions(spec().rename(), spec().indexSettings());
        if (problem.isPresent()) {
            throw new FailedException(SnapshotReason.InvalidSpec, problem.get());
        }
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
                        next -> run.write(report(record).recorded(next)))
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
        if (!added.isEmpty() && spec().compareWith() == null) {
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
            record.speedUp(TemporarySettings.of(spec().indexSettings()))
                    .apply(cluster(record.place())); // if the cluster refuses them, the restore only takes longer
        }
        RestoreProgress progress = progress(record);
        while (!progress.isDone()) {
            run.progress(report(record).copying(progress));
            run.sleep(Progress.pollInterval(status().startedAt(), run.now()));
            progress = progress(record);
        }
        run.write(report(record).verifying(progress));
    }

    /** Counts the documents and compares them with the expected numbers. */
    private void verify(RestoreRecord record) {
        if (spec().verification() == Verification.None) {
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
        Optional<ErrorResponse> refusal = record.undo().apply(cluster(record.place()));
        if (refusal.isPresent()) {
            throw new WaitingException(
                    ConnectionReason.Refused,
                    "the index settings could not be set back: " + ErrorText.of(refusal.get()));
        }
    }

    /**
     * Reads the progress. The restore has failed if an index was deleted, or if Elasticsearch no longer tries to
     * restore a shard.
     */
    private RestoreProgress progress(RestoreRecord record) {
        RestoreProgress progress = RestoreProgress.of(cluster(record.place()), record);
        Optional<String> failure = progress.failure();
        if (failure.isPresent()) {
            throw new FailedException(
                    SnapshotReason.RestoreFailed, "Elasticsearch could not restore " + ErrorText.steady(failure.get()));
        }
        return progress;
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
        return report(record.place());
    }

    private RestoreReport report(SnapshotLocation place) {
        return new RestoreReport(run.resource(), place, run.now());
    }

    private RestoreSpec spec() {
        return run.resource().getSpec();
    }

    private RestoreStatus status() {
        return Optional.ofNullable(run.resource().getStatus()).orElseGet(RestoreStatus::none);
    }
}
