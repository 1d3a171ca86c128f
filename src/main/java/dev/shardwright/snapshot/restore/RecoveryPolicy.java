package dev.shardwright.snapshot.restore;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.RecoveryStatus.Paused;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.snapshot.NewRestore;
import dev.shardwright.base.kubernetes.Message;
import dev.shardwright.base.util.ShortList;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.recovery.RecoveryPause;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.RestoreProgress;
import dev.shardwright.snapshot.restore.plan.preflight.ModuleIndices;
import dev.shardwright.snapshot.restore.plan.record.RecoveryChanges;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.replace.Commands;
import dev.shardwright.snapshot.steps.Marks;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * One attempt of spec.restoreFrom. Its indices and the {@link RecoveryPause} stay after a failure, for the next attempt.
 *
 * @param isIsolated whether it is the cluster of a drill
 */
record RecoveryPolicy(boolean isIsolated) implements RestorePolicy {
    /** The block for a full disk, which is not restored: Elasticsearch sets and lifts it by the disks that it has. */
    static final Set<String> OF_FULL_DISK = Set.of("index.blocks.read_only_allow_delete");

    @Override
    public RestoreRun.Checked prepare(RestoreRun at) {
        return new RecoveryPreparation(at, isIsolated).run();
    }

    /**
     * Begins the pause again, because a restart of all nodes ends transient settings. It does not if the mark in the
     * cluster shows that the recovery has succeeded, and the status is only outdated.
     */
    @Override
    public void resume(RestoreRun at, RestoreRecord record) {
        requireFeaturesRestored(at, record);
        if (!RestoreMark.showsSuccess(at.restore(), new Marks(at.cluster()).all())
                && at.references().isAwaited(at.restore())
                && StandbyCopy.of(at).map(StandbyCopy::hasOnlyOwnData).orElse(true)) {
            RecoveryPause.begin(at.cluster(), at.isCopy());
        }
    }

    /** Earlier releases restored the features with the indices. Such an attempt would now end without them. */
    @Legacy(upTo = "629cba45")
    private static void requireFeaturesRestored(RestoreRun at, RestoreRecord record) {
        if (record.recovery()
                .filter(changes -> changes.coversFeatures(at.spec()))
                .isEmpty()) {
            throw new WaitingException(
                    RestoreReason.RecordMissing,
                    Message.of(
                            "an earlier release has begun this attempt, and this one cannot continue it",
                            "Delete this Restore. The cluster then restores its data again"));
        }
    }

    @Override
    public void requireOwnData(RestoreRun at) {
        StandbyCopy.of(at).ifPresent(StandbyCopy::requireOwnData);
    }

    @Override
    public NewRestore request(Restore restore, RestoreRecord record) {
        return NewRestore.of(restore.getSpec(), record.namesWithMembers())
                .without(OF_FULL_DISK)
                .withState(false, List.of());
    }

    @Override
    public RestoreRecord adjust(RestoreRun at, RestoreRecord record) {
        return new IndexSettingOverrides(at).adjust(record);
    }

    @Override
    public boolean mayHelp(RestoreProgress progress, RestoreRecord record) {
        return !(progress.refused().isEmpty()
                && LeftOutData.failed(record, progress).isDone());
    }

    @Override
    public RestoreRecord copied(RestoreRun at, RestoreRecord record, RestoreProgress progress) {
        StandbyCopy.of(at).ifPresent(copy -> copy.removeOthersThan(record));
        return isIsolated ? record : new LeftOutData(at).afterCopy(record, progress);
    }

    /**
     * Why the attempt has failed; empty if it goes on. It does not wait for the other shards after a failure, because
     * the next attempt copies everything again.
     */
    @Override
    public Optional<Message> failure(
            Commands commands, RestoreProgress progress, RestoreRecord record, Duration interrupted) {
        if (interrupted.compareTo(NODE_RETURNS) > 0) {
            return Optional.of(Message.of(
                    "the restore was interrupted, and no node has all of " + ShortList.of(progress.unfinished())));
        }
        return mayHelp(progress, record)
                ? Optional.empty()
                : progress.firstFailure().map(Message::of);
    }

    /**
     * Closes the indices that were closed in the lost cluster, and sets the temporary changes back. It does not wait
     * for replicas, so that clients are served sooner.
     */
    @Override
    public void finish(RestoreRun at, RestoreRecord record, boolean hasSucceeded) {
        List<String> closed = record.recovery().map(RecoveryChanges::closed).orElse(List.of());
        if (hasSucceeded && !closed.isEmpty()) {
            new RestoredIndices(at.cluster())
                    .read(closed).stream()
                            .filter(index -> index.open() && record.hasMade(index))
                            .forEach(index -> at.cluster().require(api -> api.close(index.name())));
        }
        new TemporaryChanges(at.cluster()).setBack(at, record, () -> {
            if (hasSucceeded && !isIsolated) {
                new RecoveredPolicies(at, record).resume();
                if (at.restore().refreshesStandby()) {
                    new StandbyCopy(at).markAsComplete(record);
                } else {
                    endPause(at);
                }
            }
        });
    }

    /**
     * Ends the pause. What fails here goes into the status, and the ElasticCluster tries it again after it has opened
     * its Services.
     */
    private static void endPause(RestoreRun at) {
        Set<Paused> left = RecoveryPause.end(at.cluster(), EnumSet.of(Paused.Lifecycles, Paused.Watches))
                .keySet();
        RecoveryPause.removeSettings(at.cluster());
        at.run()
                .write(at.restore().getStatus().toBuilder()
                        .paused(List.copyOf(left))
                        .build());
    }

    /**
     * Always true: a recovery overwrites only the {@link ModuleIndices} and the copy in a standby, which have no data
     * of clients.
     */
    @Override
    public boolean overwritesCopies() {
        return true;
    }

    @Override
    public boolean isAttempt() {
        return true;
    }
}
