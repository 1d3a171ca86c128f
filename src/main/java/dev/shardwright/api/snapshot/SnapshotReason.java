package dev.shardwright.api.snapshot;

import static dev.shardwright.api.Urgency.AtOnce;
import static dev.shardwright.api.Urgency.Later;
import static dev.shardwright.api.Urgency.Never;
import static dev.shardwright.api.Urgency.Requested;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Event;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Expired;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Migration;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Protected;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Repository;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Restore;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Schedule;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.Snapshot;
import static dev.shardwright.api.snapshot.SnapshotReason.Of.SourceWritable;

import dev.shardwright.api.CommonHelp;
import dev.shardwright.api.Reason;
import dev.shardwright.api.Urgency;
import java.util.List;
import java.util.Optional;

/**
 * The reasons of the conditions and events of backups, restores and migrations, with their help texts. The tables in
 * docs/kinds are generated from them, and some messages of conditions contain them.
 */
public enum SnapshotReason implements Reason {
    Verified(
            Never,
            row(Repository, "True", "every node can use the repository"),
            row(Restore, "True", "the documents were counted, and the counts are as expected"),
            row(
                    Migration,
                    "True",
                    "there is no cutover: the documents are on the target, and their counts are as expected")),
    AlreadyRestored(
            Never,
            row(
                    Restore,
                    "True",
                    "the resource was created again, and the cluster shows that it has succeeded before. Nothing was changed",
                    "to restore again, create a Restore with another name"),
            row(
                    Migration,
                    "True",
                    "there is no cutover: the resource was created again, and the target shows that it has succeeded before")),
    PutBack(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the resource was created again without its status, and may have run before. It restores nothing",
                    "check the indices. To restore, create a Restore with another name"),
            row(
                    Migration,
                    "False",
                    "the resource was created again without its status, and the target does not show that it has"
                            + " succeeded. It copies nothing and blocks no writes",
                    "check which cluster has the documents. To migrate, create a Migration with another name")),
    InvalidSpec(
            AtOnce,
            row(Repository, "False", "a field is not valid", "correct the field, and apply the resource again"),
            row(Restore, "False or Unknown", "a field is not valid", "correct the field, and apply the resource again"),
            row(
                    Migration,
                    "Unknown",
                    "a field is not valid. Nothing was changed",
                    "correct the field, and apply the resource again")),
    NameTaken(
            AtOnce,
            row(
                    Repository,
                    "False",
                    "the cluster has a repository of this name that this resource did not register, for another"
                            + " storage location or with other access. A user registered it, or an earlier"
                            + " SnapshotRepository that was deleted with deletionPolicy Retain. The operator does not"
                            + " change it",
                    "choose another spec.name, or remove that registration if it is not needed. That deletes no snapshot"),
            row(
                    Snapshot,
                    "False or Unknown",
                    "the repository has a snapshot of this name that this resource did not take (False), or the"
                            + " ConfigMap `<snapshot>-counts` does not belong to this resource (Unknown). The operator"
                            + " changes neither",
                    "create a Snapshot with another name, or delete the ConfigMap"),
            row(
                    Migration,
                    "Unknown",
                    "a resource that the Migration needs exists, and this Migration did not create it. The operator"
                            + " does not change it",
                    "delete it, or give the Migration another name")),
    RoleConflict(
            AtOnce,
            Repository,
            "False",
            "an older repository of this cluster uses another IAM role, and all pods have the same role. When the older"
                    + " repository is deleted, the role of the next one is used: a rolling restart",
            "use one role for both, or access keys for this one"),
    SecretMissing(
            AtOnce,
            Repository,
            "False",
            "a Secret that the spec names is missing, or its data is not valid",
            "create or correct the Secret. The operator then continues"),
    SecondWriter(
            AtOnce,
            Repository,
            "False",
            "another resource, or another cluster, writes to the same storage location",
            "make the repository read-only on all clusters except one. If the other cluster is lost, restore its data, then [confirm the new writer](disaster-recovery.md#in-another-place)"),
    MissingPlugin(
            AtOnce,
            Repository,
            "False",
            "the nodes do not support this type of repository",
            "install the plugin for this type on every node. For an ElasticCluster of version 7.17, add repository-s3,"
                    + " repository-gcs or repository-azure to spec.plugins"),
    UnknownClient(
            Later,
            Repository,
            "False",
            "the nodes have no credentials for the client of this name",
            "add the credentials of this client to the keystore of every node; on an ElasticCluster, the operator does"
                    + " this"),
    WrongKey(
            AtOnce,
            Repository,
            "False",
            "the storage service does not accept the credentials",
            "correct the credentials for the storage service"),
    WrongRegion(
            AtOnce,
            Repository,
            "False",
            "the bucket is in another region",
            "set s3.region to the region of the bucket"),
    BucketMissing(
            AtOnce,
            Repository,
            "False",
            "the bucket or container does not exist",
            "create it, or correct s3.bucket, gcs.bucket or azure.container"),
    AccessDenied(
            AtOnce,
            Repository,
            "False",
            "the credentials are valid but have no permission for the request",
            "allow these credentials to list, read, write and delete objects. In S3: s3:ListBucket on the bucket, and"
                    + " s3:GetObject, s3:PutObject and s3:DeleteObject on its objects"),
    NoCredentials(
            AtOnce,
            Repository,
            "False",
            "the nodes have no credentials",
            "give the nodes credentials, for example with a Secret that the spec names"),
    Forbidden(
            AtOnce,
            Repository,
            "False",
            "the storage service refuses the request without a reason",
            "correct the keys, or allow them to read and write in the bucket: the service does not say which of the two"
                    + " is wrong"),
    FolderNotWritable(
            AtOnce,
            Repository,
            "False",
            "Elasticsearch has no permission to write to the directory",
            "give the user of the Elasticsearch process (1000) permission to write to the directory, on every node"),
    PathNotAllowed(
            AtOnce,
            Repository,
            "False",
            "the directory is not in path.repo",
            "mount the volume on every node and list its path in path.repo"),
    RepositoryDisabled(
            AtOnce,
            Repository,
            "False",
            "Elasticsearch has disabled the repository, because its files were deleted or changed",
            "check that the storage has kept its files, and that no other cluster writes there"),
    StorageNotDurable(
            AtOnce,
            row(
                    Repository,
                    "False",
                    "the directory is on storage that ends with a pod or a node. Snapshots can still be taken, restored"
                            + " and deleted",
                    "mount a persistent volume that all nodes share at the directory"),
            row(
                    Schedule,
                    "False",
                    "runs continue, but their storage does not last",
                    "give the SnapshotRepository a persistent volume that all nodes share"),
            row(
                    Protected,
                    "False",
                    "the snapshots end with a pod or a node",
                    "give the SnapshotRepository a persistent volume that all nodes share")),
    NotShared(
            AtOnce,
            Repository,
            "False",
            "the nodes do not have the same files in the directory",
            "mount the same volume on every master and data node"),
    NotOnEveryNode(
            AtOnce,
            Repository,
            "False",
            "a node could not create the repository, and others could",
            "give this node the same plugin, keys and directory as the other nodes"),
    InUse(
            Never,
            Repository,
            "False",
            "a snapshot or a restore uses the repository, so it cannot be changed",
            "wait until the snapshots and restores that use it have ended: the operator tries again"),
    NotRegistered(
            AtOnce,
            Repository,
            "False",
            "the repository was registered, but the cluster shows another registration",
            "stop the client that changes the registration, or remove the settings that the server does not"
                    + " accept"),
    RegistrationMissing(
            AtOnce,
            Repository,
            "False",
            "the spec does not say where snapshots are stored, so another client must have registered the repository"
                    + " on the external cluster, and it has not",
            "correct spec.name"),
    NotVerified(
            AtOnce,
            row(
                    Repository,
                    "False",
                    "the nodes cannot use the repository",
                    "check that each node reaches the storage. For the log of the cluster, run " + CommonHelp.LOGS),
            row(
                    Restore,
                    "True",
                    "the indices were restored. The documents were not compared, because `verification` is None"),
            row(
                    Migration,
                    "True",
                    "there is no cutover: the documents are on the target. They were not compared, because"
                            + " `verification` is None")),
    CertificateNotTrusted(
            AtOnce,
            Repository,
            "False",
            "the nodes do not trust the certificate of the storage service",
            "for S3 on an ElasticCluster, put its certificate authority into a Secret with the key ca.crt, and set"
                    + " s3.caSecretName. Otherwise add it to the Java truststore of the nodes"),
    StorageIncompatible(
            AtOnce,
            Repository,
            "False",
            "the storage service does not support a feature of S3 that Elasticsearch uses",
            "update the service, or add the setting that avoids this feature to spec.settings"),
    StorageFull(
            AtOnce,
            Repository,
            "False",
            "the bucket has reached its quota, or the storage is full",
            "raise the quota or add space. Never delete files in the storage location yourself"),
    Unreachable(
            AtOnce,
            Repository,
            "False",
            "the nodes cannot reach the storage service",
            "correct the endpoint (s3.endpoint), or allow connections from the nodes to it"),
    NotVerifiedByAllNodes(
            Later,
            Repository,
            "Unknown",
            "some nodes have not verified the repository yet",
            "the operator tries again"),
    ReadingRegistration(Never, Repository, "Unknown", "the operator reads the registration from the cluster"),
    CheckingLocation(Never, Repository, "Unknown", "the operator checks who has written to the storage location"),
    Registering(
            Never,
            row(Repository, "Unknown", "the operator registers the repository"),
            row(Migration, "Unknown", "registering the repository on both clusters")),
    Verifying(
            Never,
            row(Repository, "Unknown", "all nodes verify the repository"),
            row(Restore, "Unknown", "the documents are counted")),
    Scheduled(Never, Schedule, "True", "the next run is due at the time in the message"),
    Suspended(
            Requested,
            row(
                    Schedule,
                    "True",
                    "spec.suspend is true: no new runs",
                    "to continue, run `kubectl patch essched <name> --type merge -p '{\"spec\":{\"suspend\":false}}' -n"
                            + " <namespace>`"),
            row(
                    Protected,
                    "False",
                    "spec.suspend is true, and two runs were left out",
                    "to continue, run `kubectl patch essched <name> --type merge -p '{\"spec\":{\"suspend\":false}}' -n"
                            + " <namespace>`")),
    InvalidSchedule(
            AtOnce,
            row(
                    Schedule,
                    "False",
                    "the cron expression, the time zone or retention.maxAge is not valid. The operator does nothing"
                            + " that depends on it",
                    "correct the field in your manifest, or with `kubectl edit essched <name> -n <namespace>`"),
            row(
                    Protected,
                    "False",
                    "the cron expression, the time zone or retention.maxAge is not valid. The operator does nothing"
                            + " that depends on it",
                    "correct the field in your manifest, or with `kubectl edit essched <name> -n <namespace>`")),
    RepositoryMissing(
            Later,
            row(
                    Schedule,
                    "False",
                    "the SnapshotRepository does not exist. A run that is due waits",
                    "create it, or correct spec.template.spec.repositoryRef"),
            row(
                    Protected,
                    "False",
                    "the SnapshotRepository does not exist. A run that is due waits",
                    "create it, or correct spec.template.spec.repositoryRef"),
            row(Snapshot, "Unknown", "the SnapshotRepository does not exist", "create it"),
            row(Restore, "Unknown", "the SnapshotRepository does not exist", "create it")),
    RepositoryNotReady(
            Later,
            row(
                    Schedule,
                    "False",
                    "no snapshot can be stored. A run that is due waits",
                    "make the SnapshotRepository ready. " + CommonHelp.ASK_REPOSITORY),
            row(
                    Protected,
                    "False",
                    "a run waits for the repository, or its snapshots may be gone",
                    "make the SnapshotRepository ready. " + CommonHelp.ASK_REPOSITORY),
            row(
                    Snapshot,
                    "Unknown",
                    "the SnapshotRepository is not ready",
                    "make the SnapshotRepository ready. " + CommonHelp.ASK_REPOSITORY),
            row(
                    Restore,
                    "Unknown",
                    "the SnapshotRepository is not ready",
                    "make the SnapshotRepository ready: the Restore then continues. " + CommonHelp.ASK_REPOSITORY),
            row(
                    Migration,
                    "Unknown",
                    "the repository is not ready on both clusters",
                    "make both SnapshotRepositories ready. For their state, run `kubectl get esrepo -o wide -n"
                            + " <namespace>`")),
    RepositoryReadOnly(
            AtOnce,
            row(
                    Schedule,
                    "False",
                    "the SnapshotRepository is read-only. A run that is due waits",
                    "use one that is not read-only"),
            row(
                    Protected,
                    "False",
                    "the SnapshotRepository is read-only. A run that is due waits",
                    "use one that is not read-only"),
            row(Snapshot, "Unknown", "the SnapshotRepository is read-only", "use one that is not read-only")),
    Rejected(
            AtOnce,
            Schedule,
            "False",
            "the API server refuses to create or delete an object for the schedule: a quota, an admission policy,"
                    + " missing permissions. The operator tries again every 30 seconds",
            CommonHelp.REJECTED),
    ClockWentBack(AtOnce, Schedule, "False", "the last run was for a time in the future", "check the operator's clock"),
    LastRunSucceeded(Never, Protected, "True", "the last run was successful, and its snapshot exists"),
    RunUnderWay(
            Never, Protected, "True or False", "a run is in progress. The status is that of the run before it", "wait"),
    LastRunFailed(
            AtOnce,
            Protected,
            "False",
            "the last run failed. It is repeated up to three times if the cause can pass",
            "correct the cause in `status.lastFailure`. To try at once, create a Snapshot. To list the runs, run"
                    + " `kubectl get essnap -n <namespace>`"),
    SnapshotsInDoubt(
            AtOnce,
            row(
                    Protected,
                    "False",
                    "data could not be read from the repository, and snapshots share files. Retention and IndexLifecycles"
                            + " delete nothing. The schedule is Stalled, and the repository has this reason in its condition `Trusted`",
                    "see [damaged backups](repositories.md#damaged-backups)"),
            row(
                    Restore,
                    "False",
                    "the snapshot is possibly damaged, so `_latest` does not choose it, and it overwrites no index",
                    "name the snapshot, and restore it under other names")),
    ReadFailed(
            Later,
            Protected,
            "False",
            "a restore could not read a snapshot, and the error does not show whether files are damaged. Retention"
                    + " deletes nothing until the data was read",
            "see [damaged backups](repositories.md#a-read-has-failed)"),
    RunMissed(
            AtOnce,
            Protected,
            "False",
            "the last run was skipped",
            "correct the cause in `status.lastMissed`, and create a Snapshot"),
    NoRunYet(
            Never,
            Protected,
            "False",
            "no run of this schedule has ended. The repository can have earlier snapshots",
            "wait for the first run"),
    Completed(Never, Snapshot, "True", "the snapshot is complete. The message names indices that could not be counted"),
    SnapshotLost(
            AtOnce,
            row(
                    Snapshot,
                    "False",
                    "the snapshot was complete, but it is gone from the storage, or Elasticsearch has disabled the"
                            + " repository",
                    "check the storage, and take a new snapshot. If the snapshot comes back, it is `Completed` again"),
            row(
                    Protected,
                    "False",
                    "the snapshot of the last run is gone",
                    "check the storage, and create a new Snapshot")),
    Partial(
            AtOnce,
            Snapshot,
            "False",
            "shards are missing in the snapshot, see `status.failures`",
            "the other indices can be restored. Make the shards available, and create a new Snapshot"),
    Failed(
            AtOnce,
            Snapshot,
            "False",
            "the snapshot failed, and nothing can be restored from it",
            "correct the cause, and create a new Snapshot"),
    Cancelled(AtOnce, Snapshot, "False", "the snapshot was cancelled", "create a new Snapshot"),
    NothingToTake(
            AtOnce,
            row(
                    Snapshot,
                    "False",
                    "`indices` matches no index and no data stream",
                    "create a new Snapshot with other names"),
            row(Migration, "Unknown", "`indices` selects nothing", "correct `indices`")),
    SystemIndex(
            AtOnce,
            row(
                    Snapshot,
                    "False",
                    "`indices` has a system index. Elasticsearch stores these only with the state of their feature",
                    "create a new Snapshot without it; see `featureStates`"),
            row(Migration, "Unknown", "`indices` names a system index", "remove it from `indices`")),
    IndexMissing(
            AtOnce,
            row(
                    Snapshot,
                    "False",
                    "an index in `indices` does not exist",
                    "create a new Snapshot without it, or with `ignoreUnavailable: true`"),
            row(
                    Restore,
                    "False",
                    "the snapshot does not contain an index in `indices`",
                    "create a new Restore without it"),
            row(Migration, "Unknown", "the source does not have a name in `indices`", "correct `indices`")),
    TooManyIndices(
            AtOnce,
            row(
                    Snapshot,
                    "False",
                    "the counts of all indices do not fit into a ConfigMap",
                    "create several Snapshots with fewer indices each"),
            row(
                    Restore,
                    "False",
                    "more than 10,000 indices are selected",
                    "create several Restores with fewer indices each")),
    ShardsMissing(
            Later,
            row(
                    Snapshot,
                    "False",
                    "a primary shard of an index is not available",
                    "make it available. Or create a new Snapshot without the index, or with `partial: true`"),
            row(
                    Restore,
                    "Unknown",
                    "a restored primary shard is not available, so its documents cannot be counted",
                    "make the shard available. For the cause, run " + CommonHelp.EXPLAIN),
            row(
                    Migration,
                    "Unknown",
                    "a primary shard of a selected index is not available on the source",
                    "make it available, or exclude the index in `indices`")),
    SnapshotMissing(
            Later,
            row(
                    Snapshot,
                    "False",
                    "Elasticsearch could not finish the snapshot, or it was deleted",
                    "look for the cause in the log of the elected master, and create a new Snapshot"),
            row(
                    Restore,
                    "False or Unknown",
                    "the repository does not contain the snapshot (False), or there is no Snapshot of this name"
                            + " (Unknown)",
                    "choose another snapshot. To list them, run `kubectl shardwright snapshots <repository> -n"
                            + " <namespace>`")),
    ClusterChanging(
            Never,
            row(
                    Repository,
                    "Unknown",
                    "nodes must restart to load the credentials of the repository",
                    "wait for the restart. To follow it, run " + CommonHelp.WATCH),
            row(
                    Snapshot,
                    "Unknown",
                    "nodes are being restarted or removed, or a Restore is replacing an index",
                    "wait: the snapshot starts after 15 minutes at the latest, or after an hour for a Restore"),
            row(
                    Migration,
                    "Unknown",
                    "nodes of one of the clusters are being restarted or removed. Writes to the source are not blocked"
                            + " before this has ended")),
    AnotherSnapshotRuns(
            Never, Snapshot, "Unknown", "Elasticsearch is taking or deleting another snapshot in the repository"),
    RepositoryUnreadable(
            Later,
            Snapshot,
            "Unknown",
            "Elasticsearch cannot read the repository",
            "check the storage. " + CommonHelp.ASK_REPOSITORY),
    NameInUse(Later, Snapshot, "Unknown", "a snapshot of this name exists, but the repository does not list it yet"),
    NotAccepted(
            Later,
            Snapshot,
            "Unknown",
            "Elasticsearch cannot start the snapshot now",
            "the operator tries again. If this lasts, remove the cause in Elasticsearch"),
    SnapshotNotSeen(
            Later, Snapshot, "Unknown", "the repository does not list the snapshot", "the operator tries again"),
    IndexDeleted(
            Never,
            Snapshot,
            "Unknown",
            "an index was deleted before the snapshot started",
            "wait: the operator selects the indices again"),
    Preparing(
            Never,
            row(Snapshot, "Unknown", "the indices are selected, and their documents are counted"),
            row(Restore, "Unknown", "the restore is being started")),
    Starting(Never, Snapshot, "Unknown", "the snapshot is being started"),
    Running(Never, Snapshot, "Unknown", "Elasticsearch is taking the snapshot"),
    Counting(Never, Snapshot, "Unknown", "the snapshot has ended, and the documents are counted again"),
    Retention(Never, Expired, "True", "retention of a schedule is deleting the snapshot, then this resource"),
    TakenForAnother(
            Never,
            Expired,
            "True",
            "the snapshot in the repository was taken for another Snapshot of this name, and is kept",
            "the snapshot may be the only backup of another cluster. If it is not needed, delete it in"
                    + " Elasticsearch. Then delete this resource"),
    StateRestored(
            Never,
            Restore,
            "True",
            "only the states of features or the global state were restored. All their shards are started. The documents"
                    + " of system indices cannot be counted",
            "check that the features work"),
    PartlyVerified(
            Never,
            row(
                    Restore,
                    "True",
                    "the documents were counted, except in indices that cannot be compared. The message names them"
                            + " with the reason, for example that the index was closed when the snapshot was taken",
                    "check these indices yourself"),
            row(
                    Migration,
                    "True",
                    "there is no cutover: the documents are on the target, and were counted, except in indices that"
                            + " cannot be compared",
                    "check these indices yourself")),
    DryRun(
            Requested,
            row(Restore, "True", "the restore is possible. Nothing was restored, because `dryRun` is true"),
            row(
                    Migration,
                    "Unknown",
                    "`dryRun` is true, so nothing is changed. The message says whether the checks have found obstacles",
                    "read `status.checks` and `status.leftBehind`. To start, remove `dryRun`")),
    CountMismatch(
            AtOnce,
            Restore,
            "False",
            "the number of documents of an index is not as expected",
            "do not rely on the restored index, and try another snapshot. `status.verification` has the first 20"
                    + " differences, and a ConfigMap has all"),
    DocumentMismatch(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the content of a document is not as expected",
                    "do not rely on the restored index, and try another snapshot. `status.verification` has the first 20"
                            + " differences, and a ConfigMap has all"),
            row(
                    Migration,
                    "False",
                    "the copy of an index could not be made equal to the source. The source accepts writes",
                    "check that nothing else writes to the copy, and that nobody restores the index on the source. Then"
                            + " [try again](migrate-from-amazon.md#try-again) with a new Migration")),
    NotCounted(
            AtOnce,
            Restore,
            "False",
            "an index could not be compared",
            "count its documents yourself before you rely on it"),
    RestoreFailed(
            AtOnce,
            Restore,
            "False",
            "Elasticsearch could not restore a shard, or an index was deleted. Restored indices are kept, and their"
                    + " settings are reverted",
            "correct the cause, and create a new Restore"),
    IndexOriginUnknown(
            AtOnce,
            Restore,
            "False",
            "an index of this name exists, and it is not known whether this Restore created it. The operator does not"
                    + " change it",
            "check its documents. Deleting it loses all writes since it was restored. To restore again, create a new Restore"),
    SnapshotNotGood(
            AtOnce,
            Restore,
            "False",
            "the snapshot has failed, is still running, or lacks shards of the indices",
            "choose another snapshot or other indices, or set `partial: true`"),
    NotInSnapshot(
            AtOnce,
            Restore,
            "False",
            "the snapshot does not contain the cluster settings or the state of a feature",
            "create a new Restore with other `includeGlobalState` or `featureStates`, or of another snapshot"),
    NothingToRestore(
            AtOnce,
            Restore,
            "False",
            "`indices` matches nothing in the snapshot, or the snapshot has no shard of these indices",
            "correct `indices`, or choose another snapshot"),
    InvalidRename(
            AtOnce,
            Restore,
            "False",
            "`rename` results in a name that is not valid, or in the same name for two indices",
            "correct it"),
    IndexConflict(
            AtOnce,
            row(
                    Restore,
                    "False or Unknown",
                    "an index, a data stream or an alias of this name exists, and cannot be overwritten or replaced",
                    "create a new Restore with `rename`, or with `conflict: Replace`, which keeps the existing documents"
                            + " in a copy. See [restores](restores.md)"),
            row(
                    Migration,
                    "False or Unknown",
                    "the target has an index with the name of a selected one, and this Migration did not create it",
                    "exclude it in `indices`, set `rename`, or delete the one whose documents you do not need. If the status is False, do that for a new Migration")),
    AliasConflict(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "an alias of the indices has the name of an index. Or `includeAliases` is true, and it has another write"
                            + " index in the cluster",
                    "set `includeAliases: false`"),
            row(
                    Migration,
                    "False or Unknown",
                    "through an alias, clients would read or write other indices on the target than on the source. The source accepts writes",
                    "remove the alias from the other index of the target, or correct `cutover.aliases`")),
    VersionIncompatible(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the version of the cluster cannot restore this snapshot",
                    "use a cluster of the same or the next major version"),
            row(
                    Migration,
                    "Unknown",
                    "the target cannot read the snapshots of the source, for example those of OpenSearch, or the source is too old for a cutover by snapshots",
                    "set `method: Documents`")),
    MountedSnapshotMissing(
            AtOnce,
            Restore,
            "False",
            "an index was mounted from another snapshot, and the cluster lacks that snapshot, its repository, or the"
                    + " license",
            "add the snapshot, repository or license, or set `mountedIndices: Skip`"),
    IndexTooOld(
            AtOnce,
            row(
                    Restore,
                    "False",
                    "the cluster cannot read an index, because an old version created it",
                    "reindex it, and take a new snapshot"),
            row(
                    Migration,
                    "Unknown",
                    "an old version has created an index, so the target cannot write to a restored copy",
                    "set `method: Documents`, or exclude it in `indices`")),
    PodsWouldBecomeUnready(
            AtOnce,
            Restore,
            "False",
            "after a restore of the global state, this version of Elasticsearch closes the port that the pods use as"
                    + " their readiness probe. Nothing was changed",
            "replace all pods, and create a new Restore. To replace them, run `kubectl shardwright restart"
                    + " <cluster> --wait -n <namespace>`"),
    NoMatchingNode(
            Later,
            Restore,
            "False or Unknown",
            "the allocation filters of an index match no node, so its shards could not start. The Restore waits for"
                    + " two minutes, because a node may be restarted",
            "add nodes, or use `ignoreIndexSettings`"),
    NothingToCompareWith(
            AtOnce,
            Restore,
            "False",
            "the expected number of documents is not known",
            "set `snapshotRef`, `compareWith` or `verification: None`"),
    DiskTooSmall(
            AtOnce,
            Restore,
            "False",
            "the data nodes do not have enough disk space",
            "enlarge the volumes, add nodes, or restore fewer indices"),
    SizeUnknown(
            AtOnce,
            Restore,
            "False",
            "the snapshot does not tell the size of the indices, so the copy of a drill or a proof could fill a disk",
            "for a drill, use `throwAwayCluster`. For an IndexLifecycle, `requireSnapshot.proof: false` deletes indices without reading them back"),
    TooManyShards(AtOnce, Restore, "False", "the shard limit would be exceeded", "add nodes, or restore fewer indices"),
    AllocationDisabled(
            AtOnce,
            Restore,
            "False",
            "the cluster allocates no shards",
            "set `cluster.routing.allocation.enable` to all"),
    SnapshotRuns(
            Never,
            row(Restore, "Unknown", "the Snapshot has not finished yet"),
            row(
                    Migration,
                    "Unknown",
                    "a Snapshot of the Migration is in progress",
                    "wait. For its progress, run `kubectl get essnap -n <namespace>`")),
    RestoreRuns(
            Never,
            Migration,
            "Unknown",
            "a Restore of the Migration is in progress",
            "wait. For its progress, run `kubectl get esrestore -n <namespace>`"),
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
                    "check the templates and settings. To restore, create a Restore with another name"),
            row(
                    Migration,
                    "Unknown",
                    "its mark is damaged, so it is not known whether it has switched before",
                    "if the application still uses the source, delete the component template of the mark")),
    RecordMissing(
            AtOnce,
            Restore,
            "Unknown",
            "`status.record` was changed or removed",
            "revert the settings of the restored indices yourself, for example their number of replicas"),
    IndexReopened(
            Later,
            Restore,
            "Unknown",
            "another client has opened an index that was closed for the restore",
            "the operator tries again"),
    Checking(Never, Restore, "Unknown", "the operator checks whether the restore is possible"),
    Restoring(
            Never,
            row(Restore, "Unknown", "Elasticsearch is restoring the shards"),
            row(Migration, "Unknown", "restoring the first snapshot on the target and comparing the documents")),
    PuttingBack(
            Never,
            Restore,
            "Unknown",
            "the settings of the indices are reverted, or restored indices take the place of existing ones"),
    DeletionPending(
            AtOnce,
            Restore,
            "False",
            "the Restore is being deleted, but the cluster does not answer, so the settings of the indices cannot be"
                    + " reverted yet",
            "make the cluster available: the deletion then ends. " + CommonHelp.ASK_CLUSTER),
    Switched(Never, Migration, "True", "the application uses the target. Writes to the source stay blocked"),
    Snapshotting(Never, Migration, "Unknown", "taking the first snapshot on the source"),
    Waiting(
            Requested,
            Migration,
            "Unknown",
            "the first copy is complete; the source accepts writes",
            "to switch the application, run `kubectl patch esmig <name> --type merge -p"
                    + " '{\"spec\":{\"cutover\":{\"move\":\"Proceed\"}}}' -n <namespace>`"),
    CatchUpSnapshotting(
            Never, Migration, "Unknown", "taking a snapshot of the changes on the source, which still accepts writes"),
    CatchUpRestoring(
            Never, Migration, "Unknown", "restoring the changes on the target; the source still accepts writes"),
    Blocking(
            Never,
            row(Migration, "Unknown", "writes to the source are being blocked"),
            row(
                    SourceWritable,
                    "Unknown",
                    "the operator has asked the source to block writes, and the source has not confirmed this for all indices",
                    "wait. If this lasts, run `kubectl shardwright why esmig/<name> -n <namespace>`")),
    DeltaSnapshotting(
            Never, Migration, "Unknown", "writes to the source are blocked; taking a snapshot of the last changes"),
    DeltaRestoring(Never, Migration, "Unknown", "restoring the last changes on the target and comparing the documents"),
    Copying(Never, Migration, "Unknown", "the Job copies all documents, and compares them"),
    CatchUpCopying(Never, Migration, "Unknown", "the Job copies the changes; the source still accepts writes"),
    DeltaCopying(
            Never,
            Migration,
            "Unknown",
            "writes to the source are blocked; the Job copies and compares the last changes"),
    CannotCopy(
            AtOnce,
            Migration,
            "False or Unknown",
            "the documents of an index cannot be copied, or the target refuses one of them. The source accepts writes",
            "correct [what is refused](copy-documents.md#what-is-refused). If the status is False, create a new Migration"),
    JobNotRunning(
            Later,
            Migration,
            "Unknown",
            "the Job that copies the documents cannot be created, a pod of it does not run, or a cluster does not answer it",
            "to see its pods, run `kubectl get pods -l shardwright.dev/migration=<name> -n <namespace>`"),
    Switching(Never, Migration, "Unknown", "switching the application to the target"),
    BlockTooLong(
            AtOnce,
            Migration,
            "False or Unknown",
            "the cutover would block writes to the source, or has blocked them, for longer than"
                    + " `cutover.maxBlockSeconds`. The source accepts writes",
            "reduce the writes to the source, or change the value"),
    IndexClosed(
            AtOnce,
            Migration,
            "Unknown",
            "an index of the source is closed, so its documents cannot be counted. The source accepts writes",
            "open the index, or exclude it in `indices`"),
    TargetNotPrepared(
            AtOnce,
            Migration,
            "False or Unknown",
            "the indices need a pipeline, a template, a policy or a node that the target lacks, or that differs there. The"
                    + " source accepts writes",
            "add or correct it on the target, or [leave it"
                    + " out](migrate-from-amazon.md#pipelines-templates-and-policies). If the status is False, create a new"
                    + " Migration"),
    WarmIndices(
            AtOnce,
            row(
                    Snapshot,
                    "False",
                    "Amazon takes a snapshot of an index in UltraWarm storage only if it has no other index",
                    "exclude these indices in `indices`, or move them to hot storage"),
            row(
                    Migration,
                    "Unknown",
                    "indices of the source are in Amazon's UltraWarm storage. The source accepts writes",
                    "move them to hot storage. Before the start, you can also exclude them in `indices`")),
    StartingPolicies(
            Never, Migration, "Unknown", "giving the indices on the target their lifecycle policies, after the switch"),
    StillWritable(
            Later,
            Migration,
            "Unknown",
            "another client has allowed writes to the source, or created an index",
            "wait: writes to it are blocked, too"),
    ServiceTaken(
            AtOnce,
            Migration,
            "False or Unknown",
            "the Service in `cutover.service` was not created by a Migration, belongs to one that has not ended, or does not point to the source",
            "roll the other Migration back, or set another name. Do not delete a Service that the application uses"),
    DataStreams(
            AtOnce,
            Migration,
            "False or Unknown",
            "a cutover by snapshots cannot copy data streams",
            "set `method: Documents`, or exclude them in `indices`. If the status is False, do that in a new Migration"),
    SourceChanges(
            AtOnce,
            Migration,
            "False",
            "the source was written to although writes were blocked",
            "find out which client has allowed writes"),
    CountsMissing(
            AtOnce,
            Migration,
            "False",
            "the counts of a snapshot are missing, so it is not known whether it is complete",
            "create a new Migration"),
    RolledBack(Requested, Migration, "False", "`cutover.move` is RollBack: the application uses the source"),
    Deleted(
            AtOnce,
            row(Migration, "False", "the Migration is being deleted: the source is made writable", "wait"),
            row(Event, "Normal", "a schedule has deleted an object. The message says why")),
    NotYet(Never, Migration, "Unknown", "only for the condition `Copied`: the first copy is not complete yet"),
    Unblocked(Never, SourceWritable, "True", "the source accepts writes again"),
    Blocked(
            Never,
            SourceWritable,
            "False",
            "the Migration blocks writes to the source",
            "wait. After the switch, writes stay blocked"),
    ServiceUnclear(
            AtOnce,
            SourceWritable,
            "False",
            "the Migration was deleted while it switched the application, and the Service of the cutover is missing or"
                    + " points to neither cluster",
            "create it with the type `ExternalName` and the address of one of them"),
    Created(Never, Event, "Normal", "a schedule has created an object"),
    DataShrunk(
            Never,
            Event,
            "Normal",
            "the newest run of a schedule has less than half of the data of an earlier snapshot",
            "if data was deleted by mistake, restore it from the earlier snapshot"),
    LeftBehind(
            Never,
            Event,
            "Warning",
            "a resource was deleted, and its changes in Elasticsearch could not be undone",
            "undo the remaining changes yourself"),
    SnapshotKept(
            Never,
            Event,
            "Normal",
            "a Snapshot was deleted, and its snapshot stays in the repository",
            "no action needed. If the snapshot is not needed, delete it in Elasticsearch"),
    SourceStaysBlocked(
            Never,
            Event,
            "Warning",
            "a Migration was deleted, and the source stays blocked for writes",
            "if the application uses the source again, remove `index.blocks.write` from its indices");

    /** The kinds of resources that report these reasons. */
    public enum Of {
        /** The condition Ready of a SnapshotRepository. */
        Repository,
        /** The condition Ready of a SnapshotSchedule. */
        Schedule,
        /** The condition Protected of a SnapshotSchedule. */
        Protected,
        /** The condition Succeeded of a Snapshot. */
        Snapshot,
        /** The condition Expired of a Snapshot. */
        Expired,
        /** The condition Succeeded of a Restore. */
        Restore,
        /** The condition Succeeded of a Migration. */
        Migration,
        /** The condition SourceWritable of a Migration. */
        SourceWritable,
        /** An event of one of these resources. */
        Event
    }

    /**
     * The help text for one condition.
     *
     * @param status the status of the condition, or the type of the event
     * @param meaning what the reason means
     * @param help what to do
     */
    public record Text(Of of, String status, String meaning, String help) {}

    private final Urgency urgency;
    private final List<Text> texts;

    SnapshotReason(Urgency urgency, Of of, String status, String meaning) {
        this(urgency, row(of, status, meaning));
    }

    SnapshotReason(Urgency urgency, Of of, String status, String meaning, String help) {
        this(urgency, row(of, status, meaning, help));
    }

    SnapshotReason(Urgency urgency, Text... texts) {
        this.urgency = urgency;
        this.texts = List.of(texts);
    }

    /** When the reason needs a person. A resource that has ended with a failure always does. */
    public Urgency urgency() {
        return urgency;
    }

    private static Text row(Of of, String status, String meaning) {
        return row(of, status, meaning, status.equals("Unknown") ? "wait" : "no action needed");
    }

    private static Text row(Of of, String status, String meaning, String help) {
        return new Text(of, status, meaning, help);
    }

    /** The help text for this condition; empty if it cannot have the reason. */
    public Optional<Text> text(Of condition) {
        return texts.stream().filter(text -> text.of() == condition).findFirst();
    }
}
