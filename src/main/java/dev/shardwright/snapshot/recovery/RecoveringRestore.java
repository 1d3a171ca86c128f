package dev.shardwright.snapshot.recovery;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.api.snapshot.RestoreStatus;
import dev.shardwright.api.snapshot.RestoreStatus.Step;
import dev.shardwright.base.elasticsearch.answer.FailureKind;
import dev.shardwright.base.elasticsearch.answer.Reply;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.cluster.recovery.plan.AttemptKind;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.restore.RestoreEvidence;
import dev.shardwright.snapshot.restore.RestoreRun;
import dev.shardwright.snapshot.restore.RestoreVerifier;
import dev.shardwright.snapshot.restore.RestoreWorkflow;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.RestoredShards;
import dev.shardwright.snapshot.restore.TemporaryChanges;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.RestoreStatusFactory.ResultText;
import dev.shardwright.snapshot.restore.plan.preflight.Comparison;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.CountIndex;
import dev.shardwright.snapshot.verification.CountTogether;
import dev.shardwright.snapshot.verification.Counted;
import java.time.Instant;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One attempt of spec.restoreFrom. Its indices and the {@link RecoveryPause} stay after a failure, for the next attempt.
 * In a standby, it restores over the {@link StandbyIndices}, and only a promotion ends the pause.
 */
public final class RecoveringRestore extends RestoreWorkflow {
    private final AttemptRun attempt;
    private Optional<Instant> nodeMissingSince = Optional.empty();

    public RecoveringRestore(AttemptRun attempt) {
        super(attempt);
        this.attempt = attempt;
    }

    @Override
    public void run() {
        until(Step.Verifying, this::pauseAgain);
        if (at.isNew()) {
            attempt.standby().ifPresent(StandbyIndices::continueUnchangedRefresh);
        }
        if (check(new RecoveryPreparation(attempt)::run)) {
            RestoredShards shards = new RestoredShards(at, LeftOutData::optional, this::failure);
            // The status can be outdated, so each run looks for the data of clients.
            until(Step.Verifying, record -> attempt.standby().ifPresent(StandbyIndices::requireOwnData));
            until(Step.Preparing, record -> new AttemptStarter(attempt, record, this::request).start());
            until(Step.Restoring, record -> copy(record, shards));
            until(Step.Verifying, record -> verify(record, shards));
            end(setBack());
        }
    }

    /**
     * Begins the pause again after a wait, because a restart of all nodes ends transient settings. It does not if the
     * mark in the cluster shows that the recovery has succeeded, and the status is only outdated.
     */
    private void pauseAgain(RestoreRecord record) {
        requireFeaturesRestored(record);
        if (!RestoreMark.showsSuccess(at.restore(), new Marks(at.cluster()).all())
                && attempt.isAwaited()
                && attempt.standby().map(StandbyIndices::hasOnlyOwnData).orElse(true)) {
            RecoveryPause.begin(at.cluster(), attempt.isBesideOriginal());
        }
    }

    /** Earlier releases restored the features with the indices. Such an attempt would now end without them. */
    @Legacy(upTo = "629cba45")
    private void requireFeaturesRestored(RestoreRecord record) {
        if (RecoveryRecord.find(record)
                .filter(changes -> changes.coversFeatures(at.spec()))
                .isEmpty()) {
            throw new WaitingException(
                    RestoreReason.RecordMissing,
                    Message.of(
                            "an earlier release has begun this attempt, and this one cannot continue it",
                            "Delete this Restore. The cluster then restores its data again"));
        }
    }

    /** The request for the indices. The global state and the features are back already. */
    @Override
    public NewRestore request(RestoreRecord record) {
        return attempt.request(record.namesWithMembers(), Set.of());
    }

    /** Waits for the shards, and helps those that a setting keeps from all nodes. */
    private void copy(RestoreRecord started, RestoredShards shards) {
        shards.writeMarks(started);
        RestoreRecord record = started;
        RestoreProgress progress;
        do {
            RestoreRecord adjusted = new IndexSettingOverrides(attempt, shards).adjust(record);
            progress = shards.await(adjusted, now -> needsHelp(adjusted, now));
            record = adjusted;
        } while (!progress.isDone());
        Set<String> restored = record.targets().keySet();
        attempt.standby().ifPresent(standby -> standby.removeOthersThan(restored));
        shards.end(at.terms().isIsolated() ? record : new LeftOutData(attempt).afterCopy(record, progress), progress);
    }

    /** Whether no node takes a shard, or one of dispensable data has failed. */
    private static boolean needsHelp(RestoreRecord record, RestoreProgress progress) {
        return !progress.refused().isEmpty()
                || !LeftOutData.failed(record, progress).isDone();
    }

