package dev.shardwright.api.snapshot;

import static dev.shardwright.api.Urgency.AtOnce;
import static dev.shardwright.api.Urgency.Later;
import static dev.shardwright.api.Urgency.Never;
import static dev.shardwright.api.Urgency.Requested;
import static dev.shardwright.api.snapshot.BackupReason.Of.Restore;
import static dev.shardwright.api.snapshot.BackupReason.Text.row;

import dev.shardwright.api.CommonHelp;
import dev.shardwright.api.Urgency;
import java.util.List;

/** The reasons of the condition Succeeded of a Restore. */
public enum RestoreReason implements BackupReason {
    Verified(Never, row(Restore, "True", "the documents were counted, and the counts are as expected")),
    AlreadyRestored(
            Never,
            row(
                    Restore,
                    "True",
                    "the resource was created again, and the cluster shows that it has succeeded before. Nothing was changed",
                    "to restore again, create a Restore with another name")),
    PutBack(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the resource was created again without its status, and may have run before. It restores nothing",
                    "check the indices. To restore, create a Restore with another name")),
    InvalidSpec(
            AtOnce,
            row(
                    Restore,
                    "False or Unknown",
                    "a field is not valid",
                    "correct the field, and apply the resource again")),
    NotVerified(
            AtOnce,
            row(
                    Restore,
                    "True",
                    "the indices were restored. The documents were not compared, because `verification` is None")),
    Verifying(Never, row(Restore, "Unknown", "the documents are counted")),
    RepositoryMissing(Later, row(Restore, "Unknown", "the SnapshotRepository does not exist", "create it")),
    RepositoryNotReady(
            Later,
            row(
                    Restore,
                    "Unknown",
                    "the SnapshotRepository is not ready",
                    "make the SnapshotRepository ready: the Restore then continues. " + CommonHelp.ASK_REPOSITORY)),
    SnapshotsInDoubt(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the snapshot is in doubt, so `_latest` does not choose it, and it overwrites no index",
                    "name the snapshot, and restore it under other names")),
    IndexMissing(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the snapshot does not contain an index in `indices`",
                    "create a new Restore without it")),
    TooManyIndices(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "more than 10,000 indices are selected",
                    "create several Restores with fewer indices each")),
    ShardsMissing(
            Later,
            row(
                    Restore,
                    "Unknown",
                    "a restored primary shard is not available, so its documents cannot be counted",
                    "make the shard available. For the cause, run " + CommonHelp.EXPLAIN)),
    SnapshotMissing(
            Later,
            row(
                    Restore,
                    "False or Unknown",
                    "the repository does not contain the snapshot (False), or there is no Snapshot of this name"
                            + " (Unknown)",
                    "choose another snapshot. To list them, run `kubectl shardwright snapshots <repository> -n"
                            + " <namespace>`")),
    Preparing(Never, row(Restore, "Unknown", "the restore is being started")),
    StateRestored(
            Never,
            row(
                    Restore,
                    "True",
                    "only the states of features or the global state were restored. All their shards are started. The documents"
                            + " of system indices cannot be counted",
                    "check that the features work")),
    PartlyVerified(
            Never,
            row(
                    Restore,
                    "True",
                    "the documents were counted, except in indices that cannot be compared. The message names them"
                            + " with the reason, for example that the index was closed when the snapshot was taken",
                    "check these indices yourself")),
    DryRun(Requested, row(Restore, "True", "the restore is possible. Nothing was restored, because `dryRun` is true")),
    CountMismatch(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the number of documents of an index is not as expected",
                    "do not rely on the restored index, and try another snapshot. `status.verification` has the first 20"
                            + " differences, and a ConfigMap has all")),
    DocumentMismatch(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the content of a document is not as expected",
                    "do not rely on the restored index, and try another snapshot. `status.verification` has the first 20"
                            + " differences, and a ConfigMap has all")),
    NotCounted(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "an index could not be compared",
                    "count its documents yourself before you rely on it")),
    RestoreFailed(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "Elasticsearch could not restore a shard, or an index was deleted. Restored indices are kept, and their"
                            + " settings are reverted",
                    "correct the cause, and create a new Restore")),
    IndexOriginUnknown(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "an index of this name exists, and it is not known whether this Restore created it. The operator does not"
                            + " change it",
                    "check its documents. Deleting it loses all writes since it was restored. To restore again, create a new Restore")),
    SnapshotNotGood(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the snapshot has failed, is still running, or lacks shards of the indices",
                    "choose another snapshot or other indices, or set `partial: true`")),
    NotInSnapshot(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the snapshot does not contain the cluster settings or the state of a feature",
                    "create a new Restore with other `includeGlobalState` or `featureStates`, or of another snapshot")),
    NothingToRestore(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "`indices` matches nothing in the snapshot, or the snapshot has no shard of these indices",
                    "correct `indices`, or choose another snapshot")),
    InvalidRename(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "`rename` results in a name that is not valid, or in the same name for two indices",
                    "correct it")),
    IndexConflict(
            AtOnce,
            row(
                    Restore,
                    "False or Unknown",
                    "an index, a data stream or an alias of this name exists, and cannot be overwritten or replaced",
                    "create a new Restore with `rename`, or with `conflict: Replace`, which keeps the existing documents"
                            + " in a copy. See [restores](restores.md)")),
    AliasConflict(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "an alias of the indices has the name of an index. Or `includeAliases` is true, and it has another write"
                            + " index in the cluster",
                    "set `includeAliases: false`")),
    VersionIncompatible(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the version of the cluster cannot restore this snapshot",
                    "use a cluster of the same or the next major version")),
    MountedSnapshotMissing(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "an index was mounted from another snapshot, and the cluster lacks that snapshot, its repository, or the"
                            + " license",
                    "add the snapshot, repository or license, or set `mountedIndices: Skip`")),
    IndexTooOld(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the cluster cannot read an index, because an old version created it",
                    "reindex it, and take a new snapshot")),
    PodsWouldBecomeUnready(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "after a restore of the global state, this version of Elasticsearch closes the port that the pods use as"
                            + " their readiness probe. Nothing was changed",
                    "replace all pods, and create a new Restore. To replace them, run `kubectl shardwright restart"
                            + " <cluster> --wait -n <namespace>`")),
    NoMatchingNode(
            Later,
            row(
                    Restore,
                    "False or Unknown",
                    "the allocation filters of an index match no node, so its shards could not start. The Restore waits for"
                            + " two minutes, because a node may be restarted",
                    "add nodes, or use `ignoreIndexSettings`")),
    NothingToCompareWith(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the expected number of documents is not known",
                    "set `snapshotRef`, `compareWith` or `verification: None`")),
    DiskTooSmall(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the data nodes do not have enough disk space",
                    "enlarge the volumes, add nodes, or restore fewer indices")),
    SizeUnknown(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the snapshot does not tell the size of the indices, so the copy of a drill or a proof could fill a disk",
                    "for a drill, use `throwAwayCluster`. For an IndexLifecycle, `requireSnapshot.proof: false` deletes indices without reading them back")),
    TooManyShards(
            AtOnce, row(Restore, "False", "the shard limit would be exceeded", "add nodes, or restore fewer indices")),
    AllocationDisabled(
            AtOnce,
            row(Restore, "False", "the cluster allocates no shards", "set `cluster.routing.allocation.enable` to all")),
    SnapshotRuns(Never, row(Restore, "Unknown", "the Snapshot has not finished yet")),
    MarkUnreadable(
            AtOnce,
            row(
                    Restore,
                    "Unknown",
                    "a mark in the cluster is damaged or too large. Nothing was restored yet",
                    "check the data, then delete the component template of the mark"),
            row(
                    Restore,
                    "False",
                    "its mark was damaged, so it is not known whether the global state was restored",
                    "check the templates and settings. To restore, create a Restore with another name")),
    RecordMissing(
            AtOnce,
            row(
                    Restore,
                    "Unknown",
                    "`status.record` was changed or removed, or is from a release that is too old",
                    "revert the settings of the restored indices yourself, for example their number of replicas, and delete the Restore. For a recovery, only delete it")),
    IndexReopened(
            Later,
            row(
                    Restore,
                    "Unknown",
                    "another client has opened an index that was closed for the restore",
                    "the operator tries again")),
    Checking(Never, row(Restore, "Unknown", "the operator checks whether the restore is possible")),
    Restoring(Never, row(Restore, "Unknown", "Elasticsearch is restoring the shards")),
    PuttingBack(
            Never,
            row(
                    Restore,
                    "Unknown",
                    "the settings of the indices are reverted, or restored indices take the place of existing ones")),
    DeletionPending(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the Restore is being deleted, but the cluster does not answer, so the settings of the indices cannot be"
                            + " reverted yet",
                    "make the cluster available: the deletion then ends. " + CommonHelp.ASK_CLUSTER));

    private final Urgency urgency;
    private final List<Text> texts;

    RestoreReason(Urgency urgency, Text... texts) {
        this.urgency = urgency;
        this.texts = List.of(texts);
    }

    @Override
    public Urgency urgency() {
        return urgency;
    }

    @Override
    public List<Text> texts() {
        return texts;
    }
}
