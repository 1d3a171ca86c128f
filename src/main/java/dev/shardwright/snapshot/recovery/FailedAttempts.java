package dev.shardwright.snapshot.recovery;

import dev.shardwright.api.Legacy;
import dev.shardwright.api.snapshot.Restore;
import dev.shardwright.api.snapshot.RestoreReason;
import dev.shardwright.base.elasticsearch.data.DataApi;
import dev.shardwright.base.elasticsearch.index.IndexDetails;
import dev.shardwright.base.elasticsearch.index.IndexList;
import dev.shardwright.base.elasticsearch.snapshot.SnapshotInfo;
import dev.shardwright.base.workflow.FailedException;
import dev.shardwright.base.workflow.WaitingException;
import dev.shardwright.snapshot.recovery.plan.DispensableRule;
import dev.shardwright.snapshot.recovery.plan.LeftoverRule;
import dev.shardwright.snapshot.recovery.plan.RecoveryRecord;
import dev.shardwright.snapshot.restore.DetectRestoreStart;
import dev.shardwright.snapshot.restore.DetectRestoreStart.RestoreStart;
import dev.shardwright.snapshot.restore.RestoredIndices;
import dev.shardwright.snapshot.restore.RestoredState;
import dev.shardwright.snapshot.restore.TemporaryChanges;
import dev.shardwright.snapshot.restore.plan.RestoreMark;
import dev.shardwright.snapshot.restore.plan.record.RestoreRecord;
import dev.shardwright.snapshot.restore.plan.select.Features;
import dev.shardwright.snapshot.steps.Mark;
import dev.shardwright.snapshot.steps.Marks;
import dev.shardwright.snapshot.verification.PackedJson;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Removes what earlier attempts of a recovery have left. Their marks have the UUIDs of their indices. */
record FailedAttempts(AttemptRun at) {
    private static final String WHY = "left by a failed attempt of the recovery";

    /**
     * Removes the indices, settings and features that the earlier attempts in these marks have left.
     *
     * @param next the snapshot that replaces them
     */
    void remove(Map<String, String> marks, SnapshotInfo next) {
        attempts(marks).forEach(mark -> removeLeftovers(mark, next));
        removeOtherFeatures(next);
    }

    /**
     * Resets features that an earlier attempt has restored and the next one will not replace. An attempt restores them
     * before it writes its mark, so only their shards show that they come from a snapshot.
     */
    private void removeOtherFeatures(SnapshotInfo next) {
        RestoredState state = new RestoredState(at, RestoreRecord.withoutIndices(at.place()));
        List<String> others = systemIndicesNotIn(next).stream()
                .filter(index -> state.comeFrom(List.of(index), any -> true))
                .toList();
        if (!others.isEmpty()) {
            resetFeatures(others);
        }
    }

    /** Resets all features before a restore of this snapshot. */
    void resetFeaturesFor(SnapshotInfo next) {
        resetFeatures(systemIndicesNotIn(next));
    }

    private List<String> systemIndicesNotIn(SnapshotInfo next) {
        List<String> replaced = Features.systemIndices(at.spec(), next);
        return at.cluster().require(DataApi::listIndices).readable().stream()
                .filter(index -> index.system().orElse(false) && !replaced.contains(index.name()))
                .map(IndexDetails::name)
                .toList();
    }

    private void resetFeatures(List<String> unwanted) {
        at.cluster().delete("the feature states", WHY, DataApi::resetFeatures);
        requireNoUsers(unwanted);
    }

    /**
     * The marks of the earlier attempts. The recovery waits if one is unreadable, because that attempt may have
     * succeeded, or may have left indices and settings behind.
     */
    private List<Mark<RestoreMark>> attempts(Map<String, String> marks) {
        List<Mark<RestoreMark>> all = RestoreMark.each(
                        marks, Restore.recoveryPrefix(at.spec().clusterRef().name()))
                .toList();
        for (Mark<RestoreMark> mark : all) {
            if (mark.isUnreadable()) {
                throw new WaitingException(
                        RestoreReason.MarkUnreadable,
                        mark.problem()
                                + ", so it is not known what an earlier recovery has restored. Check the data of the"
                                + " cluster. To restore again: " + Mark.deletion(mark.name()));
            }
        }
        return all;
    }

    /**
     * Removes what a failed attempt has left and the next restore would not replace. A restore replaces only the
     * features that it has, and the global state without legacy templates.
     */
    private void removeLeftovers(Mark<RestoreMark> mark, SnapshotInfo next) {
        RestoreMark attempt = mark.content().known().orElseThrow();
        if (attempt.record() == null) {
            return;
        }
        RestoreRecord failed = withIndices(attempt.record());
        new Marks(at.cluster()).write(mark.name(), PackedJson.pack(attempt.failedWith(failed)));
        List<IndexDetails> left = LeftoverRule.of(
                failed,
                at.cluster().require(api -> IndexList.of(api, failed.targets()::containsKey)),
                at.cluster().ask(DataApi::dataStreams));
        RestoredState features = new RestoredState(at, failed);
        if (!left.isEmpty() || (RecoveryRecord.find(failed).isPresent() && features.showsRestoredSystemIndex())) {
            List<String> replaced = Features.systemIndices(at.spec(), next);
            if (!replaced.containsAll(failed.coverage().system())) {
                resetFeatures(failed.coverage().system().stream()
                        .filter(index -> !replaced.contains(index))
                        .toList());
            }
            at.cluster().delete("the legacy templates", WHY, DataApi::deleteLegacyTemplates);
            new RestoredIndices(at.cluster()).delete(left, WHY);
        }
        failed.tuning()
                .ifPresent(tuning -> TemporaryChanges.endTuning(
                        at, tuning.onlyOf(at.spec(), RecoveryPause.ONLY_PRIMARIES.keySet())));
        new Marks(at.cluster()).write(mark.name(), PackedJson.pack(attempt.failedWith(null)));
    }

    /**
     * Fails if users from a failed attempt remain, because some versions do not let the operator reset the feature
     * security.
     */
    private void requireNoUsers(List<String> unwanted) {
        if (!at.spec().featureStates().contains(Features.SECURITY)
                && new RestoredIndices(at.cluster())
                        .read(unwanted).stream().anyMatch(index -> DispensableRule.isOfSecurity(index.name()))) {
            throw new FailedException(
                    RestoreReason.IndexConflict,
                    "the users that a failed attempt has restored could not be removed."
                            + " Delete this ElasticCluster and its volume claims, and apply it again. It has served no"
                            + " client, and the snapshots stay");
        }
    }

    /**
     * The record of a failed attempt with its indices, which are read from the cluster if it was deleted before it had
     * recorded them. Earlier releases kept such a record during later attempts, so the indices of its snapshot need not
     * be its own.
     */
    @Legacy(upTo = "fd610463", partly = true)
    private RestoreRecord withIndices(RestoreRecord failed) {
        if (failed.made() != null) {
            return failed;
        }
        DetectRestoreStart start = new DetectRestoreStart(
                at.place().repository(),
                failed.place().snapshot(),
                failed.targets().keySet(),
                Map.of(),
                Set.of());
        return failed.withRestored(
                RecoveryRecord.find(failed).isPresent()
                                && start.detect(at.cluster(), true) instanceof RestoreStart.Started(var made)
                        ? made
                        : Map.of());
    }
}