    /**
     * Why the attempt has failed; empty if it goes on. It does not wait for the other shards after a failure, because
     * the next attempt copies everything again.
     */
    private Optional<Message> failure(RestoreRecord record, RestoreProgress progress) {
        Instant now = at.run().now();
        nodeMissingSince = progress.needsMissingNode() ? Optional.of(nodeMissingSince.orElse(now)) : Optional.empty();
        if (now.isAfter(nodeMissingSince.orElse(now).plus(RestoreRun.NODE_RETURNS))) {
            return Optional.of(Message.of(
                    "the restore was interrupted, and no node has all of " + ShortList.of(progress.unfinished())));
        }
        return needsHelp(record, progress)
                ? Optional.empty()
                : progress.firstFailure().map(Message::of);
    }

    /** Compares the documents, and again without hidden data if only that differs. */
    private void verify(RestoreRecord record, RestoredShards shards) {
        RestoreVerifier verifier = new RestoreVerifier(at, record, shards);
        Optional<Comparison> comparison = verifier.compare(all -> count(all, RecoveryRecord.in(record)));
        RestoreRecord tolerated = comparison
                .map(found -> LeftOutData.afterComparison(record, found))
                .orElse(record);
        if (!tolerated.equals(record)) {
            verify(at.save(tolerated), shards);
            return;
        }
        // Only the indices of a standby had files of the snapshot, which Elasticsearch has not read again.
        new RestoreEvidence(at, attempt.standby().isPresent() ? record : record.overwriting(List.of()))
                .compared(comparison, RecoveryRecord.in(record).leftOut().isEmpty());
        verifier.end(comparison, RestoreVerifier.SETTING_BACK);
    }

    /**
     * Counts with shared requests, because no client writes between them. A hidden index that the operator may not read
     * is not counted: a new version can restrict an index that an earlier one did not, so waiting would not help.
     */
    private Map<String, Counted> count(List<CountIndex> all, RecoveryRecord recovery) {
        Map<String, Counted> found = new HashMap<>();
        CountTogether.of(all).forEach(some -> found.putAll(at.cluster().ask(api -> Reply.answer(some.run(api)))));
        for (CountIndex index : all) {
            found.computeIfAbsent(index.name(), name -> at.cluster().ask(api -> {
                Reply<Counted> count = index.run(api);
                boolean isForbidden =
                        count instanceof Reply.Failure<Counted> why && why.problem() == FailureKind.FORBIDDEN;
                return isForbidden && recovery.hidden().containsKey(name)
                        ? Reply.answer(new Counted.Not("the operator may not read it"))
                        : count;
            }));
        }
        return found;
    }

    /**
     * Closes the indices that were closed in the lost cluster, and sets the temporary changes back. It does not wait
     * for replicas, so that clients are served sooner.
     */
    @Override
    public void setBack(RestoreRecord record, boolean hasSucceeded) {
        List<String> closed = RecoveryRecord.in(record).closed();
        if (hasSucceeded && !closed.isEmpty()) {
            new RestoredIndices(at.cluster())
                    .read(closed).stream()
                            .filter(index -> index.open() && record.hasMade(index))
                            .forEach(index -> at.cluster().require(api -> api.close(index.name())));
        }
        TemporaryChanges.setBack(at, record, () -> {
            if (hasSucceeded && !at.terms().isIsolated()) {
                new RecoveredPolicies(at, record).resume();
                if (attempt.kind() == AttemptKind.REFRESH) {
                    new StandbyIndices(attempt).markAsComplete(record);
                } else {
                    endPause();
                }
            }
        });
    }

    /**
     * Ends the pause. What fails here goes into the status, and the ElasticCluster tries it again after it has opened
     * its Services.
     */
    private void endPause() {
        Set<Paused> left = RecoveryPause.end(at.cluster(), EnumSet.of(Paused.Lifecycles, Paused.Watches))
                .keySet();
        RecoveryPause.removeSettings(at.cluster());
        at.update(status -> status.paused(List.copyOf(left)));
    }

    /** The record stays for what follows: in the mark for the next attempt, and in the status for a promotion. */
    private void end(RestoreRecord record) {
        RecoveryRecord recovery = RecoveryRecord.in(record);
        ResultText text = new ResultText(
                record.targetNames(), recovery.describe(), "the snapshot has no document counts", Message.NONE);
        RestoreStatus result = at.report().ended(record, at.counts(), text).toBuilder()
                .overridden(recovery.overridden().stream().limit(1000).toList())
                .leftOut(recovery.leftOut().stream().limit(200).toList())
                .record(attempt.kind() == AttemptKind.REFRESH && !at.report().hasFailed() ? record.text() : null)
                .build();
        RestoreMark mark = RestoreMark.ended(at.spec(), result);
        at.mark(mark.succeeded() ? mark : mark.failedWith(record.withMarks(null)));
        at.run().write(result);
    }
}
